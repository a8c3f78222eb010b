// Starts Cluster API on a local control plane, with in-memory workload clusters. The tests in test/cluster use it too.

import {cpSync, existsSync, mkdirSync, readFileSync, renameSync} from "node:fs";
import {join} from "node:path";
import {range} from "d3-array";
import {parse, parseAllDocuments} from "yaml";
import {z} from "zod";
import {buildGoProgram, type GoProgramName, prepareGoModule, runGoCommand} from "./go-programs.js";
import {
  API_SERVER_CERT_FILE,
  API_SERVER_KEY_FILE,
  type ApiServerProcess,
  type KubernetesApiClient,
  type KubernetesManifest,
  type LabControlPlane,
  type LabManagerName,
  labManagerNames,
  startLabControlPlane
} from "./kubernetes.js";
import {
  holdPort,
  isPortInUse,
  type LabWorkspace,
  reserveFreePort,
  type ServerProcess,
  startServer,
  waitUntil
} from "./processes.js";

/** The lab's management cluster consists of local processes: a control plane, Cluster API and an in-memory provider. */
export interface LabManagementCluster {
  readonly workspace: LabWorkspace;
  readonly kubernetes: LabControlPlane;
  readonly clusterApi: Readonly<Record<LabManagerName, CapiManagerProcess>>;
  /** The first workload cluster's API server listens on this port, and the others use consecutive ports. */
  readonly firstWorkloadPort: number;
}

/** The lab can run the managers of these Cluster API releases. All use the in-memory provider of v1.14. */
export const labCapiVersions = ["v1.15", "v1.14", "v1.12"] as const;
export type LabCapiVersion = (typeof labCapiVersions)[number];

const capiProjects = {"v1.15": "cluster-api-v1.15", "v1.14": "cluster-api", "v1.12": "cluster-api-v1.12"} as const;

/** Returns the patch release that the lab builds for a minor version, such as v1.12.10. */
export const getLabCapiRelease = (version: LabCapiVersion): string => prepareGoModule(capiProjects[version]).version;

const getManagerProgram = (name: LabManagerName, version: LabCapiVersion): GoProgramName =>
  version === "v1.14" || name === "infrastructure" ? name : `${name}-${version}`;

interface Setup {
  readonly capiVersion?: LabCapiVersion;
  /** The CRDs serve this many API versions: 2 as released, or 1 for only the storage version. */
  readonly servedVersions: number;
  /** The lab reserves ports for this many workload clusters. */
  readonly clusters: number;
}

/** A Cluster API manager runs as a local process and listens on these ports of 127.0.0.1. */
export interface CapiManagerProcess extends ServerProcess {
  readonly ports: ManagerPorts;
}

type ManagerPorts = Readonly<Record<"webhooks" | "metrics" | "health" | "profiles", number>>;

/** Builds any missing programs and starts a management cluster on 127.0.0.1. Closing the workspace stops it. */
export async function startLabManagementCluster(
  workspace: LabWorkspace,
  report?: (line: string) => void,
  setup: Setup = {servedVersions: 2, clusters: PORT_BLOCK_SIZE - 1}
): Promise<LabManagementCluster> {
  const kubernetes = await startLabControlPlane(workspace, report);
  const options = {signal: workspace.signal, ...(report && {report})};
  for (const name of labManagerNames)
    await buildGoProgram(getManagerProgram(name, setup.capiVersion ?? "v1.14"), options);
  return {workspace, kubernetes, ...(await startClusterApi(workspace, kubernetes.apiServer, setup))};
}

