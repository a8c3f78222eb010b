// Defines the columns of the BOM page's table of minimum requirements.

import {type ColumnDefinitions, defineColumn} from "../common/text/columns.js";
import {formatList} from "../common/text/format.js";
import type {PlanBomLine} from "../model/base/bill.js";
import {formatBomRegion} from "../model/cost/pricing.js";
import type {Plan} from "../model/plan/plan.js";
import {type BomSubtotal, describePurchasedMachinesAndDisks} from "../model/plan/roll-up.js";

/** One BOM line, or a group of identical lines. */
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

/** Defines a column for one node's vCPU or memory. */
const perUnitColumn = (key: "vcpu" | "memoryGiB", title: string) =>
  defineColumn<DetailedBomRow>({title, path: ({line}) => `bill.${line.id}.${key}`}, ({line}) => line[key]);

/** Creates a column that shows the total vCPU or memory that a row requires. */
const requiredTotalColumn = (key: "vcpu" | "memoryGiB", title: string) =>
  defineColumn<DetailedBomRow>({title, path: totalPath(`total.${key}`)}, ({sum}) => sum[key]);

/** Returns a function that locates a row's total in the plan, so that a click can show its formula. */
const totalPath = (key: string) => (row: DetailedBomRow) => `bill.${row.sum.condition}.${key}`;

export function buildDetailedBomColumns(plan: Plan): ColumnDefinitions<DetailedBomRow> {
  return {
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
    vcpu_per_unit: perUnitColumn("vcpu", "vCPU per node"),
    memory_gib_per_unit: perUnitColumn("memoryGiB", "RAM per node (GiB)"),
    vcpu_total: requiredTotalColumn("vcpu", "Required vCPU"),
    memory_gib_total: requiredTotalColumn("memoryGiB", "Required RAM (GiB)")
  };
}
