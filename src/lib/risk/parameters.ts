import {greatest} from "d3-array";
import {shareInputs} from "../catalog/price-books.js";
import type {BillRow} from "../catalog/schemas.js";
import type {Catalog} from "../catalog/tables.js";
import type {Estimate} from "../engine/estimates.js";
import {evaluateAsNumbers, type SourcedRow} from "../engine/value.js";
import {rowById} from "../model/catalog-lookup.js";
import {type FieldKey, fields, type Scenario} from "../scenario/fields.js";
import {createSizingContext} from "../sizing/base/context.js";
import {editionRow, positionIn, tableFor, tierNamed} from "../sizing/base/guide.js";
import type {Figures} from "../sizing/fleet/size-fleet.js";
import {type Distribution, isFixed} from "./distributions.js";

export const parameterKinds = ["constant", "guide", "price", "input", "growth"] as const;
type ParameterKind = (typeof parameterKinds)[number];

/**
 * How a parameter enters the model: as the value of a cell at every level, as the place within a range of the guide
 * (0 at its low end, 1 at its high end), as a factor on all prices of a book, or as an input of the scenario. What the
 * growth goes by enters with the fleets of its months.
 */
export type Entry =
  | {readonly way: "value" | "share"; readonly row: SourcedRow}
  | {readonly way: "factor"}
  | {readonly way: "input"; readonly field: UncertainField}
  | {readonly way: "growth"; readonly field: GrowthRate};

export interface Parameter {
  readonly id: string;
  readonly kind: ParameterKind;
  readonly label: string;
  readonly unit: string;
  readonly spread: Distribution;
  /** Where the spread is from: a source of data/, or "scenario" where the user gave it. */
  readonly source: string;
  readonly section: string;
  readonly why: string;
  readonly whole: boolean;
  readonly enters: Entry;
}

export type UserSpreads = Readonly<Record<string, Distribution>>;

export interface Uncertainty {
  readonly marks: UserSpreads;
  readonly draws: number;
  readonly seed: number;
}

/** Twice as many draws move P10 and P90 by less than a hundredth, and take twice as long wherever a cost is shown. */
export const certainAsData: Uncertainty = {marks: {}, draws: 500, seed: 1};

export const uncertainFields = [
  "clusters",
  "machines",
  "machineDeployments",
  "applicationsPerCluster",
  "crsPayloadKB",
  "seriesPerCluster",
  "seriesChurn",
  "syncPeriodMin",
  "scrapeSeconds",
  "prometheusRetentionDays",
  "objectRetentionDays",
  "upgradeWindowHours",
  "prismConcurrency",
  "prismCreateSeconds"
] as const satisfies readonly FieldKey[];

export type UncertainField = (typeof uncertainFields)[number];

export const growthRates = ["clustersPercent", "machinesPercent", "clustersNumber", "machinesNumber"] as const;
export type GrowthRate = (typeof growthRates)[number];

/** The least and the greatest value of a parameter: what its field takes, a place within a range, or nothing below 0. */
export function boundsOf({enters}: Pick<Parameter, "enters">): {readonly min: number; readonly max: number} {
  if (enters.way === "input" || enters.way === "growth") return fields[enters.field];
  const isOfOne = enters.way === "share" || (enters.way === "value" && isShare(enters.row.id));
  return {min: 0, max: isOfOne ? 1 : Number.POSITIVE_INFINITY};
}

const shareConstants: readonly string[] = ["history-share", "manager-memory-at-rest"];

