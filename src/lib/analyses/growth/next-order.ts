// Says in a sentence what to order next, and what has changed since the plan was approved.

import {sum} from "d3-array";
import {formatUsdInCurrency, getDisplayCurrency} from "../../common/text/currency.js";
import {formatLongDate} from "../../common/text/dates.js";
import {formatCount, formatList, formatNumber} from "../../common/text/format.js";
import type {Approval} from "../../inputs/scenario/approval.js";
import {countMonthsUntil, formatForecastDate} from "../../model/base/forecast-dates.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import type {GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {sumQuantity} from "./orders/describe.js";
import type {OrderItem, OrderItemKind} from "./orders/item.js";
import {listOrders} from "./orders/quarters.js";
import {listPurchaseMonths} from "./orders/schedule.js";

/** The plural noun for each kind of item that can lead an order. The first kind that an order adds describes it. */
const nouns: readonly (readonly [OrderItemKind, string])[] = [
  ["server", "servers"],
  ["node", "nodes"],
  ["vm", "VMs"],
  ["instance", "instances"],
  ["commitment", "committed vCPU"],
  ["drives", "drive sets"],
  ["objectTB", "TB of object storage"],
  ["vcpu", "vCPU"],
  ["memoryGiB", "GiB of RAM"],
  ["diskGiB", "GiB of disk"]
];

/** The main item of an order. */
interface OrderSummary {
  readonly quantity: number;
  readonly noun: string;
  /** Whether the order replaces as many machines as it adds, or more. */
  readonly isReplacement: boolean;
}

/** Returns the next order, such as "Order 1 server now, and 3 more by July 2027" or "Add nothing until July 2027". */
export function describeNextOrder(forecast: GrowthForecast): string {
  const {months} = forecast;
  const purchaseMonths = [0, ...listPurchaseMonths(forecast)];
  const orders = listOrders(forecast).flatMap((order) => {
    const summary = purchaseMonths.includes(order.month) && summarizeOrder(order.items);
    return summary ? {...order, summary} : [];
  });

  const due = orders.filter(({isDue}) => isDue);
  const next = orders.find(({isDue}) => !isDue);
  const now = summarizeOrder(due.flatMap(({items}) => items));
  if (!now) {
    const end = (months.at(-1) as GrowthForecastMonth).fleet.date;
    return next
      ? `Add nothing until ${formatForecastDate(next.deadline)}`
      : `Add nothing through ${formatForecastDate(end)}`;
  }

  const first = `Order ${formatSummary(now)} now`;
  if (!next) return first;
  const isMore = next.summary.noun === now.noun && !next.summary.isReplacement;
  const second = isMore ? `${formatNumber(next.summary.quantity)} more` : formatSummary(next.summary);
  return `${first}, and ${second} by ${formatForecastDate(next.deadline)}`;
}

function summarizeOrder(items: readonly OrderItem[]): OrderSummary | undefined {
  for (const [kind, noun] of nouns) {
    const added = items.filter((item) => item.kind === kind && item.quantity > 0);
    if (!added.length) continue;

    const quantity = sum(added, (item) => item.quantity);
    const isReplacement = added[0]?.size !== undefined && sumQuantity(items, kind) < quantity;
    return {quantity, noun: added[0]?.unit === "hosts" ? "hosts" : noun, isReplacement};
  }
  return undefined;
}

function formatSummary({quantity, noun, isReplacement}: OrderSummary): string {
  return formatCount(quantity, isReplacement ? `new ${noun}` : noun);
}

/** Returns how the fleet and the TCO differ from those of the approved plan, or "" if no plan is approved. */
export function describeChangeSinceApproval(forecast: GrowthForecast): string {
  const {approved} = forecast.growth.scenario;
  if (!approved) return "";

  const date = formatLongDate(approved.date);
  const fleet = describeFleetChange(approved, forecast);
  const lead = fleet
    ? `Since the plan was approved on ${date}, the fleet has ${fleet}.`
    : `The plan was approved on ${date}, and the fleet is on its forecast.`;
  return [lead, describeTcoChange(approved, forecast)].filter(Boolean).join(" ");
}

/** Returns a phrase such as "grown to 320 clusters instead of 254", or "" if the fleet is as it was forecast. */
function describeFleetChange(approved: Approval, {growth, months}: GrowthForecast): string {
  const {clusters, machines} = (months[0] as GrowthForecastMonth).fleet;
  const [initial = clusters] = approved.clusters;
  const expected = approved.clusters[Math.max(0, countMonthsUntil(growth.start, approved.start))];
  const size = formatCount(clusters, "clusters");
  const change = clusters === initial ? `stayed at ${size}` : `${clusters > initial ? "grown" : "shrunk"} to ${size}`;

  if (expected === undefined) return `${change}, and the approved forecast has ended`;
  if (clusters !== expected)
    return `${change} instead of ${clusters === initial ? "reaching " : ""}${formatNumber(expected)}`;
  if (clusters !== initial || machines === approved.machines) return "";
  return formatList([change, `gone from ${formatNumber(approved.machines)} to ${formatCount(machines, "machines")}`]);
}

function describeTcoChange({tco, start, clusters}: Approval, {money, growth}: GrowthForecast): string {
  if (tco === undefined || !money) return "";

  const format = (usd: number) => formatUsdInCurrency(Math.round(usd), getDisplayCurrency(growth.scenario));
  const label = formatTcoLabel(money.months);
  const approvedMonths = clusters.length - 1;
  if (money.months !== approvedMonths)
    return `The ${label} is ${format(money.tco)}; the approved ${formatTcoLabel(approvedMonths)} was ${format(tco)}.`;

  const change = money.tco - tco;
  const subject = growth.start === start ? label : `${label}, which now runs to ${formatForecastDate(money.until)},`;
  if (Math.abs(change) < 1) return `The ${subject} is unchanged.`;
  return `The ${subject} is ${format(Math.abs(change))} ${change > 0 ? "higher" : "lower"}.`;
}
