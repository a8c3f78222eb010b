// Selects, parses and formats the component versions that configuration is generated for.

import {formatList} from "../../lib/common/text/format.js";
import {findMatchingVersion} from "../../lib/common/text/parse.js";
import {suggestNearestVersion} from "../../lib/common/text/suggest.js";
import type {ConfigurableComponentId} from "../../lib/inputs/catalog/flags.js";
import {capVersion, compareVersions, toMinorVersion} from "../../lib/inputs/catalog/versions.js";
import {getProviderMetadata} from "../../lib/inputs/catalog/vocabulary.js";
import type {FieldKey} from "../../lib/inputs/scenario/fields.js";
import {capiVersions, type Scenario} from "../../lib/inputs/scenario/fields.js";
import {listNewerVersions} from "../../lib/inputs/scenario/newer-versions.js";
import {
  getControllerManagerComponentId,
  isVersionedSeparatelyFromCapi,
  resolveComponentVersion
} from "../../lib/model/demand/managers.js";
import type {ConfigGenerationInputs, TargetComponentVersions} from "./context.js";
import {isFlagSupportedInVersion} from "./flags.js";
import type {CapiKubernetesSupportRow} from "./table-schemas.js";
import type {DeploymentConfigTables} from "./tables.js";

/**
 * The components whose versions the user selects when generating configuration, because a scenario does not set them.
 */
export const VERSION_SELECTABLE_COMPONENTS = ["etcd", "kubernetes"] as const;
export type VersionSelectableComponent = (typeof VERSION_SELECTABLE_COMPONENTS)[number];

export type SelectedComponentVersions = Readonly<Partial<Record<VersionSelectableComponent, string>>>;

export function listSelectableVersions(
  {configVersions}: DeploymentConfigTables,
  component: VersionSelectableComponent
): string[] {
  const rows = configVersions.filter((row) => row.component === component);
  return rows.sort((a, b) => a.rank - b.rank).map(({version}) => version);
}

/** Phrases that tell the user how the default etcd and Kubernetes versions are chosen. */
export const DEFAULT_VERSION_DESCRIPTIONS: Readonly<Record<VersionSelectableComponent, string>> = {
  etcd: "the version that kubeadm installs",
  kubernetes: "the latest version that Cluster API supports"
};

export function getDefaultComponentVersion(
  tables: DeploymentConfigTables,
  component: VersionSelectableComponent,
  selected: SelectedComponentVersions,
  capi: string = capiVersions.at(-1) ?? ""
): string {
  if (component === "kubernetes") return newestKubernetes(tables, capi);
  const kubernetes = selected.kubernetes ?? newestKubernetes(tables, capi);
  return findKubernetesVersionRow(tables, kubernetes)?.etcd ?? listSelectableVersions(tables, component).at(-1) ?? "";
}

/**
 * Returns the catalog row of a Kubernetes minor version, or `undefined` if it is unknown. The row includes the etcd
 * version that kubeadm installs.
 */
export function findKubernetesVersionRow(
  {configVersions}: DeploymentConfigTables,
  kubernetes: string
): DeploymentConfigTables["configVersions"][number] | undefined {
  return configVersions.find(({component, version}) => component === "kubernetes" && version === kubernetes);
}

/**
 * Parses an etcd or Kubernetes version string. If the catalog does not list the version, returns a problem such as
 * `must be one of v3.4, v3.5, got "v9"`.
 */
export function parseComponentVersion(
  tables: DeploymentConfigTables,
  component: VersionSelectableComponent,
  text: string
): {readonly version: string} | {readonly problem: string} {
  const known = listSelectableVersions(tables, component);
  const version = findMatchingVersion(text, known);
  return version === undefined
    ? {
        problem: `must be one of ${known.join(", ")}, got ${JSON.stringify(truncate(text))}${suggestNearestVersion(text, known)}`
      }
    : {version};
}

/** Returns why configuration cannot be generated for a scenario's versions, or `undefined` if it can. */
export function findVersionProblem(scenario: Scenario, nameField: (key: FieldKey) => string): string | undefined {
  const newer = listNewerVersions(scenario);
  if (!newer.length) return undefined;

  const unknown = formatList(newer.map(({name, version}) => `${name} ${version}`));
  const changes = formatList(newer.map(({field, newest}) => `${nameField(field)} to ${newest}`));
  return `cannot generate or check configuration for ${unknown}, whose flags Headroom does not know. Set ${changes}, or upgrade Headroom`;
}

