// Implements the functions that return rows, for both the library and `headroom/workbook`.

import {isUpfrontAdjusted} from "../analyses/bom/upfront.js";
import {assessDesign} from "../analyses/designs/assessment/assess.js";
import {createFleet} from "../analyses/designs/candidates/settings.js";
import {listByHubCount} from "../analyses/designs/options/further.js";
import {buildDesignReport} from "../analyses/designs/report.js";
import {runSteps} from "../analyses/designs/steps.js";
import {forecastGrowth} from "../analyses/growth/forecast.js";
import {listSpending, type SpendingRow} from "../analyses/growth/spending.js";
import {rejectInvalidFormulas} from "../analyses/notebook/problems.js";
import {type LinkRow, type RegionRow, toLinkRows, toRegionRows} from "../analyses/regions/rows.js";
import {MAX_SWEEP_SCENARIOS} from "../analyses/sweep/grid.js";
import {parsePartialDate} from "../common/text/dates.js";
import {formatNumber} from "../common/text/format.js";
import type {PlaceFinder} from "../inputs/catalog/gazetteer.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {misplacesDiscount} from "../inputs/scenario/discount.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {parseScenarioObject, validateScenario} from "../inputs/scenario/file.js";
import {withVersion} from "../inputs/scenario/file-version.js";
import {separateResize} from "../inputs/scenario/fleet/overruled-rows.js";
import {hasRegionalProfiles} from "../inputs/scenario/fleet/profiles.js";
import type {ScenarioWithAlternatives} from "../inputs/scenario/link.js";
import {locateRegions} from "../inputs/scenario/locate.js";
import {countMachines, mergeSettings} from "../inputs/scenario/machine-ratio.js";
import {resizeRegionList} from "../inputs/scenario/resize-regions.js";
import {omitResult} from "../inputs/scenario/saved-result.js";
import {type FieldValidationError, formatFieldValidationError} from "../inputs/scenario/scenario.js";
import {expandShortForms, keepLastSpelling} from "../inputs/scenario/short-forms.js";
import {planBom} from "../model/plan/bom-plan.js";
import {type PreparedScenario, prepareScenario} from "../model/plan/prepare.js";
import {openSavedPlan} from "../model/plan/saved-counts.js";
import {
  type BomRow,
  type DesignRow,
  type ForecastRow,
  type SweepRow,
  type TcoColumns,
  toBomRows,
  toDesignRows,
  toForecastRows,
  toSweepRow,
  toTcoColumns
} from "./notebook-rows.js";
import {type RegionCostRow, toRegionCostRows} from "./region-rows.js";

/** What differs between the library and a page. */
export interface RowSource {
  readonly catalog: Catalog;
  /** Returns the catalog with a scenario's price books. The model keeps its caches per catalog, so reuse the result. */
  readonly getPricedCatalog: (input: ScenarioInput) => Catalog;
  /** Looks up the name of a region that has no location yet. */
  readonly findPlace: PlaceFinder;
  /** Returns the current ISO date. */
  readonly getToday: () => string;
  /** Finds a valid setting that the plan cannot use. Without this function, the plan ignores such settings. */
  readonly findUnusableInput?: (prepared: PreparedScenario) => FieldValidationError | undefined;
}

export interface DateOptions {
  /** The ISO date from which growth counts. It defaults to the current date. */
  readonly today?: string;
}

export interface SweepOptions<Tco extends boolean> extends DateOptions {
  /** Whether to forecast each combination, which adds its TCO and whether it meets the requirements. */
  readonly tco?: Tco;
}

export type SweepAxes<Key extends keyof ScenarioInput> = {readonly [Field in Key]: readonly ScenarioInput[Field][]};
export type SweepResult<Key extends keyof ScenarioInput, Tco extends boolean = false> = SweepRow &
  (Tco extends true ? TcoColumns : unknown) &
  Required<Pick<ScenarioInput, Exclude<Key, keyof SweepRow>>>;

export function listBomRows(source: RowSource, scenario: ScenarioInput = {}, options: DateOptions = {}): BomRow[] {
  const {input, catalog} = readScenario(source, scenario, options);
  const planned = planBom(input, catalog);
  const isAdjusted = isUpfrontAdjusted(planned.ordered);
  const money = isAdjusted ? forecastGrowth(input, catalog, resolveToday(source, options)).money : undefined;
  return toBomRows({bomPlan: planned, money});
}

