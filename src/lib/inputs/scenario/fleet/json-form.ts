// Converts a fleet table to and from its form in JSON reports, where programs expect whole workers, and the share and
// machines of each region.

import {sum} from "d3-array";
import {isSameData} from "../../../common/engine/memoize-by-value.js";
import {isObject} from "../../../common/text/parse.js";
import type {ClusterProfile} from "../field-kinds.js";
import type {Scenario, ScenarioInput} from "../fields.js";
import {countClusters, countControlPlanes, countWorkers} from "./profiles.js";

/** A profile in a report. A count that was rounded has its exact mean beside it. */
export interface RoundedProfile extends ClusterProfile {
  readonly meanWorkers?: number;
  readonly meanMachineDeployments?: number;
}

export function roundProfile(profile: ClusterProfile): RoundedProfile {
  const {workers, machineDeployments} = profile;
  return {
    ...profile,
    workers: Math.round(workers),
    machineDeployments: Math.round(machineDeployments),
    ...(!Number.isInteger(workers) && {meanWorkers: workers}),
    ...(!Number.isInteger(machineDeployments) && {meanMachineDeployments: machineDeployments})
  };
}

/** Completes an unvalidated profile with its means and one MachineDeployment by default. A count that was edited since it was rounded keeps the edit. */
export function restoreMeans(value: unknown): unknown {
  if (!isObject(value)) return value;

  const {meanWorkers, meanMachineDeployments, ...profile} = value;
  const restore = (count: unknown, mean: unknown) =>
    typeof mean === "number" && Math.round(mean) === count ? mean : count;
  return {
    ...profile,
    workers: restore(profile.workers, meanWorkers),
    machineDeployments: restore(profile.machineDeployments ?? 1, meanMachineDeployments)
  };
}

/** Removes the regional totals that a report added, so that they do not outlast an edit of the rows. */
export function withoutRegionTotals(input: ScenarioInput): ScenarioInput {
  const {regionMachines, ...rest} = input;
  const totals = regionMachines && sumRegions(input);
  if (!totals || !isSameData(regionMachines, totals.regionMachines)) return input;
  return {...rest, regions: totals.regions.map((region) => ({...region, share: 1 / totals.regions.length}))};
}

/** Returns `undefined` unless every row has a region and every region has a row. */
export function sumRegions({
  classes = [],
  regions = []
}: ScenarioInput): Pick<Scenario, "regions" | "regionMachines"> | undefined {
  const parts = regions.map((region) => ({region, rows: classes.filter((row) => row.region === region.name)}));
  if (!parts.length || classes.some(({region}) => !region) || parts.some(({rows}) => !rows.length)) return undefined;

  return {
    regions: parts.map(({region, rows}) => ({...region, share: countClusters(rows) / countClusters(classes)})),
    regionMachines: Object.fromEntries(
      parts.map(({region, rows}) => [region.name, countControlPlanes(rows) + sum(rows, countWorkers)])
    )
  };
}
