// Builds the purchase list for procurement. Each order ends with its total, and the prerequisites come last.

import {groups, max, range, sort, sum} from "d3-array";
import {buildBom, matchWholeTotal} from "../../analyses/bom/bom.js";
import type {GrowthForecast} from "../../analyses/growth/forecast.js";
import type {GrowthForecastMonth} from "../../analyses/growth/forecast-month.js";
import {locateInCloud} from "../../analyses/growth/orders/cloud-resources.js";
import {formatScheduleRegion, isLicense, listByCapacity, type OrderItem} from "../../analyses/growth/orders/item.js";
import {itemizeOrder} from "../../analyses/growth/orders/itemize.js";
import {addDates} from "../../analyses/growth/orders/ledger.js";
import {listPendingOrders} from "../../analyses/growth/orders/pending.js";
import {describeItemSinceApproval, describeMissingItems} from "../../analyses/growth/orders/record-notes.js";
import {findLastCoveredMonth, isPurchase, listOrders} from "../../analyses/growth/orders/schedule.js";
import {roundToNearestCent} from "../../analyses/growth/prepayments.js";
import {type ColumnDefinitions, rowToRecord} from "../../common/text/columns.js";
import {
  type Currency,
  formatCurrencyWithDecimals,
  formatUsdInCurrency,
  getDisplayCurrency
} from "../../common/text/currency.js";
import {formatCount, formatList, formatNumber, joinNotes, upperFirst} from "../../common/text/format.js";
import {addMonths, formatForecastDate} from "../../model/base/forecast-dates.js";
import {findCalendarEnd} from "../../model/fleet/calendar.js";
import {formatSizedFleet} from "../../notices/summary.js";
import {listOrderWarnings, listPrerequisiteRows} from "../order-notes.js";
import type {ReadableTable} from "./table.js";

/** An item or a total. Amounts are in the plan's currency. */
interface ListRow
  extends Partial<
      Record<"region" | "specification" | "unit" | "billed" | "orderBy" | "notes" | "sizedFor", string | undefined>
    >,
    Partial<Record<"quantity" | "unitPrice" | "upfront" | "monthly", number | undefined>> {
  readonly item: string;
}

/**
 * Lists what to order now, after any approved order that has not been delivered. The next order follows if it is due too,
 * or if there is no hardware to order before it.
 *
 * @param neededBy The ISO date on which the first order must arrive. Defaults to that of the order schedule.
 */
export function buildPurchaseList(forecast: GrowthForecast, neededBy?: string): ReadableTable {
  const {plan, catalog} = forecast;
  const currency = getDisplayCurrency(plan.scenario);
  const pending = listPendingOrders(forecast);
  const approved = pending.flatMap(({listItemized}) => listByCapacity(listItemized()));
  const first = listByCapacity(itemizeOrder(forecast, 0, neededBy));
  const current = [...first, ...listUnpricedPools(forecast, first)];

  const hasHardware = [...approved, ...first].some((item) => !isLicense(item) && item.kind !== "one-time");
  const next = listOrders(forecast)
    .filter(({month, items}) => month > 0 && items.some((item) => item.upfront > 0 || isPurchase(item, forecast)))
    .filter(({isDue}, index) => isDue || (index === 0 && !hasHardware));
  const later = next.flatMap(({month}) => listByCapacity(itemizeOrder(forecast, month)));
  const isNextDue = next.some(({deadline}) => deadline <= forecast.growth.today);

  const approvalDate = max(approved, ({approval}) => approval?.date);
  const monthly = describeMonthlyCost(forecast, currency);
  const list = (name: string, items: readonly OrderItem[], sizedFor: string, note = "") =>
    items.length ? listOrder(name, items, note, forecast, currency).map((row) => ({...row, sizedFor})) : [];
  const sizedFor = describeCoveredFleet(forecast, 0);
  const totalName = isNextDue
    ? "Total of the first order"
    : approved.length || later.length
      ? "Total to order now"
      : "Total";
  const listed: ListRow[] = [
    ...listOrderWarnings(plan, catalog).map(({name, specification}) => ({item: name, notes: specification})),
    ...list(
      "Total approved",
      approved,
      describeApprovedFleet(forecast),
      joinNotes(
        `Approved on ${approvalDate}`,
        describeMissingItems(pending.flatMap((order) => order.approved)),
        !current.length && monthly
      )
    ),
    ...list(totalName, current, sizedFor, monthly),
    ...(approved.length || current.length || isNextDue
      ? []
      : [{item: totalName, upfront: 0, monthly: 0, notes: "Nothing to order now", sizedFor}]),
    ...list(
      isNextDue ? "Total of the next order, due now" : "Total of the next order",
      later,
      describeCoveredFleet(forecast, next.at(-1)?.month ?? 0)
    ),
    ...listPrerequisiteRows(plan, catalog).map(({region, name, specification, quantity, unit}) => ({
      region: region || "All",
      item: name,
      specification: upperFirst(specification),
      quantity,
      unit,
      notes: "Not priced",
      sizedFor
    }))
  ];

  const columns = defineColumns(currency);
  const headings = Object.keys(columns);
  return {
    title: "Purchase list",
    headings,
    csvHeadings: ["Sized for"],
    rows: listed.map((row) => ({...rowToRecord(columns, row), "Sized for": row.sizedFor})),
    amounts: headings.filter((heading) => heading.endsWith(`(${currency.code})`)),
    terminal: {groups: ["Region"], name: "Item", details: ["Specification", "Notes"]}
  };
}

