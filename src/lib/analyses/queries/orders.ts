// Summarizes a forecast for the Orders page.

import {groups, max, sort} from "d3-array";
import {getDisplayCurrency} from "../../common/text/currency.js";
import {getOwnedHardware} from "../../inputs/scenario/approval.js";
import {addMonths} from "../../model/base/forecast-dates.js";
import {findCapacity, type PoolCapacity} from "../../model/plan/capacity.js";
import {getInstalledCapacity, listOwnedHosts, planInstalledNodes} from "../../model/plan/existing-design.js";
import {limitKinds, listResourceUses} from "../../model/plan/resource-uses.js";
import {describeCapacityShortage} from "../growth/actions.js";
import {type CostForecast, forecastAnnualCosts} from "../growth/annual-cost.js";
import {forecastRemainingCapacity, type RemainingCapacityForecast} from "../growth/capacity-table.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {describeFleetGrowth, describeSupportedFleet} from "../growth/headline.js";
import {describeLateDelivery} from "../growth/late-delivery.js";
import {describeMigrations} from "../growth/migrations.js";
import type {ForecastCostTotals} from "../growth/money.js";
import {describeOrders} from "../growth/next-order.js";
import type {OrderItem} from "../growth/orders/item.js";
import {listApprovedOrders} from "../growth/orders/pending.js";
import {describeMissingItems, listNewLicensePrices} from "../growth/orders/record-notes.js";
import {getOrder} from "../growth/orders/schedule.js";
import {buildOrderSchedule, buildOrderTable, type OrderTable} from "../growth/orders/table.js";
import {judgeRunningCluster} from "../growth/running-cluster.js";
import {getRunway} from "../growth/runway.js";
import {describeChangeSinceApproval} from "../growth/since-approval.js";
import {formatPoolCapacity, hideBeyondLimits} from "../hardware/pool-rows.js";

/**
 * The capacity of what the user has, such as "Full at 309". A key is "ROLE@REGION" for a node pool, the ID of a global service, or
 * "hosts@REGION" for the region whose hosts are full first.
 */
export type OwnedCapacities = Readonly<Record<string, string>>;

export interface OrdersForecast extends OrderTable {
  readonly heading: string;
  readonly lead: string;
  /** Sentences on what no order resolves, and on growth settings that need attention. */
  readonly warnings: readonly string[];
  readonly capacity: Pick<RemainingCapacityForecast, "enough" | "months" | "shortages">;
  /** The approved forecast. It is empty if no plan is approved. */
  readonly approvedMonths: RemainingCapacityForecast["months"];
  /** Sentences on the deliveries and prices that have changed since the approval. */
  readonly sinceApproval: readonly string[];
  readonly capacities: OwnedCapacities;
  /** Whether the plan needs anything at its start that the user does not have. */
  readonly hasFirstOrder: boolean;
  readonly schedule: readonly OrderItem[];
  readonly money: ForecastCostTotals | undefined;
  readonly annual: CostForecast | undefined;
}

export function buildOrdersForecast(forecast: GrowthForecast): OrdersForecast {
  const {approved} = forecast.growth.scenario;
  const {enough, months, shortages} = forecastRemainingCapacity(forecast);
  const growth = describeFleetGrowth(forecast.growth, forecast.catalog);
  const lead = [
    describeLateDelivery(forecast),
    describeChangeSinceApproval(forecast),
    describeSupportedFleet(forecast),
    !approved && growth
  ];

  return {
    ...buildOrderTable(forecast),
    heading: describeOrders(forecast),
    lead: lead.filter(Boolean).join(" "),
    warnings: [
      ...describeUnresolvedShortages(forecast),
      ...describeMigrations(forecast),
      ...forecast.notices.map(({message}) => message)
    ],
    capacity: {enough, months, shortages},
    approvedMonths:
      approved?.clusters.map((clusters, month) => ({
        date: addMonths(approved.start, month),
        clusters,
        capacity: null
      })) ?? [],
    sinceApproval: listChangesSinceApproval(forecast),
    capacities: measureOwnedHardware(forecast),
    hasFirstOrder: getOrder(forecast, 0).length > 0,
    schedule: buildOrderSchedule(forecast),
    money: forecast.money,
    annual: forecastAnnualCosts(forecast)
  };
}

function listChangesSinceApproval(forecast: GrowthForecast): string[] {
  const latest = listApprovedOrders(forecast).at(-1);
  if (!latest) return [];

  const prices = listNewLicensePrices(latest.listItemized(), getDisplayCurrency(forecast.growth.scenario));
  return [describeMissingItems(latest.approved), ...prices].filter(Boolean).map((sentence) => `${sentence}.`);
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
  const plan = forecast.current;
  const {initial} = getRunway(forecast);
  const capacities: Record<string, PoolCapacity> = {};

  const installed = planInstalledNodes(plan);
  if (installed) {
    const capacity = getInstalledCapacity(plan) ?? findCapacity(installed);
    const services = getOwnedHardware(plan.scenario)?.globalTier.map(({id}) => id) ?? [];
    const lines = installed.bill.filter(({id, managementCluster}) => managementCluster || services.includes(id));
    const pools = groups(lines, ({id, role, region}) => (services.includes(id) ? id : `${role}@${region}`));
    for (const [key, members] of pools)
      capacities[key] = hideBeyondLimits(capacity.ofPool(members.map(({id}) => id)), capacity, installed);
  }

  if (listOwnedHosts(plan).length) {
    const uses = listResourceUses(initial.planAt(plan.scenario.clusters, "hardware"), "hardware").filter(
      ({host}) => host
    );
    const ceilings = groups(uses, ({id}) => id).map(([id]) => initial.ofResource({id, kind: "hardware"}));
    // Anti-affinity is not among today's uses until it is exceeded.
    if (initial.within().bottleneck?.host) ceilings.push(initial.within());
    const [{bottleneck, clusters} = {}] = sort(ceilings, (ceiling) => ceiling.clusters);
    // Beyond a limit, the hosts would also have to run another management cluster.
    // Smaller management clusters can also let the same hosts carry more.
    const carried =
      max(forecast.periods, ({design, plan}) =>
        design.hosts === forecast.stock.hosts && !forecast.stock.isShort ? plan.scenario.clusters : 0
      ) ?? 0;
    if (bottleneck && clusters !== undefined && clusters >= carried && clusters <= initial.within(limitKinds).clusters)
      capacities[`hosts@${bottleneck.scope}`] = {clusters, isFixed: true};
  }
  const isFull = ({clusters}: PoolCapacity) => clusters === 0;
  const isRunning = Object.values(capacities).some(isFull) && judgeRunningCluster(forecast) === "not-redundant";
  return Object.fromEntries(
    Object.entries(capacities).map(([key, capacity]) => [
      key,
      isFull(capacity)
        ? isRunning && !key.startsWith("hosts@")
          ? "Not N+1"
          : "Too small"
        : formatPoolCapacity(capacity)
    ])
  );
}
