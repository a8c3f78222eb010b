// Says what has changed since an order was approved. These notes appear beside its rows, which stay as they were.

import {type Currency, formatUsdInCurrency} from "../../../common/text/currency.js";
import {formatList, formatNumber, joinNotes} from "../../../common/text/format.js";
import {formatScheduleRegion, isVmOnServer, type OrderItem} from "./item.js";

/** States an approved item's amount in its own currency, if the plan is now in another. */
function describeOwnCurrency({approval, upfront, monthly}: OrderItem, {code}: Currency): string {
  const own = approval?.currency;
  if (!own || own.code === code) return "";
  if (upfront) return `Approved at ${formatUsdInCurrency(upfront, own)}`;
  return monthly ? `Approved at ${formatUsdInCurrency(monthly, own)}/month` : "";
}

function describeNewPrice({approval, quantity}: OrderItem, currency: Currency): string {
  const price = approval?.yearlyUnitPrice;
  return price === undefined ? "" : `Now priced at ${formatUsdInCurrency(price * quantity, currency)} per year`;
}

/** Returns the note for one row, or "" if nothing has changed. */
export function describeItemSinceApproval(item: OrderItem, currency: Currency): string {
  const missing = item.approval?.missing ?? 0;
  return joinNotes(
    describeOwnCurrency(item, currency),
    describeNewPrice(item, currency),
    missing > 0 && `${formatNumber(missing)} not delivered`
  );
}

/** Lists what the user removed from approved orders, such as "Not delivered: Server × 2 in Toronto". */
export function describeMissingItems(items: readonly OrderItem[]): string {
  const missing = items.flatMap((item) => {
    const count = item.approval?.missing ?? 0;
    const follows = item.kind === "license" || item.kind === "management-cluster" || isVmOnServer(item);
    return count > 0 && !follows ? `${item.name} × ${formatNumber(count)} in ${formatScheduleRegion(item)}` : [];
  });
  return missing.length ? `Not delivered: ${formatList(missing)}` : "";
}

/** Lists the licenses whose price has changed, as sentences without a final period. */
export function listNewLicensePrices(items: readonly OrderItem[], currency: Currency): string[] {
  return items.flatMap((item) => {
    const price = describeNewPrice(item, currency);
    return price ? `${item.name}: ${price.replace("Now", "now")}` : [];
  });
}
