// Validates flag values: their syntax, their allowed range, and the names of feature gates and admission plugins.

import {isVersionAtLeast} from "../../../lib/inputs/catalog/versions.js";
import {findProviderMetadata} from "../../../lib/inputs/catalog/vocabulary.js";
import {type FlagValueConstraint, isVersionInFlagLifetime, listFlagValueConstraints} from "../flags.js";
import type {ComponentFlagRow} from "../table-schemas.js";
import type {DeploymentConfigTables} from "../tables.js";
import type {FlagOccurrence} from "./find.js";

/** The reason that a flag value is invalid: it cannot be parsed, is out of range, or names an unknown feature gate. */
export interface FlagValueProblem {
  readonly problem: "bad-value" | "out-of-range" | "unknown-gate";
  readonly message: string;
  readonly source: string;
}

/** The syntax that Go's flag and pflag packages accept for each flag type. */
const TYPE_FORMATS: Readonly<
  Partial<Record<ComponentFlagRow["type"], {readonly pattern: RegExp; readonly expected: string}>>
> = {
  int: {pattern: /^[+-]?(?:\d[\d_]*|0[xX][\da-fA-F]+)$/, expected: "an integer"},
  float: {pattern: /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/, expected: "a number"},
  bool: {pattern: /^(?:1|0|t|f|T|F|true|false|TRUE|FALSE|True|False)$/, expected: "true or false"},
  duration: {
    pattern: /^[+-]?(?:0|(?:(?:\d+(?:\.\d*)?|\.\d+)(?:ns|us|µs|μs|ms|s|m|h))+)$/,
    expected: "a duration with a unit, such as 10m"
  }
};

/**
 * The value syntax of flags with a format of their own, by flag name. `pattern` matches every valid value, and `heeded`
 * only those that have an effect. Source: apiserver, options/etcd.go.
 */
