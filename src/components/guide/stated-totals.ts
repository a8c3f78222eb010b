// Lists the totals of the NKP scaling guide that differ from the sum of their own rows.

import {formatScaleTierName} from "../../lib/common/text/format.js";
import {renderExplainableNumber, renderTable} from "../table.js";

/** A total stated in the NKP scaling guide, compared with the sum of the line items that it should equal. */
interface GuideTotalComparison {
  readonly id: string;
  readonly table: string;
  readonly quantity: string;
  readonly printed: string;
  readonly low: number;
  readonly high: number;
  readonly differs: boolean;
}

const resourceNames: Readonly<Record<string, string>> = {
  nodes: "Nodes",
  vcpu: "vCPU",
  memoryGiB: "RAM (GiB)",
  storageGB: "Disk (GB)"
};

const guideTableNames: Readonly<Record<string, string>> = {
  xl: "XL, per region",
  "xl-three-regions": "XL, three regions"
};

export function renderGuideTotalMismatchTable(totals: readonly GuideTotalComparison[]): HTMLElement {
  const rows = totals
    .filter(({differs}) => differs)
    .map((total) => ({
      "Scale tier": guideTableNames[total.table] ?? formatScaleTierName(total.table),
      Resource: resourceNames[total.quantity],
      "Stated total": total.printed,
      "Sum of line items (low)": renderExplainableNumber(total.low, `stated.${total.id}.low`),
      "Sum of line items (high)": renderExplainableNumber(total.high, `stated.${total.id}.high`)
    }));
  return renderTable(
    "Totals in the NKP guide that do not match its line items. The model uses the sum of the line items, and treats the guide's RAM figures as GiB.",
    rows,
    {
      initialRows: 8
    }
  );
}
