// Defines the results of the independent cost calculation.

import type {CostCategory} from "../../src/lib/model/cost/pricing.js";
import type {Bounds} from "./tables.js";

/** One charge, in whole cents. */
export interface Entry {
  /** The BOM line that the charge belongs to, or null if there is none. */
  readonly lineId: string | null;
  readonly kind: CostCategory;
  readonly region: string;
  readonly cents: Bounds<number>;
  readonly upfront?: Bounds<number>;
}

/** All charges, and the BOM lines that no available product can satisfy. */
export interface Recomputed {
  readonly entries: readonly Entry[];
  readonly unpriced: readonly string[];
}
