// Lists the nodes of a running management cluster, whatever they run on. Without prices, it lists every node.

import {formatNumber} from "../../../common/text/format.js";
import {getBomRoleDisplayName} from "../../../inputs/catalog/vocabulary.js";
import type {NodeShape} from "../../../inputs/scenario/vm-sizes.js";
import type {BomComponentRole} from "../../../inputs/tiers/registry.js";
import {getNodeOrInstanceCount, type PlanBomLine} from "../../../model/base/bill.js";
import {getHostRegion} from "../../../model/base/host-region.js";
import {findLineCost, findMachines} from "../../../model/cost/bom-costs.js";
import {type Design, isOwnedPool} from "../../../model/design/design.js";
import {findInstanceType} from "../../../model/plan/hardware.js";
import type {Plan} from "../../../model/plan/values.js";
import {type Holding, identifyLine, mergeHoldings, type Product} from "./item.js";

/**
 * Returns whether a line is ordered as nodes. On existing hosts, the tiers that join a running management cluster are
 * created like its workers, without a reservation or a lead time.
 */
export function isNodeLine(line: PlanBomLine, {bill, design}: Plan): boolean {
  if (isOwnedPool(line)) return true;
  const joins = (pool: PlanBomLine) =>
    isOwnedPool(pool) && [null, pool.managementCluster].includes(line.managementCluster);
  return !line.objectTB && bill.some(joins) && design.hosts[0]?.kind === "reserved" && isHosted(line, design);
}

const isHosted = ({id}: PlanBomLine, {hosted}: Design): boolean =>
  hosted.some(({vms}) => vms.some((vm) => vm.id === id));

export function listNodeHoldings(plan: Plan): Holding[] {
  const lines = plan.bill.filter((line) => isNodeLine(line, plan) || (!plan.cost && !line.objectTB));
  const holdings = lines.map((line): Holding => {
    const {vcpu, memoryGiB} = (!isOwnedPool(line) && findMachines(plan, line.id)) || line;
    const size = {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan};
    const quantity = getNodeOrInstanceCount(line).plan;
    const region = getHostRegion(line.region, plan.scenario);
    // New servers are paid for as servers.
    const monthly = plan.cost?.hosts.length ? 0 : (findLineCost(plan, line.id)?.eachMonth.plan ?? 0);
    return {
      product: {...describeNode(line.role, size, region, findInstanceType(line.id, plan)), ...identifyLine(line)},
      quantity,
      unitMonthly: monthly / quantity
    };
  });
  return mergeHoldings(holdings);
}

export function describeNode(role: BomComponentRole, size: NodeShape, region: string, type?: string): Product {
  const name = role === "platform" ? "Worker node" : `${getBomRoleDisplayName(role)} node`;
  const specification = `${type ? `${type}, ` : ""}${formatNumber(size.vcpu)} vCPU, ${formatNumber(size.memoryGiB)} GiB RAM`;
  return {kind: "node", name, specification, region, unit: "nodes", size, role};
}
