// Exports the BOM as CSV, with the same content as the table on screen.

import {type Bom, type BomLine, getBomLineTotal, getBomTierName} from "../analyses/bom/bom.js";
import {type ColumnDefinitions, renderCsv} from "../common/text/columns.js";
import type {Currency} from "../common/text/currency.js";

/**
 * Formats the BOM as CSV, with one row per BOM line and no totals. Overrides and shortfalls get a last column each, if there are any.
 */
export function formatBomAsCsv({lines, currency, scope, overrides}: Bom): string {
  return renderCsv(
    {
      Scope: () => scope,
      ...buildBomColumns(currency),
      ...(overrides && {Overrides: () => overrides}),
      ...buildShortfallColumn(lines),
      ...buildInstallerColumn(lines)
    },
    lines
  );
}

/** Returns the column that says what a chosen pool lacks, or no column if every pool is large enough. */
export function buildShortfallColumn(lines: readonly BomLine[]): ColumnDefinitions<BomLine> {
  return lines.some(({shortfall}) => shortfall) ? {Shortfall: ({shortfall}) => shortfall} : {};
}

/** Returns the column that marks what the NKP installer does not build, or no column if there is nothing to mark. */
export function buildInstallerColumn(lines: readonly BomLine[]): ColumnDefinitions<BomLine> {
  return lines.some(({isOmittedByInstaller}) => isOmittedByInstaller)
    ? {Installation: ({isOmittedByInstaller}) => isOmittedByInstaller && "Not built by the NKP installer"}
    : {};
}

/** Returns the BOM's columns for the CSV file and for the BOM sheet of the workbook. */
export function buildBomColumns(currency: Currency): ColumnDefinitions<BomLine> {
  return {
    Region: ({region}) => region,
    "Management cluster": ({managementCluster}) => managementCluster,
    Tier: ({tier}) => (tier ? getBomTierName(tier) : "Other costs"),
    Component: ({component}) => component,
    Item: ({item}) => item,
    "Runs on": ({runsOn}) => runsOn,
    "Prerequisites (not priced)": ({prerequisites}) => prerequisites?.join("; "),
    Quantity: ({quantity}) => quantity || "",
    "vCPU each": ({vcpu}) => vcpu || "",
    "RAM each (GiB)": ({memoryGiB}) => memoryGiB || "",
    "Disk each (GiB)": ({diskGiB}) => diskGiB || "",
    "Total vCPU": (line) => getBomLineTotal(line, "vcpu") || "",
    "Total RAM (GiB)": (line) => getBomLineTotal(line, "memoryGiB") || "",
    "Total disk (GiB)": (line) => getBomLineTotal(line, "diskGiB") || "",
    "Object storage (TB)": ({objectTB}) => objectTB || "",
    "Min. IOPS per disk": ({iops}) => iops,
    "Max. p99 write latency (ms)": ({latencyMs}) => latencyMs,
    "Min. etcd sequential IOPS": ({sequentialIops}) => sequentialIops,
    "Min. etcd throughput (MB/s)": ({throughputMBps}) => throughputMBps,
    [`Upfront (${currency.code})`]: ({upfront}) => upfront,
    [`Monthly (${currency.code})`]: ({monthly}) => monthly,
    [`Amortized monthly (${currency.code})`]: ({amortized}) => amortized
  };
}
