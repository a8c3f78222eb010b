import {execFile} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {promisify} from "node:util";
import {afterAll, beforeAll, expect, inject, test} from "vitest";
import {startLabManagementCluster} from "../../lab/cluster-api.js";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {ApiServerProcess} from "../../lab/kubernetes.js";
import {isPortInUse, openWorkspace, reserveFreePort, startServer, waitUntil} from "../../lab/processes.js";
import {generateBackupFiles} from "../../src/lib/operations/config/backup.js";
import {generateClusterClassFiles} from "../../src/lib/operations/config/clusters/cluster-class.js";
import {generateScaleTestScript} from "../../src/lib/operations/config/clusters/creation.js";
import {generateClusterTemplates} from "../../src/lib/operations/config/clusters/templates.js";
import type {ConfigFile} from "../../src/lib/operations/config/config-file.js";
import {formatVariableReference} from "../../src/lib/operations/config/context.js";
import {tuneControllers} from "../../src/lib/operations/config/controllers/settings.js";
import {generateConfigFiles} from "../../src/lib/operations/config/files.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";
import {fleetContextFor} from "../fleet-context.js";
import {generatedObjects} from "./generated-objects.js";
import {installDefinitions} from "./install-definitions.js";

const workspace = openWorkspace(30);
const context = fleetContextFor({clusters: 10, machines: 40, provider: "in-memory"});
let server: ApiServerProcess;

beforeAll(async () => {
  if (inject("leftOut")) return;
  server = (await startLabManagementCluster(workspace)).kubernetes.apiServer;
});
afterAll(() => workspace.close());

interface Machines {
  readonly items: readonly {readonly status?: {readonly phase?: string}}[];
}
interface Cluster {
  readonly status?: {readonly conditions?: readonly {readonly type: string; readonly status: string}[]};
}

/** Control plane and workers of the mean cluster. */
const MACHINES = 4;

/** Applies files for a cluster in a namespace of its own; resolves once it is available and all of its machines run. */
async function becomesAvailable(name: string, files: readonly ConfigFile[]): Promise<void> {
  const {api} = server;
  await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name}});
  const named = files.map((file) => ({
    ...file,
    text: file.text.replaceAll(formatVariableReference("CLUSTER_NAME"), name)
  }));
  for (const {manifest} of generatedObjects(named))
    await api.apply({...manifest, metadata: {...manifest.metadata, namespace: name}});
  const path = `/apis/cluster.x-k8s.io/v1beta2/namespaces/${name}`;
  await waitUntil(async () => {
    const {status} = (await api.get(`${path}/clusters/${name}`)) as Cluster;
    const isAvailable = status?.conditions?.some(({type, status: is}) => type === "Available" && is === "True");
    const {items} = (await api.get(`${path}/machines`)) as Machines;
    return isAvailable === true && items.filter((machine) => machine.status?.phase === "Running").length === MACHINES;
  }, workspace.signal);
}

/** All clusters come up side by side. */
const options = {concurrent: true, skip: inject("leftOut") !== ""};

test("clusterTemplates(in-memory) makes a cluster that becomes available with its machines", options, async () => {
  await expect(becomesAvailable("plain", generateClusterTemplates(context))).resolves.toBeUndefined();
});

test("clusterClassFiles(in-memory) makes a cluster of a class that becomes available", options, async () => {
  await expect(becomesAvailable("of-class", generateClusterClassFiles(context))).resolves.toBeUndefined();
});

function written(name: string, text: string): string {
  writeFileSync(join(workspace.folder, name), text, {mode: 0o755});
  return join(workspace.folder, name);
}

/** kubectl for the management cluster, unless it is given another kubeconfig. */
async function kubectl(): Promise<string> {
  const config = `export KUBECONFIG=${server.kubeconfig("admin")}`;
  return written("kubectl", `#!/usr/bin/env bash\n${config}\nexec ${await buildGoProgram("kubectl")} "$@"\n`);
}

/** clusterctl, which finds the managers installed. */
async function clusterctl(): Promise<string> {
  const real = await buildGoProgram("clusterctl");
  const text = `[[ $1 == init ]] || CLUSTERCTL_DISABLE_VERSIONCHECK=true exec ${real} "$@"`;
  return written("clusterctl", `#!/usr/bin/env bash\n${text}\n`);
}

