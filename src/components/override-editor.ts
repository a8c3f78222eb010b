// Builds the controls in an explanation that replace a limit, model parameter, price or quota with the user's value.

import {getDisplayCurrency} from "../lib/common/text/currency.js";
import {parseLocalizedNumber} from "../lib/common/text/numbers.js";
import {formatNumberCell} from "../lib/inputs/scenario/forms/form.js";
import {getInputUnit} from "../lib/inputs/scenario/input-units.js";
import type {OverridableScenarioEntry} from "../lib/inputs/scenario/overrides/targets.js";
import {describeOverrideBounds} from "../lib/inputs/scenario/overrides/validate.js";
import {createButton, el} from "./dom.js";
import type {ScenarioStore} from "./state/store.js";

/** Creates a button that opens a form for overriding one built-in value, plus a Reset button if it is overridden. */
export function createOverrideEditor(target: OverridableScenarioEntry, store: ScenarioStore): HTMLElement {
  const current = store.value[target.field]?.[target.id];
  const action = current === undefined ? "Override" : "Edit";
  const edit = Object.assign(createButton(action, showForm), {ariaLabel: `${action} ${target.label}`});
  const reset = Object.assign(
    createButton("Reset", () => save(undefined)),
    {ariaLabel: `Reset ${target.label}`}
  );
  const message = el("span", {class: "message", role: "alert"});
  const buttons = current === undefined ? [edit] : [edit, reset];
  const element = el("div", {class: "override", "data-override": target.id}, buttons);

  function showProblem(text: string): void {
    message.textContent = text;
    element.append(message);
  }

  function save(value: number | undefined): void {
    const problem = store.trySetEntry(target.field, target.id, value);
    if (problem) showProblem(problem);
  }

  function closeForm(): void {
    element.replaceChildren(...buttons);
    edit.focus();
  }

  function showForm(): void {
    const {id, label, integer, defaultValue} = target;
    const {toShown, toStored, toRange} = getInputUnit(target.unit, getDisplayCurrency(store.value));
    const {unit, min, max} = toRange(target);
    const stored = current ?? defaultValue;
    const input = el("input", {type: "text", inputmode: "decimal", value: formatNumberCell(stored && toShown(stored))});
    const form = el(
      "form",
      {"aria-label": `Override ${label}`},
      el("label", "", defaultValue === undefined ? label : "Your value", " ", input, " ", unit),
      el("button", "primary", "Apply"),
      createButton("Cancel", closeForm),
      el("small", "origin", `ID: ${id}`)
    );

    form.onsubmit = (event) => {
      event.preventDefault();
      const parsed = parseLocalizedNumber(input.value, {
        min,
        max,
        integer,
        unit,
        written: "box",
        requirement: describeOverrideBounds(toRange(target))
      });
      input.ariaInvalid = String("problem" in parsed);
      if ("problem" in parsed) showProblem(`${label} ${parsed.problem}.`);
      else save(toStored(parsed.value, stored));
    };
    form.onkeydown = (event) => {
      if (event.key !== "Escape") return;
      event.stopPropagation(); // The explanation stays open.
      closeForm();
    };

    element.replaceChildren(form);
    input.focus();
    input.select();
  }

  return element;
}
