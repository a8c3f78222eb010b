// Summarizes a forecast for the Orders page.

import {groups, sort} from "d3-array";
import {formatCount} from "../../common/text/format.js";
import {getOwnedHardware} from "../../inputs/scenario/approval.js";
import {addMonths} from "../../model/base/forecast-dates.js";
import {findCapacity, type PoolCapacity} from "../../model/plan/capacity.js";
import {getInstalledCapacity, listOwnedHosts, planInstalledNodes} from "../../model/plan/existing-design.js";
import {getPlanHardwareTotals} from "../../model/plan/plan.js";
import {listResourceUses} from "../../model/plan/resource-uses.js";
import {describeCapacityShortage} from "../growth/actions.js";
import {forecastRemainingCapacity, type RemainingCapacityForecast} from "../growth/capacity-table.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {GrowthForecastMonth} from "../growth/forecast-month.js";
import {describeFleetGrowth} from "../growth/headline.js";
import {describeChangeSinceApproval, describeNextOrder} from "../growth/next-order.js";
import type {OrderItem} from "../growth/orders/item.js";
import {arrangeOrdersByQuarter, type OrdersByQuarter} from "../growth/orders/quarters.js";
import {buildOrderSchedule, getOrder} from "../growth/orders/schedule.js";
import {getRunway} from "../growth/runway.js";

/** The fleet and its hardware in one month. */
export interface ForecastMonthSummary {
  /** The number of months since the start. */
  readonly month: number;
  readonly date: string;
  readonly clusters: number;
  readonly machines: number;
  readonly managementClusters: number;
  readonly vcpu: number;
  readonly memoryGiB: number;
  /** The recurring payment in USD, or `undefined` without prices. */
  readonly monthly: number | undefined;
}

/**
 * The capacity of what the user has. A key is "ROLE@REGION" for a node pool, the ID of a global service, or
 * "hosts@REGION" for the region whose hosts are full first.
 */
export type OwnedCapacities = Readonly<Record<string, PoolCapacity>>;

export interface OrdersForecast extends OrdersByQuarter {
  readonly heading: string;
  readonly lead: string;
  /** Sentences on what no order resolves, and on growth settings that need attention. */
  readonly warnings: readonly string[];
  /** How the fleet grows, in one sentence. */
  readonly growth: string;
  readonly capacity: Pick<RemainingCapacityForecast, "enough" | "months" | "shortages">;
  /** The approved forecast. It is empty if no plan is approved. */
  readonly approvedMonths: RemainingCapacityForecast["months"];
  readonly capacities: OwnedCapacities;
  /** Whether the plan needs anything at its start that the user does not have. */
  readonly hasFirstOrder: boolean;
  readonly schedule: readonly OrderItem[];
  readonly months: readonly ForecastMonthSummary[];
}

export function buildOrdersForecast(forecast: GrowthForecast): OrdersForecast {
  const {approved} = forecast.growth.scenario;
  const {enough, months, shortages} = forecastRemainingCapacity(forecast);
  const growth = describeFleetGrowth(forecast.growth, forecast.catalog);
  const lead = [describeChangeSinceApproval(forecast), describeCapacity(enough, forecast), !approved && growth];

  return {
    ...arrangeOrdersByQuarter(forecast),
    heading: describeNextOrder(forecast),
    lead: lead.filter(Boolean).join(" "),
    warnings: [...describeUnresolvedShortages(forecast), ...forecast.notices.map(({message}) => message)],
    growth,
    capacity: {enough, months, shortages},
    approvedMonths:
      approved?.clusters.map((clusters, month) => ({
        date: addMonths(approved.start, month),
        clusters,
        capacity: null
      })) ?? [],
    capacities: measureOwnedHardware(forecast),
    hasFirstOrder: getOrder(forecast, 0).length > 0,
    schedule: buildOrderSchedule(forecast),
    months: forecast.months.map(summarizeMonth)
  };
}

function summarizeMonth({
  fleet: {month, date, clusters, machines},
  plan,
  paid
}: GrowthForecastMonth): ForecastMonthSummary {
  const {vcpu, memoryGiB} = getPlanHardwareTotals(plan);
  const hardware = {managementClusters: plan.management.clusters, vcpu: vcpu.plan, memoryGiB: memoryGiB.plan};
  return {month, date, clusters, machines, ...hardware, monthly: paid?.byMonth};
}

function describeCapacity(enough: number | null, {months}: GrowthForecast): string {
  const {plan} = months[0] as GrowthForecastMonth;
  if (!enough) return "";
  const isOwned = getInstalledCapacity(plan) || listOwnedHosts(plan).length;
  const subject = isOwned ? "What you have supports" : "Capacity:";
  return `${subject} ${formatCount(enough, "clusters")}.`;
}

function describeUnresolvedShortages(forecast: GrowthForecast): string[] {
  const {shortages, listPrevented} = getRunway(forecast);
  const prevented = forecast.months.flatMap((_, month) => listPrevented(month));
  return shortages
    .filter((shortage) => !prevented.includes(shortage))
    .slice(0, 1)
    .map(
      (shortage) => `These orders do not prevent a shortage: ${describeCapacityShortage(shortage, forecast.catalog)}.`
    );
}

function measureOwnedHardware(forecast: GrowthForecast): OwnedCapacities {
  const {plan, fleet} = forecast.months[0] as GrowthForecastMonth;
  const {initial} = getRunway(forecast);
  const capacities: Record<string, PoolCapacity> = {};

  const installed = planInstalledNodes(plan);
  if (installed) {
    const capacity = getInstalledCapacity(plan) ?? findCapacity(installed);
    const services = getOwnedHardware(plan.scenario)?.globalTier.map(({id}) => id) ?? [];
    const lines = installed.bill.filter(({id, managementCluster}) => managementCluster || services.includes(id));
    const pools = groups(lines, ({id, role, region}) => (services.includes(id) ? id : `${role}@${region}`));
    for (const [key, members] of pools) capacities[key] = capacity.ofPool(members.map(({id}) => id));
  }

  if (listOwnedHosts(plan).length) {
    const uses = listResourceUses(initial.planAt(fleet.clusters, "hardware"), "hardware").filter(({host}) => host);
    const ceilings = groups(uses, ({id}) => id).map(([id]) => initial.ofResource({id, kind: "hardware"}));
    const [{bottleneck, clusters} = {}] = sort(ceilings, (ceiling) => ceiling.clusters);
    if (bottleneck && clusters) capacities[`hosts@${bottleneck.scope}`] = {clusters, isFixed: true};
  }
  return capacities;
}