/** Whether a parameter is a share, by its id with or without its kind: no share is above 1. */
export function isShare(id: string): boolean {
  const ofRow = id.replace(/^(?:constant|price)\//, "");
  return id.startsWith("guide/") || shareInputs.includes(ofRow) || shareConstants.includes(ofRow);
}

const PRICE_LEVEL = "price-level";

/**
 * Every parameter that can be uncertain in a scenario, with the spread of data/ or the user's. Those that are sure come
 * along with a spread of one point, so that they can be marked.
 *
 * @param figures the plan as it is, which says where in the guide's ranges it lies
 */
export function parametersOf(figures: Figures, catalog: Catalog, marks: UserSpreads): Parameter[] {
  const {scenario} = figures;
  const all = [
    ...catalog.constants.map((row) => parameterOf(row, "constant", {way: "value", row})),
    ...guideParameters(figures, catalog),
    ...priceParameters(scenario, catalog),
    ...inputParameters(scenario, marks)
  ];
  return all.map((parameter) => {
    const spread = marks[parameter.id];
    return spread === undefined ? parameter : {...parameter, spread, source: "scenario", section: "", why: ""};
  });
}

/** The parameters that are drawn: those that are not sure, and those that the user has fixed, at the value given. */
export function uncertainOnes(parameters: readonly Parameter[], marks: UserSpreads = {}): Parameter[] {
  return parameters.filter(({id, spread}) => !isFixed(spread) || Object.hasOwn(marks, id));
}

type SpreadRow = Omit<SourcedRow, "kind"> & Estimate & Pick<Parameter, "label" | "unit" | "why">;

const wholeUnits: readonly string[] = ["hosts", "copies", "cores"];

function parameterOf(row: SpreadRow, kind: ParameterKind, enters: Entry): Parameter {
  const {id, label, unit, low, likely, high, source, section, why} = row;
  const spread = {kind: "pert", low, likely, high} as const;
  const whole = wholeUnits.includes(unit) && [low, likely, high].every(Number.isInteger);
  return {id: `${kind}/${id}`, kind, label, unit, spread, source, section, why, whole, enters};
}

/** Inputs of the scenario and rates of the growth are sure until they are marked. */
export function givenParameter(enters: Extract<Entry, {readonly field: string}>, value: number): Parameter {
  const {label, unit, whole} = fields[enters.field];
  const source = enters.way === "input" ? "scenario" : "growth";
  const row = {id: enters.field, label, unit, low: value, likely: value, high: value, source, section: "", why: ""};
  return {...parameterOf(row, enters.way, enters), whole};
}

function guideParameters(figures: Figures, catalog: Catalog): Parameter[] {
  const likely = positionsIn(figures, catalog);
  const rows = catalog.bill
    .filter(hasRange)
    .map((row) => guideParameter(row, row.id, row.component, likely(row.table)));
  const edition = editionRow(figures.scenario.edition, catalog);
  if (!edition?.overheadHigh) return rows;
  const {value} = rowById(catalog.rules, "edition-plan-share", "rules.csv");
  return [...rows, guideParameter(edition, `edition/${edition.id}`, `${edition.label} overhead`, value)];
}

function guideParameter(row: SourcedRow, id: string, what: string, likely: number): Parameter {
  const {source, section} = row;
  const label = `${what}: position in the guide's range`;
  const why = "Can be anywhere in the range; the value that the plan uses is the most likely";
  const place = {id, label, unit: "", low: 0, likely, high: 1, source, section, why};
  return parameterOf(place, "guide", {way: "share", row});
}

function hasRange(row: BillRow): boolean {
  return (["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"] as const).some(
    (column) => row[`${column}Low`] !== row[`${column}High`]
  );
}

function positionsIn({scenario, tier, demand}: Figures, catalog: Catalog): (table: string) => number {
  const {clusters, machines} = scenario;
  const at = (id: "small" | "medium" | "large" | "xl", of = {clusters, machines}) =>
    evaluateAsNumbers(() => positionIn(tierNamed(id, catalog), of.clusters, of.machines));
  const part = greatest(demand.managementClusters, ({clusters}) => clusters) ?? {clusters, machines};
  const own = evaluateAsNumbers(() => tableFor(part, tier.id, createSizingContext(scenario, catalog)));
  return (table) => {
    if (table === own.tier) return own.position;
    return table === "small" || table === "medium" || table === "large" ? at(table, part) : at("xl");
  };
}

/** Hosts and traffic have ranges of their own; list prices of clouds move together. */
function priceParameters({priceBook}: Scenario, {prices: book, spreads}: Catalog): Parameter[] {
  if (book?.id !== priceBook) return [];
  const inputs = [...(priceBook === "onprem" ? book.host : []), ...book.traffic];
  const own = inputs.map((row) => parameterOf(row, "price", {way: "value", row}));
  if (priceBook === "onprem") return own;
  return [parameterOf(rowById(spreads, PRICE_LEVEL, "risk/spreads.csv"), "price", {way: "factor"}), ...own];
}

/** Fields that follow the provider have a spread once they are set or marked. */
function inputParameters(scenario: Scenario, marks: UserSpreads): Parameter[] {
  const set = uncertainFields.filter((field) => scenario[field] !== "auto" || Object.hasOwn(marks, `input/${field}`));
  return set.map((field) => givenParameter({way: "input", field}, Number(scenario[field])));
}
