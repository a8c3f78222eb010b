import type {Catalog} from "../catalog/tables.js";
import {formatLink, namesBasis, parseStoredLink} from "../scenario/link.js";
import {quoted} from "../text/parse.js";
import {type Comparison, letters, MOST_COMPARED, MOST_REASON} from "./comparison.js";

/**
 * Writes scenarios as one query, "?a=clusters=300&b=clusters=300;layout=multi": each as its own link has it, with
 * semicolons for what would end it.
 */
export function formatComparison({scenarios, pick, reason}: Comparison, catalog: Catalog): string {
  const parts = scenarios.map((input, index) => `${letters[index]}=${embedded(formatLink(input, catalog))}`);
  if (pick !== undefined) parts.push(`pick=${letters[pick]}`);
  if (reason) parts.push(`reason=${encodeURIComponent(reason).replace(/%20/g, "+")}`);
  return parts.length ? `?${parts.join("&")}` : "";
}

/** A link as the value of a parameter. What it has escaped itself is escaped once more, but for spaces. */
function embedded(link: string): string {
  return link.slice(1).replaceAll("%", "%25").replaceAll("&", ";");
}

/** Never throws. A query that names no scenario by a letter has none; `readings` are what else each may mean. */
export function parseComparison(query: string, catalog: Catalog) {
  const given = [...new URLSearchParams(query)];
  const textOf = (name: string) => given.find(([other]) => other === name)?.[1];
  const names = given.map(([name]) => name);
  const all = [...new Set(names)].filter((name) => /^[a-j]$/.test(name)).sort();
  const isOwn = (name: string) => [...all, "pick", "reason"].includes(name);
  const used = all.slice(0, MOST_COMPARED);
  const queries = used.map((letter) => queryOf(textOf(letter) ?? ""));
  const isFirst = queries.some((query) => query && !namesBasis(query)); // then one without any is all defaults of then
  const read = queries.map((query) => parseStoredLink(query || (isFirst ? "v=1" : ""), catalog));
  const [reason = "", letter] = [textOf("reason"), textOf("pick")];
  const pick = letter && used.includes(letter) ? used.indexOf(letter) : undefined;
  const twice = names.filter((name, index) => isOwn(name) && names.indexOf(name) < index);
  const unknown = [...new Set(names)].filter((name) => !isOwn(name));
  const problems = [
    ...twice.map((name) => `${name} appears twice; using the first value`),
    ...read.flatMap(({problems}, index) => problems.map((problem) => `scenario ${used[index]}: ${problem}`)),
    ...all
      .slice(MOST_COMPARED)
      .map((one) => `scenario ${one} was ignored: at most ${MOST_COMPARED} scenarios can be compared`),
    ...unknown.map((name) => `${quoted(name, 40)} is not part of a comparison and was ignored`)
  ];
  if (reason.length > MOST_REASON)
    problems.push(
      `reason must be at most ${MOST_REASON} characters long, got ${reason.length}; the text was truncated`
    );
  if (letter !== undefined && pick === undefined)
    problems.push(`pick must be one of ${used.join(", ")}, got ${quoted(letter, 40)}; no scenario is selected`);
  const comparison = {scenarios: read.map(({input}) => input), pick, reason: reason.slice(0, MOST_REASON)};
  return {comparison, problems, readings: read.map(({readings = []}) => readings)};
}

/** A value as the query of a scenario: with semicolons as written here, or with ampersands as others may write it. */
function queryOf(text: string): string {
  return text.includes("&") ? text : text.replaceAll(";", "&");
}
