// Checks that the generated pods fit on the BOM's nodes, as judged by the real kube-scheduler.

import {greatest, groups, range, sum} from "d3-array";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {parse} from "yaml";
import {openWorkspace} from "../../lab/processes.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {scaleTierPresets} from "../../src/lib/inputs/scenario/scale-tiers.js";
import {
  type ConfigAndAlertGenerationInputs,
  listManagementClusterLocations
} from "../../src/operations/config/context.js";
import {isWorkerPool, listNodePools} from "../../src/operations/config/node-pools.js";
import {generateDataStoreValues} from "../../src/operations/config/platform/kamaji.js";
import {pricedContextFor} from "../support/priced-context.js";
import {listGeneratedPods} from "./generated-pods.js";
import {type Placement, type Scheduler, type SimulatedNode, startScheduler} from "./scheduler.js";

const workspace = openWorkspace(20);
let scheduler: Scheduler;

beforeAll(async () => {
  scheduler = await startScheduler(workspace);
});
afterAll(() => workspace.close());

/** Lists the workers of the first management cluster, less the kubelet's reservation and the DaemonSets' requests. */
function listWorkers(context: ConfigAndAlertGenerationInputs): SimulatedNode[] {
  const {plan, catalog} = context;
  expect(plan.selectedClusterId).toBe(listManagementClusterLocations(plan)[0]?.id);
  const ids = catalog.platforms.find(({id}) => id === plan.scenario.platform)?.components;
  const onEveryNode = catalog.components.filter(({id, per}) => per === "node" && ids?.includes(id));
  expect(onEveryNode.length).toBeGreaterThan(0);

  return listNodePools(context)
    .filter(isWorkerPool)
    .flatMap(({role, count, nodesPerZone = [count], vcpu, memoryGiB, labels, taints}) => {
      const allocatable = {
        cpu: `${Math.round(1_000 * (vcpu - sum(onEveryNode, (row) => row.cores)))}m`,
        memory: `${Math.floor(1_024 * (memoryGiB - sum(onEveryNode, (row) => row.memoryGiB)))}Mi`
      };
      return nodesPerZone.flatMap((nodes, zone) =>
        range(nodes).map((index) => ({name: `${role}-${zone}-${index}`, pool: role, zone, labels, taints, allocatable}))
      );
    });
}

async function deploy(input: ScenarioInput) {
  const context = pricedContextFor({provider: "aws", platform: "argo-cd", ...input});
  const nodes = listWorkers(context);
  return {plan: context.plan, nodes, placements: await scheduler.place(nodes, listGeneratedPods(context))};
}

const listPending = (placements: readonly Placement[]) =>
  placements.flatMap(({pod, node, reason}) => (node ? [] : `${pod.name}: ${reason}`));

/** Returns the node with the most pods in each pool. */
const findBusiestNodes = (nodes: readonly SimulatedNode[], placements: readonly Placement[]) =>
  groups(nodes, ({pool}) => pool).flatMap(
    ([, members]) => greatest(members, (member) => placements.filter(({node}) => node === member).length) ?? []
  );

/** The plan gives these workloads a spare replica instead of a spare node. A compactor can wait for a new node. */
const STAYS_ON_ITS_NODE = /^(prometheus|thanos-(ingester(-(zone|group)-\d)?|store|compact|query))-\d/;

/** Lists the pending pods that the plan has room for after a failure. In a two-node pool, a standby controller waits. */
const listStranded = (placements: readonly Placement[]) =>
  listPending(placements).filter(
    (pod) => !STAYS_ON_ITS_NODE.test(pod) && !/-controller-manager-.*anti-affinity/.test(pod)
  );

