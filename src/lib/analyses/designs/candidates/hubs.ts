// Finds the settings with which every region is within the longest round trip of its hub.

import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {getMaxRttMs} from "../../../model/base/round-trips.js";
import {findStandbySite} from "../../../model/placement/failover-policy.js";
import {listHubsInReach} from "../../../model/placement/geography/choose-hubs.js";
import type {Fleet} from "../../../model/placement/hubs.js";
import {keepsLoadRule} from "../../../model/placement/rule.js";

/** Returns the changes that add the fewest hubs with which no region is too far away. */
export function findHubsInReach({scenario, catalog}: Fleet): ScenarioInput {
  const maxRttMs = Math.min(1_000, Math.max(1, Math.floor(getMaxRttMs(scenario, catalog))));
  if (!scenario.hubs.length) return {maxRttMs, ...(keepsLoadRule(scenario) && {placement: "nearest"})};

  // A standby site manages no other region, and stays the last of the hubs.
  const standby = findStandbySite(scenario);
  const active = scenario.hubs.filter((hub) => hub !== standby);
  const inReach = listHubsInReach({scenario: {...scenario, hubs: active, maxRttMs}, catalog});
  return {hubs: [...new Set([...active, ...inReach, ...scenario.hubs])]};
}
