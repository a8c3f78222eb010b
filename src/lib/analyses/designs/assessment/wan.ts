// Finds the WAN bandwidth that a layout needs, and the part that it does not pay for.

import {max, sum} from "d3-array";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import {getProviderPriceBookId} from "../../../inputs/catalog/price-books.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {getRegionPriceBookId, getRegionProvider} from "../../../inputs/scenario/region-providers.js";
import {listRegionsAcrossEnvironments} from "../../../model/placement/placement.js";
import type {Plan} from "../../../model/plan/plan.js";
import {listNetworkRows} from "../../bom/network.js";

/** Less than this does not change which link a data center needs. */
const MIN_REPORTED_MBPS = 10;

/** Returns the peak Mbit/s of all links that leave a site together. */
export function sumWanMbps(plan: Plan, catalog: Catalog): number {
  if (plan.scenario.regions.length < 2 && plan.scenario.priceBook === "onprem") return 0;
  return sum(listNetworkRows(plan, catalog), ({kind, peakMbps}) => (kind === "regions" ? peakMbps : 0));
}

/** Returns the average Mbit/s of the busiest link from an on-premises region to its management cluster, or 0. */
export function findUnpricedWanMbps(plan: Plan, catalog: Catalog): number {
  const remote = listRegionsAcrossEnvironments(plan.management).filter(
    ({name, managedFrom}) =>
      getProviderPriceBookId(getRegionProvider(name, plan.scenario)) === "onprem" &&
      (name !== managedFrom || getRegionPriceBookId(name, plan.scenario) !== "onprem")
  );
  if (!remote.length || plan.scenario.wanPrice !== "none") return 0;

  const links = listNetworkRows(plan, catalog).filter(
    ({kind, from, to}) =>
      kind === "regions" && remote.some(({name, managedFrom}) => name === from && managedFrom === to)
  );
  return Math.round(max(links, ({averageMbps}) => averageMbps) ?? 0);
}

/** Returns a phrase such as "averages 210 Mbit/s on its busiest WAN link (not priced)", or "" if it is little. */
export const describeUnpricedWan = (mbps: number, catalog: Catalog): string =>
  mbps < MIN_REPORTED_MBPS ? "" : formatMessage(catalog, "design/wan", {mbps});
