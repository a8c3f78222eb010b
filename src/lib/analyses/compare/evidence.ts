// Describes how the model's predictions compare with measurements of real systems.

import type {LowLikelyHigh} from "../../common/engine/estimates.js";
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

/**
 * Summarizes the model's accuracy in a sentence: how many real measurements fall within their predicted range, how many
 * calibrated the model, and how many are listed only for reference.
 */
export function summarizePredictionAccuracy(
  rows: readonly Pick<MeasuredVsPredictedValue, "checks" | "within">[],
  catalog: Pick<Catalog, "sentences">
): string {
  const count = (role: MeasuredVsPredictedValue["checks"]) => rows.filter(({checks}) => checks === role).length;
  const ranges = rows.filter(({checks, within}) => checks === "checked" && within !== null);
  const within = ranges.filter((row) => row.within).length;
  return formatMessage(catalog, "tally", {
    within,
    ranges: ranges.length,
    single: count("checked") - ranges.length || undefined,
    fitted: count("fitted"),
    shown: count("shown")
  });
}
