import {describe, expect, test} from "vitest";
import {
  type ScalarOrMonteCarloSamples,
  startVectorizedMonteCarloBatch
} from "../../../../src/lib/analyses/risk/columns.js";
import {
  computePriceQuantiles,
  computeQuantilesLogScaledIfWide,
  type PertDistribution
} from "../../../../src/lib/analyses/risk/distributions.js";
import {
  listUncertainModelParameters,
  selectParametersToSample,
  type UncertainModelParameter
} from "../../../../src/lib/analyses/risk/parameters.js";
import {sampleParameters, simulatePlans} from "../../../../src/lib/analyses/risk/simulate.js";
import type {Formula} from "../../../../src/lib/common/engine/formula.js";
import {figure, numberEvaluator, withEvaluator} from "../../../../src/lib/common/engine/value.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem as priced} from "../../../support/priced.js";
import {pertMoments} from "./pert-moments.js";
import {applySampledValues} from "./sampled-catalog.js";

/** A simulated mean may differ from the closed form by this many standard errors. */
const MAX_STANDARD_ERRORS = 4;
const DRAWS = 20_000;

const spreads: PertDistribution[] = [
  {kind: "pert", low: 1, likely: 2, high: 5},
  {kind: "pert", low: 0.5, likely: 0.5, high: 3},
  {kind: "pert", low: 10, likely: 30, high: 31},
  {kind: "pert", low: 0, likely: 4, high: 8}
];

const parameters = spreads.map(
  (spread, index): UncertainModelParameter => ({
    id: `constant/factor-${index}`,
    kind: "constant",
    label: "",
    unit: "",
    spread,
    source: "",
    section: "",
    why: "",
    whole: false,
    enters: {way: "factor"}
  })
);

/** Evaluates a formula of the four parameters in every simulation. */
function simulate(apply: (...values: number[]) => number): Float64Array {
  const sample = sampleParameters(parameters, DRAWS, 1);
  let id = 0;
  const next = () => ({id: id++, values: new Float64Array(DRAWS)});
  const {evaluator: way} = startVectorizedMonteCarloBatch(() => numberEvaluator, DRAWS, next);
  const columns = parameters.map(
    (_, index): ScalarOrMonteCarloSamples => ({...next(), values: sample.getValues(index)})
  );
  const rule: Formula = {names: [], format: () => "", apply};
  const result = withEvaluator(way, () => figure("", "", rule, ...columns));
  return typeof result === "number" ? new Float64Array(DRAWS).fill(result) : result.values;
}

function expectClose(values: Float64Array, mean: number, deviation: number): void {
  const sampleMean = values.reduce((sum, value) => sum + value, 0) / values.length;
  expect(Math.abs(sampleMean - mean)).toBeLessThan((MAX_STANDARD_ERRORS * deviation) / Math.sqrt(values.length));
  const spread = Math.sqrt(values.reduce((sum, value) => sum + (value - sampleMean) ** 2, 0) / values.length);
  expect(spread / deviation).toBeGreaterThan(0.97);
  expect(spread / deviation).toBeLessThan(1.03);
}

describe("Monte Carlo simulation compared with closed-form results", () => {
  test("matches the exact mean and standard deviation of a sum", () => {
    const moments = spreads.map(pertMoments);
    const mean = moments.reduce((sum, item) => sum + item.mean, 0);
    const variance = moments.reduce((sum, item) => sum + item.deviation ** 2, 0);
    expectClose(
      simulate((...values) => values.reduce((a, b) => a + b, 0)),
      mean,
      Math.sqrt(variance)
    );
  });

  test("matches the exact mean and standard deviation of a product", () => {
    const moments = spreads.map(pertMoments);
    const mean = moments.reduce((product, item) => product * item.mean, 1);
    const square = moments.reduce((product, item) => product * (item.deviation ** 2 + item.mean ** 2), 1);
    expectClose(
      simulate((...values) => values.reduce((a, b) => a * b, 1)),
      mean,
      Math.sqrt(square - mean ** 2)
    );
  });

  /** Returns a parameter's mean: in closed form, or by averaging quantiles if its range is on a log scale. */
  function meanOf(spread: PertDistribution): number {
    if (spread.low <= 0 || spread.high <= 10 * spread.low) return pertMoments(spread).mean;
    const shares = Float64Array.from({length: 20_000}, (_, index) => (index + 0.5) / 20_000);
    return computeQuantilesLogScaledIfWide(spread, shares).reduce((sum, value) => sum + value, 0) / shares.length;
  }

  test("gives mean utilizations that match plan() at the parameter means", () => {
    // The simulations keep the plan's management clusters, so the plan at the means must not build another early.
    for (const input of [{clusters: 300}, {clusters: 2_400, machines: 30_000, lookahead: "first-period" as const}]) {
      const all = selectParametersToSample(listUncertainModelParameters(plan(input, priced), priced, {}));
      const constants = all.filter(({kind}) => kind === "constant");
      const sample = sampleParameters(constants, 4_000, 1);
      const plans = simulatePlans(input, priced, sample);
      const means = applySampledValues(input, priced, constants, (index) =>
        meanOf(constants[index]?.spread as PertDistribution)
      );
      const atMeans = plan(means.input, means.catalog);
      for (const id of ["etcd-db", "series", "etcd-writes"] as const) {
        const values = plans.utilisation.get(id) as Float64Array;
        const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
        const deviation = Math.sqrt(values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / values.length);
        const expected = atMeans.limits.find((limit) => limit.id === id)?.utilisation ?? Number.NaN;
        expect(Math.abs(mean - expected)).toBeLessThan((MAX_STANDARD_ERRORS * deviation) / Math.sqrt(values.length));
        expect(deviation).toBeGreaterThan(0);
      }
    }
  });

  /** Returns the mean of a price distribution, whose median is the likely value, by averaging its quantiles. */
  function meanPrice(spread: PertDistribution): number {
    const shares = Float64Array.from({length: 20_000}, (_, index) => (index + 0.5) / 20_000);
    return computePriceQuantiles(spread, shares).reduce((sum, value) => sum + value, 0) / shares.length;
  }

  test("gives a mean monthly cost that matches the mean server price", () => {
    const input = {clusters: 300, hosts: "new", serverSize: "64-cores"} as const;
    const planned = plan(input, priced);
    const all = listUncertainModelParameters(planned, priced, {}).filter(
      ({id}) => id === "price/onprem/one-socket/server-usd"
    );
    const {results} = simulatePlans(input, priced, sampleParameters(all, DRAWS, 5));
    const [server = Number.NaN] = all.map(({spread}) => meanPrice(spread as PertDistribution));
    const hosts = planned.cost?.hosts.reduce((sum, item) => sum + item.hosts.plan, 0) ?? 0;
    // This is the server cost in the plan. The price includes support.
    const likely = (24_200 / 60) * hosts;
    const mean = (server / 60) * hosts;
    const rest = (planned.cost?.month.plan ?? 0) - likely;
    const sampleMean = results.month.reduce((sum, value) => sum + value, 0) / DRAWS;
    const deviation = Math.sqrt(results.month.reduce((sum, value) => sum + (value - sampleMean) ** 2, 0) / DRAWS);
    expect(Math.abs(sampleMean - (mean + rest))).toBeLessThan(
      (MAX_STANDARD_ERRORS * deviation) / Math.sqrt(DRAWS) + 0.02
    );
  });
});