/** Returns all component versions for a scenario, with defaults for those that the user did not select. */
export function resolveTargetComponentVersions(
  scenario: Scenario,
  selected: SelectedComponentVersions,
  tables: DeploymentConfigTables
): TargetComponentVersions {
  const infrastructure = getControllerManagerComponentId("infrastructure", scenario);
  const provider =
    infrastructure && isVersionedSeparatelyFromCapi(infrastructure)
      ? resolveComponentVersion(infrastructure, scenario)
      : "";
  const operator =
    infrastructure &&
    getProviderMetadata(scenario.provider).hostOperator &&
    findPrerequisiteOperatorVersion(infrastructure, provider, tables);
  return {
    capi: resolveComponentVersion("core", scenario),
    provider,
    ...(infrastructure ? {infrastructure} : {}),
    ...(operator ? {bmo: operator} : {}),
    etcd: selected.etcd ?? getDefaultComponentVersion(tables, "etcd", selected, scenario.capiVersion),
    kubernetes: selected.kubernetes ?? newestKubernetes(tables, scenario.capiVersion)
  };
}

/**
 * Returns the version of the extra operator that an infrastructure provider release requires: the Bare Metal Operator
 * for Metal3, or the OpenStack Resource Controller for OpenStack. Returns `undefined` if it requires none.
 */
export const findPrerequisiteOperatorVersion = (
  component: string,
  version: string,
  {operators}: Pick<DeploymentConfigTables, "operators">
): string | undefined =>
  operators.find((row) => row.component === component && row.version === toMinorVersion(version))?.operator;

/**
 * Formats the non-default versions as a URL query string, such as "c.etcd=v3.5&c.kubernetes=v1.34". Returns "" if all
 * versions are the defaults.
 */
export function formatVersionQueryString(
  selected: SelectedComponentVersions,
  tables: DeploymentConfigTables,
  capi?: string
): string {
  return VERSION_SELECTABLE_COMPONENTS.filter(
    (component) =>
      selected[component] !== undefined &&
      selected[component] !== getDefaultComponentVersion(tables, component, selected, capi)
  )
    .map((component) => `c.${component}=${selected[component]}`)
    .join("&");
}

const truncate = (text: string) => (text.length > 40 ? `${text.slice(0, 37)}...` : text);

/**
 * Returns the supported Kubernetes versions and end-of-life date of a Cluster API minor version. Throws if it is
 * unknown.
 */
export function getClusterApiSupportWindow(
  {capiSupport}: DeploymentConfigTables,
  capi: string
): CapiKubernetesSupportRow {
  const row = capiSupport.find((candidate) => candidate.capi === capi);
  if (!row) throw new Error(`flags/capi-support.csv: no row for ${capi}`);
  return row;
}

/**
 * Returns the newest Kubernetes version in the catalog that a Cluster API version supports. If it supports none of
 * them, returns the oldest.
 */
function newestKubernetes(tables: DeploymentConfigTables, capi: string): string {
  const {managementTo} = getClusterApiSupportWindow(tables, capVersion(capi, capiVersions));
  const known = listSelectableVersions(tables, "kubernetes");
  return known.findLast((version) => compareVersions(version, managementTo) <= 0) ?? known[0] ?? "";
}

/**
 * Returns the newest configuration `apiVersion` that a release of a component accepts.
 *
 * @param kubernetes the Kubernetes version, or the Cluster API version if `component` is "cluster"
 * @throws Error if the catalog has none
 */
export function findNewestComponentConfigApiVersion(
  tables: DeploymentConfigTables,
  component: ConfigurableComponentId,
  kubernetes: string
): string {
  const [newest] = tables.flags
    .filter((flag) => flag.component === component && flag.type === "api-version")
    .filter(({name}) => isFlagSupportedInVersion(tables, component, name, kubernetes))
    .sort((a, b) => compareVersions(b.since, a.since));
  if (!newest) throw new Error(`${component}: no API version is known for Kubernetes ${kubernetes}`);
  return newest.name;
}

interface ClusterApiVersion {
  /** The API version of Cluster API objects: "v1beta1" or "v1beta2". */
  version: string;
  isV1beta2: boolean;
  /** The status condition that is true for a healthy Cluster. */
  condition: string;
}

/**
 * Returns the API version (v1beta1 or v1beta2) to write Cluster API objects in, and that version's status condition for
 * a healthy Cluster ("Ready" or "Available").
 */
export function resolveCapiObjectApiVersion({
  tables,
  versions
}: Pick<ConfigGenerationInputs, "tables" | "versions">): ClusterApiVersion {
  const [, version = ""] = findNewestComponentConfigApiVersion(tables, "cluster", versions.capi).split("/");
  const isV1beta2 = version === "v1beta2";
  return {version, isV1beta2, condition: isV1beta2 ? "Available" : "Ready"};
}
