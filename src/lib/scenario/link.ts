import {priceBookNames} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {shortDate} from "../text/dates.js";
import {formatCount, formatList, formatNumber, formatQuantity, formatUsd} from "../text/format.js";
import {joinList, quoted} from "../text/parse.js";
import {formatEnvironments} from "./environments.js";
import {type Amounts, type ClusterClass, type Field, fieldName, type Milestone, sizesIn} from "./field-kinds.js";
import {type FieldKey, fieldKeys, fieldNamed, fields, type ScenarioInput} from "./fields.js";
import {growthFieldNamed} from "./growth-fields.js";
import {applyLegacyDefaults, endOf, mayBeOfFirstTwo, VERSION, withOwnBook} from "./legacy-defaults.js";
import {formatMilestones} from "./milestones.js";
import {type Checked, formatAmounts, formatClasses, formatRegions, parseField} from "./parse.js";
import {bookOfScenario, changedFields, completeScenario, problemText, scenarioProblem} from "./scenario.js";

export interface OpenedScenario {
  readonly input: ScenarioInput;
  /** What else it may mean, where nothing says which version wrote it and that makes a difference. */
  readonly readings?: readonly Reading[];
}

/** `note` says when it is the right one and what differs; `take` is its button, and `written` the field of a file that says so. */
export type Reading = ReturnType<typeof olderReading>[number];

/** A scenario from a link, with one sentence for everything in the link that could not be used as it stands. */
export interface FromLink extends OpenedScenario {
  readonly problems: readonly string[];
}

/**
 * Formats a scenario as a query that names its defaults version and leaves those defaults out. It is never empty, because an
 * address without a query opens an example. The basis is always there, because the first versions recognize a link by it.
 */
export function formatLink(input: ScenarioInput, catalog: Catalog): string {
  const changed = {basis: fields.basis.default, ...changedFields(input, catalog)};
  const parameters = fieldKeys.flatMap((key) =>
    changed[key] === undefined ? [] : `${key}=${encode(fieldText(key, changed))}`
  );
  return `?${parameters.join("&")}&v=${VERSION}`;
}

export function fieldText(key: FieldKey, input: ScenarioInput): string {
  if (key === "classes") return formatClasses(input.classes ?? []);
  if (key === "environments") return formatEnvironments(input.environments ?? []);
  if (key === "milestones") return formatMilestones(input.milestones ?? []);
  const {type} = fields[key];
  if (type === "amounts") return formatAmounts((input[key] ?? {}) as Amounts);
  if (type === "date") return shortDate(String(input[key]));
  if (type === "names") return joinList((input[key] ?? []) as readonly string[]);
  return key === "regions" ? formatRegions(input.regions ?? fields.regions.default) : String(input[key]);
}

/** The same as people write it, where a field has words for that: "4 hosts, 16 cores, 64 GiB". */
export function typedText(key: FieldKey, input: ScenarioInput): string {
  const field: Field = fields[key];
  if (field.type !== "amounts" || !field.spoken) return fieldText(key, input);
  const words = Object.entries(field.spoken);
  const said = (size: Amounts) =>
    words.flatMap(([name, [unit]]) => (size[name] === undefined ? [] : formatQuantity(size[name], unit, String)));
  return sizesIn((input[key] ?? {}) as Amounts)
    .map((size) => said(size).join(", "))
    .join("; ");
}

/** Keeps what is legal in a query readable: commas, colons and at signs of regions. */
function encode(text: string): string {
  return encodeURIComponent(text)
    .replace(/%(2C|3A|40|2F)/g, decodeURIComponent)
    .replace(/%20/g, "+");
}

/** Never throws. Numbers outside their range are taken to its end, everything else falls back. */
export function parseLink(query: string, catalog: Catalog): FromLink {
  const {input, problems, readings} = parseFields(query, catalog);
  const keyOf = (name: string) => growthFieldNamed(name.slice(2));
  const old = parametersOf(query).filter(
    ([name, text]) => name.startsWith("g.") && keyOf(name) && `${name}=${text}` !== "g.step=auto"
  );
  const {input: growth, problems: wrong} = readParameters(old, "growth", keyOf, parseParameter);
  const grown = readings?.map((reading) => ({...reading, input: {...reading.input, ...growth}}));
  return {input: {...input, ...growth}, problems: [...problems, ...wrong], ...(grown && {readings: grown})};
}

