// Formats the change sheet as Markdown, with what a colleague needs to act on it without the plan.

import {escapeMarkdown, formatCount, formatMarkdownRow} from "../../lib/common/text/format.js";
import {formatApprovalDate} from "../../lib/inputs/scenario/approval.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import {describeWorstProblem} from "../../lib/notices/problems.js";
import {describeSizedFleet} from "../../lib/notices/summary.js";
import {type Change, changeHeadings} from "./change-sheet.js";

/** @param link The address of the plan's Deploy page. */
export function formatTicket(changes: readonly Change[], bomPlan: BomPlan, today: string, link: string): string {
  const {name, clusters, approved} = bomPlan.inputs;
  const sized = describeSizedFleet(bomPlan, today);
  const facts = [
    describeWorstProblem(bomPlan.ordered),
    `The fleet has ${formatCount(clusters, "clusters")} on ${today}.${sized && ` ${sized}.`}`,
    approved ? `The plan was last approved on ${formatApprovalDate(approved)}.` : "The plan is not approved."
  ].filter(Boolean);
  const rows = changes.map((change) => changeHeadings.map((heading) => escapeMarkdown(change[heading])));

  return [
    `## ${escapeMarkdown(name || "Management plane")}: ${formatCount(changes.length, "changes")}`,
    "",
    ...facts.map((fact) => `- ${escapeMarkdown(fact)}`),
    "",
    ...[changeHeadings, changeHeadings.map(() => "---"), ...rows].map(formatMarkdownRow),
    "",
    `[The plan](<${link}>) has the generated files, with each controller's memory limit and the monitoring values.`,
    ""
  ].join("\n");
}
