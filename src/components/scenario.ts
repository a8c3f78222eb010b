import {html} from "htl";
import type {Catalog} from "../lib/catalog/tables.js";
import {formatComparison, parseComparison} from "../lib/compare/link.js";
import {addMonths, firstOfNextMonth} from "../lib/growth/dates.js";
import {fieldId} from "../lib/scenario/field-kinds.js";
import {type FieldKey, fields, fieldsOf, groups, type ScenarioInput} from "../lib/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../lib/scenario/file.js";
import {
  type FromLink,
  formatLink,
  pageParametersOf,
  parseLink,
  parseStoredLink,
  shownValue,
  withPageParameters
} from "../lib/scenario/link.js";
import {
  changedFields,
  completeScenario,
  type Preset,
  presets,
  scenarioProblem,
  withoutOverriddenFields
} from "../lib/scenario/scenario.js";
import {formatCount} from "../lib/text/format.js";
import {messageOf} from "../lib/text/parse.js";
import {barInput, type Changes, inBar} from "./bar.js";
import {classesEditor, regionsEditor} from "./editors.js";
import {copy, fileButton, fileName, readText, save} from "./files.js";
import {growthInput} from "./growth.js";
import {type FieldInput, fieldInput} from "./inputs.js";
import {withListFile} from "./lists.js";
import {remember, remembered, saveScenario} from "./storage.js";

type ScenarioElement = HTMLElement & {value: ScenarioInput};

const REST_MS = 400;
const SPOKEN_MS = 600;
const MOST_UNDONE = 200;

interface Page {
  replace(input: Changes, said: string): void;
  load(opened: FromLink, said: string): void;
  whenSettled(then: () => void): void;
  edit(key: FieldKey): void;
  readonly element: ScenarioElement;
}

let page: Page | undefined;

/** Changes the scenario of the page, as its own inputs do. What is said comes with a button that takes it back. */
export function change(changes: Changes, said = ""): void {
  page?.replace({...page.element.value, ...changes}, said);
}

/** Opens the input of a field; false on pages without a scenario. */
export function editField(key: FieldKey): boolean {
  page?.edit(key);
  return page !== undefined;
}

/**
 * The same value once the scenario rests: `const still = debounced(input)`. What takes longer than a step of a slider may goes by
 * it, and keeps what it shows until then.
 */
export const debounced = <Value>(value: Value): Promise<Value> =>
  new Promise((resolve) => page?.whenSettled(() => resolve(value)));

/** A button that brings back what this browser was last used for, where the page was opened without a scenario. */
export function lastPlan(catalog: Catalog): HTMLElement | string {
  const last = remembered("last");
  if (location.search || !last) return "";
  const opened = parseStoredLink(last, catalog);
  const {name, clusters} = completeScenario(opened.input, catalog);
  return html`<button type="button" onclick=${() => page?.load(opened, "Restored your last plan.")}>Restore your last plan: ${name || formatCount(clusters, "clusters")}</button>`;
}

export function changeButton(text: string, changes: Changes, said = ""): HTMLElement {
  return html`<button type="button" onclick=${() => change(changes, said)}>${text}</button>`;
}

/**
 * The scenario of a page, as an input for `view`: its value is what somebody has set. The address keeps it, and every field of
 * the table of fields has its input here. A page has one.
 */
