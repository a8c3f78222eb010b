// Builds the card at the top of the rail. It says whether the plan is an example, the baseline or a what-if.

import type {PlanOutline} from "../../lib/analyses/queries/outline.js";
import {getDisplayCurrency} from "../../lib/common/text/currency.js";
import {formatCount} from "../../lib/common/text/format.js";
import {describeScenarioChanges, findChangedSettings} from "../../lib/inputs/scenario/describe-changes.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {formatMoneyDelta} from "../delta.js";
import {createDialog, showDialog} from "../dialog.js";
import {createButton, dimElementWhenStale, el, setText} from "../dom.js";
import type {ScenarioStore} from "../state/store.js";
import {ask, findOutline} from "../workers/ask.js";
import {findExample} from "./own-plan.js";

const PURPOSE = "Headroom sizes the clusters that manage your fleet.";

/** @param planFleet opens the Plan your fleet dialog */
export function createPlanStateCard(store: ScenarioStore, planFleet: () => void): HTMLElement {
  const {catalog} = store;
  const name = el("span", "");
  const whatIf = createButton("", () => showChangeList(store), "expander what-if");
  const note = el("small", "");
  const difference = dimElementWhenStale(el("small", "one-line"));
  const lastChange = el("span", "one-line");
  const lastEffect = el("b", "");
  const last = dimElementWhenStale(el("small", "last-change", lastChange, lastEffect));

  const undo = Object.assign(
    createButton("Undo", () => store.undo(), "text-link"),
    {title: "Undo (Ctrl+Z)"}
  );
  const start = createButton("Plan your fleet", planFleet, "site-only");
  const reset = createButton("Reset", () => endWhatIf(() => store.replace(store.baseline, "Reset to the baseline.")));
  reset.ariaLabel = "Reset to baseline";
  const pin = createButton("Pin as baseline", () => endWhatIf(() => store.setBaseline(store.value)));
  pin.title = "Make this your plan, so that later changes are compared with it";
  const element = el(
    "div",
    {class: "plan-state", tabindex: "-1"},
    el("b", "", name, whatIf),
    undo,
    el("div", "", note, difference, last),
    el("div", "row", start, reset, pin)
  );

  /** The pressed button disappears, so the card takes the focus. */
  function endWhatIf(change: () => void): void {
    element.focus({preventScroll: true});
    change();
  }

  function show(): void {
    const example = findExample(store);
    const changed = findChangedSettings(store.baseline, store.value, catalog);
    const scenario = completeScenario(store.value, catalog);
    const isWhatIf = changed.length > 0;

    for (const part of [name, note, start]) part.hidden = isWhatIf;
    for (const part of [whatIf, difference, last, reset, pin]) part.hidden = !isWhatIf;
    setText(name, example ? "This is an example." : scenario.name || "Your plan");
    setText(note, example ? PURPOSE : "This is the baseline. Change any input to compare.");
    start.classList.toggle("primary", Boolean(example));
    // A button with the disabled attribute would lose the focus as soon as it was pressed.
    undo.ariaDisabled = String(!store.canUndo);
    if (!isWhatIf) return;

    const [size] = (["clusters", "machines"] as const).filter((key) => changed.includes(key));
    const isResized = size && changed.every((key) => key === "clusters" || key === "machines");
    const count = isResized ? 0 : describeScenarioChanges(store.baseline, store.value, catalog).length;
    setText(whatIf, `What if: ${isResized ? formatCount(scenario[size], size) : formatCount(count, "changes")}`);
    showEffects();
  }

  /** During a drag, only prepared stops have their figures. The others stay dimmed until it settles. */
  async function showEffects(): Promise<void> {
    const {value, baseline, previous} = store;
    const plans = {value, baseline, previous};
    const load = (channel: keyof typeof plans) =>
      findOutline(plans[channel]) ??
      (store.isSettled ? ask("outline", plans[channel], {channel}).catch(() => undefined) : undefined);
    const [now, base, before] = await Promise.all([load("value"), load("baseline"), load("previous")]);
    if (value !== store.value || !now) return;

    const compare = (other: PlanOutline | undefined) => describeTcoChange(now, other, value);
    setText(difference, `TCO vs. baseline: ${compare(base)}`);
    const changes = describeScenarioChanges(previous, value, catalog);
    // Machines and the rows of the fleet table follow the clusters, which say enough.
    const added = completeScenario(value, catalog).clusters - completeScenario(previous, catalog).clusters;
    const change = added ? `${added > 0 ? "+" : "−"}${formatCount(Math.abs(added), "clusters")}` : (changes[0] ?? "");
    setText(lastChange, change && `Last: ${change}`);
    setText(lastEffect, change && compare(before));
    last.title = change && `The last change (${changes.join("; ")}), and its effect on the TCO`;
    difference.ariaBusy = base || store.isSettled ? null : "true";
    last.ariaBusy = before || store.isSettled ? null : "true";
  }

  for (const event of ["change", "commit"] as const) store.on(event, show);
  show();
  return element;
}

function describeTcoChange(now: PlanOutline, before: PlanOutline | undefined, input: ScenarioInput): string {
  if (now.tco === undefined || before?.tco === undefined || now.months !== before.months) return "–";
  const currency = getDisplayCurrency(input);
  return formatMoneyDelta(now.tco * currency.rate, before.tco * currency.rate, currency) || "same";
}

function showChangeList({baseline, value, catalog}: ScenarioStore): void {
  const items = describeScenarioChanges(baseline, value, catalog).map((change) => el("li", "", change));
  showDialog(createDialog("Changes from the baseline", el("ul", "rows", items), {className: "change-list"}));
}

/** Creates a line that says on paper, where there is no rail, how a what-if differs from its baseline. */
export function createPrintedWhatIf(store: ScenarioStore): HTMLElement {
  const element = el("p", "printed-what-if print-only");
  addEventListener("beforeprint", () => {
    const changes = describeScenarioChanges(store.baseline, store.value, store.catalog);
    element.textContent = changes.length ? `What-if, compared with the baseline: ${changes.join("; ")}.` : "";
  });
  return element;
}
