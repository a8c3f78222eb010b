import {listDataTemplates, readDataFile} from "../src/data/read-data.js";
import {loadConfigTables} from "../src/lib/catalog/load.js";
import {getProviderFacts, getProviderManager, type Provider} from "../src/lib/catalog/vocabulary.js";
import type {ConfigContext, ConfigVersions} from "../src/lib/operations/config/context.js";
import {
  generateApfManifest,
  generateExternalEtcdScripts,
  generateKubeadmConfig,
  generateKubeadmPatches,
  generateSchedulerConfig
} from "../src/lib/operations/config/control-plane.js";
import {
  generateControllerInstallFiles,
  generateOperatorProviderManifest
} from "../src/lib/operations/config/controllers/install.js";
import {generateShardOverlays} from "../src/lib/operations/config/controllers/kustomize.js";
import {tuneControllers} from "../src/lib/operations/config/controllers/settings.js";
import {getDefaultComponentVersion} from "../src/lib/operations/config/versions.js";
import {plan} from "../src/lib/plan/plan.js";
import {capiVersions, type providers, type ScenarioInput} from "../src/lib/scenario/fields.js";
import {catalog, reference} from "./library.js";

/** The flag catalogue, read once for all tests of a file. */
export const tables = loadConfigTables(readDataFile, listDataTemplates, {catalog, reference});

const versionsOf = (component: "etcd" | "kubernetes") =>
  tables.configVersions.filter((row) => row.component === component).map(({version}) => version);
export const etcdVersions = versionsOf("etcd");
export const kubernetesVersions = versionsOf("kubernetes");

/** The etcd that kubeadm of a Kubernetes version installs. */
const etcdWith = (kubernetes: string) =>
  tables.configVersions.find((row) => row.component === "kubernetes" && row.version === kubernetes)?.etcd ?? "";
/** The newest that the newest Cluster API runs on. */
const newestKubernetes = getDefaultComponentVersion(tables, "kubernetes", {});

const newestOf = (provider: Provider) => getProviderFacts(provider).versions.at(-1) ?? "";

export const newest: ConfigVersions = {
  capi: capiVersions.at(-1) ?? "",
  provider: newestOf("nutanix"),
  etcd: etcdWith(newestKubernetes),
  kubernetes: newestKubernetes
};

/** What the generators read, for a scenario and versions; those of the provider and of etcd follow unless given. */
export function contextFor(scenario: ScenarioInput, versions: Partial<ConfigVersions> = {}): ConfigContext {
  const {provider: name = "nutanix"} = scenario;
  const planned = plan(scenario, catalog);
  const capi = versions.capi ?? planned.scenario.capiVersion;
  const kubernetes = versions.kubernetes ?? getDefaultComponentVersion(tables, "kubernetes", {}, capi);
  const provider = versions.provider ?? newestOf(name);
  const isOld = name === "in-memory" && Number(capi.split(".")[1]) < 10;
  const operator = tables.operators.find(
    (row) => name === "metal3" && row.component === "capm3" && row.version === provider
  );
  const chosen: ConfigVersions = {
    capi,
    provider,
    kubernetes,
    infrastructure: getProviderManager(name) ?? (isOld ? "capim" : "capd"),
    ...(operator ? {bmo: operator.operator} : {}),
    etcd: etcdWith(kubernetes),
    ...versions
  };
  return {plan: planned, catalog, tables, versions: chosen};
}

/** Every version of the catalogue at least once, the oldest of all together and the newest of all together. */
export function allVersions(provider: (typeof providers)[number]): ConfigVersions[] {
  const lists = [capiVersions, getProviderFacts(provider).versions, etcdVersions, kubernetesVersions];
  const length = Math.max(...lists.map((list) => list.length));
  const at = (list: readonly string[], index: number) => list[Math.min(index, list.length - 1)] ?? "";
  return Array.from({length}, (_, index) => {
    const [capi = "", ofProvider = "", etcd = "", kubernetes = ""] = lists.map((list) => at(list, index));
    return {capi, provider: ofProvider, etcd, kubernetes};
  });
}

/** The managers, by every way of installing them. */
export const controllerFiles = (context: ConfigContext) => [
  ...generateControllerInstallFiles(context),
  ...(context.plan.management.shards > 1
    ? generateShardOverlays(tuneControllers(context), context)
    : [generateOperatorProviderManifest(context)])
];

/** The files that set flags of the managers and of the control plane. */
export const flagFiles = (context: ConfigContext) => [
  ...controllerFiles(context),
  generateApfManifest(context),
  generateKubeadmConfig("stacked", context),
  generateKubeadmConfig("external", context),
  ...generateExternalEtcdScripts(context).filter(({path}) => path !== "etcd/maintain.sh"),
  ...generateKubeadmPatches(context),
  generateSchedulerConfig(context)
];
