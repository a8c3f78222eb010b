// Lists the nodes of a running management cluster, whatever they run on. Without prices, it lists every node.

import {formatNumber} from "../../../common/text/format.js";
import {getBomRoleDisplayName} from "../../../inputs/catalog/vocabulary.js";
import type {NodeShape} from "../../../inputs/scenario/vm-sizes.js";
import type {BomComponentRole} from "../../../inputs/tiers/registry.js";
import {getNodeOrInstanceCount} from "../../../model/base/bill.js";
import {getHostRegion} from "../../../model/base/host-region.js";
import {findLineCost} from "../../../model/cost/bom-costs.js";
import {isOwnedPool} from "../../../model/design/design.js";
import {findInstanceType} from "../../../model/plan/hardware.js";
import type {Plan} from "../../../model/plan/values.js";
import {type Holding, identifyLine, mergeHoldings, type Product} from "./item.js";

export function listNodeHoldings(plan: Plan): Holding[] {
  const lines = plan.bill.filter((line) => isOwnedPool(line) || (!plan.cost && !line.objectTB));
  const holdings = lines.map((line): Holding => {
    const size = {vcpu: line.vcpu.plan, memoryGiB: line.memoryGiB.plan};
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
