// Assembles a page's scenario inputs, and connects them to the URL, the keyboard and the printed page.

import {listScenarioSettingsForPrintout} from "../lib/analyses/compare/assumptions.js";
import {formatMemo, parseMemo} from "../lib/analyses/compare/document.js";
import {parseSheet} from "../lib/analyses/compare/sheet/stored.js";
import {describeKeptCount, describeLostRecord} from "../lib/analyses/saved/count-notices.js";
import {priceBookLabels} from "../lib/inputs/catalog/price-books.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {describeScenarioChanges} from "../lib/inputs/scenario/describe-changes.js";
import {EARLIER_RELEASE_NOTICE} from "../lib/inputs/scenario/earlier-release.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import type {ParsedScenarioQuery} from "../lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../lib/inputs/scenario/scale-tiers.js";
import {completeScenario, resolvePriceBookId} from "../lib/inputs/scenario/scenario.js";
import {renderAssumptionList} from "./assumptions.js";
import {createButton, dimStaleResultElements, el} from "./dom.js";
import {enableOverrideEditingInFormulaPanel} from "./explain.js";
import {clearLoadFailure, reportLoadFailure} from "./load-failure.js";
import {connectPage} from "./page-scenario.js";
import {loadLocator} from "./places.js";
import {listenForPrinting} from "./print.js";
import {createSettingsDrawer} from "./scenario/drawer.js";
import {createFileMenu} from "./scenario/file-menu.js";
import {followOptions} from "./scenario/follow-options.js";
import {followPrices} from "./scenario/follow-prices.js";
import {listenForDroppedFiles} from "./scenario/open-files.js";
import {createPrintedWhatIf} from "./scenario/plan-state.js";
import {createRail} from "./scenario/rail.js";
import {loadPlan, openLinkedPlan, reportChanges} from "./scenario/saved-plan.js";
import {createToast} from "./scenario/toast.js";
import {readQuery} from "./state/address.js";
import {saveDocument, updateAddress} from "./state/autosave.js";
import {onProvisionalPlanSettled} from "./state/live-plan.js";
import {previewPlan} from "./state/preview-plan.js";
import {fetchPriceBook, loadCatalogWithPrices} from "./state/prices.js";
import {hasLinkedPlan, offerCurrentSiteBook, readSitePlan} from "./state/site-plan.js";
import {ScenarioStore} from "./state/store.js";
import {resumeTabHistory} from "./state/tab-history.js";
import {getTodayIsoDate, isSavedWebPage} from "./state/today.js";
import {formatPageUrl, isServedLocally, readScenarioFromUrl} from "./state/url.js";
import {onBeforeUrlChange} from "./state/url-parameters.js";

/**
 * Creates the rail as an Observable input, whose value holds only the settings that the user has set.
 * Call it once per page.
 *
 * @param example the scenario to use if the URL has no plan, unless this is a team's site
 * @param toValue converts the scenario to the input's value
 */
