// Rebuilds the decision memo whenever the scenario settles.

import {buildDecisionMemo, type DecisionMemo} from "../../lib/analyses/compare/memo.js";
import {describeUnmet, findUnsurvived} from "../../lib/analyses/compare/sheet/sheet.js";
import type {OptionList} from "../../lib/analyses/designs/options/rows.js";
import {buildOverviewPageGrowthForecast, type OverviewPageGrowthForecast} from "../../lib/analyses/queries/overview.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {reportLoadFailure} from "../load-failure.js";
import {createGeneratorFromScenarioStore} from "../page-scenario.js";
import {type BackgroundCalculationResult, loadPricesAndComputePlan, onOtherPlan} from "../state/live-plan.js";
import type {ScenarioStore} from "../state/store.js";
import {getTodayIsoDate} from "../state/today.js";
import {askForOptions} from "../workers/ask.js";

export interface DecisionMemoState {
  readonly memo: DecisionMemo;
  /** The plan's growth forecast. Compare its `input` with the current scenario to detect an outdated memo. */
  readonly forecast: BackgroundCalculationResult<OverviewPageGrowthForecast>;
  /** Whether the list of layouts, which prices failover and the remedies, is still being calculated. */
  readonly isPreview: boolean;
}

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

    onOtherPlan(store, () => {
      if (shown === store.value) return;
      shown = undefined;
      notify(undefined);
    });
    store.on("settle", update);
    store.on("baseline", update);
    store.on("sheet", () => store.isSettled && update());
    notify(undefined);
    update();
  });
}

/** Resolves after the next paint, so that updated numbers are visible before slow forecasts block the main thread. */
function afterNextPaint(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

async function buildState(store: ScenarioStore, pendingLayouts?: Promise<OptionList>): Promise<DecisionMemoState> {
  const unsurvived = store.sheet && findUnsurvived(store.sheet);
  const unmet = store.sheet && describeUnmet(store.sheet);
  const [live, layouts] = await Promise.all([loadPricesAndComputePlan(store.catalog, store.value), pendingLayouts]);
  const memo = buildDecisionMemo(live.bomPlan, live.catalog, getTodayIsoDate(), layouts, unsurvived, unmet);
  return {memo, forecast: {...live, value: buildOverviewPageGrowthForecast(memo.forecast)}, isPreview: !layouts};
}
