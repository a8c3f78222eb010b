// Words the steps of an explanation for the screen: money in the plan's currency, and names in place of IDs.

import type {Currency} from "../../common/text/currency.js";
import {getCurrencyPrefix} from "../../common/text/currency.js";
import {formatQuantity} from "../../common/text/format.js";
import {type Explanation, formatOperand, getExplanationFormula} from "../../model/base/explanation.js";
import type {Plan} from "../../model/plan/values.js";

type Quantity = Pick<Explanation, "value" | "unit">;

const convert = ({value, unit}: Quantity, {rate}: Currency): number => (unit.startsWith("USD") ? value * rate : value);

export function formatExplainedValue(
  quantity: Quantity,
  currency: Currency,
  formatValue?: (value: number) => string
): string {
  const text = formatQuantity(convert(quantity, currency), quantity.unit, formatValue);
  return text.replace("$", () => getCurrencyPrefix(currency));
}

/** Returns a step's formula with the values of its terms, or the description that it has instead. */
export function formatSubstituted(step: Explanation, currency: Currency): string | undefined {
  const operands = (step.terms ?? []).map((term) => formatOperand(convert(term, currency)));
  return getExplanationFormula(step)?.format(...operands) ?? step.substituted;
}

/** Names the part of a plan that a step belongs to, such as "mc1-control-plane/compute" or "region1/licence". */
export function namePlace(
  place: string,
  {bill, scenario, management}: Pick<Plan, "bill" | "scenario" | "management">
): string {
  const [id = ""] = place.split("/");
  const line = bill.find((candidate) => candidate.id === id);
  if (line) return [line.component, management.clusters > 1 && line.managementCluster].filter(Boolean).join(" of ");

  const region = scenario.regions.find((_, index) => id === `region${index + 1}`);
  if (!region) return place;
  return scenario.regions.length > 1 ? region.name : "";
}
