// Keeps the scenarios that the decision memo compares in the page's URL, so that links carry them along.

import {MAX_COMPARED_SCENARIOS} from "../../lib/analyses/compare/comparison.js";
import {
  formatComparisonQuery,
  type ParsedComparisonQuery,
  parseComparisonQuery
} from "../../lib/analyses/compare/link.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../lib/inputs/scenario/link.js";
import {readQuery} from "../state/address.js";
import {readBrowserStorage, writeBrowserStorage} from "../state/storage.js";
import {setUrlParameter} from "../state/url-parameters.js";

const PARAMETER = "d.with";
const listeners = new Set<() => void>();

/**
 * Reads the scenarios to compare from the URL. If the URL has no query, it uses the last comparison in browser storage.
 */
export function readComparedScenarios(catalog: Catalog): ParsedComparisonQuery {
  const query = readQuery() ? new URLSearchParams(readQuery()).get(PARAMETER) : readBrowserStorage("comparison");
  return parseComparisonQuery(query ?? "", catalog);
}

/** Replaces the scenarios that the decision memo compares. If there are too many, it keeps the newest. */
export function setComparedScenarios(inputs: readonly ScenarioInput[], catalog: Catalog): void {
  const distinct = new Map(inputs.map((input) => [formatScenarioQuery(input, catalog), input]));
  const query = formatComparisonQuery(
    {scenarios: [...distinct.values()].slice(-MAX_COMPARED_SCENARIOS), reason: ""},
    catalog
  );
  setUrlParameter(PARAMETER, query);
  writeBrowserStorage("comparison", query || undefined);
  for (const listener of listeners) listener();
}

/** Adds a scenario to the decision memo's comparison. */
export function addComparedScenario(input: ScenarioInput, catalog: Catalog): void {
  const linked = readQuery() ? readComparedScenarios(catalog).comparison.scenarios : [];
  setComparedScenarios([...linked, input], catalog);
}

/** Registers a listener that runs whenever the compared scenarios change. */
export function onComparedScenariosChange(listener: () => void): void {
  listeners.add(listener);
}
