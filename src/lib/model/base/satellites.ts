// Finds the regions that are behind a satellite link. No route on the ground is as slow, so a round trip that was entered
// for one hub also delays the links to every other hub.

import {rollup} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {getRowById} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";

type Links = Pick<Scenario, "regions" | "regionRtt">;

/** Returns the whole ms that satellite links add to the round trip between two regions, or 0 if neither has one. */
export function findSatelliteMs(a: string, b: string, {regions, regionRtt}: Links, {layoutConstants}: Catalog): number {
  const satellites = listSatellites(regionRtt, layoutConstants, regions);
  return (satellites.get(a) ?? 0) + (satellites.get(b) ?? 0);
}

/** Returns the shortest entered round trip of each region whose entered round trips are all those of a satellite. */
const listSatellites = memoize(
  (regionRtt: Links["regionRtt"], constants: Catalog["layoutConstants"], regions: Links["regions"]) => {
    const satellites = new Map<string, number>();
    const minMs = getRowById(constants, "rtt-satellite", "layouts/constants.csv").likely;
    if (Object.values(regionRtt).every((ms) => ms < minMs)) return satellites;

    const names = regions.map(({name}) => name);
    const links = names.flatMap((hub) =>
      names.flatMap((region) => {
        const ms = regionRtt[`${hub}/${region}`];
        return ms === undefined ? [] : {hub, region, ms};
      })
    );
    const shortest = rollup(
      links.flatMap(({hub, region, ms}) => [hub, region].map((name) => ({name, ms}))),
      (ends) => Math.min(...ends.map(({ms}) => ms)),
      ({name}) => name
    );

    // A pair names the hub first, but the home is never the end with the satellite.
    for (const {hub, region} of links.filter(({ms}) => ms >= minMs)) {
      const name = region === names[0] ? hub : region;
      const ms = shortest.get(name) ?? 0;
      if (ms >= minMs) satellites.set(name, Math.ceil(ms));
    }
    return satellites;
  }
);
