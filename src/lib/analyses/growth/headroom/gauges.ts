// Measures how much of each resource a plan uses: hosts, the nodes of each tier, scaling limits and provider quotas.

import {greatest, groups, sort, sum} from "d3-array";
import {defineLazyProperties, evaluateAsNumbers, lazy, toNumberFromOneSample} from "../../../common/engine/value.js";
import {formatQuantity, lowerFirst, roundToThreeDigits} from "../../../common/text/format.js";
import type {MessageParams} from "../../../common/text/message-template.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {BomComponentRole} from "../../../inputs/catalog/vocabulary.js";
import type {Scenario} from "../../../inputs/scenario/fields.js";
import {type BomTierId, getBomTierContainingRole} from "../../../inputs/tiers/registry.js";
import {createSizingContext} from "../../../model/base/context.js";
import {findManagementClusterContext} from "../../../model/base/environments.js";
import {listPeakUsagePerCapacityLimit} from "../../../model/base/limits.js";
import type {CpuOrMemoryKey} from "../../../model/base/resources.js";
import {listComponentsOnDesign} from "../../../model/cluster/platform-breakdown.js";
import {listDistinctlyLoadedClusters} from "../../../model/cluster/size-cluster.js";
import {
  checkExistingHostCapacityByRegion,
  computeHostResourceUsage,
  computeHostUtilization,
  computeRegionVmRequirements,
  type HostResourceUsage
} from "../../../model/cost/existing-hosts.js";
import {createPricingContext} from "../../../model/cost/pricing.js";
import {computeHostCapacityAndWatts} from "../../../model/cost/servers.js";
import {computeHostedControlPlaneResourceTotals} from "../../../model/demand/hosted-control-planes.js";
import {evaluate} from "../../../model/evaluation/evaluate.js";
import {evaluateOneLimit} from "../../../model/evaluation/evaluate-cluster.js";
import {isPoolOverloaded} from "../../../model/evaluation/pool-usage.js";
import type {DesignWithDemand} from "../../../model/fleet/resolve-design.js";
import type {AllSizedManagementClusters} from "../../../model/fleet/subfleets.js";
import {findLargestManagementClusterDemand, type Plan} from "../../../model/plan/plan.js";
import {
  getHardwareRequiredByPlan,
  type HardwareInventory,
  type HardwareResourceName,
  isInventoryInsufficient
} from "../inventory.js";

/** The usage and capacity of one resource, such as host memory, or of one scaling limit. */
export interface ResourceUsageAndCapacity {
  /** The ID of the resource, such as "hosts/memoryGiB" or "machines/platform", or the ID of a limit. */
  readonly id: string;
  /** A qualifier, such as a region name, that distinguishes measurements with the same `id`. */
  readonly scope: string;
  /**
   * The type of resource, which selects its wording in messages. "apart" is the hosts needed for anti-affinity,
   * "objects" is object storage, and "machines" is a node pool. "quota" is etcd's storage quota, "account" is a
   * provider quota, and "size" is the workload clusters per management cluster.
   */
  readonly kind: "hosts" | "apart" | "servers" | "objects" | "machines" | "limit" | "quota" | "account" | "size";
  /** The values for the placeholders in the messages that describe this resource. */
  readonly params: MessageParams;
  readonly unit: string;
  readonly used: number;
  /**
   * The usable capacity in `unit`, or `undefined` if it is not known in advance, as for a node pool. In that case, the
   * usage of the largest fleet that fits is shown as the capacity.
   */
  readonly capacity: number | undefined;
  readonly isExceeded: boolean;
}

const units: Record<string, string> = {nodes: "", vcpu: "vCPU", memoryGiB: "GiB", storageGB: "GB", objectTB: "TB"};

/**
 * Returns the usage and capacity of each host resource, such as CPU or memory. If the hosts have enough capacity in
 * total but the VMs cannot be packed onto them, the most utilized resource is marked as insufficient.
 */
