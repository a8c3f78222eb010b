// Defines the columns of the detailed BOM, which the page, the CSV file and the workbook share.

import {type ColumnDefinitions, defineColumn} from "../common/text/columns.js";
import {formatList} from "../common/text/format.js";
import type {PlanBomLine} from "../model/base/bill.js";
import {formatBomRegion} from "../model/cost/pricing.js";
import type {Plan} from "../model/plan/plan.js";
import {type BomSubtotal, describePurchasedMachinesAndDisks} from "../model/plan/roll-up.js";

/** A row of the detailed BOM: one BOM line, a group of identical lines, or a cost without hardware, such as traffic. */
export interface DetailedBomRow {
  readonly line: Pick<PlanBomLine, "id" | "component"> & Partial<PlanBomLine>;
  readonly items: readonly PlanBomLine[];
  readonly regions: readonly string[];
  readonly sum: Partial<BomSubtotal>;
}

/** Lists the names of up to three regions, or returns a count such as "5 regions" if there are more. */
export function formatRegionList(regions: readonly string[], {scenario}: Plan): string {
  return regions.length > 3
    ? `${regions.length} regions`
    : formatList(regions.map((name) => formatBomRegion(name, scenario)));
}

/** Defines a column for one node's vCPU or memory, or for one disk's IOPS or latency target. */
const perUnitColumn = (key: "vcpu" | "memoryGiB" | "iops" | "latencyMs", title: string) =>
  defineColumn<DetailedBomRow>({title, path: ({line}) => `bill.${line.id}.${key}`}, ({line}) => line[key]);

/** Creates a column that shows the total vCPU or memory that a row requires. */
const requiredTotalColumn = (key: "vcpu" | "memoryGiB", title: string) =>
  defineColumn<DetailedBomRow>({title, path: totalPath(`total.${key}`)}, ({sum}) => sum[key]);

/** Creates a column that shows the total vCPU or memory that is provisioned for a row. */
const purchasedTotalColumn = (key: "vcpu" | "memoryGiB", title: string) =>
  defineColumn<DetailedBomRow>({title, path: totalPath(key, "bought")}, ({sum}) => sum.provisioned?.[key]);

/**
 * Returns a function that locates a row's total in the plan, so that a click can show its formula.
 * @param list "bill" for the required hardware, or "bought" for the provisioned hardware
 */
const totalPath =
  (key: string, list = "bill") =>
  (row: DetailedBomRow) =>
    `${list}.${row.sum.condition}.${key}`;

/**
 * Returns the columns of the detailed BOM. Columns without a title, such as disk sizes in GB, appear only in the CSV.
 */
export function buildDetailedBomColumns(plan: Plan): ColumnDefinitions<DetailedBomRow> {
  return {
    line: ({line}) => line.id,
    component: defineColumn({title: "Component"}, ({line}) => line.component),
    region: defineColumn({title: "Region"}, ({items, regions}) =>
      items.length ? formatRegionList(regions, plan) : regions[0]
    ),
    buy: defineColumn({title: "Specification"}, ({items}) => describePurchasedMachinesAndDisks(plan, items).machines),
    disk_of_each: defineColumn(
      {title: "Disk per VM"},
      ({items}) => describePurchasedMachinesAndDisks(plan, items).disks
    ),
    nodes: defineColumn({title: "Total nodes", path: totalPath("nodes")}, ({sum}) => sum.nodes),
    instances: ({line}) => line.instances,
    vcpu_per_unit: perUnitColumn("vcpu", "vCPU per node"),
    memory_gib_per_unit: perUnitColumn("memoryGiB", "RAM per node (GiB)"),
    storage_gb_per_unit: ({line}) => line.storageGB,
    vcpu_total: requiredTotalColumn("vcpu", "Required vCPU"),
    memory_gib_total: requiredTotalColumn("memoryGiB", "Required RAM (GiB)"),
    bought_vcpu: purchasedTotalColumn("vcpu", "Total vCPU"),
    bought_memory_gib: purchasedTotalColumn("memoryGiB", "Total RAM (GiB)"),
    storage_gb_total: ({sum}) => sum.storageGB,
    object_tb_total: defineColumn(
      {title: "Object storage (TB)", path: totalPath("objectTB")},
      ({line, sum}) => line.objectTB && sum.objectTB
    ),
    storage_class: ({line}) => line.storageClass,
    iops: perUnitColumn("iops", "IOPS per disk"),
    fsync_p99_ms: perUnitColumn("latencyMs", "p99 write latency (ms)")
  };
}
