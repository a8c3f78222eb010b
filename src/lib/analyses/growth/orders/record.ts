// Converts order items to the plain rows that an approval stores, and back. Records from earlier releases lack fields,
// and what they lack is never recalculated.

import {sum} from "d3-array";
import type {Approval, ApprovedItem, ApprovedOrder} from "../../../inputs/scenario/approval.js";
import type {Plan} from "../../../model/plan/plan.js";
import {locateInCloud} from "./cloud-resources.js";
import {isCapacity, isVmOnServer, type OrderItemKind, RESERVED, type UndatedItem} from "./item.js";

/** An item with the dates that it was approved with, if its record has them. */
export type RecordedItem = UndatedItem & Pick<ApprovedItem, "orderBy" | "neededBy" | "missing">;

const recordedKeys = [
  "name",
  "specification",
  "region",
  "quantity",
  "unit",
  "upfront",
  "kind",
  "monthly",
  "role",
  "line",
  "cloudRegion",
  "priceNote",
  "total",
  "requirements",
  "latencyMs",
  "yearlyUnitPrice",
  "note",
  "inVms",
  "orderBy",
  "neededBy"
] as const satisfies readonly (keyof ApprovedItem & keyof RecordedItem)[];

export function recordItem(item: RecordedItem): ApprovedItem {
  const entries = recordedKeys.flatMap((key) => (item[key] === undefined ? [] : [[key, item[key]]]));
  return Object.fromEntries(entries);
}

/** Completes a recorded item. One from before 0.6.0 has only its name, quantity and upfront price. */
export function restoreItem(item: ApprovedItem, {design}: Approval, plan: Plan): RecordedItem {
  const [, vcpu, memoryGiB] = /([\d.]+) vCPU ([\d.]+) GiB RAM/.exec(item.specification.replaceAll(",", "")) ?? [];
  const kind = item.kind ?? inferKind(item);
  const restored = {
    total: undefined,
    monthly: 0,
    ...item,
    kind,
    ...(vcpu && {size: {vcpu: Number(vcpu), memoryGiB: Number(memoryGiB)}})
  };
  if (item.kind) return restored;

  if (kind === "server") return {...restored, total: design.hosts.find(({region}) => region === item.region)?.count};
  const isInCloud = ["instance", "volume", "service", "commitment"].includes(kind);
  return isInCloud ? {...restored, ...locateInCloud(item.region, plan)} : restored;
}

const kindsByUnit = new Map<string, OrderItemKind>([
  ["servers", "server"],
  ["hosts", "server"],
  ["sets", "drives"],
  ["cores", "license"],
  ["instances", "instance"],
  ["VMs", "vm"],
  ["nodes", "node"],
  ["TB", "objectTB"]
]);

function inferKind({name, specification, unit}: ApprovedItem): OrderItemKind {
  if (specification === "Cost that you entered") return "one-time";
  if (unit === "vCPU") return name === "CPU" ? "vcpu" : "commitment";
  if (unit === "GiB") return name === "RAM" ? "memoryGiB" : name === "Disk" ? "diskGiB" : "volume";
  return kindsByUnit.get(unit) ?? "service";
}

/**
 * Returns the purchase list of an approved order. One from release 1.0.0 or earlier recorded none, so it has the items
 * of the ledger and its platform licenses.
 *
 * @param paysPerVm Whether such an order's VMs on existing hosts have a price, instead of a share of running costs.
 */
export function restoreItemized(
  {order, itemized, licenses = []}: ApprovedOrder,
  restore: (item: ApprovedItem) => RecordedItem,
  paysPerVm: boolean
): RecordedItem[] {
  if (itemized) return itemized.map(restore);

  const bought = order
    .map(restore)
    .filter((item) => item.quantity > 0 && item.kind !== "management-cluster" && !isVmOnServer(item));
  const hardware = bought.map((item): RecordedItem => {
    const {kind, region, cloudRegion, upfront, monthly, priceNote} = item;
    if (isCapacity(item)) {
      const vms = bought.filter((other) => other.kind === "vm" && other.region === region);
      const inVms =
        kind === "vcpu" || kind === "memoryGiB" ? sum(vms, (vm) => vm.quantity * (vm.size?.[kind] ?? 0)) : 0;
      return {...item, ...RESERVED, inVms};
    }
    const isHosted = cloudRegion === undefined && ["vm", "node", "objectTB"].includes(kind);
    if (isHosted && !paysPerVm) return {...item, ...RESERVED, monthly: 0};
    return upfront ? {...item, monthly: 0} : monthly || priceNote ? item : {...item, priceNote: "Not recorded"};
  });
  const platform = licenses.map(
    (license): RecordedItem => ({
      ...restore(license),
      kind: license.name.endsWith("workload clusters") ? "workload-license" : "license",
      total: undefined,
      priceNote: "Not recorded"
    })
  );
  return [...hardware, ...platform];
}
