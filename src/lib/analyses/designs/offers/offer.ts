// Prices a change of settings against the plan on screen. Both scenarios go through `assessDesign()`, so applying an
// offer changes the key figures by exactly the amounts that it showed.

import {roundToCents} from "../../../common/engine/formula-compiler.js";
import {formatCurrencyAmount, getDisplayCurrency} from "../../../common/text/currency.js";
import {roundToThreeDigits} from "../../../common/text/format.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {formatTcoLabel} from "../../../model/cost/cost.js";
import {getMonthlyFigure} from "../../../notices/key-figures.js";
import {forecastGrowth} from "../../growth/forecast.js";
import {assessDesign, type Candidate} from "../assessment/assess.js";
import {getLaterCost} from "../assessment/tco-parts.js";
import {applyChanges} from "../candidates/settings.js";

/** A change of settings, with its cost compared with the scenario that it applies to. */
export interface Offer extends Candidate {
  /** The ID that distinguishes the offer from the others in its list. */
  readonly id: string;
  /** The change in words, such as "Commit for 3 years". */
  readonly label: string;
  /** What the user gains or gives up, such as "Requires arm64 images". It can be "". */
  readonly note: string;
  /** The change in payments and in TCO in the display currency, such as "+$37/month; +$1,500 in 3-year TCO". */
  readonly price: string;
  /** The change in TCO alone, such as "+$1,500 in 3-year TCO", for a switch or a button. */
  readonly shortPrice: string;
  /** The increase in TCO, in whole USD. It is negative for a saving. */
  readonly addedUsd: number;
  /** The change in amortized cost, in USD per month. */
  readonly amortizedChange: number;
  /** Whether any cost changes by a dollar or more. */
  readonly changesCost: boolean;
}

const NOT_PRICED = "Some items have no price";

/** An offer that buys hardware names the effect of later orders if it is more than this share of the TCO change. */
const NOTABLE_LATER_SHARE = 0.25;

/**
 * Prices `changes` against `input`. The caller adds the ID, the label and the note.
 *
 * @param today the current ISO date, in UTC
 * @throws Error if the catalog has no price book
 */
export function priceOffer(input: ScenarioInput, changes: ScenarioInput, catalog: Catalog, today: string): Offer {
  const current = assessDesign(input, catalog, today);
  const design = assessDesign(applyChanges(input, changes), catalog, today);

  // Pages round each figure, so the difference between the rounded figures is the one that a user can check.
  const currency = getDisplayCurrency(input);
  const subtract = (key: "upfront" | "monthly" | "amortizedMonthly" | "tco", rate = currency.rate) =>
    Math.round(rate * design[key]) - Math.round(rate * current[key]);
  const format = (amount: number) =>
    amount !== 0 && `${amount > 0 ? "+" : ""}${formatCurrencyAmount(amount, currency)}`;

  const isAmortized = getMonthlyFigure(forecastGrowth(input, catalog, today).plan).key === "amortized";
  const monthly = subtract(isAmortized ? "amortizedMonthly" : "monthly");
  const [upfront, tco] = [subtract("upfront"), subtract("tco")];
  const later = currency.rate * (getLaterCost(design) - getLaterCost(current));
  const prices = [
    formatMessage(catalog, "offer/payments", {upfront: format(upfront), monthly: format(monthly)}),
    formatMessage(catalog, "offer/tco", {
      change: format(tco),
      label: formatTcoLabel(design.months),
      later:
        upfront !== 0 &&
        tco !== 0 &&
        Math.abs(later) > NOTABLE_LATER_SHARE * Math.abs(tco) &&
        format(roundToThreeDigits(later))
    })
  ].filter(Boolean);

  return {
    id: "",
    label: "",
    note: "",
    changes,
    design,
    price: prices.join("; ") || formatMessage(catalog, "offer/free"),
    shortPrice: tco
      ? formatMessage(catalog, "offer/tco", {change: format(tco), label: formatTcoLabel(design.months), later: false})
      : formatMessage(catalog, "offer/free"),
    ...(!(design.isPriced && current.isPriced) && {price: NOT_PRICED, shortPrice: NOT_PRICED}),
    addedUsd: subtract("tco", 1),
    amortizedChange: roundToCents(design.amortizedMonthly - current.amortizedMonthly),
    changesCost: prices.length > 0
  };
}