/** Without growth behind `g.`, which every version has written and so says nothing of which one did. */
function parseFields(query: string, catalog: Catalog): FromLink {
  const own = parametersOf(query).filter(([name]) => !isPageParameter(name) && name !== "v");
  const {input, problems} = readParameters(own, "a scenario", fieldNamed, parseParameter);
  const version = new URLSearchParams(query).get("v");
  const isKnown = version !== null && /^\d+$/.test(version) && Number(version) >= 1 && Number(version) <= VERSION;
  if (version !== null && !isKnown)
    problems.push(`v must be a version from 1 to ${VERSION}, got ${quoted(version, 40)}. Using the current defaults`);
  const settled = settle(input, problems, catalog);
  if (isKnown) return {...settled, input: applyLegacyDefaults(settled.input, Number(version))};
  return {...settled, ...(namesBasis(query) ? ofSecond : ofFirst)(settled.input, catalog)};
}

/**
 * A link that was kept, or is part of a comparison: a program wrote it, and not somebody who left out what is usual today.
 * Without a basis it was the first version.
 */
export function parseStoredLink(query: string, catalog: Catalog): FromLink {
  const link = parseLink(query, catalog);
  const isFirst = !namesBasis(query) && !new URLSearchParams(query).has("v") && mayBeOfFirstTwo(link.input);
  return isFirst ? {input: applyLegacyDefaults(link.input, 1), problems: link.problems} : link;
}

export function namesBasis(query: string): boolean {
  return parametersOf(query).some(([name]) => fieldNamed(name) === "basis");
}

/** A link that says nothing of a version was typed by somebody who means today's defaults, or written by the first version. */
const ofFirst = (given: ScenarioInput, catalog: Catalog) => withReadings(given, olderReading(given, given, 1, catalog));

/** Links with a basis and files of the second schema that name no version were written by the second or the third. */
export function ofSecond(given: ScenarioInput, catalog: Catalog): OpenedScenario {
  const input = applyLegacyDefaults(given, 3);
  return withReadings(input, olderReading(given, input, 2, catalog));
}

/** A price of own servers stays in a scenario whose provider is changed to a cloud: it alone does not mean own hardware. */
export function withReadings(input: ScenarioInput, older: readonly Reading[] = []): OpenedScenario {
  const own = withOwnBook(input);
  const note = `This plan uses ${priceBookNames[bookOfScenario(input)]} prices, but it also overrides an on-premises price`;
  const atOwnPrices = {input: own, note, take: "Use on-premises prices", written: '"priceBook": "onprem"'};
  const readings = [...(own === input ? [] : [atOwnPrices]), ...older];
  return readings.length ? {input, readings} : {input};
}

/** What older defaults change most in a plan. */
const weightyFields = ["basis", "platform", "headroomPercent", "hosts", "priceBook"] as const;

/** What one of the first two versions meant by it, where it can be theirs and that is another plan than `newer`. */
function olderReading(given: ScenarioInput, newer: ScenarioInput, version: 1 | 2, catalog: Catalog) {
  const input = applyLegacyDefaults(given, version);
  const [now, then] = [completeScenario(newer, catalog), completeScenario(input, catalog)];
  const differing = weightyFields.filter((key) => now[key] !== then[key]);
  if (!differing.length || !mayBeOfFirstTwo(given)) return [];
  const taken = differing.map((key) => `${fields[key].label}: ${shownValue(key, then)}`).join(", ");
  const note = `If this plan was created before ${endOf[version]}, it used different defaults (${taken})`;
  return [{input, note, take: "Use the older defaults", written: `"version": ${version}`}];
}

function parseParameter(key: FieldKey, text: string): Checked {
  const checked = parseField(fields[key], text, "link");
  // the least number of machines is that of the clusters: below it the default is the better guess
  const isShort = key === "machines" && "problem" in checked && checked.nearest === fields.machines.min;
  return isShort ? {problem: checked.problem} : checked;
}

