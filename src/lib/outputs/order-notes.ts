// Lists the rows around an order: the warnings before it, and the prerequisites that it does not price.

import {countPrerequisite, listPrerequisites} from "../analyses/bom/prerequisites.js";
import {describeVmManagerSize, listUnpricedRegionalVmManagers} from "../analyses/bom/vm-managers.js";
import type {Plan} from "../model/plan/plan.js";
import {listUnusedPriceWarnings} from "../notices/plan-notices.js";
import {listBlockers} from "../notices/problems.js";
import {type OrderTexts, type PurchaseOrderRow, renderItemText} from "./order-row.js";

/** Lists the reasons why the plan cannot be built. */
export const listBuildWarnings = (plan: Plan, texts: OrderTexts): PurchaseOrderRow[] =>
  listBlockers(plan).map(({reason}) => ({
    list: "note",
    ...renderItemText(texts, "list/infeasible", {reason}),
    place: ""
  }));

/** Lists the warnings that a list with prices starts with. */
export function listOrderWarnings(plan: Plan, texts: OrderTexts): PurchaseOrderRow[] {
  const prices = listUnusedPriceWarnings(plan).map(
    ({message}): PurchaseOrderRow => ({
      list: "note",
      ...renderItemText(texts, "list/unused-prices", {message}),
      place: ""
    })
  );
  return [...prices, ...listBuildWarnings(plan, texts)];
}

/** Lists what the management clusters require but the plan does not price, such as vCenter or a backup location. */
export function listPrerequisiteRows(plan: Plan, texts: OrderTexts): PurchaseOrderRow[] {
  const managers = listUnpricedRegionalVmManagers(plan).map((group) => ({
    ...renderItemText(texts, "list/prerequisite", {name: group.name, details: describeVmManagerSize(group)}),
    quantity: group.instances,
    place: group.region
  }));
  const others = listPrerequisites(plan).map((item) => ({
    ...renderItemText(texts, "list/prerequisite", {name: item.name, details: item.details}),
    quantity: countPrerequisite(item)
  }));
  return [...managers, ...others].map((row) => ({list: "other", ...row}));
}
