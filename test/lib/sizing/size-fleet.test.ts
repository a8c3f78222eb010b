import fc from "fast-check";
import {expect, test} from "vitest";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {scenarioPresets} from "../../../src/lib/scenario/scenario.js";
import {catalog} from "../../library.js";
import {scenario} from "../../scenarios.js";
import {tries} from "../../tries.js";

const SEED = 20_261_221;

test("the bases of a plan are the totals of the plans by the guide alone and by the demand alone", () => {
  const inputs = [...scenarioPresets.map(({input}) => input), ...fc.sample(scenario, {numRuns: tries(60), seed: SEED})];
  let others = 0;
  for (const input of inputs) {
    const [guide, demand] = (["guide", "demand"] as const).map((basis) => plan({...input, basis}, catalog));
    if (guide?.management.clusters !== demand?.management.clusters) others++;
    for (const basis of ["guide", "demand", "larger"] as const)
      expect([input, plan({...input, basis}, catalog).bases]).toEqual([
        input,
        {guide: guide?.totals, demand: demand?.totals}
      ]);
  }
  expect(others).toBeGreaterThan(0);
});

const regions = ["eu", "us", "asia"].map((name) => ({name, share: 1 / 3}));
const disksOf = (role: string, input: ScenarioInput) =>
  plan({clusters: 3_000, machines: 60_000, regions, ...input}, catalog)
    .bill.filter((line) => line.role === role)
    .map(({hostsEtcd, iops, latencyMs}) => ({hostsEtcd, iops, latencyMs}));

test("plan() gives the etcd above the management clusters the targets of a small one", () => {
  for (const [role, layout] of [
    ["fleet-control-plane", "regional"],
    ["federation-controller", "hierarchical"]
  ] as const) {
    // etcd's own guide: 500 IOPS for heavily loaded clusters, and a p99 below 10 ms
    expect(disksOf(role, {layout, basis: "demand", fleetController: true})).toEqual([
      {hostsEtcd: true, iops: 500, latencyMs: 10}
    ]);
    // S001, Tier: Small, etcd Configuration: 1,000+ IOPS; S000 asks for less than 10 ms below 1,000 clusters
    expect(disksOf(role, {layout, basis: "guide"})).toEqual([{hostsEtcd: true, iops: 1_000, latencyMs: 10}]);
    expect(disksOf("fleet-workers", {layout, basis: "demand", fleetController: true})).toEqual([
      {hostsEtcd: false, iops: null, latencyMs: null}
    ]);
  }
});

test("metrics that are collected are stored and billed, with one management cluster too; nothing stands above it else", () => {
  const fleet = {clusters: 1_000, machines: 5_000, layout: "single", managementClusters: 1} as const;
  const rolesOf = (input: ScenarioInput) => plan({...fleet, ...input}, catalog).bill.map(({role}) => role);
  const thanos = ["thanos-query", "thanos-store", "thanos-compactor", "object-storage"];
  for (const basis of ["demand", "larger"] as const) {
    const {totals, demand, bill} = plan({...fleet, basis, centraliseMetrics: true}, catalog);
    expect(totals.objectTB.plan).toBe(demand.fleet.objectStorageTB.likely);
    expect(bill.filter(({region}) => region === "global").map(({role}) => role)).toEqual(thanos);
  }
  expect(rolesOf({}).filter((role) => thanos.includes(role))).toEqual([]);
  expect(rolesOf({basis: "guide", centraliseMetrics: true}).filter((role) => thanos.includes(role))).toEqual([]);
});
