// Builds a request for quote: everything in the first order that a vendor sells, without expected prices.

import {groups, max, sum} from "d3-array";
import {getBomTierNameForRole} from "../analyses/bom/bom.js";
import {describeVmManagerSize} from "../analyses/bom/vm-managers.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {formatScheduleRegion, listByVm, type OrderItem} from "../analyses/growth/orders/item.js";
import {itemizeOrder} from "../analyses/growth/orders/itemize.js";
import {listPendingOrders} from "../analyses/growth/orders/pending.js";
import {type ItemText, renderItemText} from "../analyses/growth/orders/texts.js";
import type {Currency} from "../common/text/currency.js";
import {pricesVmManagers} from "../inputs/scenario/vm-managers.js";
import {listBuildWarnings} from "./order-notes.js";
import {approvalColumns} from "./schedule.js";
import type {SpreadsheetTableDefinition} from "./sheet.js";

/** An item, or a warning, which has only texts. */
type QuoteRow = ItemText & Partial<OrderItem>;

/**
 * Lists the items that are approved or to order now. Most companies already have licenses for their workload clusters
 * and a Prism Central or vCenter, so those are listed only if the user priced or added them.
 */
export function buildQuoteRequestRows(forecast: GrowthForecast): QuoteRow[] {
  const {bomPlan: plan, catalog} = forecast;
  const {scenario, vmManagers = []} = plan.ordered;
  // An order whose delivery was corrected has been placed, and the first order has what is missing from it.
  const approved = listPendingOrders(forecast).flatMap((order) =>
    order.approved.some(({approval}) => approval?.missing) ? [] : order.listItemized()
  );
  const items = listByVm([...approved, ...itemizeOrder(forecast, 0)]).filter(
    ({kind, yearlyUnitPrice}) => kind !== "one-time" && (kind !== "workload-license" || yearlyUnitPrice !== undefined)
  );
  const {orderBy = "", neededBy = ""} = items[0] ?? {};

  // Existing hardware is already managed.
  const installed = listPendingOrders(forecast).some(({isFirst}) => isFirst) ? [] : forecast.installed;
  const unmanaged = (pricesVmManagers(scenario) ? vmManagers : []).filter(
    ({region}) => !installed.some(({product}) => product.region === region)
  );
  const managers = groups(unmanaged, ({region}) => region, describeVmManagerSize).flatMap(([region, sizes]) =>
    sizes.map(([size, identical]): QuoteRow => {
      const quantity = sum(identical, ({instances}) => instances);
      const params = {
        name: identical[0]?.name,
        size,
        vms: Math.ceil(max(identical, ({demand}) => demand) ?? 0),
        hasSeveral: quantity > 1
      };
      return {...renderItemText(catalog, "quote/vm-manager", params), quantity, region, orderBy, neededBy};
    })
  );
  return [...listBuildWarnings(plan.ordered, catalog), ...items, ...managers];
}

/** Defines the sheet of a request for quote. Its totals are formulas, so they update as the vendor enters prices. */
export function defineQuoteSheet(rows: readonly QuoteRow[], {code}: Currency): SpreadsheetTableDefinition<QuoteRow> {
  const unitUpfront = `Unit price, upfront (${code})`;
  const upfront = `Upfront (${code})`;
  const unitMonthly = `Unit price, monthly (${code})`;
  const monthly = `Monthly (${code})`;

  return {
    columns: {
      Item: ({name}) => name,
      Specification: ({specification, requirements = specification}) => requirements,
      Quantity: ({quantity}) => quantity,
      Unit: ({unit}) => unit,
      [unitUpfront]: () => undefined,
      [upfront]: ({unit}) => unit && 0,
      [unitMonthly]: () => undefined,
      [monthly]: ({unit}) => unit && 0,
      Location: ({region = "", cloudRegion = region}) => formatScheduleRegion({region, cloudRegion}),
      "Order by": ({orderBy}) => orderBy,
      "Needed by": ({neededBy}) => neededBy,
      Tier: ({role}) => role && getBomTierNameForRole(role),
      "Max. p99 write latency (ms)": ({latencyMs}) => latencyMs,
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
