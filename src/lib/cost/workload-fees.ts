// Estimates the managed control plane fees of the workload clusters, which no plan includes.

import type {PriceBook} from "../catalog/price-books.js";
import {HOURS_PER_MONTH} from "../engine/common-formulas.js";
import {evaluateAsNumbers, toConcreteNumber} from "../engine/value.js";
import type {Scenario} from "../scenario/fields.js";
import {countCloudManagedClusters} from "../sizing/placement/placement.js";
import {findPriceRegion, findPriceTiers} from "./pricing.js";

export interface WorkloadFees {
  readonly clusters: number;
  /** The total fee in USD per month, at the list price of the standard tier. */
  readonly monthly: number;
}

/**
 * Estimates the monthly fees for the workload clusters' managed control planes. Returns `undefined` if no cluster has
 * one, or if the price book is not that of the fleet's provider.
 */
export function estimateWorkloadFees(scenario: Scenario, book: PriceBook): WorkloadFees | undefined {
  if (scenario.provider !== book.id) return undefined;

  const clusters = evaluateAsNumbers(() => toConcreteNumber(countCloudManagedClusters(scenario)));
  const [fee] = findPriceTiers(book, findPriceRegion("", {book, scenario}) ?? "", "control-plane/standard");
  return clusters && fee ? {clusters, monthly: clusters * fee.usd * HOURS_PER_MONTH} : undefined;
}
