import {bisectLeft} from "d3-array";
import {html} from "htl";
import {type Field, fieldId, fieldName, type NumberField} from "../lib/scenario/field-kinds.js";
import {type FieldKey, fields, type Scenario, type ScenarioInput} from "../lib/scenario/fields.js";
import {optionText, typedText} from "../lib/scenario/link.js";
import {expectation, parseField} from "../lib/scenario/parse.js";
import {versionsOf} from "../lib/scenario/scenario.js";
import {platformIdOf} from "../lib/sizing/platform.js";
import {formatQuantity} from "../lib/text/format.js";

/** The input of one field. It tells what somebody sets; undefined is the field's default. */
export interface FieldInput extends HTMLElement {
  /** Shows a scenario: what is set, and what follows from the rest. */
  show(scenario: Scenario, input: ScenarioInput): void;
}

type Set = (value: unknown) => void;

/** An input for any field of the table of fields but regions and classes, with its label and its help. */
export function fieldInput(key: FieldKey, set: Set): FieldInput {
  const field: Field = fields[key];
  const {control, message, show} = controlOf(key, field, set);
  control.id = fieldId(field);
  control.setAttribute("aria-describedby", `${control.id}-help`);
  const help = html`<small class="visually-hidden" id=${`${control.id}-help`}>${field.help}</small>`;
  const root = html`<div class="field" title=${field.help}><label for=${control.id}>${fieldName(field)}</label>${control}${help}${message}</div>`;
  return Object.assign(root, {show});
}

function controlOf(key: FieldKey, field: Field, set: Set) {
  if (field.type === "switch") return switchControl(key, set);
  if (field.type === "choice" || key === "providerVersion") return choiceControl(key, set);
  return typedControl(key, set);
}

function switchControl(key: FieldKey, set: Set) {
  const control = html<HTMLInputElement>`<input type="checkbox" onchange=${() => set(control.checked)}>`;
  const show = (scenario: Scenario) => {
    control.checked = Boolean(scenario[key]);
  };
  return {control, message: "", show};
}

/** A list of choices, of which "auto" says what it comes to. */
export function choiceControl(key: FieldKey, set: Set) {
  const control = html<HTMLSelectElement>`<select onchange=${() => set(control.value)}></select>`;
  let shown = "";
  const show = (scenario: Scenario, input: ScenarioInput) => {
    const options = optionsOf(key, scenario, input);
    const next = JSON.stringify(options);
    if (next !== shown)
      control.replaceChildren(...options.map(([value, text]) => html`<option value=${value}>${text}</option>`));
    shown = next;
    control.value = String(input[key] ?? fields[key].default);
  };
  return {control, message: "", show};
}

function optionsOf(key: FieldKey, scenario: Scenario, input: ScenarioInput): (readonly [string, string])[] {
  const field: Field = fields[key];
  if (field.type !== "choice")
    return versionsOf(scenario.provider, input.capiVersion ?? "auto").map((version) => [version, version]);
  const resolved = String(key === "platform" ? platformIdOf(scenario) : scenario[key]);
  return field.options.map((option) => [
    option,
    option === "auto" && resolved !== "auto" ? `${optionText(field, resolved)} (auto)` : optionText(field, option)
  ]);
}

/** As long as this without a key, somebody who types is thinking, or done. */
const TYPING_REST_MS = 500;

/**
 * A box that takes what a link takes, in the way people write numbers. What is typed counts when the typing rests or the box is
 * left, nothing at all is the default, and what does not hold stays there with a message while the value of before counts.
 */
export function typedBox(field: Field, set: Set, read = (text: string) => parseField(field, text, "box")) {
  const word = ["auto", "none"].find((word) => word === field.default);
  const control = html<HTMLInputElement>`<input type="text" autocomplete="off" inputmode=${isCount(field) ? "numeric" : false} placeholder=${field.type === "date" && word !== "auto" ? "2028-12" : (word ?? "none")}>`;
  const message = html`<small class="message" role="alert"></small>`;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isTyping = false;
  let before = "";

  function take(isDone: boolean): void {
    clearTimeout(timer);
    const text = control.value;
    const checked = text.trim() === "" ? {value: undefined} : read(text);
    if (!isDone && ("problem" in checked || text.trim() === "" || /[.,:]\s*$/.test(text))) return; // more may follow
    isTyping = !isDone;
    const nearest = "problem" in checked ? checked.nearest : undefined;
    control.ariaInvalid = String("problem" in checked && nearest === undefined);
    if ("value" in checked) set(checked.value);
    else if (nearest !== undefined) set(nearest);
    message.textContent = "problem" in checked ? sentence(field, checked.problem, nearest) : "";
  }

  control.addEventListener("input", () => {
    isTyping = true;
    clearTimeout(timer);
    timer = setTimeout(take, TYPING_REST_MS, false);
  });
  control.addEventListener("change", () => take(true));

  /** Shows a value; a default that is a word leaves the box empty. */
  const write = (text: string, isSet: boolean) => {
    if (isTyping || (control.ariaInvalid === "true" && text === before)) return; // never under the fingers of somebody who types
    before = text;
    control.ariaInvalid = "false";
    message.textContent = "";
    control.value = text === word && !isSet ? "" : text;
  };
  return {control, message, write};
}

export function typedControl(key: FieldKey, set: Set) {
  const {control, message, write} = typedBox(fields[key], set);
  const show = (scenario: Scenario, input: ScenarioInput) => write(typedText(key, scenario), input[key] !== undefined);
  return {control, message, show};
}

const isCount = (field: Field) => field.type === "number" && field.whole && field.min >= 0;

function sentence(field: Field, problem: string, nearest?: number): string {
  return `${field.label} ${problem || expectation(field)}${nearest === undefined ? "" : `. Using ${nearest} instead`}.`;
}

/** A slider over decades for a field of numbers, which stops at round ones: 300, 320 and 340, not 307. */
export function slider(key: "clusters" | "machines", set: (value: number) => void): FieldInput {
  const field: NumberField = fields[key];
  const stops = roundNumbers(field.min, field.max);
  const range = html<HTMLInputElement>`<input type="range" min="0" max=${stops.length - 1} aria-label=${fieldName(field)} aria-description=${field.help}>`;
  range.addEventListener("input", () => set(stops[range.valueAsNumber] ?? field.min));
  const show = (scenario: Scenario) => {
    range.valueAsNumber = bisectLeft(stops, scenario[key]);
    range.disabled = scenario.classes.length > 0; // the fleet is their sum
    range.setAttribute("aria-valuetext", formatQuantity(scenario[key], field.unit));
  };
  return Object.assign(range, {show});
}

function roundNumbers(min: number, max: number): number[] {
  const stops = [min];
  for (let at = min; at < max; stops.push(at)) {
    const decade = 10 ** Math.floor(Math.log10(at));
    const lead = at / decade;
    const step = Math.max(1, decade * (lead < 2 ? 0.1 : lead < 5 ? 0.2 : 0.5));
    at = Math.min(max, Math.floor(at / step + 1) * step);
  }
  return stops;
}
