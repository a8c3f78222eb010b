// Renders the figures of the current fleet, or of the fleet under the map's cursor. They always come from an exact plan
// for that fleet.

import {
  planFleetSizesForScaleMap,
  type ScaleMapFleetSize,
  summarizePlanForScaleMap
} from "../../lib/analyses/sweep/fleet-summary.js";
import {convertDollarAmountsInText, formatCurrencyAmount} from "../../lib/common/text/currency.js";
import {
  formatCount,
  formatNumber,
  formatPercent,
  formatScaleTierName,
  lowerFirst
} from "../../lib/common/text/format.js";
import {mergeSettings} from "../../lib/inputs/scenario/machine-ratio.js";
import {planBom} from "../../lib/model/plan/bom-plan.js";
import {renderDeltaFromBaseline, renderMoneyDeltaFromBaseline} from "../delta.js";
import {type ElementChild, el} from "../dom.js";
import {dimUntilServerIsChosen, type PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber} from "../table.js";
import {getMapSettings} from "./fleet-planner.js";

export function formatClusterAndMachineCounts({clusters, machines}: ScaleMapFleetSize): string {
  return `${formatCount(clusters, "clusters")}, ${formatCount(machines, "machines")}`;
}

/**
 * Renders the current fleet's key numbers. If `hoveredFleet` is given, it shows that fleet's numbers instead, with
 * their differences from the current fleet.
 */
export function renderFleetSummaryPanel(
  live: PlanRenderContext,
  hoveredFleet: ScaleMapFleetSize | undefined
): HTMLElement {
  const {catalog, currency} = live;
  const current = summarizePlanForScaleMap(live.bomPlan, catalog, true);
  const displayed = hoveredFleet
    ? summarizePlanForScaleMap(planBom(mergeSettings(getMapSettings(live.input), hoveredFleet), catalog), catalog, true)
    : current;

  const {clusters, machines} = hoveredFleet ?? live.bomPlan.inputs;
  const [{managementClusters: needed = 0} = {}] = planFleetSizesForScaleMap(
    getMapSettings(live.input),
    [{clusters, machines}],
    catalog,
    false
  );

  // Only the current fleet's figures have an explanation. A figure under the cursor has a delta instead.
  const count = (value: number, currentValue: number, path: string): ElementChild =>
    hoveredFleet
      ? [formatNumber(value), " ", renderDeltaFromBaseline(value, currentValue)]
      : renderExplainableNumber(value, path);
  const money = (key: "monthly" | "amortized", path: string): ElementChild => {
    const amount = displayed.bom?.[key] ?? 0;
    const format = (value: number) => formatCurrencyAmount(value, currency);
    return hoveredFleet
      ? [format(amount), " ", renderMoneyDeltaFromBaseline(amount, current.bom?.[key] ?? 0, currency)]
      : renderExplainableNumber(amount, path, format);
  };
  const figure = (name: string, value: ElementChild) => el("div", "", el("dt", "", name), el("dd", "", value));

  return el(
    "div",
    "",
    el(
      "p",
      "readout-title",
      el(
        "span",
        "",
        el("b", "", formatClusterAndMachineCounts(displayed)),
        ` · ${formatScaleTierName(displayed.tier)}`
      ),
      el("small", "needed", `Needs ${formatCount(needed, "management clusters")} to run.`),
      el("small", "", hoveredFleet ? "A new plan would start with:" : "Your plan starts with:")
    ),
    el(
      "dl",
      "",
      figure(
        "Management clusters",
        count(displayed.managementClusters, current.managementClusters, "management.clusters")
      ),
      figure("vCPU", count(displayed.bom?.vcpu ?? 0, current.bom?.vcpu ?? 0, "bought.totals.vcpu.plan")),
      dimUntilServerIsChosen(figure("Monthly", money("monthly", "cost.eachMonth.plan")), live),
      displayed.bom?.amortized !== displayed.bom?.monthly &&
        dimUntilServerIsChosen(figure("Amortized monthly", money("amortized", "cost.month.plan")), live)
    ),
    displayed.problem
      ? el("p", "warning", convertDollarAmountsInText(displayed.problem, currency))
      : el(
          "p",
          "",
          `Closest limit: ${lowerFirst(displayed.closestLimit)} (${formatPercent(displayed.utilization)} of the limit)`
        )
  );
}
