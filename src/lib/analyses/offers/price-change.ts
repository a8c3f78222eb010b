// Puts the difference between two forecast costs into words. It forecasts nothing, so a page can compare the results of
// two workers.

import {formatUsdDelta} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import type {DesignAssessment} from "../designs/assessment/assess.js";

export type DesignCost = Pick<DesignAssessment, "upfront" | "monthly" | "tco" | "months">;

export interface PriceChange {
  /** The change in payments, such as "+$8,000 upfront and +$37/month". If only the TCO changes, it states that. */
  readonly price: string;
  /** The change in payments and in TCO, such as "+$37/month; +$1,500 in 3-year TCO". */
  readonly priceWithTco: string;
  /** Whether any cost changes by a dollar or more. */
  readonly changesCost: boolean;
}

export function describePriceChange(current: DesignCost, design: DesignCost, catalog: Catalog): PriceChange {
  // Pages round each figure, so the difference between the rounded figures is the one that a user can check.
  const formatChange = (key: "upfront" | "monthly" | "tco") => {
    const usd = Math.round(design[key]) - Math.round(current[key]);
    return usd !== 0 && formatUsdDelta(usd);
  };
  const payments = formatMessage(catalog, "offer/payments", {
    upfront: formatChange("upfront"),
    monthly: formatChange("monthly")
  });
  const tco = formatMessage(catalog, "offer/tco", {change: formatChange("tco"), label: formatTcoLabel(design.months)});
  const price = payments || tco || formatMessage(catalog, "offer/free");

  return {price, priceWithTco: payments && tco ? `${payments}; ${tco}` : price, changesCost: Boolean(payments || tco)};
}

/** The switch that turns a BOM tier on. `describeBomTierPrice()` compares it with the plan on screen. */
export interface BomTierOffer {
  readonly changes: ScenarioInput;
  /** The cost of the scenario with the tier. */
  readonly cost: DesignCost;
  /** The hardware that the tier uses, which is shown instead of a price of zero. */
  readonly textIfFree: string;
}

/** Returns the price of turning a BOM tier on, or the hardware that the tier uses if it is free. */
export function describeBomTierPrice({cost, textIfFree}: BomTierOffer, current: DesignCost, catalog: Catalog): string {
  const {price, changesCost} = describePriceChange(current, cost, catalog);
  return changesCost ? price : textIfFree;
}
