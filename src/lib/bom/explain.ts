/** Explains the one BOM figure that the plan itself does not have: disk space after rounding to orderable sizes. */

import type {Catalog} from "../catalog/tables.js";
import {linesWhere} from "../model/bill.js";
import type {Explanation} from "../model/explanation.js";
import {explain} from "../plan/explain.js";
import type {Plan} from "../plan/plan.js";
import {formatNumber} from "../text/format.js";
import {buildBom, DISK_STEP_GIB} from "./bom.js";
import {sumLines} from "./groups.js";

/** Returns the path of the disk space of some BOM lines, or of all lines if there is no condition. */
export const diskPath = (condition = ""): string => `bom.${condition}.diskGiB`;

/** Explains a path from `diskPath`, and passes any other path on to the plan's own explanation. */
export function explainWithBom(plan: Plan, catalog: Catalog, path: string): Explanation {
  const [, condition] = /^bom\.(.*)\.diskGiB$/.exec(path) ?? [];
  if (condition === undefined) return explain(plan, catalog, path);

  const ids = new Set((condition ? linesWhere(plan.bill, condition) : plan.bill).map(({id}) => id));
  const lines = buildBom(plan).lines.filter(({id, diskGiB}) => ids.has(id) && diskGiB > 0);
  return {
    label: "Disk space to order",
    value: sumLines(lines).diskGiB,
    unit: "GiB",
    formula: `sum of VMs × disk size, with each disk rounded up to ${DISK_STEP_GIB} GiB`,
    substituted: lines.map(({quantity, diskGiB}) => `${formatNumber(quantity)} × ${formatNumber(diskGiB)}`).join(" + "),
    terms: [explain(plan, catalog, `bought.${condition || "totals"}.storageGB.plan`)]
  };
}
