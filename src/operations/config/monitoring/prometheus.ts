// Generates each management cluster's Prometheus and its scrape configuration.

import type {LowLikelyHigh} from "../../../lib/common/engine/estimates.js";
import {getModelParameterRow} from "../../../lib/inputs/catalog/lookup.js";
import {usesThanos} from "../../../lib/model/fleet/size-fleet.js";
import type {ConfigFile, ConfigSettingWithRationale} from "../config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  ETCD_METRICS_FILE_NAME,
  ETCD_METRICS_PORT,
  formatShardControllerNamespace,
  hasExternalEtcd,
  listEtcdPlaceholderHosts,
  listManagementClusterLocations,
  listShardNumbers
} from "../context.js";
import {type CapiControllerDeployment, listCapiControllerDeployments} from "../providers.js";
import {renderManifestFile, renderSettingsWithoutDefaults} from "../template-renderer.js";
import {formatEtcdTargetsVariableName} from "../user-values/address-names.js";
import type {MetricsSite} from "./ingestion.js";
import {listMetricsSites, sizeClaimGB, USABLE_NODE_MEMORY} from "./ingestion.js";
import {getPrometheusRuleOwner, locateAlertmanager, runsBesidePlatformPrometheus} from "./rule-routing.js";

/** The Prometheus Operator's default scrape timeout. */
const TIMEOUT_SECONDS = 10;

const formatInterval = ({plan}: ConfigAndAlertGenerationInputs) => `${Math.round(plan.scenario.scrapeSeconds)}s`;

interface ScrapeTiming {
  params: {interval: string; timeout: string};
  values: ConfigSettingWithRationale[];
}

/** Returns the scrape interval and timeout. The timeout never exceeds the interval, which the operator would reject. */
export function computeScrapeTiming(context: ConfigAndAlertGenerationInputs): ScrapeTiming {
  const interval = formatInterval(context);
  const params = {interval, timeout: `${Math.min(TIMEOUT_SECONDS, Number.parseInt(interval, 10))}s`};
  return {params, values: renderSettingsWithoutDefaults(context, "monitor", params)};
}

/**
 * Generates the PodMonitors and ServiceMonitors for the Cluster API controllers, and the token for secured endpoints.
 */
export function generateControllerMonitors(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const {params, values} = computeScrapeTiming(context);
  const managers = listCapiControllerDeployments(context);
  const byPod = managers.filter(({row}) => row.metricsBy === "pod");
  // A port is given by number if the pod does not declare it.
  const secured = byPod.filter(({row}) => row.metricsAuth !== "none" && !/^\d+$/.test(row.metricsPort));
  const securedParams = {
    ...params,
    namespaces: listNamespaces(secured, context),
    labels: [...new Set(secured.map(({row}) => row.podLabel))],
    port: secured[0]?.row.metricsPort
  };

  const generateMonitor = (
    manager: CapiControllerDeployment,
    name: "open-pod-monitor" | "service-monitor",
    path: string
  ) => {
    const {deployment, podLabel: label, metricsPort: port} = manager.row;
    const isSecured = manager.row.metricsAuth !== "none";
    const declaredPort = manager.component === "capmox" ? "webhook-server" : "healthz";
    const monitorParams = {
      ...params,
      isSecured,
      declaredPort,
      deployment,
      label,
      port,
      namespaces: listNamespaces([manager], context)
    };
    return renderManifestFile(`monitoring/${name}.yaml`, context, {
      path: `monitoring/${path}.yaml`,
      params: monitorParams,
      values
    });
  };

  return [
    renderManifestFile("monitoring/token.yaml", context),
    ...(secured.length
      ? [renderManifestFile("monitoring/pod-monitor.yaml", context, {params: securedParams, values})]
      : []),
    ...byPod
      .filter((manager) => !secured.includes(manager))
      .map((manager) => generateMonitor(manager, "open-pod-monitor", `${manager.component}-pod-monitor`)),
    ...managers
      .filter(({row}) => row.metricsBy === "service")
      .map((manager) => generateMonitor(manager, "service-monitor", "service-monitor"))
  ];
}

function listNamespaces(
  managers: readonly CapiControllerDeployment[],
  context: ConfigAndAlertGenerationInputs
): string[] {
  const shardNamespaces = managers.some(({row}) => row.shardable)
    ? listShardNumbers(context).map(formatShardControllerNamespace)
    : [];
  return [...new Set([...managers.map(({row}) => row.namespace), ...shardNamespaces])];
}

export function generateControlPlaneMonitors(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const managed = context.plan.scenario.managedControlPlane;
  const externalEtcd = hasExternalEtcd(context);
  const etcd = externalEtcd ? "external" : "stacked";
  const monitorParams = {
    managed,
    ownControlPlane: !managed,
    externalEtcd,
    stackedEtcd: !managed && !externalEtcd,
    etcd
  };
  return renderManifestFile("monitoring/component-monitors.yaml", context, {params: monitorParams});
}

