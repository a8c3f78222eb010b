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

export interface Sweep {
  readonly grid: Grid;
  readonly shard: Shard;
  readonly catalog: Catalog;
  readonly books: PriceBooks;
}

/**
 * A row for each scenario of the shard, planned when it is asked for. Fields that do not go together, such as fewer
 * machines than clusters, give a row whose `error` says so and whose results are empty: a grid has such corners, and
 * its other rows stay what they are.
 */
function* sweepRows({grid, shard, catalog, books}: Sweep): Generator<SweepRow> {
  const planned = planner(catalog, books);
  const common = Object.fromEntries(fixedFields(grid).map((key) => [columnOf(key), cellOf(key, grid.fixed)]));
  const {from, to} = shardRange(gridSize(grid), shard);
  for (let place = from; place < to; place++) {
    const input = scenarioAt(grid, place);
    const problem = scenarioProblem(input);
    const priceBook = bookOfScenario(input);
    const own = problem ? undefined : planned(input);
    const scenario = own?.scenario ?? {...input, priceBook};
    yield {
      row: place + 1,
      ...common,
      ...Object.fromEntries(alwaysShown.map((key) => [columnOf(key), scenario[key]])),
      ...(own ? resultCells(own) : {book_version: books.get(priceBook)?.version, data_version: catalog.version}),
      error: problem && problemText(problem),
      ...Object.fromEntries(pointsAt(grid.axes, place).map(({flag, cell}) => [columnOf(flag), cell]))
    };
  }
}

function cellOf(key: FieldKey, input: ScenarioInput): Cell {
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

const boundOf = ({limits, binding}: Plan) => limits.find(({id}) => id === binding);

const resultColumns: Columns<Plan> = {
  tier: ({tier}) => tier.id,
  planned_layout: ({management}) => management.layout,
  planned_management_clusters: ({management}) => management.clusters,
  ...amounts,
  binding_limit: ({binding}) => binding,
  binding_class: (plan) => boundOf(plan)?.class,
  binding_utilisation: (plan) => boundOf(plan)?.utilisation,
  ...byClass("over", ({limits}, own) =>
    limits.flatMap((limit) => (limit.status === "over" && limit.class === own ? [limit.id] : [])).join(" ")
  ),
  ...byClass("needed_management_clusters", ({needed}, own) => needed[own].managementClusters),
  notices: ({notices}) => [...new Set(notices.map(({code}) => code))].join(" "),
  error: () => undefined,
  book_version: ({cost}) => cost?.bookVersion,
  data_version: ({dataVersion}) => dataVersion,
  ...rangesOf(amounts)
};

function byClass(name: string, cellOf: (plan: Plan, own: LimitClass) => Cell): Columns<Plan> {
  return Object.fromEntries(limitClasses.map((own) => [`${name}_${own}`, (plan: Plan) => cellOf(plan, own)]));
}

const alwaysShown = ["clusters", "machines", "priceBook"] as const satisfies readonly FieldKey[];

/** All shards of a sweep have the same. */
export function columnsOf(grid: Grid): string[] {
  const inputs = [...grid.axes.map(({flag}) => flag), ...alwaysShown, ...fixedFields(grid)].map(columnOf);
  return [...new Set(["row", ...inputs, ...Object.keys(resultColumns)])];
}

export function fixedFields({fixed}: Pick<Grid, "fixed">): FieldKey[] {
  const isDefault = (key: FieldKey) => JSON.stringify(fixed[key]) === JSON.stringify(fields[key].default);
  return fieldKeys.filter((key) => fixed[key] !== undefined && !isDefault(key));
}

const columnOf = (keyOrFlag: string) => flagOf(keyOrFlag).replaceAll("-", "_");

type SweepRow = Readonly<Record<string, Cell>>;

export const resultCells = (plan: Plan): SweepRow => recordOf(resultColumns, plan);

export const sweepFormats = ["csv", "ndjson"] as const;
export type SweepFormat = (typeof sweepFormats)[number];

export type SweepLines = ReturnType<typeof sweepLines>;

/**
 * The rows of a sweep as text. As CSV only the first shard begins with a byte order mark and the header, so that shards
 * one after the other are the CSV of the whole; as NDJSON every line is an object of its own.
 */
export function sweepLines(sweep: Sweep, format: SweepFormat) {
  const columns = columnsOf(sweep.grid);
  let [rows, errors] = [0, 0];
  function* lines() {
    if (format === "csv" && sweep.shard.index === 1) yield BYTE_ORDER_MARK + formatCsvLine(columns);
    for (const row of sweepRows(sweep)) {
      rows++;
      if (row.error) errors++;
      yield format === "csv"
        ? formatCsvLine(columns.map((column) => withCents(column, row[column])))
        : jsonLine(columns, row);
    }
  }
  return {lines: lines(), rows: () => rows, errors: () => errors};
}

function withCents(column: string, cell: Cell): Cell {
  return column.startsWith("usd_month") && typeof cell === "number" ? cell.toFixed(2) : cell;
}

function jsonLine(columns: readonly string[], row: SweepRow): string {
  return `${JSON.stringify(Object.fromEntries(columns.map((column) => [column, row[column] ?? null])))}\n`;
}

export type PriceBooks = ReadonlyMap<PriceBookId, PriceBook>;

/**
 * A plan() that keeps the sizing of the scenario before: where only what is paid differs, only the cost is computed
 * anew. That helps where such a field is the last axis. The plans are those of plan().
 *
 * @throws Error where a scenario asks for a price book that is not there
 */
export function planner({prices: _, ...bare}: Catalog, books: PriceBooks): (input: ScenarioInput) => Plan {
  const priced = new Map([...books].map(([id, prices]) => [id, {...bare, prices}]));
  let sized: {readonly key: string; readonly plan: Plan} | undefined;
  return (input) => {
    const {commitment, architecture, managedControlPlane, prices, ownBook, ownCosts, oneTimeCosts, ...physical} = input;
    const scenario = completeScenario(input, bare);
    const catalog = priced.get(scenario.priceBook);
    if (!catalog) throw new Error(`price book ${scenario.priceBook} is not loaded`);
    const key = JSON.stringify(physical);
    if (sized?.key !== key) sized = {key, plan: plan(physical, bare)};
    const {plan: unpriced} = sized;
    return evaluateAsNumbers(() => withCost(unpriced, scenario, catalog));
  };
}

/** One of so many contiguous parts of a grid; `index` is from 1. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

export const whole: Shard = {index: 1, of: 1};

export function parseShard(text: string): Shard {
  const [, index = 0, of = 0] = /^(\d+)\/(\d+)$/.exec(text.trim())?.map(Number) ?? [];
  if (index >= 1 && index <= of && of <= MOST_SCENARIOS) return {index, of};
  return throwInvalidValue(`must be i/n, such as 2/4, with integers 1 ≤ i ≤ n ≤ ${MOST_SCENARIOS}`, text);
}

/** The places from `from` up to, but without, `to` that a shard has of so many: sizes differ by one at most. */
export function shardRange(size: number, {index, of}: Shard): {readonly from: number; readonly to: number} {
  return {from: Math.floor((size * (index - 1)) / of), to: Math.floor((size * index) / of)};
}
