// Lists the designs that only Add option offers: every number of hubs, the guide's layouts and other placements.

import {groups, range, sort} from "d3-array";
import {isSameData} from "../../../common/engine/memoize-by-value.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Scenario, ScenarioInput} from "../../../inputs/scenario/fields.js";
import {isHybridFleet} from "../../../inputs/scenario/region-providers.js";
import {resizeRegionList} from "../../../inputs/scenario/resize-regions.js";
import {sharesLostRegion} from "../../../inputs/scenario/shared-failover.js";
import {listHubNames, listUsedRegions} from "../../../model/placement/hubs.js";
import {assessCandidate} from "../assessment/assess.js";
import {explainWhyLayoutIsRuledOut} from "../candidates/layouts.js";
import {automaticManagement, automaticPlacement, type Fleet, isValid, omitUnchanged} from "../candidates/settings.js";
import {listPlacementOffers} from "../offers/placement.js";
import {mapInSteps, runPart, type Steps} from "../steps.js";
import {MAX_COMPARED_HUBS, resetLayout} from "./arrangements.js";
import {toOption} from "./describe.js";
import {measureOutcome} from "./outcomes.js";
import type {Option} from "./rows.js";

const assess = (id: string, changes: ScenarioInput, fleet: Fleet): Option =>
  toOption(id, measureOutcome(assessCandidate(changes, fleet), fleet), fleet);

export function* listFurtherOptions(fleet: Fleet): Steps<Option[]> {
  const byHubs = yield* runPart(listByHubCount(fleet), 0, 0.5);
  const layouts = mapInSteps(listOtherLayouts(fleet), ([id, changes]) => assess(id, changes, fleet));
  const others = yield* runPart(layouts, 0.5, 0.7);
  const placements = (yield* runPart(listPlacementOffers(fleet), 0.7, 1)).map(({id, changes, label, note}) => ({
    ...assess(`offer-${id}`, changes, fleet),
    description: `${label}. ${note}`
  }));
  return [...byHubs, ...others, ...placements];
}

/** Lists the guide's Sharded and Hierarchical layouts, and a second management cluster for one region, if they work. */
function listOtherLayouts(fleet: Fleet): [id: string, changes: ScenarioInput][] {
  const {scenario, planToday, planPeak} = fleet;
  if (scenario.lockHardware || scenario.clusters === 1) return [];

  const base = resetLayout("none", scenario);
  const {length: regions} = scenario.regions;
  // Sharding changes nothing until the controllers need a second shard.
  const sharded = {...base, layout: "sharded"} as const;
  const hasShards = isValid(sharded, fleet) && planPeak(sharded).management.shards > 1;
  const layouts: [string, ScenarioInput][] = hasShards ? [["sharded", sharded]] : [];
  if (regions === 1) {
    const fewest = planToday(base).management.environments?.length ?? 1;
    layouts.push(["several", {...base, minManagementClusters: fewest + 1}]);
  } else if ((scenario.hubs.length || regions) <= MAX_COMPARED_HUBS)
    layouts.push(["hierarchical", {...base, layout: "hierarchical"}]);

  const works = (changes: ScenarioInput) =>
    isValid(changes, fleet) &&
    [planPeak, planToday].every((planWith) => !explainWhyLayoutIsRuledOut(planWith(changes)));
  return layouts.filter(([, changes]) => works(changes));
}

/**
 * Lists one design per number of hubs, from the fewest. The plan on screen stands for its own number. A fleet in two
 * regions also gets a third, and a fleet in one region gets none.
 */
export function* listByHubCount(fleet: Fleet): Steps<Option[]> {
  const {scenario, catalog, planBom} = fleet;
  if (scenario.regions.length < 2) return [];

  // Residency, environments and providers can each require more hubs than a candidate asks for.
  const used = scenario.hubs.length || listUsedRegions(scenario).length;
  const counts = range(used, 0, -1).filter((count) => count === used || count <= MAX_COMPARED_HUBS);
  const candidates = [{}, ...counts.map((count) => limitHubs(count, used, scenario)), ...addThirdRegion(fleet)];
  const valid = candidates.filter((changes) => isValid(changes, fleet));
  const byCount = groups(valid, (changes) => listHubNames(planBom(changes).ordered.management).length);

  return yield* mapInSteps(
    sort(byCount, ([count]) => count),
    ([count, [changes = {}]]) => {
      const option = assess(`hubs-${count}`, changes, fleet);
      const region = changes.regions?.at(-1)?.name;
      if (!region) return option;

      const description = formatMessage(catalog, "layout-row/third", {description: option.description, region});
      return {...option, name: formatMessage(catalog, "layout-row/third-name"), description};
    }
  );
}

/** Returns the changes that give a fleet `count` hubs. Only one cannot survive a region's loss. */
function limitHubs(count: number, used: number, scenario: Scenario): ScenarioInput {
  const changes: ScenarioInput = {...(sharesLostRegion(scenario) && !scenario.approved && {placement: "auto"})};
  if (count > 1 && scenario.hubs.length)
    return {
      ...changes,
      ...spreadOver("auto", scenario),
      hubs: count < used ? scenario.hubs.slice(0, count) : scenario.hubs
    };
  if (count > 1) return {...changes, ...spreadOver(count < used ? count : "auto", scenario)};

  return {
    ...changes,
    ...automaticManagement,
    layout: "multi",
    ...(isHybridFleet(scenario) && {hybridManagement: "hub"}),
    survive: scenario.survive === "region" ? "none" : scenario.survive
  };
}

const spreadOver = (managementRegions: Scenario["managementRegions"], scenario: Scenario): ScenarioInput => ({
  ...automaticPlacement,
  layout: scenario.layout === "hierarchical" ? "hierarchical" : "regional",
  ...(isHybridFleet(scenario) && {hybridManagement: "per-provider"}),
  managementRegions
});

function addThirdRegion({scenario}: Fleet): ScenarioInput[] {
  if (scenario.regions.length !== 2 || scenario.lockHardware || scenario.hubs.length) return [];

  const {regions, classes, profileGrowth, regionMachines = {}} = resizeRegionList(scenario, 3);
  const fleet = Object.entries({regions, classes, profileGrowth, regionMachines}).filter(
    ([key, value]) => !isSameData(value, scenario[key as keyof Scenario])
  );
  return [{...omitUnchanged(spreadOver("auto", scenario), scenario), ...Object.fromEntries(fleet)}];
}