/** Installs Cluster API with its kubeadm and in-memory providers: CRDs, managers, then webhooks. */
async function startClusterApi(
  workspace: LabWorkspace,
  apiServer: ApiServerProcess,
  {servedVersions, clusters, capiVersion = "v1.14"}: Setup
) {
  const {api} = apiServer;
  const manifests = await prepareUpstreamManifests(workspace.signal, capiVersion);
  const caBundle = readFileSync(join(workspace.folder, API_SERVER_CERT_FILE)).toString("base64");
  const ports = await forEachManager(async () => ({
    webhooks: await reserveFreePort(),
    metrics: await reserveFreePort(),
    health: await reserveFreePort(),
    profiles: await reserveFreePort()
  }));
  const webhook = (name: LabManagerName, path: string) => ({
    url: `https://127.0.0.1:${ports[name].webhooks}${path}`,
    caBundle
  });

  await api.apply(managerAdminBinding);
  await forEachManager((name) =>
    installCrds(api, join(manifests, name, "crd"), webhook(name, "/convert"), servedVersions)
  );
  await waitUntilCrdsEstablished(api, workspace.signal);

  const first = await reserveWorkloadPorts(workspace, clusters);
  const extraArgs = (name: LabManagerName) =>
    name === "infrastructure" ? [`--first-port=${first}`, `--ports=${clusters + 1}`] : upstreamArgs;
  const clusterApi = await forEachManager((name) =>
    startManager(workspace, name, getManagerProgram(name, capiVersion), apiServer, ports[name], extraArgs(name))
  );
  await forEachManager((name) => installWebhooks(api, manifests, name, (path) => webhook(name, path)));
  return {clusterApi, firstWorkloadPort: first + 1};
}

/** Calls an async function for each manager in sequence, and returns the results by manager name. */
async function forEachManager<T>(
  callback: (name: LabManagerName) => Promise<T>
): Promise<Readonly<Record<LabManagerName, T>>> {
  const results: [LabManagerName, T][] = [];
  for (const name of labManagerNames) results.push([name, await callback(name)]);
  return Object.fromEntries(results) as Record<LabManagerName, T>;
}

/** The lab grants the managers cluster-admin instead of installing their narrower upstream roles. */
const managerAdminBinding: KubernetesManifest = {
  apiVersion: "rbac.authorization.k8s.io/v1",
  kind: "ClusterRoleBinding",
  metadata: {name: "laboratory-managers"},
  roleRef: {apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "cluster-admin"},
  subjects: [{kind: "Group", apiGroup: "rbac.authorization.k8s.io", name: "system:serviceaccounts"}]
};

