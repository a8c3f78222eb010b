// Generates platform.sh and the Helm values that install the platform components with the planned requests.

import {type ConfigFile, createConfigFile, formatBashArray} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {renderParsedYamlTemplate, renderScriptFile, toYaml} from "../template-renderer.js";
import {
  countShards,
  getHelmReleaseName,
  listPlannedPlatformComponents,
  type PlatformComponentWithRequests,
  type PlatformHelmChart
} from "./components.js";
import {computeContainerRequests, toContainerResourceRequests} from "./requests.js";

type Values = Record<string, unknown>;

export const listPlatformHelmCharts = (context: ConfigGenerationInputs): PlatformHelmChart[] =>
  listPlannedPlatformComponents(context).flatMap(({chart}) => chart ?? []);

/**
 * Generates platform.sh, which installs the platform components, and a Helm values file with the planned requests for
 * each chart. Returns no files if no planned component has a chart.
 */
export function generatePlatformChartFiles(context: ConfigGenerationInputs): ConfigFile[] {
  const components = listPlannedPlatformComponents(context);
  const charts = components.flatMap(({chart}) => chart ?? []);
  if (!charts.length) return [];

  const params = {
    names: formatBashArray(charts.map(getHelmReleaseName)),
    needsSettings: charts.some(({needsSettings}) => needsSettings),
    installs: charts.flatMap(formatInstallCommands)
  };
  return [
    renderScriptFile("platform.sh", context, {params}),
    ...components.flatMap((component) => (component.chart ? generateValues(component, component.chart, context) : []))
  ];
}

function formatInstallCommands(entry: PlatformHelmChart): string[] {
  const {chart, crdChart, repo, version, namespace, image, needsSettings} = entry;
  const name = getHelmReleaseName(entry);
  const condition = ["is_needed", name, namespace, image, needsSettings && `&& has_settings ${name}`];
  // Cluster API cannot be installed until the cert-manager webhook is ready.
  const wait = name === "cert-manager" ? " --wait" : "";
  return [
    `if ${condition.filter(Boolean).join(" ")}; then`,
    ...(crdChart ? [`  chart ${crdChart} ${namespace} ${crdChart} ${repo} ${version}`] : []),
    `  chart ${name} ${namespace} ${chart} ${repo} ${version}${wait}`,
    "fi"
  ];
}

function generateValues(
  component: PlatformComponentWithRequests,
  chart: PlatformHelmChart,
  context: ConfigGenerationInputs
): ConfigFile {
  const {managedControlPlane, centraliseMetrics} = context.plan.scenario;
  const params = {hasKubeadm: !managedControlPlane, hasCentralMetrics: centraliseMetrics};
  const containers = chart.containers.map((container) => ({
    ...container,
    replicas: container.maxGiB ? countShards(component.total.memoryGiB, container.maxGiB, context) : container.replicas
  }));

  const values = (renderParsedYamlTemplate(chart.values, params) ?? {}) as Values;
  for (const container of containers) {
    const requests = computeContainerRequests(container, containers, component);
    if (container.replicasAt) setValue(values, container.replicasAt, container.replicas);
    setValue(values, container.resourcesAt, {
      ...toContainerResourceRequests(requests),
      ...(chart.hasLimits && {limits: null})
    });
  }

  const name = getHelmReleaseName(chart);
  const note = renderParsedYamlTemplate(chart.note ?? "", params);
  const about = `Values for the ${chart.chart} chart ${chart.version}, with the planned replicas and requests. Put your own values in ${name}.local.yaml. ${note}`;
  return createConfigFile({path: `values/${name}.yaml`, text: toYaml(values), about: about.trimEnd()});
}

/** Sets the value at a dotted path such as `webhook.resources`, creating any missing parents. */
function setValue(values: Values, path: string, value: unknown): void {
  const [key = "", ...rest] = path.split(".");
  if (!rest.length) {
    values[key] = value;
    return;
  }
  values[key] ??= {};
  setValue(values[key] as Values, rest.join("."), value);
}