function createHostGauges(
  uses: readonly HostResourceUsage[],
  areShort: boolean,
  region: string,
  params: MessageParams,
  catalog: Catalog
): ResourceUsageAndCapacity[] {
  const fullest = greatest(uses, computeHostUtilization);
  return uses.map(
    (use): ResourceUsageAndCapacity => ({
      id: `hosts/${use.of}`,
      scope: region,
      kind: use.of === "hosts" ? "apart" : "hosts",
      params: {...params, resource: formatMessage(catalog, `own-hosts/${use.of}`, {members: use.used})},
      unit: units[use.of] ?? use.of,
      used: use.used,
      capacity: use.capacity,
      isExceeded: areShort && (use === fullest || use.used > use.capacity)
    })
  );
}

/** Measures a plan's usage of the existing hosts plus `added`, the number of extra hosts bought in each region. */
export function measureExistingHostUsage(
  planned: Plan,
  added: HardwareInventory["hosts"],
  catalog: Catalog
): ResourceUsageAndCapacity[] {
  return checkExistingHostCapacityByRegion(planned, catalog, added).flatMap(({region, uses, fitsWithOneLost}, _, all) =>
    createHostGauges(uses, !fitsWithOneLost, region, {region: all.length > 1 && region}, catalog)
  );
}

/** Measures object storage against the disk space that remains on the existing hosts after the VMs are placed. */
export function measureObjectStorageUsage(planned: Plan, catalog: Catalog): ResourceUsageAndCapacity[] {
  const pricing = createPricingContext(planned.scenario, catalog);
  return checkExistingHostCapacityByRegion(planned, catalog).flatMap(
    ({region, free: {storageGB}, objectsFit}): ResourceUsageAndCapacity[] => {
      const load = pricing && computeRegionVmRequirements(region, planned, pricing);
      if (!load?.objectTB || storageGB === null) return [];
      const use = {unit: "TB", used: load.objectTB, capacity: Math.max(0, storageGB - load.storageGB) / 1000};
      return [{id: "objects", scope: region, kind: "objects", params: {}, ...use, isExceeded: !objectsFit}];
    }
  );
}

/**
 * Measures a plan's usage of purchased servers. Object storage counts against their dedicated hard drives if they have
 * any, and otherwise against the disks that the VMs use.
 */
export function measurePurchasedServerUsage(
  planned: Plan,
  inventory: HardwareInventory,
  catalog: Catalog
): ResourceUsageAndCapacity[] {
  const pricing = createPricingContext(planned.scenario, catalog);
  return (planned.cost?.hosts ?? []).flatMap(({region, server, reserve, hosts, drives}) => {
    if (!pricing) return [];
    const servers = inventory.hosts?.get(region) ?? 0;
    const serversWithDrives = inventory.drives.get(region) ?? 0;

    // A region has no servers until it gets its first management cluster.
    if (!servers)
      return createHostGauges([{of: "hosts", used: hosts.plan, capacity: 0}], true, region, {region}, catalog);

    const host = evaluateAsNumbers(() => computeHostCapacityAndWatts(pricing, server, true));
    const load = computeRegionVmRequirements(region, planned, pricing);
    const storageGB = load.storageGB + (serversWithDrives ? 0 : Math.round(1000 * load.objectTB));
    const uses = computeHostResourceUsage([{...host, hosts: servers - reserve}], {...load, storageGB});
    const params = {servers, isBought: true, region: (inventory.hosts?.size ?? 0) > 1 && region};
    const isExceeded = hosts.plan > servers || server !== inventory.serverModel;
    const serverUse = {unit: "", used: hosts.plan - reserve, capacity: servers - reserve, isExceeded};
    const gauges: ResourceUsageAndCapacity[] = planned.scenario.bareMetal
      ? [
          {id: "servers", scope: region, kind: "servers", params, ...serverUse},
          ...createHostGauges(
            uses.filter(({of}) => of === "storageGB"),
            false,
            region,
            params,
            catalog
          )
        ]
      : createHostGauges(uses, isExceeded, region, params, catalog);

    const needsDrives = drives.plan > serversWithDrives;
    if (!serversWithDrives)
      return gauges.map((gauge) => (needsDrives && gauge.unit === "GB" ? {...gauge, isExceeded: true} : gauge));

    const objectUse = {
      of: "objectTB",
      used: load.objectTB,
      capacity: ((serversWithDrives - reserve) * host.drivesGB) / 1000
    } as const;
    return [
      ...gauges,
      ...createHostGauges([objectUse], needsDrives, region, {...params, servers: serversWithDrives}, catalog)
    ];
  });
}

