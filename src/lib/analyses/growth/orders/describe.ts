// Summarizes one order of the schedule in a few words, for the action plan and the memo.

import {index, rollups, sum} from "d3-array";
import {formatList, formatNumber} from "../../../common/text/format.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {describeInstanceChanges, sumInstanceChangesByType} from "../../../model/cost/purchase-summary.js";
import type {Plan} from "../../../model/plan/plan.js";
import {type BomLine, buildBom} from "../../bom/bom.js";
import type {HostCapacity} from "./host-capacity.js";
import {getLineId, type OrderItem, type OrderItemKind, roundQuantity} from "./item.js";

/** Adds up the quantities of one kind of item over all regions. */
export function sumQuantity(items: readonly Pick<OrderItem, "kind" | "quantity">[], kind: OrderItemKind): number {
  return roundQuantity(sum(items, (item) => (item.kind === kind ? item.quantity : 0)));
}

export function sumCapacity(items: readonly Pick<OrderItem, "kind" | "quantity">[]): HostCapacity {
  return {
    vcpu: sumQuantity(items, "vcpu"),
    memoryGiB: sumQuantity(items, "memoryGiB"),
    diskGiB: sumQuantity(items, "diskGiB"),
    objectTB: sumQuantity(items, "objectTB")
  };
}

/**
 * Describes the capacity that an order reserves, such as "24 vCPU and 96 GiB RAM".
 *
 * @param totalVcpu the size of the whole reservation, which is stated if earlier orders are part of it
 */
export function describeReservation(items: readonly OrderItem[], totalVcpu: number, catalog: Catalog): string {
  const added = sumCapacity(items);
  const isAdded = totalVcpu > added.vcpu;
  return formatMessage(catalog, "ordered/room", {...added, isAdded, totalVcpu: isAdded && added.vcpu > 0 && totalVcpu});
}

/**
 * Describes a reservation that only adds VMs to one pool, such as "3 VMs, each with 8 vCPU, 16 GiB RAM and 100 GiB of
 * disk". Returns "" for any other.
 *
 * @param before the plan of the previous purchase period, if there is one
 */
export function describeAddedVms(
  items: readonly OrderItem[],
  before: Plan | undefined,
  after: Plan,
  catalog: Catalog
): string {
  const added = sumCapacity(items);
  if (added.objectTB) return "";

  const earlier = index(before ? buildBom(before).lines : [], ({id}) => id);
  const countAdded = ({id, quantity}: BomLine) => quantity - (earlier.get(id)?.quantity ?? 0);
  const [pool, ...others] = buildBom(after).lines.filter((line) => line.vcpu && countAdded(line));
  if (!pool || others.length) return "";

  // The totals differ if the order also enlarges a VM.
  const vms = countAdded(pool);
  const {vcpu, memoryGiB, diskGiB} = pool;
  if ((["vcpu", "memoryGiB", "diskGiB"] as const).some((key) => vms * pool[key] !== added[key])) return "";
  const params = {vms, vcpu, memoryGiB, diskGiB, isOne: vms === 1, isAdded: Boolean(before)};
  return formatMessage(catalog, "ordered/vms", params);
}

/** Describes what an order buys or rents, such as "3 servers" or "20 × m6a.xlarge to replace 10 × r6i.xlarge". */
export function describeOrder(items: readonly OrderItem[], catalog: Catalog): string {
  const hosts = items.filter(({unit}) => unit === "hosts");
  if (hosts.length) {
    const usd = Math.round(sum(hosts, ({upfront}) => upfront));
    return formatMessage(catalog, "ordered/hosts", {hosts: sumQuantity(hosts, "server"), usd});
  }

  const params = {
    ...sumCapacity(items),
    servers: sumQuantity(items, "server"),
    withDrives: sumQuantity(items, "drives")
  };
  return (
    describeInstances(items, catalog) ||
    describeCommitments(items, catalog) ||
    formatMessage(catalog, "ordered/servers", params)
  );
}

/** Instances that one pool adds are not netted against those that another pool replaces. */
function describeInstances(items: readonly OrderItem[], catalog: Catalog): string {
  const instances = items.filter(({kind}) => kind === "instance");
  const isReplacing = (item: OrderItem) =>
    instances.some((other) => getLineId(other) === getLineId(item) && other.quantity < 0);
  const describe = (selected: readonly OrderItem[]) =>
    describeInstanceChanges(
      sumInstanceChangesByType(selected.map(({name, quantity}) => ({item: name, added: quantity}))),
      catalog
    );
  const replacements = describe(instances.filter(isReplacing));
  if (!replacements) return describe(instances);
  return [describe(instances.filter((item) => !isReplacing(item))), replacements].filter(Boolean).join(", and ");
}

function describeCommitments(items: readonly OrderItem[], catalog: Catalog): string {
  const phrases = rollups(
    items.filter(({kind}) => kind === "commitment"),
    (commitments) => sumQuantity(commitments, "commitment"),
    ({family}) => family
  ).map(([family, vcpu]) => `${formatNumber(vcpu)} vCPU of ${family}`);
  return phrases.length ? formatMessage(catalog, "ordered/terms", {terms: formatList(phrases)}) : "";
}
