import {html} from "htl";
import {type Field, fieldId, fieldName, specialValueOf} from "../lib/scenario/field-kinds.js";
import {expectation, parseField} from "../lib/scenario/parse.js";
import {
  formatWorkload,
  parseWorkload,
  type WorkloadInput,
  type WorkloadKey,
  workloadFields,
  workloadKeys
} from "../lib/workload/fields.js";
import {setParameters} from "./kept.js";

/** What is set of one workload cluster, as an input for `view`. The address keeps it beside the scenario. */
export function workloadInput(): HTMLElement & {value: WorkloadInput} {
  const opened = parseWorkload(location.search);
  const size = workloadKeys.filter((key) => workloadFields[key].group === "cluster");
  const [boxes, more] = [size, workloadKeys.filter((key) => !size.includes(key))].map((keys) => keys.map(boxOf));
  const problems = opened.problems.map((problem) => html`<p role="alert">${problem}.</p>`);
  const root = Object.assign(
    html`<div><div class="fields">${boxes}</div>
    <details><summary>Advanced settings</summary><div class="fields">${more}</div></details>${problems}</div>`,
    {value: opened.input}
  );

  function boxOf(key: WorkloadKey): HTMLElement {
    const field: Field = workloadFields[key];
    const set = opened.input[key];
    const message = html`<small class="message" role="alert"></small>`;
    const id = fieldId(field);
    const control = html<HTMLInputElement>`<input id=${id} type=${field.type === "switch" ? "checkbox" : "text"} title=${field.help}>`;
    if (field.type === "switch") control.checked = Boolean(set);
    else {
      control.value = set === undefined ? "" : String(set);
      control.placeholder = field.type === "number" ? (specialValueOf(field) ?? String(field.default)) : "";
    }
    control.addEventListener("input", (event) => event.stopPropagation());
    control.addEventListener("change", () => {
      const text = field.type === "switch" ? String(control.checked) : control.value;
      const read = text.trim() === "" ? {value: undefined} : parseField(field, text, "box");
      message.textContent = "problem" in read ? `${field.label} ${read.problem || expectation(field)}.` : "";
      control.ariaInvalid = String("problem" in read);
      if ("value" in read) put({...root.value, [key]: read.value});
    });
    return html`<div class="field"><label for=${id}>${fieldName(field)}</label>${control}${message}</div>`;
  }

  function put(next: Readonly<Record<string, unknown>>): void {
    root.value = Object.fromEntries(Object.entries(next).filter(([, value]) => value !== undefined)) as WorkloadInput;
    setParameters("w.", formatWorkload(root.value));
    root.dispatchEvent(new Event("input", {bubbles: true}));
  }

  return root;
}
