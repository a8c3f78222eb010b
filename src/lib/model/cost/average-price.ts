// Averages the price of hardware that was bought at different times.

import type {LowPlanHigh} from "../../common/engine/estimates.js";
import {defineVariadicFormula} from "../../common/engine/formula.js";
import {createValueCitingScenarioField, figure, type ModelValue, toLowPlanHigh} from "../../common/engine/value.js";
import type {Prepayment} from "../../inputs/scenario/approval.js";

/** Servers or sets of drives that were bought together, and the USD that each cost. */
export type PaidLot = Pick<Prepayment, "units" | "upfrontPerUnit">;

/** The operands are the count and today's price, followed by the units and price of each lot. */
const averagePriceFormula = defineVariadicFormula((count, price, ...lots) => {
  const terms: string[] = [];
  let rest = count;
  for (let index = 0; index < lots.length; index += 2) {
    terms.push(`min(max(0, ${rest}), ${lots[index]}) × ${lots[index + 1]}`);
    rest += ` − ${lots[index]}`;
  }
  return `(${terms.join(" + ")} + max(0, ${rest}) × ${price}) / max(1, ${count})`;
});

/** Returns the average USD per unit of `count` servers or sets of drives, of which some are paid for. */
export function averagePaidPrice(
  price: ModelValue,
  count: LowPlanHigh<ModelValue>,
  paid: readonly PaidLot[]
): LowPlanHigh<ModelValue> {
  const lots = paid.flatMap(({units, upfrontPerUnit}) => [
    createValueCitingScenarioField("approved", "Already paid for", "hosts", units),
    createValueCitingScenarioField("approved", "Price paid", "USD", upfrontPerUnit)
  ]);
  return toLowPlanHigh(
    lots.length
      ? figure("Average price, including earlier purchases", "USD", averagePriceFormula, count, price, ...lots)
      : price
  );
}
