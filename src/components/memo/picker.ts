// Renders the workbook's list of options below the decision memo's table.

import {MAX_COMPARED_SCENARIOS} from "../../lib/analyses/compare/comparison.js";
import {formatCount} from "../../lib/common/text/format.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {describeScenarioChanges} from "../../lib/inputs/scenario/describe-changes.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {listEnteredLocations} from "../../lib/inputs/scenario/locations.js";
import {withExplicitStartDate} from "../../lib/model/fleet/projection.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {openPlan} from "../state/open-plan.js";
import {addOption, isSamePlan, replaceOption} from "../state/options.js";
import {getTodayIsoDate} from "../state/today.js";
import type {ListedOption} from "./compared-plans.js";
import {showsDesignOptions} from "./design-options.js";
import {type DecisionMemoState, selectOption, toggleDesignOptions} from "./follow-memo.js";
import type {StoredScenario} from "./stored-scenarios.js";
import {deleteStoredScenario, listStoredScenarios} from "./stored-scenarios.js";

export function createComparedScenarioPicker(state: DecisionMemoState, catalog: Catalog): HTMLElement {
  const {memo, listed} = state;
  const layouts = el(
    "li",
    "",
    checkbox("Compare the layouts", showsDesignOptions(), toggleDesignOptions),
    el("small", "", "Clear this to compare the plan with its baseline")
  );
  const stored = listStoredScenarios(catalog).map((scenario) => renderStoredScenario(scenario, state));
  const omitted = listed.filter(({column}) => column < 0).length;
  const overflow = `The memo compares up to ${MAX_COMPARED_SCENARIOS} options, and leaves out ${formatCount(omitted, "older options")}.`;

  return el(
    "div",
    "option-picker",
    el(
      "ul",
      {"aria-label": "Options to compare"},
      listed.length ? listed.map((entry) => renderOption(entry, state)) : layouts
    ),
    omitted > 0 && el("p", "message", overflow),
    stored.length > 0 && [el("small", "", "Saved in this browser by an earlier release:"), el("ul", "", stored)],
    el(
      "p",
      "footnote",
      "To add an option, click Save for comparison, or check a row under Servers or cloud on the Cost page.",
      memo.options.length > 1 && " Selecting an option applies it throughout Headroom."
    )
  );
}

function renderOption({option, input, column}: ListedOption, state: DecisionMemoState): HTMLElement {
  const {store, memo} = state;
  const name =
    memo.options[column]?.name || option.name || option.place || `Option ${store.options.indexOf(option) + 1}`;
  const select = async () => selectOption(state, (await openPlan(input, store.catalog)).input, name);
  const offers = option.readings?.map(({input: meant, note, buttonLabel}) => {
    const accept = () => replaceOption(store, option, {input: meant, name: option.name});
    return el("small", "", `${note}. `, createButton(buttonLabel, accept));
  });

  return el(
    "li",
    "",
    el("span", "", name),
    el(
      "small",
      "",
      option.place ? "From Servers or cloud. It follows the current plan" : describeChanges(input, state)
    ),
    column < 0 && createRowButton("Select", name, select),
    createRowButton("Remove", name, () => replaceOption(store, option, undefined, `Removed ${name}.`)),
    offers
  );
}

function renderStoredScenario(scenario: StoredScenario, state: DecisionMemoState): HTMLElement {
  const {store} = state;
  const {label, option} = scenario;
  // An option gets its locations when it is added, so the stored scenario has none.
  const unlocate = (input: ScenarioInput) => ({...input, regionLocations: listEnteredLocations(input)});
  const findListed = () =>
    store.options.find(({input}) => isSamePlan(unlocate(input), unlocate(option.input), store.catalog));
  const toggle = () => {
    const listed = findListed();
    if (listed) replaceOption(store, listed);
    else addOption(store, option);
  };
  const remove = () => {
    deleteStoredScenario(scenario, store.catalog);
    row.remove();
  };

  const row = el(
    "li",
    "",
    checkbox(label, findListed() !== undefined, toggle),
    el("small", "", describeChanges(option.input, state)),
    createRowButton("Delete", label, remove)
  );
  return row;
}

function describeChanges(input: ScenarioInput, {store: {baseline, catalog}}: DecisionMemoState): string {
  const withStart = (scenario: ScenarioInput) => withExplicitStartDate(scenario, catalog, getTodayIsoDate());
  return describeScenarioChanges(withStart(baseline), withStart(input), catalog).join("; ") || "Same as the baseline";
}

const createRowButton = (verb: string, name: string, onClick: () => void): HTMLElement =>
  Object.assign(createButton(verb, onClick, "text-link"), {ariaLabel: `${verb} ${name}`});

function checkbox(name: string, isChecked: boolean, onChange: (isChecked: boolean) => void): ElementChild {
  const box = Object.assign(el("input", {type: "checkbox", "aria-label": name}), {checked: isChecked});
  box.addEventListener("change", () => onChange(box.checked));
  return el("label", "", box, " ", name);
}
