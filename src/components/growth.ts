import {html} from "htl";
import {fieldId, type Milestone} from "../lib/scenario/field-kinds.js";
import {type FieldKey, fields, type Scenario, type ScenarioInput} from "../lib/scenario/fields.js";
import {fieldsOfMode, isOfMode} from "../lib/scenario/growth-fields.js";
import {milestonesTable} from "../lib/scenario/milestones.js";
import {type FieldInput, fieldInput} from "./inputs.js";
import {withListFile} from "./lists.js";
import type {Changes} from "./scenario/store.js";

/** A field of growth, shown where the mode goes by it. What is entered takes the place of the bar's number or rate. */
export function growthInput(key: FieldKey, set: (changes: Changes) => void): FieldInput {
  const isInstead = ["mode", "clustersPercent", "clustersNumber", "per", "milestones"].includes(key);
  const use = (next: unknown) => set({...(isInstead && {to: undefined, growthPercent: undefined}), [key]: next});
  const input = key === "milestones" ? milestonesInput(use) : fieldInput(key, use);
  return Object.assign(html`<div>${input}</div>`, {
    show(this: HTMLElement, scenario: Scenario, given: ScenarioInput) {
      this.hidden = isOfMode(key) && !fieldsOfMode[scenario.mode].includes(key);
      input.show(scenario, given);
    }
  });
}

/** A table of milestones, typed, pasted or from a file; what does not hold stays there and is not used. */
function milestonesInput(use: (milestones: readonly Milestone[]) => void): FieldInput {
  const {label, help} = fields.milestones;
  const said = html`<p class="message" role="alert"></p>`;
  const box = html<HTMLTextAreaElement>`<textarea id=${fieldId({label})} rows="5" spellcheck="false" placeholder="2027-06-01, 400, 8000" aria-label=${label}></textarea>`;
  let shown = "";
  box.addEventListener("change", async () => {
    const found = (await import("../lib/scenario/milestones-table.js")).readMilestones(box.value);
    if ("problem" in found) said.textContent = `${label}, ${found.problem}. The last valid table is still in use.`;
    else {
      use(found.milestones);
      said.textContent = found.notes ? `${label}: ${found.notes.join("; ")}.` : "";
    }
  });
  const show = ({milestones}: Scenario) => {
    const table = milestones.length ? milestonesTable(milestones) : "";
    if (table !== shown) [box.value, said.textContent] = [table, ""];
    shown = table;
  };
  const typed = Object.assign(html`<div class="milestones"><p class="aside">${help}</p>${box}${said}</div>`, {show});
  return withListFile("milestones", "Open a spreadsheet or CSV file", typed, (read) => use(read.milestones ?? []));
}
