// Sums up a plan in one line, for the dialog and the sheet that edit its fleet.

import {formatMachineCount, sumBomLines} from "../../lib/analyses/bom/groups.js";
import {hasPaidHardware} from "../../lib/analyses/bom/upfront.js";
import {formatCurrencyAmount} from "../../lib/common/text/currency.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {getMonthlyFigure} from "../../lib/notices/key-figures.js";
import {describeProblemForLead} from "../../lib/notices/problems.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {buildBomInCurrency} from "../state/live-plan.js";

/** States a plan's hardware and cost, or why it cannot be built. */
export function formatPlanLine(live: PlanRenderContext): string {
  const problem = describeProblemForLead(live.plan);
  if (problem) return problem;

  const {lines} = buildBomInCurrency(live, live.currency);
  const {key} = getMonthlyFigure(live.plan);
  const {vcpu, upfront, [key]: monthly} = sumBomLines(lines);
  const format = (amount: number) => formatCurrencyAmount(amount, live.currency);
  // Only the forecast subtracts what the user has or approved.
  const isDue = upfront > 0 && !hasPaidHardware(live.plan.scenario);
  const cost = `${isDue ? `${format(upfront)} upfront and ` : ""}${format(monthly)}/month${key === "amortized" ? " amortized" : ""}`;
  const {clusters} = live.plan.management;
  const count = clusters > 1 ? `${clusters} management clusters, ` : "";
  return `${count}${formatMachineCount(lines)}, ${formatNumber(vcpu)} vCPU, ${cost}`;
}
