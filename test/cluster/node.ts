// A stand-in for the node of a management cluster: a shell for its administrator, and a kubelet for etcd and the managers.

import {execFile} from "node:child_process";
import {mkdirSync, readFileSync, symlinkSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {parse} from "yaml";
import type {LabManagementCluster} from "../../lab/cluster-api.js";
import {buildGoProgram, prepareGoModule} from "../../lab/go-programs.js";
import {waitUntil} from "../../lab/processes.js";
import {toMinorVersion} from "../../src/lib/catalog/versions.js";
import {isFlagSupported} from "../../src/lib/operations/config/flags.js";
import {tables} from "../config-context.js";
import {released} from "./capi-releases.js";

export interface Node {
  /** The folder of the real kubectl and clusterctl. */
  readonly programs: string;
  /**
   * Runs commands, in which /etc/kubernetes is a folder of the workspace, and gives what they print once all pods are
   * ready again. Rejects where a command fails or a pod does not start.
   */
  readonly run: (commands: string) => Promise<string>;
}

/** Pauses take no time, everybody is root, and the etcdctl of a pod reaches the laboratory's etcd, which has no TLS. */
const standIns = (programs: string, etcd: string) => ({
  sleep: "",
  sudo: 'exec "$@"',
  kubectl: `[[ "$*" == *" exec pod/etcd-node -- etcdctl "* ]] || exec ${programs}/kubectl "$@"
for word in "\${@:7}"; do
  case $word in --cacert=* | --cert=* | --key=*) ;; *) words+=("\${word/https:\\/\\/127.0.0.1:2379/${etcd}}") ;; esac
done
exec ${programs}/etcdctl "\${words[@]}"`
});

/** Has the laboratory's etcd run by the manifest that kubeadm writes for a quota. */
export async function startNode(laboratory: LabManagementCluster, quota: number): Promise<Node> {
  const {workspace, kubernetes} = laboratory;
  const {folder, signal} = workspace;
  const [programs, shims, etc] = [join(folder, "programs"), join(folder, "stand-ins"), join(folder, "etc")];
  const manifests = join(etc, "manifests");
  for (const path of [programs, shims, manifests]) mkdirSync(path, {recursive: true});
  for (const name of ["kubectl", "kubeadm", "clusterctl", "etcdctl"] as const)
    symlinkSync(await buildGoProgram(name), join(programs, name));
  for (const [name, text] of Object.entries(standIns(programs, kubernetes.etcd.address)))
    writeFileSync(join(shims, name), `#!/usr/bin/env bash\n${text}\n`, {mode: 0o755});
  const env = {
    PATH: `${shims}:${programs}:${process.env.PATH}`,
    ...{HOME: folder, XDG_CONFIG_HOME: folder, CLUSTERCTL_DISABLE_VERSIONCHECK: "true"},
    KUBECONFIG: kubernetes.apiServer.kubeconfig("admin")
  };
  const ended = new AbortController();
  workspace.onClose(async () => ended.abort());
  const options = {cwd: folder, env, maxBuffer: 2 ** 26, signal: ended.signal};
  const shell = (commands: string) =>
    promisify(execFile)("sh", ["-ec", commands.replaceAll("/etc/kubernetes", etc)], options);

  const configuration = {
    ...{apiVersion: "kubeadm.k8s.io/v1beta4", kind: "ClusterConfiguration"},
    kubernetesVersion: prepareGoModule("kubernetes").version,
    etcd: {local: {extraArgs: [{name: "quota-backend-bytes", value: String(quota)}]}}
  };
  writeFileSync(join(folder, "kubeadm.yaml"), JSON.stringify(configuration));
  await shell(`KUBEADM_INIT_DRYRUN_DIR=${manifests} kubeadm init phase etcd local --config kubeadm.yaml --dry-run`);
  const [runEtcd, runManagers] = [etcdKubelet(laboratory, join(manifests, "etcd.yaml")), managerKubelet(laboratory)];
  await runEtcd();

  const run = async (commands: string) => {
    let isOver = false;
    const running = shell(commands).finally(() => (isOver = true));
    const isAtRest = async () => {
      const wasOver = isOver;
      await runEtcd();
      return (await runManagers()) && wasOver;
    };
    const [{stdout}] = await Promise.all([running, waitUntil(isAtRest, signal, 250)]);
    return stdout;
  };
  return {programs, run};
}

/** Whenever its manifest is another, starts etcd anew with the quota there, and shows the pod. */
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
 * Starts the pods that wait, and tells whether every Deployment is rolled out. One of the minor that the laboratory has is the
 * real manager with the pod's arguments, but for its address and its lease, which only a real pod can take. One of another
 * minor takes the flags that this has, and does nothing.
 */
function managerKubelet({kubernetes: {apiServer}, clusterApi}: LabManagementCluster) {
  const {api} = apiServer;
  const list = async <T>(path: string) =>
    ((await api.get(`${path}?labelSelector=cluster.x-k8s.io/provider`)) as {items: T[]}).items;
  const start = async ({metadata, spec}: Pod) => {
    const [{image, args}] = spec.containers;
    const version = image.replace(/.*:/, "");
    const name = released.find(({label}) => label === metadata.labels["cluster.x-k8s.io/provider"])?.manager;
    if (!name) throw new Error(`${metadata.name} is no manager`);
    if (toMinorVersion(version) === toMinorVersion(prepareGoModule("cluster-api").version)) {
      const {stop, start, ports} = clusterApi[name];
      await stop();
      return start([...args, "--leader-elect=false", `--diagnostics-address=127.0.0.1:${ports.metrics}`]);
    }
    const unknown = args.find((word) => !isFlagSupported(tables, name, word.replace(/=.*/, ""), version));
    if (unknown) throw new Error(`${name} ${version}: unknown flag: ${unknown}`);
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
