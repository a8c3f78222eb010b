// Names imported clusters as releases up to 0.9.0 did, which merged a long list into ten profiles such as "like web-1".
// Saved plans and commands refer to those names.

import {group as byKey, leastIndex, pairs, sort, sum} from "d3-array";
import type {ClusterProfile} from "../../lib/inputs/scenario/field-kinds.js";
import type {Profiles} from "../../lib/inputs/scenario/fleet/profiles.js";
import {withRegion, withUniqueKeys} from "../../lib/inputs/scenario/fleet/profiles.js";
import type {ClusterProfileNumericField} from "../../lib/inputs/scenario/parse.js";

/** Several rows of a cluster list merged into one group, with their mean number of workers and MachineDeployments. */
type Group = ClusterProfile & {readonly rows: readonly ClusterProfile[]};

const perClusterCounts = ["controlPlaneMachines", "workers", "machineDeployments"] as const;

const MAX_PROFILES = 10;

/** Returns the listed clusters, each with the name of the profile that it belonged to. */
export function withReleasedNames(rows: Profiles): Profiles {
  const profiles = rows.length > MAX_PROFILES ? groupBySize(rows) : rows.map((row) => ({...row, rows: [row]}));
  const remaining = new Map(rows.map((row) => [row, row.clusters]));

  // Rounding can divide a group among several profiles, which take its clusters from the smallest up.
  return withUniqueKeys(profiles.map((profile) => withRegion(profile))).flatMap(({name, clusters, rows: members}) => {
    let wanted = clusters;
    return members.flatMap((row) => {
      const taken = Math.min(wanted, remaining.get(row) ?? 0);
      remaining.set(row, (remaining.get(row) ?? 0) - taken);
      wanted -= taken;
      return taken ? {...row, name, clusters: taken} : [];
    });
  });
}

/** Merges the most similar sizes first. */
function groupBySize(rows: Profiles): Group[] {
  const sorted = sort(rows, ...perClusterCounts.map((key) => (row: ClusterProfile) => row[key]));
  const bySize = byKey(sorted, (row) => perClusterCounts.map((key) => row[key]).join());
  const groups = [...bySize.values()].map(mergeRows);
  const classes = () => roundMeans("machineDeployments", roundMeans("workers", groups));

  while (groups.length > MAX_PROFILES || classes().length > MAX_PROFILES) {
    const index = leastIndex(pairs(groups, distance)) ?? 0;
    groups.splice(index, 2, mergeRows(groups.slice(index, index + 2).flatMap((group) => group.rows)));
  }

  return classes();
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
