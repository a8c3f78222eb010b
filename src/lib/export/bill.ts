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
const ofLine = (key: "vcpu" | "memoryGiB" | "storageGB" | "iops" | "latencyMs", title: string, short = title) =>
  column<BillRow>({title, short, path: ({line}) => `bill.${line.id}.${key}`}, ({line}) => line[key]);
const ofSum = (key: "vcpu" | "memoryGiB" | "storageGB", title: string, short: string) =>
  column<BillRow>({title, short, path: inSum(`total.${key}`)}, ({sum}) => sum[key]);
const ofBought = (key: "vcpu" | "memoryGiB", title: string) =>
  column<BillRow>({title, path: inSum(key, "bought")}, ({sum}) => sum.bought?.[key]);
const inSum =
  (key: string, list = "bill") =>
  (row: BillRow) =>
    `${list}.${row.sum.condition}.${key}`;

export function billColumns(plan: Plan): Columns<BillRow> {
  return {
    line: column({short: "needed"}, ({line}) => line.id),
    component: column({title: "Component"}, ({line}) => line.component),
    region: column({title: "Region", short: "region"}, ({lines, regions}) =>
      lines.length ? regionsText(regions, plan) : regions[0]
    ),
    buy: column({title: "Specification"}, ({lines}) => purchaseFor(plan, lines).machines),
    disk_of_each: column({title: "Disk per VM"}, ({lines}) => purchaseFor(plan, lines).disks),
    nodes: column({title: "Cluster nodes", short: "nodes", path: inSum("nodes")}, ({sum}) => sum.nodes),
    instances: column({short: "instances"}, ({line}) => line.instances),
    vcpu_per_unit: ofLine("vcpu", "vCPU per node", "vCPU/node"),
    memory_gib_per_unit: ofLine("memoryGiB", "RAM per node (GiB)", "GiB/node"),
    storage_gb_per_unit: ofLine("storageGB", "Disk per node (GB)", "GB/node"),
    vcpu_total: ofSum("vcpu", "vCPU before rounding", "vCPU"),
    memory_gib_total: ofSum("memoryGiB", "RAM before rounding (GiB)", "GiB"),
    bought_vcpu: ofBought("vcpu", "Total vCPU"),
    bought_memory_gib: ofBought("memoryGiB", "Total RAM (GiB)"),
    storage_gb_total: ofSum("storageGB", "Total disk (GB)", "GB"),
    object_tb_total: column(
      {title: "Object storage (TB)", short: "TB object", path: inSum("objectTB")},
      ({line, sum}) => line.objectTB && sum.objectTB
    ),
    storage_class: column({short: "disk type"}, ({line}) => line.storageClass),
    iops: ofLine("iops", "IOPS per disk", "IOPS"),
    fsync_p99_ms: ofLine("latencyMs", "p99 write latency (ms)", "p99 fsync ms")
  };
}
