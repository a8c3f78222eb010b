// Reads and formats the published test vectors.

import {readFileSync} from "node:fs";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatPlanJson} from "../../src/lib/outputs/plan-file.js";
import {TODAY} from "../site/clock.js";

/** The date on which the vectors are planned. It is the date in the browser tests, which download the same plans. */
export const VECTOR_DATE = TODAY;

/** A scenario with its plan, which other implementations can test against. */
export interface Vector {
  readonly name: string;
  readonly scenario: ScenarioInput;
  /** Ids of the sources behind the plan. */
  readonly sources: readonly string[];
  readonly plan: object;
}

/** The published vectors. */
export function vectors(): readonly Vector[] {
  return JSON.parse(readFileSync("schema/vectors.json", "utf8")).vectors;
}

/** Removes the data version from a plan file. Vectors omit it because it keeps changing. */
export function withoutVersion(text: string): string {
  return text.replace(/^ {2}"dataVersion": "[^"]*",\n/gm, "");
}

/** Formats a vector's plan as a plan file. */
export function formatVectorPlan({plan}: Vector): string {
  return formatPlanJson(plan);
}
