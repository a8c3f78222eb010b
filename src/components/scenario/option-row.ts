// Builds the rail's row that names the selected option, and opens the list of options.

import {getSelected, type Sheet} from "../../lib/analyses/compare/sheet/sheet.js";
import {reportActionFailure} from "../load-failure.js";
import {waitForFirstPlanRender} from "../state/live-plan.js";
import {loadOptionNames} from "../state/option-names.js";
import {getSheet, type Variant} from "../state/options.js";
import type {ScenarioStore} from "../state/store.js";
import {createFactRow} from "./fact-rows.js";

/** @param shown the suggested layouts that are on screen */
export async function openOptionsDialog(store: ScenarioStore, shown: readonly Variant[] = []): Promise<void> {
  try {
    (await import("../sheet/options-dialog.js")).showOptionsDialog(store, shown);
  } catch (error) {
    if (!reportActionFailure(error)) throw error;
  }
}

export function createOptionRow(store: ScenarioStore): HTMLElement {
  const {element, show} = createFactRow("Option", () => openOptionsDialog(store));
  element.classList.add("site-only");
  let named: {readonly sheet: Sheet; readonly name: Promise<string>} | undefined;

  async function loadName(sheet: Sheet): Promise<string> {
    await waitForFirstPlanRender();
    // The page's own cells report a plan that cannot be calculated.
    const names = await loadOptionNames(store, sheet, "rail").catch(() => []);
    return names[sheet.options.indexOf(getSelected(sheet))] ?? "";
  }

  async function update(): Promise<void> {
    const sheet = getSheet(store);
    if (named?.sheet !== sheet) named = {sheet, name: loadName(sheet)};
    const name = await named.name;
    if (sheet !== getSheet(store)) return;
    show(name);
    element.ariaBusy = null;
  }
  // A name can count the management clusters, which a drag changes.
  store.on("drag", () => Object.assign(element, {ariaBusy: "true"}));
  store.on("commit", update);
  update();
  return element;
}
