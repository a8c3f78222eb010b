// Checks the properties that every plan must have. Each function lists the ways in which a fleet's plan violates one.

import {max, range, sum} from "d3-array";
import {listManagementDesignAlternatives, type ManagementDesignAlternative} from "../../src/lib/plan/design-options.js";
import {listNodeUtilization} from "../../src/lib/plan/node-utilization.js";
import {listInfeasibilityReasons, type Plan} from "../../src/lib/plan/plan.js";
import {type ScenarioInput, scenarioFields} from "../../src/lib/scenario/fields.js";
import {catalogs} from "../priced.js";
import {type Fleet, getMonthlyCost, MAX_CLUSTERS, planFleet} from "./fleets.js";

const hasNotice = ({notices}: Plan, code: string): boolean => notices.some((notice) => notice.code === code);

/** The alternatives that are at least as resilient as the plan. */
const stricterOptionIds: readonly ManagementDesignAlternative["id"][] = [
  "more-clusters",
  "dedicated-nodes",
  "five-members"
];

/**
 * Returns whether `other` costs less by more than `share` than both the plan and every alternative that the plan
 * offers. Sizing does not read prices, so another design can happen to fit the available machine sizes better. The plan
 * must then offer an equal saving.
 */
function isCheaperWithoutNotice(other: Plan, planned: Plan, share: number): boolean {
  const isCheaperThan = (cost: number) => getMonthlyCost(other) < (1 - share) * cost;
  if (!isCheaperThan(getMonthlyCost(planned))) return false;
  return listManagementDesignAlternatives(planned, catalogs[planned.scenario.priceBook])
    .filter(({id}) => stricterOptionIds.includes(id))
    .every(({month}) => isCheaperThan(getMonthlyCost(planned) + month));
}

const describeCostChange = (before: Plan, after: Plan): string =>
  `$${getMonthlyCost(before)} to $${getMonthlyCost(after)}`;

/** The warnings that name a requirement which a management cluster count violates. */
const requirementWarnings = ["hosted-from-afar", "management-clusters-not-used"];

function meetsLimitsAndRequirements(planned: Plan): boolean {
  return (
    planned.limits.every(({needs, demand, usable, withoutFlags}) => !needs || withoutFlags || demand <= usable) &&
    planned.demand.managementClusters.every(({clusters}) => clusters <= 3_619) && // Red Hat's largest benchmark
    !listInfeasibilityReasons(planned).length &&
    !requirementWarnings.some((code) => hasNotice(planned, code))
  );
}

/** Lists lower management cluster counts that would be enough, and higher ones that save over 5% without a notice. */
export function findBetterCounts(fleet: Fleet): string[] {
  const advised = planFleet(fleet);
  const count = advised.management.clusters;
  const nearby = range(Math.max(1, count - 4), count + 7);
  const others = [...new Set([...nearby, Math.ceil(1.5 * count), 2 * count, 3 * count])].filter(
    (other) => other !== count && other <= Math.min(fleet.clusters, 200)
  );

  return others.flatMap((managementClusters) => {
    const other = planFleet({...fleet, managementClusters});
    const isFewer = managementClusters < count;
    const isBetter = isFewer || isCheaperWithoutNotice(other, advised, 0.05);
    if (!isBetter || !meetsLimitsAndRequirements(other)) return [];
    return `${managementClusters} instead of ${count}: ${describeCostChange(advised, other)}`;
  });
}

type GrowthStep = readonly [before: Plan, after: Plan];

/** Plans 1% growth, or at least one cluster, from the fleet's size and from the capacity of its management clusters. */
function planGrowthSteps(fleet: Fleet): GrowthStep[] {
  const capacity = planFleet(fleet).room.clusters;
  const sizes = new Set([fleet.clusters, ...(capacity > fleet.clusters && capacity <= MAX_CLUSTERS ? [capacity] : [])]);
  return [...sizes].map((clusters) => [
    planFleet({...fleet, clusters}),
    planFleet({...fleet, clusters: Math.max(clusters + 1, Math.round(1.01 * clusters))})
  ]);
}

const describeStep = ([before, after]: GrowthStep): string =>
  `${before.scenario.clusters} to ${after.scenario.clusters} clusters, ` +
  `${before.management.clusters} to ${after.management.clusters} management clusters: ${describeCostChange(before, after)}`;

export function findCostDrops(fleet: Fleet): string[] {
  return planGrowthSteps(fleet)
    .filter(([before, after]) => isCheaperWithoutNotice(after, before, 0.01))
    .map(describeStep);
}

/** The memory that each server reserves, from docs/servers.md. */
const HYPERVISOR_GIB = 40;

const countServers = ({cost}: Plan): number => sum(cost?.hosts ?? [], ({hosts}) => hosts.plan);

/**
 * Returns the cost of the one step that growth may take: a management cluster, a server or a node, or the next size of
 * one node pool. Regions of equal size fill up together, so each region with a management cluster may take the step.
 */
function priceAllowedStep([before, after]: GrowthStep): number {
  const cost = getMonthlyCost(before);
  const regions = before.management.regions.filter(({managementClusters}) => managementClusters > 0).length;
  const priceUnits = (from: number, to: number) => (from ? (Math.min(to - from, regions) * cost) / from : 0);

  const isAnnounced = before.room.clusters < after.scenario.clusters;
  const managementClusters = isAnnounced ? priceUnits(before.management.clusters, after.management.clusters) : 0;
  const servers = priceUnits(countServers(before), countServers(after));
  const newRegions = isAnnounced ? priceNewRegions([before, after]) : 0;
  const serverSize = priceLargerServers([before, after]);
  const nodePool = priceNodePoolStep([before, after]);
  if (isKnownDoubleStep([before, after])) return serverSize + Math.max(managementClusters, servers) + nodePool;
  return serverSize + Math.max(0, managementClusters, newRegions, servers, nodePool);
}

