import type {Addon} from "../../../catalog/flag-schemas.js";
import {type ConfigFile, configFile} from "../config-file.js";
import type {ConfigContext} from "../context.js";
import {argumentOf} from "../flags.js";
import {hasTemplates} from "../providers.js";
import {objectsOf, settingsOf, type TemplateParams, templateYaml} from "../yaml.js";

const PATH = "clusters/addons.yaml";

/** What clusters of the plan's provider need beside their machines: network plugin, cloud controller manager, CSI driver. */
export function addonsOf({plan, tables}: Pick<ConfigContext, "plan" | "tables">): Addon[] {
  return tables.addons.filter(({provider}) => provider === plan.scenario.provider);
}

export function addonLabels(addons: readonly Addon[]): Readonly<Record<string, string>> {
  return Object.fromEntries(addons.flatMap(({addon, label}) => (label ? [[addon, label]] : [])));
}

export function addonLines(addons: readonly Addon[]): string[] {
  const lines = addons.map(({addon, name, by, note}) => {
    const how = {
      HelmChartProxy: `, installed by the HelmChartProxy in ${PATH}`,
      ClusterResourceSet: ", installed by the ClusterResourceSet in clusters/shared.yaml",
      yourself: ", which you must install yourself",
      nothing: ""
    }[by];
    return `${addon}: ${name}${how}. ${note}.`;
  });
  return ["Required add-ons:", ...lines];
}

export function addonFiles(context: ConfigContext): ConfigFile[] {
  const charts = addonsOf(context).filter(({by}) => by === "HelmChartProxy");
  if (!charts.length || !hasTemplates(context)) return [];
  const files = charts.map((row) => chartProxies(row, context));
  const where = context.plan.management.shards > 1 ? "each shard's namespace" : "the clusters' namespace";
  return [
    configFile({
      path: PATH,
      text: templateYaml(files.flatMap(({objects}) => objects)),
      about: `Helm charts for the workload clusters: ${charts.map(({name}) => name).join(", ")}. The Cluster API Add-on Provider for Helm installs them on clusters with matching labels. Run clusterctl init --addon helm, fill in the chart versions with clusterctl generate yaml --from FILE, and apply the result in ${where}.`,
      values: files.flatMap(({values}) => values)
    })
  ];
}

/** A chart without its definitions fails until they are there, and is tried again. */
function chartProxies(row: Addon, context: ConfigContext) {
  const {id, addon, provider, crdChart, release} = row;
  const {tables} = context;
  const values = id === "aws/ccm" ? settingsOf("aws-ccm", context) : [];
  const {mtu, isRouted} = tables.providerTemplates.find((one) => one.provider === provider) ?? {};
  const places = {isRouted, mtu, arguments: values.map(argumentOf)};
  const text = templateYaml(objectsOf(tables, `values/${addon === "cni" ? addon : id}`, places), {once: true});
  const proxy = (own: TemplateParams) => objectsOf(tables, "chart-proxy", {...row, labels: addonLabels([row]), ...own});
  const definitions = crdChart ? proxy({chart: crdChart, release: `${release}-definitions`, values: undefined}) : [];
  return {objects: [...definitions, ...proxy({values: text})], values};
}
