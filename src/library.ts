// Defines the public API of the Headroom package, which plans a fleet with the built-in tables and price books.

import {books, catalog, listTables, loadPlaces} from "./data/embedded-tables.js";
import {parseFleetList} from "./importers/parse-fleet.js";
import type {LinkRow, RegionRow} from "./lib/analyses/regions/rows.js";
import type {LimitRisk} from "./lib/analyses/risk/risk.js";
import type {Chance, Summary} from "./lib/analyses/risk/summary.js";
import {memoize} from "./lib/common/engine/memoize.js";
import {withPriceBooks} from "./lib/inputs/catalog/catalog-prices.js";
import {createPlaceFinder} from "./lib/inputs/catalog/gazetteer.js";
import {type PriceBookId, priceBookIds} from "./lib/inputs/catalog/price-books.js";
import type {Catalog} from "./lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "./lib/inputs/scenario/fields.js";
import {completeScenario, type FieldValidationError, resolvePriceBookIds} from "./lib/inputs/scenario/scenario.js";
import type {Explanation} from "./lib/model/base/explanation.js";
import {isOverridablePrice} from "./lib/model/cost/pricing.js";
import type {PreparedScenario} from "./lib/model/plan/prepare.js";
import {findUnusableHardwareChoice} from "./lib/model/plan/unusable-hardware.js";
import {findUnknownQuotaName} from "./lib/notices/open-quotas.js";
import {type AssumptionRow, listAssumptionRows} from "./lib/outputs/assumption-rows.js";
import type {BomRow, DesignRow, ForecastRow, SweepRow, TcoColumns} from "./lib/outputs/notebook-rows.js";
import type {PlanFile} from "./lib/outputs/plan-file.js";
import * as functions from "./lib/outputs/plan-functions.js";
import {
  listBomRows,
  listDesignRows,
  listForecastRows,
  listLinkRows,
  listRegionRows,
  listSweepRows,
  type RowSource
} from "./lib/outputs/row-functions.js";

export type {LinkRow, RegionRow} from "./lib/analyses/regions/rows.js";
export type {LimitRisk} from "./lib/analyses/risk/risk.js";
export type {Chance, Summary} from "./lib/analyses/risk/summary.js";
export type {LimitSeverity as LimitClass} from "./lib/inputs/catalog/vocabulary.js";
export type {ClusterProfile as FleetRow} from "./lib/inputs/scenario/field-kinds.js";
export type {
  ScenarioInput,
  ScenarioInput as ScenarioSettings,
  ScenarioInput as StoredScenario
} from "./lib/inputs/scenario/fields.js";
export type {Explanation} from "./lib/model/base/explanation.js";
export type {AssumptionRow} from "./lib/outputs/assumption-rows.js";
export type {
  BomRow,
  CostColumns,
  DesignRow,
  FleetColumns,
  ForecastRow,
  HardwareColumns,
  SweepRow,
  TcoColumns
} from "./lib/outputs/notebook-rows.js";
export type {PlanFile} from "./lib/outputs/plan-file.js";

/** Options for reading a fleet list. */
export interface FleetOptions {
  /** Corrections to the columns, as with `--columns`, such as `{Nodes: "machinesInRow"}`. */
  readonly columns?: Readonly<Record<string, string>>;
  /** Rules for the cells of whole columns, as with `--cells`, such as `{Nodes: "sum"}`. */
  readonly cells?: Readonly<Record<string, string>>;
  /** The plan to import into. It keeps its settings, its growth and its column choices. */
  readonly scenario?: ScenarioInput;
}

/** A fleet list as a scenario. */
export interface ParsedFleet {
  readonly scenario: ScenarioInput;
  /** How the list was read, as the site's preview says it. */
  readonly notes: readonly string[];
  /** The notes that say that clusters or machines may be missing or miscounted. */
  readonly warnings: readonly string[];
}

/** Options for the functions that plan. */
export interface PlanOptions {
  /** The date to forecast from, in ISO format, such as 2027-01-31. It defaults to the current date. */
  readonly today?: string;
}

/** Options for `plan` and `planJson`. */
export interface PlanFileOptions extends PlanOptions {
  /** Adds `demand`, `targets`, `quotas`, `failure` and `costLines`, as `--details` does. */
  readonly details?: boolean;
}

/** Options for a sweep. */
export interface SweepOptions<Tco extends boolean = boolean> extends PlanOptions {
  /** Adds `tcoUsd`, `meetsRequirements` and `problems` to each row. This forecasts every combination, so it is slower. */
  readonly tco?: Tco;
}

