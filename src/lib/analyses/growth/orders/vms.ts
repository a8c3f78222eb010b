// Lists the VMs that a plan requests on existing hosts.

import {formatNumber} from "../../../common/text/format.js";
import {getOwnedHardware} from "../../../inputs/scenario/approval.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {listCustomVmSizes, type NodeShape} from "../../../inputs/scenario/vm-sizes.js";
import {getHostRegion} from "../../../model/base/host-region.js";
import {findLineCost, findMachines} from "../../../model/cost/bom-costs.js";
import type {CostLineItem} from "../../../model/cost/cost.js";
import {isChargebackLine} from "../../../model/cost/hosts.js";
import {isOwnedPool} from "../../../model/design/design.js";
import type {RegionHosts} from "../../../model/design/hosts.js";
import type {Plan} from "../../../model/plan/values.js";
import {type Holding, mergeHoldings, type Product} from "./item.js";

function describeVm(size: NodeShape, region: string, {vmSizes}: Scenario): Product {
  const listed = listCustomVmSizes(vmSizes).find(
    ({vcpu, memoryGiB}) => vcpu === size.vcpu && memoryGiB === size.memoryGiB
  );
  const specification = `${formatNumber(size.vcpu)} vCPU, ${formatNumber(size.memoryGiB)} GiB RAM`;
  return {kind: "vm", name: listed?.name ?? "VM", specification, region, unit: "VMs", size};
}

/** Lists the VMs of each size in each region, among the cost lines that `isIncluded` selects. */
function listVms(plan: Plan, isIncluded: (line: CostLineItem) => boolean): Holding[] {
  const {cost, bill, scenario} = plan;
  const pools = (cost?.lines ?? []).filter(isIncluded).flatMap(({lineId, region}): Holding | [] => {
    const machines = findMachines(plan, lineId);
    if (!machines || bill.some((pool) => pool.id === lineId && isOwnedPool(pool))) return [];

    const size = {vcpu: machines.vcpu.plan, memoryGiB: machines.memoryGiB.plan};
    const quantity = machines.count.plan;
    const monthly = findLineCost(plan, lineId ?? "")?.eachMonth.plan ?? 0;
    return {
      product: describeVm(size, getHostRegion(region, scenario), scenario),
      quantity,
      unitMonthly: monthly / quantity
    };
  });
  return mergeHoldings(pools);
}

/** Lists the VMs that have chargeback prices. Like cloud instances, they are billed from the month they run. */
export const listChargebackHoldings = (plan: Plan): Holding[] => listVms(plan, isChargebackLine);

/** Lists the other VMs of a plan, in the regions that reserve capacity for them. */
export function listReservedVmHoldings(hosts: readonly RegionHosts[], plan: Plan): Holding[] {
  const vms = listVms(plan, (line) => line.kind === "hosts" && !isChargebackLine(line));
  return vms.filter(({product}) => hosts.some(({region}) => region === product.region));
}

/** Lists the VMs of the reservations that the user has. */
export function listRecordedVmHoldings(scenario: Scenario): Holding[] {
  const vms = (getOwnedHardware(scenario)?.hosts ?? []).flatMap(({region, vms = []}) =>
    vms.map(([quantity, vcpu, memoryGiB]) => ({
      product: describeVm({vcpu, memoryGiB}, region, scenario),
      quantity,
      unitMonthly: 0
    }))
  );
  return mergeHoldings(vms);
}
