import {group} from "d3-array";
import type {StateMetric} from "../../../catalog/flag-schemas.js";
import {appliesAt} from "../../../catalog/versions.js";
import {platformIdOf} from "../../../sizing/demand/platform.js";
import type {ConfigFile} from "../config-file.js";
import {type ConfigContext, type FleetContext, largestDemand} from "../context.js";
import {argumentOf} from "../flags.js";
import {clusterApi} from "../versions.js";
import {manifestFile, objectsOf, plannedValues, settingsOf, type TemplateParams, toYaml} from "../yaml.js";
import {memoryPlaces, scrapeTimes} from "./prometheus.js";

/** The 250 MiB that the project advises to start with, in steps of 64. Source: kube-state-metrics, Resource recommendation. */
const LEAST_MIB = 256;

export function stackValues(context: FleetContext): ConfigFile {
  const flags = settingsOf("kube-state-metrics", context);
  const {id, stateMetricsMemoryGB} = largestDemand(context); // the file is for every management cluster
  const places = {
    ...scrapeTimes(context).places,
    ...memoryPlaces(stateMetricsMemoryGB, LEAST_MIB),
    id,
    definitions: flags.map(argumentOf),
    isOpenShift: platformIdOf(context.plan.scenario) === "acm"
  };
  const values = [...flags, ...plannedValues(context, "state-metrics", places)];
  return manifestFile("monitoring/stack-values.yaml", context, {places, values});
}

export function stateMetricsFiles(context: FleetContext): ConfigFile[] {
  const metrics = stateMetricsOf(context);
  const version = clusterApi(context).version;
  const resources = [...group(metrics, ({object}) => object).values()].map((own) => resourceOf(own, context));
  const counted = [...group(metrics, (metric) => metric.group)].map(([apiGroup, own]) => ({
    apiGroups: [apiGroup],
    resources: [...new Set(own.map(({resource}) => resource))],
    verbs: ["list", "watch"]
  }));
  return [
    manifestFile("monitoring/kube-state-metrics-config.yaml", context, {
      places: {
        count: metrics.length,
        definitions: toYaml(...objectsOf(context.tables, "state-definitions", {resources, version}))
      },
      values: plannedValues(context, "state-definitions", {...context.versions, version})
    }),
    manifestFile("monitoring/kube-state-metrics-access.yaml", context, {places: {counted}}),
    manifestFile("monitoring/kube-state-metrics-monitor.yaml", context, scrapeTimes(context))
  ];
}

export const stateMetricsOf = ({tables, versions}: Pick<ConfigContext, "tables" | "versions">) =>
  tables.stateMetrics.filter((row) => appliesAt(row, versions.capi));

function resourceOf(own: readonly StateMetric[], {tables}: FleetContext): TemplateParams {
  const prefix = `capi_${own[0]?.object.toLowerCase()}`;
  const metrics = own.flatMap(({metric, help, type, path, labels, states}) => {
    const paths = labels.map((label) => label.split("=")).map(([name, path = ""]) => [name, path.split(".")]);
    return objectsOf(tables, `state-metric/${type}`, {
      name: metric.slice(prefix.length + 1),
      help,
      states,
      path: path.split("."),
      field: path.split(".").at(-1),
      labels: paths.length ? Object.fromEntries(paths) : undefined
    });
  });
  return {...own[0], prefix, metrics};
}