export function listForecastRows(
  source: RowSource,
  scenario: ScenarioInput = {},
  options: DateOptions = {}
): ForecastRow[] {
  const {input, catalog} = readScenario(source, scenario, options);
  if (input.mode === "milestones" && !input.milestones?.length)
    throw new Error('milestones must have at least one entry if mode is "milestones"');
  return toForecastRows(forecastGrowth(input, catalog, resolveToday(source, options)));
}

export function listDesignRows(
  source: RowSource,
  scenario: ScenarioInput = {},
  options: DateOptions = {}
): DesignRow[] {
  const {input, catalog} = readScenario(source, scenario, options);
  return toDesignRows(buildDesignReport(input, catalog, resolveToday(source, options)).rows);
}

export function listSpendingRows(
  source: RowSource,
  scenario: ScenarioInput = {},
  options: DateOptions = {}
): SpendingRow[] {
  const {input, catalog} = readScenario(source, scenario, options);
  return listSpending(forecastGrowth(input, catalog, resolveToday(source, options)));
}

export function listRegionCostRows(
  source: RowSource,
  scenario: ScenarioInput = {},
  options: DateOptions = {}
): RegionCostRow[] {
  const {input, catalog} = readScenario(source, scenario, options);
  const fleet = createFleet(input, catalog, resolveToday(source, options));
  return toRegionCostRows(runSteps(listByHubCount(fleet)), input);
}

export function listRegionRows(
  source: RowSource,
  scenario: ScenarioInput = {},
  options: DateOptions = {}
): RegionRow[] {
  const {input, catalog} = readScenario(source, scenario, options);
  return toRegionRows(planBom(input, catalog).ordered, catalog);
}

export function listLinkRows(source: RowSource, scenario: ScenarioInput = {}, options: DateOptions = {}): LinkRow[] {
  const {input, catalog} = readScenario(source, scenario, options);
  return toLinkRows(planBom(input, catalog).ordered, catalog);
}

export function listSweepRows<Key extends keyof ScenarioInput, Tco extends boolean = false>(
  source: RowSource,
  axes: SweepAxes<Key>,
  scenario: ScenarioInput = {},
  options: SweepOptions<Tco> = {}
): SweepResult<Key, Tco>[] {
  const {tco = false} = options;
  if (typeof tco !== "boolean") throw new Error(`options.tco must be true or false, got ${JSON.stringify(tco)}`);

  let combinations: object[] = [{}];
  for (const [key, values] of Object.entries(axes)) {
    if (!Array.isArray(values))
      throw new Error(`axes.${key} must be an array of values, got ${JSON.stringify(values)}`);
    if (combinations.length * values.length > MAX_SWEEP_SCENARIOS)
      throw new Error(`axes must produce at most ${formatNumber(MAX_SWEEP_SCENARIOS)} scenarios`);
    combinations = combinations.flatMap((others) => values.map((value) => ({...others, [key]: value})));
  }

  const fixed = expandShortForms(keepLastSpelling(scenario));

  // A fixed input may suit only some combinations, such as an AWS quota in a sweep over providers.
  const points = combinations.map((varied) => ({
    varied,
    ...loadScenario(source, varyScenario(fixed, varied, source.catalog), options)
  }));
  const problems = points.flatMap((point) => source.findUnusableInput?.(point) ?? []);
  const problem = problems.find(({field}) => problems.length === points.length || Object.hasOwn(axes, field));
  if (problem) throw new Error(formatFieldValidationError(problem));

  return points.map(({varied, input, catalog}) => {
    const bomPlan = planBom(input, catalog);
    const design = tco && assessDesign(input, catalog, resolveToday(source, options));
    return {...varied, ...toSweepRow(bomPlan), ...(design && toTcoColumns(design, bomPlan.ordered))};
  }) as SweepResult<Key, Tco>[];
}

