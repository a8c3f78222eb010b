// Says in a sentence what to order next.

import {max, sum} from "d3-array";
import {formatCount, formatList, formatNumber, lowerFirst} from "../../common/text/format.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {buildActionPlan, formatActionDeadline} from "./actions.js";
import type {GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {sumQuantity} from "./orders/describe.js";
import {isVmOnServer, type OrderItem, type OrderItemKind} from "./orders/item.js";
import {listPendingItems} from "./orders/pending.js";
import {listOrders, listPurchaseMonths, type Order} from "./orders/schedule.js";
import {hasStaleFleet} from "./since-approval.js";

type Nouns = readonly (readonly [kind: OrderItemKind, plural: string])[];

const machineNouns: Nouns = [
  ["server", "servers"],
  ["node", "nodes"],
  ["vm", "VMs"],
  ["instance", "instances"]
];

/** An order without machines is described by the first of these that it adds. */
const otherNouns: Nouns = [
  ["commitment", "committed vCPU"],
  ["drives", "drive sets"],
  ["objectTB", "TB of object storage"],
  ["vcpu", "vCPU"],
  ["memoryGiB", "GiB of RAM"],
  ["diskGiB", "GiB of disk"]
];

/** One of the main items of an order. */
interface OrderSummary {
  readonly quantity: number;
  readonly noun: string;
  /** Whether the order also releases machines of this kind. */
  readonly isReplacement: boolean;
}

/** Returns the heading of a plan's orders: what is approved but not delivered, and the earliest action. */
export function describeOrders(forecast: GrowthForecast): string {
  const approved = describePendingOrder(forecast);
  if (approved) return `${approved}. ${describeNextOrder(forecast, true)}`;

  const next = describeNextOrder(forecast);
  const size = formatCount(forecast.growth.scenario.clusters, "clusters");
  return hasStaleFleet(forecast) ? `If you still have ${size}, ${lowerFirst(next)}` : next;
}

/** Says what is approved but not delivered, or returns "" if nothing is. */
export function describePendingOrder(forecast: GrowthForecast): string {
  const pending = listPendingItems(forecast);
  const delivery = max(pending, ({approval}) => approval?.delivery);
  if (!delivery) return "";
  return `${formatSummary(summarizeOrder(pending)) || "Order"} approved for delivery by ${formatForecastDate(delivery)}`;
}

/** Lists the orders that the user has to place, earliest first. */
export function listPurchaseOrders(forecast: GrowthForecast): Order[] {
  const months = [0, ...listPurchaseMonths(forecast)];
  return listOrders(forecast).filter(({month, items}) => months.includes(month) && summarizeOrder(items).length > 0);
}

/** Returns the earliest action, such as "Order 1 server now, and 3 more by July 2027" or "Add nothing until July 2027". */
export function describeNextOrder(forecast: GrowthForecast, isAddition = false): string {
  const {months} = forecast;
  const orders = listPurchaseOrders(forecast).map((order) => ({...order, summary: summarizeOrder(order.items)}));

  const due = orders.filter(({isDue}) => isDue);
  const next = orders.find(({isDue}) => !isDue);
  const now = summarizeOrder(due.flatMap(({items}) => items));
  if (!now.length) {
    // Controller flags, quota reviews and disk checks are routine. Every other action prevents a shortage.
    const action = buildActionPlan(forecast, forecast.catalog).find(
      ({kind, reason}) => reason || !["flags", "quota", "limit"].includes(kind)
    );
    if (action && (!next || action.date < next.deadline))
      return `${action.what} ${lowerFirst(formatActionDeadline(action, forecast.growth.today))}`;

    const end = (months.at(-1) as GrowthForecastMonth).fleet.date;
    const nothing = isAddition ? "Add nothing else" : "Add nothing";
    return next
      ? `${nothing} until ${formatForecastDate(next.deadline)}`
      : `${nothing} through ${formatForecastDate(end)}`;
  }

  const verb = isAddition ? "Also order" : "Order";
  // The BOM shows only the first order, so an order for growth that is also due has its own quantity.
  const [own, ...forGrowth] = due;
  const added = summarizeOrder(forGrowth.flatMap(({items}) => items));
  if (own?.month === 0 && added.length) {
    const date = formatForecastDate((months[forGrowth[0]?.month ?? 0] as GrowthForecastMonth).fleet.date);
    return `${verb} ${formatSummary(own.summary)} now, plus ${formatSummary(added)} for growth from ${date}`;
  }

  const first = `${verb} ${formatSummary(now)} now`;
  if (!next) return first;
  const [only, ...others] = next.summary;
  const isMore = now.length === 1 && !others.length && only?.noun === now[0]?.noun && !only?.isReplacement;
  const second = isMore ? `${formatNumber(only?.quantity ?? 0)} more` : formatSummary(next.summary);
  return `${first}, and ${second} by ${formatForecastDate(next.deadline)}`;
}

function summarizeOrder(items: readonly OrderItem[]): OrderSummary[] {
  const summarize = (nouns: Nouns) =>
    nouns.flatMap(([kind, noun]): OrderSummary | [] => {
      const added = items.filter((item) => item.kind === kind && item.quantity > 0 && !isVmOnServer(item));
      if (!added.length) return [];

      const quantity = sum(added, (item) => item.quantity);
      const isReplacement =
        added[0]?.size !== undefined && items.some((item) => item.kind === kind && item.quantity < 0);
      return {quantity, noun: added[0]?.unit === "hosts" ? "hosts" : noun, isReplacement};
    });

  // Nodes and VMs run on the servers of the same order.
  const hasServers = sumQuantity(items, "server") > 0;
  const machines = summarize(machineNouns.filter(([kind]) => !hasServers || (kind !== "node" && kind !== "vm")));
  return machines.length ? machines : summarize(otherNouns).slice(0, 1);
}

function formatSummary(parts: readonly OrderSummary[]): string {
  return formatList(
    parts.map(({quantity, noun, isReplacement}) =>
      formatCount(quantity, isReplacement ? `new or resized ${noun}` : noun)
    )
  );
}
