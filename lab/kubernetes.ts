// Starts a Kubernetes control plane without nodes, and talks to its API server: for Cluster API, and for tests in test/cluster.

import {generateKeyPairSync, randomUUID} from "node:crypto";
import {once} from "node:events";
import {readFileSync, writeFileSync} from "node:fs";
import {Agent, request} from "node:https";
import {join} from "node:path";
import {text} from "node:stream/consumers";
import {type Etcd, startEtcd} from "./etcd.js";
import {buildProgram} from "./go-programs.js";
import {freePort, listens, type ServerProcess, startServer, type Workspace} from "./processes.js";

/** The control plane of a management cluster as processes on 127.0.0.1: one etcd, one API server, and no nodes. */
export interface Kubernetes {
  readonly etcd: Etcd;
  readonly apiServer: ApiServer;
  readonly controllerManager: ServerProcess;
}

/** Connections to etcd beside the API server's. */
const CONNECTIONS = 4;

/** Starts a control plane; the programs are built when they are first needed, which `report` is told. */
export async function startKubernetes(workspace: Workspace, report?: (line: string) => void): Promise<Kubernetes> {
  const options = {signal: workspace.signal, ...(report && {report})};
  const etcd = await startEtcd(workspace, "etcd", CONNECTIONS, await buildProgram("etcd", options));
  const program = await buildProgram("kube-apiserver", options);
  const apiServer = await startApiServer(workspace, {program, etcd: etcd.address, args: []});
  const manager = await buildProgram("kube-controller-manager", options);
  return {etcd, apiServer, controllerManager: await startControllerManager(workspace, manager, apiServer)};
}

async function startControllerManager(
  workspace: Workspace,
  program: string,
  server: ApiServer
): Promise<ServerProcess> {
  const port = await freePort();
  const args = [
    `--kubeconfig=${server.kubeconfig("controller-manager")}`,
    `--secure-port=${port}`,
    "--bind-address=127.0.0.1",
    `--cert-dir=${join(workspace.folder, "controller-manager")}`,
    "--leader-elect=false",
    `--service-account-private-key-file=${join(workspace.folder, ACCOUNTS_KEY)}`,
    `--root-ca-file=${join(workspace.folder, CERTIFICATE)}`,
    "--authentication-skip-lookup",
    "--use-service-account-credentials" // as kubeadm has it: the manager itself may not create pods
  ];
  return startServer(workspace, program, args, () => listens(port));
}

export interface ApiServer extends ServerProcess {
  readonly port: number;
  /** As the administrator. */
  readonly api: ApiClient;
  /** Path of a file by which kubectl and other programs reach it as one of the users. */
  readonly kubeconfig: (user: UserName) => string;
}

/** Files of a workspace: the certificate that the API server makes for 127.0.0.1, and what signs tokens of service accounts. */
export const CERTIFICATE = "apiserver.crt";
export const CERTIFICATE_KEY = "apiserver.key";
const ACCOUNTS_KEY = "service-accounts.key";

interface Options {
  readonly program: string;
  /** Address of etcd. */
  readonly etcd: string;
  /** Arguments beside those that a process without a machine of its own needs. */
  readonly args: readonly string[];
}

/** Starts an API server on a free port of 127.0.0.1, and gives everybody a token. */
export async function startApiServer(workspace: Workspace, {program, etcd, args}: Options): Promise<ApiServer> {
  const {folder, signal} = workspace;
  const port = await freePort();
  const address = `https://127.0.0.1:${port}`;
  const certificate = join(folder, CERTIFICATE);
  const accounts = join(folder, ACCOUNTS_KEY);
  const {privateKey} = generateKeyPairSync("rsa", {modulusLength: 2048});
  writeFileSync(accounts, privateKey.export({type: "pkcs8", format: "pem"}), {mode: 0o600});
  const users = createUsers();
  writeFileSync(join(folder, "tokens.csv"), users.file, {mode: 0o600});
  const all = [
    "--bind-address=127.0.0.1",
    "--advertise-address=127.0.0.1",
    `--secure-port=${port}`,
    `--etcd-servers=${etcd}`,
    `--cert-dir=${folder}`,
    `--token-auth-file=${join(folder, "tokens.csv")}`,
    "--service-account-issuer=https://laboratory",
    `--service-account-key-file=${accounts}`,
    `--service-account-signing-key-file=${accounts}`,
    "--service-cluster-ip-range=10.96.0.0/16",
    "--authorization-mode=RBAC",
    "--endpoint-reconciler-type=none",
    ...args
  ];
  const client = () => apiClient(address, readFileSync(certificate), users.tokens.admin, signal);
  const isReady = async () => {
    try {
      return (await client().call("/readyz")).status === 200;
    } catch {
      return false; // it has not made its certificate yet, or does not listen
    }
  };
  const server = await startServer(workspace, program, all, isReady);
  const kubeconfig = (user: UserName) => {
    const file = join(folder, `${user}.kubeconfig`);
    writeFileSync(file, kubeconfigText(address, certificate, users.tokens[user]), {mode: 0o600});
    return file;
  };
  return Object.assign(server, {port, api: client(), kubeconfig});
}

/** The managers of Cluster API that the laboratory runs, by the names of their programs. */
export const managerNames = ["core", "cabpk", "kcp", "infrastructure"] as const;

