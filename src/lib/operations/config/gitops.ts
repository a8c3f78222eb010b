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

/** Without the tree Argo CD runs in a management cluster, and a single one is its own, which it calls so. */
function argoFiles(context: FleetContext, hasTree: boolean): ConfigFile[] {
  const all = sitesOf(context.plan);
  const isOwn = !hasTree && all.length === 1;
  const sites = all.map(({id, regionSlug, path}) => ({name: isOwn ? "in-cluster" : id, region: regionSlug, path}));
  const names = ["argo-cd/project.yaml", "argo-cd/application-set.yaml"] as const;
  const repository = context.addresses?.get(GIT_REPOSITORY_URL)?.[0] ?? "https://git.example.com/fleet.git";
  return names.map((name) => manifestFile(name, context, {places: {sites, hasTree, repository}}));
}

/**
 * The output as a repository that Argo CD follows: what all management clusters share once, then a folder for each
 * region and in it one for each management cluster. The object store is a part of it where it holds no keys. Source:
 * S001's GitOps tree.
 */
export function gitopsFiles(context: FleetContext, isInRepository: boolean): ConfigFile[] {
  const shared = ["../priority", "../monitoring", ...(isInRepository ? ["../object-store"] : [])];
  return [
    ...argoFiles(context, true),
    kustomization("priority", {resources: ["cluster-api.yaml"]}, "API Priority and Fairness settings for Cluster API."),
    kustomization("policies", {resources: shared}, "Resources that apply to every management cluster."),
    ...sitesOf(context.plan).flatMap((site) => siteFiles(site, context))
  ];
}

const SIDECARS = "thanos-sidecar.yaml";

function siteFiles(site: Site, context: FleetContext): ConfigFile[] {
  const beside = [...(hasOwnEtcd(context) ? [ETCD_METRICS] : []), ...(usesThanos(context.plan) ? [SIDECARS] : [])];
  const resources = ["../../../policies", "prometheus.yaml", ...beside, "clusters"];
  const labels = {"cluster-region": site.regionSlug, [CLUSTER_LABEL.replace("_", "-")]: site.id};
  const places = {id: site.id, labels, namespaces: clusterNamespaces(context).map((name) => ({name}))};
  const ofClusters = `Workload clusters managed by ${site.id}. Add their manifests here, but do not commit Secrets that contain credentials.`;
  return [
    kustomization(site.path, {resources}, `Resources for management cluster ${site.id}.`),
    kustomization(`${site.path}/clusters`, {resources: ["namespaces.yaml"]}, ofClusters),
    manifestFile("clusters/namespaces.yaml", context, {path: `${site.path}/clusters/namespaces.yaml`, places})
  ];
}

/** What has Argo CD or Flux apply management/ and the folder of each management cluster. */
export function deliveryFile(path: "argo-cd.yaml" | "flux.yaml", context: FleetContext): ConfigFile {
  const sites = sitesOf(context.plan).map(({id, path}) => ({name: id, path}));
  if (path === "flux.yaml")
    return manifestFile(path, context, {places: {folders: [{name: "management", path: "management"}, ...sites]}});
  const about =
    "Configures Argo CD to sync management/ and each management cluster's directory. Set GIT_REPOSITORY_URL in values.sh, regenerate the files, and apply this file. If you have several management clusters, register each by name, for example: argocd cluster add CONTEXT --name mc2. Automatic pruning is off, because deleting a Cluster object also deletes its machines.";
  return joinedFile(path, about, argoFiles(context, false));
}
