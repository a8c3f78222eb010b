// Looks up flags, their defaults and their allowed values in the flag catalog, by component and version.

import {group} from "d3-array";
import {memoize} from "../../lib/common/engine/memoize.js";
import type {ConfigurableComponentId} from "../../lib/inputs/catalog/flags.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {isVersionAtLeast, isVersionInRowRange} from "../../lib/inputs/catalog/versions.js";
import {capiVersions} from "../../lib/inputs/scenario/fields.js";
import {isInfrastructureProviderComponent, isVersionedSeparatelyFromCapi} from "../../lib/model/demand/managers.js";
import type {ConfigSettingWithRationale} from "./config-file.js";
import type {ConfigGenerationInputs, TargetComponentVersions} from "./context.js";
import type {ComponentFlagRow} from "./table-schemas.js";
import type {DeploymentConfigTables} from "./tables.js";

type Flags = Pick<DeploymentConfigTables, "flags">;

/**
 * Returns the catalog row of a flag or field, or `undefined` if the version lacks it. A minor version such as v1.7
 * means its newest patch.
 */
export function findFlagDefinitionForVersion(
  tables: Flags,
  component: ConfigurableComponentId,
  name: string,
  version: string
): ComponentFlagRow | undefined {
  return listFlagHistory(tables, component, name).find((flag) => isVersionInFlagLifetime(flag, version));
}

export function isFlagSupportedInVersion(
  tables: Flags,
  component: ConfigurableComponentId,
  name: string,
  version: string
): boolean {
  return findFlagDefinitionForVersion(tables, component, name, version) !== undefined;
}

/** Returns a flag's catalog rows, one for each range of versions in which it exists. */
export function listFlagHistory(
  {flags}: Flags,
  component: ConfigurableComponentId,
  name: string
): readonly ComponentFlagRow[] {
  return indexFlags(flags).get(`${component} ${name}`) ?? [];
}

/** Indexes the catalog by component and flag name. It is memoized because a manifest can contain many flags. */
const indexFlags = memoize((flags: Flags["flags"]) => group(flags, ({component, name}) => `${component} ${name}`));

export function isFlagDeprecated({deprecated}: ComponentFlagRow, version: string): boolean {
  return deprecated !== null && isVersionAtLeast(version, deprecated);
}

export function isVersionInFlagLifetime(
  {since, removed}: Pick<ComponentFlagRow, "since" | "removed">,
  version: string
): boolean {
  return isVersionAtLeast(version, since) && (removed === null || !isVersionAtLeast(version, removed));
}

/** The minimum and maximum, or the list of choices, that a flag accepts in a range of versions. */
export type FlagValueConstraint = DeploymentConfigTables["flagRanges"][number];

/**
 * Returns the ranges or choices that limit a flag's value in a component version. If no version is given, returns only
 * the constraints that apply in every version.
 */
export const listFlagValueConstraints = (
  {component, name, version}: {component: ConfigurableComponentId; name: string; version?: string | undefined},
  {flagRanges}: Pick<DeploymentConfigTables, "flagRanges">
): FlagValueConstraint[] =>
  flagRanges.filter((row) => row.name === name && row.components.includes(component) && appliesToVersion(row, version));

function appliesToVersion({since, removed}: FlagValueConstraint, version: string | undefined): boolean {
  if (version === undefined) return since === null && removed === null;
  return (
    (since === null || isVersionAtLeast(version, since)) && (removed === null || !isVersionAtLeast(version, removed))
  );
}

type FlagValue = string | number | boolean;

/** Returns a flag's default in a version, or `null` if the flag does not exist there or has no default. */
export function findFlagDefault(
  {catalog, tables}: {readonly catalog: Pick<Catalog, "capiDefaults">; readonly tables: DeploymentConfigTables},
  component: ConfigurableComponentId,
  name: string,
  version: string
): FlagValue | null {
  const flag = findFlagDefinitionForVersion(tables, component, name, version);
  return flag
    ? (managerDefault(flag, version, catalog) ?? parseFlagValue(flag, findDefaultText(tables, flag, version)))
    : null;
}

/** Returns a controller's default from capi/flag-defaults.csv with its unit suffix, or `null` if the table has none. */
function managerDefault(
  {component, name}: ComponentFlagRow,
  version: string,
  {capiDefaults}: Pick<Catalog, "capiDefaults">
) {
  const row = capiDefaults.find(
    (candidate) =>
      candidate.component === component && candidate.flag === name && isVersionInRowRange(candidate, version)
  );
  if (!row || row.value === null) return null;
  if (row.what.endsWith("-min")) return `${row.value}m`;
  return row.what.endsWith("-ms") ? `${row.value}ms` : row.value;
}

