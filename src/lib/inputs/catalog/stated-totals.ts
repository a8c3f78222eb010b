// Checks the totals that the NKP scaling guide prints against the sums of its own hardware rows.

import * as aq from "arquero";
import type {ScalingGuideHardwareTotalRow} from "./schemas.js";
import type {Catalog} from "./tables.js";

interface AuditedTotal
  extends Pick<ScalingGuideHardwareTotalRow, "id" | "table" | "row" | "quantity" | "printed" | "correction"> {
  readonly statedLow: number;
  readonly statedHigh: number;
  readonly low: number;
  readonly high: number;
  readonly differs: boolean;
}

const joinKeys = ["table", "row", "quantity"];

/**
 * Recomputes each hardware total in the NKP scaling guide from the guide's own rows. Returns the printed total, the
 * recomputed total and whether they differ.
 */
export function recomputeScalingGuideTotals({bill, stated, rules}: Catalog): AuditedTotal[] {
  const rows = aq.from(bill.flatMap(computeRowTotals));
  const sumBounds = {low: (d: {low: number}) => aq.op.sum(d.low), high: (d: {high: number}) => aq.op.sum(d.high)};
  const totals = rows
    .groupby("table", "quantity")
    .rollup(sumBounds)
    .derive({row: () => "total"});

  const regions = totals
    .params({regions: rules.find(({id}) => id === "regions-in-the-guide")?.value ?? Number.NaN})
    .filter((d: {table: string}) => d.table === "xl")
    .derive({
      table: () => "xl-three-regions",
      low: (d: {low: number}, $: {regions: number}) => d.low * $.regions,
      high: (d: {high: number}, $: {regions: number}) => d.high * $.regions
    });

  const recomputed = rows.concat(totals, regions);
  const printed = aq.from(stated.map(({low, high, ...rest}) => ({...rest, statedLow: low, statedHigh: high})));
  return printed
    .join(recomputed, [joinKeys, joinKeys])
    .derive({differs: (d: AuditedTotal) => d.low !== d.statedLow || d.high !== d.statedHigh})
    .select(aq.not("source", "section", "kind"))
    .objects() as AuditedTotal[];
}

/**
 * Totals a row of the NKP scaling guide's BOM across its nodes or instances. Returns one record per resource, such as
 * vCPU.
 */
function computeRowTotals(row: Catalog["bill"][number]) {
  const {table, nodesLow, nodesHigh, instancesLow, instancesHigh} = row;
  const low = instancesLow ?? nodesLow;
  const high = instancesHigh ?? nodesHigh;
  const totals = [
    ["nodes", nodesLow, nodesHigh],
    ["vcpu", low * row.vcpuLow, high * row.vcpuHigh],
    ["memoryGiB", low * row.memoryGiBLow, high * row.memoryGiBHigh],
    ["storageGB", low * row.storageGBLow, high * row.storageGBHigh],
    ["objectTB", low * (row.objectTBLow ?? 0), high * (row.objectTBHigh ?? 0)]
  ] as const;
  return totals.map(([quantity, low, high]) => ({
    table: table as string,
    row: row.id.replace(/^.*\//, ""),
    quantity: quantity as string,
    low,
    high
  }));
}
