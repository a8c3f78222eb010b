// Prices a change of settings against the plan on screen. Both scenarios go through `assessDesign()`, so applying an
// offer changes the key figures by exactly the amounts that it showed.

import {roundToCents} from "../../../common/engine/formula-compiler.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {describePriceChange, type PriceChange} from "../../offers/price-change.js";
import {applyChanges, assessDesign, type DesignAssessment} from "../assessment/assess.js";

/** A change of settings, with its cost compared with the scenario that it applies to. */
export interface Offer extends PriceChange {
  readonly changes: ScenarioInput;
  /** The assessment of the scenario with `changes` applied. */
  readonly design: DesignAssessment;
  /** The change in amortized cost, in USD per month. */
  readonly amortizedChange: number;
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

  return {
    changes,
    design,
    amortizedChange: roundToCents(design.amortizedMonthly - current.amortizedMonthly),
    ...describePriceChange(current, design, catalog)
  };
}
