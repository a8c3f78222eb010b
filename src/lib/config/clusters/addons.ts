import type {Addon} from "../../catalog/flag-schemas.js";
import {type ConfigFile, configFile} from "../config-file.js";
import {type ConfigContext, variable} from "../context.js";
import {argumentOf, setting} from "../flags.js";
import {hasTemplates} from "../providers.js";
import {objectsOf, templateYaml} from "../yaml.js";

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
      HelmChartProxy: `, by the HelmChartProxy in ${PATH}`,
      ClusterResourceSet: ", by the ClusterResourceSet in clusters/shared.yaml",
      yourself: ": yours to install",
      nothing: ""
    }[by];
    return `${addon}: ${name}${how}. ${note}.`;
  });
  return ["What the cluster needs beside its machines:", ...lines];
}

export function addonFiles(context: ConfigContext): ConfigFile[] {
  const charts = addonsOf(context).filter(({by}) => by === "HelmChartProxy");
  if (!charts.length || !hasTemplates(context)) return [];
  const files = charts.map((row) => ({row, ...addonValues(row, context)}));
  const where = context.plan.management.shards > 1 ? "the namespace of each shard" : "the namespace of the clusters";
  return [
    configFile({
      path: PATH,
      text: templateYaml(files.flatMap(({row, text}) => [...definitions(row), chartProxy(row, text)])),
      about: `Charts for the clusters of the templates, selected by their labels: ${charts.map(({name}) => name).join(", ")}. Cluster API Add-on Provider Helm installs them: clusterctl init --addon helm, then fill in the versions of the charts with clusterctl generate yaml --from and apply it in ${where}.`,
      values: files.flatMap(({values}) => values)
    })
  ];
}

/** A chart without its definitions fails until they are there, and is tried again. */
function definitions(row: Addon): object[] {
  return row.crdChart ? [chartProxy({...row, chart: row.crdChart, release: `${row.release}-definitions`})] : [];
}

/** Source: cluster-api-addon-provider-helm v0.6.4, api/v1alpha1/helmchartproxy_types.go. */
function chartProxy(row: Addon, valuesTemplate?: string): object {
  const {addon, label, repo, chart, release, namespace, versionVariable} = row;
  return {
    apiVersion: "addons.cluster.x-k8s.io/v1alpha1",
    kind: "HelmChartProxy",
    metadata: {name: release},
    spec: {
      clusterSelector: {matchLabels: {[addon]: label}},
      repoURL: repo,
      chartName: chart,
      version: variable(versionVariable),
      releaseName: release,
      namespace,
      valuesTemplate
    }
  };
}

type AddonValues = Pick<ConfigFile, "text" | "values">;

/** Calico's packets go the way that the provider's network lets through; arguments are those of CAPA's own DaemonSet. */
function addonValues({id, addon, provider}: Addon, context: ConfigContext): AddonValues {
  const make = (name: string, value: string | number | boolean, why: string) =>
    setting(context, {component: "aws-ccm", name, value, why, source: "capa"});
  const values =
    id === "aws/ccm"
      ? [
          make("--v", 2, "As in CAPA's template"),
          make("--cloud-provider", "aws", "The provider of the clusters"),
          make("--configure-cloud-routes", false, "The network plugin carries the packets of pods")
        ]
      : [];
  const mtu = context.tables.providerTemplates.find((row) => row.provider === provider)?.mtu;
  const places = {isRouted: provider === "aws", mtu, arguments: values.map(argumentOf)};
  return {text: templateYaml(objectsOf(context.tables, `values/${addon === "cni" ? addon : id}`, places)), values};
}
