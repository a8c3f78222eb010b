// Reads the hosts that the user listed, with their capacity for VMs and the price of one more.

import {least} from "d3-array";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import {listHostTypes, type NameToNumberMap} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import type {ServerSize} from "../../inputs/scenario/server-spec.js";
import type {ListedHosts} from "../design/hosts.js";
import {getLikelyCostParameter, type PricingContext} from "./pricing.js";
import {
  findConfiguration,
  getServerModelCostParameter,
  getServerModelId,
  isPricedByParts,
  listPriceBookServers
} from "./server-models.js";
import {computeHostCapacityAndWatts} from "./servers.js";

export {hasExistingHostInventory} from "../../inputs/scenario/scenario.js";

/** The SSD capacity that is priced for a host whose disks are not listed. It is that of the smallest complete server. */
const UNLISTED_DISK_TB = 3.84;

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
 * the price book.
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

  const size = {
    cores: Number(installed.cores),
    memoryGiB: Number(installed.memoryGiB),
    diskTB: diskTB ?? UNLISTED_DISK_TB
  };
  const model = cores === undefined ? "" : findMatchingModel(size, pricing);

  return {
    hosts,
    usedPercent: {cores: cpuPercent, memoryGiB: usedPercent, diskGB: diskPercent},
    hasDisk: diskTB !== undefined,
    installed,
    allocatable,
    usd: Number(getServerModelCostParameter("server-usd", model, pricing))
  };
}

/** Returns a server of a host's size. If servers are not priced by their parts, it is the cheapest that is as large. */
function findMatchingModel(size: ServerSize, pricing: PricingContext): string {
  const configured = getServerModelId(size);
  if (isPricedByParts(pricing) && findConfiguration(configured)) return configured;

  const read = (name: string, model: string) => Number(getServerModelCostParameter(name, model, pricing));
  const isAsLarge = (model: string) =>
    read("cores", model) >= size.cores && read("memory-gib", model) >= size.memoryGiB;
  return least(listPriceBookServers(pricing).filter(isAsLarge), (model) => read("server-usd", model)) ?? "";
}
