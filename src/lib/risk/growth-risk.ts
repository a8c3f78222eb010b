import {range, sort} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {fleetAtMonth, type Growth, scenarioAt} from "../growth/fleet.js";
import type {Band, GrowthBands} from "../growth/limits.js";
import {plan} from "../plan/plan.js";
import {fieldsOfMode} from "../scenario/growth-fields.js";
import {type DrawnPlans, type Draws, drawPlans, type Sample, sampleOf} from "./draws.js";
import type {UserSpreads} from "./parameters.js";
import {
  givenParameter,
  growthRates,
  type Parameter,
  parametersOf,
  type Uncertainty,
  uncertainOnes
} from "./parameters.js";
import type {LimitChance} from "./summary.js";
import {chanceOf, summaryOf} from "./summary.js";

/** Months that are drawn at most: those between follow the ones beside them closely. */
const MOST_MONTHS = 25;

/** The drawn plans of some months. A parameter has the same draws in each: a rate of growth that is high stays high. */
export function drawnPlansAt(
  months: readonly number[],
  growth: Growth,
  catalog: Catalog,
  {marks, draws, seed}: Uncertainty
): DrawnPlans[] {
  const fleets = fleetSample(growth, catalog, {marks, draws, seed});
  return months.map((month) => {
    const scenario = scenarioAt(growth.scenario, fleetAtMonth(month, growth));
    const own = parametersOf(plan(scenario, catalog), catalog, marks);
    const others = uncertainOnes(own.filter((parameter) => !isFleetSize(parameter)));
    const sample = sampleOf(others, draws, seed);
    return drawPlans(scenario, catalog, fleets ? withFleet(sample, own, fleets(month)) : sample);
  });
}

export type GrowthRisk = ReturnType<typeof growthRisk>;

export function growthRisk(growth: Growth, catalog: Catalog, uncertainty: Uncertainty) {
  const {draws, seed} = uncertainty;
  const months = drawnMonths(growth.settings.horizon);
  const plans = drawnPlansAt(months, growth, catalog, uncertainty);
  const moved = plans.at(-1)?.results.tier.map((tier, draw) => (tier === plans[0]?.results.tier[draw] ? 0 : 1));
  return {
    draws,
    seed,
    /** The months that were drawn, the first and the last among them. */
    months,
    bands: bandsOf(months, plans),
    /** Limits that are over in any draw, the likeliest at the horizon first. */
    over: sort(oversOf(months, plans, catalog), ({by}) => -(by.at(-1)?.chance ?? 0)),
    /** The chance that the tier has changed by the horizon. */
    otherTier: moved ? chanceOf(moved, Boolean) : 0
  };
}

export function growthParameters(growth: Growth, marks: UserSpreads): Parameter[] {
  return ratesOf(growth).map((field) => {
    const parameter = givenParameter({way: "growth", field}, Number(growth.settings[field]));
    return {...parameter, spread: marks[parameter.id] ?? parameter.spread};
  });
}

/** The rates that the growth goes by; those that follow another are not among them. */
function ratesOf({settings}: Growth) {
  return growthRates.filter((key) => fieldsOfMode[settings.mode].includes(key) && settings[key] !== "auto");
}

const isFleetSize = ({id}: Parameter) => id === "input/clusters" || id === "input/machines";

function drawnMonths(horizon: number): number[] {
  const count = Math.min(horizon, MOST_MONTHS - 1);
  return [...new Set(range(count + 1).map((index) => Math.round((horizon * index) / count)))];
}

type Fleets = (month: number) => {readonly clusters: Float64Array; readonly machines: Float64Array};