/** Returns the BOM tier (a row of the BOM, such as "Platform workers") that includes a component role. */
export const getBomTierIdForBomRole = (role: BomComponentRole): BomTierId => getBomTierContainingRole(role).id;

/**
 * Returns the node pool (BOM tier) that runs a component such as etcd. This is its dedicated pool if installed, or else
 * a shared pool such as the platform workers. Returns `undefined` if neither is installed.
 */
function findHostingTier(role: BomComponentRole, installedTiers: ReadonlySet<BomTierId>): BomTierId | undefined {
  const shared = ["platform", "controllers", "control-plane"] as const;
  return [getBomTierIdForBomRole(role), ...(role === "etcd" ? shared.toReversed() : shared)].find((id) =>
    installedTiers.has(id)
  );
}

/**
 * Sums the pod requests for one resource on a BOM tier's nodes. Returns the nodes' total size if requests are not
 * modeled.
 */
function sumRequests(
  tier: BomTierId,
  resource: HardwareResourceName,
  {platform, bill}: Plan,
  installedTiers: ReadonlySet<BomTierId>
): number {
  const runsOnTier = ({role}: {readonly role: BomComponentRole | null}) =>
    role !== null && findHostingTier(role, installedTiers) === tier;
  if (resource === "objectTB" || resource === "nodes")
    return sum(bill.filter(runsOnTier), (line) => line[resource]?.plan);
  const requests =
    resource === "storageGB"
      ? 0
      : sum(platform?.parts.filter(runsOnTier) ?? [], (component) => component[resource].plan);
  return requests || sum(bill.filter(runsOnTier), ({total}) => total[resource].plan);
}

function createNodeGauge(
  tier: BomTierId,
  resourceId: string,
  used: number,
  isExceeded: boolean,
  planned: Pick<Plan, "scenario">,
  catalog: Catalog
): ResourceUsageAndCapacity {
  const machines = formatMessage(catalog, `machines/${tier}`);
  const resource = formatMessage(catalog, `own-hosts/${resourceId}`);
  const {headroomPercent} = planned.scenario;
  const params = {machines, resource, percent: tier === "platform" && headroomPercent};
  const unit = units[resourceId] ?? resourceId; // A counted resource, such as pods, is its own unit.
  return {
    id: `machines/${tier}`,
    scope: resourceId,
    kind: "machines",
    params,
    unit,
    used,
    capacity: undefined,
    isExceeded
  };
}

/**
 * Measures a plan's resource requests on each node pool (BOM tier), and marks the pools that outgrow `inventory`. It
 * applies to VMs reserved on existing hosts.
 */
