// Names the document's options on pages that have no sheet.

import {nameOptions} from "../../lib/analyses/compare/sheet/names.js";
import {applyOption, type Sheet} from "../../lib/analyses/compare/sheet/sheet.js";
import {ask} from "../workers/ask.js";
import type {ScenarioStore} from "./store.js";

/** Resolves to the name of each option. A newer call on the same channel replaces it. */
export async function loadOptionNames(store: ScenarioStore, sheet: Sheet, channel: string): Promise<string[]> {
  const titles = sheet.options.map((option) => {
    const {input, problem} = applyOption(sheet, option);
    const plan = option.id === sheet.selected ? store.value : input;
    return problem ? undefined : ask("layoutTitle", plan, {channel: channel + option.id, isDisposable: true});
  });
  return nameOptions(sheet, await Promise.all(titles), store.catalog);
}
