import type {CapiSupport} from "../../catalog/flag-schemas.js";
import type {ConfigComponent} from "../../catalog/flags.js";
import type {ConfigTables} from "../../catalog/tables.js";
import {compareVersions, minorOf} from "../../catalog/versions.js";
import {factsOf} from "../../catalog/vocabulary.js";
import {capiVersions, type Scenario} from "../../scenario/fields.js";
import {componentOf, hasOwnVersion, versionOf} from "../../sizing/demand/controllers.js";
import {versionNamed} from "../../text/parse.js";
import type {ConfigContext, ConfigVersions} from "./context.js";
import {isKnown} from "./flags.js";

/** What runs beside Cluster API, and whose version is no part of the scenario. */
export const chosenComponents = ["etcd", "kubernetes"] as const;
export type ChosenComponent = (typeof chosenComponents)[number];

export type ChosenVersions = Readonly<Partial<Record<ChosenComponent, string>>>;

export function versionsToChoose({configVersions}: ConfigTables, component: ChosenComponent): string[] {
  const rows = configVersions.filter((row) => row.component === component);
  return rows.sort((a, b) => a.rank - b.rank).map(({version}) => version);
}

export const defaultWords: Readonly<Record<ChosenComponent, string>> = {
  etcd: "the version that kubeadm installs",
  kubernetes: "the latest version that Cluster API supports"
};

export function defaultVersion(
  tables: ConfigTables,
  component: ChosenComponent,
  chosen: ChosenVersions,
  capi: string = capiVersions.at(-1) ?? ""
): string {
  if (component === "kubernetes") return newestKubernetes(tables, capi);
  const kubernetes = chosen.kubernetes ?? newestKubernetes(tables, capi);
  return etcdOf(tables, kubernetes)?.etcd ?? versionsToChoose(tables, component).at(-1) ?? "";
}

/** The row of a Kubernetes version, which names the etcd that its kubeadm installs. */
export function etcdOf({configVersions}: ConfigTables, kubernetes: string) {
  return configVersions.find(({component, version}) => component === "kubernetes" && version === kubernetes);
}

/** Reads a version as tools print it, or says what is wrong with it: "must be one of v3.4, v3.5, got "v9"". */
export function readVersion(
  tables: ConfigTables,
  component: ChosenComponent,
  text: string
): {readonly version: string} | {readonly problem: string} {
  const known = versionsToChoose(tables, component);
  const version = versionNamed(text, known);
  return version === undefined
    ? {problem: `must be one of ${known.join(", ")}, got ${JSON.stringify(short(text))}`}
    : {version};
}

export function versionsFor(scenario: Scenario, chosen: ChosenVersions, tables: ConfigTables): ConfigVersions {
  const infrastructure = componentOf("infrastructure", scenario);
  const provider = infrastructure && hasOwnVersion(infrastructure) ? versionOf(infrastructure, scenario) : "";
  const operator =
    infrastructure && factsOf(scenario.provider).hostOperator && operatorOf(infrastructure, provider, tables);
  return {
    capi: scenario.capiVersion,
    provider,
    ...(infrastructure ? {infrastructure} : {}),
    ...(operator ? {bmo: operator} : {}),
    etcd: chosen.etcd ?? defaultVersion(tables, "etcd", chosen, scenario.capiVersion),
    kubernetes: chosen.kubernetes ?? newestKubernetes(tables, scenario.capiVersion)
  };
}

export const operatorOf = (component: string, version: string, {operators}: Pick<ConfigTables, "operators">) =>
  operators.find((row) => row.component === component && row.version === minorOf(version))?.operator;

/** Writes what differs from the default, without a question mark: "c.etcd=v3.5&c.kubernetes=v1.34", or "". */
export function formatVersions(chosen: ChosenVersions, tables: ConfigTables, capi?: string): string {
  return chosenComponents
    .filter(
      (component) =>
        chosen[component] !== undefined && chosen[component] !== defaultVersion(tables, component, chosen, capi)
    )
    .map((component) => `c.${component}=${chosen[component]}`)
    .join("&");
}

const short = (text: string) => (text.length > 40 ? `${text.slice(0, 37)}...` : text);

export function supportOf({capiSupport}: ConfigTables, capi: string): CapiSupport {
  const row = capiSupport.find((one) => one.capi === capi);
  if (!row) throw new Error(`flags/capi-support.csv: no row for ${capi}`);
  return row;
}

/** The newest known Kubernetes that Cluster API runs on; the oldest known where all of them are too new for it. */
function newestKubernetes(tables: ConfigTables, capi: string): string {
  const {managementTo} = supportOf(tables, capi);
  const known = versionsToChoose(tables, "kubernetes");
  return known.findLast((version) => compareVersions(version, managementTo) <= 0) ?? known[0] ?? "";
}

/**
 * The newest API version of a component's documents that a version of Kubernetes takes.
 *
 * @throws Error where the catalogue has none.
 */
export function newestApiVersion(tables: ConfigTables, component: ConfigComponent, kubernetes: string): string {
  const [newest] = tables.flags
    .filter((flag) => flag.component === component && flag.type === "api-version")
    .filter(({name}) => isKnown(tables, component, name, kubernetes))
    .sort((a, b) => compareVersions(b.since, a.since));
  if (!newest) throw new Error(`${component}: no API version is known for Kubernetes ${kubernetes}`);
  return newest.name;
}

/** How Cluster API's own objects are written: v1beta1 or v1beta2, and the condition of a cluster that works. */
export function clusterApi({tables, versions}: Pick<ConfigContext, "tables" | "versions">) {
  const [, version = ""] = newestApiVersion(tables, "cluster", versions.capi).split("/");
  const isV1beta2 = version === "v1beta2";
  return {version, isV1beta2, condition: isV1beta2 ? "Available" : "Ready"};
}
