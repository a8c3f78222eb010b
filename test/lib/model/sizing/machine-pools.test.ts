import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";

/** Ten clusters, each with three control plane machines and one group of 17 workers. */
const fleet = {clusters: 10, machines: 200, provider: "aws", platform: "cluster-api"} as const;
const buildPlan = (input: ScenarioInput) => plan({...fleet, ...input}, catalog);
const planDemand = (input: ScenarioInput) => {
  const [cluster] = buildPlan(input).demand.managementClusters;
  if (!cluster) throw new Error("no management cluster");
  return cluster;
};

/**
 * Counts the Cluster, KubeadmControlPlane, MachineHealthCheck, infrastructure cluster and machine template, plus
 * three objects per control plane machine.
 */
const controlPlaneObjects = 5 + 3 * 3;

describe("using MachinePools", () => {
  test("replaces MachineDeployment and per-worker objects with a few pool objects", () => {
    expect(planDemand({}).customResources.likely).toBe(10 * (controlPlaneObjects + 5 + 17 * 3));
    expect(planDemand({workersIn: "machine-pools"}).customResources.likely).toBe(10 * (controlPlaneObjects + 3));
    expect(planDemand({workersIn: "pool-machines"}).customResources.likely).toBe(
      10 * (controlPlaneObjects + 3 + 17 * 2)
    );
    const managed = planDemand({workersIn: "managed-pools", controlPlaneMachines: 0});
    expect(managed.customResources.likely).toBe(10 * (5 + 2));
    expect(managed.pools).toEqual({kind: "managed-pools", count: 10, machineObjects: 0});
  });

  test("reduces controller and etcd load but not VM or IP address counts", () => {
    const without = planDemand({});
    const pools = planDemand({workersIn: "machine-pools"});
    for (const key of ["machines", "workers", "controlPlaneMachines"] as const) expect(pools[key]).toBe(without[key]);
    expect([pools.prismVms, pools.ipAddresses]).toEqual([without.prismVms, without.ipAddresses]);
    for (const key of ["capiSeries", "etcdDbMB", "reconcilesPerSecond", "controllerMemoryGiB"] as const)
      expect(pools[key].likely).toBeLessThan(without[key].likely);
    expect(pools.machineDeployments).toBe(0);
    expect(without.pools).toBeUndefined();
  });
});
