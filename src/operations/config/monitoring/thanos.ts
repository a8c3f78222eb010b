// Assembles the files for centralized metrics: the Thanos manifests, their scripts and the files for the buckets.

import {getProviderMetadata} from "../../../lib/inputs/catalog/vocabulary.js";
import {GLOBAL_REGION} from "../../../lib/inputs/scenario/parse.js";
import {getRegionProvider} from "../../../lib/inputs/scenario/region-providers.js";
import {usesThanos} from "../../../lib/model/fleet/size-fleet.js";
import {type ConfigFile, joinYamlFiles} from "../config-file.js";
import {type ConfigAndAlertGenerationInputs, findPlatformInstaller} from "../context.js";
import {coversRegion} from "../folder-scope.js";
import {renderManifestFile, renderScriptFile} from "../template-renderer.js";
import {resolveCapiObjectApiVersion} from "../versions.js";
import {hasIngesterGroups} from "./ingester-groups.js";
import type {MetricsSite} from "./ingestion.js";
import {
  formatThanosManifestPath,
  listExposedServiceSuffixes,
  listHostedBuckets,
  listMetricsSites,
  listUsedBuckets
} from "./ingestion.js";
import {buildMixinScriptParams} from "./mixin-rules.js";
import {formatObjectStoreFolder, generateObjectStoreFiles, usesGoogleKey} from "./object-store.js";
import {generateReceiveFiles, generateWorkloadAlerts} from "./receive.js";
import {generateBucketComponents} from "./thanos-global.js";
import {renderThanosFlags} from "./thanos-workload.js";

/** Generates a manifest and a Secret per bucket, Thanos Receive where it is needed, and the scripts that apply them. */
export function generateThanosFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  const manifests = listHostedBuckets(context).map((bucket) => {
    const path = formatThanosManifestPath(bucket);
    const about = `Thanos Query, Query Frontend, Store Gateway and Compactor for ${bucket.slug ? `the metrics that stay in ${bucket.region}` : "the whole fleet"}. Set the addresses of other clusters with THANOS_SIDECARS_* in values.sh. Run ./apply-thanos.sh ${path} against management cluster ${bucket.sites[0]?.id} only.`;
    return joinYamlFiles(path, about, generateBucketComponents(bucket, context));
  });
  return [
    ...manifests,
    ...generateReceiveFiles(context),
    generateSetupScript(context),
    renderScriptFile("apply-thanos.sh", context),
    ...generateObjectStoreFiles(context)
  ];
}

function generateSetupScript(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const regional = listUsedBuckets(context).filter(({slug}) => slug);
  const sites = listMetricsSites(context);
  const hasReceive = sites.some(({receive}) => receive);
  const toPattern = (some: readonly MetricsSite[]) => some.map(({path}) => path).join(" | ");
  const params = {
    api: resolveCapiObjectApiVersion(context).version,
    ...buildMixinScriptParams(context),
    // NKP owns its Cluster objects, so they are selected by a label that they already have.
    labelsClusters: !findPlatformInstaller(context),
    clusterLabel: findPlatformInstaller(context) ? "cluster.x-k8s.io/cluster-name" : "metrics-of",
    hasReceive,
    hasMixinRuler: sites.some(({receive}) => receive?.["mixin-ruler"]),
    hasGoogleKey: usesGoogleKey(context),
    hasHostGroups: hasIngesterGroups("group", context),
    smallSites: hasReceive && toPattern(sites.filter(({receive}) => !receive)),
    hasResidency: regional.length > 0,
    regionalSecrets: regional.map(
      (bucket) => `  ${toPattern(bucket.sites)}) secret=${formatObjectStoreFolder(bucket)}/secret.yaml ;;`
    )
  };
  return renderScriptFile("metrics.sh", context, {params});
}

/**
 * Returns the name of the provider whose folder creates the certificate authority that the fleet's querier trusts. It is
 * `undefined` if this folder does.
 */
export function findAuthorityFolder({plan}: ConfigAndAlertGenerationInputs): string | undefined {
  if (!usesThanos(plan) || coversRegion(GLOBAL_REGION, plan)) return undefined;
  return getProviderMetadata(getRegionProvider(GLOBAL_REGION, plan.scenario)).name;
}

/** Generates the Thanos monitor and alerts. Every management cluster needs them, because each one runs sidecars. */
export function generateThanosMonitorAndAlerts(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  return ["monitor", "alerts"].map((name) => renderManifestFile(`monitoring/thanos-${name}.yaml`, context));
}

/** Generates the Thanos manifests for the GitOps tree, with each component of the global tier in a separate file. */
export function generateThanosKustomizeTree(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  const global = listHostedBuckets(context).find(({slug}) => !slug);
  return [
    ...listMetricsSites(context).map((site) => generateThanosSidecarServices(site, context)),
    ...listUsedBuckets(context).map((bucket) =>
      renderManifestFile("object-store/kustomization.yaml", context, {
        path: `${formatObjectStoreFolder(bucket)}/kustomization.yaml`
      })
    ),
    renderScriptFile("thanos/start-sidecar.sh", context, {values: renderThanosFlags("sidecar", context)}),
    ...(global
      ? [
          ...generateBucketComponents(global, context),
          renderManifestFile("thanos/kustomization.yaml", context, {params: {host: global.sites[0]?.id}})
        ]
      : [])
  ];
}

/** Generates the Services that expose a management cluster's recent samples, and the alerts that Prometheus evaluates. */
export function generateThanosSidecarServices(site: MetricsSite, context: ConfigAndAlertGenerationInputs): ConfigFile {
  const {id, path, receive} = site;
  const pods = receive ? [] : listExposedServiceSuffixes(site, context).map((pod) => ({pod}));
  const file = renderManifestFile("monitoring/thanos-sidecar.yaml", context, {params: {id, pods}});
  const querier = {name: "thanos-sidecar-query", target: "thanos-site-query", certificate: undefined};
  return joinYamlFiles(`${path}/thanos-sidecar.yaml`, file.about, [
    file,
    ...(receive ? [renderManifestFile("thanos/remote-access.yaml", context, {params: querier})] : []),
    ...(!receive && context.plan.scenario.centraliseMetrics ? [generateWorkloadAlerts(site, context)] : [])
  ]);
}
