// Converts scenarios to and from the query string of a link, including links that earlier releases wrote.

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

/** A scenario that was read from a link or file. */
export interface OpenedScenario {
  readonly input: ScenarioInput;
  /** Other plausible interpretations, such as older defaults if the link or file does not state its version. */
  readonly readings?: readonly Reading[];
}

/** An alternative interpretation of a link or file, which the user can choose instead. */
export interface Reading {
  readonly input: ScenarioInput;
  /** The message that says when this interpretation applies and what differs. */
  readonly note: string;
  /** The label of the button that selects this interpretation. */
  readonly take: string;
  /** The JSON property that selects this interpretation in a scenario file. */
  readonly written: string;
}

/** A scenario parsed from a link, with one message for each parameter that was ignored or corrected. */
export interface FromLink extends OpenedScenario {
  readonly problems: readonly string[];
}

/**
 * Formats a scenario as a query string that states the defaults version and omits default values. The query is never
 * empty, because a URL without one opens an example. It always has `basis`, by which early releases recognize a link.
 */
export function formatLink(input: ScenarioInput, catalog: Catalog): string {
  const changed = {basis: fields.basis.default, ...changedFields(input, catalog)};
  const parameters = fieldKeys.flatMap((key) =>
    changed[key] === undefined ? [] : `${key}=${encode(fieldText(key, changed))}`
  );
  return `?${parameters.join("&")}&v=${VERSION}`;
}

/** Formats a field's value in the syntax of links and flags. */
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

/** Formats a field's value as a user would type it, such as "4 hosts, 16 cores, 64 GiB" instead of key:number pairs. */
export function typedText(key: FieldKey, input: ScenarioInput): string {
  const field: Field = fields[key];
  if (field.type !== "amounts" || !field.spoken) return fieldText(key, input);
  const units = Object.entries(field.spoken);
  const formatSize = (size: Amounts) =>
    units.flatMap(([name, [unit]]) => (size[name] === undefined ? [] : formatQuantity(size[name], unit, String)));
  return sizesIn((input[key] ?? {}) as Amounts)
    .map((size) => formatSize(size).join(", "))
    .join("; ");
}

/** URL-encodes a value, but keeps commas, colons, at signs and slashes readable because a query allows them. */
function encode(text: string): string {
  return encodeURIComponent(text)
    .replace(/%(2C|3A|40|2F)/g, decodeURIComponent)
    .replace(/%20/g, "+");
}

/** Parses a query string and never throws. Out-of-range numbers are clamped, and other invalid values use defaults. */
export function parseLink(query: string, catalog: Catalog): FromLink {
  const {input, problems, readings: alternatives} = parseFields(query, catalog);

  const findKey = (name: string) => growthFieldNamed(name.slice(2));
  const growthParameters = parametersOf(query).filter(
    ([name, text]) => name.startsWith("g.") && findKey(name) && `${name}=${text}` !== "g.step=auto"
  );
  const {input: growth, problems: growthProblems} = readParameters(growthParameters, "growth", findKey, parseParameter);

  const withGrowth = alternatives?.map((alternative) => ({...alternative, input: {...alternative.input, ...growth}}));
  return {
    input: {...input, ...growth},
    problems: [...problems, ...growthProblems],
    ...(withGrowth && {readings: withGrowth})
  };
}

/** Parses all parameters except the `g.` growth settings, which every release wrote and so do not reveal a version. */
function parseFields(query: string, catalog: Catalog): FromLink {
  const parameters = parametersOf(query).filter(([name]) => !isPageParameter(name) && name !== "v");
  const {input, problems} = readParameters(parameters, "a scenario", fieldNamed, parseParameter);

  const version = new URLSearchParams(query).get("v");
  const isKnownVersion =
    version !== null && /^\d+$/.test(version) && Number(version) >= 1 && Number(version) <= VERSION;
  if (version !== null && !isKnownVersion)
    problems.push(`v must be a version from 1 to ${VERSION}, got ${quoted(version, 40)}. Using the current defaults`);

  const resolved = resolveConflicts(input, problems, catalog);
  if (isKnownVersion) return {...resolved, input: applyLegacyDefaults(resolved.input, Number(version))};
  return {...resolved, ...(namesBasis(query) ? ofSecond : interpretAsCurrentOrVersion1)(resolved.input, catalog)};
}