/** Returns the pool that the plan sizes for a workload, or `undefined` if it can run on any untainted worker. */
function findPlannedPool(workload: string, nodes: readonly SimulatedNode[]): string | undefined {
  const patterns = {
    "thanos-query": /^thanos-query/,
    "thanos-store": /^thanos-store/,
    "thanos-compactor": /^thanos-compact/,
    observability: /^(prometheus|kube-state-metrics|thanos-(ingester|router|site-query|mixin-query|ruler))/,
    controllers: /^(?!capa-).*-controller-manager$/ // CAPA keeps its own node affinity
  };
  const [pool] = Object.entries(patterns).find(([, pattern]) => pattern.test(workload)) ?? [];
  return nodes.some((node) => node.pool === pool) ? pool : undefined;
}

const presets = Object.fromEntries(scaleTierPresets.map(({label, input}) => [label, input]));

const PLANS: Readonly<Record<string, ScenarioInput>> = {
  ...presets,
  "XL on vSphere with Flux": {...presets.XL, provider: "vsphere", platform: "flux"},
  "the smallest Thanos nodes, on Hetzner": {clusters: 8, provider: "hetzner", centraliseMetrics: true},
  "the smallest Thanos nodes, on Oracle Cloud": {clusters: 8, provider: "oci", centraliseMetrics: true},
  "shared workers on Google Cloud": {clusters: 100, provider: "gcp", platform: "flux"},
  "two full workers": {clusters: 300, provider: "vsphere", platform: "cluster-api", vmSizes: ["any"]},
  "an edited BOM": {...presets.Medium, pools: ["platform=4:m6i.2xlarge", "observability=3"]}
};

