// Opens the options that releases up to 0.12.0 saved as whole plans.

import {migrateCopies, resolveCopy, type SavedCopy} from "../../lib/analyses/compare/sheet/migrate.js";
import type {Sheet} from "../../lib/analyses/compare/sheet/sheet.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {openPlan} from "./open-plan.js";
import {previewPlan} from "./preview-plan.js";
import {loadAllPriceBooks} from "./prices.js";
import type {ScenarioStore} from "./store.js";

/** Gives a copy its locations and its recorded management clusters. If a download fails, it keeps its settings. */
export async function openCopy(store: ScenarioStore, plan: ScenarioInput, copy: SavedCopy): Promise<SavedCopy> {
  const {catalog} = store;
  const books = copy.place ? await loadAllPriceBooks(catalog, plan).catch(() => []) : [];
  const resolved = resolveCopy(copy, plan, {...store.sheetContext, books});
  const opened = await openPlan(resolved, catalog).catch(() => ({input: previewPlan(resolved, catalog)}));
  return {input: opened.input, name: copy.name};
}

/** Resolves to the sheet that has a plan, its baseline and the copies as options. */
export async function openCopies(
  store: ScenarioStore,
  plan: ScenarioInput,
  baseline: ScenarioInput,
  copies: readonly SavedCopy[]
): Promise<Sheet> {
  const opened = await Promise.all(copies.map((copy) => openCopy(store, plan, copy)));
  return migrateCopies(plan, baseline, opened, store.sheetContext);
}