/** Generates each management cluster's scrape configuration for external etcd, which lists the members by address. */
export function generateEtcdScrapeConfigs(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (!hasExternalEtcd(context)) return [];
  const {params, values} = computeScrapeTiming(context);
  return listManagementClusterLocations(context.plan).map(({id, path}) => {
    const targetsVariable = formatEtcdTargetsVariableName(id);
    const placeholders = listEtcdPlaceholderHosts(context, id).map((host) => `${host}:${ETCD_METRICS_PORT}`);
    const members = context.addresses?.get(targetsVariable) ?? placeholders;
    return renderManifestFile("monitoring/etcd-metrics.yaml", context, {
      path: `${path}/${ETCD_METRICS_FILE_NAME}`,
      params: {...params, id, members, targetsVariable},
      values
    });
  });
}

/**
 * Prometheus's default query lookback. Queries ignore older samples, so a long scrape interval needs a longer lookback
 * to avoid gaps.
 */
const LOOKBACK_SECONDS = 300;

export function generatePrometheusManifests(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  return listMetricsSites(context).map((site) => {
    const params = buildPrometheusParams(site, context);
    const values = renderSettingsWithoutDefaults(context, "prometheus", params);
    return renderManifestFile("monitoring/prometheus.yaml", context, {
      path: `${site.path}/prometheus.yaml`,
      params,
      values
    });
  });
}

function buildPrometheusParams(site: MetricsSite, context: ConfigAndAlertGenerationInputs) {
  const {plan, catalog} = context;
  const {scrapeSeconds, centraliseMetrics} = plan.scenario;
  const exceedsLookback = 2 * scrapeSeconds > LOOKBACK_SECONDS;
  const {cores, memoryGB} = sizePrometheus(site);
  return {
    id: site.id,
    region: site.regionSlug,
    replicas: getModelParameterRow(catalog, "prometheus-replicas").value,
    ownNodes: site.pool !== undefined,
    interval: formatInterval(context),
    lookback: exceedsLookback ? `${Math.ceil(2 * scrapeSeconds)}s` : undefined,
    retention: `${Math.ceil(plan.scenario.prometheusRetentionDays)}d`,
    ...locateAlertmanager(context),
    // With Thanos Receive, the ruler evaluates the only rules that NKP's Prometheus does not.
    ruleOwner: site.receive && runsBesidePlatformPrometheus(context) ? undefined : getPrometheusRuleOwner(context),
    isCentral: centraliseMetrics,
    receives: centraliseMetrics && !site.receive,
    outageHours: getModelParameterRow(context.catalog, "metrics-outage-hours").value,
    ownEtcd: hasExternalEtcd(context),
    cpu: `${millicores(cores)}m`,
    ...formatMemoryRequestAndLimit({likely: memoryGB.likely, high: sizePrometheusLimitGB(site)}, 512),
    diskShare: getModelParameterRow(catalog, "prometheus-disk-share").value,
    storage: `${sizeClaimGB(site.prometheusDiskGB)}G`,
    thanos: usesThanos(plan),
    isExposed: usesThanos(plan) && !site.receive
  };
}

/** Returns the memory limit of one replica: the high estimate, as far as its node allows. */
export function sizePrometheusLimitGB(site: MetricsSite): number {
  const {memoryGB} = sizePrometheus(site);
  const maxGB = (USABLE_NODE_MEMORY * site.nodeGiB * 1_024) / MIB_PER_GB;
  return Math.max(memoryGB.likely, Math.min(memoryGB.high, maxGB));
}

/** Returns the CPU and memory of one replica. */
function sizePrometheus({demand, receive}: MetricsSite) {
  if (!receive) return {cores: demand.prometheusCores.likely, memoryGB: demand.prometheusMemoryGB};
  const {cores, memoryGiB} = receive.prometheus;
  const toGB = (gib: number) => (gib * 1_024) / MIB_PER_GB;
  return {cores, memoryGB: {likely: toGB(memoryGiB.likely), high: toGB(memoryGiB.high)}};
}

const millicores = (cores: number) => Math.max(100, Math.ceil(cores * 10) * 100);

const MIB_PER_GB = 953.674;
const STEP_MIB = 64;

/**
 * Converts a memory estimate in GB to quantities such as "512Mi", rounded up to a multiple of 64 MiB. The request comes
 * from the likely estimate, and the limit from the high estimate.
 */
export function formatMemoryRequestAndLimit(
  {likely, high}: Pick<LowLikelyHigh, "likely" | "high">,
  minMiB: number
): {memoryRequest: string; memoryLimit: string} {
  const amount = (GB: number) => `${Math.max(minMiB, Math.ceil((GB * MIB_PER_GB) / STEP_MIB) * STEP_MIB)}Mi`;
  return {memoryRequest: amount(likely), memoryLimit: amount(high)};
}
