import {execFile} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {promisify} from "node:util";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {startLabManagementCluster} from "../../lab/cluster-api.js";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {ApiServerProcess} from "../../lab/kubernetes.js";
import {isPortInUse, openWorkspace, reserveFreePort, startServer, waitUntil} from "../../lab/processes.js";
import {generateBackupFiles} from "../../src/operations/config/backup.js";
import {generateClusterClassFiles} from "../../src/operations/config/clusters/cluster-class.js";
import {generateScaleTestScript} from "../../src/operations/config/clusters/creation.js";
import {generateClusterTemplates} from "../../src/operations/config/clusters/templates.js";
import type {ConfigFile} from "../../src/operations/config/config-file.js";
import {formatEnvsubstPlaceholder} from "../../src/operations/config/context.js";
import {listControllersWithPlannedSettings} from "../../src/operations/config/controllers/settings.js";
import {generateConfigFiles} from "../../src/operations/config/files.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";
import {fleetContextFor} from "../support/fleet-context.js";
import {generatedObjects} from "./generated-objects.js";
import {installDefinitions} from "./install-definitions.js";

const workspace = openWorkspace(30);
const context = fleetContextFor({clusters: 10, machines: 40, provider: "in-memory"});
let server: ApiServerProcess;

beforeAll(async () => {
  server = (await startLabManagementCluster(workspace)).kubernetes.apiServer;
});
afterAll(() => workspace.close());

interface ManagerLocation {
  readonly row: {readonly namespace: string; readonly deployment: string; readonly container: string};
}
interface Machines {
  readonly items: readonly {readonly status?: {readonly phase?: string}}[];
}
interface Cluster {
  readonly status?: {readonly conditions?: readonly {readonly type: string; readonly status: string}[]};
}

/** The number of control plane and worker machines in an average cluster. */
const MACHINES = 4;

/** Applies a cluster's files in a new namespace, and waits until it is available and all its machines are running. */
async function becomesAvailable(name: string, files: readonly ConfigFile[]): Promise<void> {
  const {api} = server;
  await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name}});
  const namedFiles = files.map((file) => ({
    ...file,
    text: file.text.replaceAll(formatEnvsubstPlaceholder("CLUSTER_NAME"), name)
  }));
  for (const {manifest} of generatedObjects(namedFiles))
    await api.apply({...manifest, metadata: {...manifest.metadata, namespace: name}});
  const path = `/apis/cluster.x-k8s.io/v1beta2/namespaces/${name}`;
  await waitUntil(async () => {
    const {status} = (await api.get(`${path}/clusters/${name}`)) as Cluster;
    const isAvailable = status?.conditions?.some(({type, status: is}) => type === "Available" && is === "True");
    const {items} = (await api.get(`${path}/machines`)) as Machines;
    return isAvailable === true && items.filter((machine) => machine.status?.phase === "Running").length === MACHINES;
  }, workspace.signal);
}

/** The tests run concurrently, so that all clusters are provisioned at the same time. */
const options = {concurrent: true};

