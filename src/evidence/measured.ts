// Provides the types and helpers for comparing measurements with predictions.

import {buildLowLikelyHigh, createExactLowLikelyHigh, type LowLikelyHigh} from "../lib/common/engine/estimates.js";
import type {Formula} from "../lib/common/engine/formula.js";
import type {MessageParams} from "../lib/common/text/message-template.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import type {CapiControllerManagerId} from "../lib/inputs/catalog/vocabulary.js";
import {getLoadCoefficientRow} from "../lib/model/base/context.js";
import type {ManagementClusterDemand} from "../lib/model/demand/demand.js";
import type {Plan} from "../lib/model/plan/plan.js";
import type {Reference} from "./tables.js";

/** A measurement of a real system, with the model's prediction. */
export interface Measured {
  readonly id: string;
  /** The row of text/figures.csv that labels the measurement. */
  readonly figure: string;
  readonly at: string;
  readonly measured: number;
  readonly predicted: LowLikelyHigh;
  /** The rows of measurement tables it uses, as table/id. */
  readonly rows: readonly string[];
  readonly source: string;
  readonly section: string;
  /** Overrides the unit in text/figures.csv. */
  readonly unit?: string;
  readonly shown?: boolean;
  /** Whether a formula was fitted to the measurement, even if no row of constants.csv says so. */
  readonly isCalibration?: boolean;
  readonly fillings?: MessageParams;
}

export function constant(id: string, catalog: Catalog): LowLikelyHigh {
  const {low, likely, high} = getLoadCoefficientRow(id, catalog);
  return {low, likely, high};
}

/** Evaluates a formula at the low, likely and high levels. Plain numbers are the same at every level. */
export function predict(rule: Formula, ...terms: (LowLikelyHigh | number)[]): LowLikelyHigh {
  const estimates = terms.map((term) => (typeof term === "number" ? createExactLowLikelyHigh(term) : term));
  return buildLowLikelyHigh((level) => rule.apply(...estimates.map((term) => term[level])));
}

export const demandIn = ({demand}: Plan): ManagementClusterDemand =>
  requireDefined(demand.managementClusters[0], "a management cluster");

export const findController = (
  {controllers}: ManagementClusterDemand,
  manager: CapiControllerManagerId
): ManagementClusterDemand["controllers"][number] =>
  requireDefined(
    controllers.find(({id}) => id === manager),
    manager
  );

export function requireDefined<T>(found: T | undefined, what: string): T {
  if (found === undefined) throw new Error(`${what} is missing`);
  return found;
}

/** Returns whether a row is listed as not predicted. An asterisk in the list is a wildcard. */
export function isListedAsUnpredicted(table: string, id: string, {notPredicted}: Reference): boolean {
  const matches = (pattern: string) => {
    const [start = "", end] = pattern.split("*");
    return end === undefined ? id === start : id.startsWith(start) && id.endsWith(end);
  };
  return notPredicted.some((entry) => entry.table === table && entry.rows.some(matches));
}
