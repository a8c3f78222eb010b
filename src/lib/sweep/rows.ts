// Plans each scenario of a parameter sweep and writes the results as CSV or NDJSON rows.

import type {PriceBook, PriceBookId} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {type LimitClass, limitClasses} from "../catalog/vocabulary.js";
import {evaluateAsNumbers} from "../engine/value.js";
import {type Plan, plan, withCost} from "../plan/plan.js";
import {type FieldKey, fieldKeys, fields, flagOf, type ScenarioInput} from "../scenario/fields.js";
import {fieldText} from "../scenario/link.js";
import {bookOfScenario, completeScenario, problemText, scenarioProblem} from "../scenario/scenario.js";
import {type Columns, rangesOf, recordOf} from "../text/columns.js";
import {BYTE_ORDER_MARK, type Cell, formatCsvLine} from "../text/format.js";
import {throwInvalidValue} from "../text/parse.js";
import {type Grid, gridSize, MOST_SCENARIOS, pointsAt, scenarioAt} from "./grid.js";

/** The inputs for running one shard of a parameter sweep. */
export interface Sweep {
  readonly grid: Grid;
  readonly shard: Shard;
  readonly catalog: Catalog;
  readonly books: PriceBooks;
}

/**
 * Lazily plans each scenario of a shard and yields its row. An invalid combination, such as fewer machines than
 * clusters, yields a row with an `error` and no results, so that it does not abort the sweep.
 */
function* generateRows({grid, shard, catalog, books}: Sweep): Generator<SweepRow> {
  const planScenario = planner(catalog, books);
  const common = Object.fromEntries(fixedFields(grid).map((key) => [toColumnName(key), getInputCell(key, grid.fixed)]));
  const {from, to} = shardRange(gridSize(grid), shard);

  for (let index = from; index < to; index++) {
    const input = scenarioAt(grid, index);
    const problem = scenarioProblem(input);
    const priceBook = bookOfScenario(input);
    const result = problem ? undefined : planScenario(input);
    const scenario = result?.scenario ?? {...input, priceBook};
    yield {
      row: index + 1,
      ...common,
      ...Object.fromEntries(alwaysShown.map((key) => [toColumnName(key), scenario[key]])),
      ...(result ? resultCells(result) : {book_version: books.get(priceBook)?.version, data_version: catalog.version}),
      error: problem && problemText(problem),
      ...Object.fromEntries(pointsAt(grid.axes, index).map(({flag, cell}) => [toColumnName(flag), cell]))
    };
  }
}

function getInputCell(key: FieldKey, input: ScenarioInput): Cell {
  const {type} = fields[key];
  return type === "number" || type === "switch" ? (input[key] as Cell) : fieldText(key, input);
}

const amounts: Columns<Plan> = {
  nodes: ({totals}) => totals.nodes,
  vcpu: ({totals}) => totals.vcpu,
  memory_gib: ({totals}) => totals.memoryGiB,
  storage_gb: ({totals}) => totals.storageGB,
  object_tb: ({totals}) => totals.objectTB,
  usd_month: ({cost}) => cost?.month
};

const findBindingLimit = ({limits, binding}: Plan) => limits.find(({id}) => id === binding);

const resultColumns: Columns<Plan> = {
  tier: ({tier}) => tier.id,
  planned_layout: ({management}) => management.layout,
  planned_management_clusters: ({management}) => management.clusters,
  ...amounts,
  binding_limit: ({binding}) => binding,
  binding_class: (plan) => findBindingLimit(plan)?.class,
  binding_utilisation: (plan) => findBindingLimit(plan)?.utilisation,
  ...byClass("over", ({limits}, limitClass) =>
    limits.flatMap((limit) => (limit.status === "over" && limit.class === limitClass ? [limit.id] : [])).join(" ")
  ),
  ...byClass("needed_management_clusters", ({needed}, limitClass) => needed[limitClass].managementClusters),
  notices: ({notices}) => [...new Set(notices.map(({code}) => code))].join(" "),
  error: () => undefined,
  book_version: ({cost}) => cost?.bookVersion,
  data_version: ({dataVersion}) => dataVersion,
  ...rangesOf(amounts)
};

function byClass(name: string, getCell: (plan: Plan, limitClass: LimitClass) => Cell): Columns<Plan> {
  return Object.fromEntries(
    limitClasses.map((limitClass) => [`${name}_${limitClass}`, (plan: Plan) => getCell(plan, limitClass)])
  );
}

const alwaysShown = ["clusters", "machines", "priceBook"] as const satisfies readonly FieldKey[];

/** Lists the output column names of a sweep. All shards have the same columns. */
export function columnsOf(grid: Grid): string[] {
  const inputs = [...grid.axes.map(({flag}) => flag), ...alwaysShown, ...fixedFields(grid)].map(toColumnName);
  return [...new Set(["row", ...inputs, ...Object.keys(resultColumns)])];
}