/** Takes out what does not hold together: the rest is right field by field. */
function settle(input: ScenarioInput, problems: readonly string[], catalog: Catalog): FromLink {
  const problem = scenarioProblem(input);
  if (!problem) return {input, problems};
  const key = problem.field;
  const {[key]: _, ...rest} = input;
  const used = completeScenario(rest, catalog)[key];
  const instead = key === "classes" ? "a single cluster size" : typeof used === "object" ? "the default" : used;
  return settle(rest, [...problems, `${problemText(problem)}. Using ${instead} instead`], catalog);
}

/** What belongs to a page and not to the scenario begins with a letter and a dot, as in "w.nodes". */
const isPageParameter = (name: string) => /^[a-z]\./.test(name);

export const parametersOf = (query: string) => [...new URLSearchParams(query)];

/**
 * Never throws. A message names a field by its key, or by its parameter where `prefix` stands before that.
 *
 * @param subject whose fields they are, as in "is not a valid setting for a scenario"
 */
export function readParameters<Key extends string>(
  parameters: readonly (readonly [name: string, text: string])[],
  subject: string,
  keyOf: (name: string) => Key | undefined,
  parse: (key: Key, text: string) => Checked,
  prefix = ""
) {
  const input: Record<string, unknown> = {};
  const problems = parameters.flatMap(([name, text]) => {
    const key = keyOf(name);
    if (!key) return `${quoted(name, 40)} is not a valid setting for ${subject} and was ignored`;
    if (key in input) return `${prefix}${key} appears more than once. Using the first value`;
    const checked = parse(key, text);
    const value = "value" in checked ? checked.value : checked.nearest;
    if (value !== undefined) input[key] = value;
    return "problem" in checked ? `${prefix}${key} ${checked.problem}. Using ${value ?? "the default"} instead` : [];
  });
  return {input, problems};
}

/** The parameters of pages in a query, as they were written: "w.nodes=500", or "". */
export function pageParametersOf(query: string): string {
  return query
    .replace(/^\?/, "")
    .split("&")
    .filter((part) => isPageParameter(part) && !part.startsWith("g."))
    .join("&");
}

export function withPageParameters(link: string, parameters: string): string {
  if (!parameters) return link;
  return link ? `${link}&${parameters}` : `?${parameters}`;
}

/** A value as it is read, with its unit where the label does not say it: "5 min", "yes", "36 edge (1 machine each)". */
export function shownValue(key: FieldKey, input: ScenarioInput): string {
  const [field, value]: [Field, unknown] = [fields[key], input[key]];
  if (key === "milestones") return formatList((input.milestones ?? []).map(milestoneText));
  if (key === "classes") return formatList((input.classes ?? []).map(classText));
  if (field.type === "choice") return optionText(field, String(value));
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value === "number")
    return formatQuantity(value, fieldName(field) === field.label ? "" : (field.unit ?? ""));
  if (field.type === "amounts" && field.unit) return formatList(amountsOf(value as Amounts | undefined, field.unit));
  return typedText(key, input);
}

/** Formats each amount with its name and unit: "licenses $5,000/month". */
function amountsOf(amounts: Amounts = {}, unit: string): string[] {
  return Object.entries(amounts).map(([name, value]) =>
    unit === "USD/month"
      ? `${name.replaceAll("-", " ").replace("licences", "licenses")} ${formatUsd(value)}/month`
      : `${name} ${formatQuantity(value, unit)}`
  );
}

export function optionText({words}: Extract<Field, {type: "choice"}>, option: string): string {
  return words?.[option] ?? option;
}

const milestoneText = ({date, clusters}: Milestone) => `${formatCount(clusters, "clusters")} by ${shortDate(date)}`;

function classText({name, clusters, controlPlaneMachines, workers}: ClusterClass): string {
  return `${formatNumber(clusters)} ${name} (${formatCount(controlPlaneMachines + workers, "machines")} each)`;
}
