import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {alignHorizon, explainDifferences} from "../../../../src/lib/analyses/compare/reasons/reasons.js";
import {summarizeLedger} from "../../../../src/lib/analyses/designs/assessment/ledger-summary.js";
import {forecastGrowth, type GrowthForecast} from "../../../../src/lib/analyses/growth/forecast.js";
import {getDisplayCurrency} from "../../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {commandOutput} from "../../../support/cli-files.js";
import {catalogs} from "../../../support/priced.js";

const TODAY = "2026-12-31";
const forecast = (input: ScenarioInput) => forecastGrowth(input, catalogs[resolvePriceBookId(input)], TODAY);

function explain(baseline: ScenarioInput, changes: ScenarioInput): string[] {
  const summarize = (input: ScenarioInput) => ({
    bomPlan: forecast(input).bomPlan,
    ledger: summarizeLedger(forecast(input))
  });
  const before = summarize(baseline);
  const after = summarize({...baseline, ...changes});
  const aligned = alignHorizon(baseline, before.ledger, after.ledger);
  const alignedBaseline = aligned && summarize(aligned).ledger;
  return explainDifferences([before, {...after, alignedBaseline}], getDisplayCurrency(baseline))[1] ?? [];
}

const countServers = ({months}: GrowthForecast, month: number) =>
  sum(months[month]?.period.plan.cost?.hosts ?? [], ({hosts}) => hosts.plan);
const format = (amount: number) => Math.round(amount).toLocaleString("en-US");

const steady: ScenarioInput = {
  clusters: 600,
  machines: 12_000,
  growthPercent: 0,
  hosts: "new",
  server: ["32x256:15.36TB@20000"],
  sizedFor: "first-order"
};
const doublesLater: ScenarioInput = {...steady, growthEvents: ["2028-07:1800"]};
const inCloud: ScenarioInput = {clusters: 300, provider: "aws", centraliseMetrics: true, sizedFor: "first-order"};

describe("the first reason for a change in TCO", () => {
  test("is a later order, at the quoted price in the plan's currency", () => {
    const grown = forecast(doublesLater);
    const added = countServers(grown, 35) - countServers(grown, 0);
    const [reason] = explain({...doublesLater, currency: {GBP: 0.8}}, {growthEvents: []});
    expect(added).toBeGreaterThan(0);
    expect(reason).toContain(`1 later server order is no longer needed (−£${format(added * 16_000)})`);
  });

  test("is the server model", () => {
    const servers = countServers(forecast(steady), 0);
    const [reason] = explain(steady, {server: ["32x256:30.72TB@26000"]});
    expect(reason).toContain(`another server model (+$${format(servers * 6_000)})`);
    expect(reason).toMatch(/30.72 TB SSD, instead of .* 15.36 TB SSD/);
  });

  test("is a license, for every core over three years", () => {
    const servers = countServers(forecast(steady), 0);
    const [reason] = explain(steady, {prices: {"onprem/licence-usd-per-core": 120}});
    expect(reason).toContain(`per-core licenses rises (+$${format(servers * 32 * 120 * 3)})`);
  });

  test.each<[string, ScenarioInput, ScenarioInput, RegExp]>([
    ["data transfer", inCloud, {remoteWritePath: "private"}, /^Spending on data transfer falls/],
    ["compute", inCloud, {commitment: "3yr"}, /^Spending on compute falls/],
    [
      "later orders in a cloud",
      {...inCloud, centraliseMetrics: false},
      {growthEvents: ["2028-07:3000"]},
      /^Later orders add more/
    ],
    ["the share of existing hosts", {clusters: 600}, {etcdNodes: "own"}, /share of the existing hosts costs more/],
    ["a larger model, not one more server", {clusters: 420, hosts: "new"}, {clusters: 1_200}, /another server model/],
    ["the horizon", steady, {horizon: 60}, /60 months instead of 36/],
    ["a one-time cost", steady, {oneTimeCosts: {racks: 5_000}}, /^One-time costs rise \(\+\$5,000\)/],
    ["the servers that existing hosts replace", steady, {hosts: "existing", server: []}, /no longer buys servers/]
  ])("is %s", (_, baseline, changes, expected) => {
    expect(explain(baseline, changes)[0]).toMatch(expected);
  });

  test("is not a later order if the fleet only shrinks", () => {
    const shrinking = {...inCloud, clusters: 1_500, growthPercent: -40};
    expect(explain(shrinking, {growthPercent: -5}).join()).not.toContain("Later orders");
  });

  test("is absent if only a budget changes", () => {
    expect(explain(steady, {totalBudget: 250_000})).toEqual([]);
  });
});

describe("another planning horizon", () => {
  const fleet: ScenarioInput = {clusters: 150, machines: 1_800, provider: "azure", growthPercent: 0};
  const hosted = {hostedControlPlanes: "kamaji"} as const;

  test.each<[string, ScenarioInput]>([
    ["alone", {horizon: 24}],
    ["beside a change that costs more", {horizon: 24, ...hosted}],
    ["as an end date", {by: "2029-01", ...hosted}]
  ])("costs the baseline's last 12 months %s", (_, changes) => {
    const saved = 12 * (forecast(fleet).money?.eachMonth ?? Number.NaN);
    expect(explain(fleet, changes)[0]).toContain(`shorter (−$${format(saved)})`);
  });

  test("leaves another change the cost that it has over the same months", () => {
    const [, reason] = explain(fleet, {horizon: 24, oneTimeCosts: {racks: 500_000}});
    expect(reason).toContain("(+$500,000)");
  });

  test("is priced in the same way by headroom compare", async () => {
    const changes = {horizon: 24, ...hosted};
    const files = {"a.json": JSON.stringify(fleet), "b.json": JSON.stringify({...fleet, ...changes})};
    const text = await commandOutput(["compare", "a.json", "b.json", "--format", "json", "--today", TODAY], files);
    expect(JSON.parse(text).scenarios[1].reasons).toEqual(explain(fleet, changes));
  });
});

test("a what-if says why fewer VMs save nothing", () => {
  const [reason] = explain({...steady, clusters: 50, machines: 500, etcdNodes: "own"}, {etcdNodes: "shared"});
  expect(reason).toMatch(/^3 fewer VMs save nothing: .* the same 4 servers, for keeping replicas apart/);
});

test("a what-if says who manages a new region", () => {
  const regions = (...names: string[]) => names.map((name) => ({name, share: 1 / names.length}));
  const reasons = explain({...steady, regions: regions("London")}, {regions: regions("London", "Paris")});
  expect(reasons).toContain(
    "Paris gets no management cluster: the plan manages its 300 workload clusters from London."
  );
});

test("the spending on existing hosts and in a cloud is what the months pay", () => {
  for (const input of [inCloud, {clusters: 300, centraliseMetrics: true}]) {
    const result = forecast(input);
    const {spending = {}} = summarizeLedger(result) ?? {};
    expect(sum(Object.values(spending))).toBeCloseTo(result.money?.allMonths ?? Number.NaN, 0);
    expect(spending.transfer ?? 0).toBeCloseTo(
      sum(result.months.slice(0, -1), ({transfer}) => transfer),
      0
    );
  }
});

test.each(["table", "markdown", "json"])("headroom compare --format %s gives the page's reason", async (output) => {
  const files = {"a.json": JSON.stringify(doublesLater), "b.json": JSON.stringify(steady)};
  const text = await commandOutput(["compare", "a.json", "b.json", "--format", output, "--today", TODAY], files);
  expect(text.replace(/\s+/g, " ").replaceAll("\\", "")).toContain(explain(doublesLater, {growthEvents: []})[0]);
});
