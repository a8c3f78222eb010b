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

/** The label of objects that are left out where somebody else's Prometheus runs. */
export const OWN_PROMETHEUS = "headroom/own-prometheus";

const forAnyPrometheus = (context: FleetContext, isServed?: (expr: string) => boolean) => [
  manifestFile("monitoring/namespace.yaml", context),
  prometheusRule(context, isServed),
  ...monitorFiles(context)
];

const forOwnPrometheus = (context: FleetContext) => [
  componentMonitors(context),
  manifestFile("monitoring/prometheus-access.yaml", context),
  ...stateMetricsFiles(context),
  manifestFile("monitoring/alertmanager.yaml", context)
];

/** A plan that fills no limit to the half has nothing to win from a priority in its API server. */
const isBusy = ({plan}: FleetContext) => plan.limits.some(({demand, capacity}) => demand > capacity / 2);

/** Grafana reads it from a ConfigMap, where nobody edits it. */
const onePanelALine = (json: string) => `${JSON.stringify(JSON.parse(json)).replaceAll('{"id":', '\n{"id":')}\n`;

/** What every management cluster gets, in one file; for the Prometheus of an installer no more than it can answer. */
export function managementObjects(context: FleetContext): ConfigFile {
  const installer = installerOf(context);
  const isServed = (expr: string) => !installer || !new RegExp(installer.unread).test(expr);
  const alerts = context.operations.alerts.filter(({ofLargeFleets}) => !ofLargeFleets || !isSmall(context));
  const own = {...context, operations: {...context.operations, alerts}, ...(installer && {labels: installer.labels})};
  const {text: dashboard, values} = dashboardFile(context, isServed);
  const places = {...context.versions, isExternal: hasOwnEtcd(context) && !installer};
  const about =
    "Alerts, monitors and the dashboard for every management cluster. If the plan requires them, this file also contains the daily etcd snapshot job and API Priority and Fairness settings for Cluster API.";
  return joinedFile("management/objects.yaml", about, [
    ...forAnyPrometheus(own, isServed),
    ...(installer ? [] : forOwnPrometheus({...context, labels: {[OWN_PROMETHEUS]: "true"}})),
    manifestFile("monitoring/dashboard-map.yaml", context, {places: {dashboard: onePanelALine(dashboard)}, values}),
    ...(context.plan.scenario.managedControlPlane
      ? []
      : [manifestFile("backup/etcd-snapshot.yaml", context, {places})]),
    ...(isBusy(context) ? [apfFile(context)] : [])
  ]);
}

/** Values of the chart, who is told of alerts, and the Prometheus of each management cluster with what its sidecars need. */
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

const objectFiles = (context: FleetContext) => [...forAnyPrometheus(context), ...forOwnPrometheus(context)];

export const monitoringFiles = (context: FleetContext) => [...objectFiles(context), dashboardFile(context)];

export function monitoringTree(context: FleetContext): ConfigFile {
  const resources = objectFiles(context).map(({path}) => path.slice(path.indexOf("/") + 1));
  return manifestFile("monitoring/kustomization.yaml", context, {places: {resources}});
}