/**
 * Parses a link that Headroom itself wrote, such as a saved scenario or one side of a comparison. If such a link has
 * neither a basis nor a version, the first release wrote it, and that release's defaults apply.
 */
export function parseStoredLink(query: string, catalog: Catalog): FromLink {
  const link = parseLink(query, catalog);
  const isVersion1 = !namesBasis(query) && !new URLSearchParams(query).has("v") && mayBeOfFirstTwo(link.input);
  return isVersion1 ? {input: applyLegacyDefaults(link.input, 1), problems: link.problems} : link;
}

export function namesBasis(query: string): boolean {
  return parametersOf(query).some(([name]) => fieldNamed(name) === "basis");
}

/** Interprets a link without a version or basis using today's defaults, and offers version 1 as an alternative. */
const interpretAsCurrentOrVersion1 = (original: ScenarioInput, catalog: Catalog) =>
  withReadings(original, listLegacyAlternatives(original, original, 1, catalog));

/**
 * Interprets an unversioned link with a basis, or an unversioned schema 2 file. Version 2 or 3 wrote it, so the version
 * 3 defaults apply and version 2 is offered as an alternative.
 */
export function ofSecond(original: ScenarioInput, catalog: Catalog): OpenedScenario {
  const input = applyLegacyDefaults(original, 3);
  return withReadings(input, listLegacyAlternatives(original, input, 2, catalog));
}

/**
 * Attaches alternative interpretations to a scenario. A cloud scenario that overrides an on-premises price gets
 * on-premises pricing only as an alternative, because the override may be left over from another provider.
 */
export function withReadings(input: ScenarioInput, older: readonly Reading[] = []): OpenedScenario {
  const onPremInput = withOwnBook(input);
  const note = `This plan uses ${priceBookNames[bookOfScenario(input)]} prices, but it also overrides an on-premises price`;
  const onPremAlternative: Reading = {
    input: onPremInput,
    note,
    take: "Use on-premises prices",
    written: '"priceBook": "onprem"'
  };
  const alternatives = [...(onPremInput === input ? [] : [onPremAlternative]), ...older];
  return alternatives.length ? {input, readings: alternatives} : {input};
}

/** These are the fields whose legacy defaults change a plan the most. */
const highImpactFields = ["basis", "platform", "headroomPercent", "hosts", "priceBook"] as const;

/** Returns the scenario as version 1 or 2 meant it, if that version could have written it and the plan would differ. */
function listLegacyAlternatives(
  original: ScenarioInput,
  newer: ScenarioInput,
  version: 1 | 2,
  catalog: Catalog
): Reading[] {
  const input = applyLegacyDefaults(original, version);
  const current = completeScenario(newer, catalog);
  const legacy = completeScenario(input, catalog);
  const differing = highImpactFields.filter((key) => current[key] !== legacy[key]);
  if (!differing.length || !mayBeOfFirstTwo(original)) return [];

  const differences = differing.map((key) => `${fields[key].label}: ${shownValue(key, legacy)}`).join(", ");
  const note = `If this plan was created before ${endOf[version]}, it used different defaults (${differences})`;
  return [{input, note, take: "Use the older defaults", written: `"version": ${version}`}];
}

function parseParameter(key: FieldKey, text: string): Checked {
  const checked = parseField(fields[key], text, "link");
  // The real minimum is the cluster count, so the default is a better guess than clamping to the field's minimum.
  const isBelowMinimum = key === "machines" && "problem" in checked && checked.nearest === fields.machines.min;
  return isBelowMinimum ? {problem: checked.problem} : checked;
}

/** Drops fields that conflict with others, one at a time, until the scenario is valid, and reports each one. */
function resolveConflicts(input: ScenarioInput, problems: readonly string[], catalog: Catalog): FromLink {
  const problem = scenarioProblem(input);
  if (!problem) return {input, problems};
  const key = problem.field;
  const {[key]: _, ...rest} = input;
  const fallback = completeScenario(rest, catalog)[key];
  const fallbackText =
    key === "classes" ? "a single cluster size" : typeof fallback === "object" ? "the default" : fallback;
  return resolveConflicts(rest, [...problems, `${problemText(problem)}. Using ${fallbackText} instead`], catalog);
}

