import {sort} from "d3-array";
import {uniformFloat64} from "pure-rand/distribution/uniformFloat64";
import {uniformInt} from "pure-rand/distribution/uniformInt";
import {xoroshiro128plus} from "pure-rand/generator/xoroshiro128plus";
import type {Catalog} from "../catalog/tables.js";
import {type LimitClass, limitClasses, tierIds} from "../catalog/vocabulary.js";
import {monthlyCost} from "../cost/cost.js";
import {pricingFor} from "../cost/pricing.js";
import type {Formula} from "../engine/formula.js";
import {memoize} from "../engine/memoize.js";
import {type Evaluator, type Holding, numberEvaluator, type SampleColumn, withEvaluator} from "../engine/value.js";
import type {Scenario, ScenarioInput} from "../scenario/fields.js";
import {completeScenario, defaultMachines} from "../scenario/scenario.js";
import {sizeFleet} from "../sizing/fleet/size-fleet.js";
import {checksum} from "../text/parse.js";
import {type Drawn, modelInputsFrom, startRun} from "./columns.js";
import {pointsOf, quantilesOf, quantilesOfFigure, quantilesOfPrice} from "./distributions.js";
import {boundsOf, type Parameter} from "./parameters.js";

export const hardwareKeys = ["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"] as const;
export const costKeys = ["month", "upfront", "eachMonth"] as const;
/** What is kept of each draw's plan; USD are NaN where no price book is at hand. */
export const resultKeys = [...hardwareKeys, "managementClusters", ...costKeys, "tier"] as const;
export type ResultKey = (typeof resultKeys)[number];

export interface Draws {
  readonly count: number;
  readonly parameters: readonly Parameter[];
  /** Values of a parameter, by its place in the list. */
  readonly valuesOf: (parameter: number) => Float64Array;
}

export type DrawnPlans = ReturnType<typeof drawPlans>;

/** Groups with fewer draws than this are planned one by one: a run over columns would not be faster. */
const FEW = 3;

/** The plan of every draw: each gives what plan() gives for it. */
export function drawPlans(input: ScenarioInput, catalog: Catalog, draws: Draws) {
  const recorder = recordOf(draws.count, catalog);
  /** Places of the parameters that the plans of the draws rest on. */
  const used = planDraws(input, catalog, draws, recorder.record);
  return {...recorder.plans(), used};
}

/** USD a month of every draw, NaN where no price book is at hand. */
export function drawMonths(input: ScenarioInput, catalog: Catalog, draws: Draws): Float64Array {
  const months = new Float64Array(draws.count).fill(Number.NaN);
  planDraws(input, catalog, draws, ({month}, group, places) => {
    if (month !== undefined) keep(months, month, group, places);
  });
  return months;
}

type TakePlan = (run: Holding<FigureRun, Drawn>, group: Int32Array, places: Int32Array) => void;

/**
 * Plans every draw. All are planned at once, formula by formula; draws whose plan takes another course (another tier,
 * another instance, more hosts) are put aside and planned together.
 *
 * @returns places of the parameters that the plans rest on
 */
