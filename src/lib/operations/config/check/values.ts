import type {Flag} from "../../../catalog/flag-schemas.js";
import type {ConfigTables} from "../../../catalog/tables.js";
import {hasReached} from "../../../catalog/versions.js";
import {factsNamed} from "../../../catalog/vocabulary.js";
import {isThere, rangesOf} from "../flags.js";
import type {FlagUse} from "./find.js";

/** The program cannot read a `bad-value`, and refuses what is `out-of-range` or an `unknown-gate`. */
export interface ValueProblem {
  readonly problem: "bad-value" | "out-of-range" | "unknown-gate";
  readonly message: string;
  readonly source: string;
}

/** Values as Go's packages flag and pflag read them. */
const forms: Readonly<Partial<Record<Flag["type"], {readonly pattern: RegExp; readonly takes: string}>>> = {
  int: {pattern: /^[+-]?(?:\d[\d_]*|0[xX][\da-fA-F]+)$/, takes: "an integer"},
  float: {pattern: /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/, takes: "a number"},
  bool: {pattern: /^(?:1|0|t|f|T|F|true|false|TRUE|FALSE|True|False)$/, takes: "true or false"},
  duration: {
    pattern: /^[+-]?(?:0|(?:(?:\d+(?:\.\d*)?|\.\d+)(?:ns|us|µs|μs|ms|s|m|h))+)$/,
    takes: "a duration with a unit, such as 10m"
  }
};

/** Flags that read their values themselves, with those that they do not ignore. Source: apiserver, options/etcd.go. */
const ownForms = new Map([
  [
    "--watch-cache-sizes",
    {pattern: /^(?:[^#,]*#\+?\d+(?:,|$))*$/, takes: "in the form resource.group#size", heeded: /^(?:[^#,]*#0(?:,|$))+$/}
  ]
]);

export const hasEffect = ({name, value}: FlagUse) => ownForms.get(name)?.heeded.test(value) ?? false;

/** A text with the values that its variables have unless they are set: ${NAME:=value}. */
export const settled = (text: string) => text.replace(/\$\{\w+:?[-=]["']?([^${}"']+)["']?\}/g, "$1");

/** Whether a shell, a template or a reader fills it in. */
const isOpen = (value: string) => /\$|\{\{|<[^<>]*>/.test(value);

/** What is wrong with a value, undefined where it is right, and "open" where the catalogue cannot tell, as of a path. */
export function checkValue(use: FlagUse, flag: Flag, tables: ConfigTables): ValueProblem | "open" | undefined {
  const {component, name, hasValue = true} = use;
  const value = settled(use.value);
  if (!hasValue) return flag.type === "bool" ? undefined : "open";
  const known = namesTaken(use, tables);
  if (known.length && !/^(?:\$|\{\{)/.test(value)) return checkNames({...use, value}, known);
  const form = ownForms.get(name) ?? forms[flag.type];
  if (isOpen(value)) return "open";
  if (form && !form.pattern.test(value)) {
    const message = `${name} in ${component} must be ${form.takes}, got ${JSON.stringify(value)}. The component would fail to start`;
    return {problem: "bad-value", message, source: flag.source};
  }
  const ranges = rangesOf(use, tables);
  for (const row of ranges) {
    const expected = row.among.length ? choices(row.among, value) : bounds(row, flag.type, value);
    const message = `${name} in ${component} must be ${expected}, got ${JSON.stringify(value)}. ${row.why}`;
    if (expected) return {problem: "out-of-range", message, source: row.source};
  }
  return ranges.some(({above}) => above) || !(form || ranges.length) ? "open" : undefined;
}

const choices = (among: readonly string[], value: string) =>
  value.split(",").every((one) => !one || among.includes(one)) ? undefined : `one of ${among.join(", ")}`;

type Range = ReturnType<typeof rangesOf>[number];

function bounds({min, max}: Range, type: Flag["type"], value: string): string | undefined {
  const amount = type === "duration" ? secondsOf(value) : Number(value.replaceAll("_", ""));
  const unit = type === "duration" ? " s" : "";
  if (min !== null && amount < min) return `at least ${min}${unit}`;
  return max !== null && amount > max ? `at most ${max}${unit}` : undefined;
}

const seconds: Readonly<Record<string, number>> = {h: 3_600, m: 60, s: 1, ms: 1e-3};

export function secondsOf(duration: string): number {
  const parts = [...duration.matchAll(/([\d.]+)([a-zµμ]+)/g)];
  const sum = parts.reduce((total, [, amount, unit = ""]) => total + Number(amount) * (seconds[unit] ?? 0), 0);
  return duration.startsWith("-") ? -sum : sum;
}

/** The feature gates or admission plugins that a program has over time; none where its version is older than all read. */
function namesTaken({component, name, version}: FlagUse, {featureGates, admissionPlugins}: ConfigTables) {
  const isKubernetes = component.startsWith("kube"); // one package holds the gates of its programs
  const owner = isKubernetes
    ? "kube-apiserver"
    : ["kcp", "cabpk", "capd", "capim"].includes(component)
      ? "core"
      : component;
  const gates = name === "--feature-gates" ? featureGates.filter((row) => row.component === owner) : [];
  const own = name === "--enable-admission-plugins" ? admissionPlugins : gates;
  if (version !== undefined && !own.some(({since}) => hasReached(version, since))) return [];
  const isWithCore = gates.length > 0 && factsNamed(component)?.takesCoreGates; // at whatever version they were built with
  const ofCore = isWithCore ? featureGates.filter((row) => row.component === "core") : [];
  return [...own, ...ofCore.map((row) => ({...row, since: "v0.0", removed: null}))];
}

function checkNames(use: FlagUse, known: ReturnType<typeof namesTaken>): ValueProblem | undefined {
  const {component, name, version, value} = use;
  const at = `${name} in ${component}${version ? ` ${version}` : ""}`;
  const isGates = name === "--feature-gates";
  for (const item of value.split(",").filter((one) => one && !isOpen(one.replace(/=.*/, "")))) {
    const [written = "", state] = item.trim().split("=");
    const row = known.find((one) => one.name === written.replace(/^kube:/, ""));
    const source = row?.source ?? known[0]?.source ?? "";
    const isAll = isGates && /^All(?:Alpha|Beta)$/.test(written);
    if (!isAll && !(row && (version === undefined || isThere(row, version)))) {
      const span = row ? ` (added in ${row.since}${row.removed ? `, removed in ${row.removed}` : ""})` : "";
      const message = `${at} does not accept the ${isGates ? "feature gate" : "plugin"} ${JSON.stringify(written)}${span}. The component would fail to start`;
      return {problem: isGates ? "unknown-gate" : "out-of-range", message, source};
    }
    if (isGates && !isOpen(state ?? "") && !forms.bool?.pattern.test(state ?? ""))
      return {
        problem: "bad-value",
        message: `${at} requires ${written}=true or ${written}=false, got ${JSON.stringify(item)}`,
        source
      };
  }
  return undefined;
}
