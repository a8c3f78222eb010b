import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {simulateP90Budget} from "../../../../src/lib/analyses/risk/budget.js";
import {getThreePointEstimate} from "../../../../src/lib/analyses/risk/distributions.js";
import {
  type DistributionOverridesByParameterId,
  defaultSimulationSettings,
  listUncertainModelParameters
} from "../../../../src/lib/analyses/risk/parameters.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, pricedCatalog} from "../../../support/library.js";

const TODAY = "2026-12-21";

/** Returns the cost summary and P90 budget when only the `marked` parameters are uncertain. */
async function budgetWith(input: ScenarioInput, marked: DistributionOverridesByParameterId) {
  const priced = await pricedCatalog(resolvePriceBookId(input));
  const fixedValues = listUncertainModelParameters(plan(input, priced), priced, {}).flatMap(({id, kind, spread}) => {
    const [, likely] = getThreePointEstimate(spread);
    return kind === "input" ? [] : [[id, {kind: "pert", low: likely, likely, high: likely}]];
  });
  const forecast = forecastGrowth(input, priced, TODAY);
  const budget = simulateP90Budget(forecast, {
    ...defaultSimulationSettings,
    marks: {...Object.fromEntries(fixedValues), ...marked}
  });
  return {...(forecast.money ?? expect.fail("The plan has no prices.")), budget: budget ?? Number.NaN};
}

const spread = (p10: number, p50: number, p90: number) => ({kind: "quantiles", p10, p50, p90}) as const;

describe("P90 budget", () => {
  test("adds a margin only to server purchases if only the server price is uncertain", async () => {
    // This server's price includes support, so no monthly payment depends on it.
    const input = {clusters: 300, provider: "metal3", hosts: "new", serverSize: "64-cores"} as const;
    const marks = {"price/onprem/one-socket/server-usd": spread(18_000, 18_600, 19_530)};
    const {atStart, later, allMonths, budget} = await budgetWith(input, marks);
    expect(atStart % 18_600).toBe(0);
    expect(budget / (1.05 * (atStart + later) + allMonths)).toBeCloseTo(1, 2);
  });

  test("does not depend on the amortization period", async () => {
    const input = {clusters: 300, provider: "metal3", hosts: "new", prices: {"onprem/server-usd": 20_000}} as const;
    const {total, budget} = await budgetWith(input, {"price/onprem/amortisation-months": spread(40, 60, 80)});
    expect(budget / total).toBeCloseTo(1, 2);
  });

  test("is 20% higher when P90 list prices are 20% higher, with or without commitments", async () => {
    for (const commitment of ["on-demand", "3yr"] as const) {
      const input = {clusters: 140, provider: "aws", commitment} as const;
      const {total, budget} = await budgetWith(input, {"price/price-level": spread(0.9, 1, 1.2)});
      expect(Math.abs(budget / total - 1.2)).toBeLessThan(0.01);
    }
  });

  test("is never below the planned total", async () => {
    const {total, budget} = await budgetWith(
      {clusters: 140, provider: "aws"},
      {"price/price-level": spread(0.5, 0.6, 0.7)}
    );
    expect(budget).toBe(Math.round(total));
  });

  test("is undefined without prices", () => {
    expect(simulateP90Budget(forecastGrowth({clusters: 60}, catalog, TODAY))).toBeUndefined();
  });
});
