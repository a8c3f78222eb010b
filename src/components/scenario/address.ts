/** Reads the scenario and its baseline from the page's address, and writes them back. */

import type {Catalog} from "../../lib/catalog/tables.js";
import {formatComparison, parseComparison} from "../../lib/compare/link.js";
import {pinStartDate} from "../../lib/growth/fleet.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {
  extractPageParameters,
  formatLink,
  type ParsedScenarioLink,
  parseLink,
  withPageParameters
} from "../../lib/scenario/link.js";
import {today} from "../today.js";
import type {ScenarioStore} from "./store.js";

const BASELINE = "p.baseline";

export interface OpenedAddress extends ParsedScenarioLink {
  readonly baseline: ScenarioInput;
}

/** @param fallback the scenario of an address without a query */
export function readAddress(catalog: Catalog, fallback: ScenarioInput): OpenedAddress {
  if (!location.search) return {input: fallback, problems: [], baseline: fallback};

  const opened = readScenario(catalog);
  const query = new URLSearchParams(location.search).get(BASELINE);
  if (!query) return {...opened, baseline: opened.input};

  const {input: baseline, problems} = parseLink(query, catalog);
  return {...opened, baseline, problems: [...opened.problems, ...problems.map((problem) => `Baseline: ${problem}`)]};
}

/** A comparison link opens its selected plan. Its first plan is the baseline, and the decision memo shows all in the link's order. */
function readScenario(catalog: Catalog): ParsedScenarioLink {
  const {comparison, problems, readings} = parseComparison(location.search, catalog);
  if (!comparison.scenarios.length) return parseLink(location.search, catalog);

  const {scenarios, pick = 0, reason} = comparison;
  const others = formatComparison({scenarios: scenarios.slice(1), reason: ""}, catalog);
  const parameters = [
    reason && `d.reason=${encodeURIComponent(reason)}`,
    others && `d.with=${encodeURIComponent(others)}`,
    pick > 0 && `${BASELINE}=${encodeURIComponent(formatLink(scenarios[0] ?? {}, catalog).slice(1))}`
  ];
  const query = withPageParameters(formatLink(scenarios[pick] ?? {}, catalog), parameters.filter(Boolean).join("&"));
  replaceQuery(query);
  return {...parseLink(query, catalog), problems, readings: readings[pick] ?? []};
}

export function writeAddress(store: ScenarioStore): void {
  replaceQuery(formatQuery(store, (input) => input));
}

/** Returns the address to share. It names the start month, so that its deadlines stay the same whenever it is opened. */
export function formatSharedAddress(store: ScenarioStore): string {
  const query = formatQuery(store, (input) => pinStartDate(input, store.catalog, today()));
  return location.origin + location.pathname + query + location.hash;
}

function formatQuery(store: ScenarioStore, prepare: (input: ScenarioInput) => ScenarioInput): string {
  const link = (input: ScenarioInput) => formatLink(prepare(input), store.catalog);
  const others = extractPageParameters(location.search)
    .split("&")
    .filter((parameter) => parameter && !parameter.startsWith(`${BASELINE}=`));
  const baseline = store.differsFromBaseline
    ? [`${BASELINE}=${encodeURIComponent(link(store.baseline).slice(1))}`]
    : [];
  return withPageParameters(link(store.value), [...others, ...baseline].join("&"));
}

function replaceQuery(query: string): void {
  if (query !== location.search) history.replaceState(null, "", location.pathname + query + location.hash);
}