export type ManagerName = (typeof managerNames)[number];
type UserName = "admin" | "reader" | "controller-manager" | ManagerName;

/** A throw-away token for each user, and the file that has them for the API server, with name, id and group. */
function createUsers(): {tokens: Readonly<Record<UserName, string>>; file: string} {
  const users: readonly (readonly [UserName, name: string, group: string])[] = [
    ["admin", "admin", "system:masters"],
    ["reader", "reader", ""],
    ["controller-manager", "system:kube-controller-manager", ""],
    ...managerNames.map((name) => [name, `system:serviceaccount:laboratory:${name}`, "system:serviceaccounts"] as const)
  ];
  const tokens = Object.fromEntries(users.map(([id]) => [id, randomUUID()])) as Record<UserName, string>;
  return {tokens, file: users.map(([id, name, group]) => `${tokens[id]},${name},${id},"${group}"\n`).join("")};
}

function kubeconfigText(address: string, certificate: string, token: string): string {
  return JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    clusters: [{name: "laboratory", cluster: {server: address, "certificate-authority": certificate}}],
    users: [{name: "user", user: {token}}],
    contexts: [{name: "laboratory", context: {cluster: "laboratory", user: "user"}}],
    "current-context": "laboratory"
  });
}

/** A Kubernetes object as a file has it. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {readonly name: string; readonly namespace?: string; readonly labels?: Record<string, string>};
  readonly [field: string]: unknown;
}

/** Talks to an API server with the token of one user. */
export interface ApiClient {
  /** The answer to a call, whatever its status. */
  readonly call: (path: string, options?: Call) => Promise<Answer>;
  /** The JSON at a path; an error with the API server's words unless its status is 2xx. */
  readonly get: (path: string) => Promise<unknown>;
  /** Applies an object by server-side apply with strict validation. */
  readonly apply: (manifest: Manifest) => Promise<Answer>;
}

interface Call {
  readonly method?: string;
  /** Sent as JSON. */
  readonly body?: unknown;
  readonly contentType?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** What an API server answered; `warnings` are what it says beside the answer, of deprecated versions for example. */
interface Answer {
  readonly status: number;
  readonly body: string;
  readonly warnings: readonly string[];
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
}

/** A warning as RFC 7234 has it: a code, who says it, and a quoted text. */
const WARNING = /299 \S+ "((?:[^"\\]|\\.)*)"/g;

function apiClient(address: string, ca: Buffer, token: string, signal: AbortSignal): ApiClient {
  const agent = new Agent({keepAlive: true, ca, timeout: 30_000}); // drops an idle connection before the server does
  const call = async (path: string, {method = "GET", body, contentType, headers: own}: Call = {}) => {
    const headers = {authorization: `Bearer ${token}`, "content-type": contentType ?? "application/json", ...own};
    const sent = request(`${address}${path}`, {method, agent, signal, headers});
    const answered = once(sent, "response");
    sent.end(body === undefined ? undefined : JSON.stringify(body));
    const [response] = await answered;
    const warnings = Array.from(String(response.headers.warning ?? "").matchAll(WARNING), ([, said = ""]) => said);
    return {status: response.statusCode, body: await text(response), warnings, headers: response.headers};
  };
  const get = async (path: string) => JSON.parse(succeeded(path, await call(path)).body);
  const collections = new Map<string, Promise<string>>();
  const apply = async (manifest: Manifest) => {
    const {apiVersion, kind, metadata} = manifest;
    const id = `${apiVersion} ${kind}`;
    const known = collections.get(id) ?? collectionOf(manifest, get);
    const collection = (await known).replace("{namespace}", metadata.namespace ?? "default");
    collections.set(id, known);
    const options = "fieldManager=headroom&force=true&fieldValidation=Strict";
    const patch = {method: "PATCH", body: manifest, contentType: "application/apply-patch+yaml"}; // JSON is YAML
    return succeeded(`${kind} ${metadata.name}`, await call(`${collection}/${metadata.name}?${options}`, patch));
  };
  return {call, get, apply};
}

interface Resources {
  readonly resources: readonly {readonly name: string; readonly kind: string; readonly namespaced: boolean}[];
}

/** The path below which the API server keeps the objects of a kind; only it knows the plural. */
async function collectionOf({apiVersion, kind}: Manifest, get: ApiClient["get"]): Promise<string> {
  const group = apiVersion.includes("/") ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  const {resources} = (await get(group)) as Resources;
  const resource = resources.find(({name, kind: other}) => other === kind && !name.includes("/"));
  if (!resource) throw new Error(`the API server has no ${kind} in ${apiVersion}`);
  return `${group}${resource.namespaced ? "/namespaces/{namespace}" : ""}/${resource.name}`;
}

/** The answer, unless it is an error: then that, in the words of the API server. */
function succeeded(what: string, answer: Answer): Answer {
  if (answer.status >= 200 && answer.status < 300) return answer;
  throw new Error(`${what}: ${messageOf(answer.body)}`, {cause: answer.status});
}

/** Whether an API server had no time for a call: too many requests, or its timeout, which cuts an answer off that has begun. */
export const isTooBusy = ({cause, code}: NodeJS.ErrnoException) =>
  cause === 429 || cause === 504 || code === "ECONNRESET";

function messageOf(body: string): string {
  try {
    return JSON.parse(body).message ?? body;
  } catch {
    return body;
  }
}
