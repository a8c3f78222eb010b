import {describe, expect, test} from "vitest";
import {buildDecisionMemo} from "../../../../src/lib/analyses/compare/memo.js";
import {findBreakEvenPrice} from "../../../../src/lib/analyses/designs/break-even.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {describeAlternative} from "../../../../src/lib/outputs/memo.js";
import {catalogs} from "../../../support/priced.js";
import {buildSheet, getCells} from "../../../support/sheet.js";

const TODAY = "2026-12-31";
const LICENSE = "onprem/licence-usd-per-core";
const price = (input: ScenarioInput) => ({input, catalog: catalogs[resolvePriceBookId(input)]});
const forecast = (input: ScenarioInput) => forecastGrowth(input, price(input).catalog, TODAY);
const getTco = (input: ScenarioInput) => forecast(input).money?.tco ?? Number.NaN;
const find = (cheaper: ScenarioInput, other: ScenarioInput) => findBreakEvenPrice(price(cheaper), price(other), TODAY);

const fleet: ScenarioInput = {clusters: 2_500, machines: 7_500, provider: "vsphere", growthPercent: 0};
const servers: ScenarioInput = {...fleet, hosts: "new", server: ["32x512:7.68TB@15000"]};
const cloud: ScenarioInput = {...fleet, priceBook: "azure"};
// Every server has 32 licensed cores for three years.
const expected = (getTco(cloud) - getTco(servers)) / ((forecast(servers).money?.servers ?? 0) * 32 * 3);

describe("findBreakEvenPrice", () => {
  test("spreads the saving over the core-years of a chosen server", () => {
    expect(find(servers, cloud)).toBeCloseTo(expected, 2);
  });

  test("allows for the smaller servers that a license favors", () => {
    const growing = {clusters: 5_000, machines: 15_000, growthPercent: 20};
    const automatic = {...servers, ...growing, server: []};
    const rival = {...cloud, ...growing, oneTimeCosts: {installation: 300_000}};
    const licensed = {...automatic, prices: {[LICENSE]: find(automatic, rival) ?? 0}};
    expect(forecast(licensed).plan.cost?.hosts[0]?.server).not.toBe(forecast(automatic).plan.cost?.hosts[0]?.server);
    expect(Math.abs(getTco(licensed) - getTco(rival))).toBeLessThan(1);
  });

  test.each<[string, ScenarioInput, ScenarioInput]>([
    ["the cloud already costs less", {...servers, server: ["32x512:7.68TB@150000"]}, cloud],
    ["the license has a price", {...servers, prices: {[LICENSE]: 0}}, cloud],
    ["the other plan licenses more cores", servers, {...servers, server: ["64x512:7.68TB@25000"]}]
  ])("finds none if %s", (_, cheaper, other) => {
    expect(find(cheaper, other)).toBeUndefined();
  });
});

describe("a memo that compares servers with a cloud", () => {
  const licensed = {...servers, prices: {[LICENSE]: 50}};
  function summarize(input: ScenarioInput): string {
    const {bomPlan, catalog} = forecast(input);
    return buildDecisionMemo(bomPlan, catalog, TODAY).summary;
  }

  test.each(["Servers", "Cloud"])("says that the servers lack a license price if %s is selected", (selected) => {
    expect(describeAlternative(buildSheet({Servers: servers, Cloud: cloud}, TODAY, selected))).toContain(
      "Servers also needs hypervisor licenses, which are not priced."
    );
  });

  test("says which of two options includes the license", () => {
    const cells = getCells(buildSheet({Licensed: licensed, Unlicensed: servers}, TODAY), "tco");
    expect(cells.map((cell) => cell?.note?.includes("Includes hypervisor licenses"))).toEqual([true, false]);
  });

  test("has no caveat once the license has a price", () => {
    expect(summarize(servers)).toContain("before licenses");
    expect(summarize(licensed)).toContain("including hypervisor licenses.");
    expect(describeAlternative(buildSheet({Servers: licensed, Cloud: cloud}, TODAY))).not.toContain("license");
  });
});
