// Starts a local etcd, and provides a client for its JSON gateway.

import {once} from "node:events";
import {Agent, request} from "node:http";
import {join} from "node:path";
import {text} from "node:stream/consumers";
import {z} from "zod";
import {type LabWorkspace, reserveFreePort, type ServerProcess, startServer} from "./processes.js";

/** The lab runs etcd as a single member on 127.0.0.1. */
export interface EtcdProcess extends ServerProcess {
  readonly address: string;
  readonly client: EtcdClient;
}

const QUOTA_BYTES = 8 * 2 ** 30;
/** This matches kubeadm. By default, etcd 3.4 keeps ten times as many Raft log entries in memory. */
const SNAPSHOT_COUNT = 10_000;

/**
 * Starts an empty etcd and a client with the given number of connections.
 * `program` defaults to the etcd on the PATH.
 */
export async function startEtcd(
  workspace: LabWorkspace,
  name: string,
  connections: number,
  program = "etcd"
): Promise<EtcdProcess> {
  const port = await reserveFreePort();
  const clientUrl = `http://127.0.0.1:${port}`;
  const peerUrl = `http://127.0.0.1:${await reserveFreePort()}`;
  const options = {
    name,
    "data-dir": join(workspace.folder, name),
    "listen-client-urls": clientUrl,
    "advertise-client-urls": clientUrl,
    "listen-peer-urls": peerUrl,
    "initial-advertise-peer-urls": peerUrl,
    "initial-cluster": `${name}=${peerUrl}`,
    "quota-backend-bytes": QUOTA_BYTES,
    "auto-compaction-retention": 0,
    "snapshot-count": SNAPSHOT_COUNT,
    logger: "zap",
    "log-level": "error"
  };
  const args = Object.entries(options).map(([option, value]) => `--${option}=${value}`);
  const server = await startServer(workspace, program, args, `${clientUrl}/health`);
  return Object.assign(server, {address: clientUrl, client: createClient(port, connections, workspace.signal)});
}

/** An etcd entry has a key, a value, and a version that counts the writes since the key was created. */
export interface EtcdKeyValue {
  readonly key: string;
  readonly value: Buffer;
  readonly version: number;
}

export interface EtcdClient {
  /** Stores a value and returns its revision. */
  readonly put: (key: string, value: string | Buffer) => Promise<string>;
  /** Discards the history before a revision, and waits until it is physically removed. */
  readonly compact: (revision: string) => Promise<void>;
  readonly defragment: () => Promise<void>;
  /** Yields every entry whose key has the prefix, reading one page at a time. */
  readonly pairs: (prefix: string) => AsyncGenerator<EtcdKeyValue>;
  /** Returns the size of the database file and of the part that is in use, in bytes. */
  readonly size: () => Promise<{total: number; inUse: number}>;
}

const putResponseSchema = z.object({header: z.object({revision: z.string().optional()})});
const rangeResponseSchema = z.object({
  kvs: z.array(z.object({key: z.string(), value: z.string().default(""), version: z.coerce.number()})).default([]),
  more: z.boolean().default(false)
});
const statusResponseSchema = z.object({dbSize: z.coerce.number(), dbSizeInUse: z.coerce.number()});

type Call = (path: string, body: unknown) => Promise<unknown>;

/** Creates a client for etcd's JSON gateway that uses keep-alive connections. */
function createClient(port: number, connections: number, signal: AbortSignal): EtcdClient {
  const agent = new Agent({keepAlive: true, maxSockets: connections});
  const call: Call = async (path, body) => {
    const sent = request({host: "127.0.0.1", port, path: `/v3/${path}`, method: "POST", agent, signal});
    const responseEvent = once(sent, "response");
    sent.end(JSON.stringify(body));
    const [response] = await responseEvent;
    const responseText = await text(response);
    if (response.statusCode !== 200) throw new Error(`etcd answers ${response.statusCode} to ${path}: ${responseText}`);
    return JSON.parse(responseText);
  };
  return {
    put: async (key, value) => {
      const result = await call("kv/put", {key: base64(key), value: base64(value)});
      return putResponseSchema.parse(result).header.revision ?? "0";
    },
    compact: async (revision) => void (await call("kv/compaction", {revision, physical: true})),
    pairs: (prefix) => readRange(call, prefix),
    defragment: async () => void (await call("maintenance/defragment", {})),
    size: async () => {
      const {dbSize, dbSizeInUse} = statusResponseSchema.parse(await call("maintenance/status", {}));
      return {total: dbSize, inUse: dbSizeInUse};
    }
  };
}

/** A page of this many entries stays below the gRPC response size limit, even for the largest objects. */
const PAGE_SIZE = 200;

async function* readRange(call: Call, prefix: string): AsyncGenerator<EtcdKeyValue> {
  const end = base64(`${prefix.slice(0, -1)}${String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)}`);
  for (let from = base64(prefix), more = true; more;) {
    const page = rangeResponseSchema.parse(await call("kv/range", {key: from, range_end: end, limit: PAGE_SIZE}));
    for (const {key, value, version} of page.kvs) {
      yield {key: Buffer.from(key, "base64").toString(), value: Buffer.from(value, "base64"), version};
    }
    const last = Buffer.from(page.kvs.at(-1)?.key ?? "", "base64").toString();
    from = base64(`${last}\0`); // This is the smallest key after the last one.
    more = page.more;
  }
}

function base64(value: string | Buffer): string {
  return Buffer.from(value).toString("base64");
}