const CUSTOM_FORMATS = new Map([
  [
    "--watch-cache-sizes",
    {
      pattern: /^(?:[^#,]*#\+?\d+(?:,|$))*$/,
      expected: "in the form resource.group#size",
      heeded: /^(?:[^#,]*#0(?:,|$))+$/
    }
  ]
]);

/**
 * Returns whether the flag is --watch-cache-sizes with every size set to 0. The API server ignores other sizes, but 0
 * still takes effect.
 */
export const disablesWatchCache = ({name, value}: FlagOccurrence): boolean =>
  CUSTOM_FORMATS.get(name)?.heeded.test(value) ?? false;

/** Replaces each `${NAME:=value}` or `${NAME:-value}` in a text with its default value. */
export const expandShellDefaults = (text: string): string =>
  text.replace(/\$\{\w+:?[-=]["']?([^${}"']+)["']?\}/g, "$1");

/** Returns whether a value contains a placeholder for a shell, a template or the reader to fill in. */
const hasPlaceholder = (value: string) => /\$|\{\{|<[^<>]*>/.test(value);

/**
 * Validates a flag's value. Returns `undefined` if it is valid, the problem if it is invalid, or "open" if it cannot be
 * validated, such as a file path.
 */
export function validateFlagValue(
  use: FlagOccurrence,
  flag: ComponentFlagRow,
  tables: DeploymentConfigTables
): FlagValueProblem | "open" | undefined {
  const {component, name, hasValue = true} = use;
  const value = expandShellDefaults(use.value);
  if (!hasValue) return flag.type === "bool" ? undefined : "open";

  const known = listAcceptedNames(use, tables);
  if (known.length && !/^(?:\$|\{\{)/.test(value)) return checkNames({...use, value}, known);

  const format = CUSTOM_FORMATS.get(name) ?? TYPE_FORMATS[flag.type];
  if (hasPlaceholder(value)) return "open";
  if (format && !format.pattern.test(value)) {
    const message = `${name} in ${component} must be ${format.expected}, got ${JSON.stringify(value)}. The component would fail to start`;
    return {problem: "bad-value", message, source: flag.source};
  }

  const ranges = listFlagValueConstraints(use, tables);
  for (const row of ranges) {
    const expected = row.among.length ? checkChoices(row.among, value) : checkBounds(row, flag.type, value);
    const message = `${name} in ${component} must be ${expected}, got ${JSON.stringify(value)}. ${row.why}`;
    if (expected) return {problem: "out-of-range", message, source: row.source};
  }
  return ranges.some(({above}) => above) || !(format || ranges.length) ? "open" : undefined;
}

const checkChoices = (among: readonly string[], value: string) =>
  value.split(",").every((entry) => !entry || among.includes(entry)) ? undefined : `one of ${among.join(", ")}`;

function checkBounds(
  {min, max}: FlagValueConstraint,
  type: ComponentFlagRow["type"],
  value: string
): string | undefined {
  const amount = type === "duration" ? parseDurationSeconds(value) : Number(value.replaceAll("_", ""));
  const unit = type === "duration" ? " s" : "";
  if (min !== null && amount < min) return `at least ${min}${unit}`;
  return max !== null && amount > max ? `at most ${max}${unit}` : undefined;
}

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = {h: 3_600, m: 60, s: 1, ms: 1e-3};

/** Converts a Go duration such as "1h30m" to seconds. Units below a millisecond count as zero. */
export function parseDurationSeconds(duration: string): number {
  const terms = [...duration.matchAll(/([\d.]+)([a-zµμ]+)/g)];
  const sum = terms.reduce((total, [, amount, unit = ""]) => total + Number(amount) * (SECONDS_PER_UNIT[unit] ?? 0), 0);
  return duration.startsWith("-") ? -sum : sum;
}

/** A feature gate or admission plugin, with the range of versions that support it. */
type AcceptedName = Pick<ComponentFlagRow, "name" | "since" | "removed" | "source">;

/**
 * Returns the feature gate or admission plugin names that a flag accepts, each with its range of versions. Returns an
 * empty list if the flag takes neither, or if the component's version predates the flag catalog.
 */
function listAcceptedNames(
  {component, name, version}: FlagOccurrence,
  {featureGates, admissionPlugins}: DeploymentConfigTables
): AcceptedName[] {
  // All Kubernetes components share one package of feature gates.
  const isKubernetes = component.startsWith("kube");
  const owner = isKubernetes
    ? "kube-apiserver"
    : ["kcp", "cabpk", "capd", "capim"].includes(component)
      ? "core"
      : component;

  const gates = name === "--feature-gates" ? featureGates.filter((row) => row.component === owner) : [];
  const accepted = name === "--enable-admission-plugins" ? admissionPlugins : gates;
  if (version !== undefined && !accepted.some(({since}) => isVersionAtLeast(version, since))) return [];

  // Some providers also accept the core gates of whichever Cluster API version they were built with.
  const acceptsCoreGates = gates.length > 0 && findProviderMetadata(component)?.takesCoreGates;
  const coreGates = acceptsCoreGates ? featureGates.filter((row) => row.component === "core") : [];
  return [...accepted, ...coreGates.map((row) => ({...row, since: "v0.0", removed: null}))];
}

/** Says when a name was added and removed. A name from the first release in the data may have been added earlier. */
function describeLifetime({since, removed}: AcceptedName, known: readonly AcceptedName[]): string {
  const isAdditionKnown = known.some((other) => other.since !== "v0.0" && !isVersionAtLeast(other.since, since));
  const events = [isAdditionKnown && `added in ${since}`, removed && `removed in ${removed}`].filter(Boolean);
  return events.length ? ` (${events.join(", ")})` : "";
}

function checkNames(use: FlagOccurrence, known: readonly AcceptedName[]): FlagValueProblem | undefined {
  const {component, name, version, value} = use;
  const label = `${name} in ${component}${version ? ` ${version}` : ""}`;
  const isGates = name === "--feature-gates";
  for (const item of value.split(",").filter((entry) => entry && !hasPlaceholder(entry.replace(/=.*/, "")))) {
    const [itemName = "", state] = item.trim().split("=");
    const row = known.find((entry) => entry.name === itemName.replace(/^kube:/, ""));
    const source = row?.source ?? known[0]?.source ?? "";
    const isAll = isGates && /^All(?:Alpha|Beta)$/.test(itemName);
    if (!isAll && !(row && (version === undefined || isVersionInFlagLifetime(row, version)))) {
      const span = row ? describeLifetime(row, known) : "";
      const message = `${label} does not accept the ${isGates ? "feature gate" : "plugin"} ${JSON.stringify(itemName)}${span}. The component would fail to start`;
      return {problem: isGates ? "unknown-gate" : "out-of-range", message, source};
    }
    if (isGates && !hasPlaceholder(state ?? "") && !TYPE_FORMATS.bool?.pattern.test(state ?? ""))
      return {
        problem: "bad-value",
        message: `${label} requires ${itemName}=true or ${itemName}=false, got ${JSON.stringify(item)}`,
        source
      };
  }
  return undefined;
}