/** Returns whether a parameter belongs to a page instead of the scenario. Such names have a prefix, as in "w.nodes". */
const isPageParameter = (name: string) => /^[a-z]\./.test(name);

export const parametersOf = (query: string): [name: string, value: string][] => [...new URLSearchParams(query)];

/** The field values read from link parameters, with one message for each parameter that was ignored or corrected. */
export interface ParsedLinkParameters<Input = Record<string, unknown>> {
  readonly input: Input;
  readonly problems: string[];
}

/**
 * Parses link parameters into field values, reporting unknown, repeated and invalid parameters instead of throwing.
 *
 * @param subject The owner of the fields, as in "is not a valid setting for a scenario".
 * @param prefix The text that precedes a field's key in messages, such as "w.".
 */
export function readParameters<Key extends string>(
  parameters: readonly (readonly [name: string, text: string])[],
  subject: string,
  findKey: (name: string) => Key | undefined,
  parse: (key: Key, text: string) => Checked,
  prefix = ""
): ParsedLinkParameters {
  const input: Record<string, unknown> = {};
  const problems = parameters.flatMap(([name, text]) => {
    const key = findKey(name);
    if (!key) return `${quoted(name, 40)} is not a valid setting for ${subject} and was ignored`;
    if (key in input) return `${prefix}${key} appears more than once. Using the first value`;
    const checked = parse(key, text);
    const value = "value" in checked ? checked.value : checked.nearest;
    if (value !== undefined) input[key] = value;
    return "problem" in checked ? `${prefix}${key} ${checked.problem}. Using ${value ?? "the default"} instead` : [];
  });
  return {input, problems};
}

/** Returns the page-specific parameters of a query unchanged, such as "w.nodes=500", or "" if there are none. */
export function pageParametersOf(query: string): string {
  return query
    .replace(/^\?/, "")
    .split("&")
    .filter((parameter) => isPageParameter(parameter) && !parameter.startsWith("g."))
    .join("&");
}

export function withPageParameters(link: string, parameters: string): string {
  if (!parameters) return link;
  return link ? `${link}&${parameters}` : `?${parameters}`;
}

/** Formats a field's value for display, adding the unit if the label lacks it: "5 min", "yes" or "36 edge (…)". */
export function shownValue(key: FieldKey, input: ScenarioInput): string {
  const field: Field = fields[key];
  const value: unknown = input[key];
  if (key === "milestones") return formatList((input.milestones ?? []).map(describeMilestone));

  if (key === "classes") return formatList((input.classes ?? []).map(describeProfile));
  if (field.type === "choice") return optionText(field, String(value));
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value === "number")
    return formatQuantity(value, fieldName(field) === field.label ? "" : (field.unit ?? ""));
  if (field.type === "amounts" && field.unit)
    return formatList(formatNamedAmounts(value as Amounts | undefined, field.unit));
  return typedText(key, input);
}

/** Formats each amount with its name and unit: "licenses $5,000/month". */
function formatNamedAmounts(amounts: Amounts = {}, unit: string): string[] {
  return Object.entries(amounts).map(([name, value]) =>
    unit === "USD/month"
      ? `${name.replaceAll("-", " ").replace("licences", "licenses")} ${formatUsd(value)}/month`
      : `${name} ${formatQuantity(value, unit)}`
  );
}

export function optionText({words: labels}: Extract<Field, {type: "choice"}>, option: string): string {
  return labels?.[option] ?? option;
}

const describeMilestone = ({date, clusters}: Milestone) => `${formatCount(clusters, "clusters")} by ${shortDate(date)}`;

function describeProfile({name, clusters, controlPlaneMachines, workers}: ClusterClass): string {
  return `${formatNumber(clusters)} ${name} (${formatCount(controlPlaneMachines + workers, "machines")} each)`;
}