/** Options for the Monte Carlo simulation. */
export interface RiskOptions extends PlanOptions {
  /** The number of simulations. Defaults to 500. */
  readonly draws?: number;
  /** The random seed. The same seed gives the same results. Defaults to 1. */
  readonly seed?: number;
}

/** The distribution of a plan's results across simulations. */
export interface PlanRisk {
  readonly draws: number;
  readonly seed: number;
  /** Hardware totals for the management plane. `month` is the amortized monthly cost in USD. */
  readonly results: {
    readonly nodes?: Summary;
    readonly vcpu?: Summary;
    readonly memoryGiB?: Summary;
    readonly storageGB?: Summary;
    readonly objectTB?: Summary;
    readonly month?: Summary;
  };
  /** The plan's limits, highest utilization first. */
  readonly limits: readonly LimitRisk[];
  /** The probability of each management cluster count, most likely first. */
  readonly managementClusters: readonly Chance<number>[];
}

/**
 * Validates a scenario of unknown type, and returns its settings and their `version` for the other functions. A saved
 * file keeps the defaults of the release that wrote it, its management clusters and their regions.
 *
 * @param content A scenario or a plan, as an object or as JSON text.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * bom(parseScenario(readFileSync("fleet.json", "utf8")));
 */
export function parseScenario(content: unknown): ScenarioInput {
  return functions.parseScenario(source, content);
}

/**
 * Reads a list of clusters, groups, node pools or nodes as the site does.
 *
 * @param text A table such as CSV, the output of a command such as kubectl, or cluster manifests.
 * @param options Corrections to the columns, and the plan to import into.
 * @throws Error if the list is invalid or has open rows. The message gives the columns or cells that settle them.
 * @example
 * const {scenario, notes} = parseFleet(readFileSync("fleet.csv", "utf8"));
 */
export function parseFleet(text: string, options: FleetOptions = {}): ParsedFleet {
  return parseFleetList(source, listTables, text, options);
}

/**
 * Sizes and prices the management plane of a fleet. Every field describes the BOM that the site shows. Each is computed
 * on first access.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The date to forecast from, and whether to add the details.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * const {summary} = plan({clusters: 300, provider: "aws"});
 * summary.nodes; // The number of management plane nodes.
 * summary.tcoUsd; // The TCO on the Overview page.
 */
export function plan(scenario: ScenarioInput = {}, options: PlanFileOptions = {}): PlanFile {
  return functions.plan(source, scenario, options);
}

/**
 * Returns the plan as JSON text, identical to the output of `headroom plan --format json` and the site's download.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The date to forecast from, and whether to add the details.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * planJson({clusters: 300, to: 500, by: "2028-12-01"}, {today: "2027-01-15"});
 */
export function planJson(scenario: ScenarioInput = {}, options: PlanFileOptions = {}): string {
  return functions.planJson(source, scenario, options);
}

/**
 * Explains how a number in the plan is calculated. The result is a tree of formulas whose leaves are scenario inputs
 * and parameters with their sources.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param path The location of the number in the plan, such as `summary.tcoUsd`. Use IDs for list items.
 * @param options The date from which growth counts. It defaults to the current date.
 * @throws Error if the path does not exist. The message names the invalid segment.
 * @example
 * const {value, formula, terms} = explain({clusters: 300}, "bom.mc1-control-plane.vcpu");
 */
export function explain(scenario: ScenarioInput, path: string, options: PlanOptions = {}): Explanation {
  return functions.explain(source, scenario, path, options);
}

/**
 * Simulates the plan with each uncertain parameter sampled from its range. Returns the P10, P50 and P90 of the plan's
 * results and limit utilization.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The number of simulations and the random seed.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * const {results, limits} = risk({clusters: 300}, {draws: 2000});
 * limits[0].over; // The probability that the closest limit is exceeded.
 */
export function risk(scenario: ScenarioInput, options: RiskOptions = {}): PlanRisk {
  return functions.risk(source, scenario, options);
}

/**
 * Returns the bill of materials, with one row per node pool, bucket or other cost. It is sized for growth through the
 * first purchase period, or with `sizedFor: "today"` for today's fleet.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The date from which growth counts. It defaults to the current date.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * aq.from(bom({clusters: 300})).groupby("tier").rollup({vcpu: aq.op.sum("vcpu")});
 */
export function bom(scenario: ScenarioInput = {}, options: PlanOptions = {}): BomRow[] {
  return listBomRows(source, scenario, options);
}

/**
 * Returns the bill of materials as CSV text, identical to the site's download and to `headroom bom --format csv`.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The date from which growth counts. It defaults to the current date.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * writeFileSync("bom.csv", bomCsv(parseFleet(text).scenario));
 */
export function bomCsv(scenario: ScenarioInput = {}, options: PlanOptions = {}): string {
  return functions.bomCsv(source, scenario, options);
}