/** Applies one combination of a sweep. A number of regions keeps the first named ones, and a discount keeps its cloud. */
function varyScenario(
  scenario: ScenarioInput,
  combination: {readonly regions?: unknown},
  catalog: Catalog
): ScenarioInput {
  const validateSettings = (settings: ScenarioInput) => parseScenarioObject(settings, catalog).input;
  const varied: ScenarioInput = expandShortForms({...combination});
  const {regions, ...others} = varied;
  const resizesRegions = Number.isInteger(combination.regions) && namesRegions(scenario);
  const base = scaleMachines(scenario, varied);
  const input = resizesRegions
    ? mergeVaried(
        withVersion(resizeRegionList(validateSettings(base), validateScenario({regions}).regions?.length ?? 1)),
        others
      )
    : mergeVaried(base, varied);

  const changesCloud = !("discountPercent" in varied) && ("priceBook" in varied || "provider" in varied);
  const losesDiscount =
    changesCloud && scenario.discountPercent && misplacesDiscount(validateSettings(scenario), validateSettings(input));
  return losesDiscount ? {...input, discountPercent: 0} : input;
}

/** Keeps the machines per cluster of a scenario that states both counts, as the CLI does. */
function scaleMachines(scenario: ScenarioInput, {clusters}: ScenarioInput): ScenarioInput {
  const {machines, clusters: stated, classes} = scenario;
  if (typeof clusters !== "number" || typeof machines !== "number" || !stated || classes?.length) return scenario;
  return {...scenario, machines: countMachines(clusters, machines / stated)};
}

const namesRegions = (scenario: ScenarioInput): boolean =>
  scenario.regions !== undefined || (Array.isArray(scenario.classes) && hasRegionalProfiles(scenario));

/** Merges the varied settings. Cluster profiles keep their proportions if a count varies. */
function mergeVaried(scenario: ScenarioInput, varied: ScenarioInput): ScenarioInput {
  if (!scenario.classes?.length || varied.classes) return mergeSettings(scenario, varied);

  // Scaling reads these settings, so they are validated first.
  const {classes, profileGrowth} = scenario;
  const {clusters, machines, regions} = varied;
  return mergeSettings(
    {...scenario, ...validateScenario({classes, ...(profileGrowth && {profileGrowth})})},
    {
      ...varied,
      ...validateScenario({
        ...(clusters !== undefined && {clusters}),
        ...(machines !== undefined && {machines}),
        ...(regions !== undefined && {regions})
      })
    }
  );
}

/**
 * Validates and prepares a scenario.
 *
 * @throws Error that names the invalid field and the values it accepts
 */
export function readScenario(source: RowSource, scenario: ScenarioInput, options: DateOptions): PreparedScenario {
  const prepared = loadScenario(source, scenario, options);
  const problem = source.findUnusableInput?.(prepared);
  if (problem) throw new Error(formatFieldValidationError(problem));
  return prepared;
}

function loadScenario(source: RowSource, scenario: ScenarioInput, options: DateOptions): PreparedScenario {
  const {settings, changes} = separateResize(keepLastSpelling(scenario));
  const parsed = parseScenarioObject(settings, source.catalog);
  const opened = openScenario(
    source,
    changes ? {...parsed, input: mergeSettings(omitResult(parsed.input), changes)} : parsed,
    options
  );
  rejectInvalidFormulas(opened.input, opened.catalog, resolveToday(source, options));
  return opened;
}

/** Locates and prepares a parsed scenario. A saved one gets the management clusters that it was saved with. */
export function openScenario(
  source: RowSource,
  parsed: ScenarioWithAlternatives,
  options: DateOptions
): PreparedScenario {
  const {input: located, problem} = locateRegions(parsed.input, source.findPlace, source.catalog);
  if (problem) throw new Error(`regionLocations ${problem}`);

  const priced = source.getPricedCatalog(located);
  const {input, catalog} = prepareScenario(located, priced, resolveToday(source, options));
  return {input: openSavedPlan(input, catalog, parsed), catalog};
}

export function resolveToday({getToday}: RowSource, {today = getToday()}: DateOptions): string {
  const parsed = parsePartialDate(String(today));
  if ("date" in parsed && parsed.date === today && /^\d{4}-\d\d-\d\d$/.test(today)) return today;
  throw new Error(`options.today must be a date such as 2027-01-31, got ${JSON.stringify(today)}`);
}
