// Renders the BOM page's heading and lead paragraph, which state the totals of the table below them.

import {sum} from "d3-array";
import {formatMachineCount, sumBomLines} from "../../lib/analyses/bom/groups.js";
import {formatCurrencyAmount, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {describeProblemForLead} from "../../lib/notices/summary.js";
import {describeWorkloadLicenses} from "../../lib/notices/workload-licenses.js";
import {buildCurrentAndBaselineBoms, mayPrepurchaseHardwareForGrowth} from "../bom-table.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderLicenseNote} from "../license-note.js";
import {renderNextOrderHeading} from "../overview/headline.js";
import {listDisplayedPurchases, type PurchaseTableState} from "./purchases.js";
import type {DisplayedBom} from "./selection.js";

/**
 * Dims an element during a recalculation if it shows the BOM that includes hardware for growth. That BOM lags behind
 * the inputs because it requires a forecast. Today's BOM updates immediately, so it is never dimmed.
 */
export function dimIfGrowthBomIsStale(element: HTMLElement, {scope, isCurrent}: DisplayedBom): HTMLElement {
  return scope === "reserve" ? dimElementWhenStale(element, isCurrent) : element;
}

/** Renders the next order for existing hardware, the servers to buy and their price, or else the totals of the displayed BOM. */
export function renderBomHeading(shown: DisplayedBom, today: PurchaseTableState): HTMLElement {
  const {live, forecast} = today;
  const nextOrder = renderNextOrderHeading(live, forecast);
  if (nextOrder) return nextOrder;
  if (!live.plan.cost?.hosts.length) return dimIfGrowthBomIsStale(el("span", "", describeTotals(shown)), shown);

  // Only the forecast knows how many servers growth adds.
  if (!forecast) return el("span", "", describeTotals(shown));

  const purchases = listDisplayedPurchases(today);
  const servers = sum(purchases, ({kind, quantity}) => (kind === "server" ? quantity : 0));
  const usd = sum(purchases, ({upfront}) => upfront);
  const text = `Buy ${formatCount(servers, "servers")} for ${formatUsdInCurrency(usd, live.currency)}`;
  return dimElementWhenStale(el("span", "", text), forecast.input === live.input);
}

function describeTotals({view, label}: DisplayedBom): string {
  const {lines} = buildCurrentAndBaselineBoms(view).bom;
  const {vcpu, memoryGiB} = sumBomLines(lines);
  return `${label}: ${formatMachineCount(lines)}, ${formatNumber(vcpu)} vCPU, ${formatNumber(memoryGiB)} GiB RAM`;
}

export function renderBomLeadParagraph(shown: DisplayedBom): HTMLElement {
  const {live, forecast} = shown.view;
  const {plan, catalog, currency} = live;
  const {upfront, monthly, amortized, objectTB} = sumBomLines(buildCurrentAndBaselineBoms(shown.view).bom.lines);
  const boldAmount = (amount: number) => el("b", "", formatCurrencyAmount(amount, currency));

  const problem = describeProblemForLead(plan, catalog);
  const fleet = `${formatCount(plan.scenario.clusters, "clusters")} and ${formatCount(plan.scenario.machines, "machines")}`;
  const objectStorage = objectTB ? `, with ${formatNumber(objectTB)} TB of object storage` : "";
  const upfrontValue = mayPrepurchaseHardwareForGrowth(live)
    ? dimElementWhenStale(boldAmount(upfront), forecast?.input === live.input)
    : boldAmount(upfront);
  const licenses = describeWorkloadLicenses(plan, currency);
  const lead = el(
    "span",
    "",
    problem && [el("b", "warning", problem), " "],
    `Sized for ${fleet}${objectStorage}. `,
    describeRebalancedSizes(shown),
    Boolean(plan.cost?.hosts.length) && `${describeTotals(shown)}. `,
    ["Upfront (CapEx): ", upfrontValue, ". "],
    ["Monthly (OpEx): ", boldAmount(monthly), ". "],
    amortized !== monthly && ["Amortized monthly: ", boldAmount(amortized), ". "],
    licenses && `${licenses}. `,
    renderLicenseNote(plan)
  );
  return dimIfGrowthBomIsStale(lead, shown);
}

/** Warns if the displayed BOM spreads the fleet over more management clusters than exist today, or returns "". */
function describeRebalancedSizes({view, today}: DisplayedBom): string {
  const {clusters} = view.live.plan.management;
  if (clusters <= today.plan.management.clusters) return "";
  return `These sizes apply after the fleet is spread over ${clusters} management clusters. Until then, use the sizes under “Required today”. `;
}
