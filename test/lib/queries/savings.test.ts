import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../src/lib/growth/forecast.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {compareClusterLayoutsOverForecast} from "../../../src/lib/queries/layout-forecast.js";
import {computeOverviewPageDetails} from "../../../src/lib/queries/overview-details.js";
import {listCostSavings} from "../../../src/lib/queries/savings.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {pricedCatalog} from "../../library.js";

const TODAY = "2026-12-28";
const hetzner = await pricedCatalog("hetzner");
const onPremises = await pricedCatalog("onprem");

function listOfferedChanges(input: ScenarioInput, catalog = onPremises): ScenarioInput[] {
  const forecast = forecastGrowth(input, catalog, TODAY);
  const layouts = compareClusterLayoutsOverForecast(input, catalog, TODAY, forecast);
  const cost = plan(input, catalog).cost?.month.plan ?? 0;
  return listCostSavings(cost, computeOverviewPageDetails(forecast), layouts).map((saving) => saving.input);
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