function findDefaultText({changedDefaults}: DeploymentConfigTables, flag: ComponentFlagRow, version: string): string {
  const rows = changedDefaults.filter(
    ({component, name, since}) => component === flag.component && name === flag.name && isVersionAtLeast(version, since)
  );
  return rows.at(-1)?.default ?? flag.default;
}

function parseFlagValue({type}: ComponentFlagRow, text: string): FlagValue | null {
  if (text === "") return null;
  if (type === "int" || type === "float") return Number(text);
  return type === "bool" ? text === "true" : text;
}

/** The controllers whose flag defaults the Cluster API project raised after its scale tests. */
const SCALE_TESTED_COMPONENTS: readonly ConfigurableComponentId[] = ["core", "kcp", "cabpk", "capd"];

/**
 * Returns a numeric flag's default in the newest Cluster API version. Upstream raised these defaults after scale tests,
 * so they are also applied to older versions. Returns `undefined` for small fleets and for untested controllers.
 */
export function findFlagDefaultToBackport(
  {component}: {readonly component: ConfigurableComponentId},
  name: string,
  context: ConfigGenerationInputs
): number | undefined {
  if (!SCALE_TESTED_COMPONENTS.includes(component) || context.plan.tier.id === "small") return undefined;
  const value = findFlagDefault(context, component, name, capiVersions.at(-1) ?? "");
  return typeof value === "number" ? value : undefined;
}

interface SettingInput extends Omit<ConfigSettingWithRationale, "default" | "isDefault" | "explain"> {
  readonly explain?: string | undefined;
}

/**
 * Creates the setting for a flag or field, and records whether its value equals the target version's default. Every
 * generated flag is created here, so that none is missing from the flag catalog.
 *
 * @throws Error if the flag catalog does not list the flag for the component and version
 */
export function createFlagSetting(
  {catalog, tables, versions}: Omit<ConfigGenerationInputs, "plan" | "bomPlan">,
  {explain, ...input}: SettingInput
): ConfigSettingWithRationale {
  const {component, name, value} = input;
  const version = getComponentVersion(component, versions) ?? "";
  if (!version || !isFlagSupportedInVersion(tables, component, name, version))
    throw new Error(`the flag catalog does not list ${name} for ${component} ${version}`);

  const defaultValue = findFlagDefault({catalog, tables}, component, name, version);
  const isDefault = defaultValue !== null && String(defaultValue) === String(value);
  return {...input, default: defaultValue, isDefault, ...(explain === undefined ? {} : {explain})};
}

export const omitDefaultSettings = (values: readonly ConfigSettingWithRationale[]): ConfigSettingWithRationale[] =>
  values.filter(({isDefault}) => !isDefault);

export const formatFlagArgument = ({name, value}: Pick<ConfigSettingWithRationale, "name" | "value">): string =>
  `${name}=${value}`;

/** The newest Thanos version whose flags Headroom knows. A test checks that it is up to date. */
export const LATEST_THANOS_VERSION = "v0.43";
const LATEST_KUBE_STATE_METRICS_VERSION = "v2.20";

/**
 * Returns the version of a component to generate configuration for. Returns `undefined` if there is none, as for the
 * controller of an infrastructure provider that the plan does not use.
 */
export function getComponentVersion(
  component: ConfigurableComponentId,
  versions: TargetComponentVersions
): string | undefined {
  const key = getComponentVersionKey(component, versions);
  if (key === "thanos") return versions.thanos ?? LATEST_THANOS_VERSION;
  if (key === "stateMetrics") return versions.stateMetrics ?? LATEST_KUBE_STATE_METRICS_VERSION;
  return key && (versions[key] || undefined);
}

/**
 * Returns the name of the version setting that applies to a component, such as "kubernetes" for kube-apiserver. Returns
 * `undefined` for the controller of an infrastructure provider that the plan does not use.
 */
export function getComponentVersionKey(
  component: ConfigurableComponentId,
  {infrastructure}: TargetComponentVersions
): Exclude<keyof TargetComponentVersions, "infrastructure"> | undefined {
  if (isInfrastructureProviderComponent(component)) {
    if (infrastructure !== undefined && infrastructure !== component) return undefined;
    return isVersionedSeparatelyFromCapi(component) ? "provider" : "capi";
  }
  if (["core", "kcp", "cabpk", "cluster"].includes(component)) return "capi";
  if (component.startsWith("thanos-")) return "thanos";
  if (component === "kube-state-metrics") return "stateMetrics";
  return component === "bmo" || component === "etcd" ? component : "kubernetes";
}
