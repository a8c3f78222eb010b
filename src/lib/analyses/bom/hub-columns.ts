// Divides a plan's regions among the columns of the tier table.

import {sum} from "d3-array";
import {formatCount} from "../../common/text/format.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import type {Plan} from "../../model/plan/plan.js";
import {isUnnamedRegion} from "../../notices/need.js";

/** One hub, or all hubs besides the home. */
export interface HubColumn {
  /** It is "" for a single region that the user has not named. */
  readonly name: string;
  /** What the column manages, such as "720 clusters" or "Also manages Dublin". */
  readonly note: string;
  /** The regions whose hardware the column counts. The home's include that of the global tier. */
  readonly regions: readonly string[];
}

const MAX_HUB_COLUMNS = 3;

/** Returns a column for each hub or, with more than three, one for the home and one for the others. */
export function listHubColumns({management}: Plan): HubColumn[] {
  const {regions} = management;
  const found = regions.filter(({managementClusters}) => managementClusters > 0);
  const hubs = found.length ? found : regions.slice(0, 1);
  const findHub = (region: (typeof regions)[number]) =>
    hubs.includes(region) ? region : (hubs.find(({name}) => name === region.managedFrom) ?? hubs[0]);
  const groups = hubs.length > MAX_HUB_COLUMNS ? [hubs.slice(0, 1), hubs.slice(1)] : hubs.map((hub) => [hub]);

  return groups.map((group) => {
    const managed = regions.filter((region) => group.some((hub) => hub === findHub(region)));
    const name = group.length > 1 ? `${group.length} other hubs` : (group[0]?.name ?? "");
    const remote = hubs.length === 1 ? managed.filter((region) => region !== hubs[0]) : [];
    const clusters = sum(managed, ({workloadClusters}) => workloadClusters);
    return {
      name: regions.length === 1 && isUnnamedRegion(name) ? "" : name,
      note: remote.length
        ? `Also manages ${remote.length > 1 ? formatCount(remote.length, "regions") : remote[0]?.name}`
        : formatCount(clusters, "clusters"),
      regions: managed.flatMap((region) => (region === regions[0] ? [region.name, GLOBAL_REGION] : region.name))
    };
  });
}
