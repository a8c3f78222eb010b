// Lists and prices the capacity that a fleet reserves on existing hosts.

import {sum} from "d3-array";
import {GB_PER_GIB} from "../../../common/engine/formula-compiler.js";
import {lazy, toNumberFromOneSample} from "../../../common/engine/value.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {getHostRegion} from "../../../model/base/host-region.js";
import {findLineCost, findMachines} from "../../../model/cost/bom-costs.js";
import {computeTotalDiskGiB, roundUpQuantity} from "../../../model/cost/disk-size.js";
import {getHostCostAllocationWeights, isChargebackLine} from "../../../model/cost/hosts.js";
import {createPricingContext} from "../../../model/cost/pricing.js";
import type {RegionHosts} from "../../../model/design/hosts.js";
import {sumReservedCapacity} from "../../../model/evaluation/host-usage.js";
import type {Plan} from "../../../model/plan/plan.js";
import {type CapacityKind, capacityKinds, type Holding} from "./item.js";

const products = {
  vcpu: {name: "CPU", unit: "vCPU"},
  memoryGiB: {name: "RAM", unit: "GiB"},
  diskGiB: {name: "Disk", unit: "GiB"},
  objectTB: {name: "Object storage", unit: "TB"}
} as const;

export type HostCapacity = Readonly<Record<CapacityKind, number>>;

/**
 * Lists the capacity that is reserved or bought by the TB, priced with a plan that uses it. On listed hosts, only today's
 * VMs are reserved, because the fleet grows into the hosts.
 */
export function listCapacityHoldings(
  allHosts: readonly RegionHosts[],
  plan: Plan,
  today: Plan,
  catalog: Catalog
): Holding[] {
  return allHosts.flatMap((hosts) => {
    const {region} = hosts;
    const prices = lazy(() => computeUnitPrices(region, plan, catalog));
    const toHolding = (kind: CapacityKind, quantity: number, specification: string): Holding | [] =>
      quantity
        ? {product: {kind, ...products[kind], specification, region}, quantity, unitMonthly: prices()[kind]}
        : [];

    const separate = hosts.kind === "reserved" ? [] : toHolding("objectTB", hosts.objectTB, "");
    const load = hosts.kind === "listed" ? today.design.hosted.find((other) => other.region === region) : undefined;
    const reserved =
      hosts.kind === "reserved" ? hosts : load && {...sumReservedCapacity(load), ...(hosts.objectTB && {objectTB: 0})};
    const onHosts = capacityKinds.flatMap((kind) =>
      toHolding(kind, roundUpQuantity(reserved?.[kind] ?? 0), "On existing hosts")
    );
    return onHosts.concat(separate);
  });
}

/** Divides a region's monthly payment for VMs among CPU, RAM and disk, with the weights that allocate host cost. */
function computeUnitPrices(region: string, plan: Plan, catalog: Catalog): HostCapacity {
  const {scenario, bill, cost} = plan;
  const pricing = createPricingContext(scenario, catalog);
  if (!pricing) return {vcpu: 0, memoryGiB: 0, diskGiB: 0, objectTB: 0};

  const lines = bill.filter((line) => getHostRegion(line.region, scenario) === region);
  const buckets = lines.filter(({objectTB}) => objectTB);
  // VMs with chargeback prices have rows of their own, so the capacity that they run on adds no payment.
  const chargedBack = new Set(cost?.lines.filter(isChargebackLine).map(({lineId}) => lineId));
  const pools = lines.filter(({id}) => findMachines(plan, id) && !chargedBack.has(id));
  const sumMonthly = (selected: typeof lines) => sum(selected, ({id}) => findLineCost(plan, id)?.eachMonth.plan);

  const allocation = getHostCostAllocationWeights(pricing);
  const weights = {
    vcpu: toNumberFromOneSample(allocation.vcpu),
    memoryGiB: toNumberFromOneSample(allocation.gib),
    diskGiB: toNumberFromOneSample(allocation.gb) * GB_PER_GIB
  };
  const vms = pools.flatMap(({id}) => findMachines(plan, id) ?? []);
  const totalWeight =
    sum(
      vms,
      ({count, vcpu, memoryGiB}) => count.plan * (vcpu.plan * weights.vcpu + memoryGiB.plan * weights.memoryGiB)
    ) +
    computeTotalDiskGiB(vms) * weights.diskGiB;
  const usdPerWeight = totalWeight && sumMonthly(pools) / totalWeight;
  const objectTB = sum(buckets, (line) => line.objectTB?.plan);

  return {
    vcpu: weights.vcpu * usdPerWeight,
    memoryGiB: weights.memoryGiB * usdPerWeight,
    diskGiB: weights.diskGiB * usdPerWeight,
    objectTB: objectTB && sumMonthly(buckets) / objectTB
  };
}
