// Renders the Limits page's heading and lead paragraph.

import type {ResourceHeadroomRow} from "../../lib/analyses/growth/capacity-table.js";
import type {LimitUtilizationForecast} from "../../lib/analyses/growth/limits-forecast.js";
import {formatCount, formatPercent, lowerFirst} from "../../lib/common/text/format.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {formatForecastDate} from "../../lib/model/base/forecast-dates.js";
import {summarizeMostUtilizedLimit} from "../../lib/model/base/limits.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {buildQuotaTableRows} from "../../lib/notices/open-quotas.js";
import {listNotices} from "../../lib/notices/plan-notices.js";
import {dimElementWhenStale, el} from "../dom.js";
import {formatLimitChartLabel} from "../limits.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

type Forecast = BackgroundCalculationResult<LimitUtilizationForecast> | undefined;

/** Renders what runs out first and when, such as "Worker CPU runs out first, in March 2028". */
export function renderLimitsHeading(
  {plan, catalog, input}: PlanRenderContext,
  forecast: Forecast
): HTMLElement | string {
  const {nearest} = summarizeMostUtilizedLimit(plan.limits, catalog);
  if (nearest?.status === "over")
    return `Limit exceeded: ${lowerFirst(formatLimitChartLabel(nearest))}, ${formatPercent(nearest.utilisation)} used`;
  if (!forecast) return el("span", {"aria-busy": "true"}, "Calculating…");

  const first = forecast.value.resources.find(({clusters}) => clusters !== null);
  const text = first
    ? `First limit: ${lowerFirst(first.name)}, ${describeDate(first, forecast.value)}`
    : "No limit is in reach";
  return dimElementWhenStale(el("span", "", text), forecast.input === input);
}

function describeDate({used, capacity, runsOut}: ResourceHeadroomRow, {months}: LimitUtilizationForecast): string {
  if (used > capacity) return "reached today";
  return runsOut ? `in ${formatForecastDate(runsOut)}` : `after ${formatForecastDate(months.at(-1)?.date ?? "")}`;
}

/** Says at which fleet size that happens. If it is hardware, which can be added, the first scaling limit follows. */
export function renderLimitsLeadParagraph({plan, catalog, input}: PlanRenderContext, forecast: Forecast): HTMLElement {
  const [first, ...later] = forecast?.value.resources.filter(({clusters}) => clusters !== null) ?? [];
  const isScalingLimit = ({id}: ResourceHeadroomRow) => plan.limits.some((limit) => limit.id === id);
  const limit = first && !isScalingLimit(first) && later.find(isScalingLimit);
  const sentences = forecast && [
    first && `That is at ${formatCount(first.clusters ?? 0, "clusters")}, if you add nothing to the BOM. `,
    limit &&
      `The first limit that needs more than hardware is ${lowerFirst(limit.name)}, at ${formatCount(limit.clusters ?? 0, "clusters")} ${describeDate(limit, forecast.value)}. `
  ];
  return el(
    "span",
    "",
    dimElementWhenStale(el("span", "", sentences), forecast?.input === input),
    quotaWarning(plan, catalog)
  );
}

/** Renders the controller flags that the plan relies on, or "" if the defaults are enough. */
export function renderFlagsNote({plan}: PlanRenderContext): HTMLElement | string {
  const flags = listNotices(plan).find(({code}) => code === "flags-needed");
  return flags ? el("p", "flags-note", flags.message) : "";
}

function quotaWarning(plan: Plan, catalog: Catalog): HTMLElement | undefined {
  const count = buildQuotaTableRows(plan, catalog).filter(({status}) => status === "over").length;
  const text = `${formatCount(count, "provider quotas")} ${count === 1 ? "is" : "are"} too low.`;
  return count ? el("a", {href: "#quotas", class: "warning"}, text) : undefined;
}