export function measureNodeUsagePerBomTier(
  planned: Plan,
  inventory: HardwareInventory,
  catalog: Catalog
): ResourceUsageAndCapacity[] {
  const {countedResources: counted} = inventory;
  if (!counted.length) return [];

  const needed = getHardwareRequiredByPlan(planned, catalog);
  // The inventory has no roles if it consists only of a managed control plane.
  const baseline = inventory.roles.size ? inventory : needed;
  // Roles with no resources belong to a later month.
  const installedRoles = [...baseline.roles.values()].filter((holding) =>
    counted.some((resource) => holding[resource] > 0)
  );
  const tiers = new Set(installedRoles.map(({role}) => getBomTierIdForBomRole(role)));
  const shortTiers = Array.from(isInventoryInsufficient(inventory, needed) ? needed.roles : []).flatMap(
    ([key, holding]) =>
      counted.some((resource) => holding[resource] > (inventory.roles.get(key)?.[resource] ?? 0))
        ? (findHostingTier(holding.role, tiers) ?? [...tiers][0])
        : []
  );

  return Array.from(tiers).flatMap((tier) => {
    if (tier === "hosted-control-planes") return hostedGauges(planned, shortTiers.includes(tier), catalog);

    const total = ({roles}: HardwareInventory, resource: HardwareResourceName) =>
      sum(roles.values(), (holding) => (findHostingTier(holding.role, tiers) === tier ? holding[resource] : 0));
    const sizes = counted
      .filter((resource) => resource !== "nodes" && total(baseline, resource) > 0)
      .map((resource) => ({
        of: resource,
        used: lazy(() => sumRequests(tier, resource, planned, tiers)),
        has: total(inventory, resource)
      }));
    const exceeded = sizes.filter(({of: resource, has}) => total(needed, resource) > has);
    const candidates = exceeded.length ? exceeded : sizes;
    const bottleneck = shortTiers.includes(tier) && greatest(candidates, ({used, has}) => used() / has);
    // Searches read only `isExceeded`.
    return sizes.map((size) =>
      defineLazyProperties(createNodeGauge(tier, size.of, 0, size === bottleneck, planned, catalog), {used: size.used})
    );
  });
}

/**
 * Measures the usage of the nodes that run hosted control planes, including pod and volume counts. The most utilized
 * resource comes first.
 */
function hostedGauges(planned: Plan, isShort: boolean, catalog: Catalog): ResourceUsageAndCapacity[] {
  const contextAt = (id: string) =>
    findManagementClusterContext(id, planned.management, createSizingContext(planned.scenario, catalog));
  const loads = evaluateAsNumbers(() =>
    planned.demand.managementClusters.flatMap((cluster) =>
      computeHostedControlPlaneResourceTotals(cluster, contextAt(cluster.id))
    )
  );
  const total = (key: "used" | "nodes", resource: string) =>
    sum(loads, (load) => (load.resource === resource ? load[key] : 0));
  return sort(new Set(loads.map(({resource}) => resource)), (resource) => -total("nodes", resource)).map(
    (resource, index) =>
      createNodeGauge("hosted-control-planes", resource, total("used", resource), isShort && !index, planned, catalog)
  );
}

/** Measures a fleet's requests on each BOM tier of a fixed design, and marks the resource that each tier lacks. */
export function measureDesignUsage(
  {design, demand}: DesignWithDemand,
  getPlan: () => Plan,
  catalog: Catalog
): ResourceUsageAndCapacity[] {
  const components = lazy(() => listComponentsOnDesign(design, demand));
  const sumUsed = (tier: BomTierId, resource: CpuOrMemoryKey) => {
    const isInTier = ({role}: {readonly role: BomComponentRole | null}) =>
      role !== null && getBomTierIdForBomRole(role) === tier;
    const requests = sum(components().filter(isInTier), (component) => toNumberFromOneSample(component[resource].plan));
    return requests || sum(getPlan().bill.filter(isInTier), ({total}) => total[resource].plan);
  };

  return groups(evaluate(design, demand).pools, ({role}) => getBomTierIdForBomRole(role)).flatMap(([tier, usages]) => {
    const fullest = greatest(usages.filter(isPoolOverloaded), ({utilization}) => utilization);
    if (tier === "hosted-control-planes") return hostedGauges(getPlan(), fullest !== undefined, catalog);

    const lacking = fullest?.resource === "nodes" ? "memoryGiB" : fullest?.resource;
    // Searches read only `isExceeded`.
    return (["vcpu", "memoryGiB"] as const).map((resource) =>
      defineLazyProperties(createNodeGauge(tier, resource, 0, resource === lacking, demand.context, catalog), {
        used: () => sumUsed(tier, resource)
      })
    );
  });
}

/**
 * Measures a plan's usage of each scaling limit. The usable capacity is the limit minus the safety margin (headroom).
 * Limits that a component flag can raise are skipped.
 *
 * @param useCurrentEtcdQuota whether to apply the etcd quota of the running cluster instead of the planned one
 */
