// Finds how many workload clusters a monthly or total budget covers.

import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {formatProfileGrowth, indexProfileGrowth} from "../../../inputs/scenario/fleet/profile-growth.js";
import {getProfileKey} from "../../../inputs/scenario/fleet/profiles.js";
import {withDate} from "../../../model/fleet/calendar.js";
import {findCapacityByExponentialSearch, MAX_WORKLOAD_CLUSTERS} from "../../../model/fleet/capacity-search.js";
import {resolveForecastInputs} from "../../../model/fleet/projection.js";
import {scaleScenarioToClusterCount} from "../../../model/placement/fleet-scaling.js";
import {buildForecast} from "../../growth/forecast.js";
import {checkTotalBudget, findRequirementMisses, listBudgets, listPeaks} from "./requirements.js";

/** The multiples of a covered fleet that are also tried. */
const LARGER_FLEETS = [1.1, 1.05, 1.02];

/**
 * Returns the number of workload clusters today, with the same mix of cluster sizes, whose forecast meets every budget
 * while the forecast for one more does not. Returns `undefined` if there is no budget.
 */
export function countClustersWithinBudget(scenario: Scenario, tables: Catalog, today: string): number | undefined {
  const {clusters} = scenario;
  if (!listBudgets(scenario).length || !tables.prices) return undefined;

  const catalog = withDate(tables, scenario, today);
  const exceedsAt = (count: number) => {
    const forecast = buildForecast(resolveForecastInputs(startWith(count, scenario), today), catalog);
    return (
      [...findRequirementMisses(listPeaks(forecast), catalog, ["budget"]), ...checkTotalBudget(forecast)].length > 0
    );
  };
  // Starting at today's fleet keeps the answer on the right side of it, although the cost has steps in both directions.
  const search = (fits: number, guess: number, exceeds?: number) =>
    findCapacityByExponentialSearch(exceedsAt, {fits, exceeds, guess, firstStep: Math.ceil(guess / 4)});
  let covered = search(0, clusters);
  const exceeds = covered < clusters ? clusters : undefined;

  // A somewhat larger fleet can cost less, such as when it moves to another server model.
  for (;;) {
    const counts = LARGER_FLEETS.map((factor) => Math.floor(covered * factor));
    const larger = counts.find(
      (count) => count > covered + 1 && count < (exceeds ?? MAX_WORKLOAD_CLUSTERS) && !exceedsAt(count)
    );
    if (!larger) return covered;
    covered = search(larger, larger + 1, exceeds);
  }
}

/** Starts a forecast with another fleet. A growth target that this fleet has passed is raised, so that it does not shrink. */
function startWith(count: number, scenario: Scenario): Scenario {
  const {clusters, to, milestones} = scenario;
  const isPassed = (target: number) => target >= clusters && target < count;
  // The slider scales profiles in proportion, whichever of them grow.
  const resized = scaleScenarioToClusterCount({...scenario, profileGrowth: []}, count);
  const profileGrowth = [...indexProfileGrowth(scenario.profileGrowth)].flatMap(([name, growth]) => {
    const [before = 0, after = 0] = [scenario, resized].map(
      ({classes}) => classes.find((row) => getProfileKey(row) === name)?.clusters
    );
    const isRaised = "target" in growth && growth.target >= before && growth.target < after;
    return after ? `${name}:${formatProfileGrowth(isRaised ? {...growth, target: after} : growth)}` : [];
  });
  return {
    ...resized,
    profileGrowth,
    to: to !== "none" && isPassed(to) ? count : to,
    milestones: milestones.map((point) => {
      if (!isPassed(point.clusters)) return point;
      const machines = point.machines && Math.round((point.machines * count) / point.clusters);
      return {...point, clusters: count, ...(machines && {machines})};
    })
  };
}

/** Returns a phrase such as "The budget covers up to 185 clusters". */
export function describeBudgetCoverage(clusters: number, catalog: Catalog): string {
  return formatMessage(catalog, clusters < MAX_WORKLOAD_CLUSTERS ? "budget/covers" : "budget/unlimited", {clusters});
}