/** Draws the start and the rates of growth, where either is uncertain; classes grow for sure. */
function fleetSample(growth: Growth, catalog: Catalog, {marks, draws, seed}: Uncertainty): Fleets | undefined {
  const start = parametersOf(plan(growth.scenario, catalog), catalog, marks).filter(isFleetSize);
  const uncertain = uncertainOnes([...start, ...growthParameters(growth, marks)]);
  if (!uncertain.length || growth.scenario.classes.length) return undefined;
  const sample = sampleOf(uncertain, draws, seed);
  const density = growth.scenario.machines / growth.scenario.clusters;
  return (month) => {
    const [clusters, machines] = [new Float64Array(draws), new Float64Array(draws)];
    for (let draw = 0; draw < draws; draw++) {
      const value = (id: string, plain: number) => {
        const place = uncertain.findIndex((parameter) => parameter.id === id);
        return place < 0 ? plain : (sample.valuesOf(place)[draw] as number);
      };
      const clustersNow = value("input/clusters", growth.scenario.clusters);
      const machinesNow = Math.max(clustersNow, value("input/machines", Math.round(density * clustersNow)));
      const rates = ratesOf(growth).map((key) => [key, value(`growth/${key}`, Number(growth.settings[key]))]);
      const drawn = {
        ...growth,
        scenario: {...growth.scenario, clusters: clustersNow, machines: machinesNow},
        settings: {...growth.settings, ...Object.fromEntries(rates)}
      };
      const fleet = fleetAtMonth(month, drawn);
      clusters[draw] = fleet.clusters;
      machines[draw] = fleet.machines;
    }
    return {clusters, machines};
  };
}

function withFleet(sample: Sample, all: readonly Parameter[], fleet: ReturnType<Fleets>): Draws {
  const inputs = all.filter(isFleetSize);
  const {length} = sample.parameters;
  return {
    count: sample.count,
    parameters: [...sample.parameters, ...inputs],
    valuesOf: (index) => {
      if (index < length) return sample.valuesOf(index);
      return inputs[index - length]?.id === "input/clusters" ? fleet.clusters : fleet.machines;
    }
  };
}

function bandsOf(months: readonly number[], plans: readonly DrawnPlans[]): GrowthBands {
  const band = (values: (plans: DrawnPlans) => Float64Array | undefined): Band[] =>
    plans.flatMap((drawn, index) => {
      const summary = summaryOf(values(drawn) ?? new Float64Array(0));
      return summary ? {month: months[index] as number, p10: summary.p10, p50: summary.p50, p90: summary.p90} : [];
    });
  const spent = spentOf(months, plans);
  const ids = new Set(plans.flatMap(({utilisation}) => [...utilisation.keys()]));
  return {
    cost: band(({results}) => results.month),
    spent: band((drawn) => spent.get(drawn)),
    limits: Object.fromEntries([...ids].map((id) => [id, band(({utilisation}) => utilisation.get(id))]))
  };
}

/** What each draw has spent before a month, the first being 0; costs lie on straight lines between drawn months. */
function spentOf(months: readonly number[], plans: readonly DrawnPlans[]): Map<DrawnPlans, Float64Array> {
  let total = new Float64Array(plans[0]?.count ?? 0);
  return new Map(
    plans.map((drawn, index) => {
      const before = plans[index - 1]?.results.month;
      if (before) {
        const gap = (months[index] as number) - (months[index - 1] as number);
        // the months from the one before on: gap of them, whose mean lies short of the middle by half a month
        const share = (gap - 1) / (2 * gap);
        total = total.map((sum, draw) => {
          const [from, to] = [before[draw] as number, drawn.results.month[draw] as number];
          return sum + gap * (from + share * (to - from));
        });
      }
      return [drawn, total];
    })
  );
}

function oversOf(months: readonly number[], plans: readonly DrawnPlans[], {limits}: Catalog): LimitChance[] {
  const count = plans[0]?.count ?? 0;
  return limits.flatMap(({id, label}) => {
    const been = new Float64Array(count);
    const by = plans.map(({utilisation}, index) => {
      for (const [draw, used] of utilisation.get(id)?.entries() ?? []) if (used > 1) been[draw] = 1;
      return {month: months[index] as number, chance: chanceOf(been, Boolean)};
    });
    return by.at(-1)?.chance ? [{id, label, by}] : [];
  });
}
