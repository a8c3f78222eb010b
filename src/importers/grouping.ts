// Merges a long list of clusters into a limited number of cluster profiles without changing the fleet's totals.

import {group as byKey, leastIndex, pairs, sort, sum} from "d3-array";
import type {ClusterProfile} from "../lib/inputs/scenario/field-kinds.js";
import type {ClusterProfileNumericField} from "../lib/inputs/scenario/parse.js";

/** Several rows of a cluster list merged into one group, with their mean number of workers and MachineDeployments. */
type Group = ClusterProfile & {readonly rows: readonly ClusterProfile[]};

const perClusterCounts = ["controlPlaneMachines", "workers", "machineDeployments"] as const;

/** The result of shortening an imported cluster list by merging clusters of similar size into groups. */
export interface MergedClusterProfiles {
  readonly classes: ClusterProfile[];
  /** For each merged group, the rows of the imported cluster list that went into it. */
  readonly members: (readonly ClusterProfile[])[];
}

/**
 * Merges cluster profiles until at most `maxProfiles` remain, preserving the total number of clusters, machines and
 * MachineDeployments. The most similar sizes merge first, so an unusually large cluster stays separate.
 */
export function mergeClusterProfiles(rows: readonly ClusterProfile[], maxProfiles: number): MergedClusterProfiles {
  const sorted = sort(rows, ...perClusterCounts.map((key) => (row: ClusterProfile) => row[key]));
  const bySize = byKey(sorted, (row) => perClusterCounts.map((key) => row[key]).join());
  const groups = [...bySize.values()].map(mergeRows);
  const classes = () => roundMeans("machineDeployments", roundMeans("workers", groups));

  while (groups.length > maxProfiles || classes().length > maxProfiles) {
    const index = leastIndex(pairs(groups, distance)) ?? 0;
    groups.splice(index, 2, mergeRows(groups.slice(index, index + 2).flatMap((group) => group.rows)));
  }

  return {
    classes: classes().map(({rows: _, ...profile}): ClusterProfile => profile),
    members: groups.map(({rows}) => rows)
  };
}

function mergeRows(rows: readonly ClusterProfile[]): Group {
  const clusters = sum(rows, (row) => row.clusters);
  const mean = (key: ClusterProfileNumericField) => sum(rows, (row) => row.clusters * row[key]) / clusters;
  const [controlPlaneMachines = 0, workers = 0, machineDeployments = 0] = perClusterCounts.map(mean);
  const name = `${rows.length > 1 ? "like " : ""}${rows[0]?.name}`;
  return {name, clusters, controlPlaneMachines, workers, machineDeployments, rows};
}

function distance(a: Group, b: Group): number {
  if (a.controlPlaneMachines !== b.controlPlaneMachines) return Number.POSITIVE_INFINITY;
  const size = ({controlPlaneMachines, workers}: Group) => Math.log(controlPlaneMachines + workers);
  return size(b) - size(a);
}

/**
 * Rounds each group's mean worker count or MachineDeployment count to a whole number, and preserves the fleet's total
 * (largest remainder method). At most one group is split: 4 clusters with 2.5 workers become 2 with 2 and 2 with 3.
 */
function roundMeans(key: "workers" | "machineDeployments", groups: readonly Group[]): Group[] {
  let remaining = Math.round(sum(groups, (group) => group.clusters * (group[key] % 1)));
  const roundedUp = new Map<Group, number>();
  for (const group of sort(groups, (candidate) => -(candidate[key] % 1))) {
    roundedUp.set(group, Math.min(remaining, group.clusters));
    remaining -= Math.min(remaining, group.clusters);
  }

  return groups.flatMap((group) => {
    const up = roundedUp.get(group) ?? 0;
    const down = Math.floor(group[key]);
    const larger = {...group, name: `like ${group.rows.at(-1)?.name}`, clusters: up, [key]: down + 1};
    return [{...group, clusters: group.clusters - up, [key]: down}, larger].filter(({clusters}) => clusters > 0);
  });
}
