import {describe, expect, test} from "vitest";
import {type ScenarioInput, sizingMethodIds} from "../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {compareMeasurementsWithPlan} from "../../../src/operations/health-check/compare.js";
import {parsePrometheusResults} from "../../../src/operations/health-check/prometheus.js";
import {
  applyMeasurementsToScenario,
  formatHealthCheckVerdict,
  listHealthCheckFailures
} from "../../../src/operations/health-check/verdict.js";
import {catalog, verify} from "../../support/library.js";
import {healthyResponses, vectorResponse} from "./prometheus-responses.js";

const {queries} = verify();
const fleet = plan({clusters: 300, basis: "guide"}, catalog);
const compareWithPlan = (answers: object, planned = fleet, managementCluster?: string) =>
  compareMeasurementsWithPlan(planned, parsePrometheusResults(JSON.stringify(answers), queries), {
    ...verify(),
    catalog,
    managementCluster
  });
const inputs = (answers: object, input: ScenarioInput) => {
  const planned = plan(input, catalog);
  return applyMeasurementsToScenario(compareWithPlan(answers, planned).values, planned, input);
};

describe("comparison of measurements with the plan", () => {
  test("classifies each measurement as below, inside or above the modeled range", () => {
    const {demand, reconcilers} = compareWithPlan(healthyResponses);
    const positions = demand.filter(({measured}) => measured !== null).map(({id, place}) => `${id} ${place}`);
    expect(positions).toMatchInlineSnapshot(`
    [
      "clusters above",
      "machines above",
      "machine-deployments above",
      "control-plane-machines above",
      "etcd-size inside",
      "etcd-writes below",
      "reconciles below",
      "controller-calls inside",
      "series above",
    ]
  `);
    expect(demand.find(({id}) => id === "etcd-size")?.modelled).toEqual(fleet.demand.managementClusters[0]?.etcdDbMB);
    expect(demand.find(({id}) => id === "etcd-memory")).toMatchObject({
      measured: null,
      place: null,
      problem: "not queried"
    });
    expect(reconcilers.map(({label, measured, place}) => [label, measured, place])).toEqual([
      ["Reconcile rate (cluster)", 0.6, "above"],
      ["Reconcile rate (topology/cluster)", 0, "below"],
      ["Reconcile rate (machine)", 11, "above"]
    ]);
  });

  test("checks memory and CPU against the planned node size", () => {
    const input: ScenarioInput = {clusters: 900, machines: 14_000, provider: "vsphere", basis: "demand"};
    const answers = {"api-memory": vectorResponse(["40e9"]), "api-cpu": vectorResponse(["4"])};
    const unpriced = plan(input, catalog);
    const controlPlane = unpriced.bill.find(({id}) => id === "mc1-control-plane");
    const [memory, cpu] = compareWithPlan(answers, unpriced).limits;
    expect(memory).toMatchObject({label: "Control plane memory at the planned node size", status: "over"});
    expect(memory?.capacity).toBeCloseTo(0.6 * (controlPlane?.memoryGiB.plan ?? 0), 9);
    expect(cpu?.capacity).toBeCloseTo(0.7 * 2 * (controlPlane?.vcpu.plan ?? 0), 9);
    expect(formatHealthCheckVerdict(unpriced, {measured: compareWithPlan(answers, unpriced)}, verify())).toMatch(
      /^Failed: .*control plane node .*[\d.]+ GiB.*; the limit is [\d.]+ .*at the planned node size/
    );
  });

  test("exceeds no hard limit when usage matches the plan", () => {
    for (const basis of sizingMethodIds)
      for (const clusters of [10, 60, 300, 900, 3_000, 9_000]) {
        const planned = plan({clusters, basis}, catalog);
        for (const {id, apiServerMemoryGB, apiServerCores, controllerMemoryGiB, controllerCores} of planned.demand
          .managementClusters) {
          const answers = {
            "api-memory": vectorResponse([String(apiServerMemoryGB.likely * 1e9)]),
            "api-cpu": vectorResponse([String(apiServerCores.likely)]),
            "controller-memory": vectorResponse([String(controllerMemoryGiB.likely * 2 ** 30)]),
            "controller-cpu": vectorResponse([String(controllerCores.likely)])
          };
          const {limits} = compareWithPlan(answers, planned, id);
          const over = limits.filter(({utilisation}) => utilisation > 1).map((limit) => [limit.id, limit.utilisation]);
          expect([basis, clusters, id, over]).toEqual([basis, clusters, id, []]);
        }
      }
  });

  test("passes a healthy cluster even if an informational check fails", () => {
    const good = compareWithPlan(healthyResponses);
    expect(good.targets.filter(({measured}) => measured !== null).map(({id, status}) => `${id} ${status}`)).toEqual([
      "quota-alarm pass",
      "fsync-p99 pass",
      "backend-commit-p99 pass",
      "api-mutating-p99 pass"
    ]);
    expect(good.checks.find(({id}) => id === "queue")).toMatchObject({
      status: "fail",
      decides: false,
      why: "cluster; within the upper threshold of 100"
    });
    expect(formatHealthCheckVerdict(fleet, {measured: good}, verify())).toMatchInlineSnapshot(
      `"No checks failed. The cluster meets 4 measured targets and stays below 2 hard limits. Another 4 targets were not measured."`
    );
  });

  // Cluster API v1.12 allows 20 calls per second by default, and the plan's flags 100.
  test.each([
    [21, true],
    [31, false]
  ])("at %i controller calls per second, reports throttling: %s", (calls, isThrottled) => {
    const answers = {"controller-calls": vectorResponse([String(calls), {namespace: "capi-system"}])};
    const limit = compareWithPlan(answers).limits.find(({id}) => id === "client-qps");
    expect(Number(limit?.utilisation) > 1).toBe(isThrottled);
  });

  test("fails on a missed target or an exceeded hard limit", () => {
    const bad = compareWithPlan({
      ...healthyResponses,
      "fsync-p99": vectorResponse(["0.04"]),
      "etcd-size": vectorResponse(["7e9"]),
      "etcd-writes": vectorResponse(["5000"])
    });
    expect(listHealthCheckFailures({measured: bad}, verify())).toMatchInlineSnapshot(`
    [
      "WAL fsync p99 measured 40 ms (target: at most 5 ms)",
      "the etcd database is 7,000 MB; the limit is 6,442 MB (75% of the planned 8 GiB quota; your actual quota is unknown)",
    ]
  `);
  });

  test("fails on measurements that would trigger an alert or saturate the API server", () => {
    const unhealthy = {
      ...healthyResponses,
      "leader-changes": vectorResponse(["40"]),
      "api-rejected": vectorResponse(["55", {priority_level: "workload-low"}], ["0"]),
      "in-flight": vectorResponse(["1010"])
    };
    const measured = compareWithPlan(unhealthy);
    expect(formatHealthCheckVerdict(fleet, {measured}, verify())).toMatch(
      /^Failed: etcd leader changes .* 40 changes.*; Rejected API requests .*55 calls/
    );
    // EtcdFrequentLeaderChanges fires above 3 changes in ten minutes. APIServerRejectsRequests fires on any rejection.
    expect(
      measured.targets.filter(({status}) => status === "fail").map(({id, target, why}) => [id, target, why])
    ).toEqual([
      ["leader-changes", 3, "a higher value triggers the EtcdFrequentLeaderChanges alert"],
      ["api-rejected", 0, "workload-low; a higher value triggers the APIServerRejectsRequests alert"]
    ]);
    // By default, an API server has 400 + 200 seats.
    expect(measured.checks.find(({id}) => id === "in-flight")).toMatchObject({target: 600, status: "fail"});
  });

  test("passes measurements that are exactly at the alert thresholds", () => {
    const atThresholds = {
      ...healthyResponses,
      "leader-changes": vectorResponse(["3"]),
      "api-rejected": vectorResponse(["0"]),
      "in-flight": vectorResponse(["600"])
    };
    expect(formatHealthCheckVerdict(fleet, {measured: compareWithPlan(atThresholds)}, verify())).toMatch(
      /^No checks failed\. The cluster meets 6 measured targets/
    );
  });

  test("uses the management cluster that the caller names, or the largest one by default", () => {
    const regional = plan(
      {
        clusters: 1_300,
        managementClusters: 2,
        growthPercent: 0,
        regions: [
          {name: "us", share: 0.7},
          {name: "eu", share: 0.3}
        ]
      },
      catalog
    );
    expect(compareWithPlan(healthyResponses, regional).managementCluster).toBe(regional.selectedClusterId);
    expect(compareWithPlan(healthyResponses, regional, "mc2").managementCluster).toBe("mc2");
    expect(() => compareWithPlan(healthyResponses, regional, "mc9")).toThrowErrorMatchingInlineSnapshot(
      `[Error: management cluster "mc9" is not in the plan. The plan has mc1, mc2]`
    );
  });

  test("converts the measurements to scenario inputs", () => {
    const input = inputs(healthyResponses, {clusters: 300, name: "east", provider: "aws"});
    expect(input).toMatchInlineSnapshot(`
    {
      "clusters": 310,
      "controlPlaneMachines": 3,
      "machineDeployments": 2,
      "machines": 6450,
      "name": "east",
      "provider": "nutanix",
      "rttMs": 0.84,
      "scrapeSeconds": 29.97,
    }
  `);
    expect(plan(input, catalog).scenario).toMatchObject({clusters: 310, machines: 6_450, machineDeployments: 2});
  });
});
