// Opens a link or a file with the management clusters that it was saved with, and finds what has changed since.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {ScenarioWithAlternatives} from "../../lib/inputs/scenario/link.js";
import {findResult, omitResult, type UnsealedResult} from "../../lib/inputs/scenario/saved-result.js";
import {keepClusters, recallClusters} from "../../lib/model/plan/saved-counts.js";
import {locateScenario} from "../places.js";
import {omitAutomaticStart} from "./preview-plan.js";
import {loadCatalogWithPrices} from "./prices.js";

export interface OpenedPlan {
  readonly input: ScenarioInput;
  /** What the plan was saved with, if that is known. */
  readonly result: UnsealedResult | undefined;
}

/** @param parsed says whether an earlier release stored the plan without a result */
export async function openPlan(
  read: ScenarioInput,
  tables: Catalog,
  parsed: Pick<ScenarioWithAlternatives, "lostRecord"> = {}
): Promise<OpenedPlan> {
  const saved = await locateScenario(read, tables);
  const result = findResult(saved, tables);
  if (!result && !parsed.lostRecord?.isAbsent)
    return {input: omitAutomaticStart(omitResult(saved), tables), result: undefined};

  const catalog = await loadCatalogWithPrices(tables, saved);
  const input = omitAutomaticStart(saved, tables);
  return {input: keepClusters(input, result ?? recallClusters(input, parsed, catalog), catalog), result};
}
