// Narrows the range of a product whose factors are uncertain for unrelated reasons. Such factors rarely reach their
// extremes together, so their relative errors add in quadrature (root sum of squares) instead of multiplying.

import {sumFormula} from "../../common/engine/common-formulas.js";
import type {LowLikelyHigh} from "../../common/engine/estimates.js";
import {figure, type ModelValue, type Operand, toLowLikelyHigh} from "../../common/engine/value.js";

/**
 * Recomputes the low and high estimates of a product of uncertain `factors`, which are unlikely to all reach their
 * extremes together. It treats them as independent and adds their squared log errors. The likely value is unchanged.
 * `product` must be roughly proportional to each factor. The keys of `factors` are their display names.
 */
export function combineIndependentRanges(
  label: string,
  unit: string,
  product: LowLikelyHigh<ModelValue>,
  factors: Readonly<Record<string, Operand>>
): LowLikelyHigh<ModelValue> {
  const {low, likely, high} = product;
  // A simulation samples each factor, so its values have no range.
  if (low === likely && high === likely) return product;

  const squaredErrors = Object.entries(factors).map(
    ([name, factor]) => figure(`Squared log error of ${name}`, "")`
      ln({extreme value}${factor} / {likely value}${toLowLikelyHigh(factor).likely})², or 0 if the total is 0`
  );
  const total = toLowLikelyHigh(figure("Sum of squared log errors", "", sumFormula, ...squaredErrors));
  const spread = figure("Combined uncertainty factor", "times")`2.718281828^({squared errors}${total}^0.5)`;
  return {
    low: figure(label, unit)`{likely value}${likely} / {uncertainty factor}${spread.low}`,
    likely,
    high: figure(label, unit)`{likely value}${likely} × {uncertainty factor}${spread.high}`
  };
}
