import type {LimitRow} from "../catalog/demand-schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {type LimitClass, limitClasses, type TierId, tierIds} from "../catalog/vocabulary.js";
import {type Plan, plan} from "../plan/plan.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {changedFields} from "../scenario/scenario.js";
import {limitLabel} from "../sizing/base/limits.js";
import {type DrawnPlans, drawMonths, drawPlans, hardwareKeys, type Sample, sampleOf} from "./draws.js";
import {validSpreads} from "./marks.js";
import {certainAsData, parametersOf, type Uncertainty, uncertainOnes} from "./parameters.js";
import {type Chance, chanceOf, chancesOf, type MedianInterval, type Summary, summaryOf} from "./summary.js";

const summarised = [...hardwareKeys, "month"] as const;

/** A limit over all draws. */
export interface LimitRisk {
  readonly id: string;
  readonly label: string;
  readonly class: LimitClass;
  /** The plan's own utilisation. */
  readonly plan: number;
  readonly utilisation: Summary;
  /** The chance that it is exceeded. */
  readonly over: number;
  /** The chance that it is the one that binds. */
  readonly binding: number;
}

export type RiskRun = ReturnType<typeof riskOf>;
export type Risk = RiskRun["risk"];

/** Draws a plan's parameters and plans each draw. The same input, catalogue and seed give the same risk. */
export function riskOf(input: ScenarioInput, catalog: Catalog, uncertainty: Uncertainty = certainAsData) {
  const planned = plan(input, catalog);
  const {marks} = uncertainty;
  const parameters = uncertainOnes(parametersOf(planned, catalog, marks), marks);
  const sample = sampleOf(parameters, uncertainty.draws, uncertainty.seed);
  const plans = drawPlans(input, catalog, sample);
  return {risk: riskFrom(planned, plans, sample, catalog), plans, sample};
}

function riskFrom(planned: Plan, plans: DrawnPlans, {parameters, seed}: Sample, catalog: Catalog) {
  const {needed, count} = plans;
  const tiers = chancesOf(plans.results.tier).map(({value, chance}) => ({value: tierIds[value] as TierId, chance}));
  const managementClusters: readonly Chance<number>[] = chancesOf(plans.results.managementClusters);
  /** USD a month is missing where no price book is at hand. */
  const results: Partial<Record<(typeof summarised)[number], Summary>> = {};
  for (const key of summarised) {
    const summary = summaryOf(plans.results[key]);
    if (summary) results[key] = summary;
  }
  const more = (name: LimitClass) => chanceOf(needed[name], (value) => value > planned.management.clusters);
  return {
    schema: "headroom.risk/1" as const,
    dataVersion: catalog.version,
    draws: count,
    seed,
    plan: planned,
    /** Those that are drawn and that plans rest on. */
    parameters: parameters.filter((_, index) => plans.used.has(index)),
    results,
    limits: limitRisks(planned, plans, catalog),
    tiers,
    managementClusters,
    /** The chance of another tier, and of another number of management clusters, than the plan's. */
    otherTier: 1 - (tiers.find(({value}) => value === planned.tier.id)?.chance ?? 0),
    otherManagementClusters:
      1 - (managementClusters.find(({value}) => value === planned.management.clusters)?.chance ?? 0),
    /** The chance that limits of a class ask for more management clusters than the plan has. */
    needMore: Object.fromEntries(limitClasses.map((name) => [name, more(name)])) as Record<LimitClass, number>,
    /** The share of draws whose cost lacks something that has no price. */
    incomplete: plans.incomplete / count
  };
}

/** The plan's limits first, then those that only other draws have. */
function limitRisks({limits, scenario}: Plan, plans: DrawnPlans, catalog: Catalog): LimitRisk[] {
  const own = limits.map(({id}) => id);
  const bindings = chancesOf(plans.binding);
  return [...new Set([...own, ...plans.utilisation.keys()])].flatMap((id) => {
    const values = plans.utilisation.get(id);
    const row = catalog.limits.find((other) => other.id === id) as LimitRow;
    const utilisation = values && summaryOf(values);
    if (!values || !utilisation) return [];
    const place = plans.limitIds.indexOf(id);
    return {
      id,
      label: limitLabel(row, scenario),
      class: row.class,
      plan: limits.find((limit) => limit.id === id)?.utilisation ?? Number.NaN,
      utilisation,
      over: chanceOf(values, (value) => value > 1),
      binding: bindings.find(({value}) => value === place)?.chance ?? 0
    };
  });
}

/** In USD a month, as the pages draw it; undefined without prices. Marks that the plan cannot have are left out. */
export function costInterval(
  plan: Plan,
  catalog: Catalog,
  {marks: asked, draws, seed}: Uncertainty = certainAsData
): MedianInterval | undefined {
  if (!catalog.prices) return undefined;
  const {marks} = validSpreads(asked, parametersOf(plan, catalog, {}));
  const sample = sampleOf(uncertainOnes(parametersOf(plan, catalog, marks), marks), draws, seed);
  const input = changedFields(plan.scenario, catalog); // what is not set follows what is drawn, as machines do clusters
  return summaryOf(drawMonths(input, catalog, sample));
}
