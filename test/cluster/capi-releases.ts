// Releases of Cluster API in a folder, where the real clusterctl finds them in place of their address.

import {cpSync, mkdirSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {parseAllDocuments, stringify} from "yaml";
import {
  type LabManagementCluster,
  prepareUpstreamManifests,
  readManifests,
  waitUntilCrdsEstablished
} from "../../lab/cluster-api.js";
import {prepareGoModule, runGoCommand} from "../../lab/go-programs.js";
import {catalog} from "../library.js";
import type {Node} from "./node.js";

/** The providers that are released as one, by the names that the laboratory has for their managers. */
export const released = [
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

/** Definitions, rights and webhooks are those of the laboratory, whatever the version. */
const KINDS = ["Namespace", "ServiceAccount", "Deployment"];

/**
 * Installs a version with the inventory that `clusterctl init` leaves, which itself would fetch cert-manager. There are the
 * releases of that version and of the last patch of each minor; each has upstream's Deployment with its own image.
 */
export async function installRelease({workspace, kubernetes}: LabManagementCluster, {run}: Node, installed: string) {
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
  const fileOf = (label: string, version: string, name = "components.yaml") =>
    join(folder, "releases", label, version, name);
  const providers = released.map(({label, name, type}) => ({name, type, url: fileOf(label, installed)}));
  mkdirSync(join(folder, "cluster-api"));
  writeFileSync(join(folder, "cluster-api/clusterctl.yaml"), JSON.stringify({providers}));
  for (const definition of readManifests(join(source, "cmd/clusterctl/config/manifest/clusterctl-api.yaml")))
    await api.apply(definition);
  await waitUntilCrdsEstablished(api, signal);
  for (const {manager, label, name, type, flag} of released) {
    const all = parseAllDocuments(
      await run(`kubectl kustomize ${join(await prepareUpstreamManifests(), manager, "default")}`)
    );
    const kept = all.map((document) => document.toJS()).filter(({kind}) => KINDS.includes(kind));
    const components = kept.map((object) => stringify(object, {lineWidth: 0})).join("---\n");
    for (const version of versions) {
      mkdirSync(fileOf(label, version, ""), {recursive: true});
      writeFileSync(fileOf(label, version), components.replace(/(image: \S+):\S+/, `$1:${version}`));
      cpSync(join(source, "metadata.yaml"), fileOf(label, version, "metadata.yaml"));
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
      ...{providerName: name, type, version: installed}
    });
  }
}
