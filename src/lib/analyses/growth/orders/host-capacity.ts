// Lists the capacity that a fleet reserves on existing hosts.

import {sum} from "d3-array";
import {getHostRegion} from "../../../model/base/host-region.js";
import {findLineCost} from "../../../model/cost/bom-costs.js";
import {roundUpQuantity} from "../../../model/cost/disk-size.js";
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
 * Lists the capacity that is reserved or bought by the TB. Only object storage has a price, because the VMs carry the
 * rest.
 */
export function listCapacityHoldings(allHosts: readonly RegionHosts[], plan: Plan): Holding[] {
  return allHosts.flatMap((hosts) => {
    const {region} = hosts;
    const toHolding = (kind: CapacityKind, quantity: number, specification: string): Holding | [] =>
      quantity
        ? {
            product: {kind, ...products[kind], specification, region},
            quantity,
            unitMonthly: kind === "objectTB" ? priceObjectStoragePerTB(region, plan) : 0
          }
        : [];

    const separate = hosts.kind === "reserved" ? [] : toHolding("objectTB", hosts.objectTB, "");
    const load = hosts.kind === "listed" ? plan.design.hosted.find((other) => other.region === region) : undefined;
    const reserved =
      hosts.kind === "reserved" ? hosts : load && {...sumReservedCapacity(load), ...(hosts.objectTB && {objectTB: 0})};
    const onHosts = capacityKinds.flatMap((kind) =>
      toHolding(kind, roundUpQuantity(reserved?.[kind] ?? 0), "On existing hosts")
    );
    return onHosts.concat(separate);
  });
}

function priceObjectStoragePerTB(region: string, plan: Plan): number {
  const buckets = plan.bill.filter((line) => line.objectTB && getHostRegion(line.region, plan.scenario) === region);
  const objectTB = sum(buckets, (line) => line.objectTB?.plan);
  return objectTB && sum(buckets, ({id}) => findLineCost(plan, id)?.eachMonth.plan) / objectTB;
}
