// Renders the editable table of regions. Its inputs stay in place, so that they keep the focus.

import {range} from "d3-array";
import {setHubRule} from "../../lib/analyses/regions/edit-hubs.js";
import {toRegionRows} from "../../lib/analyses/regions/rows.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {FormError, type FormOption} from "../../lib/inputs/scenario/forms/form.js";
import {
  addRegion,
  countRegionClusters,
  keepClustersOf,
  removeRegion
} from "../../lib/inputs/scenario/forms/region-edits.js";
import {listCloudRegions} from "../../lib/inputs/scenario/forms/region-forms.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {planBom} from "../../lib/model/plan/bom-plan.js";
import {createButton, el, setText} from "../dom.js";
import {moveWithArrows} from "../fleet/table.js";
import {setSelectOptions} from "../inputs.js";
import {loadLocator} from "../places.js";
import {createSheet} from "../sheet.js";
import {loadPricesAndComputePlan, type PlanRenderContext} from "../state/live-plan.js";
import type {Locator} from "../state/locator.js";
import type {ScenarioStore} from "../state/store.js";
import {createErrorMessageElement} from "../text-box.js";
import {createChoice} from "./controls.js";
import {createRow, type Line, type RowActions, regionColumns} from "./row.js";

const HINT =
  "A hub has management clusters. The home is the hub that also runs any fleet-wide services. Gray values are automatic.";

let tableCount = 0;

export interface RegionTable {
  readonly element: HTMLElement;
  /** Brings the table up to date with the store. */
  readonly update: () => Promise<void>;
}

/** Returns the function that opens a page's sheet, which is created on first use. */
export const getRegionSheet = memoize((store: ScenarioStore): (() => void) => {
  const {element, update} = createRegionTable(store);
  return createSheet(store, "Regions table", element, update);
});

export function createRegionTable(store: ScenarioStore): RegionTable {
  let live: PlanRenderContext;
  let locator: Locator | undefined;
  let lines: Line[] = [];
  let focusesLast = false;

  const message = createErrorMessageElement();
  const cloudList = el("datalist", {id: `cloud-regions-${++tableCount}`});
  const headings = Object.entries(regionColumns).map(([column, text]) =>
    el("th", {scope: "col", "data-column": column}, text)
  );
  const head = el(
    "thead",
    "",
    el("tr", "", headings, el("th", "row-actions", el("span", "visually-hidden", "Actions")))
  );
  const table = el("table", {class: "region-rows", "aria-label": "Regions"}, head);

  const edit: RowActions["edit"] = (getChanges) => {
    const input = store.value;
    // An edit can follow another before its plan has arrived.
    const fleet = live.input === input ? live : {...live, input, plan: planBom(input, live.catalog).ordered};
    let problem: string;
    try {
      problem = store.trySet(getChanges(completeScenario(input, store.catalog), fleet));
    } catch (error) {
      if (!(error instanceof FormError)) throw error;
      problem = error.message;
    }
    message.textContent = problem && `${problem} The plan is unchanged.`;

    const closed = (input.classes?.length ?? 0) - (store.value.classes?.length ?? 0);
    if (closed > 0) store.notify(`Removed ${formatCount(closed, "rows")} from the fleet table, with any growth.`, true);
    return !problem;
  };

  function remove(name: string): void {
    const before = completeScenario(store.value, store.catalog);
    const {clusters} = before;
    if (!edit((scenario) => removeRegion(name, scenario))) return;

    const left = completeScenario(store.value, store.catalog).clusters;
    if (left === clusters) {
      store.notify(`Removed ${name}.`, true);
      return;
    }

    const total = formatCount(clusters, "clusters");
    store.notify(
      `Removed ${name} and its ${formatCount(clusters - left, "clusters")}, which leaves ${formatNumber(left)}.`,
      true,
      {
        label: `Keep ${total}`,
        accept: () => store.set(keepClustersOf(name, before), `The remaining regions now have all ${total}.`)
      }
    );
  }
  const actions: RowActions = {
    edit,
    removeRegion: remove,
    clearError: () => setText(message, ""),
    cloudListId: cloudList.id
  };

  const add = createButton("Add region", () => {
    focusesLast = edit(addRegion);
  });
  const hubRule = createChoice("hubRule", (value) =>
    edit((_, fleet) => setHubRule(value === "auto" || value === "listed" ? value : Number(value), fleet))
  );
  const hubLabel = el("label", "", "Hubs", hubRule.select);

  async function update(): Promise<void> {
    // The residency choices depend on each region's country.
    await located;
    const input = store.value;
    // The page reports a plan that cannot be calculated.
    const next = await loadPricesAndComputePlan(store.catalog, input).catch(() => undefined);
    if (!next || input !== store.value) return;
    if (next.input !== live?.input) setText(message, "");
    live = next;

    const {hubs, managementRegions, regions} = live.plan.scenario;
    const limits = range(1, Math.max(regions.length, Number(managementRegions) + 1 || 0));
    const rules: FormOption[] = [
      ["auto", "Automatic"],
      ["listed", "As listed"],
      ...limits.map((count): FormOption => [String(count), `At most ${count}`])
    ];
    hubRule.show(rules, hubs.length ? "listed" : String(managementRegions), "Hubs");
    hubLabel.hidden = regions.length < 2;
    setSelectOptions(cloudList, listCloudRegions(live.catalog));
    showRows();
  }

  /** A line stays with its region when that moves to the top, and with its position when the region is renamed. */
  function showRows(): void {
    const counts = countRegionClusters(completeScenario(live.input, live.catalog));
    const rows = toRegionRows(live.plan, live.catalog).map((row, index) => ({...row, clusters: counts[index] ?? 0}));
    const focused = table.contains(document.activeElement) && (document.activeElement as HTMLElement);
    const spare = lines.filter((line) => rows.every(({name}) => name !== line.getName()));
    const next = rows.map(
      ({name}) => lines.find((line) => line.getName() === name) ?? spare.shift() ?? createRow(actions)
    );
    lines = next;

    for (const {element} of spare) element.remove();
    for (const [index, row] of rows.entries()) {
      const line = lines[index] as Line;
      line.show(row, live, locator);
      if (table.tBodies[index] !== line.element) (table.tBodies[index - 1] ?? head).after(line.element);
    }

    if (focusesLast) lines.at(-1)?.element.querySelector("input")?.focus();
    else if (focused && focused !== document.activeElement) (focused.isConnected ? focused : add).focus();
    focusesLast = false;
  }

  table.addEventListener("keydown", moveWithArrows);
  table.addEventListener("paste", (event) => {
    const lines =
      event.clipboardData
        ?.getData("text/plain")
        .trim()
        .split(/\s*\n\s*/) ?? [];
    const {target} = event;
    if (lines.length < 2 || !(target instanceof HTMLInputElement) || target.name !== "name") return;
    // A text box would join the lines with spaces.
    event.preventDefault();
    target.value = lines.join(", ");
    for (const type of ["input", "change"]) target.dispatchEvent(new Event(type));
  });

  // Without the gazetteer, the table still takes coordinates, and the page reports the failed download.
  const located = loadLocator(store.catalog).then(
    (loaded) => {
      locator = loaded;
      store.useLocator(loaded);
    },
    () => {}
  );

  const footer = el("div", "row", add, hubLabel, el("small", "", HINT));
  return {element: el("div", "fleet-table region-table", table, footer, message, cloudList), update};
}
