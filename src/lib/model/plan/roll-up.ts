// Sums and groups BOM lines for tables and exports, and describes what is purchased for them.

import {groups, sum as sumBy} from "d3-array";
import {exactCostSumFormula} from "../../common/engine/common-formulas.js";
import {buildLowPlanHigh, type LowPlanHigh} from "../../common/engine/estimates.js";
import {memoize} from "../../common/engine/memoize.js";
import {evaluateAsNumbers, type ModelValuesAsNumbers} from "../../common/engine/value.js";
import {escapeDottedPathSegment, formatNumber, upperFirst} from "../../common/text/format.js";
import {type BomComponentRole, getBomRoleDisplayName} from "../../inputs/catalog/vocabulary.js";
import {type BomTier, getBomTierContainingRole, listBomTierRoles} from "../../inputs/tiers/registry.js";
import {formatBomLineFilterQuery, getBomLineHardwareSpecKey, type PlanBomLine} from "../base/bill.js";
import type {CpuAndMemory} from "../base/resources.js";
import type {PlanCostBreakdown} from "../cost/cost.js";
import {isObjectStorageColocatedWithVms} from "../cost/cost.js";
import {roundUpToOrderableDiskGiB} from "../cost/disk-size.js";
import {getCostCategoryLabel} from "../cost/pricing.js";
import {
  type ProvisionedDisk,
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
  const lines = plan.bill.filter(({role}) => getBomTierContainingRole(role) === tier);
  return sumLines(tier.name, formatBomLineFilterQuery({role: listBomTierRoles(tier)}), lines, plan);
}

/** Sums the BOM lines of one role. Returns `undefined` if the plan has none. */
export function sumBomForComponentRole(plan: Plan, role: BomComponentRole): BomSubtotal | undefined {
  const lines = plan.bill.filter((line) => line.role === role);
  return lines.length
    ? sumLines(getBomRoleDisplayName(role), formatBomLineFilterQuery({role}), lines, plan)
    : undefined;
}

function sumLines(
  name: string,
  selector: string,
  lines: readonly PlanBomLine[],
  {provisioned, cost}: Plan
): BomSubtotal {
  const sum = (getRange: (line: PlanBomLine) => LowPlanHigh | undefined) =>
    buildLowPlanHigh((bound) => lines.reduce((total, line) => total + (getRange(line)?.[bound] ?? 0), 0));
  return {
    name,
    condition: selector,
    lines: lines.length,
    nodes: sum(({nodes}) => nodes),
    vcpu: sum(({total}) => total.vcpu),
    memoryGiB: sum(({total}) => total.memoryGiB),
    storageGB: sum(({total}) => total.storageGB),
    objectTB: sum(({objectTB}) => objectTB),
    provisioned: provisioned && evaluateAsNumbers(() => sumProvisionedHardware(filterPurchases(provisioned, lines))),
    ...sumCosts(lines, cost)
  };
}

/**
 * Sums the cost of BOM lines to the cent. The sums are `undefined` if no line is billed, as with cloud-managed etcd.
 */
function sumCosts(lines: readonly PlanBomLine[], cost: PlanCostBreakdown | undefined) {
  const ids = new Set(lines.map(({id}) => id));
  const paid = cost?.byLine.filter(({id}) => ids.has(id)) ?? [];
  const usd = (key: "month" | "atStart" | "eachMonth") =>
    paid.length
      ? buildLowPlanHigh((bound) => exactCostSumFormula.apply(...paid.map((line) => line[key][bound])))
      : undefined;
  return {month: usd("month"), atStart: usd("atStart"), eachMonth: usd("eachMonth")};
}

type ResourceUsage = ModelValuesAsNumbers<CpuAndMemory>;

/**
 * The CPU and memory used on one BOM line's nodes, split into two parts: Cluster API (including the API servers and
 * etcd) and the platform (including monitoring).
 */
export interface CapiVersusPlatformResourceUsage {
  readonly clusterApi: ResourceUsage;
  readonly platform: ResourceUsage;
}

const platformGroupIds: readonly string[] = ["platform", "monitoring", "node"];

/**
 * Splits each BOM line's CPU and memory usage between Cluster API and the platform, keyed by line ID. A component's
 * usage is spread over the lines that run it in proportion to their vCPU, or to their node count if it runs on every
 * node.
 */
export function splitBomUsageIntoCapiAndPlatform({
  bill,
  platform
}: Pick<Plan, "bill" | "platform">): ReadonlyMap<string, CapiVersusPlatformResourceUsage> {
  const lines = bill.filter(({managementCluster, role}) => managementCluster && role !== "hosted-control-planes");
  const nodes = sumBy(lines, (line) => line.nodes.plan);
  const getRoleVcpu = memoize((role: BomComponentRole) =>
    sumBy(lines, (line) => (line.role === role ? line.total.vcpu.plan : 0))
  );
  const getLineShare = (line: PlanBomLine, role: BomComponentRole | null) => {
    if (role === null) return line.nodes.plan / nodes;
    return role === line.role ? line.total.vcpu.plan / getRoleVcpu(role) : 0;
  };

  const parts = platform?.parts ?? [];
  const sumUsage = (line: PlanBomLine, isPlatform: boolean): ResourceUsage => {
    const components = parts.filter(({group}) => platformGroupIds.includes(group) === isPlatform);
    const sum = (key: keyof ResourceUsage) =>
      sumBy(components, (component) => component[key].plan * getLineShare(line, component.role));
    return {vcpu: sum("vcpu"), memoryGiB: sum("memoryGiB")};
  };
  return new Map(lines.map((line) => [line.id, {clusterApi: sumUsage(line, false), platform: sumUsage(line, true)}]));
}

