import {expect, test} from "vitest";
import {measuredAgainst} from "../../../../src/lib/operations/health-check/compare.js";
import {readPrometheus} from "../../../../src/lib/operations/health-check/prometheus.js";
import {asInputs, failures, verdict} from "../../../../src/lib/operations/health-check/verdict.js";
import {plan} from "../../../../src/lib/plan/plan.js";
import {bases, type ScenarioInput} from "../../../../src/lib/scenario/fields.js";
import {catalog, verify} from "../../../library.js";
import {healthy, vector} from "./answers.js";

const {queries} = verify();
const fleet = plan({clusters: 300, basis: "guide"}, catalog);
const against = (answers: object, planned = fleet, managementCluster?: string) =>
  measuredAgainst(planned, readPrometheus(JSON.stringify(answers), queries), {...verify(), catalog, managementCluster});
const inputs = (answers: object, input: ScenarioInput) => {
  const planned = plan(input, catalog);
  return asInputs(against(answers, planned).values, planned, input);
};

test("measuredAgainst(plan, answers) says whether a figure lies inside what the model says", () => {
  const {demand, reconcilers} = against(healthy);
  const places = demand.filter(({measured}) => measured !== null).map(({id, place}) => `${id} ${place}`);
  expect(places).toMatchInlineSnapshot(`
    [
      "clusters above",
      "machines above",
      "machine-deployments above",
      "control-plane-machines above",
      "etcd-size inside",
      "etcd-writes above",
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

test("measuredAgainst(plan, answers) holds memory and CPU on the nodes that are planned, not on the largest there are", () => {
  const input: ScenarioInput = {clusters: 900, machines: 14_000, provider: "vsphere", basis: "demand"};
  const answers = {"api-memory": vector(["40e9"]), "api-cpu": vector(["4"])};
  const unpriced = plan(input, catalog);
  const asked = unpriced.bill.find(({id}) => id === "mc1-control-plane");
  const [memory, cpu] = against(answers, unpriced).limits;
  expect(memory).toMatchObject({label: "Control plane memory at the planned node size", status: "over"});
  expect(memory?.capacity).toBeCloseTo(0.6 * (asked?.memoryGiB.plan ?? 0), 9);
  expect(cpu?.capacity).toBeCloseTo(0.7 * 2 * (asked?.vcpu.plan ?? 0), 9);
  expect(verdict(unpriced, {measured: against(answers, unpriced)}, verify())).toMatch(
    /^Failed: .*control plane node .*[\d.]+ GiB.*; the limit is [\d.]+ .*at the planned node size/
  );
});

test("measuredAgainst(plan, answers) finds no hard limit over where a fleet uses what the plan expects", () => {
  for (const basis of bases)
    for (const clusters of [10, 60, 300, 900, 3_000, 9_000]) {
      const planned = plan({clusters, basis}, catalog);
      for (const {id, apiServerMemoryGB, apiServerCores, controllerMemoryGiB, controllerCores} of planned.demand
        .managementClusters) {
        const answers = {
          "api-memory": vector([String(apiServerMemoryGB.likely * 1e9)]),
          "api-cpu": vector([String(apiServerCores.likely)]),
          "controller-memory": vector([String(controllerMemoryGiB.likely * 2 ** 30)]),
          "controller-cpu": vector([String(controllerCores.likely)])
        };
        const {limits} = against(answers, planned, id);
        const over = limits.filter(({utilisation}) => utilisation > 1).map((limit) => [limit.id, limit.utilisation]);
        expect([basis, clusters, id, over]).toEqual([basis, clusters, id, []]);
      }
    }
});

test("measuredAgainst(plan, answers) holds targets and bounds, and a missed one or a hard limit over fails", () => {
  const good = against(healthy);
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
  expect(verdict(fleet, {measured: good}, verify())).toMatchInlineSnapshot(
    `"No checks failed. The cluster meets 4 measured targets and is within 2 hard limits. Another 4 targets were not measured."`
  );
  const bad = against({
    ...healthy,
    "fsync-p99": vector(["0.04"]),
    "etcd-size": vector(["7e9"]),
    "etcd-writes": vector(["5000"])
  });
  expect(failures({measured: bad}, verify())).toMatchInlineSnapshot(`
    [
      "WAL fsync p99 measured 40 ms (target: at most 5 ms)",
      "the etcd database is 7,000 MB; the limit is 6,442 MB (75% of the planned 8 GiB quota; your actual quota is unknown)",
    ]
  `);
});

test("verdict(plan, results) never says met where an alert of the plan would fire, and shows a full API server", () => {
  const sick = {
    ...healthy,
    "leader-changes": vector(["40"]),
    "api-rejected": vector(["55", {priority_level: "workload-low"}], ["0"]),
    "in-flight": vector(["1010"])
  };
  const measured = against(sick);
  expect(verdict(fleet, {measured}, verify())).toMatch(
    /^Failed: etcd leader changes .* 40 changes.*; Rejected API requests .*55 calls/
  );
  // EtcdFrequentLeaderChanges fires above 3 in ten minutes, APIServerRejectsRequests above none
  expect(
    measured.targets.filter(({status}) => status === "fail").map(({id, target, why}) => [id, target, why])
  ).toEqual([
    ["leader-changes", 3, "triggers the EtcdFrequentLeaderChanges alert if exceeded"],
    ["api-rejected", 0, "workload-low; triggers the APIServerRejectsRequests alert if exceeded"]
  ]);
  // an API server has 400 + 200 seats unless told otherwise
  expect(measured.checks.find(({id}) => id === "in-flight")).toMatchObject({target: 600, status: "fail"});
  const well = {
    ...healthy,
    "leader-changes": vector(["3"]),
    "api-rejected": vector(["0"]),
    "in-flight": vector(["600"])
  };
  expect(verdict(fleet, {measured: against(well)}, verify())).toMatch(
    /^No checks failed\. The cluster meets 6 measured targets/
  );
});

test("measuredAgainst(plan, answers) takes the management cluster that is named, and the largest otherwise", () => {
  const regional = plan(
    {
      clusters: 800,
      regions: [
        {name: "us", share: 0.7},
        {name: "eu", share: 0.3}
      ]
    },
    catalog
  );
  expect(against(healthy, regional).managementCluster).toBe(regional.ladder.largestManagementCluster);
  expect(against(healthy, regional, "mc2").managementCluster).toBe("mc2");
  expect(() => against(healthy, regional, "mc9")).toThrowErrorMatchingInlineSnapshot(
    `[Error: management cluster "mc9" is not in the plan. The plan has mc1, mc2, mc3]`
  );
});

test("asInputs(values, plan, input) gives the scenario that was measured", () => {
  const input = inputs(healthy, {clusters: 300, name: "east", provider: "aws"});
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