export function scenarioInput(catalog: Catalog): ScenarioElement {
  const opened = openAddress(catalog);
  let value = opened.input;
  const inputs: FieldInput[] = [];
  const input = <Input extends FieldInput>(made: Input) => {
    inputs.push(made);
    return made;
  };
  const set = (changes: Changes) => replace({...value, ...changes});

  const changed = html`<ul class="changes" aria-label="Changed settings"></ul>`;
  const more = html`<button type="button" aria-expanded="false" onclick=${() => open(Boolean(drawer.hidden))}>Settings</button>`;
  const said = html`<p class="toast" role="status"></p>`;
  const spoken = html`<p class="visually-hidden" role="status"></p>`;
  const opening = html`<div class="link-message" role="alert"></div>`;
  const link = html`<p class="permalink print-only"></p>`;
  const say = (text: string, undoable = false) => said.replaceChildren(text, undoable ? undoButton() : "");
  const end = html`<span class="end">${more}${button("Share", shareLink)}</span>`;
  const bar = input(barInput(set, () => edit("regions"), end));

  const fieldsets = html`<div class="groups"></div>`; // filled when they are first seen: no answer waits for them
  const fieldset = (group: (typeof groups)[number]) => {
    const keys = fieldsOf(group).filter((key) => !inBar.includes(key));
    return html`<fieldset><legend>${group}</legend>${keys.map((key) => input(inputOf(key)))}</fieldset>`;
  };
  const starts = [...presets, exampleOnAws()].map(({label, input: preset}) =>
    button(label, () => replace(startedFrom(preset), `Applied preset: ${label}.`))
  );
  const drawer = html`<div class="drawer" hidden>
    <div class="row">${undoButton()}${button("Save to file", saveFile)}${fileButton("Open file", "Scenario file", openFile)}
      ${button("Save for comparison", () => say(keepScenario()))}${button("Reset all", () => replace({}, "All settings were reset."))}</div>
    <fieldset class="row"><legend>Presets</legend>${starts}</fieldset>${changed}${fieldsets}</div>`;
  const root = html<ScenarioElement>`<section class="scenario" aria-label="Scenario">${bar}${drawer}${opening}${link}${said}${spoken}</section>`;

  function inputOf(key: FieldKey): FieldInput {
    if (key === "regions") return regionsEditor((regions) => set({regions}));
    if (key === "classes") return withListFile(key, "Import cluster list", classesEditor(set), set);
    if (fields[key].group === "Growth") return growthInput(key, set);
    const plain = fieldInput(key, (next) => set({[key]: next}));
    return key === "ownHosts" ? withListFile(key, "Import host list", plain, set) : plain;
  }

  const [past, future]: [ScenarioInput[], ScenarioInput[]] = [[], []];
  let settled = value;
  const waiting: (() => void)[] = [];
  const whenSettled = (then: () => void) => {
    waiting.push(then);
    if (settled === value) goOn();
  };
  const goOn = () => {
    for (const then of waiting.splice(0)) then();
  };
  let resting: ReturnType<typeof setTimeout> | undefined;
  let speaking: ReturnType<typeof setTimeout> | undefined;

  /** Puts another scenario in place; with words it is a step of its own, which they offer to take back. */
  function replace(next: Changes, words = ""): void {
    if (words) rest();
    const kept = Object.entries(next).filter(([, field]) => field !== undefined);
    const known = withoutOverriddenFields(Object.fromEntries(kept) as ScenarioInput);
    const problem = scenarioProblem(known);
    if (problem?.field === "machines" && next.machines === value.machines) {
      replace({...next, machines: undefined}, words);
      return;
    }
    if (problem) {
      say(`${fields[problem.field].label} ${problem.message}.`);
      return;
    }
    value = known;
    show();
    say(words, Boolean(words));
    root.dispatchEvent(new Event("input", {bubbles: true}));
    if (words) rest();
  }

  function show(): void {
    const scenario = completeScenario(value, catalog);
    for (const each of inputs) each.show(scenario, value);
    clearTimeout(resting);
    resting = setTimeout(rest, REST_MS);
  }

  /** What follows once the inputs rest: a step to undo, the address, and what the browser remembers. */
  function rest(): void {
    clearTimeout(resting);
    if (settled !== value) {
      past.push(settled);
      past.splice(0, past.length - MOST_UNDONE);
      future.length = 0;
      settled = value;
      remember("last", formatLink(value, catalog) || undefined);
    }
    const query = withPageParameters(formatLink(value, catalog), pageParametersOf(location.search));
    if (query !== location.search) history.replaceState(null, "", location.pathname + query + location.hash);
    link.textContent = `${new Date().toLocaleDateString("en-US", {dateStyle: "long"})} · ${location.href}`;
    showChanges();
    goOn();
  }

  /** Screen readers hear the answer once it stays, not at every step. */
  new MutationObserver(() => {
    clearTimeout(speaking);
    speaking = setTimeout(() => {
      const answer = document.querySelector("h1")?.textContent ?? "";
      if (spoken.textContent !== answer) spoken.textContent = answer;
    }, SPOKEN_MS);
  }).observe(document.body, {childList: true, subtree: true, characterData: true});

  function go(from: ScenarioInput[], to: ScenarioInput[]): void {
    rest();
    const next = from.pop();
    if (!next) return;
    to.push(value);
    value = next;
    settled = next;
    show();
    say("");
    root.dispatchEvent(new Event("input", {bubbles: true}));
  }

  function undoButton(): HTMLElement {
    return html`<button type="button" title="Undo (Ctrl+Z)" onclick=${() => go(past, future)}>Undo</button>`;
  }

  function showChanges(): void {
    const set = changedFields(value, catalog);
    const keys = Object.keys(set) as FieldKey[];
    more.textContent = keys.length ? `Settings · ${keys.length}` : "Settings";
    changed.replaceChildren(
      ...keys.map((key) => {
        const {label} = fields[key];
        const back = () => replace({...value, [key]: undefined}, `Reset to default: ${label}.`);
        return html`<li>${label}: <b>${shownValue(key, set)}</b> <button type="button" class="quiet" aria-label=${`Reset ${label}`} onclick=${back}>×</button></li>`;
      })
    );
  }

  function open(isOpen: boolean): void {
    if (isOpen && !fieldsets.childElementCount) {
      fieldsets.append(...groups.map(fieldset));
      show();
    }
    drawer.hidden = !isOpen;
    more.ariaExpanded = String(isOpen);
  }

  function edit(key: FieldKey): void {
    const isInBar = inBar.includes(key);
    if (isInBar) bar.querySelector<HTMLElement>(".short-form [aria-expanded=false]")?.click();
    open(!isInBar);
    const id = fieldId(fields[key === "growthPercent" ? "to" : key]);
    root.querySelector<HTMLElement>(key === "regions" ? ".rows input" : `#${id}`)?.focus();
  }

  async function shareLink(): Promise<void> {
    rest();
    say(await copy(location.href, "Link"));
  }

  function saveFile(): void {
    const name = fileName("scenario", completeScenario(value, catalog), "json");
    save(name, formatScenarioFile(changedFields(value, catalog)), "application/json");
    say(`Saved as ${name}.`);
  }

  function keepScenario(): string {
    try {
      return `Saved as "${saveScenario(value, catalog)}". Compare it on the Decision memo page.`;
    } catch (error) {
      return `Could not save: ${messageOf(error)}.`;
    }
  }

  async function openFile(chosen: File): Promise<void> {
    try {
      load({...parseScenarioFile(await readText(chosen), catalog), problems: []}, `Opened ${chosen.name}.`);
    } catch (error) {
      say(`${chosen.name}: ${messageOf(error)}. No settings were changed.`);
    }
  }

  function load(next: FromLink, words: string): void {
    replace(next.input, words);
    report(next);
  }

  /** What could not be used of what was opened, and what else it may mean. */
  function report({problems, readings = []}: FromLink): void {
    const offers = readings.map(({input, note, take}) => {
      const taken = () => load({input, problems}, "Plan updated.");
      return html`<p>${note}. ${button(take, taken)}</p>`;
    });
    opening.replaceChildren(...problems.map((problem) => html`<p>${problem}.</p>`), ...offers);
  }

  addEventListener("keydown", (event) => {
    const {key, target} = event;
    if (key === "Escape" && !drawer.hidden) {
      open(false);
      more.focus();
    }
    const isText =
      target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && target.type === "text");
    if (!(event.ctrlKey || event.metaKey) || !/^[zy]$/i.test(key) || isText) return;
    event.preventDefault();
    if (event.shiftKey || key === "y") go(future, past);
    else go(past, future);
  });
  document.addEventListener("pointerdown", ({target}) => {
    if (target instanceof Node && !root.contains(target)) open(false);
  });
  addEventListener("pagehide", rest);
  document.addEventListener("click", rest, {capture: true}); // a link takes along what was set just before
  addEventListener("popstate", () => replace(parseLink(location.search, catalog).input));

  show();
  report(opened);
  Object.defineProperty(root, "value", {get: () => value, set: (next: ScenarioInput) => replace(next)});
  page = {replace, load, edit, whenSettled, element: root};
  return root;
}

