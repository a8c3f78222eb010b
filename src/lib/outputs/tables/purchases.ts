// Builds the purchase list for procurement. Each order ends with its total, and the prerequisites come last.

import {groups, max, min, sort, sum} from "d3-array";
import {buildBom, matchWholeTotal} from "../../analyses/bom/bom.js";
import type {GrowthForecast} from "../../analyses/growth/forecast.js";
import type {GrowthForecastMonth} from "../../analyses/growth/forecast-month.js";
import {locateInCloud} from "../../analyses/growth/orders/cloud-resources.js";
import {formatScheduleRegion, type OrderItem} from "../../analyses/growth/orders/item.js";
import {findLastCoveredMonth, isPurchase, listOrders} from "../../analyses/growth/orders/schedule.js";
import {roundToNearestCent} from "../../analyses/growth/prepayments.js";
import {type ColumnDefinitions, rowToRecord} from "../../common/text/columns.js";
import {
  type Currency,
  formatCurrencyWithDecimals,
  formatUsdInCurrency,
  getDisplayCurrency
} from "../../common/text/currency.js";
import {formatCount, formatList, formatNumber, upperFirst} from "../../common/text/format.js";
import {priceBookLabels} from "../../inputs/catalog/price-books.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import {addMonths, formatForecastDate} from "../../model/base/forecast-dates.js";
import {findCalendarEnd} from "../../model/fleet/calendar.js";
import type {Plan} from "../../model/plan/values.js";
import {formatSizedFleet} from "../../notices/summary.js";
import {ordersVmsBySize} from "../order-costs.js";
import {buildFirstOrderRows, buildLaterOrderRows} from "../order-items.js";
import {listOrderWarnings, listPrerequisiteRows} from "../order-notes.js";
import {type OrderTexts, type PurchaseOrderRow, roundToFewestDecimals} from "../order-row.js";
import {joinNotes, type ReadableTable} from "./table.js";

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
export function buildPurchaseList(forecast: GrowthForecast, texts: OrderTexts, neededBy?: string): ReadableTable {
  const {scenario} = forecast.plan;
  const currency = getDisplayCurrency(scenario);
  // Without its VMs, an order on existing hosts lists the capacity to reserve for them.
  const isListed = ({kind}: OrderItem) => kind !== "vm" || ordersVmsBySize(scenario);
  const rows = buildFirstOrderRows(forecast, texts, neededBy, isListed).filter(isOrdered);
  const approved = rows.flatMap((row) => (row.approval ? {...row, upfront: row.approvedUpfront ?? 0} : []));
  const current = [...rows.filter(({approval}) => !approval), ...listUnpricedPools(forecast.plan)];

  const hasHardware = rows.some(({license, list}) => !license && list !== "other");
  const next = listOrders(forecast)
    .map((order) => ({...order, items: order.items.filter(isListed)}))
    .filter(({month, items}) => month > 0 && items.some((item) => item.upfront > 0 || isPurchase(item, forecast)))
    .filter(({isDue}, index) => isDue || (index === 0 && !hasHardware));
  const later = next.flatMap((order) => buildLaterOrderRows(order, forecast, texts).filter(isOrdered));
  const isNextDue = next.some(({deadline}) => deadline <= forecast.growth.today);

  const approvalDate = max(approved, ({approval}) => approval?.date);
  const monthly = describeMonthlyCost(forecast, currency);
  const list = (name: string, items: readonly PurchaseOrderRow[], sizedFor: string, note = "") =>
    items.length ? listOrder(name, items, note, forecast, currency).map((row) => ({...row, sizedFor})) : [];
  const sizedFor = describeCoveredFleet(forecast, 0);
  const totalName = isNextDue
    ? "Total of the first order"
    : approved.length || later.length
      ? "Total to order now"
      : "Total";
  const listed: ListRow[] = [
    ...listOrderWarnings(forecast.plan, texts).map(({place, item, specification}) => ({
      region: place,
      item,
      notes: specification
    })),
    ...list(
      "Total approved",
      approved,
      describeApprovedFleet(forecast),
      joinNotes(`Approved on ${approvalDate}`, !current.length && monthly)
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
    ...listPrerequisiteRows(forecast.plan, texts).map(({place, item, specification = "", quantity, unit}) => ({
      region: place ?? "All",
      item,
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

  const {periodsFrom, clusters, start} = approved;
  const settings = {...growth.settings, horizon: clusters.length - 1};
  const end = findCalendarEnd(0, {origin: 0, periodsFrom}, {...growth, settings});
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

/** Nobody orders the user's one-time costs, but they are part of the upfront payment. */
const isOrdered = ({list, upfront, approvedUpfront}: PurchaseOrderRow): boolean =>
  list !== "other" || Boolean(upfront || approvedUpfront);

/** Lists the node pools for which the price book has no machine, and which the ledger therefore lacks. */
function listUnpricedPools(plan: Plan): PurchaseOrderRow[] {
  const unpriced = buildBom(plan).lines.flatMap(({id, isUnpriced}) => (isUnpriced ? id : []));
  return plan.bill
    .filter(({id}) => unpriced.includes(id))
    .map(({component, region, nodes, vcpu, memoryGiB}) => ({
      list: "order",
      item: component,
      specification: `${formatNumber(vcpu.plan)} vCPU, ${formatNumber(memoryGiB.plan)} GiB RAM`,
      quantity: nodes.plan,
      unit: "machines",
      place: formatScheduleRegion(locateInCloud(region, plan))
    }));
}

/** Returns whether a row is a disk without a charge, such as an instance's local disk. */
const isFreeDisk = ({category, eachMonth, upfront}: PurchaseOrderRow): boolean =>
  category === "block" && eachMonth === 0 && !upfront;

/** Returns whether a row needs no payment of its own. */
const isCovered = (row: PurchaseOrderRow): boolean =>
  Boolean(row.isReserved || row.isPaidWithInstances || row.license?.includedWith) || isFreeDisk(row);

const isUnpriced = (row: PurchaseOrderRow): boolean =>
  !isCovered(row) && !row.upfront && (row.license?.unitPrice ?? row.eachMonth ?? row.addedMonthly) === undefined;

/** Lists the items of one order by region, followed by their total. */
function listOrder(
  name: string,
  items: readonly PurchaseOrderRow[],
  note: string,
  {plan, growth}: GrowthForecast,
  currency: Currency
): ListRow[] {
  const places = plan.scenario.regions.map((region) => formatScheduleRegion(locateInCloud(region.name, plan)));
  const sorted = sort(items, ({place = ""}) => (places.includes(place) ? places.indexOf(place) : places.length));
  const upfrontCents = matchWholeTotal(
    sorted.map((row) => convertUpfrontToCents(row, currency)),
    currency.rate * sum(sorted, ({upfront}) => upfront)
  );
  const deadline = min(items, ({orderBy}) => orderBy) ?? growth.start;
  const rows = sorted.map((row, index) => ({
    region: row.place || "All",
    item: nameItem(row, plan.scenario.regions[places.indexOf(row.place ?? "")]?.name, plan),
    specification: upperFirst(row.summary || row.specification || ""),
    quantity: row.quantity,
    unit: row.unit,
    ...priceItem(row, (upfrontCents[index] ?? 0) / 100, currency),
    orderBy: row.orderBy ?? deadline,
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

/** Names an item. An instance type gets its cloud's name, so that the list says whom to order from. */
function nameItem({item, category}: PurchaseOrderRow, region: string | undefined, {scenario}: Plan): string {
  if (category === "drives") return "Hard drives";
  const book = region === undefined ? "onprem" : getRegionPriceBookId(region, scenario);
  return category === "compute" && book !== "onprem" ? `${priceBookLabels[book]} ${item} instance` : item;
}

/** The most that an amount may move so that its unit price is in whole cents, as on a purchase order. */
const MAX_ROUNDING_CENTS = 10;

function convertUpfrontToCents({upfront = 0, quantity = 1}: PurchaseOrderRow, {rate}: Currency): number {
  const exact = 100 * upfront * rate;
  const rounded = quantity * Math.round(exact / quantity);
  return Math.round(Math.abs(rounded - exact) <= MAX_ROUNDING_CENTS ? rounded : exact);
}

function priceItem(
  row: PurchaseOrderRow,
  upfront: number,
  {rate}: Currency
): Pick<ListRow, "unitPrice" | "billed" | "upfront" | "monthly"> {
  const {quantity = 1, eachMonth = row.addedMonthly, license} = row;
  const monthly = eachMonth && roundToNearestCent(eachMonth * rate);
  if (isCovered(row)) return {};
  if (license) {
    const unitPrice = license.unitPrice && findUnitPrice(license.unitPrice * rate * quantity, quantity);
    return {billed: "Yearly", unitPrice, monthly};
  }
  if (upfront) return {billed: "Once", unitPrice: findUnitPrice(upfront, quantity), upfront};
  return monthly === undefined
    ? {billed: row.isEquipment ? "Once" : undefined}
    : {billed: "Monthly", unitPrice: findUnitPrice(monthly, quantity, (eachMonth ?? 0) * rate), monthly};
}

/**
 * Returns the shortest unit price that, multiplied by the quantity, gives an amount to the cent.
 *
 * @param unrounded the amount before rounding, so that an item has the same unit price on every row
 */
function findUnitPrice(amount: number, quantity: number, unrounded = amount): number {
  return roundToFewestDecimals(unrounded / quantity, (price) => Math.abs(price * quantity - amount) < 0.0049);
}

function describeItem(row: PurchaseOrderRow, currency: Currency): string {
  const {license, quantity = 1, spares = 0, tier, category} = row;
  if (row.isReserved) return "Capacity to reserve, not a purchase";

  const yearlyUsd = quantity * (license?.unitPrice ?? 0);
  return joinNotes(
    isUnpriced(row) && "Not priced",
    isFreeDisk(row) ? "No additional charge" : row.estimateNote,
    spares > 0 && `Includes ${spares} for N+${spares}`,
    tier && category && ["compute", "block", "hosts"].includes(category) && `Tier: ${tier}`,
    category === "compute" && row.eachMonth === 0 && "Prepaid by the commitment",
    row.isPaidWithInstances && "Paid through the machines' monthly price",
    yearlyUsd > 0 && `${formatCurrencyWithDecimals(yearlyUsd * currency.rate, currency)} per year`,
    license?.kind === "workload-license" && "Not part of the management plane's total",
    row.note
  );
}

/** States when an order is needed, by region if the dates differ. */
function describeDelivery(items: readonly PurchaseOrderRow[]): string {
  const dated = items.filter(({neededBy}) => neededBy);
  const located = dated.filter(({place}) => place);
  const dates = groups(located.length ? located : dated, ({neededBy}) => neededBy).map(([date, same], _, {length}) =>
    length > 1 ? `${date} in ${formatList([...new Set(same.map(({place}) => place || "all regions"))])}` : date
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
