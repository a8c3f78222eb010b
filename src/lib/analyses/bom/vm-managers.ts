// Describes a plan's Prism Central or vCenter instances for the BOM and its exports.

import {groups, sum} from "d3-array";
import {formatList, formatNumber} from "../../common/text/format.js";
import {pricesVmManagers} from "../../inputs/scenario/vm-managers.js";
import type {Plan} from "../../model/plan/plan.js";

type VmManagers = NonNullable<Plan["vmManagers"]>;

const GIB_PER_GB = 1e9 / 2 ** 30;

/** Describes one instance, such as "Large (10 vCPU, 46 GiB RAM, 2,500 GiB disk)". */
export function describeVmManagerSize({
  size,
  instances,
  nodes,
  vcpu,
  memoryGiB,
  storageGB
}: VmManagers[number]): string {
  const vms = nodes > instances ? `${nodes / instances} VMs, each with ` : "";
  return `${size} (${vms}${vcpu} vCPU, ${memoryGiB} GiB RAM, ${formatNumber(Math.ceil(storageGB * GIB_PER_GB))} GiB disk)`;
}

/** Lists the instances by size and region in one sentence. Returns "" if the provider has no VM manager. */
export function describeVmManagers({scenario, vmManagers = []}: Plan): string {
  const [first] = vmManagers;
  if (!first) return "";

  const count = (managers: VmManagers) => formatNumber(sum(managers, ({instances}) => instances));
  const sizes = groups(vmManagers, describeVmManagerSize).map(([size, managers]) => {
    const regions = groups(managers, ({region}) => region).map(([region, local]) => `${count(local)} in ${region}`);
    return `${count(managers)} × ${size}${scenario.regions.length > 1 ? `, with ${formatList(regions)}` : ""}`;
  });
  return `${first.name} (${pricesVmManagers(scenario) ? "included in the cost" : "not priced"}): ${sizes.join("; ")}.`;
}

/** Lists the instances that are neither BOM lines nor the prerequisite of one management cluster. */
export function listUnpricedRegionalVmManagers({scenario, vmManagers = []}: Plan): VmManagers {
  return scenario.vmManagerScope === "region" && !pricesVmManagers(scenario) ? vmManagers : [];
}

/** Names the unpriced regional instances on the first BOM line of their region, or else on the BOM's first line. */
export function listVmManagersForBomLine(lineId: string, plan: Plan): string[] {
  return listUnpricedRegionalVmManagers(plan)
    .filter(({region}) => (plan.bill.find((line) => line.region === region) ?? plan.bill[0])?.id === lineId)
    .map((group) => `${group.name} in ${group.region}: ${group.instances} × ${describeVmManagerSize(group)}`);
}
