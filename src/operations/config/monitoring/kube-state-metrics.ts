// Generates the kube-state-metrics configuration that exposes Cluster API objects as metrics, and the Helm values that
// load it.

import {group} from "d3-array";
import {isVersionInRowRange} from "../../../lib/inputs/catalog/versions.js";
import {resolvePlatformId} from "../../../lib/model/demand/platform.js";
import type {ConfigFile} from "../config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  type ConfigGenerationInputs,
  getLargestManagementClusterLoad,
  listLargestManagementClusterBomLines
} from "../context.js";
import {formatFlagArgument} from "../flags.js";
import {buildPoolPlacement} from "../node-pools.js";
import {findPlannedPlatformComponent} from "../platform/components.js";
import {toContainerResourceRequests} from "../platform/requests.js";
import type {KubeStateMetricDefinitionRow} from "../table-schemas.js";
import {
  type ManifestTemplateParams,
  renderComponentFlagSettings,
  renderKubernetesObjectsByTemplateId,
  renderManifestFile,
  renderSettingsWithoutDefaults,
  toYaml
} from "../template-renderer.js";
import {resolveCapiObjectApiVersion} from "../versions.js";
import {computeScrapeTiming, formatMemoryRequestAndLimit} from "./prometheus.js";

/**
 * The minimum memory for kube-state-metrics: the recommended 250 MiB, rounded up to a multiple of 64. Source:
 * kube-state-metrics, Resource recommendation.
 */
const MIN_MEMORY_MIB = 256;

export function generateMonitoringHelmValues(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const flags = renderComponentFlagSettings("kube-state-metrics", context);
  // Every management cluster uses this file, so it is sized for the largest.
  const {id, stateMetricsMemoryGB} = getLargestManagementClusterLoad(context);
  const nodeExporter = findPlannedPlatformComponent("node-exporter", context);
  const params = {
    ...computeScrapeTiming(context).params,
    nodeExporterResources: nodeExporter && toContainerResourceRequests(nodeExporter.total),
    ...formatMemoryRequestAndLimit(stateMetricsMemoryGB, MIN_MEMORY_MIB),
    id,
    definitions: flags.map(formatFlagArgument),
    placement: listLargestManagementClusterBomLines(context).some(({role}) => role === "observability")
      ? buildPoolPlacement("observability")
      : {},
    isOpenShift: resolvePlatformId(context.plan.scenario) === "acm"
  };
  const values = [...flags, ...renderSettingsWithoutDefaults(context, "state-metrics", params)];
  return renderManifestFile("monitoring/stack-values.yaml", context, {params, values});
}

export function generateKubeStateMetricsFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const metrics = listClusterApiStateMetrics(context);
  const version = resolveCapiObjectApiVersion(context).version;
  const resources = [...group(metrics, ({object}) => object).values()].map((definitions) =>
    buildResourceParams(definitions, context)
  );
  const rbacRules = [...group(metrics, (metric) => metric.group)].map(([apiGroup, definitions]) => ({
    apiGroups: [apiGroup],
    resources: [...new Set(definitions.map(({resource}) => resource))],
    verbs: ["list", "watch"]
  }));

  return [
    renderManifestFile("monitoring/kube-state-metrics-config.yaml", context, {
      params: {
        count: metrics.length,
        definitions: toYaml(
          ...renderKubernetesObjectsByTemplateId(context.tables, "state-definitions", {resources, version})
        )
      },
      values: renderSettingsWithoutDefaults(context, "state-definitions", {...context.versions, version})
    }),
    renderManifestFile("monitoring/kube-state-metrics-access.yaml", context, {params: {counted: rbacRules}}),
    renderManifestFile("monitoring/kube-state-metrics-monitor.yaml", context, computeScrapeTiming(context))
  ];
}

/** Returns the kube-state-metrics definitions that apply to the target Cluster API version. */
export const listClusterApiStateMetrics = ({
  tables,
  versions
}: Pick<ConfigGenerationInputs, "tables" | "versions">): KubeStateMetricDefinitionRow[] =>
  tables.stateMetrics.filter((row) => isVersionInRowRange(row, versions.capi));

function buildResourceParams(
  definitions: readonly KubeStateMetricDefinitionRow[],
  {tables}: ConfigAndAlertGenerationInputs
): ManifestTemplateParams {
  const prefix = `capi_${definitions[0]?.object.toLowerCase()}`;
  const metrics = definitions.flatMap(({metric, help, type, path, labels, states}) => {
    const paths = labels.map((label) => label.split("=")).map(([name, path = ""]) => [name, path.split(".")]);
    return renderKubernetesObjectsByTemplateId(tables, `state-metric/${type}`, {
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
