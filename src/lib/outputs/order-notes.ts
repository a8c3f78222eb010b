// Lists the rows around an order: the warnings before it, and the prerequisites that it does not price.

import {countPrerequisite, listPrerequisites} from "../analyses/bom/prerequisites.js";
import {describeVmManagerSize, listUnpricedRegionalVmManagers} from "../analyses/bom/vm-managers.js";
import type {OrderItem} from "../analyses/growth/orders/item.js";
import {type ItemText, renderItemText} from "../analyses/growth/orders/texts.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {Plan} from "../model/plan/plan.js";
import {listUnusedPriceWarnings} from "../notices/plan-notices.js";
import {listBlockers} from "../notices/problems.js";

/** Lists the reasons why the plan cannot be built. */
export const listBuildWarnings = (plan: Plan, catalog: Catalog): ItemText[] =>
  listBlockers(plan).map(({reason}) => renderItemText(catalog, "list/infeasible", {reason}));

/** Lists the warnings that a list with prices starts with. */
export const listOrderWarnings = (plan: Plan, catalog: Catalog): ItemText[] => [
  ...listUnusedPriceWarnings(plan).map(({message}) => renderItemText(catalog, "list/unused-prices", {message})),
  ...listBuildWarnings(plan, catalog)
];

/** Lists what the management clusters require but the plan does not price, such as vCenter or a backup location. */
export function listPrerequisiteRows(
  plan: Plan,
  catalog: Catalog
): (ItemText & Pick<OrderItem, "quantity" | "region">)[] {
  const managers = listUnpricedRegionalVmManagers(plan).map((group) => ({
    ...renderItemText(catalog, "list/prerequisite", {name: group.name, details: describeVmManagerSize(group)}),
    quantity: group.instances,
    region: group.region
  }));
  const others = listPrerequisites(plan).map((item) => ({
    ...renderItemText(catalog, "list/prerequisite", {name: item.name, details: item.details}),
    quantity: countPrerequisite(item),
    region: ""
  }));
  return [...managers, ...others];
}
