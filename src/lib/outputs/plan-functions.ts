// Implements the functions that return a plan, its files or its settings, for both the library and `headroom/workbook`.

import {explainPlanOrFailureValue} from "../analyses/failure/explain.js";
import {forecastGrowth} from "../analyses/growth/forecast.js";
import {explainJsonPath} from "../analyses/growth/json-paths.js";
import {defaultSimulationSettings} from "../analyses/risk/parameters.js";
import {simulatePlanRisk, toSizedFleet} from "../analyses/risk/risk.js";
import {copyLazily} from "../common/engine/lazy-copy.js";
import {isObject, withErrorPrefix} from "../common/text/parse.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {parseScenarioFile, parseScenarioObject} from "../inputs/scenario/file.js";
import {withVersion} from "../inputs/scenario/file-version.js";
import type {ScenarioWithAlternatives} from "../inputs/scenario/link.js";
import {omitResult} from "../inputs/scenario/saved-result.js";
import {addAliases, keepLastSpelling} from "../inputs/scenario/short-forms.js";
import type {Explanation} from "../model/base/explanation.js";
import {planBom} from "../model/plan/bom-plan.js";
import {buildPlanFile, formatPlanJson, type PlanFile} from "./plan-file.js";
import {type DateOptions, openScenario, type RowSource, readScenario, resolveToday} from "./row-functions.js";
import {buildBomTable} from "./tables/bom.js";
import {formatTableCsv} from "./tables/table.js";

export function parseScenario(source: RowSource, content: unknown): ScenarioInput {
  return addAliases(structuredClone(withVersion(readSettings(source, content))));
}

/** Validates a scenario or a plan, and returns its settings with the management clusters that it was saved with. */
export function readSettings(source: RowSource, content: unknown): ScenarioInput {
  const parsed = parseContent(content, source.catalog);
  if (!parsed.input.saved) return parsed.input;

  const {managementClusters, minManagementClusters, lockedCounts, placement, keptPlacement} = openScenario(
    source,
    parsed,
    {}
  ).input;
  return {
    ...omitResult(parsed.input),
    ...(managementClusters && {managementClusters}),
    ...(minManagementClusters && {minManagementClusters}),
    ...(lockedCounts && {lockedCounts}),
    ...(placement && {placement}),
    ...(keptPlacement && {keptPlacement})
  };
}

function parseContent(content: unknown, catalog: Catalog): ScenarioWithAlternatives {
  if (typeof content === "string") return withErrorPrefix("scenario file:", () => parseScenarioFile(content, catalog));
  if (!isObject(content)) throw new Error('a scenario must be an object or JSON text, such as {"clusters": 300}');
  return parseScenarioObject(keepLastSpelling(content), catalog);
}

interface PlanFileOptions extends DateOptions {
  readonly details?: boolean;
}

export function plan(source: RowSource, scenario: ScenarioInput = {}, options: PlanFileOptions = {}): PlanFile {
  const {input, catalog: priced} = readScenario(source, scenario, options);
  const planned = planBom(input, priced);
  // Price the plan now, so that an error comes from this call and not from a later read.
  void planned.ordered.cost;
  // Plans share cached objects, so return a copy that the caller can modify.
  return copyLazily(buildPlanFile(planned, priced, resolveToday(source, options), options.details));
}

export const planJson = (source: RowSource, scenario: ScenarioInput = {}, options: PlanFileOptions = {}): string =>
  formatPlanJson(plan(source, scenario, options));

export function explain(
  source: RowSource,
  scenario: ScenarioInput,
  path: string,
  options: DateOptions = {}
): Explanation {
  const {input, catalog: priced} = readScenario(source, scenario, options);
  return explainJsonPath(
    planBom(input, priced),
    priced,
    path,
    options.today ?? source.getToday(),
    explainPlanOrFailureValue
  );
}

interface RiskOptions extends DateOptions {
  readonly draws?: number;
  readonly seed?: number;
}

type SimulatedRisk = ReturnType<typeof simulatePlanRisk>["risk"];

export function risk(
  source: RowSource,
  scenario: ScenarioInput,
  options: RiskOptions = {}
): Pick<SimulatedRisk, "draws" | "seed" | "results" | "limits" | "managementClusters"> {
  const {input, catalog: priced} = readScenario(source, scenario, options);
  validateRiskOptions(options);
  const {today: _, ...settings} = options;
  const {draws, seed, results, limits, managementClusters} = simulatePlanRisk(toSizedFleet(input, priced), priced, {
    ...defaultSimulationSettings,
    ...settings
  }).risk;
  return {draws, seed, results, limits, managementClusters};
}

export function bomCsv(source: RowSource, scenario: ScenarioInput = {}, options: DateOptions = {}): string {
  const {input, catalog: priced} = readScenario(source, scenario, options);
  const today = options.today ?? source.getToday();
  return formatTableCsv(buildBomTable(forecastGrowth(input, priced, today), today));
}

function validateRiskOptions({draws, seed}: RiskOptions): void {
  if (draws !== undefined && !(Number.isInteger(draws) && draws >= 1))
    throw new Error(`options.draws must be a whole number of at least 1, such as 500, got ${draws}`);
  if (seed !== undefined && !Number.isFinite(seed))
    throw new Error(`options.seed must be a number, such as 1, got ${seed}`);
}