function planDraws(input: ScenarioInput, catalog: Catalog, draws: Draws, record: TakePlan): ReadonlySet<number> {
  const scenario = completeScenario(input, catalog);
  const density = input.machines === undefined && !input.classes?.length ? defaultMachines(1, catalog) : undefined;
  // those of a finished run are used again, since a run makes hundreds
  const columnAt = memoize(
    (id: number): SampleColumn => ({id, values: new Float64Array(draws.count)}),
    undefined,
    Infinity
  );
  const used = new Set<number>();
  const seen = (parameter: number) => {
    used.add(parameter);
    return draws.valuesOf(parameter);
  };

  const planOne = (draw: number) => {
    const value = (parameter: number) => seen(parameter)[draw] as number;
    const leaves = modelInputsFrom(scenario, density, draws.parameters, value, applyInNumbers);
    const run = withEvaluator({...inOneDraw, ...leaves}, () => figureRun(scenario, catalog));
    record(run, Int32Array.of(draw), Int32Array.of(0));
  };

  const planTogether = (group: Int32Array): Int32Array[] => {
    let columns = 0;
    const next = () => columnAt(columns++);
    const value = memoize((parameter: number) => gathered(seen(parameter), group, next()));
    const run = startRun(
      (apply) => modelInputsFrom(scenario, density, draws.parameters, value, apply),
      group.length,
      next
    );
    const planned = withEvaluator(run.way, () => figureRun(scenario, catalog));
    record(planned, group, run.alive());
    return run.aside().map((places) => places.map((place) => group[place] as number));
  };

  const waiting: Int32Array[] = [Int32Array.from({length: draws.count}, (_, index) => index)];
  for (let group = waiting.pop(); group; group = waiting.pop()) {
    if (group.length < FEW) group.forEach(planOne);
    else waiting.push(...planTogether(group));
  }
  return used;
}

/** Plain numbers are drawn ones that are the same everywhere. */
const inOneDraw = numberEvaluator as unknown as Evaluator<Drawn>;
const applyInNumbers = (rule: Formula, terms: readonly Drawn[]) => rule.apply(...(terms as readonly number[]));

/** The values of some draws, next to each other; a number where they are all the same. */
function gathered(values: Float64Array, group: Int32Array, into: SampleColumn): Drawn {
  for (let place = 0; place < group.length; place++) into.values[place] = values[group[place] as number] as number;
  const [first = Number.NaN] = into.values;
  return into.values.subarray(0, group.length).every((value) => value === first) ? first : into;
}

function keep(into: Float64Array, value: Drawn, group: Int32Array, places: Int32Array): void {
  for (const place of places)
    into[group[place] as number] = typeof value === "number" ? value : (value.values[place] as number);
}

function recordOf(count: number, {limits}: Catalog) {
  const empty = () => new Float64Array(count).fill(Number.NaN);
  const results = Object.fromEntries(resultKeys.map((key) => [key, empty()])) as Record<ResultKey, Float64Array>;
  const needed = Object.fromEntries(limitClasses.map((name) => [name, empty()])) as Record<LimitClass, Float64Array>;
  const limitIds = limits.map(({id}) => id);
  /** By the id of the limit; NaN in draws whose plan does not have it. */
  const utilisation = new Map<string, Float64Array>();
  /** The limit that binds, by its place in `limitIds`. */
  const binding = new Int16Array(count).fill(-1);
  const most = new Float64Array(count).fill(Number.NEGATIVE_INFINITY);
  /** Draws whose cost lacks something that has no price. */
  let incomplete = 0;

  const record: TakePlan = ({figures, incomplete: lacking, ...usd}, group, places) => {
    const kept = (into: Float64Array, value: Drawn) => keep(into, value, group, places);
    const {totals, management, tier} = figures;
    for (const key of hardwareKeys) kept(results[key], totals[key].plan);
    kept(results.managementClusters, management.clusters);
    kept(results.tier, tierIds.indexOf(tier.id));
    for (const key of costKeys) kept(results[key], usd[key] ?? Number.NaN);
    for (const name of limitClasses) kept(needed[name], figures.needed[name].managementClusters);
    for (const limit of figures.limits) {
      const column = utilisation.get(limit.id) ?? empty();
      utilisation.set(limit.id, column);
      kept(column, limit.utilisation);
    }
    if (lacking) incomplete += places.length;
    // of limits that are as full, the hardest binds
    for (const {id} of sort(figures.limits, (limit) => limitClasses.indexOf(limit.class))) {
      const [values, index] = [utilisation.get(id) as Float64Array, limitIds.indexOf(id)];
      for (const place of places) {
        const draw = group[place] as number;
        if (!((values[draw] as number) > (most[draw] as number))) continue;
        most[draw] = values[draw] as number;
        binding[draw] = index;
      }
    }
  };

  return {record, plans: () => ({count, results, utilisation, needed, binding, limitIds, incomplete})};
}

