// Reconstructs the management clusters of a plan that an earlier release saved without a result. Releases before 0.9.0
// chose some by price, so this folder repeats their choices. Nothing here is improved: test/released/counts pins them.

import {evaluateAsNumbers} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {findResult, omitResult, type UnsealedResult} from "../../inputs/scenario/saved-result.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {plan} from "../../model/plan/plan.js";
import {getCounts, keepClusters} from "../../model/plan/saved-counts.js";
import {chooseCounts} from "./counts.js";
import {freezeInputs, LAST_PRICED_VERSION} from "./frozen-inputs.js";

/**
 * Returns the result that a scenario was saved with, or `undefined` if it has none. Only the counts are
 * reconstructed, so the result has hardware only if the file lists it.
 *
 * @param catalog the catalog of `prepareScenario()`
 */
export function readResult(input: ScenarioInput, catalog: Catalog): UnsealedResult | undefined {
  const record = findResult(input, catalog);
  if (record?.version === undefined) return record;
  if (input.approved) return undefined;

  const frozen = freezeInputs(completeScenario(omitResult(input), catalog), catalog, record.version);
  const minCounts = record.version > LAST_PRICED_VERSION ? undefined : evaluateAsNumbers(() => chooseCounts(frozen));
  const counts = getCounts(plan(frozen.scenario, frozen.catalog, {minCounts}));
  return {counts, ...(record.hardware && {hardware: record.hardware})};
}

/** Returns a scenario with the management clusters that it was saved with. */
export const openSavedPlan = (input: ScenarioInput, catalog: Catalog): ScenarioInput =>
  input.saved ? keepClusters(input, readResult(input, catalog), catalog) : input;
