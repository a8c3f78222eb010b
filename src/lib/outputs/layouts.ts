// Formats the list of layouts for the terminal, and the figures that the comparison sheet shares with it.

import type {Advice, Option, OptionList} from "../analyses/designs/options/rows.js";
import type {FailureSummary} from "../analyses/failure/largest.js";
import {type Currency, convertDollarAmountsInText} from "../common/text/currency.js";
import {formatNumber, roundToThreeDigits} from "../common/text/format.js";

/** Returns whether a row shows a TCO. A layout that stops working is no saving, unless it is the plan on screen. */
export const hasPrice = ({isCurrent, offer}: Option): boolean => isCurrent || !offer.design.fault;

/** Lists the labels of one of a table's rows. A cheaper row can miss a requirement. */
export function listLabels({isRecommended, isLowestCost, offer}: Option, rows: readonly Option[]): string[] {
  const isUndercut = rows.some((row) => hasPrice(row) && row.offer.design.tco < offer.design.tco);
  const cheapest = isUndercut ? "Cheapest that qualifies" : "Cheapest layout";
  return [isRecommended && "Recommended", isLowestCost && cheapest].flatMap((label) => label || []);
}

/** Names the best row with its reason, for a slide or a terminal, where the reason is not beside the row. */
export function describeAdvice({rows, advice}: {rows: readonly Option[]; advice?: Advice | undefined}): string {
  const best = rows.find(({isBest}) => isBest);
  const opening = advice?.recommendation || (best?.isRecommended && `Headroom recommends this plan, “${best.name}”.`);
  return [opening, best?.reason].filter(Boolean).join(" ");
}

/** Rounds a bandwidth to three significant digits, and never to zero. */
export const roundWan = (mbps: number): number => Math.round(mbps < 10 ? Math.ceil(mbps) : roundToThreeDigits(mbps));

/** Formats a bandwidth, such as "1,200 Mbit/s". */
export const formatWan = (mbps: number): string => (mbps ? `${formatNumber(roundWan(mbps))} Mbit/s` : "None");

/** The costs of a layout, in whole units of the display currency. */
export interface LayoutAmounts {
  readonly upfront: number;
  readonly monthly: number;
  readonly tco: number;
  /** The difference from the TCO of the current plan. */
  readonly tcoChange: number;
}

/** A row of the layout table, as files and the terminal state it. */
export interface LayoutSummary {
  readonly name: string;
  readonly description: string;
  readonly labels: readonly string[];
  readonly managementClusters: number;
  /** The costs, or `undefined` if the layout does not work. */
  readonly amounts: LayoutAmounts | undefined;
  readonly clusterFailure: string;
  readonly regionFailure: string;
  /** What the layout misses or gives up, or why it cannot be used. It can be "". */
  readonly notes: string;
}

export function summarizeLayout(row: Option, {rows}: OptionList, currency: Currency): LayoutSummary {
  const {upfront, monthly, tco, details, managementClusters} = row.offer.design;
  const convert = (usd = 0) => Math.round(usd * currency.rate);
  const tcoChange = convert(tco) - convert(rows.find(({isCurrent}) => isCurrent)?.offer.design.tco);
  const amounts = {upfront: convert(upfront), monthly: convert(monthly), tco: convert(tco), tcoChange};
  const describeFailure = ({impact, recovery}: FailureSummary) => `${impact}. ${recovery}`;

  return {
    name: row.name,
    description: [row.description, details].filter(Boolean).join(". "),
    labels: [...(row.isCurrent ? ["This plan"] : []), ...listLabels(row, rows)],
    managementClusters,
    amounts: hasPrice(row) ? amounts : undefined,
    clusterFailure: describeFailure(row.clusterFailure),
    regionFailure: describeFailure(row.regionFailure),
    notes: convertDollarAmountsInText(row.verdict, currency)
  };
}
