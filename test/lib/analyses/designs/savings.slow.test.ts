import {describe, expect, test} from "vitest";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import type {Offer} from "../../../../src/lib/analyses/designs/offers/offer.js";
import {areSavingsExclusive, findWaysToSave} from "../../../../src/lib/analyses/designs/offers/savings.js";
import {buildDesignReport} from "../../../../src/lib/analyses/designs/report.js";
import {runSteps} from "../../../../src/lib/analyses/designs/steps.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {judgeSelection} from "../../../../src/lib/outputs/sheet/verdict.js";
import {reportDesigns} from "../../../support/designs.js";
import {aws, azure, catalogs, onprem} from "../../../support/priced.js";
import {buildSheet, getCells} from "../../../support/sheet.js";

const TODAY = "2026-12-28";
const {hetzner} = catalogs;

const listSavingIds = (input: ScenarioInput, catalog = onprem) =>
  runSteps(findWaysToSave(createFleet(input, catalog, TODAY))).savings.map(({id}) => id);

describe("ways to save on Azure with a budget of $6,000", () => {
  const input = {
    clusters: 400,
    provider: "azure",
    regions: createEqualRegions(2),
    centraliseMetrics: true,
    tieredRetention: false,
    budget: 6_000
  } as const;
  const {savings, withinBudget} = runSteps(findWaysToSave(createFleet(input, azure, TODAY)));
  const forecast = (changes: ScenarioInput) => forecastGrowth({...input, ...changes}, azure, TODAY);
  const find = (id: string) => savings.find((saving) => saving.id === id) as Offer;

  test("include commitments, private networking, retention, Arm and AKS", () => {
    expect(savings.map(({id}) => id)).toEqual(
      expect.arrayContaining(["commit-3yr", "private-network", "raw-retention", "arm", "managed-control-plane"])
    );
  });

  test("are ranked by the TCO that applying each one gives", () => {
    const applied = savings.map(({changes}) => forecast(changes).money?.tco ?? 0);
    expect(savings.map(({design}) => design.tco)).toEqual(applied);
    expect(applied).toEqual(applied.toSorted((a, b) => a - b));
  });

  test("combine to meet the budget in every month, without dropping the metrics", () => {
    const {months, money} = forecast(withinBudget?.changes ?? {});
    expect(Math.max(...months.map(({cost}) => cost?.plan ?? Number.NaN))).toBeLessThanOrEqual(6_000);
    expect(money?.tco).toBe(withinBudget?.tco);
    expect(withinBudget?.ids).not.toContain("no-metrics");
  });

  test("exclude each other only if they set the same field", () => {
    expect(areSavingsExclusive(find("commit-1yr"), find("commit-3yr"))).toBe(true);
    expect(areSavingsExclusive(find("arm"), find("commit-3yr"))).toBe(false);
  });
});

describe("ways to save for a small fleet", () => {
  const lab = {clusters: 5, provider: "hetzner", horizon: 12} as const;
  const onAws = {...lab, provider: "aws"} as const;

  test("include a single node, and Cluster API without the assumed Argo CD", () => {
    expect(listSavingIds(onAws, aws)).toEqual(expect.arrayContaining(["single-node", "no-platform"]));
  });

  test("omit a change that leaves the instances as they are", () => {
    // Hetzner's cheapest instance with 16 GiB also has the CPU for Argo CD.
    expect(listSavingIds(lab, hetzner)).not.toContain("no-platform");
  });

  test("keep a platform that the user chose", () => {
    expect(listSavingIds({...onAws, platform: "argo-cd"}, aws)).not.toContain("no-platform");
  });

  test("omit a change that would miss a requirement", () => {
    expect(listSavingIds({...lab, survive: "zone"}, hetzner)).not.toContain("single-node");
  });

  test("include one management cluster instead of two, with its larger blast radius", () => {
    const [saving] = buildDesignReport({clusters: 60, managementClusters: 2}, onprem, TODAY).savings;
    expect(saving).toMatchObject({id: "design", changes: {managementClusters: "auto"}});
    expect(saving?.note).toContain("Blast radius 100% instead of 50%");
  });
});

