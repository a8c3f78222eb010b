import {regionWords} from "../cost/pricing.js";
import type {BillLine} from "../model/bill.js";
import type {Plan} from "../plan/plan.js";
import {purchaseFor, type RollUp} from "../plan/roll-up.js";
import {type Columns, column} from "../text/columns.js";
import {formatList} from "../text/format.js";

/** A line of the bill, or several that are bought alike; or what is paid for without being a line, such as traffic. */
export interface BillRow {
  readonly line: Pick<BillLine, "id" | "component"> & Partial<BillLine>;
  readonly lines: readonly BillLine[];
  readonly regions: readonly string[];
  readonly sum: Partial<RollUp>;
}

export function regionsText(regions: readonly string[], {scenario}: Plan): string {
  return regions.length > 3
    ? `${regions.length} regions`
    : formatList(regions.map((name) => regionWords(name, scenario)));
}

/** A figure of one unit of the line, of the sum of the lines, or of what is bought for them. */
const ofLine = (key: "vcpu" | "memoryGiB" | "iops" | "latencyMs", title: string) =>
  column<BillRow>({title, path: ({line}) => `bill.${line.id}.${key}`}, ({line}) => line[key]);
const ofSum = (key: "vcpu" | "memoryGiB", title: string) =>
  column<BillRow>({title, path: inSum(`total.${key}`)}, ({sum}) => sum[key]);
const ofBought = (key: "vcpu" | "memoryGiB", title: string) =>
  column<BillRow>({title, path: inSum(key, "bought")}, ({sum}) => sum.bought?.[key]);
const inSum =
  (key: string, list = "bill") =>
  (row: BillRow) =>
    `${list}.${row.sum.condition}.${key}`;

/** Returns the columns of the detailed BOM. Disk sizes in GB have no title, so they are only in the CSV file. */
export function billColumns(plan: Plan): Columns<BillRow> {
  return {
    line: ({line}) => line.id,
    component: column({title: "Component"}, ({line}) => line.component),
    region: column({title: "Region"}, ({lines, regions}) => (lines.length ? regionsText(regions, plan) : regions[0])),
    buy: column({title: "Specification"}, ({lines}) => purchaseFor(plan, lines).machines),
    disk_of_each: column({title: "Disk per VM"}, ({lines}) => purchaseFor(plan, lines).disks),
    nodes: column({title: "Total Kubernetes nodes", path: inSum("nodes")}, ({sum}) => sum.nodes),
    instances: ({line}) => line.instances,
    vcpu_per_unit: ofLine("vcpu", "vCPU per node"),
    memory_gib_per_unit: ofLine("memoryGiB", "RAM per node (GiB)"),
    storage_gb_per_unit: ({line}) => line.storageGB,
    vcpu_total: ofSum("vcpu", "Required vCPU"),
    memory_gib_total: ofSum("memoryGiB", "Required RAM (GiB)"),
    bought_vcpu: ofBought("vcpu", "Total vCPU"),
    bought_memory_gib: ofBought("memoryGiB", "Total RAM (GiB)"),
    storage_gb_total: ({sum}) => sum.storageGB,
    object_tb_total: column(
      {title: "Object storage (TB)", path: inSum("objectTB")},
      ({line, sum}) => line.objectTB && sum.objectTB
    ),
    storage_class: ({line}) => line.storageClass,
    iops: ofLine("iops", "IOPS per disk"),
    fsync_p99_ms: ofLine("latencyMs", "p99 write latency (ms)")
  };
}
