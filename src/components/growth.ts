import {html} from "htl";
import {type GrowthInput, type GrowthKey, growthFields, type growthModes} from "../lib/growth/fields.js";
import {formatGrowth, parseGrowth} from "../lib/growth/input.js";
import {milestonesForm, milestonesTable, readMilestones} from "../lib/growth/milestones-table.js";
import {fieldName} from "../lib/scenario/field-kinds.js";
import {messageOf} from "../lib/text/parse.js";
import {fileButton, readBytes, TABLE_FILES} from "./files.js";
import {typedBox} from "./inputs.js";
import {setParameters} from "./kept.js";

/** What is asked for each way to grow; the rest holds for all of them. */
const ofMode: Readonly<Record<(typeof growthModes)[number], readonly GrowthKey[]>> = {
  compound: ["clustersPercent", "machinesPercent", "per"],
  linear: ["clustersNumber", "machinesNumber", "per"],
  milestones: []
};
const ofAll: readonly GrowthKey[] = ["start", "horizon", "leadMonths", "leadDays", "step"];

/** How a fleet grows that has no number and day of its own, as an input for `view`; the address keeps it. */
export function growthInput(): HTMLElement & {value: GrowthInput} {
  let value = parseGrowth(location.search).input;
  const place = html`<div class="row"></div>`;
  const root = html<
    HTMLElement & {value: GrowthInput}
  >`<div class="growth">${place}${milestonesBox(value, (milestones) => set({milestones}))}</div>`;

  function set(changes: {readonly [Key in GrowthKey]?: unknown}): void {
    const kept = Object.entries({...value, ...changes}).filter(([, field]) => field !== undefined);
    value = Object.fromEntries(kept) as GrowthInput;
    setParameters("g.", formatGrowth(value));
    show();
    root.dispatchEvent(new Event("input", {bubbles: true}));
  }

  function inputOf(key: GrowthKey): HTMLElement {
    const field = growthFields[key];
    if (field.type === "milestones") return html`<span></span>`;
    const now = value[key] ?? field.default;
    if (field.type === "choice") {
      const options = field.options.map((option) => {
        const words: Readonly<Record<string, string>> = "words" in field ? field.words : {};
        return html`<option value=${option} selected=${option === now}>${words[option] ?? option}</option>`;
      });
      return html`<label>${field.label} <select onchange=${(event: Event) => set({[key]: (event.target as HTMLSelectElement).value})}>${options}</select></label>`;
    }
    const {control, message, write} = typedBox(field, (next) => set({[key]: next}));
    write(String(now), value[key] !== undefined);
    return html`<label title=${field.help}>${fieldName(field)} ${control}${message}</label>`;
  }

  function show(): void {
    const {mode = growthFields.mode.default} = value;
    place.replaceChildren(...(["mode", ...ofMode[mode], ...ofAll] as const).map(inputOf));
    root.classList.toggle("by-milestones", mode === "milestones");
  }

  show();
  return Object.defineProperty(root, "value", {get: () => value});
}

/** A table of milestones, typed, pasted or from a file; what does not hold stays there and is not used. */
function milestonesBox({milestones = []}: GrowthInput, use: (milestones: unknown) => void): HTMLElement {
  const {label, help} = growthFields.milestones;
  const said = html`<p class="message" role="alert"></p>`;
  const box = html<HTMLTextAreaElement>`<textarea rows="5" spellcheck="false" placeholder="2027-06-01, 400, 8000" aria-label=${label}>${milestones.length ? milestonesTable(milestones) : ""}</textarea>`;
  const read = (notes: readonly string[]) => {
    const found = readMilestones(box.value);
    if ("problem" in found) {
      said.textContent = `${label}, ${found.problem}. The last valid table stays in use.`;
      return;
    }
    const all = [...notes, ...(found.notes ?? [])];
    said.textContent = all.length ? `${label}: ${all.join("; ")}.` : "";
    use(found.milestones);
  };
  box.addEventListener("change", () => read([]));
  const open = async (chosen: File) => {
    try {
      const {fileTable} = await import("../lib/text/table-file.js");
      const {text, notes} = await fileTable(await readBytes(chosen), milestonesForm);
      box.value = text;
      read(notes);
    } catch (error) {
      said.textContent = `${chosen.name}: ${messageOf(error)}. Nothing has changed.`;
    }
  };
  return html`<div class="milestones"><p class="aside">${help}</p>${box}${said}${fileButton("Open a spreadsheet or CSV file", "Milestones file", open, TABLE_FILES)}</div>`;
}
