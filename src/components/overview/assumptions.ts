// Holds the place of "This plan assumes" on the Overview. It reserves the list's height at once, so that nothing shifts
// when the list's code and forecasts arrive after the key figures.

import {isRarelyDecisive, listFacts, TOP_FACTS} from "../../lib/analyses/decision/assumptions/facts.js";
import {findChangedSettings} from "../../lib/inputs/scenario/describe-changes.js";
import {lacksPrices} from "../../lib/model/plan/hardware.js";
import type {AssumptionList} from "../assumptions/list.js";
import {el, type UpdatablePageSection} from "../dom.js";
import {reportLoadFailure} from "../load-failure.js";
import {getScenarioStore, isCurrentScenario, waitUntilScenarioSettles} from "../page-scenario.js";
import {findExample} from "../scenario/own-plan.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {memoizeAsync} from "../state/memoize-async.js";

interface AssumptionsState {
  readonly live: PlanRenderContext;
  /** Pinning a what-if changes only the baseline. */
  readonly baseline: PlanRenderContext;
  readonly forecast: PlanRenderContext | undefined;
}

export function createAssumptionsSection(): UpdatablePageSection<AssumptionsState> {
  const element = el("div", {class: "card assumes", hidden: ""});
  let list: AssumptionList | undefined;
  let latest: AssumptionsState | undefined;

  const loadList = memoizeAsync(async () => {
    const {createAssumptionList} = await import("../assumptions/list.js");
    list = createAssumptionList(element, await getScenarioStore());
    return list;
  });

  async function show(state: AssumptionsState): Promise<void> {
    latest = state;
    const {live, forecast} = state;
    const store = await getScenarioStore();
    await waitUntilScenarioSettles(undefined);
    if (state !== latest || !isCurrentScenario(live.input) || live.isProvisional) return;

    element.hidden = Boolean(findExample(store)) || !live.plan.cost || lacksPrices(live.plan);
    if (element.hidden) return;

    const changed = findChangedSettings(store.baseline, live.input, live.catalog);
    const isWhatIf = changed.some((key) => key !== "name" && key !== "currency");
    const hasKeyFigures = forecast?.input === live.input;
    if (!list) {
      const open = listFacts(live.bomPlan.inputs, live.catalog).open.filter((id) => !isRarelyDecisive(id));
      const rows = isWhatIf ? 0 : Math.min(TOP_FACTS, open.length);
      element.style.setProperty("--rows", String(rows));
      element.ariaBusy = "true";
      if (!hasKeyFigures) return;
    }

    try {
      const loaded = await loadList();
      element.ariaBusy = null;
      if (state === latest) await loaded.show(live, {isWhatIf, hasKeyFigures});
    } catch (error) {
      if (!reportLoadFailure(error)) throw error;
    }
  }
  return {element, show};
}
