import {greatest} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import type {Cost} from "../cost/cost.js";
import type {Range} from "../engine/estimates.js";
import {formatMessage} from "../model/messages.js";
import {isInClass} from "../plan/capacity.js";
import {quotaLines} from "../plan/open-quotas.js";
import type {Plan} from "../plan/plan.js";
import {limitUsed} from "../sizing/base/limits.js";
import {escapeMarkdown, formatCount, formatUsd} from "../text/format.js";
import type {FailOn} from "./flags.js";

/** What each means is said in data/text/help.txt. */
const codes = {done: 0, nothingDone: 1, badInput: 2, failed: 3, nothingChecked: 4} as const;

export type ExitCode = (typeof codes)[keyof typeof codes];

export const exitCode = (ending: keyof typeof codes): ExitCode => codes[ending];

/** Why a plan is not within `most` USD a month. Where a part of the bill has no price, nobody knows whether it is. */
export function costProblem(
  cost: Pick<Cost, "month" | "unpriced"> | undefined,
  most: number | undefined
): string | undefined {
  if (most === undefined || !cost) return undefined;
  const {month, unpriced} = cost;
  if (month.plan > most) return `${formatUsd(month.plan)}/month exceeds the limit of ${formatUsd(most)}/month`;
  const [first] = unpriced;
  if (!first) return undefined;
  const parts = formatCount(unpriced.length, "BOM items");
  return `cannot check the limit of ${formatUsd(most)}/month because ${parts} ${unpriced.length === 1 ? "has" : "have"} no price: ${first.message.replace(/\.$/, "")}`;
}

/** A plan, or one of the months of a growing fleet, whose cost has what lasts from the months before. */
interface Checked {
  readonly plan: Plan;
  readonly fleet?: {readonly date: string};
  readonly cost?: Range | undefined;
}

interface Call {
  readonly command: {readonly failOn?: FailOn | undefined};
  readonly files: {readonly say: (sentence: string) => void};
}

const FAILURE_PREFIX = "check failed: ";

/** The conditions of --fail-on that fail, each at its first month, in one line; "" where none does. */
export function failedChecks(months: readonly Checked[], catalog: Catalog, {command, files}: Call): string {
  const {limit: hardest, quota, usdPerMonth} = command.failOn ?? {};
  const largest = quota && greatest(months, ({plan}) => plan.scenario.clusters);
  if (largest) files.say(quotasChecked(largest.plan, catalog));
  const firstFailure = (name: string, problemsOf: (month: Checked) => readonly string[]) => {
    const month = months.find((one) => problemsOf(one).length);
    const subject = [name, month?.fleet && `from ${month.fleet.date}`].filter(Boolean).join(" ");
    return month ? problemsOf(month).map((problem) => (subject ? `${subject}: ${problem}` : problem)) : [];
  };
  const limitsOver = ({plan}: Checked) =>
    hardest ? plan.limits.filter((limit) => limit.status === "over" && isInClass(limit, hardest)) : [];
  const failures = [
    ...(hardest ? firstFailure("", obstacles) : []), // as hard as a hard limit, which every class includes
    ...[...new Set(months.flatMap(limitsOver).map(({id}) => id))].flatMap((id) =>
      firstFailure(id, (month) => limitsOver(month).flatMap((limit) => (limit.id === id ? limitUsed(limit) : [])))
    ),
    ...(quota ? firstFailure("", ({plan}) => quotaProblems(plan, catalog)) : []),
    ...firstFailure("cost", ({plan, cost}) => {
      const paid = plan.cost && {month: cost ?? plan.cost.month, unpriced: plan.cost.unpriced};
      return [costProblem(paid, usdPerMonth) ?? []].flat();
    })
  ];
  return failures.length ? `${FAILURE_PREFIX}${failures.join("; ")}` : "";
}

/** Returns the closing paragraph of a Markdown report that fails `--fail-on`, or "" if it passes. */
export function failureMarkdown(failure: string): string {
  return failure && `\n**Check failed:** ${escapeMarkdown(failure.replace(FAILURE_PREFIX, ""))}\n`;
}

/** "residency: the clusters of ..."; limits are listed by themselves. */
function obstacles({plan}: Checked): string[] {
  return plan.notices.flatMap(({code, obstacle}) =>
    obstacle && code !== "limit-hard" ? [`${code}: ${obstacle.replace(/\.$/, "")}`] : []
  );
}

/** "aws/vpcs (Ask AWS for 101 VPCs)". */
function quotaProblems(plan: Plan, catalog: Catalog): string[] {
  return quotaLines(plan, catalog).flatMap(({id, status, toDo}) => (status === "over" ? `${id} (${toDo})` : []));
}

/** How many quotas were checked, and which were not and why. */
function quotasChecked(plan: Plan, catalog: Catalog): string {
  const lines = quotaLines(plan, catalog);
  const open = lines.flatMap(({id, status, demand, noun}) => {
    if (status !== "raised" && status !== "unchecked") return [];
    return formatMessage(catalog, "quota/unchecked", {id, noun, demand: Math.ceil(demand ?? 0)});
  });
  const checked = lines.length - open.length;
  return formatMessage(catalog, "quota/checked", {provider: plan.scenario.provider, checked, open: open.join("; ")});
}