export function createScenarioInput<Value = ScenarioInput>(
  catalog: Catalog,
  example = initialExampleScenario,
  toValue = (input: ScenarioInput) => input as Value
): HTMLElement & {value: Value} {
  const fallback = readSitePlan(catalog) ?? example;
  const linked = readScenarioFromUrl(catalog, fallback);
  const first = previewPlan(linked.input, catalog);
  const read = linked.sheet
    ? parseSheet(linked.sheet, first, {catalog, today: getTodayIsoDate(), books: []})
    : undefined;
  const opened = {...linked, problems: [...linked.problems, ...(read?.problems ?? [])]};
  // The prices download while the rail is built. If that fails, the plan's cell reports the error.
  fetchPriceBook(resolvePriceBookId(opened.input)).catch(() => {});

  const store = new ScenarioStore(
    catalog,
    first,
    opened.baseline === opened.input ? first : previewPlan(opened.baseline, catalog),
    read?.sheet,
    parseMemo(readQuery())
  );
  resumeTabHistory(store);
  followOptions(store, fetchPriceBook);
  followPrices(store);
  const drawer = createSettingsDrawer(store);
  const linkProblems = el("div", {class: "link-message", role: "alert"});
  const savedChanges = el("div", {class: "saved-message", role: "status"});
  const showChanges = (notice?: HTMLElement) => savedChanges.replaceChildren(...(notice ? [notice] : []));
  const root = el(
    "section",
    {class: "scenario", "aria-label": "Scenario"},
    createRail(store, drawer),
    createPrintedWhatIf(store),
    linkProblems,
    savedChanges
  );

  async function load(next: ParsedScenarioQuery, message: string): Promise<void> {
    const problems = await loadPlan(store, next, message, showChanges);
    report({...next, problems: [...next.problems, ...problems]});
    await reportLostRecord(next);
  }

  async function reportLostRecord({lostRecord}: ParsedScenarioQuery): Promise<void> {
    const {value} = store;
    const priced = lostRecord && (await loadCatalogWithPrices(catalog, value).catch(() => undefined));
    const text = priced && describeLostRecord(lostRecord, value, priced);
    if (!text) return;
    linkProblems.append(el("p", "", text));
  }

  /** Opens a file or the last plan. If it replaces a plan of the user's, that one can become the baseline. */
  async function replacePlan(next: ParsedScenarioQuery, message: string): Promise<void> {
    const previous = store.example ? undefined : store.value;
    await load(next, message);
    if (!previous || !describeScenarioChanges(previous, store.value, catalog).length) return;

    const compare = createButton("Compare the two", () => store.setBaseline(previous));
    const offer = el("p", "", "This plan differs from the one that was open. ", compare);
    linkProblems.append(offer);
    const stops = (["change", "baseline"] as const).map((event) =>
      store.on(event, () => {
        offer.remove();
        for (const stop of stops) stop();
      })
    );
  }

  /**
   * Shows the errors found in a share link or scenario file. If the link or file can be parsed in several ways, it also
   * shows a button to load each alternative.
   */
  function report({input: linked, problems, readings = []}: ParsedScenarioQuery): void {
    const offers = [...readings, ...offerCurrentSiteBook(linked)].map(({input, note, buttonLabel}) => {
      const accept = createButton(buttonLabel, () =>
        load({input, problems, comparison: formatMemo(store.memo)}, "Plan updated.")
      );
      return el("p", "", `${note}. `, accept);
    });
    linkProblems.replaceChildren(...problems.map((problem) => el("p", "", `${problem}.`)), ...offers);
  }

  /** Without the gazetteer, the plan still works, and the next change tries again. */
  async function locateRegions(): Promise<void> {
    try {
      if (store.needsLocator) store.useLocator(await loadLocator(catalog));
    } catch (error) {
      if (!reportLoadFailure(error, "The places")) throw error;
    }
  }

  // The cells wait while the regions get their locations, and an earlier release's plan its management clusters and options.
  let isOpen = !opened.earlierRelease && !opened.copies.length && !store.needsLocator;
  const notifyCells = () => root.dispatchEvent(new Event("input", {bubbles: true}));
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
    if (isOpen && store.needsLocator) await locateRegions();
    if (value === store.value && isOpen) notifyCells();
  });
  onProvisionalPlanSettled(store, notifyCells);
  root.addEventListener("input", (event) => event.target !== root && event.stopImmediatePropagation());
  listenForUndo(store);
  listenForDroppedFiles(store, replacePlan);
  enableOverrideEditingInFormulaPanel(store);
  report(opened);
  checkSimulationParameters(catalog, opened.input).then((problems) => {
    if (problems.length) report({...opened, problems: [...opened.problems, ...problems]});
  });

  document.querySelector(".site .tools")?.append(createFileMenu(store, replacePlan));
  document.querySelector("main")?.classList.add("has-scenario");
  document.querySelector("main")?.before(listenForPrinting());
  document
    .querySelector("main")
    ?.append(createToast(store), createHeadingAnnouncer(), createPrintedInputs(store), createPrintedLink(store));

  import("./pools/pool-alert.js").then(({createPoolAlert}) =>
    document.getElementById("headroom-alerts")?.replaceChildren(createPoolAlert(store))
  );

  const connect = () => {
    syncStoreWithUrl(store);
    connectPage({store, edit: drawer.edit});
  };
  if (isOpen) connect();
  const openPlan = () => openLinkedPlan(store, opened);
  (store.needsLocator ? locateRegions().then(openPlan) : openPlan()).then((saved) => {
    if (!isOpen) {
      isOpen = true;
      connect();
      notifyCells();
      if (opened.earlierRelease)
        store.notify(`${EARLIER_RELEASE_NOTICE} ${describeKeptCount(first, store.value)}`.trim());
      // Updating the URL keeps the next page from repeating the notice. It would also drop what could not be read.
      if (!linkProblems.hasChildNodes() && (opened.earlierRelease || store.sheet || hasLinkedPlan(readQuery())))
        updateAddress(store);
    }
    if (saved) reportChanges(store, saved, showChanges);
    reportLostRecord(opened);
  });

  const getValue = () => (isOpen ? toValue(store.value) : undefined);
  return Object.defineProperty(root, "value", {get: getValue}) as typeof root & {value: Value};
}

/** Lists the problems in the URL's `u.*` parameters. The simulation code loads only if there are such parameters. */
async function checkSimulationParameters(tables: Catalog, input: ScenarioInput): Promise<string[]> {
  const query = readQuery();
  if (!/[?&]u\./.test(query)) return [];

  const {listSimulationQueryProblems} = await import("../lib/analyses/risk/link.js");
  return listSimulationQueryProblems(query, input, await loadCatalogWithPrices(tables, input));
}

function syncStoreWithUrl(store: ScenarioStore): void {
  store.on("commit", () => saveDocument(store));
  onBeforeUrlChange(() => hasLinkedPlan(readQuery()) || updateAddress(store));

  addEventListener("pagehide", () => store.settle());
  // A link to another page carries the change that was made just before the click. The window sees the click
  // before the document, where site.ts copies the URL's query onto the link.
  addEventListener("click", () => store.settle(), {capture: true});
}

function listenForUndo(store: ScenarioStore): void {
  addEventListener("keydown", (event) => {
    const {key, target} = event;
    const isText =
      target instanceof HTMLTextAreaElement ||
      (target instanceof HTMLInputElement && target.type === "text" && !target.closest(".fleet-table"));
    if (!(event.ctrlKey || event.metaKey) || !/^[zy]$/i.test(key) || isText) return;
    event.preventDefault();
    if (event.shiftKey || key === "y") store.redo();
    else store.undo();
  });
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

/** Creates a list of the inputs that appears only in print, where the rail is hidden. */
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
    const link =
      isServedLocally() || isSavedWebPage
        ? ""
        : el("a", {href: formatPageUrl(store)}, `Open this plan on ${location.host}`);
    const date = new Date().toLocaleDateString("en-US", {dateStyle: "long"});
    element.replaceChildren(`Printed ${date}. `, link);
  };
  addEventListener("beforeprint", show);
  return element;
}
