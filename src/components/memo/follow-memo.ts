/** Rebuilds the decision memo whenever the scenario settles, the baseline changes or the alternatives change. */

import type {Catalog} from "../../lib/catalog/tables.js";
import {shortlistLayouts} from "../../lib/compare/compare.js";
import {comparisonLetters} from "../../lib/compare/comparison.js";
import {buildDecisionMemo, type DecisionMemo, type MemoOption} from "../../lib/compare/memo.js";
import {arrangeMemoOptions, nameMemoOptions} from "../../lib/compare/options.js";
import {memoize} from "../../lib/engine/memoize.js";
import {pinStartDate} from "../../lib/growth/fleet.js";
import {buildOverviewForecast, type OverviewForecast} from "../../lib/queries/overview.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {setParameter} from "../kept.js";
import {type Background, planLive} from "../live-plan.js";
import {onAlternativesChange, readAlternatives, setAlternatives} from "../scenario/alternatives.js";
import type {ScenarioStore} from "../scenario/store.js";
import {change, observeScenario} from "../scenario.js";
import {today} from "../today.js";

export interface MemoState {
  readonly memo: DecisionMemo;
  /** The settings of each option. */
  readonly inputs: readonly ScenarioInput[];
  readonly selected: MemoOption;
  /** The forecast of the selected option. The memo is current if its `input` is the page's `input`. */
  readonly forecast: Background<OverviewForecast>;
  /** The number of alternatives that did not fit. */
  readonly omitted: number;
  /** Whether other layouts are on offer, because the user has no scenario of their own to compare. */
  readonly canCompareLayouts: boolean;
}

const LAYOUTS_PARAMETER = "d.layouts";
const MAX_CACHED_PLANS = 20;

let rebuild = (): unknown => undefined;

/** Yields `undefined` until the first memo is ready, so that the cells with live figures never wait for it. */
export function followMemo(): AsyncGenerator<MemoState | undefined | Promise<never>> {
  return observeScenario((store, notify) => {
    let latestRun = 0;
    const update = async () => {
      const run = ++latestRun;
      await afterNextPaint();
      if (run !== latestRun) return;
      try {
        const state = await buildState(store);
        if (run === latestRun) notify(state);
      } catch (error) {
        notify(Promise.reject(error));
      }
    };

    rebuild = update;
    store.on("settle", update);
    store.on("baseline", update);
    onAlternativesChange(update);
    notify(undefined);
    update();
  });
}

export function comparesLayouts(): boolean {
  return new URLSearchParams(location.search).get(LAYOUTS_PARAMETER) !== "false";
}

export function setComparesLayouts(isOn: boolean): void {
  setParameter(LAYOUTS_PARAMETER, isOn ? "" : "false");
  rebuild();
}

/** Makes an option the page's scenario, in the same display currency. All options are kept as alternatives first, so that none is lost or moves. */
export function selectOption({memo: {options}, inputs, forecast}: MemoState, index: number): void {
  const {catalog} = forecast;
  setAlternatives(
    inputs.slice(1).map((input) => pinStartDate(input, catalog, today())),
    catalog
  );

  const resets = Object.fromEntries(Object.keys(forecast.input).map((key) => [key, undefined]));
  change(
    {...resets, ...inputs[index], currency: forecast.input.currency},
    `Selected option ${options[index]?.letter.toUpperCase()}.`
  );
}

/** Lets the browser show the live figures before the forecasts occupy it. */
function afterNextPaint(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

/** The alternatives are parsed from the address on every run, so their plans are cached by value. */
const planAlternative = memoize(
  (tables: Catalog, input: ScenarioInput) => planLive(tables, input),
  (tables, input) => [tables, JSON.stringify(input)],
  MAX_CACHED_PLANS
);

async function buildState({catalog: tables, value: current, baseline}: ScenarioStore): Promise<MemoState> {
  const alternatives = readAlternatives(tables).comparison.scenarios;
  const arranged = arrangeMemoOptions({baseline, alternatives, current}, tables, today());
  const live = await planLive(tables, current);
  const layouts = arranged.inputs.length === 1 ? shortlistLayouts(current, live.catalog) : [];
  const inputs = layouts.length && comparesLayouts() ? layouts : arranged.inputs;

  const planned = await Promise.all(inputs.map((input) => (input === current ? live : planAlternative(tables, input))));
  const names = nameMemoOptions(
    planned.map(({plan}) => plan),
    tables
  );
  const options = planned.map(({plan, catalog}, index) => ({
    letter: comparisonLetters[index] ?? "",
    name: names[index] ?? "",
    plan,
    catalog
  }));

  const built = buildDecisionMemo(options, tables, new Date(), arranged.selected);
  const selected = built.options[built.selected] as MemoOption;
  return {
    memo: built,
    inputs,
    selected,
    forecast: {...live, value: buildOverviewForecast(selected.forecast)},
    omitted: arranged.omitted,
    canCompareLayouts: layouts.length > 1
  };
}
