// Builds a request for quote: everything in the first order that a vendor sells, without expected prices.

import {groups, max, sum} from "d3-array";
import {listPurchases} from "../analyses/bom/purchases.js";
import {describeVmManagerSize} from "../analyses/bom/vm-managers.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {listPendingOrders} from "../analyses/growth/orders/pending.js";
import type {ColumnDefinitions} from "../common/text/columns.js";
import type {Currency} from "../common/text/currency.js";
import {pricesVmManagers} from "../inputs/scenario/vm-managers.js";
import {buildFirstOrderRows} from "./order-items.js";
import {listServerWarnings} from "./order-notes.js";
import {type OrderTexts, type PurchaseOrderRow, renderItemText} from "./order-row.js";
import {approvalColumns} from "./schedule.js";
import type {SpreadsheetTableDefinition} from "./sheet.js";

/**
 * Lists the items that are approved or to order now. Most companies already have licenses for their workload clusters
 * and a Prism Central or vCenter, so those are listed only if the user priced or added them.
 */
export function buildQuoteRequestRows(forecast: GrowthForecast, texts: OrderTexts): PurchaseOrderRow[] {
  const {bomPlan: plan, catalog} = forecast;
  const {scenario, vmManagers = []} = plan.ordered;
  const unwanted = listPurchases(plan.ordered, catalog).flatMap(({kind, unitPrice, name}) =>
    kind === "workload-license" && unitPrice === undefined ? name : []
  );
  const items = buildFirstOrderRows(forecast, texts)
    .filter(({list, item}) => list !== "other" && !unwanted.some((name) => item.startsWith(name)))
    .map(
      ({
        unitPrice,
        month,
        unitUpfront,
        upfront,
        approvedUpfront,
        unitEachMonth,
        eachMonth,
        addedMonthly,
        license,
        ...row
      }) => row
    );
  const {orderBy = "", neededBy = ""} = items[0] ?? {};

  // Existing hardware is already managed.
  const installed = listPendingOrders(forecast).some(({isFirst}) => isFirst) ? [] : forecast.installed;
  const unmanaged = (pricesVmManagers(scenario) ? vmManagers : []).filter(
    ({region}) => !installed.some(({product}) => product.region === region)
  );
  const managers = groups(unmanaged, ({region}) => region, describeVmManagerSize).flatMap(([place, sizes]) =>
    sizes.map(([size, identical]): PurchaseOrderRow => {
      const quantity = sum(identical, ({instances}) => instances);
      const params = {
        name: identical[0]?.name,
        size,
        vms: Math.ceil(max(identical, ({demand}) => demand) ?? 0),
        hasSeveral: quantity > 1
      };
      return {list: "order", ...renderItemText(texts, "quote/vm-manager", params), quantity, place, orderBy, neededBy};
    })
  );
  return [...listServerWarnings(plan.ordered, texts), ...items, ...managers];
}

const propertyColumns = (
  keys: Readonly<Record<string, Exclude<keyof PurchaseOrderRow, "approval" | "license">>>
): ColumnDefinitions<PurchaseOrderRow> =>
  Object.fromEntries(Object.entries(keys).map(([name, key]) => [name, (row: PurchaseOrderRow) => row[key]]));

const itemColumns = {Item: "item", Specification: "specification", Quantity: "quantity", Unit: "unit"} as const;
const tierAndLatency = {Tier: "tier", "Max. p99 write latency (ms)": "latencyMs"} as const;

/** Defines the sheet of a request for quote. Its totals are formulas, so they update as the vendor enters prices. */
export function defineQuoteSheet(
  rows: readonly PurchaseOrderRow[],
  {code}: Currency
): SpreadsheetTableDefinition<PurchaseOrderRow> {
  const unitUpfront = `Unit price, upfront (${code})`;
  const upfront = `Upfront (${code})`;
  const unitMonthly = `Unit price, monthly (${code})`;
  const monthly = `Monthly (${code})`;

  return {
    columns: {
      ...propertyColumns(itemColumns),
      [unitUpfront]: () => undefined,
      [upfront]: ({unit}) => unit && 0,
      [unitMonthly]: () => undefined,
      [monthly]: ({unit}) => unit && 0,
      ...propertyColumns({Location: "place", "Order by": "orderBy", "Needed by": "neededBy", ...tierAndLatency}),
      ...(rows.some(({approval}) => approval) && approvalColumns)
    },
    numberFormats: {
      Quantity: "count",
      [unitUpfront]: "share",
      [upfront]: "usd",
      [unitMonthly]: "price",
      [monthly]: "usd"
    },
    products: {[upfront]: ["Quantity", unitUpfront], [monthly]: ["Quantity", unitMonthly]},
    sums: [upfront, monthly]
  };
}
