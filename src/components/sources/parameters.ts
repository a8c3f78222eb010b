// Shows the model's parameters, and whether a plan stays within the sizes at which they were measured.

import {sort} from "d3-array";
import {formatCount, formatToAboutThreeDigits, formatUpToTenDecimals} from "../../lib/common/text/format.js";
import {checkCoefficientsAgainstMeasuredRange} from "../../lib/model/demand/demand.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import {renderSourceDocumentLinks} from "./source-list.js";

export function renderExtrapolatedParameterSummary({plan, catalog}: PlanRenderContext): HTMLElement {
  const ranges = checkCoefficientsAgainstMeasuredRange(plan, catalog);
  const exceeded = ranges.filter(({isExtrapolated}) => isExtrapolated).length;
  const tested = ranges.filter(({planValue}) => planValue).length;
  const link = (count: number) => el("a", {href: "#constants"}, formatCount(count, "parameters"));

  if (exceeded) return el("span", "", "This plan is outside the tested range for ", link(exceeded), " of the model.");
  const untested = ` that were measured across fleet sizes. The other ${ranges.length - tested} parameters have no tested range.`;
  return el("span", "", "This plan is within the tested range for all ", link(tested), untested);
}

export function renderModelParameterTable({plan, catalog}: PlanRenderContext): HTMLElement {
  const ranges = sort(checkCoefficientsAgainstMeasuredRange(plan, catalog), ({isExtrapolated}) => !isExtrapolated);
  const rows = ranges.map(({constant, planValue, isExtrapolated}) => ({
    Parameter: constant.label,
    Low: formatUpToTenDecimals(constant.low),
    Likely: formatUpToTenDecimals(constant.likely),
    High: formatUpToTenDecimals(constant.high),
    Unit: constant.unit === "times" ? "×" : constant.unit,
    "Tested range": constant.measuredRange || "Not specified",
    "This plan's scale": planValue
      ? renderExplainableNumber(planValue.value, planValue.path, formatToAboutThreeDigits)
      : "–",
    Status: planValue ? (isExtrapolated ? "Above range" : "Within range") : "–",
    Source: renderSourceDocumentLinks([constant.source], catalog)
  }));
  const ids = ranges.map(({constant}) => constant.id);
  return dimElementWhenStale(
    renderTable(
      "Model parameters and the scale at which they were measured. Scale is a count of clusters, machines or series, or a database size in MB.",
      rows,
      {ids}
    )
  );
}
