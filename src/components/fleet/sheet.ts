// Shows the fleet table in a sheet at the bottom of the page, below the key figures that its edits change.

import {memoize} from "../../lib/common/engine/memoize.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {formatFleetCsv} from "../../lib/outputs/tables/fleet.js";
import {createButton, el, setText} from "../dom.js";
import {downloadFile, formatDownloadFileName} from "../files.js";
import type {ScenarioChangeHandler} from "../inputs.js";
import {addFileImportButton} from "../lists.js";
import {formatPlanLine} from "../scenario/plan-line.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import type {ScenarioStore} from "../state/store.js";
import {createFleetTable} from "./table.js";

export interface FleetSheet {
  /** Opens the sheet, and the import preview of `list` if one is given. */
  readonly open: (list?: File) => void;
}

/** Returns a page's sheet, which is created on first use. */
export const getFleetSheet = memoize((store: ScenarioStore): FleetSheet => {
  const {catalog} = store;
  const apply: ScenarioChangeHandler = (changes) => store.trySet(changes);
  const table = createFleetTable(apply, (file) => importer.importFile(file));
  const importer = addFileImportButton(
    "classes",
    "Import cluster list",
    Object.assign(el("span", ""), {show: table.show}),
    (changes) => store.tryImport(changes)
  );

  const result = el("p", {class: "result", role: "status"});
  const closeButton = Object.assign(createButton("×", close, "quiet"), {ariaLabel: "Close the fleet table"});
  const title = el("h2", {id: "fleet-sheet-title"}, "Fleet table");
  const files = el("div", "fleet-files", importer, createButton("Export fleet (CSV)", exportCsv));
  const element = el(
    "aside",
    {class: "fleet-sheet", "aria-labelledby": title.id, hidden: ""},
    el("header", "", title, result, closeButton),
    files,
    table
  );
  let opener: Element | null = null;

  function exportCsv(): void {
    const scenario = completeScenario(store.value, catalog);
    downloadFile(formatDownloadFileName("fleet", scenario, "csv"), formatFleetCsv(scenario));
  }

  function show(): void {
    if (element.hidden) return;
    importer.show({scenario: completeScenario(store.value, catalog), input: store.value, catalog});
    result.ariaBusy = "true";
  }

  async function showResult(): Promise<void> {
    if (element.hidden) return;
    const input = store.value;
    // The page reports a plan that cannot be calculated.
    const text = await loadPricesAndComputePlan(catalog, input).then(formatPlanLine, () => "");
    if (input !== store.value) return;
    setText(result, text);
    result.ariaBusy = null;
  }

  function open(list?: File): void {
    if (element.hidden) opener = document.activeElement;
    element.hidden = false;
    document.body.classList.add("has-fleet-sheet");
    show();
    showResult();
    title.focus({preventScroll: true});
    revealKeyFigures(element);
    if (list) importer.importFile(list);
  }

  function close(): void {
    element.hidden = true;
    document.body.classList.remove("has-fleet-sheet");
    if (opener instanceof HTMLElement) opener.focus();
  }

  title.tabIndex = -1;
  element.addEventListener("keydown", ({key}) => key === "Escape" && close());
  // Messages appear above the sheet, so that they cover none of its cells.
  new ResizeObserver(() =>
    document.querySelector<HTMLElement>(".toast")?.style.setProperty("--sheet-height", `${element.offsetHeight}px`)
  ).observe(element);
  store.on("change", show);
  store.on("settle", showResult);
  document.querySelector("main")?.after(element);
  return {open};
});

/** Scrolls the page if the sheet would cover its key figures. */
function revealKeyFigures(sheet: HTMLElement): void {
  const figures = document.querySelector(".key-figures")?.getBoundingClientRect();
  const overlap = (figures?.bottom ?? 0) - sheet.getBoundingClientRect().top;
  if (overlap > 0) scrollBy({top: overlap + 8, behavior: "instant"});
}
