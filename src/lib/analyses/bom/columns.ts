// Defines the BOM's numeric columns for the site, the terminal, the CSV file and the Excel file.

import type {BomCostColumnKey} from "./bom.js";
import type {BomTotals} from "./groups.js";

export interface BomColumn<Key extends keyof BomTotals = keyof BomTotals> {
  readonly key: Key;
  readonly heading: string;
}

export type BomHardwareKey = Exclude<keyof BomTotals, BomCostColumnKey>;

export interface BomHardwareColumn extends BomColumn<BomHardwareKey> {
  /** The heading in a file, which also has a column for the size of each VM. */
  readonly fileHeading: string;
}

export const bomHardwareColumns: readonly BomHardwareColumn[] = [
  {key: "vms", heading: "VMs", fileHeading: "Quantity"},
  {key: "vcpu", heading: "vCPU", fileHeading: "Total vCPU"},
  {key: "memoryGiB", heading: "RAM (GiB)", fileHeading: "Total RAM (GiB)"},
  {key: "diskGiB", heading: "Disk (GiB)", fileHeading: "Total disk (GiB)"},
  {key: "objectTB", heading: "Object storage (TB)", fileHeading: "Object storage (TB)"}
];

/** A file adds the currency to these headings. */
export const bomCostColumns: readonly BomColumn<BomCostColumnKey>[] = [
  {key: "upfront", heading: "Upfront"},
  {key: "monthly", heading: "Monthly"},
  {key: "amortized", heading: "Amortized monthly"}
];
