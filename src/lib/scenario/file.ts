import type {Catalog} from "../catalog/tables.js";
import {freeName, isObject, jsonInText, parseJson, tryParseJson, valueOrThrow, withErrorPrefix} from "../text/parse.js";
import {type FieldKey, fields, type ScenarioInput} from "./fields.js";
import {growthFieldNamed} from "./growth-fields.js";
import {applyLegacyDefaults, retiredDefaults, VERSION} from "./legacy-defaults.js";
import {type OpenedScenario, ofSecond, withReadings} from "./link.js";
import {parseValue} from "./parse.js";
import {problemText, scenarioProblem, withoutDerivedFields} from "./scenario.js";

export const scenarioSchemaId = "headroom.scenario/2";
const planSchemaId = "headroom.plan/2";
const firstScenarioId = "headroom.scenario/1";
const firstPlanId = "headroom.plan/1";

/**
 * Reads a scenario from the text of a file: a scenario as saved here, or a plan, of which it takes the scenario. What it
 * leaves out is that of the version that saved it. One without a schema was written by hand, and is read as of today.
 *
 * @param catalog with it, machines of a plan that follow from its clusters are left to follow them
 * @throws Error that names the field and what it takes.
 */
export function parseScenarioFile(text: string, catalog?: Catalog): OpenedScenario {
  const content = parseJson(jsonInText(text).at(-1) ?? text);
  if (!isObject(content)) throw new Error(`must contain a scenario object, such as {"clusters": 300, ...}`);
  const {schema, version, ...rest} = content;
  if (schema === planSchemaId || schema === firstPlanId) return {input: scenarioOfPlan(rest, catalog)};
  if (schema !== undefined && schema !== scenarioSchemaId && schema !== firstScenarioId)
    throw new Error(`schema must be ${scenarioSchemaId} or ${planSchemaId}, got ${JSON.stringify(schema)}`);
  const input = checkScenario(rest);
  if (schema === firstScenarioId) return {input: applyLegacyDefaults(input, 1)};
  if (schema && version === undefined && catalog) return ofSecond(input, catalog);
  if (version === undefined) return withReadings(input);
  return {input: applyLegacyDefaults(input, checkVersion(version))};
}

function checkVersion(version: unknown): number {
  if (typeof version === "number" && Number.isInteger(version) && version >= 1 && version <= VERSION) return version;
  throw new Error(`version must be a whole number from 1 to ${VERSION}, got ${JSON.stringify(version)}`);
}

/** A plan has every field of its time: what it lacks came later. Machines and choices that followed from others do so again. */
function scenarioOfPlan({scenario, auto}: Readonly<Record<string, unknown>>, catalog?: Catalog): ScenarioInput {
  if (!isObject(scenario)) throw new Error("is a plan without a scenario field");
  const unset = Array.isArray(auto) ? auto.map((name) => [name, "auto"]) : [];
  const planned = checkScenario({...scenario, ...Object.fromEntries(unset)});
  const written = applyLegacyDefaults(planned, planned.platform ? 3 : 1);
  return catalog ? withoutDerivedFields(written, catalog) : written;
}

/** @throws Error that names the first field that is wrong, unknown ones included */
export function checkScenario(object: Readonly<Record<string, unknown>>): ScenarioInput {
  const entries = Object.entries(object).map(([key, value]) => {
    if (!Object.hasOwn(fields, key)) throw new Error(`${JSON.stringify(key)} is not a valid scenario field`);
    return [key, withErrorPrefix(key, () => valueOrThrow(parseValue(fields[key as FieldKey], value)))];
  });
  const input: ScenarioInput = Object.fromEntries(entries);
  const problem = scenarioProblem(input);
  if (problem) throw new Error(problemText(problem));
  return input;
}

export const growthFileSchema = "headroom.growth-input/1";

/** Growth files had no version up to this one, so a file without a version keeps its defaults. */
const UNVERSIONED_GROWTH_FILE = 4;

