// Sums and groups line items for tables and exports, and describes what is purchased for them.

import {groups, sort, sum as sumBy} from "d3-array";
import {exactCostSumFormula} from "../../common/engine/common-formulas.js";
import {buildLowPlanHigh, type LowPlanHigh} from "../../common/engine/estimates.js";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import {formatNumber} from "../../common/text/format.js";
import {type BomComponentRole, getBomRoleDisplayName} from "../../inputs/catalog/vocabulary.js";
import {type BomTier, getBomTierContainingRole, listBomTierRoles} from "../../inputs/tiers/registry.js";
import {
  countNodesAndInstances,
  formatBomLineFilterQuery,
  getBomLineHardwareSpecKey,
  type PlanBomLine
} from "../base/bill.js";
import {findLineCost, findMachines} from "../cost/bom-costs.js";
import {isObjectStorageColocatedWithVms} from "../cost/cost.js";
import {roundUpToOrderableDiskGiB} from "../cost/disk-size.js";
import {
  type ProvisionedHardware,
  sumProvisionedHardware,
  type VmsProvisionedForBomLine
} from "../cost/purchase-summary.js";
import type {Plan} from "./plan.js";

/** The total hardware and cost of a group of BOM lines. */
export interface BomSubtotal {
  readonly name: string;
  /** The filter, such as `role=etcd`, that selects these lines in a dotted path for `explain()`. */
  readonly condition: string;
  /** The number of BOM lines in the group. */
  readonly lines: number;
  readonly nodes: LowPlanHigh;
  readonly vcpu: LowPlanHigh;
  readonly memoryGiB: LowPlanHigh;
  readonly storageGB: LowPlanHigh;
  readonly objectTB: LowPlanHigh;
  /** The totals of the machines purchased for these lines, or `undefined` if the plan has no prices. */
  readonly provisioned: ProvisionedHardware["totals"] | undefined;
  /** The amortized monthly cost in USD, or `undefined` if these lines have no cost. */
  readonly month: LowPlanHigh | undefined;
  /** The upfront payment in USD, or `undefined` if these lines have no cost. */
  readonly atStart: LowPlanHigh | undefined;
  /** The monthly payment in USD, or `undefined` if these lines have no cost. */
  readonly eachMonth: LowPlanHigh | undefined;
}

/** Sums the lines of one BOM tier. The totals are zero if that tier is disabled. */
export function sumBomForTier(plan: Plan, tier: BomTier): BomSubtotal {
  const items = plan.bill.filter(({role}) => getBomTierContainingRole(role) === tier);
  return sumItems(tier.name, formatBomLineFilterQuery({role: listBomTierRoles(tier)}), items, plan);
}

/** Sums the BOM lines of one role. Returns `undefined` if the plan has none. */
export function sumBomForComponentRole(plan: Plan, role: BomComponentRole): BomSubtotal | undefined {
  const items = plan.bill.filter((line) => line.role === role);
  return items.length
    ? sumItems(getBomRoleDisplayName(role), formatBomLineFilterQuery({role}), items, plan)
    : undefined;
}

function sumItems(name: string, selector: string, items: readonly PlanBomLine[], plan: Plan): BomSubtotal {
  const sum = (getRange: (line: PlanBomLine) => LowPlanHigh | undefined) =>
    buildLowPlanHigh((bound) => items.reduce((total, line) => total + (getRange(line)?.[bound] ?? 0), 0));
  return {
    name,
    condition: selector,
    lines: items.length,
    nodes: sum(countNodesAndInstances),
    vcpu: sum(({total}) => total.vcpu),
    memoryGiB: sum(({total}) => total.memoryGiB),
    storageGB: sum(({total}) => total.storageGB),
    objectTB: sum(({objectTB}) => objectTB),
    provisioned: plan.cost && evaluateAsNumbers(() => sumProvisionedHardware(listMachines(items, plan))),
    ...sumCosts(items, plan)
  };
}

/**
 * Sums the cost of BOM lines to the cent. The sums are `undefined` if no line is billed, as with cloud-managed etcd.
 */
