// Generates the kube-state-metrics configuration that exposes Cluster API objects as metrics, and the Helm values that
// load it.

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

/**
 * The recommended minimum of 250 MiB, rounded up to a multiple of 64. Source: kube-state-metrics, Resource
 * recommendation.
 */
const MIN_MEMORY_MIB = 256;

export function stackValues(context: FleetContext): ConfigFile {
  const flags = settingsOf("kube-state-metrics", context);
  // Every management cluster uses this file, so it is sized for the largest.
  const {id, stateMetricsMemoryGB} = largestDemand(context);
  const params = {
    ...scrapeTimes(context).places,
    ...memoryPlaces(stateMetricsMemoryGB, MIN_MEMORY_MIB),
    id,
    definitions: flags.map(argumentOf),
    isOpenShift: platformIdOf(context.plan.scenario) === "acm"
  };
  const values = [...flags, ...plannedValues(context, "state-metrics", params)];
  return manifestFile("monitoring/stack-values.yaml", context, {places: params, values});
}

export function stateMetricsFiles(context: FleetContext): ConfigFile[] {
  const metrics = stateMetricsOf(context);
  const version = clusterApi(context).version;
  const resources = [...group(metrics, ({object}) => object).values()].map((definitions) =>
    buildResourceParams(definitions, context)
  );
  const rbacRules = [...group(metrics, (metric) => metric.group)].map(([apiGroup, definitions]) => ({
    apiGroups: [apiGroup],
    resources: [...new Set(definitions.map(({resource}) => resource))],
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
    manifestFile("monitoring/kube-state-metrics-access.yaml", context, {places: {counted: rbacRules}}),
    manifestFile("monitoring/kube-state-metrics-monitor.yaml", context, scrapeTimes(context))
  ];
}

/** Returns the kube-state-metrics definitions that apply to the target Cluster API version. */
export const stateMetricsOf = ({tables, versions}: Pick<ConfigContext, "tables" | "versions">): StateMetric[] =>
  tables.stateMetrics.filter((row) => appliesAt(row, versions.capi));

function buildResourceParams(definitions: readonly StateMetric[], {tables}: FleetContext): TemplateParams {
  const prefix = `capi_${definitions[0]?.object.toLowerCase()}`;
  const metrics = definitions.flatMap(({metric, help, type, path, labels, states}) => {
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
  return {...definitions[0], prefix, metrics};
}
