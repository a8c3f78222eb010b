// Records the results of the page's scenario and its baseline, for links, files and browser storage.

import {formatComparison} from "../../lib/analyses/compare/document.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {attachResult, type UnsealedResult} from "../../lib/inputs/scenario/saved-result.js";
import {withExplicitStartDate} from "../../lib/model/fleet/projection.js";
import {ask} from "../workers/ask.js";
import type {ScenarioStore} from "./store.js";
import {getTodayIsoDate} from "./today.js";

const results = new WeakMap<ScenarioInput, UnsealedResult | undefined>();

/** Sets the result that the address and the stored plan have for a scenario. */
export function rememberResult(input: ScenarioInput, result: UnsealedResult | undefined): void {
  results.set(input, result);
}

export const hasResult = (input: ScenarioInput): boolean => results.has(input);

/** Returns a scenario with its start month, and with its result if that is known yet. */
export function withKnownResult(input: ScenarioInput, tables: Catalog): ScenarioInput {
  return withResult(input, results.get(input), tables);
}

/**
 * Returns a scenario with its start month and the result that the address has, or will have. If the result cannot be
 * calculated, the settings are still saved.
 *
 * @param channel distinguishes the requests that can wait at the same time
 */
export async function recordPlan(input: ScenarioInput, tables: Catalog, channel: string): Promise<ScenarioInput> {
  if (results.get(input)?.hardware) return withKnownResult(input, tables);
  return withResult(input, await ask("result", input, {channel}).catch(() => undefined), tables);
}

/** Returns what a link or a file holds: the recorded scenario, and the parameters of its baseline and options. */
export async function recordDocument(
  {value, baseline, sheet, catalog, differsFromBaseline}: ScenarioStore,
  channel: string
): Promise<{input: ScenarioInput; comparison: string}> {
  const input = await recordPlan(value, catalog, channel);
  const other = differsFromBaseline ? await recordPlan(baseline, catalog, channel) : undefined;
  return {input, comparison: formatComparison({baseline: other, sheet}, catalog)};
}

/** Returns a scenario with its start month and a result. */
export function withResult(input: ScenarioInput, result: UnsealedResult | undefined, tables: Catalog): ScenarioInput {
  const dated = withExplicitStartDate(input, tables, getTodayIsoDate());
  return result ? attachResult(dated, result, tables) : dated;
}
