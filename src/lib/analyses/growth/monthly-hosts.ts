// Decides the servers, hosts or reservations that a forecast has in each month. They change only when the month's VMs
// stop passing evaluation on them, and each order covers the purchase period.

import {sum} from "d3-array";
import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import {findChosenServerCount} from "../../inputs/scenario/server-spec.js";
import {isDueWithinOneMonth} from "../../model/base/forecast-dates.js";
import type {Design} from "../../model/design/design.js";
import type {RegionHosts} from "../../model/design/hosts.js";
import {findServerModel, takeLargestHosts} from "../../model/design/hosts.js";
import {measureHosts} from "../../model/evaluation/host-usage.js";
import type {GrowthForecastInputs} from "../../model/fleet/projection.js";
import {computeOrderDeadline, projectFleetAtMonth} from "../../model/fleet/projection.js";
import {hasOwnedPools, listOwnedHosts, planInstalledNodes} from "../../model/plan/existing-design.js";
import type {PlannedMonth} from "./monthly-plans.js";

/** A month with all of its hardware. */
export interface DesignedMonth extends PlannedMonth {
  /** The month's node pools on the hosts that have been ordered so far. Months share `hosts` until it changes. */
  readonly design: Design;
}

export function addHosts(months: readonly PlannedMonth[], growth: GrowthForecastInputs): DesignedMonth[] {
  const today = (months[0] as PlannedMonth).plan;
  const installed = hasOwnedPools(today) ? planInstalledNodes(today) : undefined;
  // Nobody reserves capacity for a running management cluster. Reservations start with the next one.
  const getRequired = ({plan: {design, management}}: PlannedMonth) =>
    installed?.management.clusters === management.clusters
      ? design.hosts.filter(({kind}) => kind !== "reserved")
      : design.hosts;
  const listShortages = ({plan}: PlannedMonth, hosts: readonly RegionHosts[]) =>
    measureHosts({hosted: plan.design.hosted, hosts}).filter(({isExceeded}) => isExceeded);

  let hosts: readonly RegionHosts[] = listOwnedHosts(today);
  return months.map((current, month) => {
    const required = getRequired(current);
    const model = findServerModel(required);
    const isReplaced = model !== findServerModel(hosts);
    if (
      required.length &&
      (!hosts.length ||
        isReplaced ||
        listShortages(current, hosts).length ||
        (!month && lacksChosenServers(hosts, required, growth)))
    ) {
      const isReserved = required[0]?.kind === "reserved";
      const cover = (end: number) => {
        const covered = months.slice(month, end).map(getRequired);
        return takeLargestHosts([
          isReplaced ? [] : hosts,
          ...covered.filter((later) => findServerModel(later) === model)
        ]);
      };
      const minimum = cover(month + countMonthsCoveredByOrder(month, growth, isReserved)).map((covering) =>
        month === 0 && findChosenServerCount(growth.scenario.serverCount, covering.region)
          ? (takeLargestHosts([isReplaced ? [] : hosts, required]).find(({region}) => region === covering.region) ??
            covering)
          : covering
      );
      // Storage is reserved for as long as the CPU and memory last.
      const lacksCompute = (later: PlannedMonth) =>
        later.fleet.month > month &&
        listShortages(later, minimum).some(({resource}) => resource !== "storageGB" && resource !== "objectTB");
      const next = isReserved ? cover(months.find(lacksCompute)?.fleet.month ?? months.length) : minimum;
      if (!isSameData(next, hosts)) hosts = next;
    }
    return {...current, design: {...current.plan.design, hosts}};
  });
}

/** Returns whether the user asks for more servers in a region than it has. */
function lacksChosenServers(
  hosts: readonly RegionHosts[],
  required: readonly RegionHosts[],
  {scenario}: GrowthForecastInputs
): boolean {
  const count = (list: readonly RegionHosts[], region: string) =>
    sum(list, (other) => (other.kind === "servers" && other.region === region ? other.count : 0));
  return scenario.serverCount.length > 0 && required.some(({region}) => count(required, region) > count(hosts, region));
}

/**
 * Returns how many months of demand an order covers, starting with `month`. This is normally the purchase interval. A
 * reservation covers at least this month plus a year, and the first order every month that a second would be too late for.
 */
export function countMonthsCoveredByOrder(month: number, growth: GrowthForecastInputs, isReserved: boolean): number {
  const {scenario, settings, today} = growth;
  if (scenario.priceBook !== "onprem") return 1;
  if (isReserved) return Math.max(settings.step, MONTHS_PER_YEAR + 1);

  const isDue = (later: number) =>
    isDueWithinOneMonth(computeOrderDeadline(projectFleetAtMonth(later, growth), growth).orderBy, today);
  let covered = settings.step;
  while (!month && covered <= settings.horizon && isDue(covered)) covered++;
  return covered;
}
