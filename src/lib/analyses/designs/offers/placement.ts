// Offers other placements of the same fleet: the nearest hubs for a plan that kept its own, another home that saves a
// hub, and a cheaper assignment.

import {groups, least, max, range, sort, sum} from "d3-array";
import {isSameData} from "../../../common/engine/memoize-by-value.js";
import type {MessageParams} from "../../../common/text/message-template.js";
import {getRuleFraction} from "../../../inputs/catalog/lookup.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {formatKeptHub, parseKeptHub} from "../../../inputs/scenario/kept-placement.js";
import {parseManagers} from "../../../inputs/scenario/region-fields.js";
import {mayServe} from "../../../inputs/scenario/residency.js";
import {findRoundTripMs, getMaxRttMs} from "../../../model/base/round-trips.js";
import {hasBuiltClusters} from "../../../model/fleet/lookahead.js";
import {findStandbySite} from "../../../model/placement/failover-policy.js";
import {listHubsInReach} from "../../../model/placement/geography/choose-hubs.js";
import {listBetterHomes} from "../../../model/placement/geography/hub-order.js";
import {listHubNames} from "../../../model/placement/hubs.js";
import {listLinks, listSlowLinks} from "../../../model/placement/latency.js";
import {listRegionsAcrossEnvironments} from "../../../model/placement/placement.js";
import {followsGeography, keepsLoadRule} from "../../../model/placement/rule.js";
import {recordPlacement} from "../../../model/plan/saved-placement.js";
import {assessDesign} from "../assessment/assess.js";
import {findHubsInReach} from "../candidates/hubs.js";
import {countMigrations} from "../candidates/migrations.js";
import {automaticPlacement, type Fleet, isValid, omitUnchanged} from "../candidates/settings.js";
import {mapInSteps, type Steps} from "../steps.js";
import {type Offer, priceOffer} from "./offer.js";

/** The most homes that are planned, and the most assignments that are forecast. */
const MAX_TRIED = 3;
/** The most regions that an offer moves from one hub to another. */
const MAX_MOVED = 4;

/** Lists the offers that apply to a plan. A fleet in one region has none. */
export function* listPlacementOffers(fleet: Fleet): Steps<Offer[]> {
  const {scenario} = fleet;
  if (scenario.regions.length < 2) return [];

  const nearest = offerNearestHubs(fleet);
  const isFree = followsGeography(fleet) && !hasBuiltClusters(scenario) && !scenario.keptPlacement.length;
  if (!isFree) return nearest;

  const home = offerOtherHome(fleet);
  yield 0;
  return [...home, ...(yield* offerCheaperAssignment(fleet))];
}

function toOffer(
  id: MessageKey<"placement-offer">,
  changes: ScenarioInput,
  params: MessageParams,
  fleet: Fleet
): Offer {
  const {input, scenario, catalog, today} = fleet;
  return {
    ...priceOffer(input, omitUnchanged(changes, scenario), catalog, today),
    id,
    label: formatMessage(catalog, `placement-offer/${id}`, params),
    note: formatMessage(catalog, `placement-effect/${id}`, params)
  };
}

/** Offers geography to a plan that was saved with another placement. Locked or approved hubs stay where they are. */
function offerNearestHubs(fleet: Fleet): Offer[] {
  const {scenario, catalog, planToday} = fleet;
  const {lockHardware, keptPlacement, approved} = scenario;
  if (!keepsLoadRule(scenario) && !keptPlacement.length) return [];

  const before = planToday({});
  const lockedHubs = recordPlacement(before).map((entry) => formatKeptHub({...parseKeptHub(entry), regions: []}));
  const changes: ScenarioInput = {
    placement: approved ? "nearest" : "auto",
    ...((lockHardware || keptPlacement.length > 0) && {keptPlacement: lockHardware ? lockedHubs : []})
  };
  const after = planToday(changes);
  const clusters = countMigrations(before, after);
  if (!clusters) return [];

  const [formerMs, ms] = [before, after].map((planned) => max(listLinks(planned, catalog), (link) => link.ms));
  const params = {
    hubs: listHubNames(after.management),
    clusters,
    ms,
    formerMs: ms !== undefined && formerMs !== ms && formerMs
  };
  return [toOffer("nearest", changes, params, fleet)];
}