describe("kube-scheduler", () => {
  test.each(Object.entries(PLANS))("places the pods of %s, also with a node down in each pool", async (_, input) => {
    const {nodes, placements} = await deploy(input);
    expect(placements.length).toBeGreaterThan(10);
    expect.soft(listPending(placements)).toEqual([]);

    const misplaced = placements.filter(({pod, node}) => {
      const planned = findPlannedPool(pod.workload, nodes);
      return planned ? node?.pool !== planned : /^(thanos|observability)/.test(node?.pool ?? "");
    });
    expect.soft(misplaced.map(({pod, node}) => `${pod.name} on ${node?.name}`)).toEqual([]);

    const prometheus = placements.filter(({pod}) => pod.workload === "prometheus").map(({node}) => node);
    const isZoned = nodes.some(({zone}) => zone > 0);
    expect.soft(new Set(prometheus.map((node) => (isZoned ? node?.zone : node?.name))).size).toBe(2);

    const after = await scheduler.removeNodes(findBusiestNodes(nodes, placements));
    expect.soft(listStranded(after)).toEqual([]);
    const stopped = groups(after, ({pod}) => pod.workload).filter(([, pods]) => pods.every(({node}) => !node));
    expect.soft(stopped.map(([workload]) => workload).filter((name) => name !== "thanos-compact")).toEqual([]);
  });

  test("places the pods without a zone, if the plan must survive its loss", async () => {
    const {nodes} = await deploy({...presets.Large, survive: "zone"});
    const after = await scheduler.removeNodes(nodes.filter(({zone}) => zone === 0));
    expect(listStranded(after)).toEqual([]);
  });

  test("gives each StatefulSet of ingesters its own zone, and every zone an nginx pod and a router", async () => {
    const {placements} = await deploy({...presets.XL, survive: "zone"});
    expect(listPending(placements)).toEqual([]);

    const listZones = (workload: string) =>
      [...new Set(placements.filter(({pod}) => pod.workload === workload).map(({node}) => node?.zone))].sort();
    expect([1, 2, 3].flatMap((zone) => listZones(`thanos-ingester-zone-${zone}`)).sort()).toEqual([0, 1, 2]);
    expect(listZones("remote-write")).toEqual([0, 1, 2]);
    expect(listZones("thanos-router")).toEqual([0, 1, 2]);
  });

  test("keeps each StatefulSet of ingesters in its host group, one ingester per node", async () => {
    const context = pricedContextFor({...presets.XL, provider: "vsphere", platform: "flux"});
    const nodes = groups(listWorkers(context), ({pool}) => pool).flatMap(([, members]) =>
      members.map((node, index) => ({
        ...node,
        labels: {...node.labels, "headroom/host-group": `group-${(index % 3) + 1}`}
      }))
    );
    const placements = await scheduler.place(nodes, listGeneratedPods(context));
    expect(listPending(placements)).toEqual([]);

    const ingesters = placements.filter(({pod}) => pod.workload.startsWith("thanos-ingester"));
    expect(ingesters.length).toBeGreaterThan(3);
    expect(new Set(ingesters.map(({node}) => node)).size).toBe(ingesters.length);
    for (const {pod, node} of ingesters)
      expect(pod.workload).toBe(`thanos-ingester-${node?.labels["headroom/host-group"]}`);
  });

  test("puts the members of each Kamaji DataStore on three hosting nodes, and never two on one node", async () => {
    const context = pricedContextFor({
      clusters: 250,
      provider: "vsphere",
      platform: "flux",
      hostedControlPlanes: "kamaji"
    });
    const values = parse(generateDataStoreValues(context)[0]?.text ?? "");
    const members = ["first", "second"].flatMap((release) =>
      range(3).map((index) => ({
        workload: release,
        name: `${release}-${index}`,
        namespace: "default",
        // These are the labels of kamaji-etcd 0.17.0.
        labels: {"app.kubernetes.io/name": "kamaji-etcd", "app.kubernetes.io/instance": release},
        spec: {...values, containers: [{name: "etcd", image: "etcd"}]}
      }))
    );
    const workers = listWorkers(context);
    const hosting = workers.filter(({pool}) => pool === "hosted-control-planes").slice(0, 3);

    const placements = await scheduler.place([...hosting, ...workers.filter(({pool}) => pool === "platform")], members);
    for (const [, placed] of groups(placements, ({pod}) => pod.workload))
      expect(new Set(placed.map(({node}) => node))).toEqual(new Set(hosting));
    expect(listPending(await scheduler.place(hosting.slice(1), members))).toHaveLength(2);
  });

  test("leaves a pod pending if the plan says that it fits on no node", async () => {
    const {plan, placements} = await deploy({
      provider: "vsphere",
      clusters: 1_500,
      managementClusters: 1,
      pools: ["platform=24:4x8"],
      observabilityNodes: "shared",
      controllerNodes: "shared"
    });
    expect(plan.evaluation.violations.pools.find(({oversizedPod}) => oversizedPod)).toMatchObject({role: "platform"});
    expect(listPending(placements)).toContainEqual(
      expect.stringMatching(/^capi-controller-manager-.*Insufficient memory/)
    );
  });

  test("agrees with the plan about how many workers are too few", async () => {
    const outcomes = new Set<string>();
    for (const count of [3, 4, 5, 6]) {
      const input: ScenarioInput = {clusters: 200, observabilityNodes: "own", controllerNodes: "shared"};
      const {plan, nodes, placements} = await deploy({...input, pools: [`platform=${count}:4x16`]});
      const after = await scheduler.removeNodes(findBusiestNodes(nodes, placements));
      const pending = listStranded(after);
      const load = plan.nodeLoads.find(({role}) => role === "platform");
      const isOverCapacity = Number(load?.vcpu.plan) > 4 || Number(load?.memoryGiB.plan) > 16;
      const hasHeadroom = !plan.evaluation.violations.pools.length;
      // Between the two, the pool has lost its headroom, but may still hold its pods.
      if (isOverCapacity) expect(pending, `${count} workers`).not.toEqual([]);
      if (hasHeadroom) expect(pending, `${count} workers`).toEqual([]);
      outcomes.add(`${isOverCapacity} ${hasHeadroom}`);
    }
    expect([...outcomes]).toEqual(expect.arrayContaining(["true false", "false true"]));
  });
});
