// Opens a link or a file with the management clusters that it was saved with, and finds what has changed since.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {findResult, omitResult, type UnsealedResult} from "../../lib/inputs/scenario/saved-result.js";
import {keepClusters} from "../../lib/model/plan/saved-counts.js";
import {locateScenario} from "../places.js";
import {omitAutomaticStart} from "./preview-plan.js";
import {loadCatalogWithPrices} from "./prices.js";

export interface OpenedPlan {
  readonly input: ScenarioInput;
  /** What the plan was saved with, if that is known. */
  readonly result: UnsealedResult | undefined;
}

export async function openPlan(read: ScenarioInput, tables: Catalog): Promise<OpenedPlan> {
  const saved = await locateScenario(read, tables);
  const result = findResult(saved, tables);
  if (!result) return {input: omitAutomaticStart(omitResult(saved), tables), result: undefined};

  const catalog = await loadCatalogWithPrices(tables, saved);
  return {input: keepClusters(omitAutomaticStart(saved, tables), result, catalog), result};
}
