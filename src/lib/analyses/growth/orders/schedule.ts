// Reads the order ledger: what to show in the schedule, which months buy something, and how long each purchase lasts.

import type {GrowthForecastInputs, OrderDeadline} from "../../../model/fleet/projection.js";
import {computeOrderDeadline} from "../../../model/fleet/projection.js";
import type {GrowthForecastMonth} from "../forecast-month.js";
import {countMonthsCoveredByOrder} from "../monthly-hosts.js";
import type {Holding, OrderItem, OrderItemKind} from "./item.js";
import {getProductKey} from "./item.js";

export interface Ledger {
  readonly growth: GrowthForecastInputs;
  /** The months from the start up to and including the planning horizon. */
  readonly months: readonly GrowthForecastMonth[];
  /** What the user has before the first order. */
  readonly installed: readonly Holding[];
  /** Everything that is ordered or released, earliest first. */
  readonly orders: readonly OrderItem[];
}

/** Returns the order schedule, which is the ledger without the prepayments that fall after the planning horizon. */
export function buildOrderSchedule({orders}: Ledger): OrderItem[] {
  return orders.filter(({upfront, paidOn}) => !upfront || paidOn);
}

/** Returns the items of one month's order. */
export const getOrder = ({orders}: Ledger, month: number): OrderItem[] => orders.filter((item) => item.month === month);

/** Returns what is held after a month's order. Products that expire or are used up are left out. */
export function listHeld({installed, orders}: Ledger, month: number): Pick<Holding, "product" | "quantity">[] {
  const held = new Map(installed.map(({product, quantity}) => [getProductKey(product), {product, quantity}]));
  for (const item of orders)
    if (item.month <= month && item.total !== undefined)
      held.set(getProductKey(item), {product: item, quantity: item.total});
  return [...held.values()].filter(({quantity}) => quantity > 0);
}

/** These follow from another item or from usage, so nobody has to decide on them. */
const incidentalKinds: readonly OrderItemKind[] = [
  "renewal",
  "license",
  "volume",
  "service",
  "vm",
  "management-cluster",
  "one-time"
];

/**
 * Returns whether an item adds hardware or prepays for it. Nodes and instances do not count if they start a new plan.
 * Nor do instances that replace larger ones for a shrinking fleet, or that are rented next to hardware on premises.
 */
export function isPurchase(
  {kind, quantity, month, cloudRegion, upfront}: OrderItem,
  {months, growth}: Ledger
): boolean {
  if (quantity <= 0 || incidentalKinds.includes(kind)) return false;
  if (kind === "node") return month > 0;
  if (cloudRegion === undefined) return true;
  return (
    month > 0 && (upfront > 0 || (growth.scenario.priceBook !== "onprem" && months[month]?.change?.cause !== "release"))
  );
}

export const listPurchaseMonths = (forecast: Ledger): number[] => [
  ...new Set(forecast.orders.filter((item) => isPurchase(item, forecast)).map(({month}) => month))
];

/** Returns the last month that the servers, hosts or reservation of a month last for. */
export function findLastCoveredMonth({months}: Ledger, month: number): GrowthForecastMonth {
  const {hosts} = (months[month] as GrowthForecastMonth).design;
  return months.findLast(({design}) => design.hosts === hosts) as GrowthForecastMonth;
}

/** Returns the month of the later purchase that was made to cover `month`, or `undefined` if it needs none. */
export function findCoveringPurchase(forecast: Ledger, month: number): number | undefined {
  const purchase = listPurchaseMonths(forecast).findLast((earlier) => earlier > 0 && earlier <= month);
  if (purchase === undefined) return undefined;
  const isReserved = forecast.months[purchase]?.design.hosts[0]?.kind === "reserved";
  return month < purchase + countMonthsCoveredByOrder(purchase, forecast.growth, isReserved) ? purchase : undefined;
}

/** Returns the deadline to order the hardware that a month needs. It is that of the purchase that covers the month. */
export function findHardwareDeadline(forecast: Ledger, month: number): OrderDeadline {
  const getDeadline = (index: number) =>
    computeOrderDeadline((forecast.months[index] as GrowthForecastMonth).fleet, forecast.growth);
  const purchase = findCoveringPurchase(forecast, month);
  if (purchase === undefined) return {...getDeadline(month), late: false};
  const {orderBy, late} = getDeadline(purchase);
  return {...getDeadline(month), orderBy, late};
}
