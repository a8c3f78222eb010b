// Starts an etcd and talks to it: below the API server of kubernetes.ts, and for etcd-load.ts.

import {once} from "node:events";
import {Agent, request} from "node:http";
import {join} from "node:path";
import {text} from "node:stream/consumers";
import {z} from "zod";
import {freePort, type ServerProcess, startServer, type Workspace} from "./processes.js";

/** An etcd of one member on 127.0.0.1, and what its client can do. */
export interface Etcd extends ServerProcess {
  readonly address: string;
  readonly client: EtcdClient;
}

const QUOTA_BYTES = 8 * 2 ** 30;
/** As kubeadm sets it; etcd 3.4 keeps ten times as many entries of the Raft log in memory by default. */
const SNAPSHOT_COUNT = 10_000;

/** Starts an empty etcd with a client of so many connections; by default the installed program. */
export async function startEtcd(
  workspace: Workspace,
  name: string,
  connections: number,
  program = "etcd"
): Promise<Etcd> {
  const port = await freePort();
  const [clients, peers] = [`http://127.0.0.1:${port}`, `http://127.0.0.1:${await freePort()}`];
  const options = {
    name,
    "data-dir": join(workspace.folder, name),
    "listen-client-urls": clients,
    "advertise-client-urls": clients,
    "listen-peer-urls": peers,
    "initial-advertise-peer-urls": peers,
    "initial-cluster": `${name}=${peers}`,
    "quota-backend-bytes": QUOTA_BYTES,
    "auto-compaction-retention": 0,
    "snapshot-count": SNAPSHOT_COUNT,
    logger: "zap",
    "log-level": "error"
  };
  const args = Object.entries(options).map(([option, value]) => `--${option}=${value}`);
  const server = await startServer(workspace, program, args, `${clients}/health`);
  return Object.assign(server, {address: clients, client: etcdClient(port, connections, workspace.signal)});
}

/** What etcd holds for one key, and how often it was written since it was created. */
export interface EtcdPair {
  readonly key: string;
  readonly value: Buffer;
  readonly version: number;
}

export interface EtcdClient {
  /** Stores a value and resolves to the revision it got. */
  readonly put: (key: string, value: string | Buffer) => Promise<string>;
  /** Drops what is older than a revision, and resolves when it is gone from the database. */
  readonly compact: (revision: string) => Promise<void>;
  readonly defragment: () => Promise<void>;
  /** All pairs whose keys begin so, page by page. */
  readonly pairs: (prefix: string) => AsyncGenerator<EtcdPair>;
  /** Size of the database file and the part of it in use, both in bytes. */
  readonly size: () => Promise<{total: number; inUse: number}>;
}

const header = z.object({header: z.object({revision: z.string().optional()})});
const range = z.object({
  kvs: z.array(z.object({key: z.string(), value: z.string().default(""), version: z.coerce.number()})).default([]),
  more: z.boolean().default(false)
});
const status = z.object({dbSize: z.coerce.number(), dbSizeInUse: z.coerce.number()});

type Call = (path: string, body: unknown) => Promise<unknown>;

/** Talks to etcd through its JSON gateway, over connections that stay open. */
function etcdClient(port: number, connections: number, signal: AbortSignal): EtcdClient {
  const agent = new Agent({keepAlive: true, maxSockets: connections});
  const call: Call = async (path, body) => {
    const sent = request({host: "127.0.0.1", port, path: `/v3/${path}`, method: "POST", agent, signal});
    const answered = once(sent, "response");
    sent.end(JSON.stringify(body));
    const [response] = await answered;
    const answer = await text(response);
    if (response.statusCode !== 200) throw new Error(`etcd answers ${response.statusCode} to ${path}: ${answer}`);
    return JSON.parse(answer);
  };
  return {
    put: async (key, value) => {
      const answer = await call("kv/put", {key: base64(key), value: base64(value)});
      return header.parse(answer).header.revision ?? "0";
    },
    compact: async (revision) => void (await call("kv/compaction", {revision, physical: true})),
    pairs: (prefix) => pairs(call, prefix),
    defragment: async () => void (await call("maintenance/defragment", {})),
    size: async () => {
      const {dbSize, dbSizeInUse} = status.parse(await call("maintenance/status", {}));
      return {total: dbSize, inUse: dbSizeInUse};
    }
  };
}

/** How many pairs are read at once: with the largest objects a page stays below the limit of a gRPC answer. */
const PAGE = 200;

async function* pairs(call: Call, prefix: string): AsyncGenerator<EtcdPair> {
  const end = base64(`${prefix.slice(0, -1)}${String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)}`);
  for (let from = base64(prefix), more = true; more; ) {
    const page = range.parse(await call("kv/range", {key: from, range_end: end, limit: PAGE}));
    for (const {key, value, version} of page.kvs) {
      yield {key: Buffer.from(key, "base64").toString(), value: Buffer.from(value, "base64"), version};
    }
    const last = Buffer.from(page.kvs.at(-1)?.key ?? "", "base64").toString();
    from = base64(`${last}\0`); // the next key there can be
    more = page.more;
  }
}

function base64(value: string | Buffer): string {
  return Buffer.from(value).toString("base64");
}
