// Selects the fleet that the IOPS and network page shows: today's, or the one at the end of the forecast.

import type {LimitUtilizationForecast} from "../../lib/analyses/growth/limits-forecast.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {formatForecastDate} from "../../lib/model/base/forecast-dates.js";
import {type Plan, plan} from "../../lib/model/plan/plan.js";
import {createSegmentedControl, el} from "../dom.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

const timeframeNames = {today: "Today", end: "End of forecast"} as const;
export type Timeframe = keyof typeof timeframeNames;

/** Creates the switch between the timeframes, as an input for `Generators.input()`. */
export function createTimeframeInput(): HTMLElement & {value: Timeframe} {
  const input = Object.assign(el("span", ""), {value: "today" as Timeframe});
  const select = (timeframe: Timeframe) => {
    input.value = timeframe;
    for (const button of input.querySelectorAll("button")) button.ariaPressed = String(button.value === timeframe);
    input.dispatchEvent(new Event("input"));
  };
  input.append(createSegmentedControl("Fleet to show", timeframeNames, input.value, select));
  return input;
}

export interface DisplayedFleet extends PlanRenderContext {
  /** The last month of the forecast, such as "January 2030", or "" for today's fleet. */
  readonly month: string;
  /** Whether the plan reflects the latest inputs. The end of the forecast lags until the forecast finishes. */
  readonly isCurrent: boolean;
}

export function resolveDisplayedFleet(
  live: PlanRenderContext,
  forecast: BackgroundCalculationResult<LimitUtilizationForecast> | undefined,
  timeframe: Timeframe
): DisplayedFleet {
  if (timeframe === "today" || !forecast) return {...live, month: "", isCurrent: timeframe === "today"};

  const {value, ...context} = forecast;
  return {
    ...context,
    plan: planEndOfForecast(value, forecast.catalog),
    month: formatForecastDate(value.end.date),
    isCurrent: forecast.input === live.input
  };
}

/** Rebuilds the plan of a forecast's last month, which the worker cannot send. */
const planEndOfForecast = memoize(
  ({end}: LimitUtilizationForecast, catalog: PlanRenderContext["catalog"]): Plan =>
    plan(end.scenario, catalog, end.constraints)
);
