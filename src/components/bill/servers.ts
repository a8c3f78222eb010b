// Lists the servers and the networking of the first order, for a plan that buys its hardware.

import {formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatLongDate} from "../../lib/common/text/dates.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderTable} from "../table.js";
import {loadPurchaseOrderExportArgs} from "./downloads.js";

export async function renderServerPurchaseTable({plan, catalog, currency}: PlanRenderContext): Promise<HTMLElement> {
  const regionCount = plan.cost?.hosts.length;
  if (!regionCount) return el("div", "");

  const {buildPurchaseOrderRows} = await import("../../lib/outputs/order.js");
  const orderItems = buildPurchaseOrderRows(...(await loadPurchaseOrderExportArgs(plan, catalog))).filter(
    ({list}) => list === "order"
  );
  const rows = orderItems.map(({item, specification, place, quantity, upfront}) => ({
    Item: item,
    Specification: specification,
    Region: regionCount > 1 ? place : "",
    Quantity: quantity,
    Upfront: upfront ? el("span", "number", formatUsdInCurrency(upfront, currency)) : ""
  }));

  const title = "Servers and networking to order";
  const {orderBy, neededBy} = orderItems[0] ?? {};
  const dates =
    orderBy &&
    neededBy &&
    el("p", "", `Order by ${formatLongDate(orderBy)} for delivery by ${formatLongDate(neededBy)}.`);
  return dimElementWhenStale(
    el("div", "", el("h2", "", title), dates, renderTable(title, rows, {hideCaption: true, initialRows: rows.length}))
  );
}