/** Lists the scenario fields that a sweep holds fixed at a value other than the default. */
export function fixedFields({fixed}: Pick<Grid, "fixed">): FieldKey[] {
  const isDefault = (key: FieldKey) => JSON.stringify(fixed[key]) === JSON.stringify(fields[key].default);
  return fieldKeys.filter((key) => fixed[key] !== undefined && !isDefault(key));
}

const toColumnName = (keyOrFlag: string) => flagOf(keyOrFlag).replaceAll("-", "_");

type SweepRow = Readonly<Record<string, Cell>>;

/** Returns the result columns of a sweep row for a plan, keyed by column name. */
export const resultCells = (plan: Plan): SweepRow => recordOf(resultColumns, plan);

export const sweepFormats = ["csv", "ndjson"] as const;
export type SweepFormat = (typeof sweepFormats)[number];

/** The lazily generated output of a sweep, with running counts. */
export interface SweepLines {
  readonly lines: Generator<string, void, unknown>;
  /** Returns the number of rows generated so far. */
  readonly rows: () => number;
  /** Returns the number of rows generated so far that have an error. */
  readonly errors: () => number;
}

/**
 * Runs a sweep lazily and formats its rows as CSV or NDJSON. Only the first shard of a CSV has the byte order mark and
 * header, so that the shards can be concatenated.
 */
export function sweepLines(sweep: Sweep, format: SweepFormat): SweepLines {
  const columns = columnsOf(sweep.grid);
  let rows = 0;
  let errors = 0;

  function* lines() {
    if (format === "csv" && sweep.shard.index === 1) yield BYTE_ORDER_MARK + formatCsvLine(columns);
    for (const row of generateRows(sweep)) {
      rows++;
      if (row.error) errors++;
      yield format === "csv"
        ? formatCsvLine(columns.map((column) => withCents(column, row[column])))
        : formatJsonLine(columns, row);
    }
  }

  return {lines: lines(), rows: () => rows, errors: () => errors};
}

function withCents(column: string, cell: Cell): Cell {
  return column.startsWith("usd_month") && typeof cell === "number" ? cell.toFixed(2) : cell;
}

function formatJsonLine(columns: readonly string[], row: SweepRow): string {
  return `${JSON.stringify(Object.fromEntries(columns.map((column) => [column, row[column] ?? null])))}\n`;
}

export type PriceBooks = ReadonlyMap<PriceBookId, PriceBook>;

/**
 * Creates a faster equivalent of `plan()` for consecutive scenarios. If only pricing fields changed since the last
 * call, it reuses the sizing and recomputes only the cost. This helps when such a field is the last axis of a sweep.
 *
 * @throws Error if a scenario selects a price book that is not loaded
 */
export function planner({prices: _, ...unpricedCatalog}: Catalog, books: PriceBooks): (input: ScenarioInput) => Plan {
  const priced = new Map([...books].map(([id, prices]) => [id, {...unpricedCatalog, prices}]));
  let sized: {readonly key: string; readonly plan: Plan} | undefined;
  return (input) => {
    const {commitment, architecture, managedControlPlane, prices, ownBook, ownCosts, oneTimeCosts, ...sizingInput} =
      input;
    const scenario = completeScenario(input, unpricedCatalog);
    const catalog = priced.get(scenario.priceBook);
    if (!catalog) throw new Error(`price book ${scenario.priceBook} is not loaded`);

    const key = JSON.stringify(sizingInput);
    if (sized?.key !== key) sized = {key, plan: plan(sizingInput, unpricedCatalog)};
    const {plan: unpriced} = sized;
    return evaluateAsNumbers(() => withCost(unpriced, scenario, catalog));
  };
}

/** One of `of` contiguous slices of a sweep grid. `index` starts at 1. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

/** The shard that covers an entire sweep. */
export const whole: Shard = {index: 1, of: 1};

/** Parses a shard such as "2/4". Throws if the text is not a valid shard. */
export function parseShard(text: string): Shard {
  const [, index = 0, of = 0] = /^(\d+)\/(\d+)$/.exec(text.trim())?.map(Number) ?? [];
  if (index >= 1 && index <= of && of <= MOST_SCENARIOS) return {index, of};
  return throwInvalidValue(`must be i/n, such as 2/4, with integers 1 ≤ i ≤ n ≤ ${MOST_SCENARIOS}`, text);
}

/** Returns the half-open range of scenario indexes in a shard. Shard sizes differ by at most one. */
export function shardRange(size: number, {index, of}: Shard): {readonly from: number; readonly to: number} {
  return {from: Math.floor((size * (index - 1)) / of), to: Math.floor((size * index) / of)};
}
