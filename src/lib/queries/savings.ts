// Collects the changes that would lower a plan's cost, so that the Overview can offer them next to that cost.

import {least, sort, sum} from "d3-array";
import {formatTcoLabel} from "../cost/cost.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {formatCount, formatUsdDelta} from "../text/format.js";
import type {ClusterLayoutComparison} from "./layout-forecast.js";
import type {OverviewPageDetails} from "./overview-details.js";

/** A change to the scenario that lowers its cost. */
export interface CostSaving {
  /** The name of the change and its main drawback, such as "Single node (not highly available)". */
  readonly label: string;
  /** The saving as text in USD, such as "−$122/month". */
  readonly price: string;
  readonly input: ScenarioInput;
}

/** The smallest saving to highlight, as a fraction of the plan's cost. Less would not justify another design. */
const MIN_SAVING_SHARE = 0.05;

/**
 * Lists the changes that save at least 5%: first the layout with the lowest TCO, and then the other changes, starting
 * with the largest saving.
 */
export function listCostSavings(
  amortizedMonthlyUsd: number,
  {designOptions, serverOptions, withoutPlatform}: OverviewPageDetails,
  layouts: ClusterLayoutComparison
): CostSaving[] {
  // The layout comparison covers the Centralized and Regional layouts, and includes growth.
  const designs = designOptions.filter(({input}) => !input.layout);
  const cheaper = [...designs, ...serverOptions, ...(withoutPlatform ? [withoutPlatform] : [])].filter(
    ({month}) => month < -MIN_SAVING_SHARE * amortizedMonthlyUsd
  );
  const layout = findCheapestLayout(layouts);
  return [...(layout ? [layout] : []), ...sort(cheaper, ({month}) => month)];
}

function findCheapestLayout({columns, months}: ClusterLayoutComparison): CostSaving | undefined {
  const currentUsd = columns.find(({isCurrent}) => isCurrent)?.usd;
  const viable = columns.filter(({hypothetical, infeasibleReason}) => !hypothetical && !infeasibleReason);
  const cheapest = least(viable, ({usd}) => usd);
  if (!currentUsd || !cheapest?.usd || cheapest.usd > (1 - MIN_SAVING_SHARE) * currentUsd) return undefined;

  const used = cheapest.regions.filter((count) => count > 0);
  const placement = `${formatCount(sum(used), "management clusters")} in ${formatCount(used.length, "regions")}`;
  return {
    label: `${cheapest.name} layout (${placement})`,
    price: `${formatUsdDelta(Math.round(cheapest.usd) - Math.round(currentUsd))} in ${formatTcoLabel(months)}`,
    input: cheapest.changes
  };
}
