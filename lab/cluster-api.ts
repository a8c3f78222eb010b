// Starts Cluster API on a control plane, with workload clusters in memory: for capi-load.ts, and for tests in test/cluster.

import {cpSync, existsSync, mkdirSync, readFileSync, renameSync} from "node:fs";
import {join} from "node:path";
import {range} from "d3-array";
import {parse, parseAllDocuments} from "yaml";
import {z} from "zod";
import {buildProgram, go, goModule} from "./go-programs.js";
import {
  type ApiClient,
  type ApiServer,
  CERTIFICATE,
  CERTIFICATE_KEY,
  type Kubernetes,
  type ManagerName,
  type Manifest,
  managerNames,
  startKubernetes
} from "./kubernetes.js";
import {claim, freePort, listens, type ServerProcess, startServer, type Workspace, waitUntil} from "./processes.js";

/** A management cluster of plain processes: a control plane with Cluster API, and workload clusters in memory. */
export interface Laboratory {
  readonly workspace: Workspace;
  readonly kubernetes: Kubernetes;
  readonly clusterApi: Readonly<Record<ManagerName, Manager>>;
  /** Where the API server of the first workload cluster listens; the others follow. */
  readonly firstWorkloadPort: number;
}

interface Setup {
  /** In how many versions the kinds of Cluster API are served: in two as shipped, or in the stored one alone. */
  readonly servedVersions: number;
  /** The most workload clusters that it will have. */
  readonly clusters: number;
}

/** A manager of Cluster API as a process, with what it serves on 127.0.0.1. */
export interface Manager extends ServerProcess {
  readonly ports: ManagerPorts;
}

type ManagerPorts = Readonly<Record<"webhooks" | "metrics" | "health" | "profiles", number>>;

/** Builds what is missing, starts everything on 127.0.0.1, and leaves the end to the workspace. */
export async function startLaboratory(
  workspace: Workspace,
  report?: (line: string) => void,
  setup: Setup = {servedVersions: 2, clusters: BLOCK - 1}
): Promise<Laboratory> {
  const kubernetes = await startKubernetes(workspace, report);
  for (const name of managerNames) await buildProgram(name, {signal: workspace.signal, ...(report && {report})});
  return {workspace, kubernetes, ...(await startClusterApi(workspace, kubernetes.apiServer, setup))};
}

/** Installs Cluster API with its kubeadm and in-memory providers: CRDs, managers, then webhooks. */
async function startClusterApi(workspace: Workspace, apiServer: ApiServer, {servedVersions, clusters}: Setup) {
  const {api} = apiServer;
  const manifests = await manifestsFolder(workspace.signal);
  const caBundle = readFileSync(join(workspace.folder, CERTIFICATE)).toString("base64");
  const ports = await forEachManager(async () => ({
    webhooks: await freePort(),
    metrics: await freePort(),
    health: await freePort(),
    profiles: await freePort()
  }));
  const webhook = (name: ManagerName, path: string) => ({
    url: `https://127.0.0.1:${ports[name].webhooks}${path}`,
    caBundle
  });
  await api.apply(managersMayDoAll);
  await forEachManager((name) =>
    installCrds(api, join(manifests, name, "crd"), webhook(name, "/convert"), servedVersions)
  );
  await crdsServed(api, workspace.signal);
  const first = await freeWorkloadPorts(workspace, clusters);
  const own = (name: ManagerName) =>
    name === "infrastructure" ? [`--first-port=${first}`, `--ports=${clusters + 1}`] : upstreamArgs;
  const clusterApi = await forEachManager((name) => startManager(workspace, name, apiServer, ports[name], own(name)));
  await forEachManager((name) => installWebhooks(api, manifests, name, (path) => webhook(name, path)));
  return {clusterApi, firstWorkloadPort: first + 1};
}

/** What a function gives for each manager, one after the other. */
async function forEachManager<T>(give: (name: ManagerName) => Promise<T>): Promise<Readonly<Record<ManagerName, T>>> {
  const given: [ManagerName, T][] = [];
  for (const name of managerNames) given.push([name, await give(name)]);
  return Object.fromEntries(given) as Record<ManagerName, T>;
}

/** The managers' own roles name each kind; here they need not be narrow. */
const managersMayDoAll: Manifest = {
  apiVersion: "rbac.authorization.k8s.io/v1",
  kind: "ClusterRoleBinding",
  metadata: {name: "laboratory-managers"},
  roleRef: {apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "cluster-admin"},
  subjects: [{kind: "Group", apiGroup: "rbac.authorization.k8s.io", name: "system:serviceaccounts"}]
};

/** Where upstream keeps the manifests of each manager, by Go module and folder, and the namespace that these name. */
const installed: Readonly<Record<ManagerName, {module: string; config: string; namespace: string}>> = {
  core: {module: "sigs.k8s.io/cluster-api", config: "core/config", namespace: "capi-system"},
  cabpk: {
    module: "sigs.k8s.io/cluster-api",
    config: "bootstrap/kubeadm/config",
    namespace: "capi-kubeadm-bootstrap-system"
  },
  kcp: {
    module: "sigs.k8s.io/cluster-api",
    config: "controlplane/kubeadm/config",
    namespace: "capi-kubeadm-control-plane-system"
  },
  infrastructure: {
    module: "sigs.k8s.io/cluster-api/test",
    config: "infrastructure/docker/config",
    namespace: "capd-system"
  }
};

