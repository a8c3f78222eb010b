import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  type DistributionOverridesByParameterId,
  listUncertainModelParameters,
  selectParametersToSample
} from "../../../../src/lib/analyses/risk/parameters.js";
import {
  keepPlannedServer,
  sampleLatinHypercube,
  sampleParameters,
  simulatedPlanFieldNames,
  simulatePlans
} from "../../../../src/lib/analyses/risk/simulate.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import {scalingGuideTierIds} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {countStartingClusters} from "../../../../src/lib/model/fleet/starting-count.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, pricedCatalog} from "../../../support/library.js";
import {scenarioPresets} from "../../../support/presets.js";
import {scenario, withServices} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";
import {applySampledValues} from "./sampled-catalog.js";

/**
 * Checks each simulation against plan() with the sampled values written into the catalog. Returns the number of
 * uncertain parameters.
 */
function expectPlans(
  input: ScenarioInput,
  priced: Catalog,
  marks: DistributionOverridesByParameterId,
  count: number,
  seed = 1
): number {
  const parameters = selectParametersToSample(listUncertainModelParameters(plan(input, priced), priced, marks));
  const sample = sampleParameters(parameters, count, seed);
  const drawn = simulatePlans(input, priced, sample);

  // The server and the first management clusters are chosen before the load is known.
  const server = keepPlannedServer(input, priced);
  const kept = {...countStartingClusters(completeScenario(input, priced), priced, server.serverSize), ...server};
  for (let draw = 0; draw < count; draw++) {
    const value = (parameter: number) => sample.getValues(parameter)[draw] as number;
    const sampled = applySampledValues(input, priced, parameters, value);
    const planned = plan(sampled.input, sampled.catalog, kept);
    for (const key of simulatedPlanFieldNames)
      expect.soft([key, drawn.results[key][draw]], JSON.stringify(input)).toEqual([key, readResult(planned, key)]);
    for (const {id, utilisation} of planned.limits)
      expect.soft([id, drawn.utilisation.get(id)?.[draw]]).toEqual([id, utilisation]);
    expect.soft(drawn.limitIds[drawn.binding[draw] ?? -1]).toBe(planned.binding);
    for (const name of ["hard", "advice", "policy"] as const)
      expect.soft(drawn.needed[name][draw]).toBe(planned.needed[name].managementClusters);
  }
  return parameters.length;
}

function readResult({totals, management, tier, cost}: Plan, key: (typeof simulatedPlanFieldNames)[number]): number {
  if (key === "month" || key === "upfront" || key === "eachMonth") return cost?.[key].plan ?? Number.NaN;
  if (key === "tier") return scalingGuideTierIds.indexOf(tier.id);
  return key === "managementClusters" ? management.clusters : totals[key].plan;
}

describe("Monte Carlo simulation", () => {
  test.for(scenarioPresets)(
    "matches plan() with the sampled values for preset $id, on premises and on AWS",
    async ({input}) => {
      for (const priceBook of ["onprem", "aws"] as const) {
        const priced = await pricedCatalog(priceBook);
        expect(expectPlans({...input, priceBook}, priced, {}, 12)).toBeGreaterThan(40);
      }
    }
  );

  const pert = (low: number, likely: number, high: number) => ({kind: "pert", low, likely, high}) as const;

  test("matches plan() across changes of scale tier, instance type and cluster count", async () => {
    const priced = await pricedCatalog("gcp");
    const marks = {"input/clusters": pert(60, 100, 700), "input/scrapeSeconds": pert(10, 30, 60)};
    for (const overrides of [{}, {machines: 400}, {basis: "demand" as const}, {edition: "pro" as const}]) {
      const input = {clusters: 100, priceBook: "gcp" as const, ...overrides};
      expectPlans(input, priced, marks, 25);
    }
  });

  test("matches plan() with cloud services and licenses", async () => {
    expectPlans(withServices, await pricedCatalog("aws"), {}, 8);
    expectPlans({...withServices, priceBook: "onprem", hosts: "new"}, await pricedCatalog("onprem"), {}, 8);
  });

  test("matches plan() when capacity limits require more management clusters", async () => {
    const priced = await pricedCatalog("onprem");
    const input = {clusters: 1_500, machines: 60_000, managementClusters: "auto", layout: "multi"} as const;
    expectPlans(input, priced, {"input/clusters": pert(1_000, 1_500, 2_500)}, 12);
  });

  test("matches plan() for any scenario", async () => {
    await fc.assert(
      fc.property(scenario, fc.integer({min: 0, max: 1_000}), (input, seed) => {
        expectPlans(input, catalog, {}, 4, seed);
      }),
      {numRuns: tries(25)}
    );
  });

  test("reproduces the plan exactly when no parameter is uncertain", async () => {
    for (const {input} of scenarioPresets) {
      const priced = await pricedCatalog("onprem");
      const planned = plan(input, priced);
      const marks = Object.fromEntries(
        listUncertainModelParameters(planned, priced, {}).map(({id, spread}) => {
          const value = spread.kind === "pert" ? spread.likely : spread.p50;
          return [id, pert(value, value, value)];
        })
      );
      const parameters = listUncertainModelParameters(planned, priced, marks);
      expect(selectParametersToSample(parameters)).toEqual([]);
      for (const drawn of [parameters, []]) {
        const {results} = simulatePlans(input, priced, sampleParameters(drawn, 5, 1));
        for (const key of simulatedPlanFieldNames)
          expect([...results[key]]).toEqual(Array(5).fill(readResult(planned, key)));
      }
    }
  });
});