/** Each manager's upstream manifests are in this Go module and directory, and use this namespace. */
const upstreamManifests: Readonly<Record<LabManagerName, {module: string; config: string; namespace: string}>> = {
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

/** Returns a directory with each manager's upstream manifests, copying them from the Go modules on first use. */
export async function prepareUpstreamManifests(
  signal?: AbortSignal,
  version: LabCapiVersion = "v1.14"
): Promise<string> {
  const {folder} = prepareGoModule(capiProjects[version]);
  const copied = join(folder, "manifests");
  if (existsSync(copied)) return copied;

  const staging = `${copied}.${process.pid}`;
  mkdirSync(staging, {recursive: true});
  for (const name of labManagerNames) {
    const {module, config} = upstreamManifests[name];
    const project = name === "infrastructure" ? prepareGoModule("cluster-api").folder : folder;
    const root = (await runGoCommand(project, ["list", "-m", "-f", "{{.Dir}}", module], signal)).trim();
    // In v1.12, the core manager is at the root of the module.
    const source = join(root, version === "v1.12" && name === "core" ? "config" : config);
    cpSync(source, join(staging, name), {recursive: true});
    if (name === "infrastructure") cpSync(join(source, "../templates"), join(staging, "templates"), {recursive: true});
  }
  renameSync(staging, copied);
  return copied;
}

/** Parses a multi-document YAML file into Kubernetes objects. */
export function readManifests(file: string): KubernetesManifest[] {
  return parseAllDocuments(readFileSync(file, "utf8"))
    .map((document) => document.toJS())
    .filter(Boolean);
}

/** Installs a manager's CRDs with their conversion webhook and the labels that declare their Cluster API contract. */
async function installCrds(
  api: KubernetesApiClient,
  folder: string,
  clientConfig: object,
  servedVersions: number
): Promise<void> {
  const conversion = {strategy: "Webhook", webhook: {clientConfig, conversionReviewVersions: ["v1"]}};
  const {resources, labels = []} = parse(readFileSync(join(folder, "kustomization.yaml"), "utf8"));
  const pairs = Object.assign({}, ...labels.map((label: {pairs: object}) => label.pairs));
  for (const {metadata, spec, ...crd} of resources.flatMap((file: string) => readManifests(join(folder, file)))) {
    const labeled = {...metadata, labels: {...metadata.labels, ...pairs}};
    const versions = spec.versions.map((version: {served: boolean; storage: boolean}) => ({
      ...version,
      served: servedVersions === 1 ? version.storage : version.served
    }));
    await api.apply({...crd, metadata: labeled, spec: {...spec, versions, conversion}});
  }
}

const crdListSchema = z.object({
  items: z.array(
    z.object({
      status: z.object({conditions: z.array(z.object({type: z.string(), status: z.string()})).nullish()}).optional()
    })
  )
});

/** Waits until every CRD is established. A manager that starts earlier exits. */
export async function waitUntilCrdsEstablished(api: KubernetesApiClient, signal: AbortSignal): Promise<void> {
  await waitUntil(async () => {
    const {items} = crdListSchema.parse(await api.get("/apis/apiextensions.k8s.io/v1/customresourcedefinitions"));
    return items.every(({status}) =>
      status?.conditions?.some(({type, status: value}) => type === "Established" && value === "True")
    );
  }, signal);
}

interface Webhook {
  readonly clientConfig: {readonly service: {readonly path: string}};
}

/** Registers a manager's admission webhooks. The manager must be running, or every write would fail. */
async function installWebhooks(
  api: KubernetesApiClient,
  manifests: string,
  manager: LabManagerName,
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

/**
 * These flags turn off leader election and metrics authentication, and enable ClusterClass. The client rate limit is
 * the default of v1.14, so that an older release is not throttled.
 */
const upstreamArgs = [
  "--leader-elect=false",
  "--insecure-diagnostics",
  "--feature-gates=ClusterTopology=true",
  "--kube-api-qps=100",
  "--kube-api-burst=200"
];

/** Starts a manager with otherwise default upstream settings, and waits until it is ready. */
async function startManager(
  workspace: LabWorkspace,
  name: LabManagerName,
  program: GoProgramName,
  {api, kubeconfig}: ApiServerProcess,
  ports: ManagerPorts,
  extraArgs: readonly string[]
): Promise<CapiManagerProcess> {
  const {namespace} = upstreamManifests[name];
  await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
  const args = [
    `--kubeconfig=${kubeconfig(name)}`,
    `--webhook-port=${ports.webhooks}`,
    `--webhook-cert-dir=${workspace.folder}`,
    `--webhook-cert-name=${API_SERVER_CERT_FILE}`,
    `--webhook-key-name=${API_SERVER_KEY_FILE}`,
    `--diagnostics-address=127.0.0.1:${ports.metrics}`,
    `--health-addr=127.0.0.1:${ports.health}`,
    `--profiler-address=127.0.0.1:${ports.profiles}`,
    ...extraArgs
  ];
  const env = {POD_NAMESPACE: namespace, POD_NAME: `${name}-0`, POD_UID: name};
  const ready = `http://127.0.0.1:${ports.health}/readyz`;
  return Object.assign(await startServer(workspace, await buildGoProgram(program), args, ready, {name, env}), {ports});
}

/** Cluster names have four digits, which limits the lab to this many clusters. */
export const MAX_LAB_CLUSTERS = 9_999;
const PORT_BLOCK_SIZE = 1_000;

// This port range is below the ephemeral ports that the operating system assigns.
const FIRST_WORKLOAD_PORT = 20_000;
const END_WORKLOAD_PORT = 32_000;

/** Reserves one port per cluster, preceded by one that lists them all, and returns the first port of the range. */
async function reserveWorkloadPorts(workspace: LabWorkspace, clusters: number): Promise<number> {
  for (let first = FIRST_WORKLOAD_PORT; first + clusters < END_WORKLOAD_PORT; first += PORT_BLOCK_SIZE) {
    const inUse = await Promise.all(
      range(first, first + clusters + 1, PORT_BLOCK_SIZE).map((port) => isPortInUse(port))
    );
    // Two labs that start together could both find the block free, so also claim a lock port for it.
    const claimed =
      !inUse.includes(true) && (await holdPort(END_WORKLOAD_PORT + (first - FIRST_WORKLOAD_PORT) / PORT_BLOCK_SIZE));
    if (!claimed) continue;
    workspace.onClose(async () => void claimed.close());
    return first;
  }
  throw new Error(`ports ${FIRST_WORKLOAD_PORT} to ${END_WORKLOAD_PORT - 1} are taken: end other laboratories first`);
}
