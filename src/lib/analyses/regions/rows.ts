// Lists a plan's regions and links as rows, for the library and `headroom/workbook`.

import {evaluateAsNumbers} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {labelLocation} from "../../inputs/scenario/region-places.js";
import {findResidencyGroup} from "../../inputs/scenario/residency.js";
import {createSizingContext} from "../../model/base/context.js";
import {findRoundTripMs, getMaxRttMs, getRoundTrip, locateByName} from "../../model/base/round-trips.js";
import {findStandbySite} from "../../model/placement/failover-policy.js";
import {listTakeovers} from "../../model/placement/takeover.js";
import type {Plan} from "../../model/plan/plan.js";

/** A region of the fleet. Its counts are those of the fleet that the BOM is sized for. */
export interface RegionRow {
  readonly name: string;
  /** The matched or entered place, such as "Leeds, GB". It is `null` if the location is unknown, as are the coordinates. */
  readonly location: string | null;
  readonly latitude: number | null;
  readonly longitude: number | null;
  readonly clusters: number;
  readonly machines: number;
  /** A hub has management clusters. The home is the first hub, and a standby site manages no other region. */
  readonly role: "home" | "hub" | "standby" | "remote";
  readonly managementClusters: number;
  /** The hub that manages the region. If environments differ, their links list each hub. */
  readonly managedFrom: string;
  /** The round trip to that hub. It is 0 for a hub, and `null` if it is unknown. */
  readonly roundTripMs: number | null;
  /** The regions that its data must stay within, joined by "+", or `null`. */
  readonly residency: string | null;
}

/** A link over which a hub manages another region, normally or after a failure. */
export interface LinkRow {
  readonly hub: string;
  readonly region: string;
  /** The hub whose failure brings this link into use, or `null` for a link of normal operation. */
  readonly failedHub: string | null;
  /** The environment, customer or provider that has its own management clusters, or `null`. */
  readonly environment: string | null;
  /** The workload clusters that are managed over the link. */
  readonly clusters: number;
  /** The likely round trip. It is `null` if it is unknown, as is its range. */
  readonly roundTripMs: number | null;
  readonly lowMs: number | null;
  readonly highMs: number | null;
  /** Whether the round trip was entered, or estimated from a satellite link, from measured routes or from the distance alone. */
  readonly source: "entered" | "satellite" | "routes" | "distance" | "unknown";
  /** Whether it exceeds `maxRttMs`, or else the advised 200 ms. It is `null` if it is unknown. */
  readonly slow: boolean | null;
  readonly hubLatitude: number | null;
  readonly hubLongitude: number | null;
  readonly latitude: number | null;
  readonly longitude: number | null;
}

export function toRegionRows({scenario, management}: Plan, catalog: Catalog): RegionRow[] {
  return management.regions.map(({name, workloadClusters, machines, managementClusters, managedFrom}, index) => {
    const location = locateByName(name, scenario, catalog);
    const hubRole = index === 0 ? "home" : name === findStandbySite(scenario) ? "standby" : "hub";
    return {
      name,
      location: location ? labelLocation(location) : null,
      latitude: location?.latitude ?? null,
      longitude: location?.longitude ?? null,
      clusters: workloadClusters,
      machines,
      role: managementClusters ? hubRole : "remote",
      managementClusters,
      managedFrom,
      roundTripMs: findRoundTripMs(managedFrom, name, scenario, catalog) ?? null,
      residency: findResidencyGroup(name, scenario)?.join("+") ?? null
    };
  });
}

/** Lists the links of normal operation, followed by those of each takeover. */
export function toLinkRows({scenario, management}: Plan, catalog: Catalog): LinkRow[] {
  const normal = (management.environments ?? [{name: "", regions: management.regions}]).flatMap(
    ({name: subfleet, regions}) =>
      regions.flatMap(({name: region, managedFrom: manager, workloadClusters: clusters}) =>
        region !== manager && clusters ? {manager, region, lost: null, subfleet, clusters} : []
      )
  );
  const takeovers = evaluateAsNumbers(() => listTakeovers(management, createSizingContext(scenario, catalog)));
  const maxMs = getMaxRttMs(scenario, catalog);

  return [...normal, ...takeovers].map(({manager, region, lost, subfleet, clusters}) => {
    const {ms, origin} = evaluateAsNumbers(() => getRoundTrip(manager, region, scenario, catalog));
    const [from, to] = [manager, region].map((name) => locateByName(name, scenario, catalog));
    return {
      hub: manager,
      region,
      failedHub: lost,
      environment: subfleet || null,
      clusters,
      roundTripMs: ms ? Math.ceil(ms.likely) : null,
      lowMs: ms ? Math.ceil(ms.low) : null,
      highMs: ms ? Math.ceil(ms.high) : null,
      source: origin,
      slow: ms ? Math.ceil(ms.likely) > maxMs : null,
      hubLatitude: from?.latitude ?? null,
      hubLongitude: from?.longitude ?? null,
      latitude: to?.latitude ?? null,
      longitude: to?.longitude ?? null
    };
  });
}
