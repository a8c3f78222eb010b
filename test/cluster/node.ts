// Simulates a management cluster node, with a shell for the administrator and a kubelet for etcd and the
// controllers.

import {execFile} from "node:child_process";
import {mkdirSync, readFileSync, symlinkSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {parse} from "yaml";
import type {LabManagementCluster} from "../../lab/cluster-api.js";
import {buildGoProgram, prepareGoModule} from "../../lab/go-programs.js";
import {waitUntil} from "../../lab/processes.js";
import {isVersionAtLeast, toMinorVersion} from "../../src/lib/inputs/catalog/versions.js";
import {isFlagSupportedInVersion} from "../../src/operations/config/flags.js";
import {tables} from "../support/config-context.js";
import {capiProviders} from "./capi-releases.js";

export interface Node {
  /** The folder that contains the real kubectl and clusterctl. */
  readonly programs: string;
  /**
   * Runs commands with /etc/kubernetes mapped to a workspace folder, and returns their output once all pods are
   * ready again. Rejects if a command fails or a pod does not start.
   */
  readonly run: (commands: string) => Promise<string>;
}

/**
 * Returns shims that skip sleeps, bypass sudo, and send a pod's etcdctl calls to the lab's etcd, which has no TLS.
 */
const buildShims = (programs: string, etcd: string) => ({
  sleep: "",
  sudo: 'exec "$@"',
  kubectl: `[[ "$*" == *" exec pod/etcd-node -- etcdctl "* ]] || exec ${programs}/kubectl "$@"
for word in "\${@:7}"; do
  case $word in --cacert=* | --cert=* | --key=*) ;; *) words+=("\${word/https:\\/\\/127.0.0.1:2379/${etcd}}") ;; esac
done
exec ${programs}/etcdctl "\${words[@]}"`
});

/** Starts the node. The lab's etcd runs from the manifest that kubeadm writes for the given quota in bytes. */
export async function startNode(laboratory: LabManagementCluster, quota: number): Promise<Node> {
  const {workspace, kubernetes} = laboratory;
  const {folder, signal} = workspace;
  const programs = join(folder, "programs");
  const shims = join(folder, "stand-ins");
  const etc = join(folder, "etc");
  const manifests = join(etc, "manifests");
  for (const path of [programs, shims, manifests]) mkdirSync(path, {recursive: true});
  for (const name of ["kubectl", "kubeadm", "clusterctl", "etcdctl"] as const)
    symlinkSync(await buildGoProgram(name), join(programs, name));
  for (const [name, text] of Object.entries(buildShims(programs, kubernetes.etcd.address)))
    writeFileSync(join(shims, name), `#!/usr/bin/env bash\n${text}\n`, {mode: 0o755});
  const env = {
    PATH: `${shims}:${programs}:${process.env.PATH}`,
    HOME: folder,
    XDG_CONFIG_HOME: folder,
    CLUSTERCTL_DISABLE_VERSIONCHECK: "true",
    KUBECONFIG: kubernetes.apiServer.kubeconfig("admin")
  };
  const ended = new AbortController();
  workspace.onClose(async () => ended.abort());
  const options = {cwd: folder, env, maxBuffer: 2 ** 26, signal: ended.signal};
  const shell = (commands: string) =>
    promisify(execFile)("sh", ["-ec", commands.replaceAll("/etc/kubernetes", etc)], options);

  const configuration = {
    apiVersion: "kubeadm.k8s.io/v1beta4",
    kind: "ClusterConfiguration",
    kubernetesVersion: prepareGoModule("kubernetes").version,
    etcd: {local: {extraArgs: [{name: "quota-backend-bytes", value: String(quota)}]}}
  };
  writeFileSync(join(folder, "kubeadm.yaml"), JSON.stringify(configuration));
  await shell(`KUBEADM_INIT_DRYRUN_DIR=${manifests} kubeadm init phase etcd local --config kubeadm.yaml --dry-run`);
  const runEtcd = etcdKubelet(laboratory, join(manifests, "etcd.yaml"));
  const runManagers = managerKubelet(laboratory);
  await runEtcd();

  const run = async (commands: string) => {
    let isFinished = false;
    const running = shell(commands).finally(() => (isFinished = true));
    const isSettled = async () => {
      const wasFinished = isFinished;
      await runEtcd();
      return (await runManagers()) && wasFinished;
    };
    const [{stdout}] = await Promise.all([running, waitUntil(isSettled, signal, 250)]);
    return stdout;
  };
  return {programs, run};
}

/**
 * Returns a sync function that restarts etcd with the new quota and updates its pod whenever the manifest changes.
 */
function etcdKubelet({kubernetes: {etcd, apiServer}}: LabManagementCluster, file: string) {
  let running = "";
  return async () => {
    if (readFileSync(file, "utf8") === running) return;
    running = readFileSync(file, "utf8");
    const pod = parse(running);
    await etcd.stop();
    await etcd.start(pod.spec.containers[0].command.filter((word: string) => word.startsWith("--quota")));
    await apiServer.api.call("/api/v1/namespaces/kube-system/pods/etcd-node", {method: "DELETE"});
    await apiServer.api.apply({...pod, metadata: {...pod.metadata, name: "etcd-node"}});
  };
}

interface Pod {
  readonly metadata: {readonly name: string; readonly namespace: string; readonly labels: Record<string, string>};
  readonly spec: {readonly containers: readonly [{readonly image: string; readonly args: readonly string[]}]};
  readonly status: {readonly phase: string};
}

interface Deployment {
  readonly metadata: {readonly generation: number};
  readonly spec: {readonly replicas: number};
  readonly status: Readonly<Record<string, number>>;
}

/**
 * Returns a sync function that starts pending pods and reports whether every Deployment is rolled out. A pod at the
 * lab's version or a later one runs the lab's controller with the pod's arguments, except for the address and leader
 * election, which need a real pod. A pod at another minor version has its flags validated against that version.
 */
function managerKubelet({kubernetes: {apiServer}, clusterApi}: LabManagementCluster) {
  const {api} = apiServer;
  const list = async <T>(path: string) =>
    ((await api.get(`${path}?labelSelector=cluster.x-k8s.io/provider`)) as {items: T[]}).items;
  const start = async ({metadata, spec}: Pod) => {
    const [{image, args}] = spec.containers;
    const version = image.replace(/.*:/, "");
    const name = capiProviders.find(({label}) => label === metadata.labels["cluster.x-k8s.io/provider"])?.manager;
    if (!name) throw new Error(`${metadata.name} is no manager`);
    const labVersion = prepareGoModule("cluster-api").version;
    if (toMinorVersion(version) !== toMinorVersion(labVersion)) {
      const unknown = args.find((word) => !isFlagSupportedInVersion(tables, name, word.replace(/=.*/, ""), version));
      if (unknown) throw new Error(`${name} ${version}: unknown flag: ${unknown}`);
    }
    if (isVersionAtLeast(version, labVersion)) {
      const {stop, start, ports} = clusterApi[name];
      await stop();
      return start([...args, "--leader-elect=false", `--diagnostics-address=127.0.0.1:${ports.metrics}`]);
    }
  };
  return async () => {
    for (const pod of await list<Pod>("/api/v1/pods")) {
      if (pod.status.phase !== "Pending") continue;
      await start(pod);
      const ready = {type: "Ready", status: "True", lastTransitionTime: new Date().toISOString()};
      const body = {status: {phase: "Running", conditions: [ready]}};
      const path = `/api/v1/namespaces/${pod.metadata.namespace}/pods/${pod.metadata.name}/status`;
      await api.call(path, {method: "PATCH", body, contentType: "application/merge-patch+json"});
    }
    return (await list<Deployment>("/apis/apps/v1/deployments")).every(
      ({metadata, spec, status}) =>
        status.observedGeneration === metadata.generation &&
        [status.replicas, status.updatedReplicas, status.availableReplicas].every((count) => count === spec.replicas)
    );
  };
}
