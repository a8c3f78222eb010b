// Keeps the management clusters of a saved plan, if the current rules would give it another number or other hubs.

import {sum} from "d3-array";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {SavedResult, ScenarioInput} from "../../inputs/scenario/fields.js";
import type {ScenarioWithAlternatives} from "../../inputs/scenario/link.js";
import {ETCD_QUOTA_OVERRIDE_ID, findInstalledQuotaRule} from "../../inputs/scenario/platform.js";
import {listRegionNames} from "../../inputs/scenario/region-references.js";
import {findResult, omitResult} from "../../inputs/scenario/saved-result.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {getCapacityLimitRow} from "../base/context.js";
import type {Counts} from "../design/design.js";
import {hasAutomaticCount} from "../fleet/lookahead.js";
import {countBySubfleet} from "../fleet/size-design.js";
import {listHubNames} from "../placement/hubs.js";
import {listRegionsAcrossEnvironments} from "../placement/placement.js";
import {planCount} from "./count-plan.js";
import {getPlanOrigin} from "./origin.js";
import {type Plan, plan} from "./plan.js";
import {recordPlacement} from "./saved-placement.js";

/** Returns the number of management clusters of each subfleet. It sizes no nodes. */
export const getCounts = (planned: Plan): Counts => countBySubfleet(getPlanOrigin(planned).resolved);

/** What a plan was saved with, as far as it is binding. */
type SavedClusters = Pick<SavedResult, "counts" | "placement">;

/**
 * Returns a scenario's settings, with those that keep the management clusters of its recorded result.
 *
 * @param catalog the catalog of `prepareScenario()`
 */
export const openSavedPlan = (
  input: ScenarioInput,
  catalog: Catalog,
  parsed: Pick<ScenarioWithAlternatives, "lostRecord"> = {}
): ScenarioInput => keepClusters(input, findResult(input, catalog) ?? recallClusters(input, parsed, catalog), catalog);

/**
 * Returns the management clusters of a plan that an earlier release stored without a result. Those releases planned on
 * the largest etcd quota, so only a plan with a lower one can differ. The result is `undefined` for any other plan.
 */
export function recallClusters(
  input: ScenarioInput,
  {lostRecord}: Pick<ScenarioWithAlternatives, "lostRecord">,
  catalog: Catalog
): SavedClusters | undefined {
  if (!lostRecord?.isAbsent || input.approved) return undefined;
  if (!findInstalledQuotaRule(completeScenario(input, catalog))) return undefined;

  const overrides = {[ETCD_QUOTA_OVERRIDE_ID]: getCapacityLimitRow("etcd-db", catalog).value, ...input.overrides};
  return {counts: getCounts(plan({...input, overrides}, catalog))};
}

/** Returns a scenario's settings, with those of `findKeptSettings()`. */
export function keepClusters(input: ScenarioInput, saved: SavedClusters | undefined, catalog: Catalog): ScenarioInput {
  const settings = omitResult(input);
  const kept = saved && findKeptSettings(settings, saved, catalog);
  return kept ? {...settings, ...kept} : settings;
}

/** Returns the settings that give a plan its saved management clusters and hubs, or `undefined` if it has them already. */
export function findKeptSettings(
  input: ScenarioInput,
  {counts, placement}: SavedClusters,
  catalog: Catalog
): ScenarioInput | undefined {
  if (!counts) return undefined;
  const counted = findCountSettings(input, counts, catalog);
  const isPlaced = (settings?: ScenarioInput) =>
    isSameData(recordPlacement(plan({...input, ...settings}, catalog)), placement);
  if (!placement || (!counted && isPlaced())) return counted;

  // A count alone can spread the management clusters otherwise. A plan whose round trips were unknown was placed by load.
  const candidates: ScenarioInput[] = [{}, {keptPlacement: placement}, {placement: "balanced"}];
  const completed = candidates.map((kept) => ({...kept, ...findCountSettings({...input, ...kept}, counts, catalog)}));
  return completed.find(isPlaced) ?? completed[1];
}

/**
 * Returns the settings that give a plan `counts`, or `undefined` if it has them already. A minimum lets the forecast add
 * management clusters, so the count is fixed only if the plan would otherwise order more of them now.
 */
function findCountSettings(input: ScenarioInput, counts: Counts, catalog: Catalog): ScenarioInput | undefined {
  const ruled = plan(input, catalog);
  const wanted = Object.entries(getCounts(ruled)).map(([name, count]) => counts[name] ?? count);
  const matches = (planned: Plan) => isSameData(Object.values(getCounts(planned)), wanted);
  if (matches(ruled)) return undefined;

  // Only an automatic count that looks ahead was also the count of the first order.
  const coversOrder = ruled.scenario.lookahead !== "none" && hasAutomaticCount(ruled.scenario);
  const holds = (settings: ScenarioInput) =>
    matches(plan({...input, ...settings}, catalog)) &&
    (!coversOrder || matches(planCount({...input, ...settings}, catalog).ordered));

  const split = wanted.length > 1 && {lockedCounts: wanted.join("+")};
  const minimum = {minManagementClusters: sum(wanted)};
  return (
    [minimum, ...(split ? [{...minimum, ...split}] : [])].find(holds) ?? {managementClusters: sum(wanted), ...split}
  );
}

/**
 * Returns the settings that keep a plan's hubs and assignments for an updated fleet, such as a list that was imported
 * again. It is empty if they stay anyway, or if the updated fleet lacks a hub's region.
 */
export function keepPlacement(before: ScenarioInput, after: ScenarioInput, catalog: Catalog): ScenarioInput {
  const planned = plan(before, catalog);
  // An approval or a lock records the assignments only if geography made them.
  const {regions, approved, lockHardware, keptPlacement} = planned.scenario;
  if (regions.length < 2 || approved?.placement || (lockHardware && keptPlacement.length)) return {};

  const updated = plan(after, catalog);
  const names = listRegionNames(updated.scenario);
  if (!listHubNames(planned.management).every((hub) => names.includes(hub))) return {};

  // Only the placement by load can leave the home without a management cluster.
  const kept: ScenarioInput = {
    keptPlacement: recordPlacement(planned),
    ...(!planned.management.regions[0]?.managementClusters && {placement: "balanced"})
  };
  const listAssignments = (each: Plan) =>
    listRegionsAcrossEnvironments(each.management).map(({managedFrom}) => managedFrom);
  return isSameData(listAssignments(updated), listAssignments(plan({...after, ...kept}, catalog))) ? {} : kept;
}
