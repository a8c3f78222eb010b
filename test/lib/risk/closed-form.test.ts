import {expect, test} from "vitest";
import type {Formula} from "../../../src/lib/engine/formula.js";
import {figure, numberEvaluator, withEvaluator} from "../../../src/lib/engine/value.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {type SampledValue, startColumnRun} from "../../../src/lib/risk/columns.js";
import {
  type PertDistribution,
  computeConstantQuantiles,
  computePriceQuantiles
} from "../../../src/lib/risk/distributions.js";
import {simulatePlans, sampleParameters} from "../../../src/lib/risk/draws.js";
import {
  type SimulationParameter,
  listSimulationParameters,
  selectParametersToSample
} from "../../../src/lib/risk/parameters.js";
import {onprem as priced} from "../../priced.js";
import {drawnCatalog} from "./drawn-catalog.js";
import {pertMoments} from "./pert-moments.js";

/** The closed form and the draws are two routes to one number: they may differ by four standard errors. */
const ERRORS = 4;
const DRAWS = 20_000;

const spreads: PertDistribution[] = [
  {kind: "pert", low: 1, likely: 2, high: 5},
  {kind: "pert", low: 0.5, likely: 0.5, high: 3},
  {kind: "pert", low: 10, likely: 30, high: 31},
  {kind: "pert", low: 0, likely: 4, high: 8}
];

const parameters = spreads.map(
  (spread, index): SimulationParameter => ({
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

/** What a formula over the four parameters comes to in many draws. */
function drawn(apply: (...values: number[]) => number): Float64Array {
  const sample = sampleParameters(parameters, DRAWS, 1);
  let id = 0;
  const next = () => ({id: id++, values: new Float64Array(DRAWS)});
  const {evaluator: way} = startColumnRun(() => numberEvaluator, DRAWS, next);
  const columns = parameters.map((_, index): SampledValue => ({...next(), values: sample.getValues(index)}));
  const rule: Formula = {names: [], format: () => "", apply};
  const result = withEvaluator(way, () => figure("", "", rule, ...columns));
  return typeof result === "number" ? new Float64Array(DRAWS).fill(result) : result.values;
}

function expectClose(values: Float64Array, mean: number, deviation: number): void {
  const own = values.reduce((sum, value) => sum + value, 0) / values.length;
  expect(Math.abs(own - mean)).toBeLessThan((ERRORS * deviation) / Math.sqrt(values.length));
  const spread = Math.sqrt(values.reduce((sum, value) => sum + (value - own) ** 2, 0) / values.length);
  expect(spread / deviation).toBeGreaterThan(0.97);
  expect(spread / deviation).toBeLessThan(1.03);
}

test("the sum of four parameters has the mean and deviation of the closed form", () => {
  const moments = spreads.map(pertMoments);
  const mean = moments.reduce((sum, each) => sum + each.mean, 0);
  const variance = moments.reduce((sum, each) => sum + each.deviation ** 2, 0);
  expectClose(
    drawn((...values) => values.reduce((a, b) => a + b, 0)),
    mean,
    Math.sqrt(variance)
  );
});

test("the product of four parameters has the mean and deviation of the closed form", () => {
  const moments = spreads.map(pertMoments);
  const mean = moments.reduce((product, each) => product * each.mean, 1);
  const square = moments.reduce((product, each) => product * (each.deviation ** 2 + each.mean ** 2), 1);
  expectClose(
    drawn((...values) => values.reduce((a, b) => a * b, 1)),
    mean,
    Math.sqrt(square - mean ** 2)
  );
});

/** The mean of a constant: by the closed form, and over orders of magnitude as the middle of many quantiles. */
function meanOf(spread: PertDistribution): number {
  if (spread.low <= 0 || spread.high <= 10 * spread.low) return pertMoments(spread).mean;
  const shares = Float64Array.from({length: 20_000}, (_, index) => (index + 0.5) / 20_000);
  return computeConstantQuantiles(spread, shares).reduce((sum, value) => sum + value, 0) / shares.length;
}

test("figures that are sums of products have the mean that plan() gives for the means of the parameters", () => {
  for (const input of [{clusters: 300}, {clusters: 2_400, machines: 30_000}]) {
    const all = selectParametersToSample(listSimulationParameters(plan(input, priced), priced, {}));
    const drawnOnes = all.filter(({kind}) => kind === "constant");
    const sample = sampleParameters(drawnOnes, 4_000, 1);
    const plans = simulatePlans(input, priced, sample);
    const means = drawnCatalog(input, priced, drawnOnes, (index) =>
      meanOf(drawnOnes[index]?.spread as PertDistribution)
    );
    const atMeans = plan(means.input, means.catalog);
    for (const id of ["etcd-db", "series", "etcd-writes"] as const) {
      const values = plans.utilisation.get(id) as Float64Array;
      const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
      const deviation = Math.sqrt(values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / values.length);
      const expected = atMeans.limits.find((limit) => limit.id === id)?.utilisation ?? Number.NaN;
      expect(Math.abs(mean - expected)).toBeLessThan((ERRORS * deviation) / Math.sqrt(values.length));
      expect(deviation).toBeGreaterThan(0);
    }
  }
});

/** The mean of a price, whose draws lie as often below the likely value as above: the middle of many quantiles. */
function meanPrice(spread: PertDistribution): number {
  const shares = Float64Array.from({length: 20_000}, (_, index) => (index + 0.5) / 20_000);
  return computePriceQuantiles(spread, shares).reduce((sum, value) => sum + value, 0) / shares.length;
}

test("the cost of hosts follows the price of a server, which has its support in it, as worked out by hand", () => {
  const input = {clusters: 300, hosts: "new"} as const;
  const planned = plan(input, priced);
  const all = listSimulationParameters(planned, priced, {}).filter(
    ({id}) => id === "price/onprem/one-socket/server-usd"
  );
  const {results} = simulatePlans(input, priced, sampleParameters(all, DRAWS, 5));
  const [server = Number.NaN] = all.map(({spread}) => meanPrice(spread as PertDistribution));
  const hosts = planned.cost?.hosts.reduce((sum, each) => sum + each.hosts.plan, 0) ?? 0;
  const likely = (14_700 / 60) * hosts; // what it comes to in the plan
  const mean = (server / 60) * hosts;
  const rest = (planned.cost?.month.plan ?? 0) - likely;
  const own = results.month.reduce((sum, value) => sum + value, 0) / DRAWS;
  const deviation = Math.sqrt(results.month.reduce((sum, value) => sum + (value - own) ** 2, 0) / DRAWS);
  expect(Math.abs(own - (mean + rest))).toBeLessThan((ERRORS * deviation) / Math.sqrt(DRAWS) + 0.02);
});
