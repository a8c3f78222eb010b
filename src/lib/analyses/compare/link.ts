// Writes a comparison of scenarios as a URL query, and parses it back.

import {quoteForMessage} from "../../common/text/parse.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {EarlierReleaseResults} from "../../inputs/scenario/earlier-release.js";
import {MAX_SAVED_NAME_LENGTH} from "../../inputs/scenario/file-kinds.js";
import type {AlternativeScenarioInterpretation} from "../../inputs/scenario/link.js";
import {formatScenarioQuery, hasSizingMethodParameter, parseSavedScenarioQuery} from "../../inputs/scenario/link.js";
import {
  comparedScenarioLetters,
  MAX_COMPARED_SCENARIOS,
  MAX_DECISION_RATIONALE_LENGTH,
  type ScenarioComparison
} from "./comparison.js";

/**
 * Formats a comparison as a URL query, such as "?a=clusters=300&b=clusters=300;layout=multi". Each lettered parameter
 * holds one scenario's own URL query, with semicolons in place of ampersands. "a.name" holds the name of option A.
 */
export function formatComparisonQuery(
  {scenarios, names = [], places = [], pick, reason}: ScenarioComparison,
  catalog: Catalog
): string {
  const parts = scenarios.map(
    (input, index) => `${comparedScenarioLetters[index]}=${escapeLink(formatScenarioQuery(input, catalog))}`
  );
  for (const [field, texts] of Object.entries({name: names, place: places}))
    for (const [index, text] of texts.entries())
      if (text) parts.push(String(new URLSearchParams({[`${comparedScenarioLetters[index]}.${field}`]: text})));
  if (pick !== undefined) parts.push(`pick=${comparedScenarioLetters[pick]}`);
  if (reason) parts.push(`reason=${encodeURIComponent(reason).replace(/%20/g, "+")}`);
  return parts.length ? `?${parts.join("&")}` : "";
}

/**
 * Escapes a scenario's URL query so that it can be nested in a query parameter: "%" becomes "%25" and "&" becomes ";".
 */
function escapeLink(link: string): string {
  return link.slice(1).replaceAll("%", "%25").replaceAll("&", ";");
}

/** The result of parsing the URL query of a scenario comparison. */
export interface ParsedComparisonQuery {
  readonly comparison: ScenarioComparison;
  /** A message for each part of the query that was ignored or changed. */
  readonly problems: readonly string[];
  /** For each scenario, other possible meanings of ambiguous values in the link, to offer to the user. */
  readonly readings: readonly (readonly AlternativeScenarioInterpretation[])[];
  /** It is present only if an earlier release wrote one of the scenarios. */
  readonly earlierRelease?: EarlierReleaseResults;
}

/**
 * Parses a comparison from a URL query, with one scenario in each of the parameters `a`, `b` and so on. It never
 * throws.
 */
export function parseComparisonQuery(
  query: string,
  catalog: Catalog,
  limit = MAX_COMPARED_SCENARIOS
): ParsedComparisonQuery {
  const entries = [...new URLSearchParams(query)];
  const getParameter = (name: string) => entries.find(([other]) => other === name)?.[1];
  const names = entries.map(([name]) => name);
  const scenarioLetters = [...new Set(names)].filter((name) => /^[a-j]$/.test(name)).sort();
  const isRecognized = (name: string) =>
    scenarioLetters.includes(name.replace(/\.(name|place)$/, "")) || ["pick", "reason"].includes(name);

  const used = scenarioLetters.slice(0, limit);
  const queries = used.map((letter) => toScenarioQuery(getParameter(letter) ?? ""));
  // If any scenario uses the first link format, an empty scenario means the defaults of that format.
  const isVersion1 = queries.some((query) => query && !hasSizingMethodParameter(query));
  const parsed = queries.map((query) => parseSavedScenarioQuery(query || (isVersion1 ? "v=1" : ""), catalog));

  const reason = getParameter("reason") ?? "";
  const letter = getParameter("pick");
  const pick = letter && used.includes(letter) ? used.indexOf(letter) : undefined;

  const duplicates = names.filter((name, index) => isRecognized(name) && names.indexOf(name) < index);
  const unknown = [...new Set(names)].filter((name) => !isRecognized(name));
  const problems = [
    ...duplicates.map((name) => `${name} appears twice; using the first value`),
    ...parsed.flatMap(({problems}, index) => problems.map((problem) => `scenario ${used[index]}: ${problem}`)),
    ...scenarioLetters
      .slice(limit)
      .map((extra) => `scenario ${extra} was ignored: at most ${limit} scenarios can be compared`),
    ...unknown.map((name) => `${quoteForMessage(name, 40)} is not part of a comparison and was ignored`)
  ];
  if (reason.length > MAX_DECISION_RATIONALE_LENGTH)
    problems.push(
      `reason must be at most ${MAX_DECISION_RATIONALE_LENGTH} characters long, got ${reason.length}; the text was truncated`
    );
  if (letter !== undefined && pick === undefined)
    problems.push(
      `pick must be one of ${used.join(", ")}, got ${quoteForMessage(letter, 40)}; no scenario is selected`
    );
  const optionNames = used.map((letter) => (getParameter(`${letter}.name`) ?? "").slice(0, MAX_SAVED_NAME_LENGTH));
  const places = used.map((letter) => (getParameter(`${letter}.place`) ?? "").slice(0, MAX_SAVED_NAME_LENGTH));
  const comparison = {
    scenarios: parsed.map(({input}) => input),
    ...(optionNames.some(Boolean) && {names: optionNames}),
    ...(places.some(Boolean) && {places}),
    pick,
    reason: reason.slice(0, MAX_DECISION_RATIONALE_LENGTH)
  };
  const earlierRelease = parsed.find((scenario) => scenario.earlierRelease)?.earlierRelease;
  return {
    comparison,
    problems,
    readings: parsed.map(({readings = []}) => readings),
    ...(earlierRelease && {earlierRelease})
  };
}

/** Converts a parameter value to a scenario query. It accepts both semicolons and ampersands as separators. */
function toScenarioQuery(text: string): string {
  return text.includes("&") ? text : text.replaceAll(";", "&");
}
