// Formats a plan's servers and licenses as an Excel sheet and as a terminal table.

import {sum} from "d3-array";
import type {OrderItem} from "../analyses/growth/orders/item.js";
import {
  type FirstOrder,
  formatFullestResource,
  formatPurchaseQuantity,
  hasOwnedPurchases,
  isHardwarePurchase,
  listPurchaseNotes,
  type Purchase
} from "../analyses/growth/orders/purchases.js";
import {roundToNearestCent} from "../analyses/growth/prepayments.js";
import {type Currency, formatCurrencyWithDecimals, formatUsdInCurrency} from "../common/text/currency.js";
import {type CsvCell, formatNumber} from "../common/text/format.js";
import {formatBulletList, formatTerminalTable, formatTitledSection} from "../common/text/terminal.js";
import {formatForecastDate} from "../model/base/forecast-dates.js";
import type {SpreadsheetTableDefinition} from "./sheet.js";

export const FULLEST_RESOURCE_HEADING = "Fullest resource, one server down";

/** Returns "Servers and licenses", or just one of the two if the plan does not buy the other. */
export function getPurchasesTitle(purchases: readonly Purchase[]): string {
  if (purchases.every(isHardwarePurchase)) return "Servers";
  return purchases.some(isHardwarePurchase) ? "Servers and licenses" : "Licenses";
}

/** Formats a purchase's cost as "$64,000 upfront", "$2,042/month", "Included" or "Not priced". */
export function formatPurchaseCost(purchase: Purchase, currency: Currency): string {
  if (isHardwarePurchase(purchase)) return `${formatUsdInCurrency(purchase.upfront, currency)} upfront`;
  if (purchase.includedWith) return "Included";
  return purchase.unitPrice === undefined ? "Not priced" : `${formatUsdInCurrency(purchase.monthly, currency)}/month`;
}

function formatUnitPrice(purchase: Purchase, currency: Currency): string {
  if (isHardwarePurchase(purchase)) return formatUsdInCurrency(purchase.unitPrice, currency);
  const {unitPrice} = purchase;
  return unitPrice === undefined ? "" : `${formatCurrencyWithDecimals(unitPrice * currency.rate, currency)}/year`;
}

/** The cells of a row for hardware that must be ordered now, although it is paid for in a later period. */
export type DueRow = Readonly<
  Record<"name" | "region" | "specification" | "unit" | "quantity" | "unitPrice" | "cost", string>
>;

const nameDueItem = (kind: OrderItem["kind"]): string => `${kind === "server" ? "Server" : "Hard drives"} for growth`;

/** Formats the later orders that are due. The list is empty if the table of purchases has no servers. */
export function listDueRows(
  purchases: readonly Purchase[],
  order: FirstOrder | undefined,
  currency: Currency
): DueRow[] {
  if (!order || !purchases.some(isHardwarePurchase)) return [];
  return order.due.map(({kind, region, specification, unit, quantity, upfront, paidOn, neededBy}) => ({
    name: nameDueItem(kind),
    region,
    specification,
    unit,
    quantity: formatNumber(quantity),
    unitPrice: formatUsdInCurrency(upfront / quantity, currency),
    cost: `${formatUsdInCurrency(upfront, currency)} in ${formatForecastDate(paidOn ?? neededBy)}`
  }));
}

/** Formats the terminal report's section on servers and licenses. Returns "" if the plan buys neither. */
export function formatPurchasesSection(purchases: readonly Purchase[], currency: Currency, order?: FirstOrder): string {
  const hasOwned = hasOwnedPurchases(purchases);
  const rows = purchases.map((purchase) => [
    purchase.name,
    purchase.region,
    ...(hasOwned
      ? [purchase.unit, ...[purchase.owned, purchase.required, purchase.quantity].map((count) => formatNumber(count))]
      : [formatPurchaseQuantity(purchase), formatFullestResource(purchase)]),
    formatUnitPrice(purchase, currency),
    formatPurchaseCost(purchase, currency)
  ]);
  const notes = purchases.flatMap((purchase) => {
    const {name, region, specification} = purchase;
    const fullest = hasOwned && formatFullestResource(purchase);
    const sentences = [
      ...(isHardwarePurchase(purchase) && !hasOwned ? [] : [specification]),
      ...(fullest ? [`${fullest} with one server down`] : []),
      ...listPurchaseNotes(purchase)
    ];
    return sentences.length ? `${name}${region && ` in ${region}`}: ${sentences.join(". ")}.` : [];
  });

  const due = listDueRows(purchases, order, currency);
  const dueRows = due.map(({name, region, unit, quantity, specification, unitPrice, cost}) => [
    name,
    region,
    ...(hasOwned ? [unit, "", "", quantity] : [`${quantity} × ${specification}`, ""]),
    unitPrice,
    cost
  ]);
  const dueNotes = hasOwned
    ? due.map(({name, region, specification}) => `${name} in ${region}: ${specification}.`)
    : [];

  const quantityHeadings = hasOwned ? ["UNIT", "HAVE", "NEEDED", "ORDER"] : ["QUANTITY", "USED WITH ONE\nSERVER DOWN"];
  return formatTitledSection(
    getPurchasesTitle(purchases),
    formatTerminalTable(["ITEM", "REGION", ...quantityHeadings, "UNIT PRICE", "COST"], [...rows, ...dueRows]),
    formatBulletList([...notes, ...dueNotes])
  );
}

