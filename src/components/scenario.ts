// Connects a page to its scenario: assembles the inputs, and lets cells read and change what the user has set.

import {Generators} from "observablehq:stdlib";
import {listScenarioSettingsForPrintout} from "../lib/analyses/compare/assumptions.js";
import {priceBookLabels} from "../lib/inputs/catalog/price-books.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {EARLIER_RELEASE_NOTICE} from "../lib/inputs/scenario/earlier-release.js";
import type {FieldKey, ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {formatScenarioQuery, type ParsedScenarioQuery} from "../lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../lib/inputs/scenario/scale-tiers.js";
import {completeScenario, resolvePriceBookId} from "../lib/inputs/scenario/scenario.js";
import {renderAssumptionList} from "./assumptions.js";
import {createButton, dimStaleResultElements, el} from "./dom.js";
import {enableOverrideEditingInFormulaPanel} from "./explain.js";
import {clearLoadFailure, reportLoadFailure} from "./load-failure.js";
import {createScenarioInputBar} from "./scenario/bar.js";
import {createChangesFromBaselineBar} from "./scenario/baseline-strip.js";
import {createSettingsDrawer} from "./scenario/drawer.js";
import {createFileMenu, createShareButton} from "./scenario/file-menu.js";
import {fetchPriceBook, loadCatalogWithPrices} from "./state/prices.js";
import {writeBrowserStorage} from "./state/storage.js";
import {type ScenarioChanges, ScenarioStore} from "./state/store.js";
import {getTodayIsoDate} from "./state/today.js";
import {formatShareUrl, isServedLocally, readScenarioFromUrl, writeScenarioToUrl} from "./state/url.js";
import {onBeforeUrlChange} from "./state/url-parameters.js";

export type {ScenarioChanges};

interface Page {
  readonly store: ScenarioStore;
  readonly edit: (key: FieldKey) => void;
}

let page: Page | undefined;
let announcePage: (page: Page) => void;
const pageReady = new Promise<Page>((resolve) => {
  announcePage = resolve;
});

/**
 * Creates the scenario input bar as an Observable input, whose value holds only the settings that the user has set.
 * Call it once per page.
 *
 * @param fallback the scenario to use if the URL has no query
 */
export function createScenarioInput(
  catalog: Catalog,
  fallback = initialExampleScenario
): HTMLElement & {value: ScenarioInput} {
  const opened = readScenarioFromUrl(catalog, fallback);
  // The prices download while the bar is built. If that fails, the plan's cell reports the error.
  fetchPriceBook(resolvePriceBookId(opened.input)).catch(() => {});

  const store = new ScenarioStore(catalog, opened.input, opened.baseline);
  const drawer = createSettingsDrawer(store);
  const linkProblems = el("div", {class: "link-message", role: "alert"});
  const root = el(
    "section",
    {class: "scenario", "aria-label": "Scenario"},
    createScenarioInputBar(store, drawer.edit, drawer.toggle),
    createChangesFromBaselineBar(store),
    linkProblems
  );

  function load(next: ParsedScenarioQuery, message: string): void {
    store.replace(next.input, message);
    store.setBaseline(store.value);
    report(next);
  }

  /**
   * Shows the errors found in a share link or scenario file. If the link or file can be parsed in several ways, it also
   * shows a button to load each alternative.
   */
  function report({problems, readings = []}: ParsedScenarioQuery): void {
    const offers = readings.map(({input, note, buttonLabel}) => {
      const accept = createButton(buttonLabel, () => load({input, problems}, "Plan updated."));
      return el("p", "", `${note}. `, accept);
    });
    linkProblems.replaceChildren(...problems.map((problem) => el("p", "", `${problem}.`)), ...offers);
    document.documentElement.classList.toggle("has-link-message", linkProblems.hasChildNodes());
  }

  store.on("change", async () => {
    const {value} = store;
    dimStaleResultElements();
    clearLoadFailure();

    // The cells see a change only once its prices have loaded, so a failed download leaves the last plan on screen.
    try {
      await loadCatalogWithPrices(catalog, value);
    } catch (error) {
      const subject = `The ${priceBookLabels[resolvePriceBookId(value)]} prices`;
      if (value === store.value && reportLoadFailure(error, subject)) return;
    }
    if (value === store.value) root.dispatchEvent(new Event("input", {bubbles: true}));
  });
  root.addEventListener("input", (event) => event.target !== root && event.stopImmediatePropagation());
  syncStoreWithUrl(store, fallback);
  listenForUndo(store);
  enableOverrideEditingInFormulaPanel(store);
  report(opened);
  checkSimulationParameters(catalog, opened.input).then((problems) => {
    if (problems.length) report({...opened, problems: [...opened.problems, ...problems]});
  });

  document.querySelector(".site .tools")?.append(createFileMenu(store, load), createShareButton(store));
  document.querySelector("main")?.classList.add("has-scenario");
  document.querySelector("main")?.after(drawer.element);
  document
    .querySelector("main")
    ?.append(createToast(store), createHeadingAnnouncer(), createPrintedInputs(store), createPrintedLink(store));

  if (opened.earlierRelease) {
    store.notify(EARLIER_RELEASE_NOTICE);
    // Updating the URL keeps the next page from repeating the notice. It would also drop what could not be read.
    if (!linkProblems.hasChildNodes()) writeScenarioToUrl(store);
  }

  import("./pools/pool-alert.js").then(({createPoolAlert}) =>
    document.querySelector("main .title, main h1")?.before(createPoolAlert(store))
  );

  page = {store, edit: drawer.edit};
  announcePage(page);
  return Object.defineProperty(root, "value", {get: () => store.value}) as typeof root & {value: ScenarioInput};
}

/** Applies changes to the page's scenario. If there is a message, it is shown with an Undo button. */
export function changeScenario(changes: ScenarioChanges, message = ""): void {
  page?.store.set(changes, message);
}

/** Replaces the whole scenario, and makes it the baseline. */
export function replaceScenarioAndResetBaseline(input: ScenarioChanges, message: string): void {
  page?.store.replace(input, message);
  page?.store.setBaseline(page.store.value);
}

/** Creates a button that applies changes to the page's scenario. */
export function createScenarioChangeButton(text: string, changes: ScenarioChanges, message = ""): HTMLButtonElement {
  return createButton(text, () => changeScenario(changes, message));
}

/** Returns whether `input` is the scenario that the page currently holds. */
export function isCurrentScenario(input: ScenarioInput): boolean {
  return input === page?.store.value;
}

/** Returns whether the scenario has stopped changing. It is false during a slider drag. */
export function isScenarioSettled(): boolean {
  return page?.store.isSettled ?? true;
}

/** Resolves to the page's scenario store once the input bar has been created. */
export async function getScenarioStore(): Promise<ScenarioStore> {
  return (await pageReady).store;
}

/** Opens the editor for a scenario field. Returns false if the page has no scenario input bar. */
export function openFieldEditor(key: FieldKey): boolean {
  page?.edit(key);
  return page !== undefined;
}

/**
 * Resolves to `value` once the scenario has stopped changing. Use it to debounce Observable cells that are too slow to
 * run on every frame, and wrap their output in `dimElementWhenStale()` to dim it while they wait.
 */
export async function waitUntilScenarioSettles<Value>(value: Value): Promise<Value> {
  const {store} = await pageReady;
  if (store.isSettled) return value;
  return new Promise((resolve) => {
    const stop = store.on("settle", () => {
      stop();
      resolve(value);
    });
  });
}

/**
 * Turns scenario events into an async generator for an Observable cell. `subscribe` runs once the page's inputs exist.
 * It should add listeners to the store, and call `notify` with each value to yield.
 */
export function createGeneratorFromScenarioStore<Value>(
  subscribe: (store: ScenarioStore, notify: (value: Value) => void) => void
): AsyncGenerator<Value> {
  return Generators.observe((notify) => {
    pageReady.then(({store}) => subscribe(store, notify));
    return () => {};
  });
}

/** Lists the problems in the URL's `u.*` parameters. The simulation code loads only if there are such parameters. */
async function checkSimulationParameters(tables: Catalog, input: ScenarioInput): Promise<string[]> {
  const query = location.search;
  if (!/[?&]u\./.test(query)) return [];

  const {listSimulationQueryProblems} = await import("../lib/analyses/risk/link.js");
  return listSimulationQueryProblems(query, input, await loadCatalogWithPrices(tables, input));
}

function syncStoreWithUrl(store: ScenarioStore, fallback: ScenarioInput): void {
  const write = () => writeScenarioToUrl(store);
  store.on("settle", () => {
    write();
    writeBrowserStorage("last", formatScenarioQuery(store.value, store.catalog));
  });
  store.on("baseline", write);
  onBeforeUrlChange(() => location.search || write());

  addEventListener("pagehide", () => store.settle());
  // A link to another page carries the change that was made just before the click.
  document.addEventListener("click", () => store.settle(), {capture: true});
  addEventListener("popstate", () => {
    const {input, baseline} = readScenarioFromUrl(store.catalog, fallback);
    const link = (scenario: ScenarioInput) => formatScenarioQuery(scenario, store.catalog);
    if (link(input) !== link(store.value)) store.replace(input);
    if (link(baseline) !== link(store.baseline)) store.setBaseline(baseline);
  });
}

function listenForUndo(store: ScenarioStore): void {
  addEventListener("keydown", (event) => {
    const {key, target} = event;
    const isText =
      target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && target.type === "text");
    if (!(event.ctrlKey || event.metaKey) || !/^[zy]$/i.test(key) || isText) return;
    event.preventDefault();
    if (event.shiftKey || key === "y") store.redo();
    else store.undo();
  });
}

