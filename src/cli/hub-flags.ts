// Tells whether a command line chooses hubs, or leaves them as a saved or approved plan has them.

import {isSameData} from "../lib/common/engine/memoize-by-value.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";

/** Returns whether some flags choose other hubs than a saved plan's settings do. */
export const choosesHubs = (flags: ScenarioInput, saved: ScenarioInput): boolean =>
  (["hubs", "globalRegion", "placement", "keptPlacement", "managementRegions"] as const).some(
    (key) => flags[key] !== undefined && !isSameData(flags[key], saved[key])
  );
