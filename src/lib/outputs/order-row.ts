// Defines a row of the purchase list and of the request for quote.

import {range, sum} from "d3-array";
import type {LicensePurchase} from "../analyses/bom/purchases.js";
import type {OrderItem} from "../analyses/growth/orders/item.js";
import {exactCostSumFormula} from "../common/engine/common-formulas.js";
import {roundToCents} from "../common/engine/formula-compiler.js";
import {type MessageParams, renderMessage} from "../common/text/message-template.js";
import {getRowById} from "../inputs/catalog/lookup.js";
import type {OperationsTables} from "../inputs/catalog/tables.js";
import type {CostCategory} from "../model/cost/pricing.js";

/** A row of an order: an item, a prerequisite or a warning. Amounts are in USD. */
export interface PurchaseOrderRow
  extends Partial<OrderAmounts>,
    Partial<Record<"specification" | "summary" | "note" | "unit" | "place" | "orderBy" | "neededBy", string>> {
  readonly item: string;
  /** The BOM tier, or `undefined` for items that serve several BOM tiers, such as servers and data transfer. */
  readonly tier?: string | undefined;
  /** The p99 write latency in ms that the item's disks must meet, or `undefined` if there is no target. */
  readonly latencyMs?: number | undefined;
  /** The category of the cost line that prices the row, if one does. */
  readonly category?: CostCategory;
  /** Whether the row is network equipment, which is paid for once but has no price. */
  readonly isEquipment?: boolean;
  /** The ledger's monthly price of a row without a cost line, such as larger volumes. Other rows already include it. */
  readonly addedMonthly?: number;
  /** Whether the row is a commitment that is paid with its instances' monthly price. */
  readonly isPaidWithInstances?: boolean;
  /** It says that the price is an estimate, and is "" otherwise. */
  readonly estimateNote?: string;
  /** The spare servers that the quantity includes. */
  readonly spares?: number;
  /** Whether the row is capacity on existing hosts, which is reserved instead of bought. */
  readonly isReserved?: boolean;
  readonly license?: Pick<LicensePurchase, "kind" | "unitPrice" | "includedWith"> | undefined;
  readonly approval?: NonNullable<OrderItem["approval"]>;
  /** The upfront price of an approved row. It is not in `upfront`, which is only the new payment. */
  readonly approvedUpfront?: number | undefined;
  /** The row's section: already approved, to order, not bought from a vendor, or a warning. */
  readonly list: "approved" | "order" | "other" | "note";
}

/**
 * A row's quantity and prices. `month` is the amortized monthly cost, and `eachMonth` is only the recurring payment.
 */
export type OrderAmounts = Readonly<
  Record<"quantity" | "unitPrice" | "month" | "unitUpfront" | "upfront" | "unitEachMonth" | "eachMonth", number>
>;

export type OrderTexts = OperationsTables["orders"];

/** Renders the texts of a row from its templates in data/text/orders.csv. */
export function renderItemText(
  texts: OrderTexts,
  id: string,
  params: MessageParams
): Record<"item" | "specification" | "unit" | "summary" | "note", string> {
  const {item, specification, unit, summary, note} = getRowById(texts, id, "text/orders.csv");
  return {
    item: renderMessage(item, params),
    specification: renderMessage(specification, params),
    unit: renderMessage(unit, params),
    summary: renderMessage(summary, params),
    note: renderMessage(note, params)
  };
}

/** A purchase order row with a quantity and prices. `unroundedMonth` is its amortized monthly cost before rounding. */
export type OrderableItem = PurchaseOrderRow &
  Pick<OrderAmounts, "quantity" | "month" | "upfront" | "eachMonth"> & {readonly unroundedMonth: number};

/** Merges identical items into one row whose quantity times unit price equals its total, to the cent. */
export function mergeItems(items: readonly OrderableItem[]): PurchaseOrderRow {
  const [{unroundedMonth: _, ...first}] = items as [OrderableItem, ...OrderableItem[]];
  const exactQuantity = sum(items, (item) => item.quantity);
  const unroundedMonth = sum(items, (item) => item.unroundedMonth);
  const sumUsd = (key: "month" | "upfront" | "eachMonth") =>
    exactCostSumFormula.apply(...items.map((item) => item[key]));
  const month = sumUsd("month");
  const upfront = sumUsd("upfront");
  const eachMonth = sumUsd("eachMonth");

  // Round half away from zero, as a spreadsheet does.
  const cents = (usd: number) => Math.sign(usd) * roundToCents(Math.abs(usd));
  const exactPrice = (cents(unroundedMonth) === cents(month) ? unroundedMonth : month) / exactQuantity;
  const quantity = roundToFewestDecimals(exactQuantity, (count) => cents(count * exactPrice) === cents(month));
  const unitPrice = roundToFewestDecimals(exactPrice, (price) => cents(quantity * price) === cents(month));
  const unitEachMonth =
    eachMonth === month
      ? unitPrice
      : roundToFewestDecimals(eachMonth / quantity, (price) => cents(quantity * price) === cents(eachMonth));

  return {
    ...first,
    quantity,
    unitPrice,
    month,
    unitUpfront: upfront / exactQuantity,
    upfront,
    unitEachMonth,
    eachMonth
  };
}

/** Rounds a number to the fewest decimals that `isAccurate` accepts, so that prices are readable and still add up. */
export function roundToFewestDecimals(number: number, isAccurate: (rounded: number) => boolean): number {
  return (
    range(6)
      .map((decimals) => Number(number.toFixed(decimals)))
      .find((rounded) => rounded > 0 && isAccurate(rounded)) ?? number
  );
}