/** One or more identical BOM lines that are shown as a single table row. */
export interface IdenticalBomLineGroup {
  /** The first of the identical BOM lines, which is displayed for all of them. */
  readonly line: PlanBomLine;
  readonly lines: readonly PlanBomLine[];
  readonly count: number;
  readonly regions: string[];
  readonly sum: BomSubtotal;
}

function groupLines(lines: readonly PlanBomLine[], plan: Plan): IdenticalBomLineGroup {
  const line = lines[0] as PlanBomLine;
  const sum = sumLines(
    line.component,
    formatBomLineFilterQuery(lines.length === 1 ? {id: line.id} : {like: line.id}),
    lines,
    plan
  );
  return {line, lines, count: lines.length, regions: [...new Set(lines.map(({region}) => region))], sum};
}

/** Converts each BOM line to its own table row, without merging identical lines. */
export const listUnmergedBomRows = (plan: Plan): IdenticalBomLineGroup[] =>
  plan.bill.map((line) => groupLines([line], plan));

/** Groups the BOM lines that have the same role and size, such as the control planes of several management clusters. */
export const groupIdenticalBomLines = (plan: Plan): IdenticalBomLineGroup[] =>
  groups(plan.bill, getBomLineHardwareSpecKey).map(([, lines]) => groupLines(lines, plan));

const diskVerdictLabels: Readonly<Record<ModelValuesAsNumbers<ProvisionedDisk>["targets"], string>> = {
  met: "meets targets",
  missed: "misses targets",
  unknown: "measure write latency"
};

function filterPurchases(
  {lines: purchases}: ProvisionedHardware,
  lines: readonly PlanBomLine[]
): readonly VmsProvisionedForBomLine[] {
  const lineIds = new Set(lines.map(({id}) => id));
  return purchases.filter(({lineId}) => lineIds.has(lineId));
}

/** The machines and disks purchased for some BOM lines, formatted as text. */
export interface PurchasedMachineAndDiskLabels {
  /** The machines, such as "3 × m6a.xlarge (4 vCPU, 16 GiB)". */
  readonly machines: string;
  /** The disks, such as "80 GiB gp3, 3,000 IOPS". */
  readonly disks: string;
  /** Whether the disks meet their IOPS and latency targets, such as "meets targets". */
  readonly targets: string;
}

/** Describes the machines and disks purchased for some BOM lines, and whether the disks meet their targets. */
export function describePurchasedMachinesAndDisks(
  {provisioned, cost}: Pick<Plan, "provisioned" | "cost">,
  lines: readonly PlanBomLine[]
): PurchasedMachineAndDiskLabels {
  const linesById = new Map(lines.map((line) => [line.id, line]));
  const purchases = provisioned ? filterPurchases(provisioned, lines) : [];
  const verdicts = purchases.flatMap(({lineId, disk}) => {
    const line = linesById.get(lineId);
    return disk && (line?.iops || line?.latencyMs) ? [diskVerdictLabels[disk.targets]] : [];
  });

  const isOnHosts = cost !== undefined && isObjectStorageColocatedWithVms(cost) && lines.some(({objectTB}) => objectTB);
  const disks = [formatDisks(purchases), isOnHosts ? "on host disks" : ""].filter(Boolean).join("; ");
  return {machines: formatMachines(purchases), disks, targets: [...new Set(verdicts)].join("; ")};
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

/** A cost item that belongs to no BOM line, such as data transfer or a license. Amounts are in USD. */
export interface NonHardwareCost {
  readonly id: string;
  readonly name: string;
  readonly month: LowPlanHigh;
  /** The upfront payment, if the item has one. */
  readonly atStart?: LowPlanHigh | null;
  /** The dotted path to the monthly cost in the plan, for `explain()`. */
  readonly path: string;
}

/**
 * Lists a plan's non-hardware costs: data transfer, and user-entered items such as licenses. These costs and the cost
 * of the BOM lines add up to the plan's total.
 */
export function listNonHardwareCosts({cost}: Pick<Plan, "cost">): NonHardwareCost[] {
  if (!cost) return [];
  const getItemName = (itemId: string) => cost.notIncluded.find(({id}) => id === itemId)?.item ?? itemId;
  return [
    ...cost.byRole.flatMap(({id, month}) =>
      id === "transfer" || id === "metrics"
        ? {id, name: upperFirst(getCostCategoryLabel(id)), month, path: `cost.byRole.${id}.month`}
        : []
    ),
    ...cost.lines.flatMap(({id, kind, item, month, upfront: atStart}) =>
      kind === "own"
        ? [{id, name: getItemName(item), month, atStart, path: `cost.lines.${escapeDottedPathSegment(id)}.month`}]
        : []
    )
  ];
}
