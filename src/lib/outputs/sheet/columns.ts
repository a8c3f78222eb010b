// Defines the comparison sheet as pages and files get it, and decides which of its columns can be ranked.

import type {DesignAssessment} from "../../analyses/designs/assessment/assess.js";
import type {ColumnFigures} from "../../analyses/queries/column.js";
import type {Currency} from "../../common/text/currency.js";

export interface Column {
  /** No other column has the same name. */
  readonly name: string;
  /** What its name does not say, such as its hubs or its terms. */
  readonly caption: string;
  /** It is equal for columns that differ only in their layout. */
  readonly family?: string;
  readonly isSelected: boolean;
  readonly isRecommended: boolean;
  /** Why the option does not apply to this fleet, or "". It then has no figures. */
  readonly problem: string;
  /** The facts that it does not share with the plan, such as "fleet" and "prices". */
  readonly ownFacts: readonly string[];
  /** The failure that the plan must survive and this option is not sized for, such as "a region", or "". */
  readonly unsurvived: string;
  /** The other shared requirements that it does without, as phrases. */
  readonly unmet?: readonly string[];
  /** Whether any approval that it has was given to another column. */
  readonly isVariant?: boolean;
  readonly figures: ColumnFigures | undefined;
}

export interface ComparisonSheet<Each extends Column = Column> {
  readonly columns: readonly Each[];
  readonly currency: Currency;
  /** The fleet's regions, and the one whose failure the columns show. */
  readonly regions: readonly string[];
  readonly failedRegion: string;
  /** The price of the WAN in USD per Mbit/s and month. It is "none" if it is missing, and absent if a cloud bills it. */
  readonly wanPrice: number | "none" | undefined;
}

export const getSelectedColumn = <Each extends Column>({columns}: ComparisonSheet<Each>): Each =>
  columns.find(({isSelected}) => isSelected) as Each;

/** Headroom recommends a layout. It does not choose between places or between the user's other ideas. */
export const getRecommendedLabel = ({columns}: ComparisonSheet): string =>
  new Set(columns.map(({family}) => family)).size > 1 ? "Recommended layout" : "Recommended";

/** Returns a column's costs. An option that stops working is no saving, so it has none unless it is selected. */
export function getDesign({figures, isSelected}: Column): DesignAssessment | undefined {
  const design = figures?.cost?.design;
  return design?.fault && !isSelected ? undefined : design;
}

/** Returns a column's TCO in whole units of the sheet's currency. */
export function getTco(column: Column, {rate}: Currency): number | undefined {
  const design = getDesign(column);
  return design && Math.round(design.tco * rate);
}

/**
 * Returns whether two columns price the same fleet over the same months, so that their difference is a saving.
 *
 * @param exceptIn A kind of fact in which they may differ. The difference is then the price of that, and no saving.
 */
export function isComparable(a: Column, b: Column, exceptIn = ""): boolean {
  const describe = (column: Column) => {
    const {figures, ownFacts} = column;
    if (!figures?.cost || !getDesign(column)?.isPriced || ownFacts.some((fact) => fact !== exceptIn)) return undefined;
    return `${figures.cost.money.months} ${Boolean(figures.approval)} ${figures.missingBook}`;
  };
  return describe(a) !== undefined && describe(a) === describe(b);
}

/** Lists the requirements that a column misses, or else the reason why it does not work. Amounts are in USD. */
export function listShortfalls({figures, unsurvived, unmet = []}: Column): string[] {
  const {fault = "", misses = []} = figures?.cost?.design ?? {};
  if (fault) return [`Cannot be used. ${fault}`];
  return [
    ...(unsurvived ? [describeMissingReserve(unsurvived, figures)] : []),
    ...unmet,
    ...misses.map(({summary}) => summary)
  ];
}

/** An option can fail over today without a reserve for that failure. Its two cells must not contradict each other. */
function describeMissingReserve(failure: string, figures: ColumnFigures | undefined): string {
  const outlook = figures?.outlook;
  const failsOver =
    failure === "a region"
      ? outlook?.failsOver
      : failure === "a management cluster" && outlook?.clusterFailure.isCovered;
  return failsOver
    ? `Keeps no reserve for the loss of ${failure}, so it fails over only while it has unused capacity`
    : `Not sized for the loss of ${failure}`;
}
