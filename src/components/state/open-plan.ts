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

/** Opens a scenario from `markUnrecorded()`. The code for older plans loads only if it is one. */
export async function openPlan(read: ScenarioInput, tables: Catalog): Promise<OpenedPlan> {
  const saved = await locateScenario(read, tables);
  const record = findResult(saved, tables);
  if (!record) return {input: omitAutomaticStart(omitResult(saved), tables), result: undefined};

  const catalog = await loadCatalogWithPrices(tables, saved);
  const result = record.version
    ? (await import("../../lib/analyses/legacy/migrate.js")).readResult(saved, catalog)
    : record;
  return {input: keepClusters(omitAutomaticStart(saved, tables), result, catalog), result};
}