/** A folder with what upstream installs for each manager, copied beside its programs from the Go module. */
export async function manifestsFolder(signal?: AbortSignal): Promise<string> {
  const {folder} = goModule("cluster-api");
  const copied = join(folder, "manifests");
  if (existsSync(copied)) return copied;
  const unfinished = `${copied}.${process.pid}`;
  mkdirSync(unfinished, {recursive: true});
  for (const name of managerNames) {
    const {module, config} = installed[name];
    const source = join((await go(folder, ["list", "-m", "-f", "{{.Dir}}", module], signal)).trim(), config);
    cpSync(source, join(unfinished, name), {recursive: true});
    if (name === "infrastructure")
      cpSync(join(source, "../templates"), join(unfinished, "templates"), {recursive: true});
  }
  renameSync(unfinished, copied);
  return copied;
}

export function readManifests(file: string): Manifest[] {
  return parseAllDocuments(readFileSync(file, "utf8"))
    .map((document) => document.toJS())
    .filter(Boolean);
}

/** Installs the CRDs of a manager, whose versions it converts, with the labels by which Cluster API finds its contract. */
async function installCrds(
  api: ApiClient,
  folder: string,
  clientConfig: object,
  servedVersions: number
): Promise<void> {
  const conversion = {strategy: "Webhook", webhook: {clientConfig, conversionReviewVersions: ["v1"]}};
  const {resources, labels = []} = parse(readFileSync(join(folder, "kustomization.yaml"), "utf8"));
  const pairs = Object.assign({}, ...labels.map((label: {pairs: object}) => label.pairs));
  for (const {metadata, spec, ...crd} of resources.flatMap((file: string) => readManifests(join(folder, file)))) {
    const labelled = {...metadata, labels: {...metadata.labels, ...pairs}};
    const versions = spec.versions.map((version: {served: boolean; storage: boolean}) => ({
      ...version,
      served: servedVersions === 1 ? version.storage : version.served
    }));
    await api.apply({...crd, metadata: labelled, spec: {...spec, versions, conversion}});
  }
}

const crdList = z.object({
  items: z.array(
    z.object({
      status: z.object({conditions: z.array(z.object({type: z.string(), status: z.string()})).nullish()}).optional()
    })
  )
});

/** Resolves when the API server serves every CRD: managers that start before give up. */
export async function crdsServed(api: ApiClient, signal: AbortSignal): Promise<void> {
  await waitUntil(async () => {
    const {items} = crdList.parse(await api.get("/apis/apiextensions.k8s.io/v1/customresourcedefinitions"));
    return items.every(({status}) =>
      status?.conditions?.some(({type, status: is}) => type === "Established" && is === "True")
    );
  }, signal);
}

interface Webhook {
  readonly clientConfig: {readonly service: {readonly path: string}};
}

/** Has the API server ask a manager's webhooks; only once it runs, as every write fails without an answer. */
async function installWebhooks(
  api: ApiClient,
  manifests: string,
  manager: ManagerName,
  clientConfig: (path: string) => object
): Promise<void> {
  for (const configuration of readManifests(join(manifests, manager, "webhook", "manifests.yaml"))) {
    const webhooks = (configuration.webhooks as Webhook[]).map((webhook) => ({
      ...webhook,
      clientConfig: clientConfig(webhook.clientConfig.service.path)
    }));
    await api.apply({...configuration, metadata: {name: `${manager}-${configuration.metadata.name}`}, webhooks});
  }
}

/** One manager needs no leader, metrics are read without a certificate, and fleets are made from a ClusterClass. */
const upstreamArgs = ["--leader-elect=false", "--insecure-diagnostics", "--feature-gates=ClusterTopology=true"];

/** Starts a manager in its namespace and waits until its webhooks answer; all else has upstream's defaults. */
async function startManager(
  workspace: Workspace,
  name: ManagerName,
  {api, kubeconfig}: ApiServer,
  ports: ManagerPorts,
  own: readonly string[]
): Promise<Manager> {
  const {namespace} = installed[name];
  await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
  const args = [
    `--kubeconfig=${kubeconfig(name)}`,
    `--webhook-port=${ports.webhooks}`,
    `--webhook-cert-dir=${workspace.folder}`,
    `--webhook-cert-name=${CERTIFICATE}`,
    `--webhook-key-name=${CERTIFICATE_KEY}`,
    `--diagnostics-address=127.0.0.1:${ports.metrics}`,
    `--health-addr=127.0.0.1:${ports.health}`,
    `--profiler-address=127.0.0.1:${ports.profiles}`,
    ...own
  ];
  const env = {POD_NAMESPACE: namespace, POD_NAME: `${name}-0`, POD_UID: name};
  const ready = `http://127.0.0.1:${ports.health}/readyz`;
  return Object.assign(await startServer(workspace, await buildProgram(name), args, ready, {name, env}), {ports});
}

/** As many as names have room for. Each takes a port, and a port before theirs shows them all. */
export const MOST_CLUSTERS = 9_999;
const BLOCK = 1_000;
/** Below the ports that systems give to connections and to servers that ask for any free one. */
const [FIRST, END] = [20_000, 32_000];

/** The first of ports for so many clusters, in blocks of which no other provider on this machine has one. */
async function freeWorkloadPorts(workspace: Workspace, clusters: number): Promise<number> {
  for (let first = FIRST; first + clusters < END; first += BLOCK) {
    const taken = await Promise.all(range(first, first + clusters + 1, BLOCK).map((port) => listens(port)));
    // two laboratories that start at once would both find a block free
    const claimed = !taken.includes(true) && (await claim(END + (first - FIRST) / BLOCK));
    if (!claimed) continue;
    workspace.atEnd(async () => void claimed.close());
    return first;
  }
  throw new Error(`ports ${FIRST} to ${END - 1} are taken: end other laboratories first`);
}