/** Names the fleet that the order of a forecast month is sized for. The first order can cover more than a BOM for today. */
function describeCoveredFleet(forecast: GrowthForecast, month: number): string {
  const {bomPlan, months, growth} = forecast;
  if (!month && bomPlan.inputs.sizedFor !== "today") return formatSizedFleet(bomPlan, growth.today);

  const {clusters} = (months[month] as GrowthForecastMonth).period.plan.scenario;
  const date = formatForecastDate(findLastCoveredMonth(forecast, month).fleet.date);
  return `${formatCount(clusters, "clusters")} ${clusters === bomPlan.inputs.clusters ? "today" : `by ${date}`}`;
}

/** Names the fleet that the approved order was sized for. An approval does not record events, so they leave it open. */
function describeApprovedFleet({growth}: GrowthForecast): string {
  const {approved} = growth.scenario;
  if (approved?.periodsFrom === undefined || growth.scenario.growthEvents.length) return "";

  const {origin = 0, periodsFrom, clusters, start} = approved;
  const settings = {...growth.settings, horizon: clusters.length - 1};
  const end = findCalendarEnd(0, {origin, periodsFrom}, {...growth, settings});
  const peak = Math.max(...clusters.slice(0, end + 1));
  return `${formatCount(peak, "clusters")} by ${formatForecastDate(addMonths(start, end))}`;
}

const defineColumns = ({code}: Currency): ColumnDefinitions<ListRow> => ({
  Region: (row) => row.region,
  Item: (row) => row.item,
  Specification: (row) => row.specification,
  Quantity: (row) => row.quantity,
  Unit: (row) => row.unit,
  [`Unit price (${code})`]: (row) => row.unitPrice,
  Billed: (row) => row.billed,
  [`Upfront (${code})`]: (row) => row.upfront,
  [`Monthly (${code})`]: (row) => row.monthly,
  "Order by": (row) => row.orderBy,
  Notes: (row) => row.notes
});

const isUnpriced = ({priceNote}: OrderItem): boolean => priceNote !== undefined && priceNote !== "Included";

/** Lists the node pools for which the price book has no machine, and which the ledger therefore lacks. */
function listUnpricedPools({plan, growth}: GrowthForecast, [other]: readonly OrderItem[]): OrderItem[] {
  const unpriced = buildBom(plan).lines.flatMap(({id, isUnpriced}) => (isUnpriced ? id : []));
  return plan.bill
    .filter(({id}) => unpriced.includes(id))
    .map(({component, region, nodes, vcpu, memoryGiB}) => ({
      ...addDates(
        {
          kind: "node",
          name: component,
          specification: `${formatNumber(vcpu.plan)} vCPU, ${formatNumber(memoryGiB.plan)} GiB RAM`,
          quantity: nodes.plan,
          unit: "machines",
          ...locateInCloud(region, plan),
          total: undefined,
          upfront: 0,
          monthly: 0,
          priceNote: "Not priced"
        },
        0,
        growth
      ),
      ...(other && {orderBy: other.orderBy, neededBy: other.neededBy})
    }));
}

