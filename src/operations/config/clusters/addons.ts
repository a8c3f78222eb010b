// Generates the HelmChartProxy objects and notes for the add-ons that workload clusters require.

import {type ConfigFile, createConfigFile} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {formatFlagArgument} from "../flags.js";
import {needsClusterTemplates} from "../providers.js";
import type {ClusterAddonRow} from "../table-schemas.js";
import {
  type ManifestTemplateParams,
  renderComponentFlagSettings,
  renderKubernetesObjectsByTemplateId,
  toClusterctlTemplateYaml
} from "../template-renderer.js";

const PATH = "clusters/addons.yaml";

/**
 * Returns the add-ons that the provider's clusters require, such as the CNI, cloud controller manager and CSI driver.
 */
export function listRequiredAddons({plan, tables}: Pick<ConfigGenerationInputs, "plan" | "tables">): ClusterAddonRow[] {
  return tables.addons.filter(({provider}) => provider === plan.scenario.provider);
}

/** Returns the labels that a Cluster needs in order to have the given add-ons, such as a CNI, installed on it. */
export function buildAddonSelectorLabels(addons: readonly ClusterAddonRow[]): Readonly<Record<string, string>> {
  return Object.fromEntries(addons.flatMap(({addon, label}) => (label ? [[addon, label]] : [])));
}

/** Returns the comment lines for a cluster template that list each add-on and how it is installed. */
export function formatAddonComments(addons: readonly ClusterAddonRow[]): string[] {
  const lines = addons.map(({addon, name, by, note}) => {
    const installation = {
      HelmChartProxy: `, installed by the HelmChartProxy in ${PATH}`,
      ClusterResourceSet: ", installed by the ClusterResourceSet in clusters/shared.yaml",
      yourself: ", which you must install yourself",
      nothing: ""
    }[by];
    return `${addon}: ${name}${installation}. ${note}.`;
  });
  return ["Required add-ons:", ...lines];
}

export function generateAddonFiles(context: ConfigGenerationInputs): ConfigFile[] {
  const charts = listRequiredAddons(context).filter(({by}) => by === "HelmChartProxy");
  if (!charts.length || !needsClusterTemplates(context)) return [];

  const files = charts.map((row) => buildChartProxies(row, context));
  const where = context.plan.management.shards > 1 ? "each shard's namespace" : "the clusters' namespace";
  return [
    createConfigFile({
      path: PATH,
      text: toClusterctlTemplateYaml(files.flatMap(({objects}) => objects)),
      about: `Helm charts for the workload clusters: ${charts.map(({name}) => name).join(", ")}. The Cluster API Add-on Provider for Helm installs them on clusters with matching labels. Run clusterctl init --addon helm, fill in the chart versions with clusterctl generate yaml --from FILE, and apply the result in ${where}.`,
      values: files.flatMap(({values}) => values)
    })
  ];
}

/** Builds the HelmChartProxy objects for an add-on. Order does not matter: a chart is retried until its CRDs exist. */
function buildChartProxies(row: ClusterAddonRow, context: ConfigGenerationInputs) {
  const {id, addon, provider, crdChart, release} = row;
  const {tables} = context;
  const values = id === "aws/ccm" ? renderComponentFlagSettings("aws-ccm", context) : [];
  const {mtu, isRouted, hasPublicInterface} =
    tables.providerTemplates.find((template) => template.provider === provider) ?? {};
  const params = {isRouted, mtu, hasPublicInterface, arguments: values.map(formatFlagArgument)};
  const text = toClusterctlTemplateYaml(
    renderKubernetesObjectsByTemplateId(tables, `values/${addon === "cni" ? addon : id}`, params)
  );

  const proxy = (overrides: ManifestTemplateParams) =>
    renderKubernetesObjectsByTemplateId(tables, "chart-proxy", {
      ...row,
      labels: buildAddonSelectorLabels([row]),
      ...overrides
    });
  const definitions = crdChart ? proxy({chart: crdChart, release: `${release}-definitions`, values: undefined}) : [];
  return {objects: [...definitions, ...proxy({values: text})], values};
}
