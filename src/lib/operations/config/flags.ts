import {group} from "d3-array";
import type {Flag} from "../../catalog/flag-schemas.js";
import type {ConfigComponent} from "../../catalog/flags.js";
import type {Catalog, ConfigTables} from "../../catalog/tables.js";
import {appliesAt, hasReached} from "../../catalog/versions.js";
import {memoize} from "../../engine/memoize.js";
import {capiVersions} from "../../scenario/fields.js";
import {hasOwnVersion, isOfProvider} from "../../sizing/demand/controllers.js";
import type {ConfigValue} from "./config-file.js";
import type {ConfigContext, ConfigVersions} from "./context.js";

type Flags = Pick<ConfigTables, "flags">;

/** The row of a flag or field at a version; a minor such as v1.7 stands for its newest patch. */
export function flagOf(tables: Flags, component: ConfigComponent, name: string, version: string): Flag | undefined {
  return rowsOf(tables, component, name).find((flag) => isThere(flag, version));
}

export function isKnown(tables: Flags, component: ConfigComponent, name: string, version: string): boolean {
  return flagOf(tables, component, name, version) !== undefined;
}

export function rowsOf({flags}: Flags, component: ConfigComponent, name: string): readonly Flag[] {
  return indexOf(flags).get(`${component} ${name}`) ?? [];
}

/** The spans of each flag, put together once for a table: a manifest can hold very many flags. */
const indexOf = memoize((flags: Flags["flags"]) => group(flags, ({component, name}) => `${component} ${name}`));

export function isDeprecated({deprecated}: Flag, version: string): boolean {
  return deprecated !== null && hasReached(version, deprecated);
}

export function isThere({since, removed}: Pick<Flag, "since" | "removed">, version: string): boolean {
  return hasReached(version, since) && (removed === null || !hasReached(version, removed));
}

type FlagRange = ConfigTables["flagRanges"][number];

/** The bounds and choices of a flag at a version; where that is not known, those that all versions share. */
export const rangesOf = (
  {component, name, version}: {component: ConfigComponent; name: string; version?: string | undefined},
  {flagRanges}: Pick<ConfigTables, "flagRanges">
) => flagRanges.filter((row) => row.name === name && row.components.includes(component) && holdsAt(row, version));

function holdsAt({since, removed}: FlagRange, version: string | undefined): boolean {
  if (version === undefined) return since === null && removed === null;
  return (since === null || hasReached(version, since)) && (removed === null || !hasReached(version, removed));
}

type FlagValue = string | number | boolean;

export function defaultOf(
  {catalog, tables}: {readonly catalog: Pick<Catalog, "capiDefaults">; readonly tables: ConfigTables},
  component: ConfigComponent,
  name: string,
  version: string
): FlagValue | null {
  const flag = flagOf(tables, component, name, version);
  return flag ? (managerDefault(flag, version, catalog) ?? typed(flag, changed(tables, flag, version))) : null;
}

/** What capi/flag-defaults.csv has, in the unit that the flag is written in. */
function managerDefault({component, name}: Flag, version: string, {capiDefaults}: Pick<Catalog, "capiDefaults">) {
  const row = capiDefaults.find((one) => one.component === component && one.flag === name && appliesAt(one, version));
  if (!row || row.value === null) return null;
  if (row.what.endsWith("-min")) return `${row.value}m`;
  return row.what.endsWith("-ms") ? `${row.value}ms` : row.value;
}

function changed({changedDefaults}: ConfigTables, flag: Flag, version: string): string {
  const rows = changedDefaults.filter(
    ({component, name, since}) => component === flag.component && name === flag.name && hasReached(version, since)
  );
  return rows.at(-1)?.default ?? flag.default;
}

function typed({type}: Flag, text: string): FlagValue | null {
  if (text === "") return null;
  if (type === "int" || type === "float") return Number(text);
  return type === "bool" ? text === "true" : text;
}

/** Components whose defaults Cluster API itself raised after scale tests: its own managers and CAPD. */
const scaled: readonly ConfigComponent[] = ["core", "kcp", "cabpk", "capd"];

/** The newest version's default, which scale tests led to, for older ones from the medium tier on. */
export function scaledDefault(
  {component}: {readonly component: ConfigComponent},
  name: string,
  context: ConfigContext
): number | undefined {
  if (!scaled.includes(component) || context.plan.tier.id === "small") return undefined;
  const value = defaultOf(context, component, name, capiVersions.at(-1) ?? "");
  return typeof value === "number" ? value : undefined;
}

interface SettingInput extends Omit<ConfigValue, "default" | "isDefault" | "explain"> {
  readonly explain?: string | undefined;
}

/**
 * A value of a flag or field with the default of the version. Every value of a generated file comes from here.
 *
 * @throws Error where the flag catalogue does not list the flag for the component and version.
 */
export function setting(
  {catalog, tables, versions}: Omit<ConfigContext, "plan">,
  {explain, ...input}: SettingInput
): ConfigValue {
  const {component, name, value} = input;
  const version = componentVersion(component, versions) ?? "";
  if (!version || !isKnown(tables, component, name, version))
    throw new Error(`the flag catalog does not list ${name} for ${component} ${version}`);
  const given = defaultOf({catalog, tables}, component, name, version);
  const isDefault = given !== null && String(given) === String(value);
  return {...input, default: given, isDefault, ...(explain === undefined ? {} : {explain})};
}

export const changedOf = (values: readonly ConfigValue[]) => values.filter(({isDefault}) => !isDefault);

export const argumentOf = ({name, value}: Pick<ConfigValue, "name" | "value">) => `${name}=${value}`;

/** Held to the catalogue by a test. */
export const NEWEST_THANOS = "v0.42";
export const NEWEST_STATE_METRICS = "v2.20";

/** The version that counts for a component; undefined where none is given, as for the manager of another provider. */
export function componentVersion(component: ConfigComponent, versions: ConfigVersions): string | undefined {
  const key = versionKey(component, versions);
  if (key === "thanos") return versions.thanos ?? NEWEST_THANOS;
  if (key === "stateMetrics") return versions.stateMetrics ?? NEWEST_STATE_METRICS;
  return key && (versions[key] || undefined);
}

export function versionKey(component: ConfigComponent, {infrastructure}: ConfigVersions) {
  if (isOfProvider(component)) {
    if (infrastructure !== undefined && infrastructure !== component) return undefined;
    return hasOwnVersion(component) ? "provider" : "capi";
  }
  if (["core", "kcp", "cabpk", "cluster"].includes(component)) return "capi";
  if (component.startsWith("thanos-")) return "thanos";
  if (component === "kube-state-metrics") return "stateMetrics";
  return component === "bmo" || component === "etcd" ? component : "kubernetes";
}
