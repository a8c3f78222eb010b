// Combines the monitors, alerts, dashboard and related objects into the manifests that every management cluster
// applies.

import {usesThanos} from "../../../sizing/fleet/size-fleet.js";
import {type ConfigFile, joinedFile} from "../config-file.js";
import {type FleetContext, hasOwnEtcd, installerOf, isSmall, sitesOf} from "../context.js";
import {apfFile} from "../control-plane.js";
import {manifestFile} from "../yaml.js";
import {prometheusRule} from "./alerts.js";
import {dashboardFile} from "./dashboard.js";
import {stackValues, stateMetricsFiles} from "./kube-state-metrics.js";
import {componentMonitors, monitorFiles, prometheusFiles} from "./prometheus.js";
import {sidecarFile} from "./thanos.js";

/** This label marks the objects that are skipped if the cluster already runs its own Prometheus. */
export const OWN_PROMETHEUS = "headroom/own-prometheus";

const forAnyPrometheus = (context: FleetContext, isServed?: (expr: string) => boolean) => [
  manifestFile("monitoring/namespace.yaml", context),
  prometheusRule(context, isServed),
  ...monitorFiles(context)
];

const forBundledPrometheus = (context: FleetContext) => [
  componentMonitors(context),
  manifestFile("monitoring/prometheus-access.yaml", context),
  ...stateMetricsFiles(context),
  manifestFile("monitoring/alertmanager.yaml", context)
];

/** Returns whether any limit is more than half used. Below that, API Priority and Fairness tuning has no benefit. */
const isBusy = ({plan}: FleetContext) => plan.limits.some(({demand, capacity}) => demand > capacity / 2);

/** Compacts the dashboard JSON to one panel per line, since it goes into a ConfigMap that nobody edits by hand. */
const compactDashboard = (json: string) => `${JSON.stringify(JSON.parse(json)).replaceAll('{"id":', '\n{"id":')}\n`;

/**
 * Generates the single manifest that every management cluster applies. If a platform installer provides Prometheus, it
 * includes only the alerts and panels that this Prometheus has metrics for.
 */
export function managementObjects(context: FleetContext): ConfigFile {
  const installer = installerOf(context);
  const isServed = (expr: string) => !installer || !new RegExp(installer.unread).test(expr);
  const alerts = context.operations.alerts.filter(({ofLargeFleets}) => !ofLargeFleets || !isSmall(context));
  const alertContext = {
    ...context,
    operations: {...context.operations, alerts},
    ...(installer && {labels: installer.labels})
  };
  const {text: dashboard, values} = dashboardFile(context, isServed);
  const params = {...context.versions, isExternal: hasOwnEtcd(context) && !installer};
  const about =
    "Alerts, monitors and the dashboard for every management cluster. If the plan requires them, this file also contains the daily etcd snapshot job and API Priority and Fairness settings for Cluster API.";

  return joinedFile("management/objects.yaml", about, [
    ...forAnyPrometheus(alertContext, isServed),
    ...(installer ? [] : forBundledPrometheus({...context, labels: {[OWN_PROMETHEUS]: "true"}})),
    manifestFile("monitoring/dashboard-map.yaml", context, {places: {dashboard: compactDashboard(dashboard)}, values}),
    ...(context.plan.scenario.managedControlPlane
      ? []
      : [manifestFile("backup/etcd-snapshot.yaml", context, {places: params})]),
    ...(isBusy(context) ? [apfFile(context)] : [])
  ]);
}

/**
 * Generates the monitoring Helm values, the alert routing, and each management cluster's Prometheus with its Thanos
 * Services.
 */
export function stackFiles(context: FleetContext): ConfigFile[] {
  const sidecars = usesThanos(context.plan) ? sitesOf(context.plan).map((site) => sidecarFile(site, context)) : [];
  return [
    stackValues(context),
    manifestFile("alerting/routing.yaml", context, {places: {isLarge: !isSmall(context)}}),
    ...prometheusFiles(context).map((file, index) =>
      joinedFile(file.path, file.about, [file, ...sidecars.slice(index, index + 1)])
    )
  ];
}

const objectFiles = (context: FleetContext) => [...forAnyPrometheus(context), ...forBundledPrometheus(context)];

export const monitoringFiles = (context: FleetContext): ConfigFile[] => [
  ...objectFiles(context),
  dashboardFile(context)
];

export function monitoringTree(context: FleetContext): ConfigFile {
  const resources = objectFiles(context).map(({path}) => path.slice(path.indexOf("/") + 1));
  return manifestFile("monitoring/kustomization.yaml", context, {places: {resources}});
}
