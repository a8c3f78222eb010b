// Takes the Telco through ten what-ifs of a planning meeting, and checks each figure and its first reason.

import {describe, expect, test} from "vitest";
import {ScenarioStore} from "../../src/components/state/store.js";
import {explainChanges, keepServer} from "../../src/lib/analyses/compare/reasons/reasons.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {getServerModel} from "../../src/lib/model/plan/hardware.js";
import {describeClusterCountReason} from "../../src/lib/notices/summary.js";
import {catalog} from "../support/library.js";
import {referenceCases, saasPlan} from "./cases.js";
import {type OpenPlan, openPlan} from "./user.js";

// Which what-ifs are free depends on the room that is left on the servers, so NKP and the alerts are held still.
// With a license price of 0, servers are chosen by the TCO that is shown.
const {input: telco, today} = referenceCases.telco();
const overrides = {
  "rule/node-pods": 110,
  "rule/alert-metrics": 0,
  "limit/nkp-clusters": 3_619,
  "writes/nkp/writesPerSecond": 0,
  "writes/nkp/writesPerClusterHour": 0
};
const platform = {components: {"nkp-ceph": 0, "nkp-observer": 0}, tenants: {nkp: 0}};
const input = {...telco, ...platform, overrides, prices: {...telco.prices, "onprem/licence-usd-per-core": 0}};
const baseline = openPlan(input, today);
const change = (changes: ScenarioInput) => openPlan(new ScenarioStore(catalog, input).preview(changes) ?? {}, today);
const getTco = (plan: OpenPlan) => Math.round(Number(plan.forecast().money?.tco));
const getModel = (plan: OpenPlan) => getServerModel(plan.bom().ordered);
const regions = ["Madrid", "Milan", "Paris"].map((name) => ({name, share: 1 / 3}));

async function explain(plan: OpenPlan): Promise<string[]> {
  const read = async (side: OpenPlan) => ({bomPlan: side.bom(), ledger: await side.ask("ledger")});
  return explainChanges(await read(baseline), await read(plan)).map(({change, cause}) => `${change}: ${cause}`);
}

describe.each<[name: string, changes: ScenarioInput, clusters: number, costs: number, reason: RegExp]>([
  ["13 months of metrics", {objectRetentionDays: 396}, 1_540, 0, /^Object storage grows by only/],
  ["a third region", {regions}, 1_540, 0, /^Paris gets no management cluster/],
  ["dedicated etcd", {etcdNodes: "own"}, 1_540, 0, /^3 more VMs cost nothing/],
  ["20% more clusters", {clusters: 1_128}, 1_548, 0, /^\d more VMs? costs? nothing/],
  ["a rollout that slips a year", {targetDate: "2029-12-01"}, 1_540, 0, /^\d fewer VMs? saves? nothing/],
  ["30% headroom", {headroomPercent: 30}, 1_540, 0, /^\d more VMs? costs? nothing/],
  ["no Thanos", {centraliseMetrics: false}, 1_540, -1, /^The first order has/],
  ["surviving a zone", {survive: "zone"}, 1_540, 1, /^The first order has/],
  ["2,000 edge clusters", {profileGrowth: ["edge:2000", "core:none"]}, 2_040, 1, /server/],
  ["a target of 3,000", {to: 3_000}, 3_000, 1, /server/]
])("%s", (_, changes, clusters, costs, reason) => {
  const plan = change(changes);

  test("prices the fleet that it shows, and says why the cost moves or stays", async () => {
    expect([plan.scenario.to, plan.forecast().months.at(-1)?.fleet.clusters]).toEqual([clusters, clusters]);
    expect(Math.sign(getTco(plan) - getTco(baseline))).toBe(costs);
    expect((await explain(plan))[0]).toMatch(reason);
  });

  test("names another server model first, and offers the baseline's at its price", async () => {
    const kept = keepServer(baseline.bom(), plan.bom());
    const isNewModel = getModel(plan) !== getModel(baseline);
    expect([Boolean(kept), /another (server )?model/.test((await explain(plan))[0] ?? "")]).toEqual([
      isNewModel,
      isNewModel
    ]);
    if (!kept) return;

    const applied = plan.change(kept.changes);
    expect(getModel(applied)).toBe(getModel(baseline));
    expect((await plan.ask("offer", kept.changes)).addedUsd).toBe(getTco(applied) - getTco(plan));
  });
});

test("hard drives that are dropped are counted once", async () => {
  const reasons = await explain(change({objectRetentionDays: 1, rawRetentionDays: 1}));
  expect(reasons.find((reason) => reason.includes("hard drives"))).toMatch(/bought \d sets, and/);
});

test("the closest limit gets closer as the fleet grows", () => {
  const percents = [1_146, 1_540, 2_015].map((to) => {
    const plan = change({to});
    return Number(/at (\d+)% of the /.exec(describeClusterCountReason(plan.bom(), plan.catalog))?.[1]);
  });
  expect([percents[0], percents[1]].map((percent, index) => Number(percent) < Number(percents[index + 1]))).toEqual([
    true,
    true
  ]);
});

test("the Fleet controller switch and the Hierarchical layout have one price on managed control planes", async () => {
  const saas = openPlan(saasPlan, today);
  const fleet = (await saas.ask("tiers")).find(({id}) => id === "fleet");
  const {rows} = await saas.ask("options", "all");
  expect(rows.find(({offer}) => offer.changes.layout === "hierarchical")?.offer.addedUsd).toBe(fleet?.addedUsd);
  expect(fleet?.addedUsd).toBeGreaterThan(0);
});
