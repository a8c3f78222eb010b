// Gives each management cluster its share of the fleet.

import {range} from "d3-array";
import {createEvenSplitFormula} from "../../common/engine/apportion.js";
import {sumValues} from "../../common/engine/common-formulas.js";
import {
  createValueCitingScenarioField,
  figure,
  type ModelValue,
  toNumberBranchingOnSamples
} from "../../common/engine/value.js";
import type {ClusterAndMachineCounts, ManagementClusterFleetShare} from "../base/context.js";
import type {ManagementClusterPlacement, RegionManagementAssignment} from "./placement.js";
import {divideRetained} from "./retained.js";

/**
 * Divides the fleet's workload clusters and machines among the management clusters. Within a region, the split is as
 * even as possible without moving workload clusters, with the largest part first.
 */
export function splitFleetAmongManagementClusters({
  regions,
  environments
}: Pick<ManagementClusterPlacement, "regions" | "environments">): ManagementClusterFleetShare[] {
  let numbered = 0;
  const splitRegion = (
    region: RegionManagementAssignment,
    _: number,
    regions: readonly RegionManagementAssignment[]
  ) => {
    const managed = regions.filter(({managedFrom}) => managedFrom === region.name);
    const total = (unit: string, getValue: (region: RegionManagementAssignment) => ModelValue) =>
      sumValues(`All ${unit} managed from ${region.name}`, unit, managed.map(getValue));
    const clusters = total("clusters", ({workloadClusters}) => workloadClusters);
    const machines = total("machines", ({machines}) => machines);

    const active = region.hasStandby
      ? figure(`Active management clusters in ${region.name}`, "clusters")`${region.managementClusters} − 1`
      : region.managementClusters;
    const count = toNumberBranchingOnSamples(active);
    const uneven =
      region.retained && divideRetained({clusters, machines}, sumRegions(regions), region.retained.slice(0, count));
    return range(toNumberBranchingOnSamples(region.managementClusters)).map((index) => {
      const divideEvenly = (label: string, unit: string, whole: ModelValue) => {
        if (index === count) return createValueCitingScenarioField("failoverReserve", `${label} (standby)`, unit, 0);
        return count === 1 ? whole : figure(label, unit, createEvenSplitFormula(index), whole, active);
      };
      const id = `mc${++numbered}`;
      return {
        id,
        region: region.name,
        clusters: divideEvenly(`Workload clusters managed by ${id}`, "clusters", clusters),
        machines: divideEvenly(`Machines managed by ${id}`, "machines", machines),
        ...uneven?.[index],
        ...(region.hasReceive && {hasReceive: region.hasReceive})
      };
    });
  };
  return environments
    ? environments.flatMap((environment) => environment.regions.flatMap(splitRegion))
    : regions.flatMap(splitRegion);
}

const sumRegions = (regions: readonly RegionManagementAssignment[]): ClusterAndMachineCounts => ({
  clusters: sumValues(
    "Workload clusters",
    "clusters",
    regions.map(({workloadClusters}) => workloadClusters)
  ),
  machines: sumValues(
    "Machines",
    "machines",
    regions.map(({machines}) => machines)
  )
});
