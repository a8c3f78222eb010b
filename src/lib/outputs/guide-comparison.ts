// Writes the comparison of the NKP scaling guide's design with calculated sizing as CSV.

import {describeBomLineSizes} from "../analyses/bom/groups.js";
import type {ScalingGuideComparison, ScalingGuideComparisonRow} from "../analyses/compare/guide-comparison.js";
import type {SizingMethod} from "../analyses/compare/guide-designs.js";
import {type ColumnDefinitions, renderCsv} from "../common/text/columns.js";

/**
 * Formats a CSV that compares the NKP scaling guide's design with Headroom's calculated design. Each BOM tier or other
 * cost has a row, which includes the reasons for any difference.
 */
export function formatScalingGuideComparisonCsv(comparison: ScalingGuideComparison): string {
  const {code} = comparison.guide.bom.currency;
  const defineColumns = (method: SizingMethod, name: string): ColumnDefinitions<ScalingGuideComparisonRow> => ({
    [`${name}: specification`]: (row) => (row.tier ? describeBomLineSizes(row[method]?.lines ?? []).join("; ") : ""),
    [`${name}: vCPU`]: (row) => row[method]?.vcpu || "",
    [`${name}: RAM (GiB)`]: (row) => row[method]?.memoryGiB || "",
    [`${name}: monthly (${code})`]: (row) => row[method]?.monthly
  });

  const columns: ColumnDefinitions<ScalingGuideComparisonRow> = {
    Component: ({name}) => name,
    ...defineColumns("guide", `NKP guide (${comparison.scaleTier})`),
    ...defineColumns("calculated", "Calculated"),
    "Why they differ": ({reasons}) => reasons.map(({text}) => text).join(" ")
  };
  return renderCsv(columns, comparison.rows);
}
