// Checks that sizing and evaluation use the same margins: an automatic pool is the smallest that passes, unless a named
// minimum holds it up.

import * as fc from "fast-check";
import {expect, test} from "vitest";
import {createExactLowPlanHigh} from "../../src/lib/common/engine/estimates.js";
import {ANY_VM_SIZE} from "../../src/lib/inputs/scenario/vm-sizes.js";
import {getNodeOrInstanceCount} from "../../src/lib/model/base/bill.js";
import type {Design} from "../../src/lib/model/design/design.js";
import {evaluateFleet} from "../../src/lib/model/fleet/resolve-design.js";
import {tries} from "../support/tries.js";
import {type Fleet, getCatalog, planFleet, realisticFleet} from "./fleets.js";

type Pool = Design["globalTier"][number] | Design["subfleets"][number]["clusters"][number]["pools"][number];
type Quantity = "nodes" | "vcpu" | "memoryGiB";

/** Returns the named minimums of a pool, for the quantities that its load decides. They are listed in sizing-rules.md. */
function getMinimums(pool: Pool, platform: string): Partial<Record<Quantity, number>> {
  const {role, memoryGiB, component} = pool;
  // The smallest node, and OpenShift's 8 vCPU for an API server that outgrows 16 GiB.
  if (role === "control-plane") return {vcpu: memoryGiB.plan > 16 ? 8 : 4, memoryGiB: 16};
  // etcd's example machine. Its memory follows the quota.
  if (role === "etcd") return {vcpu: 4};
  // The vendor's worker count, three ingesters or etcd members, or two nodes for N+1.
  if (role === "platform") return {nodes: {nkp: 4, palette: 3}[platform] ?? 2};
  if (role === "controllers") return pool.nodes.plan > 2 ? {nodes: 2} : {vcpu: 4, memoryGiB: 16};
  if (role === "hosted-control-planes") return {nodes: 3};
  if (role === "observability") return {nodes: component.includes("Receive") ? 3 : 2};
  return "instances" in pool ? {nodes: 2} : {};
}

const seenRoles = new Set<string>();

/** Lists the pools that still pass with one node, vCPU or GiB less. */
function findOversizedPools(fleet: Fleet): string[] {
  const {design, scenario, platform} = planFleet(fleet);
  const copy: Design = JSON.parse(JSON.stringify(design));
  const [cluster] = copy.subfleets[0]?.clusters ?? [];

  return [...(cluster?.pools ?? []), ...copy.globalTier].flatMap((pool) =>
    Object.entries(getMinimums(pool, platform?.id ?? "")).flatMap(([key, minimum]) => {
      const size = key === "nodes" ? getNodeOrInstanceCount(pool).plan : pool[key as Quantity].plan;
      if (size <= minimum) return [];
      seenRoles.add(pool.role);

      const smaller = createExactLowPlanHigh(size - 1);
      const changes =
        key === "nodes" && "instances" in pool ? {instances: size - 1, instanceRange: smaller} : {[key]: smaller};
      const replace = <T extends Pool>(other: T): T =>
        other === pool ? {...other, ...changes, provisioned: undefined} : other;
      const reduced: Design = {
        ...copy,
        subfleets: copy.subfleets.map((subfleet) => ({
          ...subfleet,
          clusters: subfleet.clusters.map((other) => ({...other, pools: other.pools.map(replace)}))
        })),
        globalTier: copy.globalTier.map(replace)
      };
      const {pools} = evaluateFleet(reduced, scenario, getCatalog(scenario)).violations;
      return pools.some(({role, resource}) => role === pool.role && resource !== "storageGB")
        ? []
        : `${pool.role} passes with less than ${size} ${key}`;
    })
  );
}

const examples: Fleet[] = [
  {clusters: 400, machinesPerCluster: 20, provider: "nutanix"},
  {clusters: 2_000, machinesPerCluster: 25, centraliseMetrics: true, fleetController: true},
  {clusters: 9_000, machinesPerCluster: 30, centraliseMetrics: true, concurrentQueries: 100},
  {clusters: 1_500, machinesPerCluster: 10, controllerNodes: "own", observabilityNodes: "own", etcdNodes: "own"}
];

test("an automatic pool is the smallest that passes evaluation, apart from named minimums", async () => {
  // VMs of any size are not rounded up to a catalog. On existing hosts, a small fleet would get room to grow.
  const onAnySize = {
    provider: "vsphere",
    hosts: "new",
    vmSizes: [ANY_VM_SIZE],
    regions: [{name: "a", share: 1}],
    regionLocations: []
  } as const;
  const property = fc.property(realisticFleet, (fleet) => {
    expect(findOversizedPools({...fleet, ...onAnySize})).toEqual([]);
  });
  await fc.assert(property, {numRuns: tries(400, 150), examples: examples.map((fleet): [Fleet] => [fleet])});
  // The fleet controller and dedicated etcd stay at their minimums in every realistic fleet.
  expect([...seenRoles].sort().join(" ")).toBe(
    "control-plane controllers hosted-control-planes object-store observability platform thanos-compactor thanos-query thanos-store"
  );
});
