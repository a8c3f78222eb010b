// Lists the VMs that a plan pays chargeback prices for. Like cloud instances, they are billed from the month they run.

import {formatNumber} from "../../../common/text/format.js";
import {listCustomVmSizes} from "../../../inputs/scenario/vm-sizes.js";
import {getHostRegion} from "../../../model/base/host-region.js";
import {findMachines} from "../../../model/cost/bom-costs.js";
import {isChargebackLine} from "../../../model/cost/hosts.js";
import {isOwnedPool} from "../../../model/design/design.js";
import type {Plan} from "../../../model/plan/plan.js";
import {type Holding, mergeHoldings} from "./item.js";

/** Lists the VMs of each size in each region. The list is empty unless the user's VM sizes have prices. */
export function listChargebackHoldings(plan: Plan): Holding[] {
  const {cost, bill, scenario} = plan;
  const pools = (cost?.lines ?? []).filter(isChargebackLine).flatMap((line): Holding | [] => {
    const machines = findMachines(plan, line.lineId);
    if (!machines || bill.some((pool) => pool.id === line.lineId && isOwnedPool(pool))) return [];

    const size = {vcpu: machines.vcpu.plan, memoryGiB: machines.memoryGiB.plan};
    const listed = listCustomVmSizes(scenario.vmSizes).find(
      ({vcpu, memoryGiB}) => vcpu === size.vcpu && memoryGiB === size.memoryGiB
    );
    const specification = `${formatNumber(size.vcpu)} vCPU, ${formatNumber(size.memoryGiB)} GiB RAM`;
    const region = getHostRegion(line.region, scenario);
    return {
      product: {kind: "vm", name: listed?.name ?? "VM", specification, region, unit: "VMs", size},
      quantity: line.quantity.plan,
      unitMonthly: line.unitPrice.plan
    };
  });

  return mergeHoldings(pools);
}
