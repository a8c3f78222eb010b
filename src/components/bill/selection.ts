/** Holds what the BOM page shows: the hardware required today or the hardware to reserve now, and how its rows are grouped. */

import type {Grouping} from "../../lib/bom/groups.js";
import {withFixedServerModel} from "../../lib/cost/servers.js";
import {memoize} from "../../lib/engine/memoize.js";
import {plan} from "../../lib/plan/plan.js";
import type {OverviewForecast} from "../../lib/queries/overview.js";
import type {BomView} from "../bom-table.js";
import type {Background, LivePlan} from "../live-plan.js";
import {observeScenario} from "../scenario.js";

export type Scope = "today" | "reserve";

export interface Selection {
  readonly scope: Scope;
  readonly grouping: Grouping;
}

let selection: Selection = {scope: "today", grouping: "line"};
let notifyPage: ((selection: Selection) => void) | undefined;

export function followSelection(): AsyncGenerator<Selection> {
  return observeScenario((_, notify) => {
    notifyPage = notify;
    notify(selection);
  });
}

export function select(change: Partial<Selection>): void {
  selection = {...selection, ...change};
  notifyPage?.(selection);
}

/** The BOM on screen. */
export interface ShownBom extends Selection {
  /** The page's scenario, whichever scope is shown. */
  readonly today: LivePlan;
  readonly view: BomView;
  /** "Required today" or "Reserve now (covers growth to July 2028)". */
  readonly label: string;
  /** The label of the other choice too; `undefined` if nothing is reserved for growth, as in a cloud. */
  readonly reserveLabel: string | undefined;
  /** Whether the figures are for the page's scenario. The reserved hardware lags behind, because it needs the forecast. */
  readonly isCurrent: boolean;
}

/** Returns the selected BOM. It falls back to today's hardware if the plan reserves nothing for growth. */
export function selectBom(view: BomView, {scope, grouping}: Selection): ShownBom {
  const {live, baseline, forecast, baselineForecast} = view;
  const reserve = forecast?.value.reserve;
  const reserveLabel = reserve && `Reserve now (covers growth to ${reserve.until})`;
  const shown = {grouping, today: live, reserveLabel};
  if (scope === "today" || !forecast || !reserveLabel)
    return {...shown, scope: "today", view, label: "Required today", isCurrent: true};

  const reserved = planReserved(forecast);
  const hasBaseline = baseline.input !== forecast.input && baselineForecast?.input === baseline.input;
  const before = hasBaseline ? planReserved(baselineForecast) : reserved;
  return {
    ...shown,
    scope,
    view: {live: reserved, baseline: before, forecast: reserved, baselineForecast: before, totalNote: "Reserve now"},
    label: reserveLabel,
    isCurrent: forecast.input === live.input
  };
}

/**
 * Plans the fleet that the first order covers. The result keeps the forecast, with an added purchase for any servers of
 * the first order that this fleet does not use, so that the upfront cost is the same in both scopes.
 */
export const planReserved = memoize((forecast: Background<OverviewForecast>): Background<OverviewForecast> => {
  const {reservedFor, money} = forecast.value;
  if (!reservedFor) return forecast;

  const catalog = withFixedServerModel(reservedFor.server, forecast.catalog);
  const reserved = plan(reservedFor.scenario, catalog);
  const unusedUsd = Math.round((money?.atStart ?? 0) - (reserved.cost?.upfront.plan ?? 0));
  const addedPurchase = unusedUsd > 0 ? {name: "Other servers in the first order", usd: unusedUsd} : undefined;
  return {
    input: reservedFor.scenario,
    plan: reserved,
    catalog,
    currency: forecast.currency,
    value: {...forecast.value, addedPurchase, reserve: undefined}
  };
});
