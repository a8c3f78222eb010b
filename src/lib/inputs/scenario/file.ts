// Reads and writes scenario files, growth files and the list of scenarios that is saved in the browser.

import {
  extractSettingsDocument,
  findNestedObjects,
  isObject,
  parseJson,
  tryParseJson,
  unwrapParseResult,
  withErrorPrefix
} from "../../common/text/parse.js";
import type {Catalog} from "../catalog/tables.js";
import {lacksStartDate} from "./dated-growth.js";
import type {EarlierReleaseResults} from "./earlier-release.js";
import {type FieldKey, type ScenarioInput, scenarioFields} from "./fields.js";
import {isWebPage, MAX_SAVED_NAME_LENGTH, rejectOtherFile, rejectOversizedFile} from "./file-kinds.js";
import {
  firstScenarioId,
  growthSettingsFileSchemaId,
  isEarlierPlan,
  planSchemaId,
  readVersion,
  scenarioSchemaId
} from "./file-version.js";
import {withoutRegionTotals} from "./fleet/json-form.js";
import {findGrowthFieldKey} from "./growth-fields.js";
import {
  applyLegacyDefaults,
  CURRENT_DEFAULTS_VERSION,
  getLegacyDefaults,
  isRetiredSetting,
  omitRedefinedDefaults
} from "./legacy-defaults.js";
import {
  applyVersion3DefaultsAndOfferVersion2,
  attachAlternativeInterpretations,
  extractPageSpecificQueryParams,
  interpretAsVersion,
  parseScenarioQuery,
  type ScenarioWithAlternatives
} from "./link.js";
import {findOverrideProblem} from "./overrides/validate.js";
import {parseFieldFromJson} from "./parse.js";
import {readPlanResult} from "./plan-result.js";
import {
  attachResult,
  dropRecord,
  findResult,
  isSealedFor,
  NO_RECORD,
  omitResult,
  sealResult,
  toRecord,
  type UnsealedResult
} from "./saved-result.js";
import {
  findConflictBetweenScenarioFields,
  formatFieldValidationError,
  omitFieldsAtDerivedDefaults,
  resolvePriceBookId
} from "./scenario.js";
import {describeUnknownField, expandShortForms, implyGrowthMode, toStandardNames} from "./short-forms.js";
import {nameOwnBook, readPlanFromPage} from "./site-plan.js";

/**
 * Parses a scenario file, or extracts the scenario from a plan file. Omitted fields get the defaults of the version
 * that saved the file. A file without a `schema` is assumed to be handwritten and gets the current defaults.
 *
 * @param catalog If given, a plan file's fields that equal their calculated defaults are left unset.
 * @throws Error that names the invalid field and its allowed values
 */
export function parseScenarioFile(text: string, catalog?: Catalog): ScenarioWithAlternatives {
  if (catalog && isWebPage(text)) return parseWebPage(text, catalog);

  const content = parseJson(extractSettingsDocument(text));
  if (!isObject(content)) throw new Error(`must contain a scenario object, such as {"clusters": 300, ...}`);
  rejectOversizedFile(content);
  if (content.schema === undefined) rejectOtherFile(content);
  return parseScenarioObject(content, catalog);
}

function parseWebPage(html: string, catalog: Catalog): ScenarioWithAlternatives {
  const plan = readPlanFromPage(html);
  if (!plan) throw new Error("is a web page without a plan. To save one, use File > Save as web page");

  const {problems, ...parsed} = parseScenarioQuery(plan.query, catalog);
  if (problems[0]) throw new Error(`has a damaged plan: ${problems[0].replace(/\. Using .*| and was ignored$/, "")}`);
  const comparison = extractPageSpecificQueryParams(plan.query);
  return {...parsed, book: plan.book, ...(comparison && {comparison})};
}

