// Evaluates the conditions of --fail-on, which select from the plan's list of problems.

import {greatest} from "d3-array";
import {APPROVAL_CODE} from "../lib/analyses/decision/approval-problems.js";
import {type DatedProblem, listProblems, type ProblemScope} from "../lib/analyses/decision/problems.js";
import {
  type CheckedMonth,
  getBudgetedUsd,
  hasRequirements,
  listBomLoads
} from "../lib/analyses/designs/assessment/requirements.js";
import type {GrowthForecast} from "../lib/analyses/growth/forecast.js";
import {formatUsd} from "../lib/common/text/format.js";
import {formatMessage} from "../lib/inputs/catalog/messages.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {listFleetProviders} from "../lib/inputs/scenario/region-providers.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {buildQuotaTableRows} from "../lib/notices/open-quotas.js";
import type {Severity} from "../lib/notices/problems.js";
import {describeUpgrade, listApprovalWarnings} from "./approval-check.js";
import type {EarlierApprovalClaim} from "./approved.js";
import type {FailOnConditions} from "./flags.js";

interface CheckContext {
  readonly command: {readonly failOn?: FailOnConditions | undefined};
  readonly files: {readonly log: (message: string) => void};
  readonly earlierClaim?: EarlierApprovalClaim | undefined;
}

/** A failed condition. Its kind decides the remedy. */
export interface Failure {
  readonly kind: "import" | "approval" | "quota" | "design";
  readonly reason: string;
}

/** Returns whether the conditions fail on problems of a severity. */
function failsOn(severity: Severity, {limit, quota, requirements, usdPerMonth}: FailOnConditions): boolean {
  const conditions: Record<Severity, unknown> = {
    blocker: true,
    unapproved: true,
    hard: limit,
    soft: limit === "advice" || limit === "policy",
    policy: limit === "policy",
    requirements,
    cost: usdPerMonth !== undefined,
    quota
  };
  return Boolean(conditions[severity]);
}

/** Lists why a plan fails --fail-on, and logs what could not be checked. The list is empty without that flag. */
export function checkPlan(
  getForecast: () => GrowthForecast,
  context: CheckContext,
  scope: ProblemScope = {}
): Failure[] {
  const {command, files, earlierClaim} = context;
  const {failOn} = command;
  if (!failOn) return [];

  const forecast = getForecast();
  const {months = listBomLoads(forecast.bomPlan)} = scope;
  const problems = listProblems(forecast, scope).filter(({severity}) => failsOn(severity, failOn));
  for (const note of listNotes(forecast, months, problems, failOn)) files.log(note);

  return [...problems, ...checkCostLimit(months, failOn.usdPerMonth)].map(({code, severity, date, reason}) => {
    const text = `${date ? `${code} from ${date}` : code}: ${reason.replace(/\.$/, "")}`;
    if (code !== APPROVAL_CODE) return {kind: severity === "quota" ? "quota" : "design", reason: text};
    return {kind: "approval", reason: text + (earlierClaim ? describeUpgrade(forecast, earlierClaim) : "")};
  });
}

/** Returns a problem for the first month whose amortized cost exceeds the limit of "cost>N". */
function checkCostLimit(months: readonly CheckedMonth[], maxUsd = Infinity): DatedProblem[] {
  const month = months.find((each) => getBudgetedUsd(each) > maxUsd);
  if (!month) return [];

  const excess = getBudgetedUsd(month) - maxUsd;
  const cents = excess < 1 ? ` by $${Math.max(0.01, excess).toFixed(2)}` : "";
  const reason = `${formatUsd(getBudgetedUsd(month))}/month exceeds the limit of ${formatUsd(maxUsd)}/month${cents}`;
  return [{code: "cost", severity: "cost", reason, message: reason, ...(month.fleet && {date: month.fleet.date})}];
}

function listNotes(
  forecast: GrowthForecast,
  months: readonly CheckedMonth[],
  problems: readonly DatedProblem[],
  {limit, quota, requirements}: FailOnConditions
): string[] {
  const {inputs} = forecast.bomPlan;
  const largest = quota && greatest(months, ({plan}) => plan.scenario.clusters);
  const holdsApproval = limit && inputs.approved && problems.every(({code}) => code !== APPROVAL_CODE);
  return [
    ...(largest ? [describeCheckedQuotas(largest.plan, forecast.catalog)] : []),
    ...(holdsApproval ? listApprovalWarnings(forecast).map((warning) => `warning: ${warning}`) : []),
    ...(requirements && !hasRequirements(inputs)
      ? [
          "--fail-on requirements has no requirement to check without --survive, --rto-minutes, --max-blast-radius, --max-rtt-ms, --budget or --total-budget"
        ]
      : [])
  ];
}

/** Says how many provider quotas the plan was checked against, and which ones Headroom does not model. */
function describeCheckedQuotas(plan: Plan, catalog: Catalog): string {
  const rows = buildQuotaTableRows(plan, catalog);
  return formatMessage(catalog, "quota/checked", {
    provider: listFleetProviders(plan.scenario).join(", "),
    checked: rows.filter(({status}) => status !== "raised" && status !== "unchecked").length,
    open: rows.flatMap(({id, demand}) => (demand === null ? id : [])).join(", ")
  });
}
