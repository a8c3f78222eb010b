// Provides closed-form PERT moments as an independent check on the simulations.

import type {PertDistribution} from "../../../../src/lib/analyses/risk/distributions.js";

/** Returns the exact mean and standard deviation of a PERT distribution. */
export function pertMoments({low, likely, high}: PertDistribution): {mean: number; deviation: number} {
  const mean = (low + 4 * likely + high) / 6;
  return {mean, deviation: Math.sqrt(((mean - low) * (high - mean)) / 7)};
}
