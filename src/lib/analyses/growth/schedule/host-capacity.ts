// Lists and prices the capacity that a fleet reserves on existing hosts.

import {sum} from "d3-array";
import {GB_PER_GIB} from "../../../common/engine/formula-compiler.js";
import {toNumberFromOneSample} from "../../../common/engine/value.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {getHostRegion} from "../../../model/base/host-region.js";
import {computeTotalDiskGiB} from "../../../model/cost/disk-size.js";
import {getHostCostAllocationWeights, isChargebackLine} from "../../../model/cost/hosts.js";
import {selectItems} from "../../../model/cost/line-items.js";
import {createPricingContext} from "../../../model/cost/pricing.js";
import type {Plan} from "../../../model/plan/plan.js";
import {type HardwareInventory, sumResourcesByHostRegion} from "../inventory.js";
import {type CapacityKind, capacityKinds, type Holding, roundUpQuantity} from "./item.js";

const products = {
  vcpu: {name: "CPU", unit: "vCPU"},
  memoryGiB: {name: "RAM", unit: "GiB"},
  diskGiB: {name: "Disk", unit: "GiB"},
  objectTB: {name: "Object storage", unit: "TB"}
} as const;

export type HostCapacity = Readonly<Record<CapacityKind, number>>;

/** Returns an inventory's capacity in each region, rounded up to orderable amounts. */
export function sumCapacityByRegion(inventory: HardwareInventory): Map<string, HostCapacity> {
  return new Map(
    Array.from(sumResourcesByHostRegion(inventory), ([region, {vcpu, memoryGiB, storageGB, objectTB}]) => {
      const diskGiB = inventory.diskGiB.get(region) ?? Math.ceil(storageGB / GB_PER_GIB);
      return [region, {vcpu, memoryGiB, diskGiB, objectTB: roundUpQuantity(objectTB)}];
    })
  );
}

/**
 * Lists the capacity that an inventory holds, priced with the line items of a plan that uses it. If the VMs run on
 * purchased servers, only object storage that is bought separately is listed.
 */
export function listCapacityHoldings(inventory: HardwareInventory, plan: Plan, catalog: Catalog): Holding[] {
  const isOnNewServers = inventory.hosts !== undefined && !inventory.isReserved;
  const kinds = isOnNewServers ? inventory.countedResources.filter((name) => name === "objectTB") : capacityKinds;
  if (!kinds.length) return [];

  return [...sumCapacityByRegion(inventory)].flatMap(([region, capacity]) => {
    const prices = computeUnitPrices(region, plan, catalog);
    return kinds.map((kind) => ({
      product: {kind, ...products[kind], specification: inventory.isReserved ? "On existing hosts" : "", region},
      quantity: capacity[kind],
      unitMonthly: prices[kind]
    }));
  });
}

/** Divides a region's monthly payment for VMs among CPU, RAM and disk, with the weights that allocate host cost. */
function computeUnitPrices(region: string, {lineItems, scenario}: Plan, catalog: Catalog): HostCapacity {
  const pricing = createPricingContext(scenario, catalog);
  if (!pricing) return {vcpu: 0, memoryGiB: 0, diskGiB: 0, objectTB: 0};

  const items = selectItems(lineItems, "hardware").filter(
    ({required}) => getHostRegion(required.region, scenario) === region
  );
  const buckets = items.filter(({required}) => required.objectTB);
  // VMs with chargeback prices have rows of their own, so the capacity that they run on adds no payment.
  const pools = items.filter(({machines, charges}) => machines && !charges.some(({line}) => isChargebackLine(line)));
  const sumMonthly = (selected: typeof items) => sum(selected, ({cost}) => cost?.eachMonth.plan);

  const allocation = getHostCostAllocationWeights(pricing);
  const weights = {
    vcpu: toNumberFromOneSample(allocation.vcpu),
    memoryGiB: toNumberFromOneSample(allocation.gib),
    diskGiB: toNumberFromOneSample(allocation.gb) * GB_PER_GIB
  };
  const vms = pools.flatMap(({machines}) => machines ?? []);
  const totalWeight =
    sum(
      vms,
      ({count, vcpu, memoryGiB}) => count.plan * (vcpu.plan * weights.vcpu + memoryGiB.plan * weights.memoryGiB)
    ) +
    computeTotalDiskGiB(vms) * weights.diskGiB;
  const usdPerWeight = totalWeight && sumMonthly(pools) / totalWeight;
  const objectTB = sum(buckets, ({required}) => required.objectTB?.plan);

  return {
    vcpu: weights.vcpu * usdPerWeight,
    memoryGiB: weights.memoryGiB * usdPerWeight,
    diskGiB: weights.diskGiB * usdPerWeight,
    objectTB: objectTB && sumMonthly(buckets) / objectTB
  };
}
