// Reads the hosts that the user listed, with their capacity for VMs and the price of one more.

import {least} from "d3-array";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import {listHostTypes, type NameToNumberMap} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import type {ListedHosts} from "../design/hosts.js";
import {getLikelyCostParameter, type PricingContext} from "./pricing.js";
import {getServerModelCostParameter, listPriceBookServers} from "./server-models.js";
import {computeHostCapacityAndWatts} from "./servers.js";

/** Returns whether the scenario uses existing hosts and gives their sizes or free capacity. */
export function hasExistingHostInventory({priceBook, hosts, ownHosts, free}: Scenario): boolean {
  return priceBook === "onprem" && hosts === "existing" && Object.keys({...ownHosts, ...free}).length > 0;
}

/** Returns the listed hosts of a region, with nothing added. */
export function getListedHosts(region: string, pricing: PricingContext): ListedHosts {
  const {ownHosts, free} = pricing.scenario;
  const build = (size: NameToNumberMap) => evaluateAsNumbers(() => buildExistingHostGroup(size, pricing));
  const [largest = build({}), ...smaller] = listHostTypes(ownHosts)
    .filter((type) => !type.region || type.region === region)
    .map(({spec}) => build(spec))
    .sort((a, b) => b.installed.memoryGiB - a.installed.memoryGiB || b.installed.cores - a.installed.cores);
  return {kind: "listed", region, sizes: [largest, ...smaller], free, added: 0, objectTB: 0};
}

/**
 * Computes the capacity of a group of existing hosts and the price of one more. Sizes that the user omitted come from
 * the price book. The price is that of the cheapest server model that is at least as large.
 */
function buildExistingHostGroup(
  {
    hosts = 0,
    usedPercent = 0,
    cpuPercent = usedPercent,
    diskPercent = usedPercent,
    cores,
    memoryGiB,
    diskTB
  }: NameToNumberMap,
  pricing: PricingContext
) {
  const sizes = {"onprem/cores": cores, "onprem/memory-gib": memoryGiB, "onprem/disk-tb": diskTB};
  const given = Object.fromEntries(Object.entries(sizes).filter(([, size]) => size !== undefined));
  const prices = {...pricing.scenario.prices, ...given} as Scenario["prices"];
  const customPricing = {...pricing, scenario: {...pricing.scenario, prices}};
  const allocatable = computeHostCapacityAndWatts(customPricing);
  const installed = {
    cores: getLikelyCostParameter("onprem/cores", customPricing),
    memoryGiB: getLikelyCostParameter("onprem/memory-gib", customPricing),
    diskGB: allocatable.diskGB
  };

  const input = (name: string, size: string) => Number(getServerModelCostParameter(name, size, pricing));
  const isAsLarge = (size: string) =>
    input("cores", size) >= Number(installed.cores) && input("memory-gib", size) >= Number(installed.memoryGiB);
  const size =
    given["onprem/cores"] &&
    least(listPriceBookServers(pricing).filter(isAsLarge), (serverSize) => input("server-usd", serverSize));

  return {
    hosts,
    usedPercent: {cores: cpuPercent, memoryGiB: usedPercent, diskGB: diskPercent},
    hasDisk: diskTB !== undefined,
    installed,
    allocatable,
    usd: input("server-usd", size || "")
  };
}
