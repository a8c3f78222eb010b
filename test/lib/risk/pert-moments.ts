import type {PertDistribution} from "../../../src/lib/risk/distributions.js";

/** Mean and standard deviation of a PERT distribution, exactly. */
export function pertMoments({low, likely, high}: PertDistribution): {mean: number; deviation: number} {
  const mean = (low + 4 * likely + high) / 6;
  return {mean, deviation: Math.sqrt(((mean - low) * (high - mean)) / 7)};
}
