// Lists the hubs and reserves that the search tries. They depend on the fleet and its requirements, but not on the layout
// on screen. Each is a change of settings, so it keeps the user's other choices, such as node pools and servers.

import {groups, range} from "d3-array";
import {isSameData} from "../../../common/engine/memoize-by-value.js";
import type {Scenario, ScenarioInput} from "../../../inputs/scenario/fields.js";
import {getRegionProvider, isHybridFleet} from "../../../inputs/scenario/region-providers.js";
import {requiresFailover} from "../../../model/placement/failover-policy.js";
import {listHubsInReach} from "../../../model/placement/geography/choose-hubs.js";
import {listHubNames, listUsedRegions} from "../../../model/placement/hubs.js";
import {listSlowLinks} from "../../../model/placement/latency.js";
import {followsGeography, keepsLoadRule} from "../../../model/placement/rule.js";
import {findHubsInReach} from "../candidates/hubs.js";
import {automaticManagement, type Fleet, identifyDesign, isValid, omitUnchanged} from "../candidates/settings.js";
import {listThresholds} from "./counts.js";
import {getReach, type Level} from "./outcomes.js";

/** The hubs that are tried beyond the fewest within reach. */
const EXTRA_HUBS = 2;
/** Beyond this many hubs, only the plain Regional layout is compared. */
export const MAX_COMPARED_HUBS = 10;

/** Returns whether Headroom chose the layout of a plan, and the user at most its requirements. */
export function hasAutomaticLayout(scenario: Scenario): boolean {
  const {hubs, managedFrom, keptPlacement, lockHardware, placement, regions} = scenario;
  const isPlaced = [hubs, managedFrom, keptPlacement].some(({length}) => length > 0);
  const isBalanced = placement === "balanced" && regions.length > 1;
  return !lockHardware && !isPlaced && !isBalanced && !Object.keys(omitUnchanged(automaticManagement, scenario)).length;
}

/** Returns the settings of the automatic layout for a level. Every arrangement sets these, so each replaces any other. */
export function resetLayout(level: Level, scenario: Scenario): ScenarioInput {
  return {
    ...automaticManagement,
    survive: level === "none" && !requiresFailover(scenario) ? scenario.survive : level,
    ...(scenario.placement === "balanced" && !scenario.approved && scenario.regions.length > 1 && {placement: "auto"})
  };
}

/** Lists each number of hubs with each kind of reserve, starting with the automatic layout. */
export function listArrangements(level: Level, fleet: Fleet): ScenarioInput[] {
  const {scenario} = fleet;
  if (scenario.lockHardware || (level === "region" && scenario.regions.length < 2)) return [];

  const base = resetLayout(level, scenario);
  const withReserves = (changes: ScenarioInput, count: number): ScenarioInput[] =>
    level === "management-cluster" && count > 1
      ? (["spread", "standby"] as const).map((failoverReserve) => ({...changes, failoverReserve}))
      : [changes];
  const others =
    scenario.regions.length > 1 && isValid(base, fleet)
      ? [
          ...listReleasedHubs(base, fleet),
          ...listHubCounts(level, fleet).flatMap((count) =>
            placeHubs(count, scenario).flatMap((changes) => withReserves(changes, count))
          ),
          ...(level === "region" ? shareLostRegion(base, fleet) : [])
        ]
      : [];

  const thresholds = listThresholds(fleet);
  return [{}, ...others]
    .flatMap((changes) => thresholds.map((scaleOutAt) => ({...base, ...changes, scaleOutAt})))
    .filter((changes) => isValid(changes, fleet));
}

function listHubCounts(level: Level, fleet: Fleet): number[] {
  const {scenario, catalog} = fleet;
  const fewest = level === "region" ? 2 : 1;
  const most = scenario.hubs.length || Math.max(listUsedRegions(scenario).length, fewest);
  const inReach = listHubsInReach({scenario: {...scenario, hubs: [], placement: "auto"}, catalog}).length;
  const isTried = (count: number) =>
    count <= Math.max(inReach, fewest) + EXTRA_HUBS ||
    (count === most && (level === "none" || most <= MAX_COMPARED_HUBS));
  return range(fewest, most + 1).filter(isTried);
}

