// Holds what the BOM page shows: the hardware required today or the hardware to reserve now, and how its rows are
// grouped.

import type {BomGrouping} from "../../lib/analyses/bom/groups.js";
import type {OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {plan} from "../../lib/model/plan/plan.js";
import type {CurrentAndBaselinePlans} from "../bom-table.js";
import {createGeneratorFromScenarioStore} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";

/** Selects the hardware that the BOM page shows: what the fleet requires today, or what to reserve now for growth. */
export type BomTimeframe = "today" | "reserve";

/** The user's choices on the BOM page: which hardware to show, and how to group the rows. */
export interface BomDisplayOptions {
  readonly scope: BomTimeframe;
  readonly grouping: BomGrouping;
}

let selection: BomDisplayOptions = {scope: "today", grouping: "line"};
let notifyPage: ((selection: BomDisplayOptions) => void) | undefined;

/** Yields the user's choices on the BOM page (hardware to show and row grouping) at first and after every change. */
export function observeBomDisplayOptions(): AsyncGenerator<BomDisplayOptions> {
  return createGeneratorFromScenarioStore((_, notify) => {
    notifyPage = notify;
    notify(selection);
  });
}

export function updateBomDisplayOptions(change: Partial<BomDisplayOptions>): void {
  selection = {...selection, ...change};
  notifyPage?.(selection);
}

/** The BOM that the page displays for the user's selection, with its labels. */
export interface DisplayedBom extends BomDisplayOptions {
  /** The plan for today's fleet, even if the user is viewing the BOM that includes growth. */
  readonly today: PlanRenderContext;
  readonly view: CurrentAndBaselinePlans;
  /** The title of the displayed BOM, such as "Required today" or "First order (covers growth to July 2028)". */
  readonly label: string;
  /**
   * The label of the "First order" button, or `undefined` if the plan reserves no hardware for growth.
   */
  readonly reserveLabel: string | undefined;
  /** Whether the BOM reflects the latest inputs. A BOM that includes growth lags until its forecast finishes. */
  readonly isCurrent: boolean;
}

/** Returns the BOM that the user selected, or the "Required today" BOM if the plan reserves no hardware for growth. */
export function resolveDisplayedBom(view: CurrentAndBaselinePlans, {scope, grouping}: BomDisplayOptions): DisplayedBom {
  const {live, baseline, forecast, baselineForecast} = view;
  const reserve = forecast?.value.reserve;
  const reserveLabel = reserve && `First order (covers growth to ${reserve.until})`;
  const common = {grouping, today: live, reserveLabel};
  if (scope === "today" || !forecast || !reserveLabel)
    return {...common, scope: "today", view, label: "Required today", isCurrent: true};

  const reserved = computePlanWithGrowthReserve(forecast);
  const hasBaseline = baseline.input !== forecast.input && baselineForecast?.input === baseline.input;
  const reservedBaseline = hasBaseline ? computePlanWithGrowthReserve(baselineForecast) : reserved;
  return {
    ...common,
    scope,
    view: {
      live: reserved,
      baseline: reservedBaseline,
      forecast: reserved,
      baselineForecast: reservedBaseline,
      totalNote: "First order"
    },
    label: reserveLabel,
    isCurrent: forecast.input === live.input
  };
}

/**
 * Plans the future fleet that the first hardware order must support, for the "First order" BOM.
 *
 * If that fleet needs only some of the ordered servers or capacity, the rest becomes an extra line item, so that the BOM
 * adds up to the whole order.
 */
export const computePlanWithGrowthReserve = memoize(
  (
    forecast: BackgroundCalculationResult<OverviewPageGrowthForecast>
  ): BackgroundCalculationResult<OverviewPageGrowthForecast> => {
    const {reservedFor} = forecast.value;
    if (!reservedFor) return forecast;

    const {catalog} = forecast;
    const reserved = plan(reservedFor.scenario, catalog, reservedFor.constraints);
    return {
      input: reservedFor.scenario,
      plan: reserved,
      catalog,
      currency: forecast.currency,
      value: {...forecast.value, addedPurchase: reservedFor.rest, reserve: undefined}
    };
  }
);
