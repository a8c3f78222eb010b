/** Writes the BOM as CSV: the table on screen with one row per line, and nothing else. */

import {type Bom, type BomLine, tierName} from "../bom/bom.js";
import {type Cell, formatCsv} from "../text/format.js";

export function bomCsv({lines, currency}: Bom): string {
  const columns: Readonly<Record<string, (line: BomLine) => Cell>> = {
    Region: ({region}) => region,
    "Management cluster": ({managementCluster}) => managementCluster,
    Tier: ({tier}) => (tier ? tierName(tier) : "Other costs"),
    Component: ({component}) => component,
    Item: ({item}) => item,
    Quantity: ({quantity}) => quantity || "",
    "vCPU each": ({vcpu}) => vcpu || "",
    "RAM each (GiB)": ({memoryGiB}) => memoryGiB || "",
    "Disk each (GiB)": ({diskGiB}) => diskGiB || "",
    "Total vCPU": ({quantity, vcpu}) => quantity * vcpu || "",
    "Total RAM (GiB)": ({quantity, memoryGiB}) => quantity * memoryGiB || "",
    "Total disk (GiB)": ({quantity, diskGiB}) => quantity * diskGiB || "",
    "Object storage (TB)": ({objectTB}) => objectTB || "",
    "Min. IOPS per disk": ({iops}) => iops,
    "Max. p99 write latency (ms)": ({latencyMs}) => latencyMs,
    [`Upfront (${currency.code})`]: ({upfront}) => upfront,
    [`Monthly (${currency.code})`]: ({monthly}) => monthly,
    [`Amortized monthly (${currency.code})`]: ({amortized}) => amortized
  };
  const cells = Object.entries(columns);
  const rows = lines.map((line) => Object.fromEntries(cells.map(([heading, cell]) => [heading, cell(line)])));
  return formatCsv(Object.keys(columns), rows);
}