/** Reads the parsed content of a scenario file or plan file, or the `scenario` of a plan, like `parseScenarioFile()`. */
export function parseScenarioObject(
  content: Readonly<Record<string, unknown>>,
  catalog?: Catalog
): ScenarioWithAlternatives {
  if (content.schema === planSchemaId) return parsePlan(content, catalog);

  const {saved, comparison = "", $schema: _schema, $comment: _comment, ...written} = content;
  if (typeof comparison !== "string")
    throw new Error("comparison must be the text that Save to file wrote, or be omitted");

  const parsed = {
    ...parseSettings(restoreEstimates(written), readVersion(content), catalog),
    ...(comparison && {comparison})
  };
  const record = toRecord(saved);
  if (!catalog) return parsed;
  if (saved === undefined || saved === null) {
    if (!parsed.earlierRelease || parsed.input.approved) return parsed;
    const result = readPlanResult(written, parsed.input);
    return result
      ? {...parsed, input: attachResult(parsed.input, result, catalog)}
      : {...parsed, lostRecord: NO_RECORD};
  }

  // The library also accepts the scenario of an open plan, whose record is attached already.
  const isIntact =
    record &&
    (isSealedFor(record, pickSealedSettings(written)) || findResult({...parsed.input, saved: record}, catalog));
  return {
    ...parsed,
    ...(isIntact
      ? {input: attachResult(parsed.input, record, catalog)}
      : dropRecord(parsed.input, record, Boolean(parsed.earlierRelease)))
  };
}

/** Reads the scenario file inside a plan. It lists every setting, so those at their defaults are left unset. */
function parsePlan(
  {scenario, summary}: Readonly<Record<string, unknown>>,
  catalog?: Catalog
): ScenarioWithAlternatives {
  if (!isObject(scenario) || scenario.schema === planSchemaId) throw new Error("is a plan without a scenario field");

  const {input, earlierRelease, lostRecord} = parseScenarioObject(scenario, catalog);
  const monthlyUsd = isObject(summary) ? summary.amortizedMonthlyUsd : undefined;
  const cost = typeof monthlyUsd === "number" && {monthlyUsd, hasCustomPriceBook: Boolean(input.ownBook)};
  return {
    input: catalog ? omitFieldsAtDerivedDefaults(input, catalog) : input,
    ...(earlierRelease && {earlierRelease: {...earlierRelease, ...cost}}),
    ...(lostRecord && {lostRecord})
  };
}

/** Resets the numbers that a plan calculated to "auto", unless they were edited since. */
function restoreEstimates({estimates, ...settings}: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const unedited = Object.entries(isObject(estimates) ? estimates : {}).filter(([key, n]) => settings[key] === n);
  return {...settings, ...Object.fromEntries(unedited.map(([key]) => [key, "auto"]))};
}

/** Returns the part of a scenario file or plan file whose change drops its recorded result. */
export function pickSealedSettings(content: Readonly<Record<string, unknown>>): object {
  const {scenario, auto, version} = content;
  const {name: _name, saved: _saved, ...settings} = isObject(scenario) ? {...scenario, auto, version} : content;
  return settings;
}

function parseSettings(
  {schema, version: stated, ...rest}: Readonly<Record<string, unknown>>,
  version: number | undefined,
  catalog?: Catalog
): ScenarioWithAlternatives {
  if (version !== undefined && isEarlierPlan(schema))
    return {
      input: extractPlanScenario(rest, version, catalog),
      ...(version < CURRENT_DEFAULTS_VERSION && {
        earlierRelease: {version: stated === undefined ? 1 : version, ...extractPlanResults(rest)}
      })
    };
  if (schema !== undefined && schema !== scenarioSchemaId && schema !== firstScenarioId)
    throw new Error(`schema must be ${scenarioSchemaId} or ${planSchemaId}, got ${JSON.stringify(schema)}`);

  const input = validateScenario(rest, catalog);
  if (version === undefined) return attachAlternativeInterpretations(implyGrowthMode(input));
  if (schema === scenarioSchemaId && stated === undefined)
    return catalog
      ? {...applyVersion3DefaultsAndOfferVersion2(input, catalog), earlierRelease: {version}}
      : attachAlternativeInterpretations(input);

  // A program can add milestones to the settings that `parseScenario()` returned.
  const isFromProgram = schema === undefined && version >= FIRST_PARSED_VERSION;
  return interpretAsVersion(isFromProgram ? implyGrowthMode(input) : input, version);
}

/** The first version that the result of `parseScenario()` states. */
const FIRST_PARSED_VERSION = 19;

