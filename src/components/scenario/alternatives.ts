/** Keeps the scenarios that the decision memo compares in the page's address, so that they follow links and are shared. */

import type {Catalog} from "../../lib/catalog/tables.js";
import {MAX_COMPARED_SCENARIOS} from "../../lib/compare/comparison.js";
import {formatComparison, parseComparison} from "../../lib/compare/link.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {formatLink} from "../../lib/scenario/link.js";
import {setParameter} from "../kept.js";
import {remember, remembered} from "../storage.js";

const PARAMETER = "d.with";
const listeners = new Set<() => void>();

/** Reads the alternatives of the address. Only an address without a query falls back on the browser's last comparison. */
export function readAlternatives(catalog: Catalog): ReturnType<typeof parseComparison> {
  const query = location.search ? new URLSearchParams(location.search).get(PARAMETER) : remembered("comparison");
  return parseComparison(query ?? "", catalog);
}

/** Replaces the alternatives. If there are more than a comparison can hold, the newest are kept. */
export function setAlternatives(inputs: readonly ScenarioInput[], catalog: Catalog): void {
  const distinct = new Map(inputs.map((input) => [formatLink(input, catalog), input]));
  const query = formatComparison(
    {scenarios: [...distinct.values()].slice(-MAX_COMPARED_SCENARIOS), reason: ""},
    catalog
  );
  setParameter(PARAMETER, query);
  remember("comparison", query || undefined);
  for (const listener of listeners) listener();
}

export function addAlternative(input: ScenarioInput, catalog: Catalog): void {
  const linked = location.search ? readAlternatives(catalog).comparison.scenarios : [];
  setAlternatives([...linked, input], catalog);
}

export function onAlternativesChange(listener: () => void): void {
  listeners.add(listener);
}
