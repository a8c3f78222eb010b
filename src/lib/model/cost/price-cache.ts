// Caches pricing results across BOM lines of the same size, and across the plans of a forecast.

import {memoize} from "../../common/engine/memoize.js";
import {getActiveEvaluator} from "../../common/engine/value.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import type {TraceableBomLine} from "../base/bill.js";
import type {PricingContext} from "./pricing.js";

/**
 * Memoizes a function of a BOM line so that lines of the same size share a result. A fleet can have many management
 * clusters, but they come in few sizes. A size is identified by its `total` object, so resize a line with
 * `createBomLineHardware()` instead of copying it.
 */
export function memoizeByBomLineSize<Args extends unknown[], T>(
  compute: (line: TraceableBomLine, ...args: Args) => T
): (line: TraceableBomLine, ...args: Args) => T {
  return memoize(compute, (line, ...args) => [
    getActiveEvaluator(),
    ...args,
    line.total,
    line.unsharedVcpu,
    line.latencyMs,
    line.iops,
    line.writeMBps
  ]);
}

/**
 * Caches a calculation across fleets of different sizes. The only scenario settings that it may read are the price
 * overrides and whether nodes run on bare metal.
 */
export function memoizeByHostPrices<Args extends unknown[], T>(
  compute: (pricing: PricingContext, ...args: Args) => T
): (pricing: PricingContext, ...args: Args) => T {
  return memoize(compute, ({catalog, book, scenario}, ...args) => [
    getActiveEvaluator(),
    catalog,
    book,
    scenario.prices,
    usesBareMetalNodes(scenario),
    ...args
  ]);
}

/** Returns a function that maps objects with equal keys to the first such object, so that `===` can compare them. */
export function createObjectDeduplicator<T>(getKey: (item: T) => string): (item: T) => T {
  return memoize(
    (item: T) => item,
    (item) => [getKey(item)],
    Infinity
  );
}
