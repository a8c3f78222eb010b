// Finds how many workload clusters a plan's management clusters support, and what the next workload cluster requires.

import {sum} from "d3-array";
import type {Formula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {
  defineLazyProperties,
  evaluateAsNumbers,
  figure,
  lazy,
  type ModelValue,
  toNumberFromOneSample
} from "../../engine/value.js";
import {createSizingContext} from "../base/context.js";
import {splitIntoSubfleets} from "../base/environments.js";
import {createManagementClusterCountFormula, scaleScenarioToClusterCount} from "../placement/placement.js";
import {findCapacityByInterpolation, MAX_WORKLOAD_CLUSTERS, type UtilizationByResourceId} from "./capacity-search.js";
import {
  addManagementClustersToMeetLimits,
  canAddManagementClusters,
  type SubfleetSizingResult,
  sizeWithManagementClusterCount,
  withScenarioOverrides
} from "./cluster-count.js";
import type {AllSizedManagementClusters} from "./subfleets.js";

/**
 * How many workload clusters a plan's management clusters can support, at the current machines per workload cluster.
 */
export interface ManagementPlaneCapacity {
  /** The headroom: the percentage of every capacity limit that is kept unused. */
  readonly freePercent: ModelValue;
  /**
   * The largest number of workload clusters that the management clusters support while keeping `freePercent` unused.
   */
  readonly clusters: ModelValue;
  /**
   * What happens when the fleet grows beyond `clusters`, or `null` if even the largest fleet that Headroom accepts
   * fits.
   */
  readonly next: NextStep | null;
}

interface NextStep {
  /**
   * The number of management clusters after capacity is exceeded. It equals today's number if the user fixed that
   * number or if adding management clusters would not help.
   */
  readonly managementClusters: ModelValue;
  /**
   * The ID of the capacity limit that is reached. It is "" if the cause is the maximum management cluster size or a
   * rule in the NKP scaling guide.
   */
  readonly limit: string;
}

/**
 * The placeholder limit ID for a constraint that has no row in limits.csv: the largest benchmarked number of workload
 * clusters per management cluster, or a rule in the NKP scaling guide.
 */
const NO_LIMIT_ID = "";

/**
 * Creates a formula that always returns `count`, the most workload clusters that fit. The number comes from a search,
 * so the formula only supplies the text that explains it to the user.
 */
export function createMaxClusterCountFormula(count: number): Formula {
  return {
    prose: "searched",
    names: ["clusters", "machines", "headroom"],
    format: (clusters, machines, headroomPercent) =>
      `largest cluster count that leaves ${headroomPercent}% of every limit unused, at the current machines per cluster (${machines} / ${clusters})`,
    apply: () => count
  };
}

/**
 * Returns how many workload clusters a plan's management clusters can support. The result is computed on first access,
 * because the search sizes several fleets.
 */
export function computeManagementPlaneCapacity(planned: AllSizedManagementClusters): ManagementPlaneCapacity {
  const {context, management} = planned;
  const {input} = context;
  const search = lazy(() => {
    const utilization = measureUtilization(
      planned.subfleets.map((sized) => ({sized, installedCount: countManagementClusters(sized)}))
    );
    return evaluateAsNumbers(() => searchCapacity(planned, utilization));
  });
  return defineLazyProperties(
    {},
    {
      freePercent: () => input("headroomPercent"),
      clusters: () => {
        const formula = createMaxClusterCountFormula(search().clusters);
        const fleet = [input("clusters"), input("machines"), input("headroomPercent")];
        return figure("Capacity in workload clusters", "clusters", formula, ...fleet);
      },
      next: () => {
        const nextStep = search().next();
        if (!nextStep) return null;
        const formula = createManagementClusterCountFormula(nextStep.managementClusters);
        const required = figure(
          "Management clusters required once capacity is exceeded",
          "clusters",
          formula,
          management.clusters
        );
        return {managementClusters: required, limit: nextStep.limit};
      }
    }
  );
}

const countManagementClusters = ({management}: SubfleetSizingResult) => toNumberFromOneSample(management.clusters);

interface CapacitySearchResult {
  readonly clusters: number;
  /**
   * Computes the management cluster count and the limit reached at one workload cluster beyond capacity. Returns
   * `undefined` if even the largest fleet that Headroom accepts fits.
   */
  readonly next: () => {readonly managementClusters: number; readonly limit: string} | undefined;
}

/**
 * Searches for the largest number of workload clusters that fits without adding a management cluster to any
 * environment.
 */
function searchCapacity(
  {context: {scenario, catalog}, subfleets}: AllSizedManagementClusters,
  utilization: UtilizationByResourceId | undefined
): CapacitySearchResult {
  const currentSubfleets = splitIntoSubfleets(createSizingContext(scenario, catalog));
  const sizeSubfleetsAt = memoize((clusters: number) =>
    splitIntoSubfleets(createSizingContext(scaleScenarioToClusterCount(scenario, clusters), catalog)).map(
      ({name, context}) => {
        const index = currentSubfleets.findIndex((subfleet) => subfleet.name === name);
        const current = subfleets[index];

        if (!current) return {installedCount: 0, sized: sizeWithManagementClusterCount(context)};

        const {layout, managementClusters} = current.context.scenario;
        const installedCount = countManagementClusters(current);
        const raisedCount = current.management.raised ? Math.min(installedCount, context.scenario.clusters) : undefined;
        const fixedContext = name ? withScenarioOverrides(context, {layout, managementClusters}) : context;
        return {installedCount, sized: sizeWithManagementClusterCount(fixedContext, raisedCount)};
      }
    )
  );

  const utilizationAt = (clusters: number) => measureUtilization(sizeSubfleetsAt(clusters));
  const clusters = findCapacityByInterpolation(utilizationAt, {clusters: scenario.clusters, utilization});

  const next = lazy(() => {
    if (clusters >= MAX_WORKLOAD_CLUSTERS) return undefined;
    const managementClusters = sum(sizeSubfleetsAt(clusters + 1), ({sized}) =>
      countManagementClusters(addManagementClustersToMeetLimits(sized))
    );
    return {managementClusters, limit: findFullestLimit(utilizationAt(clusters + 1))};
  });
  return {clusters, next};
}

interface InstalledSubfleet {
  readonly sized: SubfleetSizingResult;
  /** The number of management clusters that the subfleet has in the current plan. */
  readonly installedCount: number;
}

/**
 * Maps each capacity limit's ID to its highest utilization on any management cluster, where 1 means full. Limits that a
 * flag can raise are left out. Returns `undefined` if a subfleet needs more management clusters than are installed.
 */
function measureUtilization(subfleets: readonly InstalledSubfleet[]): UtilizationByResourceId | undefined {
  const utilization = new Map<string, number>();
  const record = (id: string, ratio: ModelValue) =>
    utilization.set(id, Math.max(utilization.get(id) ?? 0, toNumberFromOneSample(ratio)));

  for (const {sized: subfleet, installedCount} of subfleets) {
    const count = countManagementClusters(subfleet);
    if (count > installedCount) return undefined;

    // Every management cluster must manage at least one workload cluster.
    const canScaleOut = count < subfleet.context.scenario.clusters;
    const isLimitedBySize = canScaleOut && canAddManagementClusters("size", subfleet.context);
    for (const cluster of subfleet.sized) {
      if (isLimitedBySize) record(NO_LIMIT_ID, cluster.sizeRatio);
      for (const {row, usableShare} of cluster.untunableUsages()) record(row.id, usableShare);
    }
  }
  return utilization;
}

function findFullestLimit(utilization: UtilizationByResourceId | undefined): string {
  let fullest = {id: NO_LIMIT_ID, ratio: 0};
  for (const [id, ratio] of utilization ?? []) if (ratio > fullest.ratio) fullest = {id, ratio};
  return fullest.id;
}