export interface GrowthFile {
  /** The settings in the file. */
  readonly input: ScenarioInput;
  /** The growth defaults of the file's version that differ from today's. A scenario and flags override them. */
  readonly defaults: ScenarioInput;
}

/** @throws Error that names the field and what it takes */
export function parseGrowthFile(text: string): GrowthFile {
  const content = parseJson(jsonInText(text).at(-1) ?? text);
  if (!isObject(content)) throw new Error('must contain growth settings, such as {"clustersPercent": 20, ...}');
  const {schema = growthFileSchema, version = UNVERSIONED_GROWTH_FILE, step = "auto", ...settings} = content;
  if (schema !== growthFileSchema) throw new Error(`schema must be ${growthFileSchema}, got ${JSON.stringify(schema)}`);
  const unknown = Object.keys(settings).find((name) => !growthFieldNamed(name));
  if (unknown !== undefined) throw new Error(`${JSON.stringify(unknown)} is not a valid growth field`);

  const retired = Object.entries(retiredDefaults(checkVersion(version)));
  return {
    input: checkScenario({...settings, ...(step !== "auto" && {purchaseMonths: step})}),
    defaults: Object.fromEntries(retired.filter(([key]) => key === "purchaseMonths" || growthFieldNamed(key)))
  };
}

export function formatScenarioFile(input: ScenarioInput): string {
  return `${JSON.stringify({schema: scenarioSchemaId, version: VERSION, ...input}, null, 2)}\n`;
}

export interface SavedScenario {
  readonly name: string;
  readonly query: string;
}

/** What a browser has kept: the scenarios, and entries that cannot be read, which are written back as they were. */
export interface SavedScenarios {
  readonly scenarios: readonly SavedScenario[];
  readonly unread: readonly unknown[];
  /** What is wrong with the text as a whole; it is then no list to write to. */
  readonly problem?: string;
}

const SCHEMA = "headroom.saved/1";
export const MOST_SAVED = 50;
const MOST_NAME = 80;
const MOST_QUERY = 20_000;

/** Never throws. */
export function parseSaved(text: string): SavedScenarios {
  if (text === "") return {scenarios: [], unread: []};
  const content = tryParseJson(text);
  if (!isObject(content) || content.schema !== SCHEMA || !Array.isArray(content.scenarios))
    return {scenarios: [], unread: [], problem: `the saved scenarios are not in the supported format (${SCHEMA})`};
  const entries: unknown[] = content.scenarios;
  return {scenarios: entries.filter(isSaved), unread: entries.filter((entry) => !isSaved(entry))};
}

export function formatSaved({scenarios, unread}: SavedScenarios): string {
  return JSON.stringify({schema: SCHEMA, scenarios: [...scenarios, ...unread]});
}

/** @throws Error where there are as many as are kept, or the link is too long */
export function withSaved(saved: SavedScenarios, {name, query}: SavedScenario): SavedScenarios {
  const {scenarios} = saved;
  if (scenarios.some((other) => other.name === name && other.query === query)) return saved;
  if (scenarios.length >= MOST_SAVED)
    throw new Error(
      `you have reached the limit of ${MOST_SAVED} saved scenarios. Delete a scenario on the Decision memo page`
    );
  if (query.length > MOST_QUERY)
    throw new Error(`the scenario link exceeds ${MOST_QUERY} characters. Save the scenario as a file instead`);
  const taken = scenarios.map((other) => other.name);
  return {...saved, scenarios: [...scenarios, {name: freeName(name, taken, MOST_NAME), query}]};
}

function isSaved(entry: unknown): entry is SavedScenario {
  if (!isObject(entry)) return false;
  const {name, query} = entry;
  return (
    typeof name === "string" &&
    name.trim() !== "" &&
    name.length <= MOST_NAME &&
    typeof query === "string" &&
    query.length <= MOST_QUERY
  );
}
