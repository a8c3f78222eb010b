// Runs the real kube-scheduler against nodes and pods that exist only as objects on an API server.

import {setTimeout as sleep} from "node:timers/promises";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {KubernetesApiClient} from "../../lab/kubernetes.js";
import {type LabWorkspace, startServer} from "../../lab/processes.js";
import {startControlPlane} from "./control-plane.js";
import type {GeneratedPod} from "./generated-pods.js";

export interface SimulatedNode {
  readonly name: string;
  readonly pool: string;
  readonly zone: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly object[] | undefined;
  readonly allocatable: {readonly cpu: string; readonly memory: string};
}

/** A pod with its node, or with the scheduler's reason for leaving it pending. */
export interface Placement {
  readonly pod: GeneratedPod;
  readonly node: SimulatedNode | undefined;
  readonly reason: string | undefined;
}

export interface Scheduler {
  /** Replaces all nodes and pods, and returns where each pod runs. */
  readonly place: (nodes: readonly SimulatedNode[], pods: readonly GeneratedPod[]) => Promise<Placement[]>;
  /** Deletes some nodes, recreates their pods as a controller would, and returns where each pod then runs. */
  readonly removeNodes: (nodes: readonly SimulatedNode[]) => Promise<Placement[]>;
}

interface PodObject {
  readonly metadata: {readonly name: string};
  readonly spec: {readonly nodeName?: string};
  readonly status: {
    readonly nominatedNodeName?: string;
    readonly conditions?: readonly {readonly reason?: string; readonly message?: string}[];
  };
}

const formatPodsPath = (namespace: string) => `/api/v1/namespaces/${namespace}/pods`;
const NODES = "/api/v1/nodes";
const POLL_MS = 200;
/** The scheduler learns of nodes and pods through separate watches, so it gets this long to catch up. */
const WATCH_MS = 1_000;
const TIMEOUT_SECONDS = 60;

const findReason = ({status}: PodObject) => status.conditions?.find(({reason}) => reason === "Unschedulable")?.message;

export async function startScheduler(workspace: LabWorkspace): Promise<Scheduler> {
  // No controller creates service accounts here, and no kubelet reports that a node is ready.
  const server = await startControlPlane(workspace, [
    "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition"
  ]);
  const flags = [`--kubeconfig=${server.kubeconfig("admin")}`, "--secure-port=0", "--leader-elect=false"];
  await startServer(workspace, await buildGoProgram("kube-scheduler"), flags, async () => true);

  const {api} = server;
  let current: {nodes: readonly SimulatedNode[]; pods: readonly GeneratedPod[]} = {nodes: [], pods: []};
  const listNamespaces = () => new Set(current.pods.map(({namespace}) => namespace));
  const deletePods = (query = "") =>
    Promise.all([...listNamespaces()].map((namespace) => send(api, "DELETE", formatPodsPath(namespace) + query)));
  return {
    async place(nodes, pods) {
      await deletePods();
      await send(api, "DELETE", NODES);
      current = {nodes, pods};
      for (const name of listNamespaces()) await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name}});
      for (const node of nodes) await send(api, "POST", NODES, toNodeObject(node));
      return schedule(api, nodes, pods);
    },
    async removeNodes(nodes) {
      for (const {name} of nodes) {
        await send(api, "DELETE", `${NODES}/${name}`);
        await deletePods(`?fieldSelector=spec.nodeName=${name}`);
      }
      return schedule(api, current.nodes, current.pods);
    }
  };
}

async function send(api: KubernetesApiClient, method: string, path: string, body?: object): Promise<void> {
  const response = await api.call(path, {method, body});
  if (response.status >= 300) throw new Error(`${method} ${path}: ${response.body}`);
}

function toNodeObject({name, zone, labels, taints, allocatable}: SimulatedNode): object {
  const topology = {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": `zone-${zone}`};
  const resources = {...allocatable, pods: "110"};
  return {
    metadata: {name, labels: {...labels, ...topology}},
    spec: {taints},
    status: {capacity: resources, allocatable: resources}
  };
}

/** Creates the missing pods, including preempted ones, until the scheduler has bound or rejected every pod. */
async function schedule(
  api: KubernetesApiClient,
  nodes: readonly SimulatedNode[],
  pods: readonly GeneratedPod[]
): Promise<Placement[]> {
  const deadline = performance.now() + 1_000 * TIMEOUT_SECONDS;
  let wasSettled = false;
  await sleep(WATCH_MS);
  for (;;) {
    const {items} = (await api.get("/api/v1/pods")) as {items: PodObject[]};
    const placements: Placement[] = [];
    const undecided: string[] = [];
    for (const pod of pods) {
      const {name, namespace, labels, spec} = pod;
      const object = items.find(({metadata}) => metadata.name === name);
      if (!object) {
        await send(api, "POST", formatPodsPath(namespace), {
          metadata: {name, labels},
          spec: {...spec, terminationGracePeriodSeconds: 0}
        });
        continue;
      }
      const node = nodes.find((candidate) => candidate.name === object.spec.nodeName);
      const reason = object.status.nominatedNodeName ? undefined : findReason(object);
      if (node || reason) placements.push({pod, node, reason});
      else undecided.push(`${name}: ${JSON.stringify(object.status)}`);
    }

    // A rejection counts only if it lasts, because the scheduler retries when the cluster changes.
    const isSettled = placements.length === pods.length;
    if (isSettled && (wasSettled || placements.every(({node}) => node))) return placements;
    if (performance.now() > deadline)
      throw new Error([`the scheduler has not settled after ${TIMEOUT_SECONDS} s`, ...undecided].join("\n"));

    wasSettled = isSettled;
    await sleep(isSettled ? 2 * WATCH_MS : POLL_MS);
  }
}