/** Offers another home if the fleet then needs fewer hubs to stay within the longest round trip. */
function offerOtherHome(fleet: Fleet): Offer[] {
  const {scenario, catalog, planToday} = fleet;
  const homes = scenario.hubs.length ? [] : listBetterHomes(listHubsInReach(fleet).length, fleet);
  if (!homes.length) return [];

  const inReach = {...automaticPlacement, ...findHubsInReach(fleet)};
  const listHubs = (changes: ScenarioInput) => listHubNames(planToday(changes).management);
  const isInReach = (changes: ScenarioInput) => !listSlowLinks(planToday(changes), catalog).length;
  const formerCount = listHubs(isInReach({}) ? {} : inReach).length;

  // The maximum round trip is entered only if the new home needs it.
  const candidates = homes.slice(0, MAX_TRIED).flatMap((globalRegion) => [{globalRegion}, {...inReach, globalRegion}]);
  const changes = candidates.find(
    (each) => isValid(each, fleet) && isInReach(each) && listHubs(each).length < formerCount
  );
  if (!changes) return [];

  const [home, ...others] = listHubs(changes);
  const maxMs = getMaxRttMs(scenario, catalog);
  const params = {home, others, hasOneOther: others.length === 1, count: others.length + 1, formerCount, maxMs};
  return [toOffer("home", changes, params, fleet)];
}

/** Some regions that another hub could manage within the longest round trip. */
interface Move {
  readonly former: string;
  readonly hub: string;
  readonly regions: readonly string[];
  /** The longest of their new round trips. */
  readonly ms: number;
}

/** Lists the moves between each two hubs: single regions, and the groups of those that add the least latency. */
function listMoves({scenario, catalog, planToday}: Fleet): Move[] {
  const planned = planToday({});
  const maxMs = getMaxRttMs(scenario, catalog);
  const hubs = listHubNames(planned.management).filter((hub) => hub !== findStandbySite(scenario));
  const chosen = parseManagers(scenario.managedFrom);
  const getClusters = (name: string) =>
    sum(listRegionsAcrossEnvironments(planned.management), (region) =>
      region.name === name ? region.workloadClusters : 0
    );

  const options = listLinks(planned, catalog).flatMap(({region, manager: former, ms: formerMs = 0}) =>
    hubs.flatMap((hub) => {
      const ms = findRoundTripMs(hub, region, scenario, catalog);
      const isAllowed =
        hub !== former && !hubs.includes(region) && !chosen.has(region) && mayServe(hub, region, scenario);
      return isAllowed && ms !== undefined && ms <= maxMs ? {former, hub, region, ms, addedMs: ms - formerMs} : [];
    })
  );

  return groups(options, ({former, hub}) => `${former}:${hub}`).flatMap(([, alike]) => {
    const nearest = sort(alike, ({addedMs}) => addedMs);
    const largest = sort(alike, ({region}) => -getClusters(region)).slice(0, MAX_TRIED);
    const sets = [
      ...range(Math.min(MAX_MOVED, alike.length)).map((last) => nearest.slice(0, last + 1)),
      ...largest.flatMap((option) => (option === nearest[0] ? [] : [[option]]))
    ];
    return sets.map((set) => ({
      ...(set[0] as (typeof set)[number]),
      regions: set.map(({region}) => region),
      ms: max(set, ({ms}) => ms) ?? 0
    }));
  });
}

/** The most moves that are planned, shortest round trips first. */
const MAX_MOVES = 24;

/** Offers the assignment that saves the most, which happens if a hub is just over a step in its size or count. */
function* offerCheaperAssignment(fleet: Fleet): Steps<Offer[]> {
  const {input, scenario, catalog, today, planToday, planStart, planPeak} = fleet;
  const moves = sort(listMoves(fleet), ({ms}) => ms).slice(0, MAX_MOVES);
  if (!moves.length) return [];

  const toChanges = ({hub, regions}: Move) => ({
    managedFrom: [...scenario.managedFrom, ...regions.map((name) => `${name}:${hub}`)]
  });
  const getUsd = (changes: ScenarioInput) =>
    sum([planStart, planPeak], (planWith) => planWith(changes).cost?.month.plan);
  const alike = 1 - getRuleFraction(catalog, "costs-alike");
  const currentUsd = getUsd({});
  const screened = yield* mapInSteps(moves, (move) => ({
    move,
    usd: isValid(toChanges(move), fleet) ? getUsd(toChanges(move)) : Infinity
  }));
  const promising = sort(
    screened.filter(({usd}) => usd < alike * currentUsd),
    ({usd}) => usd
  ).slice(0, MAX_TRIED);

  const current = assessDesign(input, catalog, today);
  const maxMs = getMaxRttMs(scenario, catalog);
  const listHubs = (changes: ScenarioInput) => listHubNames(planToday(changes).management);
  const offers = yield* mapInSteps(promising, ({move}) => {
    const changes = toChanges(move);
    const offer = toOffer("assignment", changes, {...move, maxMs}, fleet);
    const {tco, fault, drawback, misses} = offer.design;
    const isNoWorse = !fault && (!drawback || current.drawback) && misses.length <= current.misses.length;
    return isNoWorse && tco < alike * current.tco && isSameData(listHubs(changes), listHubs({})) ? [offer] : [];
  });
  const best = least(offers.flat(), ({addedUsd}) => addedUsd);
  return best ? [best] : [];
}
