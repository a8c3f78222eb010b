// Finds the existing hosts in other regions that can run what a lost region leaves to restore.

import type {Catalog} from "../../inputs/catalog/tables.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import {mayServe} from "../../inputs/scenario/residency.js";
import {getListedHosts, hasExistingHostInventory} from "../../model/cost/existing-hosts.js";
import {createPricingContext, getRegionPricing} from "../../model/cost/pricing.js";
import type {HostedLoad} from "../../model/design/hosts.js";
import {measureHosts} from "../../model/evaluation/host-usage.js";
import type {TraceablePlan} from "../../model/plan/plan.js";

/** Where a lost hub is restored without new hardware. */
export interface SpareHosts {
  /** The regions whose existing hosts can take the load. */
  readonly regions: readonly string[];
  /** Whether the user entered those hosts or their free capacity. Otherwise, they are assumed to have room. */
  readonly isChecked: boolean;
}

/**
 * Returns `undefined` if recovery has to wait for new hardware.
 *
 * @param required the plan that manages the fleet after the loss
 */
export function findSpareHosts(
  lost: string,
  before: TraceablePlan,
  required: TraceablePlan,
  catalog: Catalog
): SpareHosts | undefined {
  const {scenario, design} = before;
  const {hosted} = required.design;
  if (!hosted.length || !design.hosts.length || design.hosts.some(({kind}) => kind === "servers")) return undefined;

  const eligible = scenario.regions.flatMap(({name}) =>
    name !== lost && getRegionPriceBookId(name, scenario) === "onprem" && mayServe(name, lost, scenario) ? name : []
  );
  const hubs = design.hosts.flatMap(({region}) => (region === lost ? [] : region));
  const pricing = hasExistingHostInventory(scenario) ? createPricingContext(scenario, catalog) : undefined;

  // The plan itself assumes that unlisted hosts have room. An RTO is a promise, which an assumption cannot keep.
  if (!pricing && scenario.rtoMinutes !== "none") return undefined;

  const fits = (load: HostedLoad, region: string): boolean => {
    if (!pricing) return true;
    // A hub also has the hosts that the plan adds before the failure.
    const hosts =
      design.hosts.find((each) => each.region === region) ?? getListedHosts(region, getRegionPricing(region, pricing));
    const usage = measureHosts({hosted: [{...load, region}], hosts: [hosts]});
    return usage.every(({resource, isExceeded}) => !isExceeded || resource === "objectTB");
  };

  // A surviving hub grows where it is. A replacement can be built in any other region.
  const grown = hosted.filter(({region}) => hubs.includes(region));
  const sites = hosted
    .filter((load) => !grown.includes(load))
    .map((load) => eligible.filter((region) => !hubs.includes(region) && fits(load, region)));
  if (!grown.every((load) => fits(load, load.region)) || sites.some(({length}) => !length)) return undefined;

  const regions = sites[0] ?? eligible.filter((region) => hubs.includes(region));
  return regions.length ? {regions, isChecked: pricing !== undefined} : undefined;
}
