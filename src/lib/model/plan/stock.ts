// Describes the opening stock of a forecast: the hardware that the user has, approved or chose.

import {isSameData} from "../../common/engine/memoize-by-value.js";
import {getOwnedHardware} from "../../inputs/scenario/approval.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {findChosenServerCount} from "../../inputs/scenario/server-spec.js";
import {getNodeOrInstanceCount} from "../base/bill.js";
import {countOwnedServers} from "../cost/owned-servers.js";
import {type Design, getNodeSize, isOwnedPool, listClusters, type NodePool} from "../design/design.js";
import {findServerModel, type RegionHosts} from "../design/hosts.js";
import {keepsGuideHardware} from "../evaluation/guide-tier.js";
import type {HostUtilization} from "../evaluation/host-usage.js";
import {hasOwnedPools, listOwnedHosts, planInstalledNodes} from "./existing-design.js";
import {listShortages, type Stock} from "./periods.js";
import type {Plan} from "./values.js";

type Check = (planned: Plan) => boolean;

/** Returns the opening stock of today's plan. */
export function findStock(current: Plan): Stock {
  const installed = findInstalled(current);
  const hosts = listOwnedHosts(current);

  // If anything that the user has is already short, the first order is due now and covers a whole period.
  const owned = [
    ...(installed ? checkInstalled(installed, current) : []),
    ...(hosts.length ? [checkHosts(hosts)] : [])
  ];
  const isShort = !owned.every((check) => check(current));
  const choices = checkChoices(current);
  const checks = [...(isShort ? [] : owned), ...choices, ...(installed ? [] : checkGuide(current))];

  return {
    hosts,
    isShort,
    isBuilt: installed !== undefined,
    coversApproved: choices[0] ?? (hosts.length && !hasOwnedPools(current) ? checkHosts(hosts) : undefined),
    ...(checks.length > 0 && {covers: (planned) => checks.every((check) => check(planned))})
  };
}

/** Returns the plan of the running or approved nodes that today's plan builds on, or `undefined` if there are none. */
export function findInstalled(current: Plan): Plan | undefined {
  return hasOwnedPools(current) || getOwnedHardware(current.scenario)?.clusters.length
    ? planInstalledNodes(current)
    : undefined;
}

/** Returns whether a plan's hardware is servers or listed hosts, on which VMs can be added without an order. */
export function runsOnKnownHosts({design, cost}: Plan): boolean {
  return design.hosts.some(({kind}) => kind !== "reserved") && !cost?.fits.length;
}

/**
 * Returns whether automatic pools can grow within what the user has. That holds next to existing nodes, and within a
 * reservation that does not say which pools it is for, such as one that was approved before 0.6.0.
 */
export function hasFlexiblePools(current: Plan): boolean {
  const {scenario} = current;
  const recordsPools = Boolean(getOwnedHardware(scenario)?.clusters.length);
  const isUnassigned = !recordsPools || (scenario.approved !== null && scenario.approved.periodsFrom === undefined);
  return runsOnKnownHosts(current) || (isUnassigned && (hasOwnedPools(current) || listOwnedHosts(current).length > 0));
}

const listPools = (design: Design) => [
  ...listClusters(design).flatMap(({pools}) => pools),
  ...design.globalTier.filter(({objectTB}) => !objectTB)
];

/** Lists the pools that run on premises. */
function listHostedPools(design: Design): NodePool[] {
  return design.hosted.flatMap(({region, vms}) => [
    ...listClusters(design).flatMap((cluster) => (cluster.region === region ? cluster.pools : [])),
    ...design.globalTier.filter((line) => !line.objectTB && vms.some(({id}) => id === line.id))
  ]);
}

/** Lists the count and size of the nodes in a design's pools, for comparison with another design. */
export function listNodes(design: Design, isListed: (pool: NodePool) => boolean = () => true): string[] {
  return listPools(design)
    .filter(isListed)
    .map((pool) =>
      [pool.role, getNodeOrInstanceCount(pool).plan, getNodeSize(pool, "vcpu"), getNodeSize(pool, "memoryGiB")].join()
    )
    .sort();
}

