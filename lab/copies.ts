// Copies a real workload cluster straight in etcd, and has the managers take the copies over: for capi-load.ts.

import {once} from "node:events";
import {get} from "node:https";
import {json} from "node:stream/consumers";
import {parse} from "yaml";
import {z} from "zod";
import type {Laboratory} from "./cluster-api.js";
import type {EtcdPair} from "./etcd.js";
import {inParallel, waitUntil} from "./processes.js";
import {clusterName} from "./workload-clusters.js";

type Stored = Pick<EtcdPair, "key" | "value">;

/** The first cluster: all that is stored of it, and how its own API server is reached. */
export interface Original {
  readonly pairs: readonly Stored[];
  readonly port: number;
  readonly certificates: Readonly<Record<"ca" | "cert" | "key", Buffer>>;
}

const NAME = clusterName(0);
const bytes = z.string().transform((text) => Buffer.from(text, "base64"));
const kubeconfig = z.object({
  clusters: z.tuple([z.object({cluster: z.object({server: z.string(), "certificate-authority-data": bytes})})]),
  users: z.tuple([z.object({user: z.object({"client-certificate-data": bytes, "client-key-data": bytes})})])
});

export async function readOriginal({kubernetes: {etcd, apiServer}}: Laboratory): Promise<Original> {
  const pairs: Stored[] = [];
  for await (const pair of etcd.client.pairs("/registry/")) {
    if (pair.key.split("/").includes(NAME) && !pair.key.startsWith("/registry/events/")) pairs.push(pair);
  }
  const secret = await apiServer.api.get(`/api/v1/namespaces/${NAME}/secrets/${NAME}-kubeconfig`);
  const {data} = z.object({data: z.object({value: bytes})}).parse(secret);
  const {clusters, users} = kubeconfig.parse(parse(data.value.toString()));
  const [[{cluster}], [{user}]] = [clusters, users];
  const ca = cluster["certificate-authority-data"];
  const certificates = {ca, cert: user["client-certificate-data"], key: user["client-key-data"]};
  return {pairs, port: Number(new URL(cluster.server).port), certificates};
}

const UID = /[0-9a-f]{8}(?=(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/g;

/** An object of the cluster with a number. Name, ids and port keep their lengths, which protobuf has written before them. */
export function copyOf(
  {key, value}: Stored,
  number: number,
  port: {readonly from: number; readonly to: number}
): Stored {
  const text = value
    .toString("latin1")
    .replaceAll(NAME, clusterName(number))
    .replace(UID, number.toString(16).padStart(8, "0"))
    .replace(new RegExp(`(?<=127\\.0\\.0\\.1:|"port":)${port.from}(?!\\d)`, "g"), String(port.to));
  return {key: key.replaceAll(NAME, clusterName(number)), value: Buffer.from(text, "latin1")};
}

const AT_ONCE = 4;
const LOOK_MS = 2_000;

/**
 * Adds copies, and leaves the three managers stopped: they would replace machines as unhealthy that the provider has not
 * brought back yet. The API server is down meanwhile, so that nothing sees an object without its owner.
 *
 * @param apiFlags what the API server starts with beside its own
 */
export async function addCopies(
  laboratory: Laboratory,
  original: Original,
  {from, to, machinesEach}: {readonly from: number; readonly to: number; readonly machinesEach: number},
  apiFlags: readonly string[]
): Promise<void> {
  const {kubernetes, clusterApi, workspace, firstWorkloadPort} = laboratory;
  const numbers = Array.from({length: to - from}, (_, index) => from + index);
  await Promise.all([clusterApi.core.stop(), clusterApi.kcp.stop(), clusterApi.cabpk.stop()]);
  await kubernetes.apiServer.stop();
  await inParallel(numbers, AT_ONCE, async (number) => {
    for (const pair of original.pairs) {
      const {key, value} = copyOf(pair, number, {from: original.port, to: firstWorkloadPort + number});
      await kubernetes.etcd.client.put(key, value);
    }
  });
  await kubernetes.apiServer.start(apiFlags);
  for (const number of numbers) {
    const isBack = async () => (await nodesAt(firstWorkloadPort + number, original, workspace.signal)) >= machinesEach;
    await waitUntil(isBack, workspace.signal, LOOK_MS);
  }
}

/** Nodes of a copy, by its own API server in the provider; none while that does not answer. */
async function nodesAt(port: number, {certificates}: Original, signal: AbortSignal): Promise<number> {
  try {
    const asked = get({host: "127.0.0.1", port, path: "/api/v1/nodes", agent: false, signal, ...certificates});
    const [response] = await once(asked, "response");
    return z.object({items: z.array(z.unknown())}).parse(await json(response)).items.length;
  } catch {
    return 0;
  }
}