/**
 * Returns whether this is the one case in which growth may take two steps, as docs/layouts.md states. With extra
 * headroom, a region's third management cluster also moves the first two to the larger standard node size.
 */
function isKnownDoubleStep([before, after]: GrowthStep): boolean {
  const countInLargestRegion = ({management}: Plan) => max(management.regions, (r) => r.managementClusters) ?? 0;
  return (
    after.scenario.headroomPercent > scenarioFields.headroomPercent.default &&
    countInLargestRegion(before) < 3 &&
    countInLargestRegion(after) >= 3
  );
}

/**
 * Returns the cost in the regions that get their first management cluster, which includes a minimum of four servers.
 */
function priceNewRegions([before, after]: GrowthStep): number {
  const isNew = (region: string) => !before.bill.some((line) => line.region === region);
  return sum(after.cost?.byRegion ?? [], ({id, month}) => (isNew(id) ? month.plan : 0));
}

/**
 * Returns the added cost of a larger server model, if a node at its high estimate no longer fits the previous model.
 */
function priceLargerServers([before, after]: GrowthStep): number {
  const hostGiB = before.bought?.orders.find(({id}) => id === "host")?.memoryGiB ?? Infinity;
  const largestNodeGiB = max(after.bill, ({memoryGiB}) => memoryGiB.high) ?? 0;
  if (largestNodeGiB <= hostGiB - HYPERVISOR_GIB) return 0;
  return getMonthlyCost(after) - (countServers(after) * getMonthlyCost(before)) / countServers(before);
}

/** Returns the cost of the costliest change to one node pool: one more node, twice the node size, or a new pool. */
function priceNodePoolStep([before, after]: GrowthStep): number {
  const roles = new Set(after.bill.map(({role}) => role));
  const steps = Array.from(roles, (role) => {
    const findLines = ({bill, bought}: Plan) =>
      bought?.lines.filter(({lineId}) => bill.some((line) => line.id === lineId && line.role === role)) ?? [];
    const from = findLines(before);
    const to = findLines(after);
    const poolCost = (from.length ? before : after).cost?.byRole.find(({id}) => id === role)?.month.plan ?? 0;
    const hasLargerNodes = (key: "vcpu" | "memoryGiB") =>
      sum(to, (line) => line[key].plan) / to.length > sum(from, (line) => line[key].plan) / from.length;
    if (!from.length || hasLargerNodes("vcpu") || hasLargerNodes("memoryGiB")) return poolCost;

    const nodes = sum(from, ({count}) => count.plan);
    return nodes && (Math.min(from.length, sum(to, ({count}) => count.plan) - nodes) * poolCost) / nodes;
  });
  return max(steps) ?? 0;
}

export function findCostJumps(fleet: Fleet): string[] {
  return planGrowthSteps(fleet)
    .filter((step) => {
      const [before, after] = step;
      const growth = after.scenario.clusters / before.scenario.clusters;
      return !(getMonthlyCost(after) <= (0.15 + growth) * getMonthlyCost(before) + priceAllowedStep(step));
    })
    .map(describeStep);
}

const stricterRequirements: readonly ScenarioInput[] = [
  {etcdNodes: "own"},
  {observabilityNodes: "own"},
  {controllerNodes: "own"},
  {etcdMembers: 5},
  {centraliseMetrics: true},
  {upgradeFirst: "canary"},
  {outageMinutes: 0},
  {headroomPercent: 30},
  {upgradeWindowHours: 2},
  {applicationsPerCluster: 25},
  {prometheusRetentionDays: 30}
];

/** Lists the stricter requirements that cost over 1% less, unless the plan already offers that saving. */
export function findCheaperStricterPlans(fleet: Fleet): string[] {
  const planned = planFleet(fleet);
  return stricterRequirements.flatMap((requirement) => {
    if (Object.keys(requirement).some((key) => key in fleet)) return [];
    const stricter = planFleet({...fleet, ...requirement});
    if (!isCheaperWithoutNotice(stricter, planned, 0.01)) return [];
    const counts = `${planned.management.clusters} to ${stricter.management.clusters} management clusters`;
    return `${JSON.stringify(requirement)}, ${counts}: ${describeCostChange(planned, stricter)}`;
  });
}

export function findUnpricedLines(fleet: Fleet): string[] {
  return planFleet(fleet).cost?.unpriced.map(({message}) => message) ?? ["The plan has no cost"];
}

/** Lists the paths of the ranges whose planned value is not between their low and high values. */
export function findUnorderedRanges(fleet: Fleet): string[] {
  const search = (value: unknown, path: string): string[] => {
    if (typeof value !== "object" || value === null) return [];
    if ("low" in value && "plan" in value && "high" in value && typeof value.plan === "number") {
      const [low = 0, planned = 0, high = 0] = [value.low, value.plan, value.high].map(Number);
      return low <= planned + 1e-6 && planned <= high + 1e-6 ? [] : [`${path}: ${low}, ${planned}, ${high}`];
    }
    return Object.entries(value).flatMap(([key, child]) => search(child, `${path}.${key}`));
  };

  const {bill, totals, cost, bought} = planFleet(fleet);
  return search({bill, totals, cost, bought}, "plan");
}

/** Lists the node pools whose likely load, with one node down, exceeds the nodes that the plan buys. */
export function findOverloadedNodes(fleet: Fleet): string[] {
  const planned = planFleet(fleet);
  return listNodeUtilization(planned, catalogs[planned.scenario.priceBook])
    .filter(({used, nodeSize}) => !(used <= nodeSize))
    .map(({pool, used, nodeSize, unit}) => `${pool}: ${used} of ${nodeSize} ${unit}`);
}