export type FigureRun = ReturnType<typeof figureRun>;

/** Figures and cost of a plan without what is said about them, for runs over many plans. */
export function figureRun(scenario: Scenario, catalog: Catalog) {
  const {figures} = sizeFleet(scenario, catalog);
  const {tier, management, totals, limits, needed} = figures; // read here, where draws may choose otherwise
  const pricing = pricingFor(scenario, catalog);
  const cost = pricing && monthlyCost(figures, pricing);
  return {
    figures: {tier, management, totals, limits, needed},
    month: cost?.month.plan,
    upfront: cost?.upfront.plan,
    eachMonth: cost?.eachMonth.plan,
    /** Whether something of the bill has no price, so that the cost is too low. */
    incomplete: Boolean(cost?.unpriced.length)
  };
}

export interface Sample extends Draws {
  readonly seed: number;
  readonly ranksOf: (parameter: number) => Uint32Array;
}

/** Draws of the parameters, each made when it is first asked for: a plan rests on some of them. */
export function sampleOf(parameters: readonly Parameter[], count: number, seed: number): Sample {
  const draw = (index: number) => drawingOf(parameters[index] as Parameter, seed, count);
  return {count, seed, parameters, valuesOf: (index) => draw(index).values, ranksOf: (index) => draw(index).ranks};
}

/** What a slider moves changes few of the draws: they are kept from one sample to the next. */
const drawingOf = memoize(
  (parameter: Parameter, seed: number, count: number) => drawn(parameter, strataOf(parameter.id, seed, count)),
  ({id, spread}, seed, count) => [[count, seed, id, spread.kind, ...pointsOf(spread)].join("/")],
  200
);

function drawn(parameter: Parameter, {ranks, shares}: ReturnType<typeof strataOf>) {
  const quantiles = withinBounds(quantilesBy(parameter)(parameter.spread, shares), parameter);
  const values = new Float64Array(ranks.length);
  for (let draw = 0; draw < ranks.length; draw++) values[draw] = quantiles[ranks[draw] as number] as number;
  return {ranks, values};
}

function quantilesBy({kind}: Parameter): typeof quantilesOf {
  if (kind === "price") return quantilesOfPrice;
  return kind === "constant" ? quantilesOfFigure : quantilesOf;
}

/** Quantiles keep to what their field takes; figures of data/ are never below 0. Most lie within, and stay as they are. */
function withinBounds(quantiles: Float64Array, parameter: Parameter): Float64Array {
  const {min, max} = boundsOf(parameter);
  const [first = min, last = max] = [quantiles[0], quantiles.at(-1)];
  if (first >= min && last <= max && !parameter.whole) return quantiles;
  return quantiles.map((quantile) => {
    const value = Math.min(max, Math.max(min, quantile));
    return parameter.whole ? Math.round(value) : value;
  });
}

/**
 * A Latin hypercube sample of one parameter: each of as many equal shares of the probability is drawn from once. A
 * parameter has a stream of its own, named after it, so that another one more or less changes nothing about the others.
 */
export function strataOf(name: string, seed: number, draws: number) {
  const random = xoroshiro128plus(Number.parseInt(checksum(`${seed}/${name}`), 16) | 0);
  const [ranks, shares] = [new Uint32Array(draws), new Float64Array(draws)];
  for (let index = 0; index < draws; index++) ranks[index] = index;
  for (let last = draws - 1; last > 0; last--) {
    const other = uniformInt(random, 0, last);
    const rank = ranks[last] ?? 0;
    ranks[last] = ranks[other] ?? 0;
    ranks[other] = rank;
  }
  for (let index = 0; index < draws; index++) shares[index] = (index + uniformFloat64(random)) / draws;
  // the share that each draw falls into, from 0, and where in [0, 1) the draw of each share lies, in rising order
  return {ranks, shares};
}
