// Describes how the model's predictions compare with measurements of real systems.

import {greatest, median} from "d3-array";
import type {LowLikelyHigh} from "../../common/engine/estimates.js";
import {formatPercent} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";

/** A measurement of a real system, together with the model's prediction for it. */
export interface MeasuredVsPredictedValue extends LowLikelyHigh {
  readonly id: string;
  readonly system: string;
  readonly what: string;
  /** The scale at which the measurement was taken, such as "1,000 single-machine clusters". */
  readonly at: string;
  readonly measured: number;
  readonly unit: string;
  /** The error of the most likely prediction, as a percentage of the measured value. */
  readonly errorPercent: number;
  /** Whether the measurement is within the predicted range, or `null` if the prediction is a single number. */
  readonly within: boolean | null;
  /**
   * How the measurement is used: to validate the model ("checked"), to calibrate it ("fitted") or only for reference
   * ("shown").
   */
  readonly checks: "checked" | "fitted" | "shown";
  readonly source: string;
  readonly section: string;
  readonly note: string;
}

/** Formats a prediction error as a signed percentage, such as "+12%" or "−0.4%". */
export function formatPredictionError(percent: number): string {
  const rounded = Math.abs(percent) < 10 ? Math.round(10 * percent) / 10 : Math.round(percent);
  return `${rounded > 0 ? "+" : rounded < 0 ? "−" : ""}${Math.abs(rounded)}%`;
}

/** How closely the model predicts one group of measurements. */
export interface PredictionAccuracy {
  readonly measurements: number;
  /** The median absolute error in percent. It omits calibration points, which the model was fitted to. */
  readonly typicalErrorPercent: number;
  /** The measurement whose prediction is off by the largest factor, whatever it is used for. */
  readonly worst: MeasuredVsPredictedValue;
  /** The number of measurements whose prediction has a range. */
  readonly ranges: number;
  /** The number of measurements outside their predicted range, whatever they are used for. */
  readonly misses: number;
}

/** The model's accuracy on Headroom's own benchmarks, and on the measurements of third parties. */
export type AccuracyByPublisher = Readonly<Record<"own" | "thirdParty", PredictionAccuracy>>;

export function measurePredictionAccuracy(
  rows: readonly MeasuredVsPredictedValue[],
  {sources}: Pick<Catalog, "sources">
): AccuracyByPublisher {
  const ownSources = sources.flatMap(({id, publisher}) => (publisher === "Headroom" ? id : []));
  return {
    own: measureGroup(rows.filter(({source}) => ownSources.includes(source))),
    thirdParty: measureGroup(rows.filter(({source}) => !ownSources.includes(source)))
  };
}

function measureGroup(rows: readonly MeasuredVsPredictedValue[]): PredictionAccuracy {
  const independent = rows.filter(({checks}) => checks !== "fitted");
  return {
    measurements: rows.length,
    typicalErrorPercent: median(independent, ({errorPercent}) => Math.abs(errorPercent)) ?? Number.NaN,
    worst: greatest(rows, getErrorFactor) as MeasuredVsPredictedValue,
    ranges: rows.filter(({within}) => within !== null).length,
    misses: rows.filter(({within}) => within === false).length
  };
}

/** Returns the factor by which a prediction is too high or too low. It is 1 if the prediction is exact. */
export const getErrorFactor = ({likely, measured}: MeasuredVsPredictedValue): number =>
  Math.max(likely / measured, measured / likely);

/** Formats the error of a prediction as a factor, such as "3.1× too low". A percentage would hide a large shortfall. */
export function formatErrorFactor(row: MeasuredVsPredictedValue): string {
  return `${Number(getErrorFactor(row).toPrecision(2))}× too ${row.likely < row.measured ? "low" : "high"}`;
}

/** States the typical error, the worst error and the number of misses, in one sentence each. */
export function summarizePredictionAccuracy(
  rows: readonly MeasuredVsPredictedValue[],
  catalog: Pick<Catalog, "sentences" | "sources">
): string {
  const {own, thirdParty} = measurePredictionAccuracy(rows, catalog);
  return formatMessage(catalog, "accuracy", {
    ownTypical: formatPercent(own.typicalErrorPercent / 100),
    otherTypical: formatPercent(thirdParty.typicalErrorPercent / 100),
    ownWorst: formatErrorFactor(own.worst),
    otherWorst: formatErrorFactor(thirdParty.worst),
    ownMisses: own.misses,
    ownRanges: own.ranges,
    otherMisses: thirdParty.misses,
    otherRanges: thirdParty.ranges
  });
}
