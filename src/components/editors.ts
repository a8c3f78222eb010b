import {html} from "htl";
import {
  type ClassDraft,
  classLabels,
  type Draft,
  draftProblem,
  freeName,
  fromClassDrafts,
  fromDrafts,
  nextDraft,
  shareProblem,
  toClassDrafts,
  toDrafts,
  withEqualShares
} from "../lib/scenario/drafts.js";
import type {ClusterClass, Region} from "../lib/scenario/field-kinds.js";
import {fields, type Scenario} from "../lib/scenario/fields.js";
import {checkField, commonClasses, parseField, sumOfClasses} from "../lib/scenario/parse.js";
import {scaleClasses} from "../lib/sizing/management.js";
import {formatQuantity} from "../lib/text/format.js";
import type {FieldInput} from "./inputs.js";

interface RowsOptions<Row> {
  /** What a row is, as in "Add region". */
  readonly noun: string;
  readonly most: number;
  /** The columns by their keys; a list of choices in place of a box where it has options. */
  readonly columns: Readonly<Partial<Record<keyof Row, string>>>;
  readonly options?: Readonly<Partial<Record<keyof Row, readonly string[]>>>;
  readonly add: (rows: readonly Row[]) => readonly Row[];
  readonly remove: (rows: readonly Row[]) => readonly Row[];
  /** Uses rows that hold, or says what is wrong with them. */
  readonly use: (rows: readonly Row[]) => string;
}

/** A table to write in. What is typed stays as it is typed; rows that do not hold get a message, and are not used. */
function rowsEditor<Row extends object>({noun, most, columns, options, add, remove, use}: RowsOptions<Row>) {
  const keys = Object.keys(columns) as (keyof Row)[];
  const body = html`<tbody></tbody>`;
  const message = html`<p class="message" role="alert"></p>`;
  const more = html`<button type="button" onclick=${() => write(add(rows))}>Add ${noun}</button>`;
  const head = keys.map((key) => html`<th scope="col">${columns[key]}</th>`);
  const root = html`<div class="rows"><table><thead><tr>${head}<td></td></tr></thead>${body}</table>${more}${message}</div>`;
  let rows: readonly Row[] = [];

  function write(next: readonly Row[]): void {
    load(next);
    report();
    body.querySelector<HTMLElement>("tr:last-child :is(input, select)")?.focus();
  }

  function report(): void {
    const problem = use(rows);
    message.textContent = problem && `${problem} The last valid list is still in use.`;
  }

  function line(row: Row, index: number): HTMLElement {
    const cells = keys.map((key) => {
      const choices = options?.[key]?.map((option) => html`<option selected=${option === row[key]}>${option}</option>`);
      const name = `${columns[key]} for ${noun} ${index + 1}`;
      const box = html<HTMLInputElement>`${choices ? html`<select>${choices}</select>` : html`<input type="text" value=${row[key]}>`}`;
      box.ariaLabel = name;
      box.addEventListener("change", () => {
        rows = rows.with(index, {...row, ...rows[index], [key]: box.value});
        report();
      });
      return html`<td>${box}</td>`;
    });
    const drop = () => write(remove(rows.toSpliced(index, 1)));
    return html`<tr>${cells}<td><button type="button" class="quiet" aria-label=${`Remove ${noun} ${index + 1}`} disabled=${rows.length === 1} onclick=${drop}>×</button></td></tr>`;
  }

  function load(next: readonly Row[]): void {
    rows = next;
    message.textContent = "";
    more.toggleAttribute("disabled", rows.length >= most);
    body.replaceChildren(...rows.map(line));
  }

  return Object.assign(root, {load});
}

/** Regions with their shares of the fleet. A list that is typed or pasted as a name becomes as many regions. */
export function regionsEditor(set: (regions: readonly Region[]) => void): FieldInput {
  const editor = rowsEditor<Draft>({
    noun: "region",
    most: fields.regions.most,
    columns: {name: "Region", percent: "Share (%)", priceRegion: "Price region"},
    add: (rows) => withEqualShares([...rows, {name: freeName("region", rows), percent: ""}]),
    remove: withEqualShares,
    use(rows) {
      const listed = rows.flatMap(({name, percent, priceRegion}) => {
        const row = {percent, ...(priceRegion?.trim() && {priceRegion: priceRegion.trim()})};
        const read = /[,;]|^\d+$/.test(name) ? parseField(fields.regions, name, "box") : undefined;
        const regions = read && "value" in read ? (read.value as readonly Region[]) : [{name}];
        return regions.length > 1 ? regions.map(({name}) => ({name, percent: ""})) : [{name, ...row}];
      });
      const drafts = listed.length > rows.length ? withEqualShares(listed) : listed;
      if (drafts !== listed) editor.load(drafts);
      const problem = shareProblem(drafts);
      if (problem) return problem;
      const checked = checkField(fields.regions, fromDrafts(drafts));
      if ("problem" in checked) return `Regions ${checked.problem}.`;
      set(checked.value as Region[]);
      return "";
    }
  });
  return shownWhenNew(editor, ({regions}) => regions, toDrafts);
}

export function classesEditor(
  set: (change: {classes: readonly ClusterClass[] | undefined; clusters?: number; machines?: number}) => void
): FieldInput {
  let scenario: Scenario | undefined;
  const editor = rowsEditor<ClassDraft>({
    noun: "profile",
    most: fields.classes.most,
    columns: {...classLabels, controlPlaneMachines: "Control plane", machineDeployments: "MDs"},
    add: (rows) => [...rows, nextDraft(rows)],
    remove: (rows) => rows,
    use(rows) {
      const problem = draftProblem(rows);
      if (!problem) set({classes: fromClassDrafts(rows)});
      return problem ?? "";
    }
  });
  const begin = html`<button type="button" onclick=${() => set({classes: scaleClasses(commonClasses, scenario?.clusters ?? 1)})}>Use cluster profiles</button>`;
  const end = html`<button type="button" onclick=${() => set({classes: undefined, ...sumOfClasses(scenario?.classes ?? [])})}>Remove all profiles</button>`;
  const sums = html`<p class="aside"></p>`;
  const table = shownWhenNew(editor, ({classes}) => classes, toClassDrafts);
  const list = html`<div>${table}${sums}${end}</div>`;
  return Object.assign(html`<div>${begin}${list}</div>`, {
    show(next: Scenario) {
      scenario = next;
      const {classes} = next;
      [begin.hidden, list.hidden] = [classes.length > 0, classes.length === 0];
      table.show(next, {});
      const {clusters, machines} = sumOfClasses(classes);
      sums.textContent = `Control plane machines, workers and MachineDeployments (MDs) are per cluster. Total: ${formatQuantity(clusters, "clusters")}, ${formatQuantity(machines, "machines")}.`;
    }
  });
}

/** Loads rows only where they are others than those that were written here last. */
function shownWhenNew<Value, Row>(
  editor: HTMLElement & {load(rows: readonly Row[]): void},
  listOf: (scenario: Scenario) => readonly Value[],
  toRows: (value: readonly Value[]) => readonly Row[]
): FieldInput {
  let shown = "";
  return Object.assign(editor, {
    show(scenario: Scenario) {
      const next = JSON.stringify(listOf(scenario));
      if (next !== shown && !(editor.contains(document.activeElement) && shown)) editor.load(toRows(listOf(scenario)));
      shown = next;
    }
  });
}