/** A link of several plans opens the one that it recommends, with the others beside it on the page that decides. */
function openAddress(catalog: Catalog): FromLink {
  const {comparison, problems, readings} = parseComparison(location.search, catalog);
  if (!comparison.scenarios.length) return parseLink(location.search, catalog);
  const {scenarios, pick = 0, reason} = comparison;
  const others = formatComparison({scenarios: scenarios.toSpliced(pick, 1), reason: ""}, catalog);
  const parameters = [
    reason && `d.reason=${encodeURIComponent(reason)}`,
    others && `d.with=${encodeURIComponent(others)}`
  ];
  const query = withPageParameters(formatLink(scenarios[pick] ?? {}, catalog), parameters.filter(Boolean).join("&"));
  history.replaceState(null, "", location.pathname + query + location.hash);
  return {...parseLink(query, catalog), problems, readings: readings[pick] ?? []};
}

/** A preset changes the fleet that it names, and keeps prices, regions and everything else that was set. */
function startedFrom(preset: ScenarioInput): ScenarioInput {
  const {clusters: _, machines: __, classes: ___, ...kept} = page?.element.value ?? {};
  return {...kept, ...preset};
}

function exampleOnAws(): Pick<Preset, "label" | "input"> {
  const regions = Object.entries({"us-east-1": 0.6, "eu-west-1": 0.4}).map(([name, share]) => ({
    name,
    share,
    priceRegion: name
  }));
  const by = addMonths(firstOfNextMonth(new Date().toISOString().slice(0, 10)), 24);
  return {label: "AWS example", input: {clusters: 300, provider: "aws", priceBook: "auto", to: 600, by, regions}};
}

function button(text: string, act: () => void): HTMLElement {
  return html`<button type="button" onclick=${act}>${text}</button>`;
}
