// Builds the order ledger: the differences between each month's design and the one before. The schedule, the action plan,
// the payments and the released purchase formats all read it.

import {max, sort} from "d3-array";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {GrowthForecastInputs, MonthlyFleetSize, OrderDeadline} from "../../../model/fleet/projection.js";
import {computeOrderDeadline} from "../../../model/fleet/projection.js";
import {planInstalledNodes} from "../../../model/plan/existing-design.js";
import type {Plan} from "../../../model/plan/values.js";
import {getFiscalPeriod} from "../fiscal-year.js";
import type {DesignedMonth} from "../monthly-hosts.js";
import type {MonthlyServerAndCommitmentCost} from "../prepayments.js";
import {listChargebackHoldings} from "./chargeback-vms.js";
import {listCloudHoldings} from "./cloud-resources.js";
import {listCapacityHoldings} from "./host-capacity.js";
import type {Holding, OrderItem, OrderItemKind, UndatedItem} from "./item.js";
import {subtractHoldings} from "./item.js";
import {addHypervisorLicense} from "./licenses.js";
import {listNodeHoldings} from "./nodes.js";
import {listAssetItems, listOneTimeCostItems} from "./prepaid-items.js";

/** Returns the order items of a forecast, earliest first. Month 0 orders whatever is not installed yet. */
export function buildLedger(
  months: readonly DesignedMonth[],
  prepayments: readonly MonthlyServerAndCommitmentCost[],
  growth: GrowthForecastInputs,
  catalog: Catalog
): OrderItem[] {
  const today = (months[0] as DesignedMonth).plan;
  const installed = planInstalledNodes(today);
  const highestCounts = new Map(countClustersByRegion(installed ?? today));
  const orders: OrderItem[] = [];
  let pools = installed ? listPoolHoldings(installed) : [];
  let capacity: readonly Holding[] = [];

  for (const [month, {plan, design, change}] of months.entries()) {
    const before = [...pools, ...capacity];
    if (!month || change) pools = listPoolHoldings(plan);
    if (design.hosts !== months[month - 1]?.design.hosts)
      capacity = listCapacityHoldings(design.hosts, plan, today, catalog);

    const prepaid = listAssetItems(prepayments[month] as MonthlyServerAndCommitmentCost, plan, orders);
    const items = [
      ...listAddedClusters(plan, highestCounts),
      ...prepaid.flatMap((item) => (item.cloudRegion === undefined ? addHypervisorLicense(item, plan, catalog) : [])),
      ...subtractHoldings([...pools, ...capacity], before),
      ...prepaid.filter(({cloudRegion}) => cloudRegion !== undefined),
      ...(month ? [] : listOneTimeCostItems(plan))
    ];
    orders.push(...sort(items, ({quantity}) => quantity < 0).map((item) => addDates(item, month, months, growth)));
  }
  return orders;
}

const listPoolHoldings = (plan: Plan): Holding[] => [
  ...listNodeHoldings(plan),
  ...listChargebackHoldings(plan),
  ...listCloudHoldings(plan)
];

const countClustersByRegion = ({management}: Plan) =>
  management.regions.map(({name, managementClusters}) => [name, managementClusters] as const);

/** Lists the regions that have more management clusters than ever before, and records their counts. */
function listAddedClusters(plan: Plan, highestCounts: Map<string, number>): UndatedItem[] {
  const product = {kind: "management-cluster", name: "Management cluster", specification: "", unit: ""} as const;
  return countClustersByRegion(plan).flatMap(([region, total]) => {
    const quantity = total - (highestCounts.get(region) ?? 0);
    if (quantity <= 0) return [];
    highestCounts.set(region, total);
    return {...product, region, quantity, total, upfront: 0, monthly: 0};
  });
}

const kindsWithoutLeadTime: readonly OrderItemKind[] = ["management-cluster", "node", "one-time"];

function addDates(
  item: UndatedItem,
  month: number,
  months: readonly DesignedMonth[],
  growth: GrowthForecastInputs
): OrderItem {
  const {fleet} = months[month] as DesignedMonth;
  const isRented = item.cloudRegion !== undefined;
  const hasLeadTime = item.quantity > 0 && !isRented && !kindsWithoutLeadTime.includes(item.kind);
  const {orderBy, late} = hasLeadTime ? computePurchaseDeadline(fleet, growth) : {orderBy: fleet.date, late: false};

  // Items are paid when they are needed. Servers for the last day of the forecast must be paid before it.
  const isAtHorizon = month > 0 && month === months.length - 1;
  const paidOn = isAtHorizon
    ? isRented || item.kind === "renewal"
      ? undefined
      : months[month - 1]?.fleet.date
    : fleet.date;
  return {
    ...item,
    ...getFiscalPeriod(paidOn ?? fleet.date, growth.scenario),
    month,
    orderBy: max([orderBy, growth.today]) ?? orderBy,
    neededBy: fleet.date,
    late,
    paidOn
  };
}

/**
 * Returns the last day to order the hardware that a forecast month needs. If the deadline for the first month has
 * already passed, it moves to today and is not marked late.
 */
export function computePurchaseDeadline(fleet: MonthlyFleetSize, growth: GrowthForecastInputs): OrderDeadline {
  const deadline = computeOrderDeadline(fleet, growth);
  return fleet.month === 0 && deadline.late ? {...deadline, orderBy: growth.today, late: false} : deadline;
}