export function measureScalingLimitUsage(
  planned: Plan,
  catalog: Catalog,
  useCurrentEtcdQuota = false
): ResourceUsageAndCapacity[] {
  return createLimitGauges(planned.evaluation.untunableLimits, planned, catalog, useCurrentEtcdQuota);
}

/** Measures one scaling limit, with the current etcd quota. The list is empty if the limit does not apply. */
export function measureOneScalingLimit(
  id: string,
  {sized, management, context}: AllSizedManagementClusters
): ResourceUsageAndCapacity[] {
  const {limits, clusters} = evaluateAsNumbers(() => {
    const usages = listDistinctlyLoadedClusters(sized).map(({fleetShare, rows, clusterDemand}) => {
      const usage = evaluateOneLimit(id, rows, clusterDemand);
      return {id: fleetShare.id, region: fleetShare.region, uses: usage ? [usage] : []};
    });
    return {limits: listPeakUsagePerCapacityLimit(usages, context), clusters: management.clusters};
  });
  return createLimitGauges(limits, {management: {clusters}, scenario: context.scenario}, context.catalog, true);
}

function createLimitGauges(
  limits: Plan["limits"],
  {management, scenario}: {readonly management: {readonly clusters: number}; readonly scenario: Scenario},
  catalog: Catalog,
  useCurrentEtcdQuota: boolean
): ResourceUsageAndCapacity[] {
  return limits.map(
    ({
      id,
      label,
      of: subject,
      noun,
      by,
      unit,
      demand: used,
      usable,
      capacity,
      withoutFlags,
      source
    }): ResourceUsageAndCapacity => {
      const quota = useCurrentEtcdQuota && id === "etcd-db" && scenario.ownNodes.etcdQuotaGiB;
      const alarm = quota && withoutFlags && withoutFlags.capacity < usable && withoutFlags.capacity;
      const percent = usable < capacity && Math.round((100 * usable) / capacity);
      const isNamed = subject !== "" && noun.includes(subject); // such as "Machine objects"
      const isCounted = isNamed || !/^[MG]i?B$|^cores$|\/s$/.test(unit);
      const params = {
        thing: isNamed ? noun : lowerFirst(label),
        by,
        capacity: formatQuantity(roundToThreeDigits(capacity), isCounted ? "" : unit),
        percent,
        quota,
        several: management.clusters > 1,
        isUntested: isNamed && catalog.largestRuns.some((run) => run.source === source && run.kind === "measured")
      };
      const use = {unit: isCounted ? "" : unit, used, capacity: alarm || usable, isExceeded: used > (alarm || usable)};
      return {id, scope: "", kind: alarm ? "quota" : "limit", params, ...use};
    }
  );
}

/** Measures a plan against the provider quotas that the user entered. Default quotas are too uncertain to count. */
export function measureProviderQuotaUsage(planned: Plan): ResourceUsageAndCapacity[] {
  if (!Object.keys(planned.scenario.quota).length) return [];
  return planned.quotas.flatMap(({id, noun, places}) =>
    places.flatMap(({id: scope, demand: used, capacity, isEntered}): ResourceUsageAndCapacity[] => {
      const params = {noun, region: places.length > 1 && scope};
      return isEntered
        ? [{id, scope, kind: "account", params, unit: "", used, capacity, isExceeded: used > capacity}]
        : [];
    })
  );
}

/**
 * Measures how many workload clusters the largest management cluster manages. This is tracked like a resource, because
 * a high count can require another management cluster even if no scaling limit is reached.
 */
export function measureMaxClustersPerManagementCluster(planned: Plan, isExceeded: boolean): ResourceUsageAndCapacity {
  const used = findLargestManagementClusterDemand(planned)?.clusters ?? 0;
  const params = {several: planned.management.clusters > 1};
  return {id: "size", scope: "", kind: "size", params, unit: "clusters", used, capacity: undefined, isExceeded};
}
