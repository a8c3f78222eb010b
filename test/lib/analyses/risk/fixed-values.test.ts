import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {simulateP90Budget} from "../../../../src/lib/analyses/risk/budget.js";
import {simulateGrowthRisk} from "../../../../src/lib/analyses/risk/growth-risk.js";
import {aws} from "../../../support/priced.js";

const forecast = forecastGrowth({clusters: 100, provider: "aws", horizon: 2}, aws, "2027-01-15");
const fix = (id: string, value: number) => ({
  marks: {[id]: {kind: "pert", low: value, likely: value, high: value} as const},
  draws: 20,
  seed: 1
});

describe("fixing a simulation parameter at a single value", () => {
  test("doubles the P90 budget if the price level is doubled", () => {
    const budget = (level: number) => simulateP90Budget(forecast, fix("price/price-level", level)) ?? Number.NaN;
    expect(budget(4) / budget(2)).toBeCloseTo(2, 1);
  });

  test("doubles namespace utilization if the cluster count is doubled", () => {
    const utilization = (clusters: number) =>
      simulateGrowthRisk(forecast.growth, aws, fix("input/clusters", clusters)).bands.limits?.namespaces?.[0]?.p50 ??
      Number.NaN;
    expect(utilization(400) / utilization(200)).toBeCloseTo(2, 1);
  });
});
