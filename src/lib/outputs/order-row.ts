// Defines a row of the order list and of the request for quote.

/** A row of a plan's purchase order list: an item to order, a usage-based cost or a note. Amounts are in USD. */
export interface PurchaseOrderRow
  extends Partial<OrderAmounts>,
    Partial<Record<"specification" | "unit" | "place" | "orderBy" | "neededBy", string>> {
  readonly item: string;
  /** The BOM tier, or `undefined` for items that serve several BOM tiers, such as servers and data transfer. */
  readonly tier?: string | undefined;
  /** The p99 write latency in ms that the item's disks must meet, or `undefined` if there is no target. */
  readonly latencyMs?: number | undefined;
  /**
   * The number to add to `quantity` in a request for quote, which merges the servers for today and for growth into one
   * row. With two servers for growth, it is +2 in today's server row and −2 in the growth row.
   */
  readonly quantityAdjustment?: number;
  /**
   * The section that the row belongs to: order now, order later, other costs such as electricity, notes, or the total.
   */
  readonly list: "order" | "later" | "other" | "note" | "total";
}

/**
 * A row's quantity and prices. `month` is the amortized monthly cost, and `eachMonth` is only the recurring payment.
 */
export type OrderAmounts = Readonly<
  Record<"quantity" | "unitPrice" | "month" | "unitUpfront" | "upfront" | "unitEachMonth" | "eachMonth", number>
>;
