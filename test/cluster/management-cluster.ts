// Starts a realistic management cluster. The control plane and the Cluster API webhooks are real, kwok makes nodes
// and pods ready, and a fake provisions clusters in place of the controllers and the cloud.

import {execFile} from "node:child_process";
import {readFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {startLabManagementCluster} from "../../lab/cluster-api.js";
import {buildGoProgram, prepareGoModule, runGoCommand} from "../../lab/go-programs.js";
import type {KubernetesApiClient} from "../../lab/kubernetes.js";
import {type LabWorkspace, startServer} from "../../lab/processes.js";

export interface ManagementCluster {
  readonly api: KubernetesApiClient;
  /** The address of etcd. */
  readonly etcd: string;
  readonly kubeconfig: string;
  readonly kubectl: (...args: string[]) => Promise<string>;
  /** Returns the items that `kubectl get` lists for the arguments. */
  // biome-ignore lint/suspicious/noExplicitAny: Tests read arbitrary fields of arbitrary Kubernetes objects.
  readonly items: (...args: string[]) => Promise<any>;
  readonly addNodes: (groups: readonly Machines[], isTainted: boolean) => Promise<void>;
  readonly addStorage: () => Promise<unknown>;
  readonly addHosts: (count: number) => Promise<void>;
  readonly provision: (boot: (name: string, namespace: string) => Promise<string>) => Promise<void>;
}

export interface Machines {
  readonly count: number;
  readonly vcpu: number;
  readonly memoryGiB: number;
}

const CONTROL_PLANE = "node-role.kubernetes.io/control-plane";
const MERGE = {method: "PATCH", contentType: "application/merge-patch+json"};
const STAGES = ["node/fast/node-initialize", "pod/fast/pod-ready", "pod/fast/pod-complete", "pod/fast/pod-delete"];

export async function startManagementCluster(workspace: LabWorkspace): Promise<ManagementCluster> {
  const {kubernetes, clusterApi} = await startLabManagementCluster(workspace);
  const {api} = kubernetes.apiServer;
  const kubeconfig = kubernetes.apiServer.kubeconfig("admin");
  const program = await buildGoProgram("kubectl");
  const kubectl = async (...args: string[]) =>
    (await promisify(execFile)(program, ["--kubeconfig", kubeconfig, ...args], {maxBuffer: 2 ** 26})).stdout;
  const items = async (...args: string[]) => JSON.parse(await kubectl("get", "-o", "json", ...args)).items;

  await clusterApi.infrastructure.stop();
  await kubectl("label", "customresourcedefinitions", "--all", "clusterctl.cluster.x-k8s.io=");
  const devCrds =
    (await kubectl("get", "customresourcedefinitions", "-o", "name")).match(/.*\/(?:dev|docker).*/g) ?? [];
  await kubectl("delete", ...devCrds);
  for (const name of ["core", "kcp", "cabpk"] as const) {
    await clusterApi[name].stop();
    await clusterApi[name].start(["--watch-filter=nothing"]);
  }
  const source = (
    await runGoCommand(prepareGoModule("kwok").folder, ["list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/kwok"])
  ).trim();
  const stages = STAGES.map((stage) => `--config=${join(source, "kustomize/stage", stage)}.yaml`);
  const argsByProgram = {
    kwok: [...stages, "--manage-all-nodes", "--node-lease-duration-seconds=40"],
    "kube-scheduler": ["--secure-port=0", "--leader-elect=false"]
  };
  for (const name of ["kwok", "kube-scheduler"] as const) {
    const args = [`--kubeconfig=${kubeconfig}`, ...argsByProgram[name]];
    await startServer(workspace, await buildGoProgram(name), args, async () => true, {env: {HOME: workspace.folder}});
  }

  /** Adds groups of nodes. The first group is the control plane, which has kubeadm's taint if `isTainted` is true. */
  async function addNodes(groups: readonly Machines[], isTainted: boolean): Promise<void> {
    for (const [group, {count, vcpu, memoryGiB}] of groups.entries())
      for (let index = 0; index < count; index++) {
        const name = `node-${group}-${index}`;
        const labels = {
          "kubernetes.io/hostname": name,
          "kubernetes.io/os": "linux",
          ...(!group && {[CONTROL_PLANE]: ""})
        };
        const taints = !group && isTainted ? [{key: CONTROL_PLANE, effect: "NoSchedule"}] : [];
        const allocatable = {cpu: String(vcpu), memory: `${memoryGiB}Gi`, pods: "110"};
        const status = {allocatable, capacity: allocatable};
        const body = {apiVersion: "v1", kind: "Node", metadata: {name, labels}, spec: {taints}, status};
        await api.call("/api/v1/nodes", {method: "POST", body});
        await api.call(`/api/v1/nodes/${name}/status`, {...MERGE, body: {status}});
      }
  }

  const metadata = {name: "disks", annotations: {"storageclass.kubernetes.io/is-default-class": "true"}};
  const addStorage = () =>
    api.apply({apiVersion: "storage.k8s.io/v1", kind: "StorageClass", metadata, provisioner: "disks"});

  async function addHosts(count: number): Promise<void> {
    const path = "/apis/metal3.io/v1alpha1/namespaces/fleet-clusters/baremetalhosts";
    for (let index = 0; index < count; index++) {
      const metadata = {name: `host-${index}`, namespace: "fleet-clusters"};
      await api.apply({apiVersion: "metal3.io/v1alpha1", kind: "BareMetalHost", metadata, spec: {online: true}});
      const status = {
        errorCount: 0,
        errorMessage: "",
        operationalStatus: "OK",
        poweredOn: false,
        provisioning: {ID: "", state: "available"}
      };
      await api.call(`${path}/${metadata.name}/status`, {...MERGE, body: {status}});
    }
  }

  /**
   * Assigns an address to each load balancer, and issues the monitoring certificates from an existing CA as
   * cert-manager would.
   */
  async function reconcileServicesAndCertificates(): Promise<void> {
    const list = async (path: string) => JSON.parse((await api.call(path)).body.replace(/^404.*/, "{}")).items ?? [];
    for (const {metadata, spec} of await list("/api/v1/services")) {
      const path = `/api/v1/namespaces/${metadata.namespace}/services/${metadata.name}/status`;
      const status = {loadBalancer: {ingress: [{ip: "10.0.0.9"}]}};
      if (spec.type === "LoadBalancer") await api.call(path, {...MERGE, body: {status}});
    }
    const path = "/apis/cert-manager.io/v1/namespaces/monitoring";
    for (const {metadata, spec} of await list(`${path}/certificates`)) {
      const issuer = (await api.get(`${path}/issuers/${spec.issuerRef.name}`)) as {spec: {ca: {secretName: string}}};
      const {secretName: authority} = issuer.spec.ca;
      await api.get(`/api/v1/namespaces/monitoring/secrets/${authority}`);
      const stringData = {"tls.crt": `${spec.commonName}, signed by ${authority}`, "tls.key": "PRIVATE KEY"};
      const secret = {name: spec.secretName, namespace: "monitoring"};
      await api.apply({apiVersion: "v1", kind: "Secret", metadata: secret, stringData});
      const status = {conditions: [{type: "Ready", status: "True"}]};
      await api.call(`${path}/certificates/${metadata.name}/status`, {...MERGE, body: {status}});
    }
  }

  /**
   * Makes each new cluster available, with the owner references and control plane machines that the controllers
   * would create. Rejects if a cluster refers to a missing object. `boot` returns the path of the cluster's
   * kubeconfig.
   */
  async function provision(boot: (name: string, namespace: string) => Promise<string>): Promise<void> {
    await reconcileServicesAndCertificates();
    const clusters = JSON.parse((await api.call("/apis/cluster.x-k8s.io/v1beta2/clusters")).body).items;
    for (const {apiVersion, metadata, spec, status} of clusters) {
      if (status?.conditions) continue;
      const {name, namespace, uid} = metadata;
      const path = `/apis/${apiVersion}/namespaces/${namespace}`;
      const labels = {"cluster.x-k8s.io/cluster-name": name};
      const ownership = {ownerReferences: [{apiVersion, kind: "Cluster", name, uid}]};
      const adopt = async (ref: {apiGroup: string; kind: string; name: string}) => {
        const target = ["-n", namespace, `${ref.kind}.${ref.apiGroup}`, ref.name];
        return JSON.parse(
          await kubectl("patch", ...target, "--type=merge", "-o=json", "-p", JSON.stringify({metadata: ownership}))
        );
      };
      if (spec.infrastructureRef) {
        const kinds = ["-n", namespace, "machinedeployments,machinehealthchecks"];
        const children = (await items(...kinds)).filter(
          (resource: {spec: {clusterName: string}}) => resource.spec.clusterName === name
        );
        await adopt(spec.infrastructureRef);
        const controlPlane = (await adopt(spec.controlPlaneRef)).spec;
        const {infrastructureRef} = controlPlane.machineTemplate.spec;
        await adopt(infrastructureRef);
        for (const {kind, metadata, spec} of children) {
          await adopt({apiGroup: "cluster.x-k8s.io", kind, name: metadata.name});
          const machine = spec.template?.spec;
          for (const ref of machine ? [machine.infrastructureRef, machine.bootstrap.configRef] : []) await adopt(ref);
        }
        for (let index = 0; index < controlPlane.replicas; index++) {
          const machine = {name: `${name}-${index}`, namespace, labels, ...ownership};
          const machineSpec = {clusterName: name, infrastructureRef, bootstrap: {dataSecretName: name}};
          await api.apply({apiVersion, kind: "Machine", metadata: machine, spec: machineSpec});
          await api.call(`${path}/machines/${machine.name}/status`, {
            ...MERGE,
            body: {status: {nodeRef: {name: machine.name}}}
          });
        }
        const secret = {name: `${name}-kubeconfig`, namespace, labels, ...ownership};
        const stringData = {value: readFileSync(await boot(name, namespace), "utf8")};
        await api.apply({apiVersion: "v1", kind: "Secret", metadata: secret, stringData});
      }
      const condition = {
        status: "True",
        reason: "Simulated",
        message: "",
        lastTransitionTime: metadata.creationTimestamp
      };
      const conditions = ["Available", "ControlPlaneInitialized"].map((type) => ({type, ...condition}));
      const initialization = {infrastructureProvisioned: true, controlPlaneInitialized: true};
      await api.call(`${path}/clusters/${name}/status`, {...MERGE, body: {status: {conditions, initialization}}});
    }
  }
  return {api, etcd: kubernetes.etcd.address, kubeconfig, kubectl, items, addNodes, addStorage, addHosts, provision};
}
