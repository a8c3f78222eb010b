// Keeps a fleet growing in a what-if that starts at or beyond its growth target.

import {type Scenario, scenarioFields} from "./fields.js";

type Fleet = Pick<Scenario, "clusters" | "to">;

function scaleTarget({clusters, to}: Fleet, count: number): Scenario["to"] {
  if (to === "none" || to <= clusters || count < to) return to;
  return Math.min(scenarioFields.to.max, Math.round((count * to) / clusters));
}

/**
 * Returns the growth target for another cluster count. One that the count has overtaken scales with the fleet, and
 * returns once the count is below it again.
 *
 * @param sources the fleets that the current one may have been resized from, starting with the earliest
 */
export function followTarget(current: Fleet, count: number, sources: readonly Fleet[]): Scenario["to"] {
  const source = sources.find((fleet) => scaleTarget(fleet, current.clusters) === current.to) ?? current;
  return scaleTarget(source, count);
}
