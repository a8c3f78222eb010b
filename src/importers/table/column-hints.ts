// Suggests columns for the fields that a table of hosts, sizes, milestones or prices lacks, and finds ignored columns
// that could change the plan.

import {max, sort, sum} from "d3-array";
import {parsePartialDate} from "../../lib/common/text/dates.js";
import {readAnnotatedCell} from "./annotated-cells.js";
import {createCellParser, isNumericCell} from "./cell-numbers.js";
import {type ColumnToFieldMapping, type MappedTable, toStandardUnitFieldId} from "./column-mapping.js";
import {tryColumn} from "./column-trial.js";
import {
  IGNORE_COLUMN,
  type InventoryFileKind,
  inventoryFieldsByFileKind,
  periodsPerMonth,
  requiredInventoryFieldsByFileKind
} from "./fields.js";
import type {RawImportedTable} from "./raw-table.js";

/** An ignored column, with its nonempty cells. */
export interface SpareColumn extends ColumnToFieldMapping {
  readonly cells: readonly string[];
}

/** A field, and the heading of the column that may hold it. */
export interface ColumnHint {
  readonly field: string;
  readonly heading: string | undefined;
  /** Another field that fits the cells, such as a percentage instead of GiB. */
  readonly alternative?: string | undefined;
  /** Why the column cannot be imported as it is. */
  readonly problem?: string | undefined;
}

/** Returns the columns that were ignored only because their heading is unknown, unless they are empty. */
export function listSpareColumns({rows}: RawImportedTable, columns: readonly ColumnToFieldMapping[]): SpareColumn[] {
  return columns
    .filter(({field, supersededBy, isExplicit}) => field === IGNORE_COLUMN && !supersededBy && !isExplicit)
    .map((column) => ({...column, cells: rows.flatMap(({cells}) => cells[column.index] || [])}))
    .filter(({cells}) => cells.length > 0);
}

/** Returns whether most of a column's cells are numbers. Others may be such words as "n/a". */
export const holdsNumbers = ({cells}: SpareColumn): boolean => 2 * cells.filter(isNumericCell).length > cells.length;

export const isDateCell = (text: string): boolean => {
  const parsed = parsePartialDate(text);
  return "date" in parsed ? /^2[01]/.test(parsed.date) : /ambiguity/.test(parsed.problem);
};

const CPU = /cpu|core|proc|kern|thread/i;
const MEMORY = /mem|ram|speicher|[kmgt]i?b\b/i;
const DISK = /disk|storage|ssd|nvme|flash|datastore/i;
const MACHINES = /node|worker|machine|master|server|\bvms?\b|instance|replica|agent/i;
const COUNT = /qty|quant|^(?:count|number|units|copies|anzahl|menge|pcs)\b/i;
const USAGE = /used|\buse\b|usage|util|load|consum|alloc|commit|peak|demand|%/i;
const FREE = /free|avail|unused|remain|left|spare|headroom/i;
export const PRICE_HEADING = /pri[cx]|preis|cost|\brate\b|charge|\bfee|month|hour|annual|year|usd|eur|\p{Sc}/iu;

const periodsByPriceField = {
  pricePerMonth: /month|(?:\/|per) ?mo\b/i,
  pricePerHour: /hour|hr\b|(?:\/|per) ?h\b/i,
  pricePerYear: /year|annual|yr\b/i
};

/** Returns the price field for the period that a heading or a cell states. */
export const findPriceField = (text: string): string | undefined =>
  Object.entries(periodsByPriceField).find(([, period]) => period.test(text))?.[0];

const THREADS = /thread|logical|v ?cpu/i;
const PER_SOCKET = /(?:per|pro|\/) ?(?:cpu|sock|proc|package)/i;
/** Matches the headings of numbers that are neither a size nor a count of machines. */
const UNRELATED =
  /hz|speed|freq|clock|version|serial|uptime|watt|ratio\b|\b(?:id|ip|age|since|rack|slot|ports?|nics?|hbas?|vlan|pods?|line|pos)\b|^#$/i;

