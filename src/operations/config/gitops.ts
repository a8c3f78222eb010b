// Generates the Kustomize directory tree and the Argo CD or Flux objects that deliver the configuration from Git.

import {getModelParameterRow} from "../../lib/inputs/catalog/lookup.js";
import {usesThanos} from "../../lib/model/fleet/size-fleet.js";
import {getPlanOrigin} from "../../lib/model/plan/origin.js";
import {resolveInfrastructureProviderTemplates} from "./clusters/templates.js";
import {type ConfigFile, joinYamlFiles} from "./config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  ETCD_METRICS_FILE_NAME,
  hasExternalEtcd,
  hasSeveralManagementClusters,
  listManagementClusterLocations,
  listWorkloadClusterNamespaces,
  MANAGEMENT_CLUSTER_PROMETHEUS_LABEL
} from "./context.js";
import type {MetricsBucket, MetricsSite} from "./monitoring/ingestion.js";
import {listMetricsSites, listUsedBuckets} from "./monitoring/ingestion.js";
import {formatObjectStoreFolder} from "./monitoring/object-store.js";
import {RECEIVE_FILE_NAME} from "./monitoring/receive.js";
import {createKustomizationFile, renderManifestFile} from "./template-renderer.js";
import {GIT_REPOSITORY_URL_VARIABLE} from "./user-values/address-names.js";

/**
 * Generates the Argo CD AppProject and ApplicationSet that sync each management cluster from Git.
 *
 * @param hasTree whether the full GitOps repository layout is generated too. If not, Argo CD runs in a management
 *   cluster, so a lone management cluster is addressed as "in-cluster".
 */
function argoFiles(context: ConfigAndAlertGenerationInputs, hasTree: boolean): ConfigFile[] {
  const isInCluster = !hasTree && !hasSeveralManagementClusters(context.plan);
  const sites = listManagementClusterLocations(context.plan).map(({id, regionSlug, path}) => ({
    name: isInCluster ? "in-cluster" : id,
    region: regionSlug,
    path
  }));
  const names = ["argo-cd/project.yaml", "argo-cd/application-set.yaml"] as const;
  const repository = context.addresses?.get(GIT_REPOSITORY_URL_VARIABLE)?.[0] ?? "https://git.example.com/fleet.git";
  const {id: clusterKind, controllerOwnedFields: ignoredFields} = resolveInfrastructureProviderTemplates(context) ?? {};
  const params = {sites, hasTree, repository, clusterKind, ignoredFields};
  return names.map((name) => renderManifestFile(name, context, {params}));
}

/**
 * Generates a Git repository layout for Argo CD, with shared resources at the top and a directory for each region and
 * management cluster. Source: the GitOps tree in the NKP scaling guide.
 *
 * @param includeObjectStore whether to include the object store Secret, which is safe only if it contains no keys
 */
export function generateGitOpsTree(context: ConfigAndAlertGenerationInputs, includeObjectStore: boolean): ConfigFile[] {
  const buckets = includeObjectStore ? listUsedBuckets(context) : [];
  const sharesBucket = buckets.length === 1 && !buckets[0]?.slug;
  const shared = ["../priority", "../monitoring", ...(sharesBucket ? ["../object-store"] : [])];
  return [
    ...argoFiles(context, true),
    createKustomizationFile(
      "priority",
      {resources: ["cluster-api.yaml"]},
      "API Priority and Fairness settings for Cluster API."
    ),
    createKustomizationFile("policies", {resources: shared}, "Resources that apply to every management cluster."),
    ...listMetricsSites(context).flatMap((site) => siteFiles(site, sharesBucket ? [] : buckets, context))
  ];
}

const SIDECARS = "thanos-sidecar.yaml";

/** @param buckets the buckets whose Secret differs between management clusters */
function siteFiles(
  site: MetricsSite,
  buckets: readonly MetricsBucket[],
  context: ConfigAndAlertGenerationInputs
): ConfigFile[] {
  const optionalFiles = [
    ...(hasExternalEtcd(context) ? [ETCD_METRICS_FILE_NAME] : []),
    ...(usesThanos(context.plan) ? [SIDECARS] : []),
    ...(site.receive ? [RECEIVE_FILE_NAME] : []),
    ...buckets.filter(({sites}) => sites.includes(site)).map((bucket) => `../../../${formatObjectStoreFolder(bucket)}`)
  ];
  const resources = ["../../../policies", "prometheus.yaml", ...optionalFiles, "clusters"];
  const labels = {"cluster-region": site.regionSlug, [MANAGEMENT_CLUSTER_PROMETHEUS_LABEL.replace("_", "-")]: site.id};
  const params = {id: site.id, labels, namespaces: listWorkloadClusterNamespaces(context).map((name) => ({name}))};
  const clustersDescription = `Workload clusters managed by ${site.id}. Add their manifests here, but do not commit Secrets that contain credentials.`;

  return [
    createKustomizationFile(site.path, {resources}, `Resources for management cluster ${site.id}.`),
    createKustomizationFile(`${site.path}/clusters`, {resources: ["namespaces.yaml"]}, clustersDescription),
    renderManifestFile("clusters/namespaces.yaml", context, {
      path: `${site.path}/clusters/namespaces.yaml`,
      params
    })
  ];
}

/**
 * Generates the Argo CD or Flux manifest that syncs the generated directories from Git: the shared management/
 * directory, and one directory per management cluster.
 */
export function generateGitOpsSyncManifest(
  path: "argo-cd.yaml" | "flux.yaml",
  context: ConfigAndAlertGenerationInputs
): ConfigFile {
  const sites = listManagementClusterLocations(context.plan).map(({id, path}) => ({name: id, path}));
  if (path === "flux.yaml") {
    const interval = `${getModelParameterRow(getPlanOrigin(context.plan).catalog, "flux-interval").value}m`;
    const folders = [{name: "management", path: "management"}, ...sites].map((folder) => ({...folder, interval}));
    return renderManifestFile(path, context, {params: {folders}});
  }

  const about =
    "Configures Argo CD to sync management/ and each management cluster's directory. Set GIT_REPOSITORY_URL in values.sh, regenerate the files, and apply this file. If you have several management clusters, register each by name, for example: argocd cluster add CONTEXT --name mc2. Automatic pruning is off, because deleting a Cluster object also deletes its machines.";
  return joinYamlFiles(path, about, argoFiles(context, false));
}