/** Lists the items of one order by region, followed by their total. */
function listOrder(
  name: string,
  items: readonly OrderItem[],
  note: string,
  {plan}: GrowthForecast,
  currency: Currency
): ListRow[] {
  const regions = plan.scenario.regions.map(({name}) => name);
  const sorted = sort(items, ({region}) => (regions.includes(region) ? regions.indexOf(region) : regions.length));
  const upfrontCents = matchWholeTotal(
    sorted.map((row) => convertUpfrontToCents(row, currency)),
    currency.rate * sum(sorted, ({upfront}) => upfront)
  );
  const rows = sorted.map((row, index) => ({
    region: formatScheduleRegion(row) || "All",
    item: row.name,
    specification: upperFirst(row.specification),
    quantity: row.quantity,
    unit: row.unit,
    ...priceItem(row, (upfrontCents[index] ?? 0) / 100, currency),
    orderBy: row.orderBy,
    notes: describeItem(row, currency)
  }));

  const total: ListRow = {
    item: name,
    upfront: sum(upfrontCents) / 100,
    monthly: roundToNearestCent(sum(rows, ({monthly}) => monthly)),
    notes: joinNotes(describeDelivery(sorted), items.some(isUnpriced) && "Excludes unpriced items", note)
  };
  return [...rows, total];
}

/** The most that an amount may move so that its unit price is in whole cents, as on a purchase order. */
const MAX_ROUNDING_CENTS = 10;

function convertUpfrontToCents({upfront, quantity}: OrderItem, {rate}: Currency): number {
  const exact = 100 * upfront * rate;
  const rounded = quantity * Math.round(exact / quantity);
  return Math.round(Math.abs(rounded - exact) <= MAX_ROUNDING_CENTS ? rounded : exact);
}

function priceItem(
  row: OrderItem,
  upfront: number,
  {rate}: Currency
): Pick<ListRow, "unitPrice" | "billed" | "upfront" | "monthly"> {
  const {kind, quantity, yearlyUnitPrice, priceNote} = row;
  const monthly = roundToNearestCent(row.monthly * rate);
  if (priceNote === "Included") return {};
  if (isLicense(row)) {
    const unitPrice = yearlyUnitPrice && findUnitPrice(yearlyUnitPrice * rate * quantity, quantity);
    return {billed: "Yearly", unitPrice, monthly: monthly || undefined};
  }
  if (upfront) return {billed: "Once", unitPrice: findUnitPrice(upfront, quantity), upfront};
  return priceNote
    ? {billed: kind === "equipment" ? "Once" : undefined}
    : {billed: "Monthly", unitPrice: findUnitPrice(monthly, quantity, row.monthly * rate), monthly};
}

/**
 * Returns the shortest unit price that, multiplied by the quantity, gives an amount to the cent.
 *
 * @param unrounded the amount before rounding, so that an item has the same unit price on every row
 */
function findUnitPrice(amount: number, quantity: number, unrounded = amount): number {
  const exact = unrounded / quantity;
  return (
    range(6)
      .map((decimals) => Number(exact.toFixed(decimals)))
      .find((price) => price > 0 && Math.abs(price * quantity - amount) < 0.0049) ?? exact
  );
}

function describeItem(item: OrderItem, currency: Currency): string {
  const yearlyUsd = item.quantity * (item.yearlyUnitPrice ?? 0);
  return joinNotes(
    isUnpriced(item) && item.priceNote,
    yearlyUsd > 0 && `${formatCurrencyWithDecimals(yearlyUsd * currency.rate, currency)} per year`,
    item.note,
    describeItemSinceApproval(item, currency)
  );
}

/** States when an order is needed, by region if the dates differ. */
function describeDelivery(items: readonly OrderItem[]): string {
  const located = items.filter(({region}) => region);
  const namePlaces = (same: readonly OrderItem[]) =>
    new Set(same.map((item) => formatScheduleRegion(item) || "all regions"));
  const dates = groups(located.length ? located : items, ({neededBy}) => neededBy).map(([date, same], _, {length}) =>
    length > 1 ? `${date} in ${formatList([...namePlaces(same)])}` : date
  );
  return dates.length ? `Needed by ${dates.join("; ")}` : "";
}

/** States the plan's whole monthly cost, which also covers what nobody orders. */
function describeMonthlyCost({plan, money}: GrowthForecast, currency: Currency): string {
  const usd = (plan.scenario.sizedFor === "today" && money?.firstPeriod?.monthly) || plan.cost?.eachMonth.plan;
  const others =
    plan.scenario.priceBook === "onprem"
      ? `${money?.hasChargeback ? "VM chargeback" : "power, rack space"} and other running costs`
      : "data transfer and other usage charges";
  const discount = money?.discount ? `, after your ${money.discount}` : "";
  return usd ? `With ${others}, recurring payments are ${formatUsdInCurrency(usd, currency)}/month${discount}` : "";
}
