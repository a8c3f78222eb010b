import type {Catalog} from "../catalog/tables.js";
import type {Estimate} from "../engine/estimates.js";
import {formatMessage} from "../model/messages.js";

export interface Evidence extends Estimate {
  readonly id: string;
  readonly system: string;
  readonly what: string;
  /** Where it was measured, in words: "1,000 single-machine clusters". */
  readonly at: string;
  readonly measured: number;
  readonly unit: string;
  /** Of the likely figure against the measured one. */
  readonly errorPercent: number;
  /** Whether it lies within low to high; null where one number is predicted, not a range. */
  readonly within: boolean | null;
  /** A figure that a constant was fitted to never counts as a check, nor does one that is only shown. */
  readonly checks: "checked" | "fitted" | "shown";
  readonly source: string;
  readonly section: string;
  readonly note: string;
}

/** The error of a prediction in words: "+12%", "−0.4%". */
export function errorText(percent: number): string {
  const rounded = Math.abs(percent) < 10 ? Math.round(10 * percent) / 10 : Math.round(percent);
  return `${rounded > 0 ? "+" : rounded < 0 ? "−" : ""}${Math.abs(rounded)}%`;
}

export function tallySentence(
  rows: readonly Pick<Evidence, "checks" | "within">[],
  catalog: Pick<Catalog, "sentences">
): string {
  const count = (standing: Evidence["checks"]) => rows.filter(({checks}) => checks === standing).length;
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
