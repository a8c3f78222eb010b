// Decides which region manages each region that has no management cluster.

import {least, range, sort} from "d3-array";

/**
 * Returns, for each region, the index of the region that manages it. A region with management clusters manages itself.
 * The others are assigned, largest first, to the region with the least load per management cluster.
 *
 * @param shares each region's fraction of the fleet
 * @param counts each region's number of management clusters, where a missing entry means none
 */
export function assignManagingRegionToEachRegion(shares: readonly number[], counts: readonly number[]): number[] {
  const indexes = range(shares.length);
  const getShare = (index: number) => shares[index] ?? 0;
  const managers = counts.flatMap((count, index) => (count ? {index, count, load: getShare(index)} : []));
  const remoteIndexes = indexes.filter((index) => !counts[index]);

  const assignments = [...indexes];
  for (const remote of sort(remoteIndexes, (index) => -getShare(index))) {
    const manager = least(managers, ({load, count}) => load / count);
    if (!manager) break;
    manager.load += getShare(remote);
    assignments[remote] = manager.index;
  }
  return assignments;
}
