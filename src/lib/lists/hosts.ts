// Imports the user's list of existing hosts and groups the hosts by size.

import {groups, sum} from "d3-array";
import {getHostTypePropertyKey, type NumberMap} from "../scenario/field-kinds.js";
import {scenarioFields} from "../scenario/fields.js";
import {formatFieldForInput} from "../scenario/link.js";
import {
  formatInventoryImportMessage,
  type ImportedValueWithNotes,
  type InventoryImportLookups,
  parseInventoryTable
} from "./list.js";

/** The largest plausible host memory in GiB. A larger value suggests that the list is in MiB. */
const MAX_HOST_MEMORY_GIB = 30_000;

/**
 * Parses a table with one row per host or host size. Returns the hosts grouped by size, and notes for the user.
 *
 * @throws Error if the text is invalid. The caller should prefix the message with the file name.
 */
export function parseHostList(text: string, tables: InventoryImportLookups): ImportedValueWithNotes<NumberMap> {
  const {rows, notes, has} = parseInventoryTable(text, "ownHosts", tables);
  const percent = {max: 100, unit: "%", percents: true};
  const listed = rows.map(({number}) => ({
    hosts: number("hosts", {whole: true, min: 1}) ?? 1,
    cores: number("cores", {whole: true, min: 1}),
    memoryGiB: Math.round(number("memoryGiB", {min: 1, max: MAX_HOST_MEMORY_GIB, unit: "GiB"}) ?? 0),
    diskTB: number("diskTB", {unit: "TB"}),
    usedPercent: number("usedPercent", percent),
    cpuPercent: number("cpuPercent", percent)
  }));

  const sizes = groups(listed, ({cores, memoryGiB, diskTB}) => [cores, memoryGiB, diskTB].join());
  const maxSizes = scenarioFields.ownHosts.sizes;
  if (sizes.length > maxSizes)
    throw new Error(formatInventoryImportMessage(tables, "hosts/sizes", {most: maxSizes, sizes: sizes.length}));

  const entries = sizes.flatMap(([, sameSize], size) => {
    const hosts = sum(sameSize, (row) => row.hosts);
    const mean = (key: "usedPercent" | "cpuPercent") =>
      Math.round((10 * sum(sameSize, (row) => row.hosts * (row[key] ?? 0))) / hosts) / 10;
    const amounts = Object.entries({
      ...sameSize[0],
      hosts,
      usedPercent: mean("usedPercent"),
      cpuPercent: mean("cpuPercent")
    });
    return amounts.flatMap(([name, amount]) =>
      name === "hosts" || has(name) ? [[getHostTypePropertyKey(name, size), amount]] : []
    );
  });
  const value: NumberMap = Object.fromEntries(entries);

  const pools = [...new Set(rows.map(({cell}) => cell("pool")).filter(Boolean))];
  notes.push(
    formatInventoryImportMessage(tables, "hosts/read", {
      sizes: formatFieldForInput("ownHosts", {ownHosts: value}),
      isEmpty: !has("usedPercent")
    })
  );
  if (pools.length > 1) notes.push(formatInventoryImportMessage(tables, "hosts/pools", {pools}));
  return {value, notes};
}
