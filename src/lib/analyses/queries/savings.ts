// Collects the changes that would lower a plan's cost, so that the Overview can offer them next to that cost.

import {least, sort, sum} from "d3-array";
import {formatCount, formatUsdDelta} from "../../common/text/format.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import type {ClusterLayoutComparison} from "./layout-forecast.js";
import type {OverviewPageDetails} from "./overview-details.js";

/** A change to the scenario that lowers its cost. */
export interface CostSaving {
  /** The name of the change and its main drawback, such as "Single node (not highly available)". */
  readonly label: string;
  /** The saving as text in USD, such as "−$4,392 in 3-year TCO". */
  readonly price: string;
  readonly input: ScenarioInput;
}

/** The smallest saving to highlight, as a fraction of the plan's TCO. Less would not justify another design. */
const MIN_SAVING_SHARE = 0.05;

/**
 * Lists the changes that lower the TCO by at least 5%: first the cheapest layout, and then the other changes, starting
 * with the largest saving.
 */
export function listCostSavings(
  {designOptions, serverOptions, withoutPlatform}: OverviewPageDetails,
  layouts: ClusterLayoutComparison
): CostSaving[] {
  const currentUsd = layouts.columns.find(({isCurrent}) => isCurrent)?.usd;
  if (!currentUsd) return [];

  // The layout comparison covers the Centralized and Regional layouts.
  const designs = designOptions.filter(({input}) => !input.layout);
  const cheaper = [...designs, ...serverOptions, ...(withoutPlatform ? [withoutPlatform] : [])].filter(
    ({tcoSavingUsd}) => tcoSavingUsd >= MIN_SAVING_SHARE * currentUsd
  );
  const others = sort(cheaper, ({tcoSavingUsd}) => -tcoSavingUsd).map(({label, input, tcoSavingUsd}) => ({
    label,
    input,
    price: formatTcoChange(currentUsd, currentUsd - tcoSavingUsd, layouts.months)
  }));
  const layout = findCheapestLayout(layouts, currentUsd);
  return layout ? [layout, ...others] : others;
}

function formatTcoChange(beforeUsd: number, afterUsd: number, months: number): string {
  return `${formatUsdDelta(Math.round(afterUsd) - Math.round(beforeUsd))} in ${formatTcoLabel(months)}`;
}

function findCheapestLayout({columns, months}: ClusterLayoutComparison, currentUsd: number): CostSaving | undefined {
  const viable = columns.filter(
    ({hypothetical, infeasibleReason, exceedsLimit}) => !hypothetical && !infeasibleReason && !exceedsLimit
  );
  const cheapest = least(viable, ({usd}) => usd);
  if (!cheapest?.usd || cheapest.usd > (1 - MIN_SAVING_SHARE) * currentUsd) return undefined;

  const used = cheapest.regions.filter((count) => count > 0);
  const placement = `${formatCount(sum(used), "management clusters")} in ${formatCount(used.length, "regions")}`;
  return {
    label: `${cheapest.name} layout (${placement})`,
    price: formatTcoChange(currentUsd, cheapest.usd, months),
    input: cheapest.changes
  };
}
