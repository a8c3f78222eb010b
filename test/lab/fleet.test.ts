import {describe, expect, test} from "vitest";
import {
  countClustersForTarget,
  expandRowsForCluster,
  generateObjectName,
  syntheticClusterCounts
} from "../../lab/synthetic-fleet.js";

describe("the synthetic fleet", () => {
  test("expands each object template once per cluster, per control plane machine or per worker node", () => {
    const rows = [{per: "cluster"}, {per: "controlPlaneMachine"}, {per: "worker"}] as const;
    expect(expandRowsForCluster(rows, 4)).toHaveLength(1 + 3 + 17);
    expect(expandRowsForCluster(rows, 4).at(-1)).toEqual({cluster: 4, index: 16, row: {per: "worker"}});
    expect(expandRowsForCluster([], 4)).toEqual([]);
    expect(syntheticClusterCounts.controlPlaneMachine + syntheticClusterCounts.worker).toBe(20);
  });

  test("has the cluster count that comes closest to a target number of objects, with a minimum of one cluster", () => {
    expect(countClustersForTarget(80_000, 70)).toBe(1_143);
    expect(countClustersForTarget(1_000_000, 1_860)).toBe(538);
    expect(countClustersForTarget(1, 70)).toBe(1);
  });

  test("gives every machine in a cluster a unique name", () => {
    const names = (per: "worker" | "controlPlaneMachine") =>
      Array.from({length: 20}, (_, index) => generateObjectName({cluster: 7, index}, per));
    expect(new Set([...names("worker"), ...names("controlPlaneMachine")]).size).toBe(40);
  });

  test("names clusters and MachineDeployments after the cluster number", () => {
    expect(generateObjectName({cluster: 7, index: 0}, "cluster")).toBe("fleet-00007");
    expect(generateObjectName({cluster: 7, index: 0}, "machineDeployment")).toBe("fleet-00007-md-0");
  });
});
