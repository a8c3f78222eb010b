// Builds the controls of the map, which change the selected region's role and hub, and show its failure.

import {describeRegionFailure} from "../../lib/analyses/failure/scene.js";
import {setManager, setRole} from "../../lib/analyses/regions/edit-hubs.js";
import {toRegionRows} from "../../lib/analyses/regions/rows.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {FormError, type ScenarioChanges, toFormOptions} from "../../lib/inputs/scenario/forms/form.js";
import {createButton, el, setText} from "../dom.js";
import {findScenarioStore, isCurrentScenario} from "../page-scenario.js";
import {createChoice, showManagers} from "../regions/controls.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {createErrorMessageElement} from "../text-box.js";

export interface Selection {
  /** The selected region, or "". */
  readonly name: string;
  readonly showsFailure: boolean;
}

export interface MapActions {
  readonly toolbar: HTMLElement;
  /** Says what the selected region's failure does, or why an edit was refused. */
  readonly outcome: HTMLElement;
  readonly show: (live: PlanRenderContext, selection: Selection) => void;
}

export function createMapActions(select: (selection: Selection) => void): MapActions {
  let live: PlanRenderContext;
  let selection: Selection;
  let isHub = false;
  const message = createErrorMessageElement();

  function edit(getChanges: () => ScenarioChanges, text: string): boolean {
    if (!isCurrentScenario(live.input)) return false;
    try {
      findScenarioStore()?.tryOut(getChanges(), text);
      return true;
    } catch (error) {
      if (!(error instanceof FormError)) throw error;
      message.textContent = error.message;
      return false;
    }
  }

  const picker = createChoice("region", (name) => {
    select({...selection, name});
    return true;
  });
  const hub = createButton("", () => {
    const {name} = selection;
    edit(
      () => setRole(name, isHub ? "remote" : "hub", live),
      isHub ? `Removed the hub in ${name}.` : `Made ${name} a hub.`
    );
  });
  const manager = createChoice("managedFrom", (chosen) => {
    const {name} = selection;
    return edit(
      () => setManager(name, chosen || undefined, live),
      `${chosen || "The nearest hub"} now manages ${name}.`
    );
  });
  const failure = createButton("Show its failure", () => select({...selection, showsFailure: !selection.showsFailure}));
  const actions = el("span", "", hub, el("label", "", "Managed from", manager.select), failure);
  const outcome = el("p", {role: "status"});

  function show(next: PlanRenderContext, nextSelection: Selection): void {
    if (next.input !== live?.input || nextSelection !== selection) setText(message, "");
    live = next;
    selection = nextSelection;
    const {plan, catalog, currency} = live;
    const rows = toRegionRows(plan, catalog);
    const row = rows.find(({name}) => name === selection.name);

    picker.show(
      [["", "Select a region"], ...toFormOptions(rows.map(({name}) => name).sort())],
      row?.name ?? "",
      "Region"
    );
    actions.hidden = !row;
    const text = row && selection.showsFailure ? describeRegionFailure(row.name, plan, catalog) : "";
    setText(outcome, convertDollarAmountsInText(text, currency));
    if (!row) return;

    isHub = row.role !== "remote";
    setText(hub, isHub ? "Remove this hub" : "Make this a hub");
    showManagers(manager, row, live);
    failure.ariaPressed = String(selection.showsFailure);
  }

  return {
    toolbar: el("div", "map-actions screen-only", picker.select, actions),
    outcome: el("div", "map-outcome", message, outcome),
    show
  };
}
