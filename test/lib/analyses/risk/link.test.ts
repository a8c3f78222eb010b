import {describe, expect, test} from "vitest";
import {parseSimulationUrlQuery} from "../../../../src/lib/analyses/risk/link.js";
import {
  findDistributionOverrideProblem,
  keepValidDistributionOverrides,
  parseDistribution
} from "../../../../src/lib/analyses/risk/overrides.js";
import {defaultSimulationSettings, listUncertainModelParameters} from "../../../../src/lib/analyses/risk/parameters.js";
import {simulatePlanRisk} from "../../../../src/lib/analyses/risk/risk.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, pricedCatalog} from "../../../support/library.js";

describe("the simulated P10 to P90 cost range", () => {
  test("contains the planned cost, even if the low and high estimates need the same number of servers", async () => {
    const priced = await pricedCatalog("onprem");
    for (const hosts of ["existing", "new"] as const)
      for (const clusters of [140, 300]) {
        const {month} = simulatePlanRisk({clusters, hosts, serverSize: "64-cores", pools: ["platform=4:16x64"]}, priced)
          .risk.results;
        const planned = plan({clusters, hosts, serverSize: "64-cores", pools: ["platform=4:16x64"]}, priced);
        const usd = planned.cost?.month;
        // Every estimate has one server for each of the four workers.
        if (hosts === "new") expect(usd?.low).toBe(usd?.high);
        expect(month?.p10).toBeLessThan(usd?.plan ?? 0);
        expect(month?.p50).toBeGreaterThan(month?.p10 ?? Number.NaN);
        expect(month?.p90).toBeGreaterThan(Math.max(usd?.plan ?? Number.NaN, month?.p50 ?? Number.NaN));
      }
  });

  test("applies user-defined ranges and ignores unknown parameters", async () => {
    const priced = await pricedCatalog("aws");
    const input = {clusters: 300, priceBook: "aws"} as const;
    const marks = {"input/clusters": {kind: "pert", low: 250, likely: 300, high: 600}} as const;
    const uncertainty = {...defaultSimulationSettings, marks};
    const {month} = simulatePlanRisk(input, priced, uncertainty).risk.results;
    expect(month?.p90).toBeGreaterThan(simulatePlanRisk(input, priced).risk.results.month?.p90 ?? Number.NaN);
    const withUnknown = {...marks, "input/nothing": {kind: "pert", low: 1, likely: 2, high: 3}} as const;
    expect(
      simulatePlanRisk(input, priced, {...defaultSimulationSettings, marks: withUnknown}).risk.results.month
    ).toEqual(month);
  });
});

describe("parsing uncertainty ranges from URL parameters", () => {
  test("accepts a PERT range, three quantiles or a fixed value", () => {
    expect(parseDistribution("250~300~400")).toEqual({spread: {kind: "pert", low: 250, likely: 300, high: 400}});
    expect(parseDistribution("P250~300~400")).toEqual({spread: {kind: "quantiles", p10: 250, p50: 300, p90: 400}});
    expect(parseDistribution("1.5")).toEqual({spread: {kind: "pert", low: 1.5, likely: 1.5, high: 1.5}});
  });

  test("reports invalid values and keeps the valid ones", () => {
    const {uncertainty, problems} = parseSimulationUrlQuery(
      "?u.input/clusters=250~300~400&u.input/machines=9~8~7&u.draws=7&u.seed=x&u.__proto__=1~2~3&u.input/clusters=1"
    );
    expect(Object.keys(uncertainty.marks)).toEqual(["input/clusters", "__proto__"]);
    expect(problems).toEqual([
      "u.input/machines must have low no greater than likely, got 9 and 8; using the plan's default",
      "u.draws must be a whole number from 100 to 100000, got 7; using 500 instead",
      'u.seed must be a whole number from 0 to 999999, got "x"; using 1 instead',
      "u.input/clusters appears twice; using the first value"
    ]);
    const parameters = listUncertainModelParameters(plan({}, catalog), catalog, {});
    expect(keepValidDistributionOverrides(uncertainty.marks, parameters)).toEqual({
      "input/clusters": uncertainty.marks["input/clusters"]
    });
    expect(findDistributionOverrideProblem("__proto__", {kind: "pert", low: 1, likely: 2, high: 3}, parameters)).toBe(
      "is not a parameter of this plan; use an ID such as input/clusters, starting with one of constant, guide, price, input, growth"
    );
  });

  test("rejects a range outside the parameter's minimum and maximum", () => {
    const parameters = listUncertainModelParameters(plan({}, catalog), catalog, {});
    const pert = (low: number, likely: number, high: number) => ({kind: "pert", low, likely, high}) as const;
    const marks = {
      "input/clusters": pert(0, 5, 9),
      "guide/medium/control-plane": pert(0, 0.5, 1.5),
      "constant/fragmentation": pert(-1, 1, 2)
    };
    expect(keepValidDistributionOverrides(marks, parameters)).toEqual({});
    expect(Object.entries(marks).map(([id, range]) => findDistributionOverrideProblem(id, range, parameters))).toEqual([
      "must be from 1 to 50000, got 0",
      "must be from 0 to 1, got 1.5",
      "must be at least 0, got -1"
    ]);
  });
});
