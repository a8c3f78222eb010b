// Combines the monitors, alerts, dashboard and related objects into the manifests that every management cluster
// applies.

import {usesThanos} from "../../../lib/model/fleet/size-fleet.js";
import {type ConfigFile, joinYamlFiles} from "../config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  findPlatformInstaller,
  findPlatformSetupInstructions,
  hasExternalEtcd,
  hasPlatformPrometheus,
  isFleetTooSmallToNeedTuning
} from "../context.js";
import {generateApfManifest} from "../control-plane.js";
import {renderManifestFile} from "../template-renderer.js";
import {generatePrometheusRuleManifest} from "./alerts.js";
import {generateGrafanaDashboard} from "./dashboard.js";
import {listMetricsSites} from "./ingestion.js";
import {generateKubeStateMetricsFiles, generateMonitoringHelmValues} from "./kube-state-metrics.js";
import {generateControllerMonitors, generateControlPlaneMonitors, generatePrometheusManifests} from "./prometheus.js";
import {generateThanosMonitorAndAlerts, generateThanosSidecarServices} from "./thanos.js";

/**
 * The label key that marks Kubernetes objects needed only by Headroom's own Prometheus. The setup script skips these
 * objects if the cluster already has a Prometheus.
 */
export const HEADROOM_MANAGED_PROMETHEUS_LABEL = "headroom/own-prometheus";

const forAnyPrometheus = (context: ConfigAndAlertGenerationInputs, isServed?: (expr: string) => boolean) => [
  renderManifestFile("monitoring/namespace.yaml", context),
  generatePrometheusRuleManifest(context, isServed),
  ...generateControllerMonitors(context),
  ...generateThanosMonitorAndAlerts(context)
];

const forBundledPrometheus = (context: ConfigAndAlertGenerationInputs) => [
  generateControlPlaneMonitors(context),
  renderManifestFile("monitoring/prometheus-access.yaml", context),
  ...generateKubeStateMetricsFiles(context),
  renderManifestFile("monitoring/alertmanager.yaml", context)
];

/**
 * Returns whether the plan uses more than half of any capacity limit. A less loaded management cluster does not benefit
 * from API Priority and Fairness tuning.
 */
const isBusy = ({plan}: ConfigAndAlertGenerationInputs) =>
  plan.limits.some(({demand, capacity}) => demand > capacity / 2);

/** Compacts the dashboard JSON to one panel per line, since it goes into a ConfigMap that nobody edits by hand. */
const compactDashboard = (json: string) => `${JSON.stringify(JSON.parse(json)).replaceAll('{"id":', '\n{"id":')}\n`;

/**
 * Generates the manifests in management/, which every management cluster applies: Prometheus monitors, alerts, the
 * Grafana dashboard and, if needed, etcd snapshots and API Priority and Fairness settings.
 *
 * If a platform such as NKP supplies Prometheus, alerts and panels are limited to the metrics that it collects.
 */
export function generateCommonManagementClusterManifests(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const installer = hasPlatformPrometheus(context) ? findPlatformInstaller(context) : undefined;
  const isServed = (expr: string) => !installer || !new RegExp(installer.unread).test(expr);
  const alerts = context.operations.alerts.filter(
    ({id, ofLargeFleets}) =>
      !ofLargeFleets ||
      (id === "series-high" && context.plan.scenario.centraliseMetrics) ||
      !isFleetTooSmallToNeedTuning(context)
  );
  const alertContext = {
    ...context,
    operations: {...context.operations, alerts},
    ...(installer && {labels: installer.labels})
  };
  const {text: dashboard, values} = generateGrafanaDashboard(context, isServed);
  const params = {...context.versions, isExternal: hasExternalEtcd(context)};

  const monitoring = [
    ...forAnyPrometheus(alertContext, isServed),
    ...(installer ? [] : forBundledPrometheus({...context, labels: {[HEADROOM_MANAGED_PROMETHEUS_LABEL]: "true"}})),
    ...(installer && usesThanos(context.plan)
      ? [renderManifestFile("monitoring/prometheus-access.yaml", context)]
      : []),
    renderManifestFile("monitoring/dashboard-map.yaml", context, {
      params: {dashboard: compactDashboard(dashboard)},
      values
    })
  ];
  const files = [
    ...(findPlatformSetupInstructions(context)?.lacksPrometheus && !usesThanos(context.plan)
      ? [renderManifestFile("monitoring/namespace.yaml", context)]
      : monitoring),
    ...(context.plan.scenario.managedControlPlane
      ? []
      : [renderManifestFile("backup/etcd-snapshot.yaml", context, {params})]),
    ...(isBusy(context) ? [generateApfManifest(context)] : [])
  ];
  return files.map((file) => ({
    ...file,
    path: `management/${MANAGEMENT_FILE_NAMES[file.path] ?? file.path.split("/").at(-1)}`
  }));
}

/**
 * Maps a manifest's original path to its file name in management/, where the names differ. One manifest is named
 * objects.yaml so that it overwrites the all-in-one file of earlier Headroom versions.
 */
const MANAGEMENT_FILE_NAMES: Readonly<Record<string, string>> = {
  "monitoring/namespace.yaml": "objects.yaml",
  "monitoring/prometheus-rule.yaml": "alerts.yaml",
  "priority/cluster-api.yaml": "priority-and-fairness.yaml"
};

/**
 * Generates the files that deploy Prometheus: Helm values, alert routing, and one Prometheus manifest per management
 * cluster. If the plan uses Thanos, each manifest includes the sidecar's Services.
 */
export function generatePrometheusStackFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  return [
    generateMonitoringHelmValues(context),
    renderManifestFile("alerting/routing.yaml", context, {params: {isLarge: !isFleetTooSmallToNeedTuning(context)}}),
    ...generateSitePrometheusFiles(context)
  ];
}

/** Generates the Prometheus pairs that Thanos needs on NKP, and the rest of the stack if the edition lacks it. */
export const generateInstallerPrometheusFiles = (context: ConfigAndAlertGenerationInputs): ConfigFile[] =>
  hasPlatformPrometheus(context) ? generateSitePrometheusFiles(context) : generatePrometheusStackFiles(context);

function generateSitePrometheusFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const sidecars = usesThanos(context.plan)
    ? listMetricsSites(context).map((site) => generateThanosSidecarServices(site, context))
    : [];
  return generatePrometheusManifests(context).map((file, index) =>
    joinYamlFiles(file.path, file.about, [file, ...sidecars.slice(index, index + 1)])
  );
}

const objectFiles = (context: ConfigAndAlertGenerationInputs) => [
  ...forAnyPrometheus(context),
  ...forBundledPrometheus(context)
];

export const generateMonitorAlertAndDashboardFiles = (context: ConfigAndAlertGenerationInputs): ConfigFile[] => [
  ...objectFiles(context),
  generateGrafanaDashboard(context)
];

export function generateMonitoringKustomization(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const resources = objectFiles(context).map(({path}) => path.slice(path.indexOf("/") + 1));
  return renderManifestFile("monitoring/kustomization.yaml", context, {params: {resources}});
}