function sumCosts(items: readonly PlanBomLine[], plan: Plan) {
  const paid = items.flatMap(({id}) => findLineCost(plan, id) ?? []);
  const usd = (key: "month" | "atStart" | "eachMonth") =>
    paid.length
      ? buildLowPlanHigh((bound) => exactCostSumFormula.apply(...paid.map((cost) => cost[key]?.[bound] ?? 0)))
      : undefined;
  return {month: usd("month"), atStart: usd("atStart"), eachMonth: usd("eachMonth")};
}

/** One or more identical BOM lines that are shown as a single table row. */
export interface IdenticalBomLineGroup {
  /** The first of the identical BOM lines, which is displayed for all of them. */
  readonly line: PlanBomLine;
  readonly items: readonly PlanBomLine[];
  readonly count: number;
  readonly regions: string[];
  readonly sum: BomSubtotal;
}

function mergeItems(items: readonly PlanBomLine[], plan: Plan): IdenticalBomLineGroup {
  const line = items[0] as PlanBomLine;
  const selector = formatBomLineFilterQuery(items.length === 1 ? {id: line.id} : {like: line.id});
  const regions = [...new Set(items.map(({region}) => region))];
  return {line, items, count: items.length, regions, sum: sumItems(line.component, selector, items, plan)};
}

/** Groups the BOM lines that have the same role and size, such as the control planes of several management clusters. */
export const groupIdenticalBomLines = (plan: Plan): IdenticalBomLineGroup[] =>
  groups(plan.bill, getBomLineHardwareSpecKey).map(([, items]) => mergeItems(items, plan));

const listMachines = (items: readonly PlanBomLine[], plan: Plan) =>
  items.flatMap(({id}) => findMachines(plan, id) ?? []);

/** The machines and disks purchased for some BOM lines, formatted as text. */
export interface PurchasedMachineAndDiskLabels {
  /** The machines, such as "3 × m6a.xlarge (4 vCPU, 16 GiB)". */
  readonly machines: string;
  /** The disks, such as "80 GiB gp3, 3,000 IOPS". */
  readonly disks: string;
}

/** Describes the machines and disks purchased for some BOM lines. */
export function describePurchasedMachinesAndDisks(
  plan: Plan,
  items: readonly PlanBomLine[]
): PurchasedMachineAndDiskLabels {
  const {cost, scenario} = plan;
  // On premises, machines are listed by site, and the global tier runs in the first region.
  const getSiteIndex = ({hosts, region}: VmsProvisionedForBomLine) =>
    hosts
      ? Math.max(
          0,
          scenario.regions.findIndex(({name}) => name === region)
        )
      : 0;
  const purchases = sort(listMachines(items, plan), getSiteIndex);

  const isOnHosts = cost !== undefined && isObjectStorageColocatedWithVms(cost) && items.some(({objectTB}) => objectTB);
  const where = plan.bill.some(({ceph}) => ceph) ? "on hard drives" : "on host disks";
  const disks = [formatDisks(purchases), isOnHosts ? where : ""].filter(Boolean).join("; ");
  return {machines: formatMachines(purchases), disks};
}

function formatMachines(bought: readonly VmsProvisionedForBomLine[]): string {
  const getName = ({item, vcpu, memoryGiB}: VmsProvisionedForBomLine) =>
    `${item === "virtual machine" ? "VM" : item} (${formatNumber(vcpu.plan)} vCPU, ${formatNumber(memoryGiB.plan)} GiB)`;
  const counted = groups(bought, getName).map(
    ([name, matching]) => `${formatNumber(sumBy(matching, ({count}) => count.plan))} × ${name}`
  );
  return counted.join(", ");
}

function formatDisks(bought: readonly VmsProvisionedForBomLine[]): string {
  const formatDisk = (item: string, gib: number) =>
    `${formatNumber(roundUpToOrderableDiskGiB(gib))} GiB${item === "hosts" ? "" : ` ${item}`}`;
  const disks = bought.flatMap(({disk, systemDisk}) => {
    const iops = disk?.iops ? `, ${formatNumber(disk.iops)} IOPS` : "";
    return [
      ...(disk ? [`${formatDisk(disk.item, disk.sizeGiB.plan)}${iops}`] : []),
      ...(systemDisk ? [`${formatDisk(systemDisk.item, systemDisk.sizeGiB)} boot disk`] : [])
    ];
  });
  return [...new Set(disks)].join("; ");
}
