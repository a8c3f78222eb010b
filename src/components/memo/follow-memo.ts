// Rebuilds the decision memo whenever the scenario settles, the baseline changes or the alternatives change.

import {shortlistLayoutScenarios} from "../../lib/analyses/compare/compare.js";
import {comparedScenarioLetters} from "../../lib/analyses/compare/comparison.js";
import {type AnalyzedCandidatePlan, buildDecisionMemo, type DecisionMemo} from "../../lib/analyses/compare/memo.js";
import {namePlansByDifferingSettings, orderDecisionMemoScenarios} from "../../lib/analyses/compare/options.js";
import {buildOverviewPageGrowthForecast, type OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import {memoizeByValue} from "../../lib/common/engine/memoize-by-value.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {withExplicitStartDate} from "../../lib/model/fleet/projection.js";
import {reportLoadFailure} from "../load-failure.js";
import {changeScenario, createGeneratorFromScenarioStore} from "../page-scenario.js";
import {onComparedScenariosChange, readComparedScenarios, setComparedScenarios} from "../scenario/alternatives.js";
import {type BackgroundCalculationResult, loadPricesAndComputePlan} from "../state/live-plan.js";
import type {ScenarioStore} from "../state/store.js";
import {getTodayIsoDate} from "../state/today.js";
import {setUrlParameter} from "../state/url-parameters.js";

export interface DecisionMemoState {
  readonly memo: DecisionMemo;
  /** The input of each scenario that the decision memo compares, in the same order as the memo's options. */
  readonly inputs: readonly ScenarioInput[];
  readonly selected: AnalyzedCandidatePlan;
  /** The selected plan's growth forecast. Compare its `input` with the current scenario to detect an outdated memo. */
  readonly forecast: BackgroundCalculationResult<OverviewPageGrowthForecast>;
  /** The number of alternative scenarios that were left out because the memo compares a limited number of options. */
  readonly omitted: number;
  /**
   * Whether to offer a comparison with other management cluster layouts. It is true if the user has only one scenario
   * and an alternative layout exists.
   */
  readonly canCompareLayouts: boolean;
}

const LAYOUTS_PARAMETER = "d.layouts";
const MAX_CACHED_PLANS = 20;

let rebuild = (): unknown => undefined;

/**
 * Yields the decision memo each time it is rebuilt. It first yields `undefined`, so that the page renders without
 * waiting.
 */
export function observeDecisionMemo(): AsyncGenerator<DecisionMemoState | undefined | Promise<never>> {
  return createGeneratorFromScenarioStore((store, notify) => {
    let latestRun = 0;
    const update = async () => {
      const run = ++latestRun;
      await afterNextPaint();
      if (run !== latestRun) return;
      try {
        const state = await buildState(store);
        if (run === latestRun) notify(state);
      } catch (error) {
        if (run === latestRun && !reportLoadFailure(error)) notify(Promise.reject(error));
      }
    };

    rebuild = update;
    store.on("settle", update);
    store.on("baseline", update);
    onComparedScenariosChange(update);
    notify(undefined);
    update();
  });
}

export function isLayoutComparisonEnabled(): boolean {
  return new URLSearchParams(location.search).get(LAYOUTS_PARAMETER) !== "false";
}

export function setLayoutComparisonEnabled(isOn: boolean): void {
  setUrlParameter(LAYOUTS_PARAMETER, isOn ? "" : "false");
  rebuild();
}

/**
 * Makes the compared scenario at `index` the one that the user is editing, keeping the display currency. The other
 * scenarios stay in the comparison, in the same order.
 */
export function switchToComparedScenario({memo: {options}, inputs, forecast}: DecisionMemoState, index: number): void {
  const {catalog} = forecast;
  setComparedScenarios(
    inputs.slice(1).map((input) => withExplicitStartDate(input, catalog, getTodayIsoDate())),
    catalog
  );

  const resets = Object.fromEntries(Object.keys(forecast.input).map((key) => [key, undefined]));
  changeScenario(
    {...resets, ...inputs[index], currency: forecast.input.currency},
    `Selected option ${options[index]?.letter.toUpperCase()}.`
  );
}

/** Resolves after the next paint, so that updated numbers are visible before slow forecasts block the main thread. */
function afterNextPaint(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

/**
 * Computes an alternative scenario's plan. The cache is keyed by the scenario's JSON, because each memo rebuild parses
 * new scenario objects from the URL.
 */
const planAlternative = (tables: Catalog, input: ScenarioInput) =>
  loadPricesAndComputePlan(tables, getFirstEqualInput(input));
const getFirstEqualInput = memoizeByValue((input: ScenarioInput) => input, MAX_CACHED_PLANS);

async function buildState({catalog: tables, value: current, baseline}: ScenarioStore): Promise<DecisionMemoState> {
  const alternatives = readComparedScenarios(tables).comparison.scenarios;
  const arranged = orderDecisionMemoScenarios({baseline, alternatives, current}, tables, getTodayIsoDate());
  const live = await loadPricesAndComputePlan(tables, current);
  const layouts = arranged.inputs.length === 1 ? shortlistLayoutScenarios(current, live.catalog) : [];
  const inputs = layouts.length && isLayoutComparisonEnabled() ? layouts : arranged.inputs;

  const livePlans = await Promise.all(
    inputs.map((input) => (input === current ? live : planAlternative(tables, input)))
  );
  const names = namePlansByDifferingSettings(
    livePlans.map(({plan}) => plan),
    tables
  );
  const options = livePlans.map(({plan, catalog}, index) => ({
    letter: comparedScenarioLetters[index] ?? "",
    name: names[index] ?? "",
    plan,
    catalog
  }));

  const memo = buildDecisionMemo(options, tables, new Date(), arranged.selected);
  const selected = memo.options[memo.selected] as AnalyzedCandidatePlan;
  return {
    memo,
    inputs,
    selected,
    forecast: {...live, value: buildOverviewPageGrowthForecast(selected.forecast)},
    omitted: arranged.omitted,
    canCompareLayouts: layouts.length > 1
  };
}
