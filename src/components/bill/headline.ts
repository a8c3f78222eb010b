// Renders the BOM page's heading and lead paragraph, which state the totals of the table below them.

import {formatMachineCount, sumBomLines} from "../../lib/analyses/bom/groups.js";
import {formatCurrencyAmount} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber, lowerFirst} from "../../lib/common/text/format.js";
import {getPlanHardwareTotals} from "../../lib/model/plan/plan.js";
import {describeProblemForLead} from "../../lib/notices/summary.js";
import {buildCurrentAndBaselineBoms, mayPrepurchaseHardwareForGrowth} from "../bom-table.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderLicenseNote} from "../license-note.js";
import type {DisplayedBom} from "./selection.js";

/**
 * Dims an element during a recalculation if it shows the BOM that includes hardware for growth. That BOM lags behind
 * the inputs because it requires a forecast. Today's BOM updates immediately, so it is never dimmed.
 */
export function dimIfGrowthBomIsStale(element: HTMLElement, {scope, isCurrent}: DisplayedBom): HTMLElement {
  return scope === "reserve" ? dimElementWhenStale(element, isCurrent) : element;
}

export function renderBomHeading(shown: DisplayedBom): HTMLElement {
  const {lines} = buildCurrentAndBaselineBoms(shown.view).bom;
  const {vcpu, memoryGiB} = sumBomLines(lines);
  const hardware = `${formatMachineCount(lines)}, ${formatNumber(vcpu)} vCPU, ${formatNumber(memoryGiB)} GiB RAM`;
  return dimIfGrowthBomIsStale(el("span", "", `${shown.label}: ${hardware}`), shown);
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
  const lead = el(
    "span",
    "",
    problem && [el("b", "warning", problem), " "],
    `Sized for ${fleet}${objectStorage}. `,
    describeRebalancedSizes(shown),
    describeServers(shown),
    ["Upfront (CapEx): ", upfrontValue, ". "],
    ["Monthly (OpEx): ", boldAmount(monthly), ". "],
    ["Amortized monthly: ", boldAmount(amortized), ". "],
    renderLicenseNote(plan)
  );
  return dimIfGrowthBomIsStale(lead, shown);
}

/**
 * Returns a sentence such as "Runs on 4 servers. ", adding any extra purchase for growth. Returns "" if the plan has no
 * servers.
 */
function describeServers({view: {live, forecast}}: DisplayedBom): string {
  const servers = getPlanHardwareTotals(live.plan).hosts?.plan;
  if (!servers) return "";

  const added = forecast?.input === live.input && forecast.value.addedPurchase;
  return `Runs on ${formatCount(servers, "servers")}${added ? `, plus ${lowerFirst(added.name)}` : ""}. `;
}

/** Warns if the displayed BOM spreads the fleet over more management clusters than exist today, or returns "". */
function describeRebalancedSizes({view, today}: DisplayedBom): string {
  const {clusters} = view.live.plan.management;
  if (clusters <= today.plan.management.clusters) return "";
  return `These sizes apply after the fleet is spread over ${clusters} management clusters. Until then, use the sizes under “Required today”. `;
}
