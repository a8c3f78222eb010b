// Renders the average cost per workload cluster and per machine, and the marginal cost of adding clusters.

import type {CostOfAddingClusters} from "../../lib/analyses/whatif/marginal-cost.js";
import {formatCurrencyAmount, formatCurrencyWithDecimals} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {hasAmortizedCost} from "../../lib/notices/headline.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber} from "../table.js";
import {type MoneyTableRow, renderMoneyTable} from "./amount-table.js";

export function renderUnitCostTable(
  live: PlanRenderContext,
  marginal?: BackgroundCalculationResult<CostOfAddingClusters | undefined>
): HTMLElement {
  const {plan, currency} = live;
  const {cost, scenario} = plan;
  if (!cost) return el("div", "");

  const formatWithCents = (usd: number) => formatCurrencyWithDecimals(usd * currency.rate, currency);
  const average = (label: string, count: number, field: "perCluster" | "perMachine"): MoneyTableRow => ({
    label,
    cells: [
      formatWithCents(cost.eachMonth.plan / count),
      renderExplainableNumber(cost[field].plan, `cost.${field}.plan`, formatWithCents)
    ]
  });
  const rows = [
    average("Average per workload cluster", scenario.clusters, "perCluster"),
    average("Average per machine", scenario.machines, "perMachine")
  ];

  const marginalCost = marginal?.value;
  const dimWhileStale = (text: string) => dimElementWhenStale(el("span", "", text), marginal?.input === live.input);
  if (marginalCost) {
    const amounts = [marginalCost.monthly, marginalCost.amortized];
    const formatSigned = (usd: number) =>
      (Math.round(usd) > 0 ? "+" : "") + formatCurrencyAmount(usd * currency.rate, currency);
    rows.push(
      {
        label: `Marginal cost of the next ${formatCount(marginalCost.clusters, "clusters")}`,
        cells: amounts.map((usd) => dimWhileStale(formatSigned(usd)))
      },
      {
        label: "Marginal cost per cluster",
        cells: amounts.map((usd) => dimWhileStale(formatWithCents(usd / marginalCost.clusters)))
      }
    );
  }

  const upfront =
    marginalCost && marginalCost.upfront >= 1 && formatCurrencyAmount(marginalCost.upfront * currency.rate, currency);
  const notes = [
    marginalCost && describeMarginalCost(marginalCost),
    upfront && `The upfront cost increases by ${upfront}.`,
    !hasAmortizedCost(cost) && "The two columns are equal because nothing is prepaid."
  ];
  return el(
    "div",
    "",
    renderMoneyTable("Cost per workload cluster", ["Management plane cost", "Monthly", "Amortized monthly"], rows),
    el("p", marginalCost?.exceededLimit ? "warning" : "", dimWhileStale(notes.filter(Boolean).join(" ")))
  );
}

function describeMarginalCost(marginalCost: CostOfAddingClusters): string {
  const {clusters, amortized, addedManagementClusters, threshold, exceededLimit} = marginalCost;
  const subject = `Adding ${formatCount(clusters, "clusters")}`;
  if (exceededLimit) return `${subject} exceeds a limit: ${exceededLimit}.`;
  if (threshold) {
    const added = formatCount(addedManagementClusters, "more management clusters");
    return `${subject} requires ${added}. The expansion is needed when the fleet reaches ${formatNumber(threshold)} clusters.`;
  }
  if (amortized < 0) return `${subject} lowers the cost, because the larger plan fits a cheaper mix of hardware.`;
  if (!amortized) return `${subject} costs nothing, because the planned hardware has spare capacity.`;
  return `${subject} requires no additional management cluster.`;
}
