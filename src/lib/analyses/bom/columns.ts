// Defines the BOM's numeric columns for the site, the terminal, the CSV and Excel files, and the library's rows.

import {formatNumber} from "../../common/text/format.js";
import type {BomCostColumnKey} from "./bom.js";
import type {BomTotals} from "./groups.js";

export interface BomColumn<Key extends string = keyof BomTotals> {
  readonly key: Key;
  readonly heading: string;
  /** The name of the column in the library's rows and in plan JSON. */
  readonly field: string;
  /** When the Overview's tier table shows it. */
  readonly onOverview?: "always" | "if-room";
}

export type BomHardwareKey = Exclude<keyof BomTotals, BomCostColumnKey>;

export interface BomHardwareColumn extends BomColumn<BomHardwareKey> {
  /** The heading in a file, which also has a column for the size of each VM. */
  readonly fileHeading: string;
}

/** A requirement for each disk of a line. A group of lines has the strictest one. */
export interface BomTargetColumn extends BomColumn<"iops" | "latencyMs"> {
  readonly fileHeading: string;
  readonly format: (value: number) => string;
}

const hardware = [
  {key: "vms", heading: "VMs", fileHeading: "Quantity", field: "nodes"},
  {key: "vcpu", heading: "vCPU", fileHeading: "Total vCPU", field: "vcpu", onOverview: "always"},
  {key: "memoryGiB", heading: "RAM (GiB)", fileHeading: "Total RAM (GiB)", field: "memoryGiB", onOverview: "if-room"},
  {key: "diskGiB", heading: "Disk (GiB)", fileHeading: "Total disk (GiB)", field: "diskGiB", onOverview: "if-room"},
  {key: "objectTB", heading: "Object storage (TB)", fileHeading: "Object storage (TB)", field: "objectStorageTB"}
] as const;

const targets = [
  {
    key: "iops",
    heading: "IOPS per disk",
    fileHeading: "Min. IOPS per disk",
    field: "iopsPerDisk",
    format: formatNumber
  },
  {
    key: "latencyMs",
    heading: "p99 latency",
    fileHeading: "Max. p99 write latency (ms)",
    field: "writeLatencyMs",
    format: (ms: number) => `${formatNumber(ms)} ms`
  }
] as const;

const costs = [
  {key: "upfront", heading: "Upfront", field: "upfrontUsd"},
  {key: "monthly", heading: "Monthly", field: "monthlyUsd"},
  {key: "amortized", heading: "Amortized monthly", field: "amortizedMonthlyUsd"}
] as const;

export const bomHardwareColumns: readonly BomHardwareColumn[] = hardware;
export const bomTargetColumns: readonly BomTargetColumn[] = targets;
/** A file adds the currency to these headings. */
export const bomCostColumns: readonly BomColumn<BomCostColumnKey>[] = costs;

export type BomTotalFields = Record<(typeof hardware | typeof costs)[number]["field"], number>;
export type BomTargetFields = Record<(typeof targets)[number]["field"], number | null>;

/** Names totals as the library's rows do. */
export function toTotalFields(totals: BomTotals): BomTotalFields {
  return Object.fromEntries([...hardware, ...costs].map(({key, field}) => [field, totals[key]])) as BomTotalFields;
}

export function toTargetFields(
  line: Readonly<Partial<Record<BomTargetColumn["key"], number | undefined>>>
): BomTargetFields {
  return Object.fromEntries(targets.map(({key, field}) => [field, line[key] ?? null])) as BomTargetFields;
}
