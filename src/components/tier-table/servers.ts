// Sums up the servers that a plan buys, for the first row of the tier table and of the BOM.

import {min, sum} from "d3-array";
import {formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {formatShortMonth} from "../../lib/model/base/forecast-dates.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import type {CurrentAndBaselinePlans} from "../bom-table.js";
import {dimElementWhenStale, el} from "../dom.js";
import {getTodayIsoDate} from "../state/today.js";

/** Counts a plan's servers in some regions, or in all. */
export const countServers = ({cost}: Plan, regions?: readonly string[]): number =>
  sum(cost?.hosts ?? [], ({region, hosts}) => (!regions || regions.includes(region) ? hosts.plan : 0));

/** Describes the servers, such as "9 × 48 cores, 384 GiB". */
export function describeServerSize(plan: Plan): string {
  const sizes = new Set(
    plan.cost?.hosts.map(({cores, memoryGiB}) => `${formatNumber(cores)} cores, ${formatNumber(memoryGiB)} GiB`)
  );
  const count = formatNumber(countServers(plan));
  return sizes.size > 1 ? `${count} in ${sizes.size} sizes` : `${count} × ${[...sizes][0]}`;
}

/** Renders the price and the deadline of the servers to order, with their drives, such as "$36,160, order now". */
export function renderServerOrder({live, forecast}: Pick<CurrentAndBaselinePlans, "live" | "forecast">): HTMLElement {
  const {items = [], approved = []} = forecast?.value.firstOrder ?? {};
  const servers = items.filter(({kind, quantity}) => kind === "server" && quantity > 0);
  const deadline = min(servers, ({orderBy}) => orderBy);

  const describe = () => {
    if (!deadline) return approved.some(({kind}) => kind === "server") ? "Approved" : "None to order";
    const count = sum(servers, ({quantity}) => quantity);
    const usd = sum(items, ({kind, upfront}) => (kind === "server" || kind === "drives" ? upfront : 0));
    const price = formatUsdInCurrency(usd, live.currency);
    const when = deadline > getTodayIsoDate() ? `by ${formatShortMonth(deadline)}` : "now";
    return [`Order ${formatNumber(count)} ${when} for `, el("b", "", price)];
  };
  return dimElementWhenStale(el("span", "", forecast ? describe() : "…"), forecast?.input === live.input);
}
