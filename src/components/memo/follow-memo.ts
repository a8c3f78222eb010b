// Rebuilds the decision memo whenever the scenario settles, the baseline changes or the options change.

import {MAX_OPTIONS} from "../../lib/analyses/compare/comparison.js";
import {type AnalyzedCandidatePlan, buildDecisionMemo, type DecisionMemo} from "../../lib/analyses/compare/memo.js";
import type {SavedOption} from "../../lib/analyses/compare/workbook.js";
import type {OptionList} from "../../lib/analyses/designs/options/rows.js";
import {buildOverviewPageGrowthForecast, type OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import {recordResult} from "../../lib/analyses/saved/record.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {reportLoadFailure} from "../load-failure.js";
import {createGeneratorFromScenarioStore} from "../page-scenario.js";
import {type BackgroundCalculationResult, loadPricesAndComputePlan, onOtherPlan} from "../state/live-plan.js";
import {withResult} from "../state/results.js";
import type {ScenarioStore} from "../state/store.js";
import {askForOptions} from "../workers/ask.js";
import type {ListedOption} from "./compared-plans.js";
import {planOptions} from "./compared-plans.js";
import {setShowsDesignOptions, showsDesignOptions} from "./design-options.js";

export interface DecisionMemoState {
  readonly store: ScenarioStore;
  readonly memo: DecisionMemo;
  /** The input of each scenario that the decision memo compares, in the same order as the memo's options. */
  readonly inputs: readonly ScenarioInput[];
  readonly selected: AnalyzedCandidatePlan;
  /** The selected plan's growth forecast. Compare its `input` with the current scenario to detect an outdated memo. */
  readonly forecast: BackgroundCalculationResult<OverviewPageGrowthForecast>;
  readonly listed: readonly ListedOption[];
  /** Whether the options are the rows of the layout table, instead of the user's own scenarios. */
  readonly showsLayouts: boolean;
  /** Whether the list of options, which prices failover and the remedies, is still being calculated. */
  readonly isPreview: boolean;
}

let rebuild = (): unknown => undefined;

/**
 * Yields the decision memo each time it is rebuilt. It first yields `undefined`, so that the page renders without
 * waiting.
 */
export function observeDecisionMemo(): AsyncGenerator<DecisionMemoState | undefined | Promise<never>> {
  return createGeneratorFromScenarioStore((store, notify) => {
    let latestRun = 0;
    let shown: ScenarioInput | undefined;
    const update = async () => {
      const run = ++latestRun;
      await afterNextPaint();
      if (run !== latestRun) return;
      try {
        // The rest of the memo need not wait for the list of options.
        if (!shown) {
          const preview = await buildState(store);
          if (run !== latestRun) return;
          notify(preview);
        }

        const state = await buildState(store, askForOptions(store.value));
        if (run !== latestRun) return;

        shown = state.forecast.input;
        notify(state);
      } catch (error) {
        if (run === latestRun && !reportLoadFailure(error)) notify(Promise.reject(error));
      }
    };

    rebuild = update;
    onOtherPlan(store, () => {
      if (shown === store.value) return;
      shown = undefined;
      notify(undefined);
    });
    store.on("settle", update);
    store.on("baseline", update);
    store.on("options", update);
    notify(undefined);
    update();
  });
}

export function toggleDesignOptions(isOn: boolean): void {
  setShowsDesignOptions(isOn);
  rebuild();
}

/** Returns a column of the memo as a new option. */
export function toOption({memo, inputs, store}: DecisionMemoState, index: number, name = ""): SavedOption {
  const {bomPlan, forecast} = memo.options[index] as AnalyzedCandidatePlan;
  return {input: withResult(inputs[index] ?? {}, recordResult(bomPlan, forecast.money?.tco), store.catalog), name};
}

/** Makes a plan the current one, in the same currency. An unsaved what-if becomes an option, so that its column stays. */
export function selectOption(state: DecisionMemoState, input: ScenarioInput, label: string): void {
  const {store, listed, memo} = state;
  const isUnsaved = memo.selected > 0 && listed.every(({column}) => column !== memo.selected);
  const options =
    isUnsaved && listed.length < MAX_OPTIONS ? [...store.options, toOption(state, memo.selected)] : store.options;
  const [before = 0, after = 0] = [store.value, input].map((plan) => completeScenario(plan, store.catalog).clusters);
  const message = [
    `Selected ${label}.`,
    before !== after && `It has ${formatCount(after, "clusters")} instead of ${formatNumber(before)}.`,
    store.value.approved && !input.approved && "It is not approved."
  ];
  store.replace({...input, currency: store.value.currency}, message.filter(Boolean).join(" "), {options});
}

/** Resolves after the next paint, so that updated numbers are visible before slow forecasts block the main thread. */
function afterNextPaint(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

async function buildState(store: ScenarioStore, pendingLayouts?: Promise<OptionList>): Promise<DecisionMemoState> {
  const {catalog: tables, value, baseline, options} = store;
  const showsLayouts = showsDesignOptions() && !options.length;
  const [live, {plans, selected: index, listed}, layouts] = await Promise.all([
    loadPricesAndComputePlan(tables, value),
    planOptions({value, baseline: showsLayouts ? value : baseline, options}, tables),
    pendingLayouts
  ]);

  const memo = buildDecisionMemo(plans, tables, new Date(), index, layouts);
  const selected = memo.options[memo.selected] as AnalyzedCandidatePlan;
  return {
    store,
    memo,
    inputs: plans.map(({input}) => input),
    selected,
    forecast: {...live, value: buildOverviewPageGrowthForecast(selected.forecast)},
    listed,
    showsLayouts,
    isPreview: !layouts
  };
}
