// Judges a fleet against its approved plan: how much of the capacity it uses, and whether the next order can wait.

import {least, max} from "d3-array";
import {formatLongDate} from "../../common/text/dates.js";
import {formatCount, formatNumber} from "../../common/text/format.js";
import {
  addDays,
  countDaysBetweenIsoDates,
  countMonthsUntil,
  formatForecastDate,
  getFirstDayOfNextMonth
} from "../../model/base/forecast-dates.js";
import {MAX_WORKLOAD_CLUSTERS} from "../../model/fleet/capacity-search.js";
import {computeDeliveryDate, computeOrderDeadline} from "../../model/fleet/projection.js";
import {forecastGrowth, type GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {listPurchaseOrders} from "./next-order.js";
import {addsHardware, type OrderItem} from "./orders/item.js";
import {hasLeadTime} from "./orders/ledger.js";
import {listPendingOrders} from "./orders/pending.js";
import {listOrders, type Order} from "./orders/schedule.js";
import {getRunway} from "./runway.js";

/**
 * Returns the first hardware order that cannot wait until next month, or `undefined` if there is none. Forecasts move
 * in whole months, so a rule by the day would let a failed check pass again when a month begins.
 */
export function findUrgentOrder(forecast: GrowthForecast): Order | undefined {
  const nextMonth = getFirstDayOfNextMonth(forecast.growth.today);
  return listOrders(forecast).find(({month, items}) => {
    const added = items.filter(addsHardware);
    const isNeeded = month > 0 || forecast.isStockDue;
    if (isNeeded && added.some((item) => hasLeadTime(item) && item.orderBy < nextMonth)) return true;
    return month <= 1 && added.length > 0 && runsOutNextMonth(forecast);
  });
}

/** Hardware without a lead time, such as a cloud instance, can wait until capacity is about to run out. */
function runsOutNextMonth(forecast: GrowthForecast): boolean {
  const {fleet} = forecast.months[1] as GrowthForecastMonth;
  return getRunway(forecast).initialIn(1).within(["hardware", "management"]).clusters < fleet.clusters;
}

/** Disk space and object storage are enlarged in place, and their amounts move with every forecast. */
const isTopUp = ({kind}: OrderItem): boolean => kind === "diskGiB" || kind === "objectTB";

/** Returns the next order, or `undefined` if there is none. A top-up of storage between orders does not count. */
export function findNextOrder(forecast: GrowthForecast): Order | undefined {
  const purchases = listPurchaseOrders(forecast).filter(
    ({month, items}) =>
      month > 0 || items.some((item) => (addsHardware(item) && !isTopUp(item)) || item.kind === "commitment")
  );
  // An urgent order can be for a management cluster alone, which is not a purchase.
  return least([...purchases, findUrgentOrder(forecast) ?? []].flat(), ({month}) => month);
}

/** States the share of the approved capacity in use and the next order's deadline, or returns "" without an approval. */
export function describeApprovalStatus(forecast: GrowthForecast): string {
  if (!forecast.growth.scenario.approved) return "";

  const order = findNextOrder(forecast);
  const end = (forecast.months.at(-1) as GrowthForecastMonth).fleet.date;
  const next = order ? describeDeadline(order, forecast) : `none through ${formatForecastDate(end)}`;
  return `Approved capacity: ${describeUsage(forecast)}${describeDelivery(forecast)}. Next order: ${next}.`;
}

/** Says when the approved hardware arrives, and how full the installed hardware is. Returns "" once it has arrived. */
function describeDelivery(forecast: GrowthForecast): string {
  const {scenario, today} = forecast.growth;
  const pending = listPendingOrders(forecast).filter(({items}) =>
    items.some((item) => addsHardware(item) && hasLeadTime(item) && !isTopUp(item))
  );
  const delivery = max(pending, (order) => order.delivery);
  if (!delivery) return "";

  const arrival = `, including hardware that arrives by ${formatLongDate(delivery)}`;
  const delivered = scenario.approved?.earlier?.findLast(({date}) =>
    pending.every((order) => date < order.record.date)
  );
  if (!delivered || scenario.owned) return arrival;
  const installed = forecastGrowth({...scenario, approved: delivered}, forecast.catalog, today);
  return `${arrival}. Until then: ${describeUsage(installed)}`;
}

/** A few days say little about a growth rate, and hardware without a lead time is still planned by the month. */
const MIN_DAYS = 30;

/**
 * Warns if a fleet that is ahead of its forecast would fill its hardware within the lead time, at the clusters per day
 * that it has added since the approval. Otherwise, it returns "".
 */
export function describeFastGrowth(forecast: GrowthForecast): string {
  const {scenario, start, today} = forecast.growth;
  const {approved, clusters} = scenario;
  if (!approved || approved.isUndated) return "";

  const [initial = clusters] = approved.clusters;
  const expected = approved.clusters[countMonthsUntil(start, approved.start)] ?? initial;
  if (clusters <= Math.max(initial, expected)) return "";

  const capacity = getRunway(forecast).initial.within().clusters;
  const perDay = (clusters - initial) / Math.max(MIN_DAYS, countDaysBetweenIsoDates(approved.date, today));
  const daysLeft = Math.floor((capacity - clusters) / perDay);
  const leadDays = countDaysBetweenIsoDates(today, computeDeliveryDate(scenario, today));
  if (daysLeft < 0 || daysLeft > Math.max(MIN_DAYS, leadDays) || capacity >= MAX_WORKLOAD_CLUSTERS) return "";

  const growth = `the fleet has grown from ${formatNumber(initial)} to ${formatCount(clusters, "clusters")} since the approval`;
  const full = `it fills its hardware by ${formatLongDate(addDays(today, daysLeft))}${daysLeft < leadDays ? ", before a new order can arrive" : ""}`;
  return `${growth}. At that rate, ${full}. Raise the growth in the scenario, and approve the plan again`;
}

function describeUsage(forecast: GrowthForecast): string {
  const {clusters, approved} = forecast.growth.scenario;
  const capacity = getRunway(forecast).initial.within().clusters;
  // If even the approved fleet no longer fits, the settings have changed, and a percentage would mean nothing.
  if (capacity < Math.min(clusters, approved?.clusters[0] ?? 1))
    return `too small for ${formatCount(clusters, "clusters")}`;
  if (capacity >= MAX_WORKLOAD_CLUSTERS) return `at least ${formatCount(capacity, "clusters")}`;

  // Only a fleet that is exactly full shows 100%.
  const rounded = Math.round((100 * clusters) / capacity);
  const percent = rounded === 100 ? rounded + Math.sign(clusters - capacity) : rounded;
  return `${formatNumber(percent)}% in use (${formatNumber(clusters)} of ${formatCount(capacity, "clusters")})`;
}

/** Returns a phrase such as "due by October 1, 2027". An order that the forecast starts with has no date of its own. */
export function describeDeadline({month, items, deadline}: Order, {months, growth}: GrowthForecast): string {
  const isLate = items.some(({late}) => late);
  if (month === 0) return isLate ? "overdue" : "due now";
  if (!isLate) return `due by ${formatLongDate(deadline)}`;

  const {orderBy} = computeOrderDeadline((months[month] as GrowthForecastMonth).fleet, growth);
  return `overdue since ${formatLongDate(orderBy)}`;
}
