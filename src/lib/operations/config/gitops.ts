// Generates the Kustomize directory tree and the Argo CD or Flux objects that deliver the configuration from Git.

import {usesThanos} from "../../sizing/fleet/size-fleet.js";
import {type ConfigFile, joinedFile} from "./config-file.js";
import {
  CLUSTER_LABEL,
  clusterNamespaces,
  ETCD_METRICS,
  type FleetContext,
  hasOwnEtcd,
  type Site,
  sitesOf
} from "./context.js";
import {GIT_REPOSITORY_URL} from "./user-values/address-names.js";
import {kustomization, manifestFile} from "./yaml.js";

/**
 * Generates the Argo CD project and ApplicationSet. Without the GitOps tree, Argo CD runs in a management cluster, so a
 * single management cluster is addressed as "in-cluster".
 */
function argoFiles(context: FleetContext, hasTree: boolean): ConfigFile[] {
  const allSites = sitesOf(context.plan);
  const isInCluster = !hasTree && allSites.length === 1;
  const sites = allSites.map(({id, regionSlug, path}) => ({
    name: isInCluster ? "in-cluster" : id,
    region: regionSlug,
    path
  }));
  const names = ["argo-cd/project.yaml", "argo-cd/application-set.yaml"] as const;
  const repository = context.addresses?.get(GIT_REPOSITORY_URL)?.[0] ?? "https://git.example.com/fleet.git";
  return names.map((name) => manifestFile(name, context, {places: {sites, hasTree, repository}}));
}

/**
 * Generates a repository layout for Argo CD, with shared resources at the top and a directory for each region and
 * management cluster. Source: the GitOps tree in S001.
 *
 * @param includeObjectStore whether to include the object store Secret, which is safe only if it contains no keys
 */
export function gitopsFiles(context: FleetContext, includeObjectStore: boolean): ConfigFile[] {
  const shared = ["../priority", "../monitoring", ...(includeObjectStore ? ["../object-store"] : [])];
  return [
    ...argoFiles(context, true),
    kustomization("priority", {resources: ["cluster-api.yaml"]}, "API Priority and Fairness settings for Cluster API."),
    kustomization("policies", {resources: shared}, "Resources that apply to every management cluster."),
    ...sitesOf(context.plan).flatMap((site) => siteFiles(site, context))
  ];
}

const SIDECARS = "thanos-sidecar.yaml";

function siteFiles(site: Site, context: FleetContext): ConfigFile[] {
  const optionalFiles = [
    ...(hasOwnEtcd(context) ? [ETCD_METRICS] : []),
    ...(usesThanos(context.plan) ? [SIDECARS] : [])
  ];
  const resources = ["../../../policies", "prometheus.yaml", ...optionalFiles, "clusters"];
  const labels = {"cluster-region": site.regionSlug, [CLUSTER_LABEL.replace("_", "-")]: site.id};
  const params = {id: site.id, labels, namespaces: clusterNamespaces(context).map((name) => ({name}))};
  const clustersDescription = `Workload clusters managed by ${site.id}. Add their manifests here, but do not commit Secrets that contain credentials.`;

  return [
    kustomization(site.path, {resources}, `Resources for management cluster ${site.id}.`),
    kustomization(`${site.path}/clusters`, {resources: ["namespaces.yaml"]}, clustersDescription),
    manifestFile("clusters/namespaces.yaml", context, {path: `${site.path}/clusters/namespaces.yaml`, places: params})
  ];
}

/** Generates the manifest that makes Argo CD or Flux apply management/ and each management cluster's directory. */
export function deliveryFile(path: "argo-cd.yaml" | "flux.yaml", context: FleetContext): ConfigFile {
  const sites = sitesOf(context.plan).map(({id, path}) => ({name: id, path}));
  if (path === "flux.yaml")
    return manifestFile(path, context, {places: {folders: [{name: "management", path: "management"}, ...sites]}});

  const about =
    "Configures Argo CD to sync management/ and each management cluster's directory. Set GIT_REPOSITORY_URL in values.sh, regenerate the files, and apply this file. If you have several management clusters, register each by name, for example: argocd cluster add CONTEXT --name mc2. Automatic pruning is off, because deleting a Cluster object also deletes its machines.";
  return joinedFile(path, about, argoFiles(context, false));
}
