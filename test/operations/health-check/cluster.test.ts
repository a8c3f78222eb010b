import {describe, expect, test} from "vitest";
import {planBom} from "../../../src/lib/model/plan/bom-plan.js";
import {runHealthCheck} from "../../../src/operations/health-check/measurements.js";
import {inferScenarioFromSnapshot, parseClusterSnapshot} from "../../../src/operations/health-check/snapshot.js";
import {formatSnapshot, lines} from "../../support/cluster-snapshot.js";
import {catalog, verify} from "../../support/library.js";

describe("cluster snapshots", () => {
  test("are parsed into nodes, controller flags and measurements", () => {
    const snapshot = parseClusterSnapshot(formatSnapshot(lines));
    expect(snapshot.nodes.map(({nodes, role, vcpu, memoryGiB}) => [nodes, role, vcpu, Math.round(memoryGiB)])).toEqual([
      [3, "control-plane", 4, 16],
      [4, "worker", 8, 31]
    ]);
    expect(snapshot.controllers[0]?.flags.get("--kube-api-qps")).toBe("20");
    expect(snapshot.missingData).toEqual(["resource usage from metrics-server"]);
    const byQuery = snapshot.answers;
    expect(byQuery.get("control-plane-machines")).toEqual({samples: [{labels: new Map(), value: 420}]});
    // Each of the three API servers uses one core.
    expect(byQuery.get("api-cpu")).toEqual({samples: [{labels: new Map(), value: 3}]});
  });

  test("convert to a scenario with the cluster's fleet, nodes and measurements", () => {
    const {measured, ownNodes, ...found} = inferScenarioFromSnapshot(
      parseClusterSnapshot(formatSnapshot(lines)),
      verify().queries,
      catalog
    );
    expect(found).toEqual({
      clusters: 140,
      machines: 3_100,
      controlPlaneMachines: 3,
      provider: "nutanix",
      platform: "argo-cd",
      capiVersion: "v1.12",
      providerVersion: "v1.8"
    });
    expect(ownNodes).toMatchObject({controlPlanes: 3, controlPlaneVcpu: 4, workers: 4, workerGiB: 32, etcdQuotaGiB: 2});
    expect(Object.keys(measured ?? {})).toEqual(["etcdDbMB", "apiServerMemoryGB", "apiServerCores"]);
  });

  test("are rejected with a one-line error if malformed or incomplete", () => {
    const replaceInSnapshot = (from: string, to: string) => formatSnapshot(lines).replace(from, to);
    const errors = [
      "",
      "{}",
      formatSnapshot(lines).slice(0, 400),
      replaceInSnapshot("database 1.5e+09\n", ""),
      replaceInSnapshot("machines.cluster.x-k8s.io 3100", "machines.cluster.x-k8s.io many"),
      replaceInSnapshot("database", "databases"),
      formatSnapshot(["headroom-cluster 1", "objects pods 12"]),
      formatSnapshot(["headroom-cluster 1", "unread metrics"])
    ].map((text) => {
      try {
        return parseClusterSnapshot(text);
      } catch (error) {
        return String(error);
      }
    });
    expect(errors).toMatchInlineSnapshot(`
    [
      "Error: not a snapshot from headroom-cluster.sh: expected "headroom-cluster 1" on line 1, got """,
      "Error: not a snapshot from headroom-cluster.sh: expected "headroom-cluster 1" on line 1, got "{}"",
      "Error: the snapshot is truncated after line 13. Run headroom-cluster.sh again",
      "Error: the snapshot should have 17 lines, but has 16. Run headroom-cluster.sh again",
      "Error: line 13 (objects) has "many" instead of a number. Run headroom-cluster.sh again",
      "Error: line 15 starts with the unknown keyword "databases". Run headroom-cluster.sh again",
      "Error: the snapshot is from a cluster without Cluster API. Run headroom-cluster.sh against the management cluster",
      "Error: the snapshot has no object counts. Run headroom-cluster.sh as a user who can read API server metrics or Cluster API objects",
    ]
  `);
  });

  test("supply the actual node size for the control plane memory check", () => {
    const snapshot = parseClusterSnapshot(formatSnapshot(lines));
    const {queries, sentences} = verify();
    const {measured} = runHealthCheck(
      {snapshot},
      planBom(inferScenarioFromSnapshot(snapshot, queries, catalog), catalog),
      {
        queries,
        sentences,
        catalog
      }
    );
    const memory = measured?.limits.find(({id}) => id === "api-memory");
    expect(memory?.label).toBe("Control plane memory on your nodes");
    expect(memory?.capacity).toBeCloseTo(0.6 * 16); // data/limits.csv allows 60% of the node's memory.
  });
});

describe("the API rate limit in a snapshot", () => {
  const bomPlan = planBom({clusters: 720, machines: 18_000, sizedFor: "today", managementClusters: 1}, catalog);
  function checkWith(flags: string) {
    const others = lines.filter((line) => !line.startsWith("manager "));
    const snapshot = parseClusterSnapshot(formatSnapshot([...others, `manager cluster-api v1.12.11 1 ${flags}`]));
    const {measured} = runHealthCheck({snapshot}, bomPlan, {...verify(), catalog});
    const {capacity, status} = measured?.limits.find(({id}) => id === "client-qps") ?? {};
    return {capacity, status};
  }

  test.each([
    ["--leader-elect", 20, "over"],
    ["--kube-api-qps=30", 30, "over"],
    ["--kube-api-qps=20 --kube-api-qps=200", 200, "ok"]
  ])("is that of the running flags %s", (flags, capacity, status) => {
    expect(checkWith(flags)).toEqual({capacity, status});
  });
});
