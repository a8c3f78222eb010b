// Prices a change of settings against the plan on screen. Both scenarios go through `assessDesign()`, so applying an
// offer changes the key figures by exactly the amounts that it showed.

import {roundToCents} from "../../common/engine/formula-compiler.js";
import {formatUsdDelta} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import {applyChanges, assessDesign, type DesignAssessment} from "../search/assess.js";

/** A change of settings, with its cost compared with the scenario that it applies to. */
export interface Offer {
  readonly changes: ScenarioInput;
  /** The assessment of the scenario with `changes` applied. */
  readonly design: DesignAssessment;
  /** The change in amortized cost, in USD per month. */
  readonly amortizedChange: number;
  /** The change in payments, such as "+$8,000 upfront and +$37/month". If only the TCO changes, it states that. */
  readonly price: string;
  /** The change in payments and in TCO, such as "+$37/month; +$1,500 in 3-year TCO". */
  readonly priceWithTco: string;
  /** Whether any cost changes by a dollar or more. */
  readonly changesCost: boolean;
}

/**
 * Prices `changes` against `input`.
 *
 * @param today the current ISO date, in UTC
 * @throws Error if the catalog has no price book
 */
export function priceOffer(input: ScenarioInput, changes: ScenarioInput, catalog: Catalog, today: string): Offer {
  const current = assessDesign(input, catalog, today);
  const design = assessDesign(applyChanges(input, changes), catalog, today);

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

  return {
    changes,
    design,
    amortizedChange: roundToCents(design.amortizedMonthly - current.amortizedMonthly),
    price,
    priceWithTco: payments && tco ? `${payments}; ${tco}` : price,
    changesCost: Boolean(payments || tco)
  };
}
