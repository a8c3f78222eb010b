// Renders the BOM page's heading and lead paragraph, which state the totals of the table below them.

import {sumLines} from "../../lib/bom/groups.js";
import {getPlannedHardware} from "../../lib/plan/plan.js";
import {describeProblem} from "../../lib/plan/summary.js";
import {formatCurrencyAmount} from "../../lib/text/currency.js";
import {formatCount, formatNumber, lowerFirst} from "../../lib/text/format.js";
import {bomsOf, mayAddPurchase} from "../bom-table.js";
import {deferred, el} from "../dom.js";
import type {ShownBom} from "./selection.js";

/** Marks an element that shows the reserved hardware, so that it is dimmed until the forecast is current. */
export function dimUntilCurrent(element: HTMLElement, {scope, isCurrent}: ShownBom): HTMLElement {
  return scope === "reserve" ? deferred(element, isCurrent) : element;
}

export function bomHeading(shown: ShownBom): HTMLElement {
  const {vms, vcpu, memoryGiB} = sumLines(bomsOf(shown.view).bom.lines);
  const hardware = `${formatCount(vms, "VMs")}, ${formatNumber(vcpu)} vCPU, ${formatNumber(memoryGiB)} GiB RAM`;
  return dimUntilCurrent(el("span", "", `${shown.label}: ${hardware}`), shown);
}

export function bomLead(shown: ShownBom): HTMLElement {
  const {live, forecast} = shown.view;
  const {plan, catalog, currency} = live;
  const {upfront, monthly, amortized, objectTB} = sumLines(bomsOf(shown.view).bom.lines);
  const boldAmount = (amount: number) => el("b", "", formatCurrencyAmount(amount, currency));

  const problem = describeProblem(plan, catalog);
  const fleet = `${formatCount(plan.scenario.clusters, "clusters")} and ${formatCount(plan.scenario.machines, "machines")}`;
  const objectStorage = objectTB ? `, with ${formatNumber(objectTB)} TB of object storage` : "";
  const upfrontValue = mayAddPurchase(live)
    ? deferred(boldAmount(upfront), forecast?.input === live.input)
    : boldAmount(upfront);
  const lead = el(
    "span",
    "",
    problem && [el("b", "warning", problem), " "],
    `Sized for ${fleet}${objectStorage}. `,
    describeServers(shown),
    ["Upfront (CapEx): ", upfrontValue, ". "],
    ["Monthly (OpEx): ", boldAmount(monthly), ". "],
    ["Amortized monthly: ", boldAmount(amortized), "."]
  );
  return dimUntilCurrent(lead, shown);
}

/** Returns a sentence on the servers that the upfront cost pays for, or "" if the plan buys none. */
function describeServers({view: {live, forecast}}: ShownBom): string {
  const servers = getPlannedHardware(live.plan).hosts?.plan;
  if (!servers) return "";

  const added = forecast?.input === live.input && forecast.value.addedPurchase;
  return `Runs on ${formatCount(servers, "servers")}${added ? `, plus ${lowerFirst(added.name)}` : ""}. `;
}
