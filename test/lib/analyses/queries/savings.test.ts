import {describe, expect, test} from "vitest";
import {buildDecisionMemo, summarizeSelectedPlan} from "../../../../src/lib/analyses/compare/memo.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {dropFalseSavings} from "../../../../src/lib/analyses/growth/offers.js";
import {compareClusterLayoutsOverForecast} from "../../../../src/lib/analyses/queries/layout-forecast.js";
import {computeOverviewPageDetails} from "../../../../src/lib/analyses/queries/overview-details.js";
import {listCostSavings} from "../../../../src/lib/analyses/queries/savings.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {formatPlanReport} from "../../../../src/lib/outputs/plan-text.js";
import {pricedCatalog} from "../../../support/library.js";

const TODAY = "2026-12-28";
const hetzner = await pricedCatalog("hetzner");
const aws = await pricedCatalog("aws");
const onPremises = await pricedCatalog("onprem");

function listOfferedChanges(input: ScenarioInput, catalog = onPremises): ScenarioInput[] {
  const forecast = forecastGrowth(input, catalog, TODAY);
  const layouts = compareClusterLayoutsOverForecast(input, catalog, TODAY, forecast);
  return listCostSavings(computeOverviewPageDetails(forecast), layouts).map((saving) => saving.input);
}

describe("lower-cost options", () => {
  const startup = {clusters: 15, provider: "hetzner"} as const;

  test("offers a small cloud fleet the compact topology, and Cluster API without the assumed Argo CD", () => {
    expect(listOfferedChanges(startup, hetzner)).toEqual(
      expect.arrayContaining([{managementTopology: "compact"}, {platform: "cluster-api"}])
    );
  });

  test("does not offer to remove a platform that the user chose", () => {
    expect(listOfferedChanges({...startup, platform: "argo-cd"}, hetzner)).not.toContainEqual({
      platform: "cluster-api"
    });
  });

  test("offers the Single layout if a small fleet has two management clusters", () => {
    expect(listOfferedChanges({clusters: 60, managementClusters: 2})).toMatchObject([{layout: "single"}]);
  });

  test("offers nothing for one NKP management cluster of the minimum size", () => {
    expect(listOfferedChanges({clusters: 60})).toEqual([]);
  });
});

describe("a change that is cheaper only today", () => {
  const rancher = {clusters: 1_800, provider: "aws", platform: "rancher"} as const;
  const servers = {clusters: 300, provider: "vsphere", hosts: "new"} as const;

  test.each([
    ["--management-clusters", rancher, {managementClusters: 12}, aws],
    ["--bare-metal", servers, {bareMetal: true, managementTopology: "compact"}, onPremises]
  ] as const)("is not offered on the site or in the terminal: %s", (flag, input, change, catalog) => {
    const forecast = forecastGrowth(input, catalog, TODAY);
    const changed = forecastGrowth({...input, ...change}, catalog, TODAY);
    expect(changed.money?.tco).toBeGreaterThan(Number(forecast.money?.tco));

    const {designOptions, serverOptions} = computeOverviewPageDetails(forecast);
    expect([...designOptions, ...serverOptions].map((offer) => offer.input)).not.toContainEqual(change);

    const planned = plan(input, catalog);
    expect(formatPlanReport(planned, catalog, undefined, {details: true})).toContain(`(${flag}`);
    expect(formatPlanReport(planned, catalog, forecast, {details: true})).not.toContain(`(${flag}`);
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
  const forecast = forecastGrowth(peaking, aws, TODAY);

  test("is dropped although its TCO is lower", () => {
    expect(forecastGrowth({...peaking, ...single}, aws, TODAY).money?.tco).toBeLessThan(Number(forecast.money?.tco));
    expect(dropFalseSavings([{input: single, month: -1}], forecast)).toEqual([]);
  });

  test("is not offered as a layout", () => {
    expect(listOfferedChanges(peaking, aws).map(({layout}) => layout)).not.toContain("single");
  });

  test("is not presented as a saving in the memo", () => {
    const candidates = [
      {letter: "a", name: "", plan: plan(peaking, aws), catalog: aws},
      {letter: "b", name: "", plan: plan({...peaking, ...single}, aws), catalog: aws}
    ] as const;
    const {options, fleet} = buildDecisionMemo(candidates, aws, new Date(TODAY));
    expect(summarizeSelectedPlan(options, fleet, aws)).toContain("Option B cannot support the fleet in June 2027.");
  });
});
