import {greatestIndex, leastIndex, sum} from "d3-array";
import {sumOver, sumValues} from "../../engine/common-formulas.js";
import {lazy, numberOf, withLocation} from "../../engine/value.js";
import type {Scenario} from "../../scenario/fields.js";
import type {SizingContext} from "../base/context.js";
import {canaryContext, hasCanary, isSplit, type Subfleet, subfleetsOf} from "../base/environments.js";
import {tablesOf} from "../base/guide.js";
import {type SizedManagementCluster, sizeManagementClusters} from "../cluster/size-cluster.js";
import {demandAt} from "../demand/demand.js";
import {type ManagedRegion, type Management, placeManagementClusters, splitFleet} from "../placement/placement.js";
import {type SizedSubfleet, solveClusterCount, withFields} from "./cluster-count.js";

export interface ManagedFleet extends Omit<SizedSubfleet, "management"> {
  readonly management: Management;
  /** Each part of the fleet that has management clusters of its own; without environments the whole. */
  readonly subfleets: readonly SizedSubfleet[];
  readonly canary: SizedManagementCluster | undefined;
}

/** The management clusters of a fleet: for each environment as many as it takes, and the canary beside the first. */
export function managedFleet(context: SizingContext): ManagedFleet {
  const {scenario} = context;
  const named = subfleetsOf(context);
  const subfleets = isSplit(scenario) ? settledEach(named, scenario) : [solveClusterCount(context)];
  const {management, parts, sized} = isSplit(scenario)
    ? joined(subfleets, named, scenario)
    : (subfleets[0] as SizedSubfleet);
  if (!hasCanary(scenario)) return {management, parts, sized, context, subfleets, canary: undefined};
  const [own, region] = [canaryContext(context), parts[0]?.region ?? ""];
  const part = {id: "canary", region, clusters: own.input("clusters"), machines: own.input("machines")};
  const [canary] = sizeManagementClusters([part], placeManagementClusters(own), own);
  return {management: {...management, canary: region}, parts, sized, context, subfleets, canary};
}

/**
 * A number that is set is that of all environments together, of which each has one at least. They start from what they ask
 * for; one more goes where each manages most, and one less where that leaves each the least.
 */
function settledEach(subfleets: readonly Subfleet[], {managementClusters: set, layout}: Scenario): SizedSubfleet[] {
  const asked = subfleets.map(({context}) => solveClusterCount(context));
  if (set === "auto" || layout === "single" || layout === "sharded") return asked;
  const countsOf = (all: readonly SizedSubfleet[]) => all.map(({management}) => numberOf(management.clusters));
  const isTooMany = layout !== "auto" && sum(countsOf(asked)) > set;
  const counts = countsOf(
    isTooMany ? subfleets.map(({context}) => solveClusterCount(withFields(context, {layout: "auto"}))) : asked
  );
  const loadsWith = (more: number) =>
    subfleets.map(({context}, index) => context.scenario.clusters / ((counts[index] ?? 1) + more));
  const change = (index: number | undefined, by: number) =>
    counts.splice(index ?? 0, 1, (counts[index ?? 0] ?? 1) + by);
  while (sum(counts) < set) change(greatestIndex(loadsWith(0)), 1);
  while (sum(counts) > Math.max(set, counts.length)) change(leastIndex(loadsWith(-1)), -1);
  return subfleets.map(({context}, index) => {
    const managementClusters = counts[index] ?? 1;
    return solveClusterCount(
      withFields(context, {managementClusters, ...(managementClusters === 1 && isTooMany && {layout: "auto"})})
    );
  });
}

/** The management clusters of all environments, numbered through. The layout is the first that has several of them. */
function joined(
  all: readonly SizedSubfleet[],
  named: readonly Subfleet[],
  scenario: Scenario
): Omit<SizedSubfleet, "context"> {
  let numbered = 0;
  const environments = all.map(({management: {layout, regions}, parts, context: {input}}, index) => ({
    name: named[index]?.name ?? "",
    workloadClusters: input("clusters"),
    machines: input("machines"),
    layout,
    ids: parts.map(() => `mc${++numbered}`),
    regions
  }));
  const placed = environments.flatMap(({name: id, regions}) => regions.map((region) => ({...region, id})));
  const regions = scenario.regions.map(({name}): ManagedRegion => {
    const here = placed.filter((region) => region.name === name);
    return {
      name,
      managementClusters: sumOver(`Management clusters in ${name}`, "clusters", here, (one) => one.managementClusters),
      workloadClusters: sumOver(`Workload clusters in ${name}`, "clusters", here, (one) => one.workloadClusters),
      machines: sumOver(`Machines in ${name}`, "machines", here, (one) => one.machines),
      managedFrom: (here.find(({managedFrom}) => managedFrom === name) ?? here[0])?.managedFrom ?? name
    };
  });
  const parts = splitFleet({regions, environments});
  const sized = all
    .flatMap((one) => one.sized)
    .map((one, index) => {
      const part = parts[index] ?? one.part;
      return {...one, part, demand: lazy(() => demandAt(one.demand(), part))};
    });
  const each = all.map(({management}) => management);
  const {layout, shards} = each.find((one) => one.layout !== "single") ?? (each[0] as Management);
  const counts = each.map(({clusters}, index) => withLocation(named[index]?.name ?? "", clusters));
  const clusters = sumValues("Management clusters in all environments", "clusters", counts);
  const sizedAs = tablesOf(sized.map(({table}) => table));
  const raised = each.some((one) => one.raised);
  return {management: {layout, clusters, regions, raised, shards, sizedAs, environments}, parts, sized};
}
