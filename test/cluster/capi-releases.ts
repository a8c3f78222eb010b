// Writes Cluster API releases to a local folder, which the real clusterctl reads instead of downloading them.

import {mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {parse, parseAllDocuments, stringify} from "yaml";
import {
  type LabManagementCluster,
  prepareUpstreamManifests,
  readManifests,
  waitUntilCrdsEstablished
} from "../../lab/cluster-api.js";
import {prepareGoModule, runGoCommand} from "../../lab/go-programs.js";
import {catalog} from "../support/library.js";
import type {Node} from "./node.js";

/** The providers in a Cluster API release. `manager` is the name that the lab uses for the controller. */
export const capiProviders = [
  {manager: "core", label: "cluster-api", name: "cluster-api", type: "CoreProvider", flag: "--core"},
  {manager: "cabpk", label: "bootstrap-kubeadm", name: "kubeadm", type: "BootstrapProvider", flag: "--bootstrap"},
  {
    manager: "kcp",
    label: "control-plane-kubeadm",
    name: "kubeadm",
    type: "ControlPlaneProvider",
    flag: "--control-plane"
  }
] as const;

/** The kinds to install. CRDs, RBAC rules and webhooks come from the lab, whatever the version. */
const KINDS = ["Namespace", "ServiceAccount", "Deployment"];

/**
 * Installs a version with the inventory that `clusterctl init` would leave. That command is not used because it
 * downloads cert-manager. Releases are written for this version and for the latest patch of each minor version. Each
 * contains the upstream Deployment with the matching image tag.
 */
export async function installRelease(
  {workspace, kubernetes}: LabManagementCluster,
  {run}: Node,
  installed: string
): Promise<void> {
  const {folder, signal} = workspace;
  const {api} = kubernetes.apiServer;
  const source = (
    await runGoCommand(prepareGoModule("cluster-api").folder, [
      "list",
      "-m",
      "-f",
      "{{.Dir}}",
      "sigs.k8s.io/cluster-api"
    ])
  ).trim();
  const versions = [
    installed,
    ...catalog.capiVersions.filter(({component}) => component === "capi").map(({patch}) => patch)
  ];
  // The lab's release does not list the newer one, which has the same contract.
  const metadata = parse(readFileSync(join(source, "metadata.yaml"), "utf8"));
  metadata.releaseSeries.unshift({major: 1, minor: 15, contract: "v1beta2"});
  const releasePath = (label: string, version: string, name = "components.yaml") =>
    join(folder, "releases", label, version, name);
  const providers = capiProviders.map(({label, name, type}) => ({name, type, url: releasePath(label, installed)}));
  mkdirSync(join(folder, "cluster-api"));
  writeFileSync(join(folder, "cluster-api/clusterctl.yaml"), JSON.stringify({providers}));
  for (const definition of readManifests(join(source, "cmd/clusterctl/config/manifest/clusterctl-api.yaml")))
    await api.apply(definition);
  await waitUntilCrdsEstablished(api, signal);
  for (const {manager, label, name, type, flag} of capiProviders) {
    const documents = parseAllDocuments(
      await run(`kubectl kustomize ${join(await prepareUpstreamManifests(), manager, "default")}`)
    );
    const kept = documents.map((document) => document.toJS()).filter(({kind}) => KINDS.includes(kind));
    const components = kept.map((object) => stringify(object, {lineWidth: 0})).join("---\n");
    for (const version of versions) {
      mkdirSync(releasePath(label, version, ""), {recursive: true});
      writeFileSync(releasePath(label, version), components.replace(/(image: \S+):\S+/, `$1:${version}`));
      writeFileSync(releasePath(label, version, "metadata.yaml"), stringify(metadata));
    }
    await run(`CLUSTER_TOPOLOGY=true clusterctl generate provider ${flag} ${name}:${installed} | kubectl apply -f -`);
    const namespace = kept.find(({kind}) => kind === "Namespace").metadata.name;
    const labels = {
      "clusterctl.cluster.x-k8s.io": "",
      "clusterctl.cluster.x-k8s.io/core": "inventory",
      "cluster.x-k8s.io/provider": label
    };
    await api.apply({
      apiVersion: "clusterctl.cluster.x-k8s.io/v1alpha3",
      kind: "Provider",
      metadata: {name: label, namespace, labels},
      providerName: name,
      type,
      version: installed
    });
  }
}