/**
 * Forecasts the fleet, its hardware and its cost, with one row per month.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The date to forecast from. It defaults to the current date.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * Plot.lineY(forecast({clusters: 300, clustersPercent: 40}), {x: "month", y: "amortizedMonthlyUsd"});
 */
export function forecast(scenario: ScenarioInput = {}, options: PlanOptions = {}): ForecastRow[] {
  return listForecastRows(source, scenario, options);
}

/**
 * Lists one row per design: the recommended one, then those that meet the requirements by TCO, and then the rest.
 *
 * @param scenario The inputs that differ from the defaults, including requirements such as `survive`.
 * @param options The date to forecast from. It defaults to the current date.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * const [best] = designs({clusters: 900, survive: "management-cluster"});
 * bom(best.scenario);
 */
export function designs(scenario: ScenarioInput = {}, options: PlanOptions = {}): DesignRow[] {
  return listDesignRows(source, scenario, options);
}

/**
 * Lists the facts about your organization that the plan assumes, starting with the one that moves the TCO most. A fact
 * leaves the list once the scenario sets it, or names it in `confirmed`.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The date to forecast from. It defaults to the current date.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * Plot.barX(assumptions({clusters: 300}), {x1: "lowTcoUsd", x2: "highTcoUsd", y: "label"});
 */
export function assumptions(scenario: ScenarioInput = {}, options: PlanOptions = {}): AssumptionRow[] {
  return listAssumptionRows(source, scenario, options);
}

/**
 * Lists the regions, with the location, role and hub of each.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The date from which growth counts. It defaults to the current date.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * Plot.dot(regions(fleet), {x: "longitude", y: "latitude", r: "clusters", fill: "managedFrom"});
 */
export function regions(scenario: ScenarioInput = {}, options: PlanOptions = {}): RegionRow[] {
  return listRegionRows(source, scenario, options);
}

/**
 * Lists the links over which hubs manage other regions, followed by those that are used after a hub fails.
 *
 * @param scenario The inputs that differ from the defaults.
 * @param options The date from which growth counts. It defaults to the current date.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * links(fleet).filter((link) => link.slow);
 */
export function links(scenario: ScenarioInput = {}, options: PlanOptions = {}): LinkRow[] {
  return listLinkRows(source, scenario, options);
}

/**
 * Plans every combination of some inputs, with one row per combination. Each row also has the values that were varied.
 *
 * @param axes The values of each input to vary. The last input varies fastest.
 * @param scenario The inputs that stay the same. If it has both counts, its machines per cluster stay too.
 * @param options The date from which growth counts, and whether to add the TCO.
 * @throws Error if an input is invalid. The message names the field and the values it accepts.
 * @example
 * Plot.lineY(sweep({clusters: [100, 200, 400], provider: ["aws", "gcp"]}), {x: "clusters", y: "monthlyUsd", stroke: "provider"});
 */
export function sweep<Key extends keyof ScenarioInput, Tco extends boolean = false>(
  axes: {readonly [Field in Key]: readonly ScenarioInput[Field][]},
  scenario: ScenarioInput = {},
  options: SweepOptions<Tco> = {}
): (SweepRow &
  (Tco extends true ? TcoColumns : unknown) &
  Required<Pick<ScenarioInput, Exclude<Key, keyof SweepRow>>>)[] {
  return listSweepRows(source, axes, scenario, options);
}

/**
 * Returns the first hardware choice, quota or price that does not exist. A saved scenario can keep the quotas and
 * prices of another provider, so those are valid.
 */
function findUnusableInput({input, catalog: priced}: PreparedScenario): FieldValidationError | undefined {
  const unknownPrice = Object.keys(input.prices ?? {}).find(
    (id) => !priceBookIds.some((bookId) => isOverridablePrice(books[bookId], id))
  );
  if (unknownPrice !== undefined)
    return {field: "prices", message: `must use price IDs from a price book, got ${JSON.stringify(unknownPrice)}`};

  return (
    findUnknownQuotaName(completeScenario(input, priced), priced) ?? findUnusableHardwareChoice(input, input, priced)
  );
}

/** Returns the same catalog for every call with the same price books, because the model keeps its caches per catalog. */
const getPricedCatalog = memoize(
  (...ids: PriceBookId[]): Catalog =>
    withPriceBooks(
      catalog,
      ids.map((id) => books[id])
    )
);

const source: RowSource = {
  catalog,
  getPricedCatalog: (input) => getPricedCatalog(...resolvePriceBookIds(input)),
  findPlace: createPlaceFinder(loadPlaces),
  getToday: () => new Date().toISOString().slice(0, 10),
  findUnusableInput
};