function createToast(store: ScenarioStore): HTMLElement {
  const element = el("p", {class: "toast", role: "status"});
  const undo = Object.assign(
    createButton("Undo", () => store.undo()),
    {title: "Undo (Ctrl+Z)"}
  );
  const dismiss = Object.assign(
    createButton("×", () => element.replaceChildren(), "quiet"),
    {ariaLabel: "Dismiss"}
  );
  store.on("message", (text, canUndo) => {
    if (text || element.hasChildNodes())
      element.replaceChildren(...(text ? [el("span", "", text), canUndo ? undo : "", dismiss] : []));
  });
  return element;
}

const SPEAK_AFTER_MS = 600;

/** Creates an element that announces the page's heading to screen readers once the heading stops changing. */
function createHeadingAnnouncer(): HTMLElement {
  const element = el("p", {class: "visually-hidden", role: "status"});
  const heading = document.querySelector("h1");
  let timer: NodeJS.Timeout | undefined;
  const observer = new MutationObserver(() => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (element.textContent !== heading?.textContent) element.textContent = heading?.textContent ?? "";
    }, SPEAK_AFTER_MS);
  });
  if (heading) observer.observe(heading, {childList: true, subtree: true, characterData: true});
  return element;
}

/** Creates a list of the inputs that appears only in print, where the input bar is hidden. */
function createPrintedInputs(store: ScenarioStore): HTMLElement {
  const element = el("div", "printed-inputs print-only");
  addEventListener("beforeprint", () => {
    const assumptions = listScenarioSettingsForPrintout(
      completeScenario(store.value, store.catalog),
      store.catalog,
      getTodayIsoDate()
    );
    element.replaceChildren(renderAssumptionList(assumptions, [`Data version: ${store.catalog.version}.`]));
  });
  return element;
}

/** Creates a print-only footer with the date and, if other people can open it, a link to the plan. */
function createPrintedLink(store: ScenarioStore): HTMLElement {
  const element = el("p", "permalink print-only");
  const show = () => {
    const link = isServedLocally() ? "" : el("a", {href: formatShareUrl(store)}, `Open this plan on ${location.host}`);
    const date = new Date().toLocaleDateString("en-US", {dateStyle: "long"});
    element.replaceChildren(`Printed ${date}. `, link);
  };
  addEventListener("beforeprint", show);
  return element;
}
