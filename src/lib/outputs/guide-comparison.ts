// Writes the comparison of the NKP scaling guide's design with calculated sizing as CSV.

import {describeBomLineSizes} from "../analyses/bom/groups.js";
import type {ScalingGuideComparison} from "../analyses/compare/guide/comparison.js";
import type {SizingMethod} from "../analyses/compare/guide/designs.js";
import type {GuideRow} from "../analyses/compare/guide/rows.js";
import {type ColumnDefinitions, renderCsv} from "../common/text/columns.js";

/**
 * Formats a CSV that compares the NKP scaling guide's design with Headroom's calculated design. Each BOM tier or other
 * cost has a row, as do the management clusters, the etcd disk and Prism Central.
 */
export function formatScalingGuideComparisonCsv(comparison: ScalingGuideComparison): string {
  const {code} = comparison.guide.bom.currency;
  const defineColumns = (method: SizingMethod | "yours", name: string): ColumnDefinitions<GuideRow> => ({
    [`${name}: specification`]: (row) =>
      (row.tier ? describeBomLineSizes(row[method]?.lines ?? []) : method === "guide" ? [] : row.sizes[method]).join(
        "; "
      ),
    [`${name}: vCPU`]: (row) => row[method]?.vcpu || "",
    [`${name}: RAM (GiB)`]: (row) => row[method]?.memoryGiB || "",
    [`${name}: monthly (${code})`]: (row) => row[method]?.monthly
  });

  const columns: ColumnDefinitions<GuideRow> = {
    Component: ({name}) => name,
    ...defineColumns("guide", `NKP guide (${comparison.scaleTier})`),
    ...defineColumns("calculated", "Calculated"),
    "Why they differ": ({why, isGuideLess}) => (isGuideLess ? `The guide recommends less. ${why}` : why),
    Evidence: ({evidence}) => (evidence ? `${evidence.kind}. ${evidence.text}` : ""),
    "The guide as printed": ({printed}) => printed?.lines.join("; "),
    "Section of the guide": ({printed}) => printed?.section,
    ...(comparison.yours && defineColumns("yours", "Yours"))
  };
  return renderCsv(columns, comparison.rows);
}