describe("Latin hypercube sampling", () => {
  test("keeps the other parameters' samples unchanged when one is removed", () => {
    const parameters = selectParametersToSample(
      listUncertainModelParameters(plan({clusters: 300}, catalog), catalog, {})
    );
    const all = sampleParameters(parameters, 100, 3);
    const fewer = sampleParameters(parameters.slice(1), 100, 3);
    parameters.slice(1).forEach((_, index) => {
      expect(fewer.getValues(index)).toEqual(all.getValues(index + 1));
    });
  });

  test("samples integer inputs as integers within the field's range", () => {
    const planned = plan({clusters: 300}, catalog);
    const marks = {"input/clusters": {kind: "quantiles", p10: 1, p50: 2, p90: 90} as const};
    const parameters = listUncertainModelParameters(planned, catalog, marks).filter(({id}) => id === "input/clusters");
    for (const value of sampleParameters(parameters, 500, 1).getValues(0)) {
      expect(Number.isInteger(value)).toBe(true);
      expect(value).toBeGreaterThanOrEqual(1);
    }
    expect(completeScenario({}, catalog).clusters).toBe(60);
  });

  test("takes exactly one sample from each stratum", () => {
    const {ranks, shares} = sampleLatinHypercube("constant/object-size", 1, 500);
    expect([...ranks].sort((a, b) => a - b)).toEqual(Array.from({length: 500}, (_, index) => index));
    shares.forEach((share, stratum) => {
      expect(Math.floor(share * 500)).toBe(stratum);
    });
  });

  test("is deterministic for a given parameter name and seed", () => {
    const draws = (name: string, seed: number) => [...sampleLatinHypercube(name, seed, 64).ranks].join();
    expect(draws("a", 1)).toBe(draws("a", 1));
    expect(new Set([draws("a", 1), draws("a", 2), draws("b", 1), draws("b", 2)]).size).toBe(4);
  });

  test("produces uncorrelated samples for different parameters", () => {
    const count = 400;
    const ranks = Array.from({length: 21}, (_, index) => sampleLatinHypercube(`parameter-${index}`, 7, count).ranks);
    const correlations = ranks.flatMap((a, i) => ranks.slice(i + 1).map((b) => correlation(a, b)));
    // With 210 pairs, about one run in a thousand would exceed this bound by chance.
    const bound = 4.5 / Math.sqrt(count - 1);
    for (const value of correlations) expect(Math.abs(value)).toBeLessThan(bound);
    const spread = Math.sqrt(correlations.reduce((sum, value) => sum + value ** 2, 0) / correlations.length);
    expect(spread * Math.sqrt(count - 1)).toBeGreaterThan(0.8);
    expect(spread * Math.sqrt(count - 1)).toBeLessThan(1.2);
  });
});

function correlation(a: Uint32Array, b: Uint32Array): number {
  const middle = (a.length - 1) / 2;
  const sumOfProducts = (x: Uint32Array, y: Uint32Array) =>
    x.reduce((sum, value, index) => sum + (value - middle) * ((y[index] ?? 0) - middle), 0);
  return sumOfProducts(a, b) / Math.sqrt(sumOfProducts(a, a) * sumOfProducts(b, b));
}