/**
 * Lists the distinct sizes of a design's pools, in the dimensions that the user chose. Each comes with its choice, so that
 * a pool that has grown does not pass for another region's.
 */
export function listChoices(design: Design): string[] {
  const sizes = listPools(design).flatMap((pool) => {
    if (!pool.choice || isOwnedPool(pool)) return [];
    const {count, size, diskGB} = pool.choice;
    return [
      pool.role,
      count && [count, getNodeOrInstanceCount(pool).plan],
      size && [size.vcpu, size.memoryGiB, pool.vcpu.plan, pool.memoryGiB.plan],
      diskGB && [diskGB, pool.storageGB.plan]
    ].join();
  });
  return [...new Set(sizes)];
}

function checkInstalled(installed: Plan, current: Plan): Check[] {
  // A first order can include services that today's fleet does not run yet, such as the guide's Thanos.
  const running = new Set(installed.design.globalTier.map(({role}) => role));
  const idle = getOwnedHardware(current.scenario)?.globalTier.filter(({role}) => !running.has(role)) ?? [];
  const isFlexible = hasFlexiblePools(current);
  const isStock = (pool: NodePool) => (isFlexible ? isOwnedPool(pool) : !idle.some(({role}) => role === pool.role));
  // A bare-metal node can grow within its server, so only its count is fixed.
  const listStock = (design: Design) => {
    const onServers = !isFlexible && usesBareMetalNodes(current.scenario) ? listHostedPools(design) : [];
    const growing = onServers.filter((pool) => isStock(pool) && !pool.choice?.size);
    return [
      listNodes(design, (pool) => isStock(pool) && !growing.includes(pool)),
      growing.map((pool) => [pool.role, getNodeOrInstanceCount(pool).plan].join()).sort()
    ];
  };
  const nodes = listStock(installed.design);
  return [
    ({management}) => management.clusters <= installed.management.clusters,
    ({design, constraints}) => constraints.downsizes || isSameData(listStock(design), nodes)
  ];
}

/** Object storage and reserved disk space are enlarged in place, so they do not move the calendar. */
export const isElastic = ({resource}: HostUtilization, hosts: readonly RegionHosts[]): boolean =>
  resource === "objectTB" || (resource === "storageGB" && hosts[0]?.kind === "reserved");

function checkHosts(hosts: readonly RegionHosts[]): Check {
  return (planned) =>
    findServerModel(planned.design.hosts) === findServerModel(hosts) &&
    listShortages(planned, hosts).every((usage) => isElastic(usage, hosts));
}

/** The first order is what the user chose, even if that does not last a whole period. */
function checkChoices({design, scenario}: Plan): Check[] {
  const listChosen = (other: Design) => [
    ...listChoices(other),
    ...other.hosts.flatMap((hosts) => {
      if (hosts.kind !== "servers" || !design.hosts.some((own) => own.kind === "servers" && own.isChosen)) return [];
      // An approval can include an order beyond the chosen count.
      const count = Math.max(hosts.count, countOwnedServers(hosts.region, hosts.model, scenario));
      return findChosenServerCount(scenario.serverCount, hosts.region) ? `${count} ${hosts.model}` : hosts.model;
    })
  ];
  const chosen = listChosen(design);
  return chosen.length ? [(planned) => listChosen(planned.design).every((choice) => chosen.includes(choice))] : [];
}

/** The guide's tiers already leave room, so its hardware lasts until the load outgrows it or the fleet leaves the tier. */
function checkGuide({scenario, design, tier}: Plan): Check[] {
  if (!keepsGuideHardware(scenario)) return [];
  const nodes = listNodes(design);
  return [
    (planned) =>
      planned.tier.id === tier.id && (planned.constraints.downsizes || isSameData(listNodes(planned.design), nodes))
  ];
}
