// Imports the user's list of existing hosts and groups the hosts by size.

import {groups, sum} from "d3-array";
import {appendHostTypeIndexToKey, type NameToNumberMap} from "../lib/inputs/scenario/field-kinds.js";
import {scenarioFields} from "../lib/inputs/scenario/fields.js";
import {formatFieldAsEditableText} from "../lib/inputs/scenario/link.js";
import {
  formatInventoryImportMessage,
  type InventoryImportLookupTables,
  type InventoryImportOptions,
  type InventoryImportResult,
  listQuotedRowNames,
  type ParsedInventoryRow,
  type ParsedInventoryTable,
  parseInventoryTable
} from "./list.js";

/** The largest plausible host memory in GiB. A larger value suggests that the list is in MiB. */
const MAX_HOST_MEMORY_GIB = 30_000;
const THREADS_PER_CORE = 2;

/**
 * Parses a table with one row per host or host size. Returns the hosts grouped by size, and notes for the user.
 *
 * @throws Error if the text is invalid. The caller should prefix the message with the file name.
 */
export function parseHostList(
  text: string,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions = {}
): InventoryImportResult<NameToNumberMap> {
  const table = parseInventoryTable(text, "ownHosts", tables, options);
  const {notes, has, layout} = table;
  const {rows, duplicates} = removeDuplicateHosts(table);
  const listed = rows.map(parseHost);

  if (duplicates.length)
    notes.push(formatInventoryImportMessage(tables, "hosts/twice", {names: listQuotedRowNames(duplicates)}));
  if (!has("cores") && !(has("sockets") && has("coresPerSocket")))
    notes.push(formatInventoryImportMessage(tables, "hosts/threads", {threads: THREADS_PER_CORE}));
  if (has("cpuUsedMHz") && listed[0]?.cpuPercent === undefined)
    notes.push(formatInventoryImportMessage(tables, "hosts/no-cpu-total"));

  const sizes = groups(listed, ({cores, memoryGiB, diskTB}) => [cores, memoryGiB, diskTB].join());
  const maxSizes = scenarioFields.ownHosts.sizes;
  if (sizes.length > maxSizes)
    throw new Error(formatInventoryImportMessage(tables, "hosts/sizes", {most: maxSizes, sizes: sizes.length}));

  const entries = sizes.flatMap(([, sameSize], size) => {
    const hosts = sum(sameSize, (row) => row.hosts);
    const mean = (key: "usedPercent" | "cpuPercent") =>
      sameSize[0]?.[key] === undefined
        ? undefined
        : Math.round((10 * sum(sameSize, (row) => row.hosts * (row[key] ?? 0))) / hosts) / 10;
    const amounts = Object.entries({
      ...sameSize[0],
      hosts,
      usedPercent: mean("usedPercent"),
      cpuPercent: mean("cpuPercent")
    });
    return amounts.flatMap(([name, amount]) =>
      amount === undefined ? [] : [[appendHostTypeIndexToKey(name, size), amount]]
    );
  });
  const value: NameToNumberMap = Object.fromEntries(entries);

  const pools = [...new Set(rows.map(({cell}) => cell("pool")).filter(Boolean))];
  notes.push(
    formatInventoryImportMessage(tables, "hosts/read", {
      sizes: formatFieldAsEditableText("ownHosts", {ownHosts: value}),
      isEmpty: value.usedPercent === undefined
    })
  );
  if (pools.length > 1) notes.push(formatInventoryImportMessage(tables, "hosts/pools", {pools}));

  const totals = formatInventoryImportMessage(tables, "hosts/totals", {
    hosts: sum(listed, ({hosts}) => hosts),
    cores: sum(listed, ({hosts, cores}) => hosts * cores),
    memory: sum(listed, ({hosts, memoryGiB}) => hosts * memoryGiB)
  });
  return {value, notes, totals, layout};
}

/**
 * Removes the host rows that repeat an earlier row's name, cluster and size. The name alone does not identify a host,
 * because it may be truncated or be a server model's name.
 */
function removeDuplicateHosts({rows, has, getHeading}: ParsedInventoryTable) {
  if (has("hosts") || /model/i.test(getHeading("name"))) return {rows, duplicates: []};
  const byHost = groups(rows, ({name, place, cell}) =>
    /(?:\.\.\.|…)$/.test(name) ? place : [name.toLowerCase(), cell("pool"), cell("cores"), cell("memoryGiB")].join()
  );
  return {rows: byHost.flatMap(([, same]) => same[0] ?? []), duplicates: byHost.flatMap(([, same]) => same[1] ?? [])};
}

const PERCENT = {max: 100, unit: "%", percents: true};
const COUNT = {integer: true, min: 1};

function parseHost(row: ParsedInventoryRow) {
  const {number} = row;
  const memoryGiB = number("memoryGiB", {min: 1, max: MAX_HOST_MEMORY_GIB, unit: "GiB"}) ?? 0;
  return {
    hosts: number("hosts", COUNT) ?? 1,
    cores: number("cores", COUNT) ?? deriveCores(row),
    memoryGiB: Math.round(memoryGiB),
    diskTB: number("diskTB", {unit: "TB"}),
    usedPercent: number("usedPercent", PERCENT) ?? deriveMemoryPercent(row, memoryGiB),
    cpuPercent: number("cpuPercent", PERCENT) ?? deriveCpuPercent(row)
  };
}

function deriveCores({number}: ParsedInventoryRow): number {
  const cores = (number("sockets", COUNT) ?? 0) * (number("coresPerSocket", COUNT) ?? 0);
  return cores || Math.ceil((number("threads", COUNT) ?? 0) / THREADS_PER_CORE);
}

/**
 * Returns a host's memory utilization in percent from its used or free memory. An overcommitted host counts as 100%.
 */
function deriveMemoryPercent({number, cell, place}: ParsedInventoryRow, memoryGiB: number): number | undefined {
  if (cell("used").endsWith("%")) return number("used", PERCENT);
  if (/\d$/.test(cell("used")) && !cell("usedGiB"))
    throw new Error(
      `${place}: the memory usage "${cell("used")}" is ambiguous. Add % or GB to the heading, or map the column to a unit`
    );

  const used = number("usedGiB", {max: MAX_HOST_MEMORY_GIB}) ?? number("used", {max: MAX_HOST_MEMORY_GIB});
  if (used !== undefined) return Math.min(100, (100 * used) / memoryGiB);
  const free = number("freeGiB", {max: memoryGiB});
  return free === undefined ? undefined : 100 * (1 - free / memoryGiB);
}

function deriveCpuPercent({number}: ParsedInventoryRow): number | undefined {
  const fraction = number("cpuFraction", {max: 1, percent: true});
  if (fraction !== undefined) return 100 * fraction;

  const total = number("cpuTotalMHz", {...COUNT, unit: "MHz"});
  const used = number("cpuUsedMHz", {integer: true, unit: "MHz"});
  return total === undefined || used === undefined ? undefined : Math.min(100, (100 * used) / total);
}
