// Builds the rows of a request for quote: everything in the first order that a vendor sells, without expected prices.

import {groups, max, sum} from "d3-array";
import {describeVmManagerSize} from "../analyses/bom/vm-managers.js";
import {pricesVmManagers} from "../inputs/scenario/vm-managers.js";
import {buildPurchaseOrderRows, type PurchaseOrderRow, renderItemText} from "./order.js";

/** Lists the items to order now, with those for growth merged in, and then the Prism Central or vCenter instances. */
export function buildQuoteRequestRows(...orderArgs: Parameters<typeof buildPurchaseOrderRows>): PurchaseOrderRow[] {
  const [{scenario, vmManagers = []}, , texts, {installed}] = orderArgs;
  const items = buildPurchaseOrderRows(...orderArgs).flatMap(
    ({unitPrice, month, unitUpfront, upfront, unitEachMonth, eachMonth, quantityAdjustment = 0, ...row}) => {
      const quantity = (row.quantity ?? 0) + quantityAdjustment;
      return row.list === "order" && quantity ? {...row, quantity} : [];
    }
  );
  const {orderBy = "", neededBy = ""} = items[0] ?? {};

  // Existing hardware is already managed.
  const unmanaged = vmManagers.filter(({region}) => !installed.some(({product}) => product.region === region));
  const managers = groups(unmanaged, ({region}) => region, describeVmManagerSize).flatMap(([place, sizes]) =>
    sizes.map(([size, identical]): PurchaseOrderRow => {
      const quantity = sum(identical, ({instances}) => instances);
      const params = {
        name: identical[0]?.name,
        size,
        vms: Math.ceil(max(identical, ({demand}) => demand) ?? 0),
        hasSeveral: quantity > 1,
        isIncluded: pricesVmManagers(scenario)
      };
      return {list: "order", ...renderItemText(texts, "quote/vm-manager", params), quantity, place, orderBy, neededBy};
    })
  );
  return [...items, ...managers];
}
