// Reads the document from the page's URL, and writes it back.

import {
  formatComparison,
  formatCopies,
  formatMemo,
  isDocumentParameter,
  NO_MEMO,
  parseComparison
} from "../../lib/analyses/compare/document.js";
import {parseComparisonQuery} from "../../lib/analyses/compare/link.js";
import type {SavedCopy} from "../../lib/analyses/compare/sheet/migrate.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {formatAddress} from "../../lib/inputs/scenario/address.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {
  appendQueryParameters,
  extractPageSpecificQueryParams,
  formatScenarioQuery,
  type ParsedScenarioQuery,
  parseScenarioQuery
} from "../../lib/inputs/scenario/link.js";
import {pickChosenFields} from "../../lib/inputs/scenario/scenario.js";
import {resolveFleetSize} from "../../lib/model/plan/prepare.js";
import {listAddressProblems, readAnchor, readQuery, replaceQuery} from "./address.js";
import {recordDocument, withKnownResult} from "./results.js";
import {hasLinkedPlan, offerSitePlan} from "./site-plan.js";
import type {ScenarioStore} from "./store.js";
import {getTodayIsoDate} from "./today.js";

/** The document in the page's URL, with any problems found while parsing it. */
export interface ParsedScenarioUrl extends ParsedScenarioQuery {
  readonly baseline: ScenarioInput;
  /** The text of the sheet, or "". */
  readonly sheet: string;
  /** The options of an earlier release. */
  readonly copies: readonly SavedCopy[];
}

/** Parses the scenario and its baseline from the page's URL. Both are `fallback` if the URL has no plan. */
export function readScenarioFromUrl(catalog: Catalog, fallback: ScenarioInput): ParsedScenarioUrl {
  if (!readQuery())
    return {input: fallback, problems: listAddressProblems(), baseline: fallback, sheet: "", copies: []};

  // Links of 0.12.0 and earlier have the disk's latency as a parameter of one page.
  if (/[?&]s\.latency=/.test(readQuery())) replaceQuery(readQuery().replace(/(?<=[?&])s\.latency=/, "etcdDiskMs="));

  const link = readScenario(catalog);
  // Before version 12, the memo compared a what-if with its baseline, which later took a parameter.
  const isEarlyMemo =
    link.earlierRelease && link.earlierRelease.version < 12 && /\/memo(\.html)?$/.test(location.pathname);
  const query = appendQueryParameters(readQuery(), isEarlyMemo ? "d.layouts=false" : "");
  const {baseline, sheet, copies, ...compared} = parseComparison(query, catalog);
  const problems = [...link.problems, ...compared.problems];
  if (!hasLinkedPlan(readQuery())) return {input: fallback, problems, baseline: fallback, sheet, copies};

  // Before version 15, milestones did not set the fleet size of a link.
  const isSized = link.earlierRelease && link.earlierRelease.version < 15;
  const input = isSized ? link.input : resolveFleetSize(link.input, catalog, getTodayIsoDate());
  return {...link, input, baseline: baseline ?? input, sheet, copies, problems};
}

/**
 * Parses the scenario in the page's URL. A comparison link ("?a=…&b=…") is first rewritten to an ordinary link that
 * opens the selected scenario, with scenario A as its baseline. The new URL retains all compared scenarios, in order.
 */
function readScenario(catalog: Catalog): ParsedScenarioQuery {
  const {comparison, readings, ...messages} = parseComparisonQuery(readQuery(), catalog);
  if (!comparison.scenarios.length) {
    const link = parseScenarioQuery(readQuery(), catalog);
    return {...link, readings: [...offerSitePlan(readQuery(), catalog), ...(link.readings ?? [])]};
  }

  const {scenarios, pick = 0, reason} = comparison;
  const parameters = [
    formatMemo({...NO_MEMO, rationale: reason}),
    formatComparison({baseline: pick > 0 ? scenarios[0] : undefined}, catalog),
    scenarios.length > 1 && formatCopies(scenarios, catalog)
  ];
  const query = appendQueryParameters(
    formatScenarioQuery(scenarios[pick] ?? {}, catalog),
    parameters.filter(Boolean).join("&")
  );
  replaceQuery(query);
  return {...parseScenarioQuery(query, catalog), ...messages, readings: readings[pick] ?? []};
}

/** Returns the parameters of a query that belong to a page, such as "w.nodes=500". */
export function readPageParameters(query = readQuery()): string {
  return extractPageSpecificQueryParams(query)
    .split("&")
    .filter((parameter) => !isDocumentParameter(parameter))
    .join("&");
}

export function writeDocumentToUrl(store: ScenarioStore, parameters = readPageParameters()): void {
  replaceQuery(appendQueryParameters(formatDocumentQuery(store), parameters));
}

/** Returns the page's link, with the results that are known by now. */
export const formatPageUrl = (store: ScenarioStore): string => toUrl(formatDocumentQuery(store));

/** Returns the share link, with the start month and the current results of the scenario and its baseline. */
export async function formatShareUrl(store: ScenarioStore): Promise<string> {
  const {input, comparison} = await recordDocument(store, "link");
  return toUrl(appendQueryParameters(joinQuery(input, comparison, store.catalog), formatMemo(store.memo)));
}

const toUrl = (query: string): string =>
  location.origin + location.pathname + formatAddress(appendQueryParameters(query, readPageParameters()), readAnchor());

/** Returns whether the site's address is a loopback address, which other computers cannot open. */
export function isServedLocally(): boolean {
  return /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1\])$/.test(location.hostname);
}

/** Returns the query of the document alone, with the results that are known by now. */
export function formatDocumentQuery(store: ScenarioStore): string {
  const {value, baseline, sheet, memo, catalog, differsFromBaseline} = store;
  const other = differsFromBaseline ? withKnownResult(baseline, catalog) : undefined;
  const query = joinQuery(
    withKnownResult(value, catalog),
    formatComparison({baseline: other, sheet}, catalog),
    catalog
  );
  return appendQueryParameters(query, formatMemo(memo));
}

export const joinQuery = (input: ScenarioInput, comparison: string, catalog: Catalog): string =>
  appendQueryParameters(formatScenarioQuery(input, catalog, pickChosenFields), comparison);
