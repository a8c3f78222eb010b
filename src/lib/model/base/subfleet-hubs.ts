// Gives an environment or a customer the hubs that the user named for the whole fleet.

import {least, sort} from "d3-array";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {formatKeptHub, listKeptHubs} from "../../inputs/scenario/kept-placement.js";
import {parseManagers} from "../../inputs/scenario/region-fields.js";
import {mayServe} from "../../inputs/scenario/residency.js";
import type {SizingContext} from "./context.js";
import {findRoundTripMs} from "./round-trips.js";

/**
 * Returns the placement settings of a subfleet that runs in some regions. It gets each named hub that is nearest to one
 * of them, and a second hub for failover, also where it has no workload clusters.
 */
export function selectSubfleetHubs(
  environment: string,
  own: Scenario["regions"],
  {scenario, catalog}: SizingContext
): Partial<Scenario> {
  const kept = listKeptHubs(scenario, environment).map((hub) => formatKeptHub({...hub, environment: ""}));
  const settings = kept.length
    ? {keptPlacement: kept, ...(scenario.approved?.placement && {approved: {...scenario.approved, placement: kept}})}
    : {};
  if (!scenario.hubs.length && !scenario.managedFrom.length) return settings;

  const standby = scenario.failoverReserve === "standby" && scenario.hubs.length > 1 ? scenario.hubs.slice(-1) : [];
  const findNearest = (region: string, excluded: readonly string[]) =>
    least(
      scenario.hubs.filter((hub) => !excluded.includes(hub) && mayServe(hub, region, scenario)),
      (hub) => findRoundTripMs(hub, region, scenario, catalog) ?? Infinity
    ) ?? [];
  const managers = parseManagers(scenario.managedFrom);
  const used = own.flatMap(({name, share}) => (share ? (managers.get(name) ?? findNearest(name, standby)) : []));
  const [first = ""] = used;
  const needsSecond = scenario.survive === "region" && new Set([...used, ...standby]).size < 2;
  const names = [...used, ...standby, ...(needsSecond ? [findNearest(first, used)].flat() : [])];

  const hubs = scenario.hubs.filter((hub) => names.includes(hub));
  const regions = scenario.regions.flatMap(
    (region) =>
      own.find(({name}) => name === region.name) ??
      ([...names, ...scenario.hubs].includes(region.name) ? {...region, share: 0} : [])
  );
  return {
    ...settings,
    hubs,
    managedFrom: selectManagers(own, scenario),
    regions: sort(regions, ({name}) => name !== hubs[0])
  };
}

/** Returns the entries of `managedFrom` for some regions. */
export const selectManagers = (own: Scenario["regions"], {managedFrom}: Scenario): string[] =>
  managedFrom.filter((entry) => own.some(({name, share}) => share > 0 && entry.startsWith(`${name}:`)));