test("scale-test/create-clusters.sh creates a batch, and ends once it is available", options, async () => {
  const fleet = fleetContextFor({clusters: 2, machines: 4, provider: "in-memory"});
  const [template] = generateClusterTemplates(fleet);
  const script = written("create-clusters.sh", generateScaleTestScript(fleet).text.replaceAll(' 300"', ' 0"')); // no pause to look
  await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: "fleet-clusters"}});
  const env = {...process.env, KUBECTL: await kubectl(), CLUSTERCTL: await clusterctl()};
  const arguments_ = [script, written("template.yaml", template?.text ?? ""), "v1.35.0"];
  const {stdout} = await promisify(execFile)("bash", arguments_, {env});
  expect(stdout).toMatch(/^Creating clusters 1 to 2 of 2$/m);
  expect(stdout).toMatch(/scale-test-2 condition met/);
});

/** A manager as clusterctl installs it, for the scripts to patch: here it runs as a process. */
const deploymentOf = (
  {row: {namespace, deployment: name, container}}: ReturnType<typeof tuneControllers>[number],
  image = "manager"
) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: {name, namespace},
  spec: {
    selector: {matchLabels: {name}},
    template: {
      metadata: {labels: {name}},
      spec: {containers: [{name: container, image, args: ["--leader-elect"]}]}
    }
  }
});

test("up.sh and cluster.sh run as written, twice, and make a second cluster beside the first", options, async () => {
  const {api} = server;
  const files = generateConfigFiles(context, ["kustomize"]); // which tunes the managers of a small fleet too
  const folder = join(workspace.folder, "chosen");
  writeFilesToDirectory(folder, files);
  const objects = generatedObjects(files.filter(({path}) => /^(management|regions)\//.test(path)));
  await installDefinitions(api, new Set(objects.map(({manifest}) => manifest.kind)), workspace.signal);
  for (const manager of tuneControllers(context)) {
    await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: manager.row.namespace}});
    await api.apply(deploymentOf(manager));
  }
  // no node is there for the pods of a Deployment
  const KUBECTL = written(
    "unrolled",
    `#!/usr/bin/env bash\n[[ $* == *" rollout "* || $* == "wait deployments "* ]] || exec ${await kubectl()} "$@"\n`
  );
  const HELM = written("helm", "#!/usr/bin/env bash\n");
  const env = {
    ...process.env,
    KUBECTL,
    CLUSTERCTL: await clusterctl(),
    HELM,
    KUBERNETES_VERSION: "v1.35.0",
    ETCD_SNAPSHOT_TARGET: ":s3:bucket"
  };
  const run = async (script: string, ...args: string[]) =>
    (await promisify(execFile)("bash", [join(folder, script), ...args], {env})).stdout;
  await expect(run("up.sh")).rejects.toThrow("Missing: a default StorageClass");
  const metadata = {name: "disks", annotations: {"storageclass.kubernetes.io/is-default-class": "true"}};
  await api.apply({
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    metadata,
    ...{provisioner: "example.com/disks"}
  });

  // somebody else's Prometheus is left alone, until it is one of the release that up.sh makes
  const [core] = tuneControllers(context);
  const row = {namespace: "default", deployment: "operator", container: "operator"};
  if (core) await api.apply(deploymentOf({...core, row: {...core.row, ...row}}, "example.com/prometheus-operator:v1"));
  const kinds = async () => {
    const asked = [
      "-n",
      "monitoring",
      "get",
      "prometheuses,alertmanagers,prometheusrules",
      "-o",
      "jsonpath={.items[*].kind}"
    ];
    return new Set((await promisify(execFile)(KUBECTL, asked)).stdout.split(" "));
  };
  written("helm", "#!/usr/bin/env bash\n[[ $1 != status ]]\n");
  expect(await run("up.sh")).toContain("Prometheus is already installed");
  expect(await kinds()).toEqual(new Set(["PrometheusRule"]));
  written("helm", "#!/usr/bin/env bash\n");
  for (const _ of ["new", "again"]) expect(await run("up.sh")).toContain("The management cluster is set up.");
  expect(await kinds()).toEqual(new Set(["Prometheus", "Alertmanager", "PrometheusRule"]));

  const target = (await api.get("/api/v1/namespaces/kube-system/secrets/etcd-snapshot")) as {data: {target: string}};
  expect(atob(target.data.target)).toBe(":s3:bucket");
  expect(await api.get("/apis/batch/v1/namespaces/kube-system/cronjobs/etcd-snapshot")).toMatchObject({
    kind: "CronJob"
  });
  expect(await api.get("/api/v1/namespaces/capi-system/resourcequotas/critical-pods")).toMatchObject({
    spec: {scopeSelector: {matchExpressions: [{values: ["system-cluster-critical"]}]}}
  });
  for (const name of ["first", "first", "second"])
    expect(await run("cluster.sh", name)).toContain(`cluster.cluster.x-k8s.io/${name} condition met`);
});