/**
 * Extracts the scenario from a plan file, resetting the values that Headroom calculated to "auto". A plan file lists
 * every field that existed when it was written, so a missing field gets its legacy default.
 */
function extractPlanScenario(
  {scenario, auto, platform, outlook, cost}: Readonly<Record<string, unknown>>,
  version: number,
  catalog?: Catalog
): ScenarioInput {
  if (!isObject(scenario)) throw new Error("is a plan without a scenario field");

  const autoEntries = Array.isArray(auto) ? auto.map((name) => [name, "auto"]) : [];
  const {saved: _saved, version: _version, estimates: _estimates, ...settings} = scenario;
  const planned = validateScenario({...settings, ...Object.fromEntries(autoEntries)}, catalog);
  const stated = version <= 11 ? omitRedefinedDefaults(planned) : planned;
  // A plan from the library records no version, but every plan lists the components that it was sized with.
  const keepsComponents = version > 11 || findNestedObjects(platform, ({id}) => id === "nkp-autoscaler").length > 0;
  const withDefaults = {
    ...planned,
    ...applyLegacyDefaults(stated, version),
    // Up to version 12, a cloud plan listed a purchase period that it did not use.
    ...(version <= 12 &&
      planned.purchaseMonths === 12 &&
      resolvePriceBookId(planned) !== "onprem" && {purchaseMonths: 6}),
    // Up to version 15, only the cost recorded a price file from the command line.
    ...(!planned.ownBook &&
      isObject(cost) &&
      typeof cost.ownBook === "string" &&
      cost.ownBook && {ownBook: nameOwnBook(cost.ownBook)}),
    // Up to version 14, only the forecast recorded the start date.
    ...(lacksStartDate(planned) && isObject(outlook) && validateScenario({start: outlook.from ?? "auto"})),
    ...(keepsComponents && {components: planned.components ?? {}})
  };
  return catalog ? omitFieldsAtDerivedDefaults(withDefaults, catalog) : withDefaults;
}

/** Extracts the cost of the BOM from a plan file. The result is empty if the plan was not priced. */
function extractPlanResults(file: Readonly<Record<string, unknown>>): Omit<EarlierReleaseResults, "version"> {
  const {cost} = isObject(file.firstOrder) ? file.firstOrder : file;
  if (!isObject(cost) || !isObject(cost.month) || !Number.isFinite(cost.month.plan)) return {};
  return {
    monthlyUsd: Number(cost.month.plan),
    hasCustomPriceBook: Boolean(cost.ownBook)
  };
}

/**
 * Validates an object as a scenario and returns its normalized fields. It accepts short forms, such as `regions: 2`.
 *
 * @param catalog If given, the IDs and values of overrides are checked too.
 * @throws Error that names the first invalid or unknown field
 */
export function validateScenario(object: Readonly<Record<string, unknown>>, catalog?: Catalog): ScenarioInput {
  const given = Object.entries(expandShortForms(object)).filter(([key]) => !isRetiredSetting(key));
  const entries = given.map(([key, value]) => {
    if (!Object.hasOwn(scenarioFields, key)) throw new Error(describeUnknownField(key));
    return [
      key,
      withErrorPrefix(key, () => unwrapParseResult(parseFieldFromJson(scenarioFields[key as FieldKey], value)))
    ];
  });

  const input = withoutRegionTotals(Object.fromEntries(entries));
  const problem = findConflictBetweenScenarioFields(input);
  if (problem) throw new Error(formatFieldValidationError(problem));
  const overrideProblem = catalog && findOverrideProblem(input, catalog);
  if (overrideProblem) throw new Error(`${overrideProblem.field}: ${overrideProblem.message}`);
  return input;
}

export interface ParsedGrowthSettingsFile {
  /** The settings in the file. */
  readonly input: ScenarioInput;
  /** The legacy growth defaults that applied when the file was written. Scenario fields and flags override them. */
  readonly defaults: ScenarioInput;
}

/**
 * Parses the JSON file that `--growth` names.
 *
 * @throws Error that names the invalid field and its allowed values
 */
