// Renders the Limits page's heading and lead paragraph.

import {formatCount, formatPercent, formatToAboutThreeDigits, lowerFirst} from "../../lib/common/text/format.js";
import {toSentenceCase} from "../../lib/common/text/sentence-case.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {
  type EvaluatedCapacityLimit,
  formatLimitUsage,
  summarizeMostUtilizedLimit
} from "../../lib/model/base/limits.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {buildQuotaTableRows} from "../../lib/notices/open-quotas.js";
import {listNotices} from "../../lib/notices/plan-notices.js";
import {el} from "../dom.js";
import {formatLimitChartLabel} from "../limits.js";
import {renderSizedFor} from "../sized-for.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/** Formats the Limits page's heading, such as "Closest limit: VMs per Prism Central, 60% used". */
export function formatLimitsPageHeading({plan, catalog}: PlanRenderContext): string {
  const {nearest} = summarizeMostUtilizedLimit(plan.limits, catalog);
  if (!nearest) return "No limits apply";
  const subject = nearest.status === "over" ? "Limit exceeded" : "Closest limit";
  return `${subject}: ${lowerFirst(formatLimitChartLabel(nearest))}, ${formatPercent(nearest.utilisation)} used`;
}

export function renderLimitsLeadParagraph(live: PlanRenderContext): HTMLElement {
  const {plan, catalog} = live;
  const {nearest} = summarizeMostUtilizedLimit(plan.limits, catalog);
  const flags = listNotices(plan).find(({code}) => code === "flags-needed")?.message;
  const text = [
    nearest && `${toSentenceCase(formatLimitUsage(nearest))}.`,
    nearest && describeHeadroom(nearest, plan),
    flags
  ];
  return el("span", "", renderSizedFor(live), text.filter(Boolean).join(" "), " ", quotaWarning(plan, catalog));
}

function describeHeadroom({usable, capacity, unit, status, label}: EvaluatedCapacityLimit, {scenario}: Plan): string {
  if (usable >= capacity || status === "over") return "";
  const headroom = `With ${formatPercent(scenario.headroomPercent / 100)} headroom, the usable limit is ${formatToAboutThreeDigits(usable)} ${unit}`;
  const isAutomatic =
    scenario.managementClusters === "auto" && scenario.layout === "auto" && scenario.basis !== "guide";
  const addition = label.includes("Prism Central")
    ? "a management cluster with its own Prism Central"
    : "a management cluster";
  return isAutomatic ? `${headroom}. Above that, the plan adds ${addition}.` : `${headroom}.`;
}

function quotaWarning(plan: Plan, catalog: Catalog): HTMLElement | undefined {
  const count = buildQuotaTableRows(plan, catalog).filter(({status}) => status === "over").length;
  const text = `${formatCount(count, "provider quotas")} ${count === 1 ? "is" : "are"} too low.`;
  return count ? el("a", {href: "#quotas", class: "warning"}, text) : undefined;
}
