// Says in a sentence what to order next, and what has changed since the plan was approved.

import {sum} from "d3-array";
import {formatUsdInCurrency, getDisplayCurrency} from "../../common/text/currency.js";
import {formatLongDate} from "../../common/text/dates.js";
import {formatCount, formatList, formatNumber, lowerFirst} from "../../common/text/format.js";
import type {Approval} from "../../inputs/scenario/approval.js";
import {countMonthsUntil, formatForecastDate} from "../../model/base/forecast-dates.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import {buildActionPlan, formatActionDeadline} from "./actions.js";
import type {GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./forecast-month.js";
import {sumQuantity} from "./orders/describe.js";
import {isVmOnServer, type OrderItem, type OrderItemKind} from "./orders/item.js";
import {listOrders, listPurchaseMonths} from "./orders/schedule.js";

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

/** Returns the earliest action, such as "Order 1 server now, and 3 more by July 2027" or "Add nothing until July 2027". */
export function describeNextOrder(forecast: GrowthForecast): string {
  const {months} = forecast;
  const purchaseMonths = [0, ...listPurchaseMonths(forecast)];
  const orders = listOrders(forecast).flatMap((order) => {
    const summary = purchaseMonths.includes(order.month) ? summarizeOrder(order.items) : [];
    return summary.length ? {...order, summary} : [];
  });

  const due = orders.filter(({isDue}) => isDue);
  const next = orders.find(({isDue}) => !isDue);
  const now = summarizeOrder(due.flatMap(({items}) => items));
  if (!now.length) {
    // Controller flags and quota reviews are routine. Every other action prevents a shortage.
    const action = buildActionPlan(forecast, forecast.catalog).find(
      ({kind, reason}) => reason || (kind !== "flags" && kind !== "quota")
    );
    if (action && (!next || action.date < next.deadline))
      return `${action.what} ${lowerFirst(formatActionDeadline(action, forecast.growth.today))}`;

    const end = (months.at(-1) as GrowthForecastMonth).fleet.date;
    return next
      ? `Add nothing until ${formatForecastDate(next.deadline)}`
      : `Add nothing through ${formatForecastDate(end)}`;
  }

  const first = `Order ${formatSummary(now)} now`;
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
    parts.map(({quantity, noun, isReplacement}) => formatCount(quantity, isReplacement ? `new ${noun}` : noun))
  );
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
