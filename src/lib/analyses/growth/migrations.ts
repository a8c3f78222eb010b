// Reports the workload clusters that a forecast has to move to another management cluster.

import {sum} from "d3-array";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {addMonths, formatForecastDate} from "../../model/base/forecast-dates.js";
import {listRegionsAcrossEnvironments} from "../../model/placement/placement.js";
import type {Period} from "../../model/plan/periods.js";
import type {Plan} from "../../model/plan/plan.js";
import {countMoves} from "../../model/plan/scale-out.js";
import {findInstalled} from "../../model/plan/stock.js";
import type {GrowthForecast} from "./forecast.js";

/** Counts the workload clusters that must move to another management cluster when a period starts. */
export function countMovedClusters({start, moved}: Period, {current}: GrowthForecast): number {
  const installed = start === 0 && findInstalled(current);
  return moved + (installed ? countMoves(installed, current) : 0);
}

/** Returns whether a period gives up management clusters that the user has. */
export function mergesClusters({start, plan}: Period, {current}: GrowthForecast): boolean {
  return start === 0 && plan.management.clusters < (findInstalled(current)?.management.clusters ?? 0);
}

/** Describes each migration that a forecast cannot avoid, as a risk. */
export function describeMigrations(forecast: GrowthForecast): string[] {
  const {periods, current, growth, catalog} = forecast;
  return periods.flatMap((period, index) => {
    const moved = countMovedClusters(period, forecast);
    if (!moved) return [];

    const listRemote = ({management}: Plan) =>
      listRegionsAcrossEnvironments(management).map(({name, managedFrom}) => (name === managedFrom ? "" : name));
    const before = listRemote(periods[index - 1]?.plan ?? findInstalled(current) ?? current);
    const regions = new Set(before.filter((name, position) => name && !listRemote(period.plan)[position]));
    const date = formatForecastDate(addMonths(growth.start, period.start));
    return formatMessage(catalog, "migration", {
      moved,
      date,
      regions: [...regions],
      isMerge: mergesClusters(period, forecast)
    });
  });
}

/** The scale-outs that move workload clusters within one purchase period of the start. */
export interface EarlyScaleOut {
  /** The ISO date of the first scale-out. */
  readonly date: string;
  /** The number of management clusters after the last scale-out. */
  readonly managementClusters: number;
  readonly movedClusters: number;
}

/** Summarizes the early migrations for `designs --format json`, or returns `null` if there are none. */
export function findEarlyScaleOut({periods, growth}: GrowthForecast): EarlyScaleOut | null {
  const early = periods.filter(({start, moved}) => moved > 0 && start <= growth.settings.step);
  const [first] = early;
  if (!first) return null;
  return {
    date: addMonths(growth.start, first.start),
    managementClusters: (early.at(-1) ?? first).plan.management.clusters,
    movedClusters: sum(early, ({moved}) => moved)
  };
}
