// Ranks how well each region could serve each other region as its hub.

import {memoize} from "../../../common/engine/memoize.js";
import {findResidencyGroup, mayServe} from "../../../inputs/scenario/residency.js";
import {findRoundTripMs, getMaxRttMs} from "../../base/round-trips.js";
import type {Fleet} from "../hubs.js";

export interface Reach {
  /** The longest round trip in ms, required or advised. */
  readonly limit: number;
  /** Returns the round trip in ms between two regions, by index, or a rank for an unknown or forbidden link. */
  readonly measure: (region: number, hub: number) => number;
  readonly hasKnownTrip: boolean;
}

/** These ranks are above any round trip. They are never shown. */
export const UNKNOWN = 2_000;
export const FORBIDDEN = 3_000;

export const measureReach = memoize(
  ({scenario, catalog}: Fleet): Reach => {
    const names = scenario.regions.map(({name}) => name);
    const limit = getMaxRttMs(scenario, catalog);
    const known = names.map((a) => names.map((b) => findRoundTripMs(a, b, scenario, catalog)));

    // An unknown link to the home, or within a residency group, is not held against a plan. No other counts as a remedy.
    const table = names.map((name, region) =>
      names.map((host, hub) => {
        if (!mayServe(host, name, scenario)) return FORBIDDEN;
        return known[region]?.[hub] ?? (hub === 0 || findResidencyGroup(name, scenario) ? limit : UNKNOWN);
      })
    );
    return {
      limit,
      measure: (region, hub) => table[region]?.[hub] ?? UNKNOWN,
      hasKnownTrip: known.some((row, region) => row.some((ms, hub) => region !== hub && ms !== undefined))
    };
  },
  ({scenario: {regions, regionRtt, regionLocations, regionProviders, residency, provider, maxRttMs}, catalog}) => [
    regions,
    regionRtt,
    regionLocations,
    regionProviders,
    residency,
    catalog,
    provider,
    maxRttMs
  ]
);