/** Defines the Excel sheet. Workload cluster licenses have their own column, so that each total has one meaning. */
export function definePurchaseSheet(
  {code, rate}: Currency,
  purchases: readonly Purchase[]
): SpreadsheetTableDefinition<Purchase> {
  const quantity = hasOwnedPurchases(purchases) ? "Order" : "Quantity";
  const unitUpfront = `Unit price, upfront (${code})`;
  const upfront = `Upfront (${code})`;
  const unitAnnual = `Unit price per year (${code})`;
  const management = `Management plane licenses, monthly (${code})`;
  const workload = `Workload cluster licenses, monthly (${code})`;
  const convert = (usd: number | false | undefined, decimals = 2) =>
    typeof usd === "number" ? Number((usd * rate).toFixed(decimals)) : undefined;
  const getMonthly = (row: Purchase) => !isHardwarePurchase(row) && row.unitPrice !== undefined && row.monthly;

  return {
    columns: {
      Item: (row) => row.name,
      Region: (row) => row.region || "All",
      Specification: (row) => row.specification,
      ...(hasOwnedPurchases(purchases) && {Have: (row) => row.owned, Needed: (row) => row.required}),
      [quantity]: (row) => row.quantity,
      Unit: (row) => row.unit,
      [FULLEST_RESOURCE_HEADING]: formatFullestResource,
      [unitUpfront]: (row) => convert(isHardwarePurchase(row) && row.unitPrice),
      [upfront]: (row) => convert(isHardwarePurchase(row) && row.upfront),
      [unitAnnual]: (row) => convert(!isHardwarePurchase(row) && row.unitPrice, 4),
      [management]: (row) => convert(row.kind !== "workload-license" && getMonthly(row)),
      [workload]: (row) => convert(row.kind === "workload-license" && getMonthly(row)),
      Notes: (row) =>
        [...(row.unitPrice === undefined && !row.includedWith ? ["Not priced"] : []), ...listPurchaseNotes(row)].join(
          ". "
        )
    },
    numberFormats: {
      [quantity]: "whole",
      [unitUpfront]: "share",
      [upfront]: "usd",
      [unitAnnual]: "price",
      [management]: "usd",
      [workload]: "usd"
    },
    products: {[upfront]: [quantity, unitUpfront]},
    sums: [upfront, management, workload]
  };
}

/**
 * Lists the later orders that are due and their total, as cells under the headings of `definePurchaseSheet()`. They follow
 * the sheet's total, because the upfront cost does not include them.
 */
export function listDueCells({due}: FirstOrder, {code, rate}: Currency): Record<string, CsvCell>[] {
  if (!due.length) return [];

  const upfrontHeading = `Upfront (${code})`;
  const rows = due.map(({kind, region, specification, unit, quantity, upfront, paidOn, neededBy}) => ({
    Item: nameDueItem(kind),
    Region: region,
    Specification: specification,
    Order: quantity,
    Quantity: quantity,
    Unit: unit,
    [`Unit price, upfront (${code})`]: roundToNearestCent((upfront * rate) / quantity),
    [upfrontHeading]: roundToNearestCent(upfront * rate),
    Notes: `Order now, because of the lead time. Paid in ${formatForecastDate(paidOn ?? neededBy)}`
  }));
  return [
    ...rows,
    {
      Item: "Total of the next order, due now",
      [upfrontHeading]: roundToNearestCent(rate * sum(due, ({upfront}) => upfront))
    }
  ];
}
