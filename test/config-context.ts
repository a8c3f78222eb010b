import {listData, readData} from "../src/data/read-data.js";
import {loadConfigTables} from "../src/lib/catalog/load.js";
import {factsOf, managerOf, type Provider} from "../src/lib/catalog/vocabulary.js";
import type {ConfigContext, ConfigVersions} from "../src/lib/operations/config/context.js";
import {
  apfFile,
  etcdFiles,
  kubeadmFile,
  kubeadmPatches,
  schedulerFile
} from "../src/lib/operations/config/control-plane.js";
import {kustomizeFiles, operatorProviders} from "../src/lib/operations/config/controllers/install.js";
import {shardFiles} from "../src/lib/operations/config/controllers/kustomize.js";
import {tunedManagers} from "../src/lib/operations/config/controllers/settings.js";
import {defaultVersion} from "../src/lib/operations/config/versions.js";
import {plan} from "../src/lib/plan/plan.js";
import {capiVersions, type providers, type ScenarioInput} from "../src/lib/scenario/fields.js";
import {catalog, reference} from "./library.js";

/** The flag catalogue, read once for all tests of a file. */
export const tables = loadConfigTables(readData, listData, {catalog, reference});

const versionsOf = (component: "etcd" | "kubernetes") =>
  tables.configVersions.filter((row) => row.component === component).map(({version}) => version);
export const etcdVersions = versionsOf("etcd");
export const kubernetesVersions = versionsOf("kubernetes");

/** The etcd that kubeadm of a Kubernetes version installs. */
const etcdWith = (kubernetes: string) =>
  tables.configVersions.find((row) => row.component === "kubernetes" && row.version === kubernetes)?.etcd ?? "";
/** The newest that the newest Cluster API runs on. */
const newestKubernetes = defaultVersion(tables, "kubernetes", {});

const newestOf = (provider: Provider) => factsOf(provider).versions.at(-1) ?? "";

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
  const kubernetes = versions.kubernetes ?? defaultVersion(tables, "kubernetes", {}, capi);
  const provider = versions.provider ?? newestOf(name);
  const isOld = name === "in-memory" && Number(capi.split(".")[1]) < 10;
  const operator = tables.operators.find(
    (row) => name === "metal3" && row.component === "capm3" && row.version === provider
  );
  const chosen: ConfigVersions = {
    capi,
    provider,
    kubernetes,
    infrastructure: managerOf(name) ?? (isOld ? "capim" : "capd"),
    ...(operator ? {bmo: operator.operator} : {}),
    etcd: etcdWith(kubernetes),
    ...versions
  };
  return {plan: planned, catalog, tables, versions: chosen};
}

/** Every version of the catalogue at least once, the oldest of all together and the newest of all together. */
export function allVersions(provider: (typeof providers)[number]): ConfigVersions[] {
  const lists = [capiVersions, factsOf(provider).versions, etcdVersions, kubernetesVersions];
  const length = Math.max(...lists.map((list) => list.length));
  const at = (list: readonly string[], index: number) => list[Math.min(index, list.length - 1)] ?? "";
  return Array.from({length}, (_, index) => {
    const [capi = "", ofProvider = "", etcd = "", kubernetes = ""] = lists.map((list) => at(list, index));
    return {capi, provider: ofProvider, etcd, kubernetes};
  });
}

/** The managers, by every way of installing them. */
export const controllerFiles = (context: ConfigContext) => [
  ...kustomizeFiles(context),
  ...(context.plan.management.shards > 1 ? shardFiles(tunedManagers(context), context) : [operatorProviders(context)])
];

/** The files that set flags of the managers and of the control plane. */
export const flagFiles = (context: ConfigContext) => [
  ...controllerFiles(context),
  apfFile(context),
  kubeadmFile("stacked", context),
  kubeadmFile("external", context),
  ...etcdFiles(context).filter(({path}) => path !== "etcd/maintain.sh"),
  ...kubeadmPatches(context),
  schedulerFile(context)
];