/** Lists the settings that give a fleet a number of hubs. A hybrid fleet can have its only hub in any provider. */
function placeHubs(count: number, scenario: Scenario): ScenarioInput[] {
  const {hubs, regions, remoteManagement} = scenario;
  if (hubs.length) return [count < hubs.length ? {hubs: hubs.slice(0, count)} : {}];
  if (count > 1)
    return [{layout: "regional", managementRegions: count < listUsedRegions(scenario).length ? count : "auto"}];
  if (!isHybridFleet(scenario)) return [{layout: "multi"}];

  const providers = remoteManagement ? groups(regions, ({name}) => getRegionProvider(name, scenario)) : [];
  return providers.map(([, [first]], index) => ({
    hybridManagement: "hub",
    ...(index > 0 && first && {globalRegion: first.name})
  }));
}

/** If named, assigned or kept hubs are too far away, adds nearer ones, and then also releases the distant regions. */
function listReleasedHubs(base: ScenarioInput, {scenario, catalog, planPeak}: Fleet): ScenarioInput[] {
  const {hubs, managedFrom, keptPlacement, approved} = scenario;
  const isHeld = managedFrom.length > 0 || keptPlacement.length > 0;
  if (!hubs.length && !isHeld && !(approved && keepsLoadRule(scenario))) return [];

  const slow = listSlowLinks(planPeak(base), catalog).map(({region, manager}) => `${region}:${manager}`);
  if (!slow.length) return [];

  const released = {
    ...(managedFrom.length > 0 && {managedFrom: managedFrom.filter((entry) => !slow.includes(entry))}),
    ...(keptPlacement.length > 0 && {keptPlacement: []})
  };
  return [{}, ...(isHeld ? [released] : [])].map((changes) => ({
    ...changes,
    ...findHubsInReach({scenario: {...scenario, ...changes}, catalog})
  }));
}

/**
 * By load, all survivors share a lost region, which takes less reserve than the nearest one needs alone. That is
 * tried only if every region is a hub under both rules.
 */
function shareLostRegion(base: ScenarioInput, fleet: Fleet): ScenarioInput[] {
  const {scenario, catalog, planPeak} = fleet;
  const {length: used} = listUsedRegions(scenario);
  const follows = (placement: Scenario["placement"]) =>
    followsGeography({scenario: {...scenario, placement, failoverReserve: "auto"}, catalog});
  if (used < 3 || used > MAX_COMPARED_HUBS || scenario.approved || !follows("auto") || follows("balanced")) return [];

  const shared = {layout: "regional", placement: "balanced"} as const;
  if (!isValid({...base, ...shared}, fleet)) return [];

  const planned = planPeak({...base, ...shared});
  const keepsHubs = isSameData(
    listHubNames(planned.management),
    listHubNames(planPeak({...base, layout: "regional"}).management)
  );
  return keepsHubs && getReach(planned, catalog) === "local" ? [shared] : [];
}

/**
 * Writes out the layout that a level gets automatically, so that using its row counts as a choice, and Recommended does
 * not follow the click. A row without failover still leads from a choice back to the automatic plan.
 */
export function pinLayout(changes: ScenarioInput, level: Level, fleet: Fleet): ScenarioInput {
  const {scenario, planToday, planPeak} = fleet;
  const isOnScreen = !Object.keys(omitUnchanged(changes, scenario)).length;
  if (isOnScreen || !hasAutomaticLayout({...scenario, ...changes} as Scenario)) return changes;
  if (level === "none" && !hasAutomaticLayout(scenario)) return changes;

  const [placed] = placeHubs(listHubNames(planPeak(changes).management).length, scenario);
  const pinned = {...changes, ...placed};
  const isSame = (planWith: Fleet["planPeak"]) =>
    identifyDesign(planWith(pinned)) === identifyDesign(planWith(changes));
  return isValid(pinned, fleet) && [planPeak, planToday].every(isSame) ? pinned : changes;
}
