// Checks that an approval changes no cost, and that a what-if agrees with it.

import {describe, expect, test} from "vitest";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {findCheaperServer} from "../../../../src/lib/analyses/designs/offers/savings.js";
import {findNextOrder} from "../../../../src/lib/analyses/growth/approval-status.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {judgeBaselineOrder, summarizeBaselineOrder} from "../../../../src/lib/analyses/growth/baseline-order.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {listPurchaseOrders} from "../../../../src/lib/analyses/growth/next-order.js";
import {lockHardware} from "../../../../src/lib/analyses/hardware/edits.js";
import {buildOverviewPageGrowthForecast} from "../../../../src/lib/analyses/queries/overview.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatForecastDate} from "../../../../src/lib/model/base/forecast-dates.js";
import {getServerModel} from "../../../../src/lib/model/plan/hardware.js";
import {referenceCases} from "../../../answers/cases.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {insurer} from "../../../support/fleet-tables.js";
import {onprem} from "../../../support/priced.js";

const TODAY = "2027-01-01";
const bank = referenceCases.bank().input;
const retailer = referenceCases.retailer().input;

const forecast = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), TODAY);
const approve = (input: ScenarioInput): ScenarioInput => ({...input, ...approvePlan(forecast(input))});
const getTco = (input: ScenarioInput) => Number(forecast(input).money?.tco);
const resize = (input: ScenarioInput, factor: number): ScenarioInput => ({
  ...input,
  clusters: Math.round(factor * Number(input.clusters)),
  machines: Math.round(factor * Number(input.machines))
});

describe("an approval", () => {
  const guideBank: ScenarioInput = {...resize(bank, 1.25), basis: "guide"};

  test.each<[string, ScenarioInput]>([
    ["one order", retailer],
    ["two orders of servers that are due", guideBank],
    ["more servers than were chosen", {...bank, bareMetal: true, serverCount: ["6"]}],
    ["two reservations that are due", {...guideBank, hosts: "existing"}]
  ])("of %s keeps the TCO, and leaves nothing to order now", (_, input) => {
    const approved = approve(input);
    expect(getTco(approved)).toBeCloseTo(getTco(input), 0);
    expect(listPurchaseOrders(forecast(approved)).filter(({isDue}) => isDue)).toEqual([]);
    expect(getTco(approve(approved))).toBeCloseTo(getTco(input), 0);
  });

  test("of an instance type that its region does not list keeps the TCO of a larger one", () => {
    const input: ScenarioInput = {
      clusters: 450,
      provider: "aws",
      regions: [{name: "eu-north-1", share: 1}],
      pools: ["control-plane=3:m6a.xlarge"],
      sizedFor: "first-order"
    };
    expect(getTco(approve(input))).toBeCloseTo(getTco(input), 0);
  });

  test.each<[string, ScenarioInput]>([
    ["without a region", {regions: [{name: "Dublin", share: 1}], survive: "none"}],
    ["on existing hosts", {hosts: "existing"}],
    ["in a cloud", {provider: "aws"}]
  ])("keeps its servers in the TCO of a what-if %s, even if that is approved", (_, changes) => {
    const whatIf = {...approve(bank), ...changes};
    expect(forecast(whatIf).money?.earlierPurchases).toBe(forecast(bank).money?.atStart);
    expect(getTco(approve(whatIf))).toBeCloseTo(getTco(whatIf), 0);
  });

  test("orders more of its model, and offers one that saves over 5%", () => {
    const small = approve(resize(retailer, 0.15));
    const grown = resize(small, 8);
    const [offer] = findCheaperServer(createFleet(grown, onprem, TODAY));

    expect(getServerModel(forecast(grown).plan)).toBe(getServerModel(forecast(small).plan));
    expect(getTco({...grown, ...offer?.changes})).toBeLessThan(0.95 * getTco(grown));
    expect(findCheaperServer(createFleet(small, onprem, TODAY))).toEqual([]);
  });
});

describe("the baseline's order", () => {
  const servers = `baseline's ${forecast(bank).money?.servers} servers`;
  const judge = (whatIf: ScenarioInput, baseline = bank) =>
    judgeBaselineOrder(whatIf, summarizeBaselineOrder(forecast(baseline)), getCatalog(whatIf), TODAY);

  test("lasts as long as the runway of the same what-if after an approval", () => {
    // No order is due yet at this size. Otherwise, the Overview's runway would include it.
    const approved = resize(approve(bank), 1.15);
    const [shortage] = buildOverviewPageGrowthForecast(forecast(approved)).shortages;
    const verdict = judge(resize(bank, 1.15));

    expect(verdict.cover).toBe(`The ${servers} cover this fleet until ${formatForecastDate(shortage?.date ?? "")}.`);
    expect(verdict.next).toContain(formatForecastDate(findNextOrder(forecast(approved))?.deadline ?? ""));
    expect(judge(approved, approve(bank))).toEqual(verdict);
  });

  test("keeps the date of the next order for the same fleet", () => {
    expect(judge(bank).next).toBe("");
  });

  test.each<[ScenarioInput, string]>([
    [resize(bank, 4), `The ${servers} do not cover this plan.`],
    [{...bank, provider: "aws"}, `This plan does not use the ${servers}.`],
    [{...bank, regions: [{name: "Dublin", share: 1}]}, `This plan does not use all of the ${servers}.`]
  ])("does not hold for another plan: %#", (whatIf, cover) => {
    expect(judge(whatIf).cover).toBe(cover);
  });
});

test("the capacity names locked VMs that run out before their servers", () => {
  const automatic = buildOverviewPageGrowthForecast(forecast(insurer));
  const locked = buildOverviewPageGrowthForecast(
    forecast({...insurer, ...lockHardware(forecast(insurer).bomPlan, onprem)})
  );

  expect(locked.enough).toBeLessThan(Number(automatic.enough));
  expect(locked.capacityNote).toMatch(/, limited by the locked VMs$/);
  expect(automatic.capacityNote).not.toContain("VMs");
});