/** Runs a script of backup/, for the clusters of a namespace, and gives what it prints. */
async function backup(name: string, namespace: string, ...args: string[]): Promise<string> {
  const text = generateBackupFiles(context, true).find(({path}) => path === `backup/${name}`)?.text ?? "";
  const file = written(name, text.replace("(fleet-clusters)", `(${namespace})`));
  const env = {...process.env, KUBECTL: await kubectl()};
  return (await promisify(execFile)("bash", [file, ...args], {env})).stdout;
}

test("backup/compare-clusters.sh pauses a cluster once it runs a node that no object names", options, async () => {
  const name = "compared";
  await becomesAvailable(name, generateClusterTemplates(context));
  expect(await backup("compare-clusters.sh", name)).toBe("Clusters that match their objects: 1. Paused: 0.\n");
  const secret = (await server.api.get(`/api/v1/namespaces/${name}/secrets/${name}-kubeconfig`)) as Kubeconfig;
  const workload = written("workload.kubeconfig", Buffer.from(secret.data.value, "base64").toString());
  const node = {apiVersion: "v1", kind: "Node", metadata: {name: "new"}, spec: {providerID: "in-memory:///new"}};
  const file = written("node.json", JSON.stringify(node));
  const create = [`--kubeconfig=${workload}`, "create", "--validate=false", "-f", file];
  await promisify(execFile)(await kubectl(), create);
  expect(await backup("compare-clusters.sh", name)).toContain("  node without a Machine: in-memory:///new\n");
  const cluster = await server.api.get(`/apis/cluster.x-k8s.io/v1beta2/namespaces/${name}/clusters/${name}`);
  expect(cluster).toMatchObject({spec: {paused: true}});
});

interface Kubeconfig {
  readonly data: {readonly value: string};
}

/** Managers of Cluster API elect a leader only inside a cluster; this one does by the same code. */
test("backup/hold-managers.sh keeps a manager from its lease until it releases it", options, async () => {
  const [namespace, name] = ["capi-system", "controller-leader-election-capi"];
  const holder = async () => {
    const path = `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases/${name}`;
    const lease = await server.api.get(path).catch(() => undefined);
    return (lease as {spec: {holderIdentity: string}} | undefined)?.spec.holderIdentity;
  };
  await backup("hold-managers.sh", namespace);
  const port = await reserveFreePort();
  await startServer(
    workspace,
    await buildGoProgram("kube-controller-manager"),
    [
      `--kubeconfig=${server.kubeconfig("core")}`,
      `--secure-port=${port}`,
      "--bind-address=127.0.0.1",
      `--cert-dir=${join(workspace.folder, "held")}`,
      "--authentication-skip-lookup",
      "--controllers=ttl", // it shall do nothing beside
      "--leader-elect=true",
      `--leader-elect-resource-namespace=${namespace}`,
      `--leader-elect-resource-name=${name}`
    ],
    () => isPortInUse(port),
    {name: "held"}
  );
  await sleep(20_000); // longer than the lease of a leader that is gone
  expect(await holder()).toBe("hold-managers.sh");
  await backup("hold-managers.sh", namespace, "release");
  await waitUntil(async () => (await holder())?.includes("_") === true, workspace.signal); // host_id
});
