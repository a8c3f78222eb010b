// Renders the table of all limits. Today's figures update immediately, and the two forecast columns come from a worker.

import type {LimitCrossingDates, LimitUtilizationForecast} from "../../lib/analyses/growth/limits-forecast.js";
import {formatCount, formatPercent, formatToAboutThreeDigits, upperFirst} from "../../lib/common/text/format.js";
import {capacityLimitSeverityLabels} from "../../lib/inputs/catalog/vocabulary.js";
import {formatShortMonth} from "../../lib/model/base/forecast-dates.js";
import type {EvaluatedCapacityLimit} from "../../lib/model/base/limits.js";
import {formatSizedFleet} from "../../lib/notices/summary.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {formatLimitChartLabel} from "../limits.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {getTodayIsoDate} from "../state/today.js";
import {renderExplainableNumber, renderTable} from "../table.js";

const INITIAL_ROW_COUNT = 7;

export function renderLimitUtilizationTable(
  live: PlanRenderContext,
  forecast?: BackgroundCalculationResult<LimitUtilizationForecast>
): HTMLElement {
  const {limits} = live.plan;
  const rows = limits.map((limit) => ({
    ...todayCells(limit),
    ...(forecast && forecastCells(limit, forecast.value, forecast.input === live.input))
  }));
  const ids = limits.map(({id}) => id);
  const element = renderTable(
    `Limits of the largest management cluster, with ${formatSizedFleet(live.bomPlan, getTodayIsoDate())}`,
    rows,
    {initialRows: INITIAL_ROW_COUNT, ids}
  );
  element.classList.add("limit-table");
  return el(
    "div",
    "",
    element,
    describeColumns(live).map((note) => el("p", "footnote", note))
  );
}

function todayCells(limit: EvaluatedCapacityLimit): Record<string, HTMLElement | string> {
  const {id, demand, usable, capacity, unit, utilisation, withoutFlags, needs} = limit;
  const getPath = (field: string) => `limits.${id}.${field}`;
  const source = `${upperFirst(capacityLimitSeverityLabels[limit.class])}: ${limit.by.replace(/^policy limit$/, "your setting")}`;
  const hasOtherDefault = withoutFlags && withoutFlags.utilisation !== utilisation;
  return {
    Resource: el("span", "", formatLimitChartLabel(limit), el("small", "", source)),
    Utilization: renderExplainableNumber(utilisation, getPath("utilisation"), formatPercent),
    "With default flags": renderExplainableNumber(
      hasOtherDefault ? withoutFlags.utilisation : undefined,
      getPath("withoutFlags.utilisation"),
      formatPercent
    ),
    Used: renderExplainableNumber(demand, getPath("demand"), formatToAboutThreeDigits),
    "Usable limit": renderExplainableNumber(usable, getPath("usable"), formatToAboutThreeDigits),
    Limit: el(
      "span",
      "numeric",
      renderExplainableNumber(capacity, getPath("capacity"), formatToAboutThreeDigits),
      el("small", "", unit)
    ),
    "Mgmt. clusters needed": renderExplainableNumber(needs, getPath("needs"))
  };
}

function forecastCells(
  {id}: EvaluatedCapacityLimit,
  forecast: LimitUtilizationForecast,
  isCurrent: boolean
): Record<string, HTMLElement> {
  const {months, limits, resources} = forecast;
  const cell = (value: ElementChild, note: ElementChild) =>
    dimElementWhenStale(el("span", "", value, el("small", "", note)), isCurrent);
  const {clusters, runsOut} = resources.find((row) => row.id === id) ?? {};
  const outlook = limits.find((limit) => limit.id === id);
  return {
    "Runs out at": cell(clusters ? formatCount(clusters, "clusters") : "–", runsOut ? formatShortMonth(runsOut) : ""),
    [`Utilization in ${formatShortMonth(months.at(-1)?.date ?? "")}`]: cell(
      outlook ? formatPercent(outlook.last) : "–",
      outlook && describeOutlook(outlook)
    )
  };
}

const remedies: Readonly<Record<string, string>> = {
  flags: "Tune controller flags",
  clusters: "Add a management cluster"
};

function describeOutlook({nearLimitDate, exceededDate, remedy: remedyId}: LimitCrossingDates): string {
  const remedy = remedies[remedyId] ?? "Change the fleet configuration";
  if (exceededDate) return `Over the limit starting in ${formatShortMonth(exceededDate)}. ${remedy}.`;
  return nearLimitDate ? `Close to the limit starting in ${formatShortMonth(nearLimitDate)}` : "";
}

function describeColumns({plan: {limits, scenario}}: PlanRenderContext): string[] {
  const forecast =
    "“Runs out at” is the fleet size at which today's management clusters reach the usable limit. " +
    "Forecast utilization assumes that you add management clusters and Prometheus instances as planned.";
  if (!limits.some(({usable, capacity}) => usable < capacity)) return [forecast];

  const headroom =
    `The usable limit leaves ${formatPercent(scenario.headroomPercent / 100)} headroom, except in rows where it equals the limit. ` +
    "Utilization is a percentage of the full limit.";
  return [headroom, forecast];
}
