import {max, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {withFixedPacking} from "../cost/hosts.js";
import {forecastGrowth, type GrowthForecast} from "../growth/forecast.js";
import type {GrowthMonth} from "../growth/inventory.js";
import {plan} from "../plan/plan.js";
import type {ScenarioInput} from "../scenario/fields.js";
import type {DrawnPlans} from "./draws.js";
import {drawnPlansAt} from "./growth-risk.js";
import {parseUncertainty} from "./link.js";
import {validSpreads} from "./marks.js";
import {certainAsData, parametersOf, type Uncertainty} from "./parameters.js";
import {roundDrawn, summaryOf} from "./summary.js";

/**
 * Returns the P90 budget in USD: the TCO that 90% of simulations stay below, to three digits and never below the plan's TCO.
 * It is `undefined` without prices. Only the first and the last month are simulated. Each simulation scales the plan's
 * purchases, monthly payments and depreciation by how much those two months differ from the plan. New servers keep the plan's
 * model and packing gaps.
 */
export function budgetOf(
  {growth, months, money, catalog}: GrowthForecast,
  uncertainty: Uncertainty = certainAsData
): number | undefined {
  if (!money) return undefined;
  const ends = [0, money.months].map((month) => {
    const {scenario, cost} = (months[month] as GrowthMonth).plan;
    const simulated = withFixedPacking(cost?.hosts, catalog);
    const [drawn] = drawnPlansAt([month], growth, simulated, uncertainty) as [DrawnPlans];
    return {results: drawn.results, cost: plan(scenario, simulated).cost};
  });
  const drawn = ends.map(({results}) => results);
  const planned = ends.map(({cost}) => cost);
  const dearer = (key: "upfront" | "eachMonth" | "month", draw: number, of: (usd: number[]) => number | undefined) =>
    (of(drawn.map((results) => results[key][draw] ?? 0)) ?? 0) /
    (of(planned.map((cost) => cost?.[key].plan ?? 0)) || Number.NaN);
  const plannedHardware = sum(planned, (cost) => cost && cost.month.plan - cost.eachMonth.plan);
  const hardwareRatio = (draw: number) =>
    sum(drawn, ({month, eachMonth}) => (month[draw] ?? 0) - (eachMonth[draw] ?? 0)) / plannedHardware;
  const totals = Float64Array.from({length: uncertainty.draws}, (_, draw) => {
    // hosts that are added to those that are there are in no plan's cost: they go with the plan's share of these
    const purchases = dearer("upfront", draw, max) || dearer("month", draw, max) || 1;
    const payments =
      (money.atStart + money.later) * purchases + money.allMonths * (dearer("eachMonth", draw, sum) || 1);
    return payments + (money.depreciation && money.depreciation * hardwareRatio(draw));
  });
  return Math.max(Math.round(money.tco), roundDrawn(summaryOf(totals)?.p90 ?? 0));
}

/** The same with what a link says of how sure figures are; marks that the plan cannot have are left out. */
export function budgetFor(ahead: GrowthForecast, query: string): number | undefined {
  const {uncertainty} = parseUncertainty(query);
  const {marks} = validSpreads(
    uncertainty.marks,
    parametersOf(plan(ahead.growth.scenario, ahead.catalog), ahead.catalog, {})
  );
  return budgetOf(ahead, {...uncertainty, marks});
}

export function budgeted(input: ScenarioInput, catalog: Catalog, today: string, query = "", known?: number) {
  const ahead = forecastGrowth(input, catalog, today);
  return Object.assign(ahead, {budget: known ?? budgetFor(ahead, query)});
}