describe("generated files on a real Cluster API", () => {
  test("the in-memory cluster template creates an available cluster with all its machines", options, async () => {
    await expect(becomesAvailable("plain", generateClusterTemplates(context))).resolves.toBeUndefined();
  });

  test("the in-memory ClusterClass creates an available cluster", options, async () => {
    await expect(becomesAvailable("of-class", generateClusterClassFiles(context))).resolves.toBeUndefined();
  });

  function writeExecutable(name: string, text: string): string {
    writeFileSync(join(workspace.folder, name), text, {mode: 0o755});
    return join(workspace.folder, name);
  }

  /** Writes a kubectl wrapper that targets the management cluster unless it is given another kubeconfig. */
  async function kubectl(): Promise<string> {
    const config = `export KUBECONFIG=${server.kubeconfig("admin")}`;
    return writeExecutable("kubectl", `#!/usr/bin/env bash\n${config}\nexec ${await buildGoProgram("kubectl")} "$@"\n`);
  }

  /** Writes a clusterctl wrapper that skips `init`, because the controllers are already running. */
  async function clusterctl(): Promise<string> {
    const real = await buildGoProgram("clusterctl");
    const text = `[[ $1 == init ]] || CLUSTERCTL_DISABLE_VERSIONCHECK=true exec ${real} "$@"`;
    return writeExecutable("clusterctl", `#!/usr/bin/env bash\n${text}\n`);
  }

  test("create-clusters.sh creates a batch of clusters and waits until they are available", options, async () => {
    const fleet = fleetContextFor({clusters: 2, machines: 4, provider: "in-memory"});
    const [template] = generateClusterTemplates(fleet);
    // The observation pause between batches is removed.
    const script = writeExecutable(
      "create-clusters.sh",
      generateScaleTestScript(fleet).text.replaceAll(' 300"', ' 0"')
    );
    await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: "fleet-clusters"}});
    const env = {...process.env, KUBECTL: await kubectl(), CLUSTERCTL: await clusterctl()};
    const arguments_ = [script, writeExecutable("template.yaml", template?.text ?? ""), "v1.35.0"];
    const {stdout} = await promisify(execFile)("bash", arguments_, {env});
    expect(stdout).toMatch(/^Creating clusters 1 to 2 of 2$/m);
    expect(stdout).toMatch(/scale-test-2 condition met/);
  });

  /** Builds a controller Deployment for the scripts to patch. The controller itself runs as a local process. */
  const buildDeployment = ({row: {namespace, deployment: name, container}}: ManagerLocation, image = "manager") => ({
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

  test("up.sh and cluster.sh can be rerun, and cluster.sh can add a second cluster", options, async () => {
    const {api} = server;
    // The kustomize option tunes the controllers even for a small fleet.
    const files = generateConfigFiles(context, ["kustomize"]);
    const folder = join(workspace.folder, "chosen");
    writeFilesToDirectory(folder, files);
    const objects = generatedObjects(files.filter(({path}) => /^(management|regions)\//.test(path)));
    await installDefinitions(api, new Set(objects.map(({manifest}) => manifest.kind)), workspace.signal);
    for (const manager of listControllersWithPlannedSettings(context)) {
      await api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: manager.row.namespace}});
      await api.apply(buildDeployment(manager));
    }
    // No node can run the pods of a Deployment, so this kubectl does not wait for rollouts.
    const KUBECTL = writeExecutable(
      "unrolled",
      `#!/usr/bin/env bash\n[[ $* == *" rollout "* || $* == "wait deployments "* ]] || exec ${await kubectl()} "$@"\n`
    );
    const HELM = writeExecutable("helm", "#!/usr/bin/env bash\n");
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
      provisioner: "example.com/disks"
    });

    // up.sh leaves an existing Prometheus alone unless it belongs to the Helm release that up.sh installs.
    const [core] = listControllersWithPlannedSettings(context);
    const row = {namespace: "default", deployment: "operator", container: "operator"};
    if (core)
      await api.apply(buildDeployment({...core, row: {...core.row, ...row}}, "example.com/prometheus-operator:v1"));
    const kinds = async () => {
      const getArgs = [
        "-n",
        "monitoring",
        "get",
        "prometheuses,alertmanagers,prometheusrules",
        "-o",
        "jsonpath={.items[*].kind}"
      ];
      return new Set((await promisify(execFile)(KUBECTL, getArgs)).stdout.split(" "));
    };
    writeExecutable("helm", "#!/usr/bin/env bash\n[[ $1 != status ]]\n");
    expect(await run("up.sh")).toContain("Prometheus is already installed");
    expect(await kinds()).toEqual(new Set(["PrometheusRule"]));
    writeExecutable("helm", "#!/usr/bin/env bash\n");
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

  /** Runs a script from backup/ on the clusters in a namespace, and returns its output. */
  async function runBackupScript(name: string, namespace: string, ...args: string[]): Promise<string> {
    const text = generateBackupFiles(context, true).find(({path}) => path === `backup/${name}`)?.text ?? "";
    const file = writeExecutable(name, text.replace("(fleet-clusters)", `(${namespace})`));
    const env = {...process.env, KUBECTL: await kubectl()};
    return (await promisify(execFile)("bash", [file, ...args], {env})).stdout;
  }

  test("compare-clusters.sh pauses a workload cluster if one of its Nodes has no Machine object", options, async () => {
    const name = "compared";
    await becomesAvailable(name, generateClusterTemplates(context));
    expect(await runBackupScript("compare-clusters.sh", name)).toBe(
      "Clusters that match their objects: 1. Paused: 0.\n"
    );
    const secret = (await server.api.get(`/api/v1/namespaces/${name}/secrets/${name}-kubeconfig`)) as Kubeconfig;
    const workload = writeExecutable("workload.kubeconfig", Buffer.from(secret.data.value, "base64").toString());
    const node = {apiVersion: "v1", kind: "Node", metadata: {name: "new"}, spec: {providerID: "in-memory:///new"}};
    const file = writeExecutable("node.json", JSON.stringify(node));
    const create = [`--kubeconfig=${workload}`, "create", "--validate=false", "-f", file];
    await promisify(execFile)(await kubectl(), create);
    expect(await runBackupScript("compare-clusters.sh", name)).toContain(
      "  node without a Machine: in-memory:///new\n"
    );
    const cluster = await server.api.get(`/apis/cluster.x-k8s.io/v1beta2/namespaces/${name}/clusters/${name}`);
    expect(cluster).toMatchObject({spec: {paused: true}});
  });

  interface Kubeconfig {
    readonly data: {readonly value: string};
  }

  /**
   * Cluster API controllers elect a leader only inside a cluster. kube-controller-manager uses the same code, so it
   * takes their place here.
   */
  test("hold-managers.sh blocks leader election for a controller until the hold is released", options, async () => {
    const namespace = "capi-system";
    const name = "controller-leader-election-capi";
    const holder = async () => {
      const path = `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases/${name}`;
      const lease = await server.api.get(path).catch(() => undefined);
      return (lease as {spec: {holderIdentity: string}} | undefined)?.spec.holderIdentity;
    };
    await runBackupScript("hold-managers.sh", namespace);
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
        // This controller is enabled only to keep the process otherwise idle.
        "--controllers=ttl",
        "--leader-elect=true",
        `--leader-elect-resource-namespace=${namespace}`,
        `--leader-elect-resource-name=${name}`
      ],
      () => isPortInUse(port),
      {name: "held"}
    );
    // The wait is longer than it takes an abandoned lease to expire.
    await sleep(20_000);
    expect(await holder()).toBe("hold-managers.sh");
    await runBackupScript("hold-managers.sh", namespace, "release");
    // A real leader's identity has the form host_id.
    await waitUntil(async () => (await holder())?.includes("_") === true, workspace.signal);
  });
});
