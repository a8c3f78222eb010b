// Picks the designs that a comparison shows even if another one beats them.

import {groups, least, sort} from "d3-array";
import {assessCandidate} from "../assessment/assess.js";
import {type Fleet, isValid, omitUnchanged} from "../candidates/settings.js";
import {listArrangements} from "./arrangements.js";
import {isSound} from "./grid.js";
import {type Level, measureOutcome, type Outcome} from "./outcomes.js";

/** With more regions, the regional design is the fewest hubs within the round-trip limit. */
const MAX_REGIONAL_HUBS = 6;

/**
 * Lists the centralized design, the regional one and the cheapest failover, which answer "one hub or several?". A fleet
 * in one region has none.
 *
 * @param outcomes the cheapest design of each level and reach
 */
export function listReferenceDesigns(outcomes: readonly Outcome[], fleet: Fleet): Outcome[] {
  const {length: regions} = fleet.scenario.regions;
  if (regions < 2) return [];

  const findCheapest = (level: Level, isWanted: (outcome: Outcome) => boolean = () => true) =>
    sort(
      outcomes.filter((outcome) => outcome.level === level && isWanted(outcome)),
      (outcome) => !isSound(outcome),
      ({reach}) => reach === "slow",
      ({design}) => design.tco
    )[0];
  const centralized = findCheapest("none", ({hubs}) => hubs.length === 1) ?? planCentralized(fleet);
  const regional =
    (regions <= MAX_REGIONAL_HUBS && findCheapest("none", ({reach}) => reach === "local")) ||
    findCheapest("none", ({hubs}) => hubs.length > 1);
  const failover = findCheapest("region") ?? findCheapest("management-cluster");
  return [centralized, regional, failover].flatMap((outcome) => outcome ?? []);
}

/** The search keeps one design per reach, which can be another with the same round trips. */
function planCentralized(fleet: Fleet): Outcome | undefined {
  const hasOneHub = ({layout, hybridManagement, hubs = fleet.scenario.hubs}: Outcome["changes"]) =>
    layout === "multi" || hybridManagement === "hub" || hubs.length === 1;
  const changes = listArrangements("none", fleet).find((each) => hasOneHub(each) && isValid(each, fleet));
  const outcome = changes && measureOutcome(assessCandidate(omitUnchanged(changes, fleet.scenario), fleet), fleet);
  return outcome?.hubs.length === 1 && !outcome.design.fault ? outcome : undefined;
}

/** Returns, for each requirement, the design that misses only that one and comes closest to it. */
export function findNearMisses(outcomes: readonly Outcome[]): Outcome[] {
  const usable = outcomes.filter(({keepsLevel, design}) => keepsLevel && !design.drawback);
  return groups(usable, ({design}) => design.misses[0]?.requirement).flatMap(
    ([, missing]) => least(missing, ({design}) => design.misses[0]?.needed ?? undefined) ?? []
  );
}
