// Exports the plans behind the scale map as CSV.

import {sort} from "d3-array";
import type {ScaleMapPlanSummary} from "../analyses/sweep/fleet-summary.js";
import {type Currency, convertDollarAmountsInText} from "../common/text/currency.js";
import {type CsvCell, formatCsv, formatScaleTierName} from "../common/text/format.js";

/** Formats the scale map, a chart of plans by cluster and machine count, as CSV with one row per fleet size. */
export function formatPlansByFleetSizeCsv(summaries: readonly ScaleMapPlanSummary[], currency: Currency): string {
  const columns: Readonly<Record<string, (summary: ScaleMapPlanSummary) => CsvCell>> = {
    Clusters: ({clusters}) => clusters,
    Machines: ({machines}) => machines,
    "Scale tier": ({tier}) => formatScaleTierName(tier),
    "Management clusters": ({managementClusters}) => managementClusters,
    "Closest limit": ({closestLimit}) => closestLimit,
    "Utilization (%)": ({utilization}) => Math.round(100 * utilization),
    VMs: ({bom}) => bom?.vms,
    vCPU: ({bom}) => bom?.vcpu,
    "RAM (GiB)": ({bom}) => bom?.memoryGiB,
    "Disk (GiB)": ({bom}) => bom?.diskGiB,
    "Object storage (TB)": ({bom}) => bom?.objectTB,
    [`Monthly (${currency.code})`]: ({bom}) => bom?.monthly,
    [`Amortized monthly (${currency.code})`]: ({bom}) => bom?.amortized,
    Problem: ({problem}) => convertDollarAmountsInText(problem, currency)
  };

  const cells = Object.entries(columns);
  const sorted = sort(summaries, (a, b) => a.clusters - b.clusters || a.machines - b.machines);
  const rows = sorted.map((summary) => Object.fromEntries(cells.map(([heading, cell]) => [heading, cell(summary)])));
  return formatCsv(Object.keys(columns), rows);
}
