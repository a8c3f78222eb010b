// Renders "This plan assumes": the open facts that move the TCO most, on one scale. It loads after the key figures.

import {extent} from "d3-array";
import {isRarelyDecisive, listFacts, TOP_FACTS} from "../../lib/analyses/decision/assumptions/facts.js";
import type {Assumption} from "../../lib/analyses/decision/assumptions/rank.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import type {FactId} from "../../lib/inputs/scenario/confirmed.js";
import {getServerModel} from "../../lib/model/plan/hardware.js";
import {createButton, el, setText} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import type {ScenarioStore} from "../state/store.js";
import {ask} from "../workers/ask.js";
import {createFactRow} from "./row.js";
import {keepSlots} from "./slots.js";

export interface AssumptionList {
  /** Updates the inputs at once, and the bars once the key figures are in. */
  readonly show: (live: PlanRenderContext, status: {isWhatIf: boolean; hasKeyFigures: boolean}) => Promise<void>;
}

/** Fills the Overview's panel. */
export function createAssumptionList(panel: HTMLElement, store: ScenarioStore): AssumptionList {
  let live: PlanRenderContext;
  let isWhatIf = false;
  /** The ranges that arrived last, and the plan that they are for. */
  let ranked: readonly Assumption[] = [];
  let rankedFor: PlanRenderContext["input"] | undefined;
  let shown: FactId[] = [];
  const expanded = {open: false, answered: false};

  const getRow = memoize((id: FactId) => createFactRow(id, store));
  const createExpander = (key: keyof typeof expanded) =>
    createButton(
      "",
      () => {
        expanded[key] = !expanded[key];
        render();
      },
      "text-link screen-only"
    );
  const hint = el("small", "");
  const showAll = createExpander("open");
  const showAnswered = createExpander("answered");
  const title = el(
    "div",
    "section-head",
    el("h2", "", "This plan assumes"),
    hint,
    el("span", "actions", showAll, showAnswered)
  );
  const rows = el("div", "facts");
  panel.replaceChildren(title, rows);

  function render(): void {
    const {bomPlan, catalog, plan, input} = live;
    const context = {scenario: bomPlan.inputs, catalog, serverModel: getServerModel(plan)};
    const {answered, ...facts} = listFacts(context.scenario, catalog);
    const open = facts.open.filter((id) => !isRarelyDecisive(id) || ranked.some((each) => each.id === id));
    const isCurrent = rankedFor === input;
    const ranges = ranked.filter(({id}) => open.includes(id));

    // Until the ranges arrive, the rows on screen stay.
    const listed = ranges.slice(0, expanded.open ? undefined : TOP_FACTS).map(({id}) => id);
    const wanted = [...listed, ...(expanded.answered ? answered : [])];
    const focused = shown.find((id) => getRow(id).element.contains(document.activeElement));
    if (isWhatIf) shown = [];
    else if (isCurrent) shown = focused ? keepSlots(shown, wanted, focused) : wanted;
    for (const id of shown) getRow(id).show(context);
    placeRows();

    const reserved = isWhatIf || shown.length ? shown.length : Math.min(TOP_FACTS, open.length);
    panel.style.setProperty("--rows", String(reserved));
    rows.ariaBusy = !isCurrent && reserved > shown.length ? "true" : null;
    const legend = !isWhatIf && open.length > 0 && " The bars show how far it can move the TCO.";
    hint.replaceChildren(open.length ? "Correct or confirm each value." : "Nothing is left to confirm.", legend || "");
    panel.classList.toggle("paused", isWhatIf);
    showAll.hidden = isWhatIf || ranges.length <= TOP_FACTS;
    showAnswered.hidden = isWhatIf || !answered.length;
    setText(showAll, expanded.open ? `Show the first ${TOP_FACTS}` : `Show all ${ranges.length}`);
    setText(showAnswered, `${expanded.answered ? "Hide" : "Show"} ${answered.length} answered`);
    if (isCurrent) drawBars(ranges.filter(({id}) => shown.includes(id)));
  }

  /** Moving an element takes its focus away, so the rows that stay are never touched. */
  function placeRows(): void {
    const elements = shown.map((id) => getRow(id).element);
    for (const child of [...rows.children]) if (!elements.includes(child as HTMLElement)) child.remove();
    for (const [index, element] of elements.entries())
      if (rows.children[index] !== element) rows.insertBefore(element, rows.children[index] ?? null);
  }

  function drawBars(ranges: readonly Assumption[]): void {
    const tco = ranges[0]?.tco ?? 0;
    const [min = 0, max = 0] = extent([tco, ...ranges.flatMap(({low, high}) => [low?.tco ?? tco, high?.tco ?? tco])]);
    const scale = (usd: number) => (usd - min) / (max - min || 1);
    panel.style.setProperty("--at", String(scale(tco)));
    for (const id of shown)
      getRow(id).showRange(
        ranges.find((range) => range.id === id),
        scale
      );
  }

  const show: AssumptionList["show"] = async (next, status) => {
    await waitForPointerRelease();
    if (next.input !== store.value) return;
    live = next;
    isWhatIf = status.isWhatIf;
    render();
    if (isWhatIf || !status.hasKeyFigures || rankedFor === next.input) return;

    const result = await ask("assumptions", next.input);
    await waitForPointerRelease();
    if (next.input !== store.value) return;
    ranked = result;
    rankedFor = next.input;
    render();
  };

  rows.addEventListener("focusout", async () => {
    await new Promise((resolve) => setTimeout(resolve));
    await waitForPointerRelease();
    if (!rows.contains(document.activeElement) && live.input === store.value) render();
  });
  return {show};
}

/** A row that moved between the press and the release of the pointer would lose the click, or shift a slider's page. */
async function waitForPointerRelease(): Promise<void> {
  while (document.querySelector(":is(a, button, input, summary):active"))
    await new Promise((resolve) => setTimeout(resolve, 50));
}