export function parseGrowthSettingsFile(text: string): ParsedGrowthSettingsFile {
  const content = parseJson(extractSettingsDocument(text));
  if (!isObject(content)) throw new Error('must contain growth settings, such as {"clustersPercent": 20, ...}');
  const {schema = growthSettingsFileSchemaId, version: _, step = "auto", ...settings} = content;
  if (schema !== growthSettingsFileSchemaId)
    throw new Error(`schema must be ${growthSettingsFileSchemaId}, got ${JSON.stringify(schema)}`);
  const unknown = Object.keys(settings).find((name) => !findGrowthFieldKey(name));
  if (unknown !== undefined) throw new Error(`${JSON.stringify(unknown)} is not a valid growth field`);

  const retired = Object.entries(getLegacyDefaults(readVersion({...content, schema}) ?? CURRENT_DEFAULTS_VERSION));
  return {
    input: validateScenario({...settings, ...(step !== "auto" && {purchaseMonths: step})}),
    defaults: Object.fromEntries(retired.filter(([key]) => isGrowthDefault(key)))
  };
}

/** An old growth file says how the fleet grows, but not which BOM a new plan shows. */
const isGrowthDefault = (key: string): boolean =>
  key === "purchaseMonths" || (key !== "sizedFor" && findGrowthFieldKey(key) !== undefined);

/** Formats a scenario file with exactly these settings, and with their result and comparison if those are given. */
export function formatScenarioFile(input: ScenarioInput, result?: UnsealedResult, comparison = ""): string {
  const content = {...toScenarioFile(toStandardNames(omitResult(input)), result), ...(comparison && {comparison})};
  return `${JSON.stringify(content, null, 2)}\n`;
}

/** Returns the content of a scenario file. The settings can be in their short forms. */
export function toScenarioFile(settings: object, result?: UnsealedResult): object {
  const content = {schema: scenarioSchemaId, version: CURRENT_DEFAULTS_VERSION, ...settings};
  return result ? {...content, saved: sealResult(result, pickSealedSettings(content))} : content;
}

export interface SavedScenario {
  readonly name: string;
  readonly query: string;
  /** Whether the user chose the name, which then also names the option in the decision memo. */
  readonly isRenamed?: boolean;
}

/** The scenarios that releases up to 0.9.0 saved in the browser. */
export interface SavedScenarios {
  readonly scenarios: readonly SavedScenario[];
  /** The entries that could not be parsed. They are written back unchanged. */
  readonly unparsedEntries: readonly unknown[];
  /** The error message if the stored text as a whole is invalid. Callers must not overwrite the text in that case. */
  readonly problem?: string;
}

const SAVED_SCENARIOS_SCHEMA_ID = "headroom.saved/1";
/** A query holds the whole record of an approval. Browser storage holds about 5 million characters. */
const MAX_SAVED_QUERY_LENGTH = 4_000_000;

/** Parses the list of scenarios in browser storage. It reports invalid text in `problem` instead of throwing. */
export function parseSavedScenarios(text: string): SavedScenarios {
  if (text === "") return {scenarios: [], unparsedEntries: []};
  const content = tryParseJson(text);
  if (!isObject(content) || content.schema !== SAVED_SCENARIOS_SCHEMA_ID || !Array.isArray(content.scenarios))
    return {
      scenarios: [],
      unparsedEntries: [],
      problem: `the saved scenarios are not in the supported format (${SAVED_SCENARIOS_SCHEMA_ID})`
    };
  const entries: unknown[] = content.scenarios;
  return {
    scenarios: entries.filter(isSavedScenario),
    unparsedEntries: entries.filter((entry) => !isSavedScenario(entry))
  };
}

export function serializeSavedScenarios({scenarios, unparsedEntries: unread}: SavedScenarios): string {
  return JSON.stringify({schema: SAVED_SCENARIOS_SCHEMA_ID, scenarios: [...scenarios, ...unread]});
}

function isSavedScenario(entry: unknown): entry is SavedScenario {
  if (!isObject(entry)) return false;
  const {name, query} = entry;
  return (
    typeof name === "string" &&
    name.trim() !== "" &&
    name.length <= MAX_SAVED_NAME_LENGTH &&
    typeof query === "string" &&
    query.length <= MAX_SAVED_QUERY_LENGTH
  );
}