describe("an existing object store", () => {
  const input = {clusters: 12, machines: 110, hosts: "new", centraliseMetrics: true} as const;

  test("replaces the object store's VMs and drives, and keeps the user's other prices", () => {
    const prices = {"onprem/usd-per-kwh": 0.2};
    const {savings} = runSteps(findWaysToSave(createFleet({...input, prices}, onprem, TODAY)));
    const {changes, addedUsd} = savings.find(({id}) => id === "object-store") ?? expect.unreachable();
    const {bill, cost} = plan({...input, ...changes}, onprem);
    expect(addedUsd).toBeLessThan(0);
    expect(changes.prices).toMatchObject(prices);
    expect(bill.filter(({role}) => role === "object-store")).toEqual([]);
    expect(cost?.lines.some(({kind}) => kind === "object")).toBe(true);
  });

  test.each<[string, ScenarioInput]>([
    ["existing hosts", {hosts: "existing"}],
    ["a plan without a bucket", {centraliseMetrics: false}],
    ["a plan that has one", {prices: {"onprem/object-usd-per-tb-month": 50}}]
  ])("is not offered for %s", (_, changes) => {
    expect(listSavingIds({...input, ...changes})).not.toContain("object-store");
  });
});

describe("a cheaper design that fails in the middle of the forecast", () => {
  const peaking: ScenarioInput = {
    clusters: 100,
    provider: "aws",
    layout: "multi",
    managementClusters: 20,
    mode: "milestones",
    milestones: [
      {date: "2027-05-01", clusters: 100},
      {date: "2027-06-01", clusters: 9_000},
      {date: "2027-07-01", clusters: 100}
    ]
  };
  const single = {layout: "single", managementClusters: 1} as const;

  test("is not recommended", () => {
    const [best] = reportDesigns({...peaking, ...single, horizon: 9}, aws, TODAY).designs;
    expect(best?.isCurrent).toBe(false);
    expect(best?.fault).toBe("");
  });

  test("is not presented as a saving in the memo", () => {
    const sheet = buildSheet({Automatic: peaking, Single: {...peaking, ...single}}, TODAY);
    expect(judgeSelection(sheet)).toBeUndefined();
    expect(getCells(sheet, "tco")[1]).toBeUndefined();
    // An option is checked at the peak of each purchase period. Its risk has the exact month.
    expect(getCells(sheet, "shortfalls")[1]?.text).toMatch(/^Cannot be used\. By July 2027/);
    expect(getCells(sheet, "risk")[1]?.text).toContain("June 2027");
  });
});

test.each([
  [{edition: "ultimate"}, /^No long-term history, and no metrics from unreachable clusters$/],
  [{}, /Fleet-wide queries require NKP Ultimate$/],
  [{edition: "pro"}, /^No fleet-wide queries$/],
  [{provider: "vsphere"}, /^No fleet-wide queries$/]
] as const)("dropping centralized metrics with %j names what is lost", (settings, note) => {
  const fleet = createFleet({clusters: 20, centraliseMetrics: true, ...settings}, onprem, TODAY);
  expect(runSteps(findWaysToSave(fleet)).savings.find(({id}) => id === "no-metrics")?.note).toMatch(note);
});

test("starting with the second management cluster is offered if a larger fleet would cost less", () => {
  // With the default lookahead, the plan would start with both by itself.
  const ofSize = (clusters: number): ScenarioInput => ({
    provider: "metal3",
    clusters,
    machines: 25 * clusters,
    lookahead: "first-period"
  });
  const getTco = (input: ScenarioInput) => forecastGrowth(input, onprem, TODAY).money?.tco ?? Number.NaN;
  expect(getTco(ofSize(898))).toBeLessThan(getTco(ofSize(860)));

  const {savings} = runSteps(findWaysToSave(createFleet(ofSize(860), onprem, TODAY)));
  const changes = savings.find(({id}) => id === "design")?.changes;
  expect(changes).toEqual({minManagementClusters: 2});
  expect(getTco({...ofSize(860), ...changes})).toBeLessThanOrEqual(getTco(ofSize(898)));
});