/** Separates the words of a heading such as "hostNumCpu" or "mem_used". */
const toWords = (heading: string) => heading.replace(/(?<=[a-z])(?=[A-Z](?!\b))|[_.]/g, " ");

/** The words that suggest a required field, best first, and the words that rule it out. */
const wordsByRequiredField: Readonly<Record<string, {for: readonly RegExp[]; against?: readonly RegExp[]}>> = {
  name: {for: [/name|desc/i, /host|server|flavor|item/i, /type|size/i]},
  clusters: {for: [/cluster/i, /fleet|total/i], against: [MACHINES, /\b(?:new|added|growth|change)\b/i]},
  cores: {
    for: [/core|kern/i, CPU],
    against: [PER_SOCKET, THREADS, USAGE, FREE, MEMORY, DISK, PRICE_HEADING, /sock|vms|per core/i]
  },
  threads: {for: [/thread|logical/i], against: [USAGE, FREE, /\bper\b/i]},
  sockets: {for: [/sock|package/i, CPU], against: [THREADS, USAGE, FREE, /core|kern/i]},
  coresPerSocket: {for: [PER_SOCKET], against: [THREADS, MEMORY]},
  vcpu: {for: [THREADS, CPU], against: [MEMORY, DISK, PRICE_HEADING, /gpu/i]},
  memoryGiB: {for: [/mem|ram|speicher/i, MEMORY], against: [USAGE, FREE, CPU, DISK, /v ?ram|vms|gpu|swap/i]},
  price: {for: [PRICE_HEADING], against: [COUNT, /part|sku/i]},
  quantity: {for: [COUNT]}
};

/** Returns the required fields that a table lacks, each with the column that most likely holds it. */
export function suggestMissingColumns(table: MappedTable, list: InventoryFileKind): ColumnHint[] {
  const present = new Set(table.columns.map(({field}) => toStandardUnitFieldId(list, field)));
  const alternatives = sort(
    requiredInventoryFieldsByFileKind[list].map((set) => set.filter((id) => !present.has(id))),
    ({length}) => length
  );
  const isUsable = ({heading, problem}: ColumnHint) => heading !== undefined && !problem;

  // Headings decide between the alternatives, such as cores or threads. A guess serves only to complete one.
  const countGuesses = (missing: readonly string[]) =>
    sum(assignColumns(table, list, missing, false), (hint) => Number(!isUsable(hint)));
  const [best = []] = sort(alternatives, countGuesses);
  return assignColumns(table, list, best, true);
}

/** Assigns ignored columns to fields by their headings and, if it `guesses`, then by their order. */
function assignColumns(
  table: MappedTable,
  list: InventoryFileKind,
  fields: readonly string[],
  guesses: boolean
): ColumnHint[] {
  const spare = new Set(listSpareColumns(table.source, table.columns));
  const isText = (field: string) => inventoryFieldsByFileKind[list][field]?.type !== undefined;
  const canHold = (column: SpareColumn, field: string) => {
    if (field === "date" || field === "year") return column.cells.some(isDateCell);
    if (isText(field)) return !holdsNumbers(column) && !column.cells.every(isDateCell);
    const against = [UNRELATED, ...(wordsByRequiredField[field]?.against ?? [])];
    const isAnnotated = column.cells.some((cell) => readAnnotatedCell(cell, field, list));
    return (holdsNumbers(column) || isAnnotated) && !against.some((words) => words.test(toWords(column.heading)));
  };
  const tryColumns = (id: string, words?: RegExp) =>
    [...spare]
      .filter((column) => canHold(column, id) && (!words || words.test(toWords(column.heading))))
      .map((column) => {
        const field = id === "memoryGiB" ? `memory${guessMemoryUnit(column)}` : id;
        return {column, field, heading: column.heading, problem: tryColumn(table, list, column, field)};
      });

  const named = fields.map((field) => {
    const tried = wordsByRequiredField[field]?.for.flatMap((words) => tryColumns(field, words)) ?? [];
    const hint = tried.find(({problem}) => !problem) ?? tried[0];
    if (hint) spare.delete(hint.column);
    return hint;
  });

  return fields.map((field, index) => {
    if (named[index] || !guesses) return named[index] ?? {field, heading: undefined};

    // The order of numeric columns says nothing if there are more of them than fields to fill.
    const fitting = tryColumns(field).filter(({problem}) => !problem);
    const unfilled = fields.filter((other, position) => position >= index && !named[position] && !isText(other));
    const [hint] = isText(field) || fitting.length <= unfilled.length ? fitting : [];
    if (hint) spare.delete(hint.column);
    return hint ?? {field, heading: undefined};
  });
}

