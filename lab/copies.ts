// Grows a fleet quickly by copying a real workload cluster's objects directly in etcd.

import {once} from "node:events";
import {get} from "node:https";
import {json} from "node:stream/consumers";
import {parse} from "yaml";
import {z} from "zod";
import type {LabManagementCluster} from "./cluster-api.js";
import type {EtcdKeyValue} from "./etcd.js";
import {forEachConcurrently, waitUntil} from "./processes.js";
import {formatLabClusterName} from "./workload-clusters.js";

type EtcdEntry = Pick<EtcdKeyValue, "key" | "value">;

/** The template cluster is the one that gets copied. This holds its etcd entries and access to its API server. */
export interface TemplateCluster {
  readonly pairs: readonly EtcdEntry[];
  readonly port: number;
  readonly certificates: Readonly<Record<"ca" | "cert" | "key", Buffer>>;
}

const TEMPLATE_NAME = formatLabClusterName(0);
const base64Schema = z.string().transform((text) => Buffer.from(text, "base64"));
const kubeconfigSchema = z.object({
  clusters: z.tuple([z.object({cluster: z.object({server: z.string(), "certificate-authority-data": base64Schema})})]),
  users: z.tuple([
    z.object({user: z.object({"client-certificate-data": base64Schema, "client-key-data": base64Schema})})
  ])
});

/** Reads the first workload cluster's etcd entries, except events, and the credentials for its API server. */
export async function readTemplateCluster({
  kubernetes: {etcd, apiServer}
}: LabManagementCluster): Promise<TemplateCluster> {
  const pairs: EtcdEntry[] = [];
  for await (const pair of etcd.client.pairs("/registry/")) {
    if (pair.key.split("/").includes(TEMPLATE_NAME) && !pair.key.startsWith("/registry/events/")) pairs.push(pair);
  }

  const secret = await apiServer.api.get(`/api/v1/namespaces/${TEMPLATE_NAME}/secrets/${TEMPLATE_NAME}-kubeconfig`);
  const {data} = z.object({data: z.object({value: base64Schema})}).parse(secret);
  const {clusters, users} = kubeconfigSchema.parse(parse(data.value.toString()));
  const [{cluster}] = clusters;
  const [{user}] = users;
  const ca = cluster["certificate-authority-data"];
  const certificates = {ca, cert: user["client-certificate-data"], key: user["client-key-data"]};
  return {pairs, port: Number(new URL(cluster.server).port), certificates};
}

const UID = /[0-9a-f]{8}(?=(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/g;

/** Rewrites an etcd entry for another cluster. The name, UIDs and port keep their lengths, which protobuf encodes. */
export function copyEntryForCluster(
  {key, value}: EtcdEntry,
  number: number,
  port: {readonly from: number; readonly to: number}
): EtcdEntry {
  const text = value
    .toString("latin1")
    .replaceAll(TEMPLATE_NAME, formatLabClusterName(number))
    .replace(UID, number.toString(16).padStart(8, "0"))
    .replace(new RegExp(`(?<=127\\.0\\.0\\.1:|"port":)${port.from}(?!\\d)`, "g"), String(port.to));
  return {key: key.replaceAll(TEMPLATE_NAME, formatLabClusterName(number)), value: Buffer.from(text, "latin1")};
}

const CONCURRENCY = 4;
const POLL_MS = 2_000;

/**
 * Adds copies of the template cluster. The API server is stopped meanwhile, so no object appears without its owner.
 * The three managers are left stopped, because they would replace machines that the provider has not yet restored.
 *
 * @param apiFlags Extra flags for the restarted API server.
 */
export async function addClusterCopies(
  laboratory: LabManagementCluster,
  original: TemplateCluster,
  {from, to, machinesEach}: {readonly from: number; readonly to: number; readonly machinesEach: number},
  apiFlags: readonly string[]
): Promise<void> {
  const {kubernetes, clusterApi, workspace, firstWorkloadPort} = laboratory;
  const numbers = Array.from({length: to - from}, (_, index) => from + index);
  await Promise.all([clusterApi.core.stop(), clusterApi.kcp.stop(), clusterApi.cabpk.stop()]);
  await kubernetes.apiServer.stop();

  await forEachConcurrently(numbers, CONCURRENCY, async (number) => {
    for (const pair of original.pairs) {
      const {key, value} = copyEntryForCluster(pair, number, {from: original.port, to: firstWorkloadPort + number});
      await kubernetes.etcd.client.put(key, value);
    }
  });

  await kubernetes.apiServer.start(apiFlags);
  for (const number of numbers) {
    const isRestored = async () =>
      (await countNodes(firstWorkloadPort + number, original, workspace.signal)) >= machinesEach;
    await waitUntil(isRestored, workspace.signal, POLL_MS);
  }
}

/** Counts the nodes of the workload cluster on a port. Returns 0 if its API server does not respond yet. */
async function countNodes(port: number, {certificates}: TemplateCluster, signal: AbortSignal): Promise<number> {
  try {
    const request = get({host: "127.0.0.1", port, path: "/api/v1/nodes", agent: false, signal, ...certificates});
    const [response] = await once(request, "response");
    return z.object({items: z.array(z.unknown())}).parse(await json(response)).items.length;
  } catch {
    return 0;
  }
}