const findLargest = (cells: readonly string[]) =>
  max(cells, (cell) => Number(cell.replace(/[.,]\d\d?$|[\s,.']/g, ""))) ?? 0;
const findStatedUnit = (heading: string) => /([kmgt])i?b\b/i.exec(heading)?.[1]?.toUpperCase().concat("iB");

/** Returns a column's stated unit, or else the one in which its largest number is a plausible amount of memory for one machine. */
function guessMemoryUnit({heading, cells}: SpareColumn): string {
  const stated = findStatedUnit(heading);
  if (stated) return stated;
  const largest = findLargest(cells);
  return largest > 1e10 ? "Bytes" : largest > 1e7 ? "KiB" : largest > 8_000 ? "MiB" : "GiB";
}

/** A kind of ignored column that matters, unless the table already has a field that matches `unless`. */
interface Concern {
  readonly unless?: RegExp;
  /** Returns the fields that the column may hold, likeliest first, or false if the column is of another kind. */
  readonly find: (column: SpareColumn) => string | readonly string[] | false;
}

const numeric = (find: Concern["find"]) => (column: SpareColumn) => holdsNumbers(column) && find(column);
const isPercent = ({heading, cells}: SpareColumn) => /%|percent|pct/i.test(heading + cells[0]);
const hasUnit = ({heading, cells}: SpareColumn) => findStatedUnit(heading) || /[a-z]$/i.test(cells[0] ?? "");

function findMemoryUsage(column: SpareColumn): string[] | false {
  const {heading} = column;
  const measure = FREE.test(heading) ? "free" : USAGE.test(heading) && "used";
  if (!measure || CPU.test(heading) || DISK.test(heading) || /hz|power|watt/i.test(heading)) return false;
  const percent = `${measure}Percent`;
  const amount = measure + guessMemoryUnit(column);
  if (isPercent(column)) return [percent];
  if (hasUnit(column)) return [amount];
  // The reading that leaves less room comes first.
  return measure === "used" ? [percent, amount] : [amount, percent];
}

function findDisk({heading, cells}: SpareColumn, measure: string): string {
  const stated = /([gt])(i?)b\b/i.exec(`${heading} ${cells[0]}`);
  if (stated) return `disk${measure}${stated[1]?.toUpperCase()}${stated[2]?.toLowerCase()}B`;
  const largest = findLargest(cells);
  return `disk${measure}${largest > 1e9 ? "Bytes" : largest > 400 ? "GB" : "TB"}`;
}

function findDiskUsage(column: SpareColumn): string | string[] | false {
  if (!DISK.test(column.heading)) return false;
  if (FREE.test(column.heading)) return findDisk(column, "Free");
  return (
    USAGE.test(column.heading) &&
    (isPercent(column) ? "diskPercent" : [...(hasUnit(column) ? [] : ["diskPercent"]), findDisk(column, "Used")])
  );
}

const OUT_OF_SERVICE = /^(?:(?:in )?maintenance|decommission|retired|offline|disconnected|powered.?off|not.?respond)/i;
const isSize = (heading: string) => CPU.test(heading) || MEMORY.test(heading) || DISK.test(heading);

const concernsByList: Readonly<Partial<Record<InventoryFileKind, readonly Concern[]>>> = {
  ownHosts: [
    {unless: /^(?:used|free)/, find: numeric(findMemoryUsage)},
    {
      unless: /^cpu/,
      find: numeric(
        ({heading}) =>
          CPU.test(heading) && USAGE.test(heading) && !/vcpu|hz/i.test(heading) && ["cpuPercent", "cpuFraction"]
      )
    },
    {unless: /^disk(?:Free|Used|Percent)/, find: numeric(findDiskUsage)},
    {
      unless: /^disk/,
      find: (column) =>
        DISK.test(column.heading) &&
        !/read|write|iops|latency|count|^(?:# ?|num\w* )?disks$/i.test(column.heading) &&
        column.cells.some((cell) => /^\d/.test(cell)) &&
        findDisk(column, "")
    },
    {
      unless: /^hosts$/,
      find: numeric(({heading}) => !isSize(heading) && /qty|quant|nodes|hosts|servers|units/i.test(heading) && "hosts")
    },
    {find: ({cells}) => cells.some((cell) => OUT_OF_SERVICE.test(cell)) && "state"}
  ],
  vmSizes: [
    {
      find: numeric(({heading, cells}) => {
        const text = `${heading} ${cells[0]}`;
        return PRICE_HEADING.test(text) && !/^hours\b/i.test(heading) && (findPriceField(text) ?? "pricePerMonth");
      })
    }
  ],
  milestones: [
    {find: numeric(({heading}) => /cluster/i.test(heading) && !/per|\//i.test(heading) && "clusters")},
    {unless: /^machines$/, find: numeric(({heading}) => MACHINES.test(heading) && "machines")}
  ],
  quote: [
    {unless: /^quantity$/, find: numeric(({heading}) => COUNT.test(heading) && "quantity")},
    {
      unless: /^discountPercent$/,
      find: numeric((column) => /disc|rabatt|\boff\b/i.test(column.heading) && isPercent(column) && "discountPercent")
    }
  ]
};

/** Returns the ignored columns that could change the plan, each with the field that it may hold. */
export function findRelevantIgnoredColumns(table: MappedTable, list: InventoryFileKind): ColumnHint[] {
  const {source, columns} = table;
  const concerns = (concernsByList[list] ?? []).filter(({unless}) => !columns.some(({field}) => unless?.test(field)));
  return listSpareColumns(source, columns).flatMap((column) => {
    const fields = [concerns.map(({find}) => find(column)).find(Boolean) || []].flat();
    const tried = fields.map((field) => ({field, problem: tryColumn(table, list, column, field)}));
    const [hint = tried[0], second] = tried.filter(({problem}) => !problem);
    if (!hint || (!hint.problem && repeatsPrice(table, list, {...column, field: hint.field}))) return [];
    return {...hint, heading: column.heading, alternative: second?.field};
  });
}

/** Providers bill 672 to 744 hours per month, and discount a longer term. */
const MAX_PERIOD_DIFFERENCE = 0.25;

/** Returns whether a column gives the imported price again, for another period. */
function repeatsPrice(table: MappedTable, list: InventoryFileKind, other: ColumnToFieldMapping): boolean {
  const used = table.columns.find(({field}) => field in periodsPerMonth);
  if (!used || used.field === other.field || !(other.field in periodsPerMonth)) return false;

  const parseCell = createCellParser(table.source, table, list);
  const priced = table.source.rows.filter(({cells}) => cells[used.index] && cells[other.index]);
  if (tryColumn({...table, source: {...table.source, rows: priced}}, list, used, used.field)) return false;

  const toMonthly = (column: ColumnToFieldMapping) =>
    sum(priced, (row) => parseCell(row, column, {})) * (periodsPerMonth[column.field] ?? 1);
  return Math.abs(toMonthly(other) / toMonthly(used) - 1) <= MAX_PERIOD_DIFFERENCE;
}
