import {greatest, group, sum} from "d3-array";
import type {Flag} from "../../../catalog/flag-schemas.js";
import {type ConfigComponent, completeComponents, configComponents} from "../../../catalog/flags.js";
import type {ConfigTables} from "../../../catalog/tables.js";
import {hasReached, minorOf} from "../../../catalog/versions.js";
import {formatCount, formatList} from "../../../text/format.js";
import type {ConfigVersions} from "../context.js";
import {componentVersion, isDeprecated, isThere, rowsOf, versionKey} from "../flags.js";
import {etcdOf} from "../versions.js";
import {type AccountUse, type FlagUse, findFlags, isListed, type UnknownContainer, wrongFlagOf} from "./find.js";
import {checkValue, hasEffect, settled, type ValueProblem} from "./values.js";

export interface CheckedText {
  /** In the order of their lines. */
  readonly findings: readonly FlagFinding[];
  /** How many of them keep the component from working as meant; the others are worth a look. */
  readonly wrong: number;
  readonly checked: readonly CheckedComponent[];
  readonly accounts: number;
  /** Flags that the catalogue cannot tell of, as it does not list all of their component. */
  readonly unlisted: number;
  readonly unknown: readonly UnknownContainer[];
  readonly isEmpty: boolean;
  readonly sentence: string;
}

const remarks = ["deprecated", "ignored", "not-listed"] as const;
const isRemark = ({problem}: Pick<FlagFinding, "problem">) => remarks.some((remark) => remark === problem);

export interface FlagFinding extends Pick<FlagUse, "component" | "name" | "value" | "line" | "isGuess"> {
  /** The program starts with one of `remarks`, or may; with the others it does not work as meant. */
  readonly problem: "wrong" | "unknown" | "too-new" | "removed" | (typeof remarks)[number] | ValueProblem["problem"];
  /** The flag to use instead, "nothing", or "" where none is known. */
  readonly replacement: string;
  readonly message: string;
  readonly source: string;
}

type CheckedComponent = ReturnType<typeof countsOf>;

/** The versions of the plan, with those of them that win over what a text names. */
export interface CheckVersions extends ConfigVersions {
  readonly asked?: readonly (keyof ConfigVersions)[];
}

export function checkText(text: string, versions: CheckVersions, {flagRanges, ...others}: ConfigTables): CheckedText {
  // bounds that a feature gate lifts say nothing where the text sets it
  const whole = settled(text);
  const tables = {...others, flagRanges: flagRanges.filter(({unless}) => !unless || !whole.includes(unless))};
  const found = findFlags(text, tables);
  const lists = found.loose.map((flags) => ({flags, component: guessComponent(flags, tables)}));
  const guessed = lists.flatMap(({flags, component}) => (component ? flags.map((flag) => ({...flag, component})) : []));
  const uses = [...found.flags, ...guessed].map((use) => judge(use, versions, tables));
  const known = uses.filter((use) => isListed(use, tables) || isComplete(use.component));
  const accounts = found.accounts.filter(({namespace}) => tables.managers.some((row) => row.namespace === namespace));
  const findings = [
    ...uses.flatMap(({finding}) => finding ?? []),
    ...accounts.flatMap((use) => checkAccount(use, tables))
  ];
  const result = {
    findings: findings.sort((a, b) => a.line - b.line),
    wrong: findings.filter((finding) => !isRemark(finding)).length,
    checked: [...group(known, ({component}) => component)].map(([component, own]) =>
      countsOf(component, own, guessed.filter((use) => use.component === component).length)
    ),
    accounts: accounts.length,
    unlisted: uses.length - known.length,
    unknown: [
      ...found.unknown,
      ...lists.flatMap(({flags, component}) =>
        component ? [] : {name: "flag list with no component name", flags: flags.length, line: flags[0]?.line ?? 0}
      )
    ],
    isEmpty: known.length + accounts.length === 0
  };
  return {...result, sentence: checkedSentence(result)};
}

export const checkFlags = (uses: readonly FlagUse[], versions: CheckVersions, tables: ConfigTables): FlagFinding[] =>
  uses.flatMap((use) => judge(use, versions, tables).finding ?? []);

function judge(written: FlagUse, versions: CheckVersions, tables: ConfigTables) {
  const use = {...written, version: versionOf(written, versions, tables)};
  const {component, name, value, line, isGuess, version} = use;
  const oldest = tables.oldestVersions.find(({components}) => components.includes(component))?.version;
  const isTooOld = version !== undefined && oldest !== undefined && !hasReached(version, oldest);
  const spans = rowsOf(tables, component, name);
  const flag = spans.find((span) => version !== undefined && isThere(span, version)) ?? spans.at(-1);
  const named = checkName(use, isTooOld, spans, tables);
  const valued = (named && !isRemark(named)) || isTooOld || !flag ? undefined : checkValue(use, flag, tables);
  const problem = valued && valued !== "open" ? valued : named;
  const finding = problem && {component, name, value, line, isGuess, replacement: "", ...problem};
  return {component, name, version, finding, isTooOld, isValueOpen: valued === "open" && !named};
}

type NameProblem = Pick<FlagFinding, "problem" | "message"> & Partial<Pick<FlagFinding, "replacement" | "source">>;

function checkName(use: FlagUse, isTooOld: boolean, spans: readonly Flag[], tables: ConfigTables) {
  const problem = isTooOld ? undefined : nameProblem(use, spans);
  const wrong = wrongFlagOf(use, tables);
  const source = wrong?.source ?? spans[0]?.source ?? "";
  if (!wrong || !(wrong.always || problem) || (!problem && hasEffect(use))) return problem && {...problem, source};
  const {replacement, why} = wrong;
  const instead = replacement === "nothing" ? "Remove the flag" : `Use ${replacement} instead`;
  const message = `${use.name} in ${withVersion(use)}: ${why}. ${instead}`;
  const isTaken = spans.some((span) =>
    use.version && !isTooOld ? isThere(span, use.version) : isTooOld || !span.removed
  );
  return {problem: isTaken ? (problem?.problem ?? "ignored") : "wrong", replacement, message, source} as const;
}

const withVersion = ({component, version}: FlagUse) => `${component}${version ? ` ${version}` : ""}`;

function nameProblem(use: FlagUse, spans: readonly Flag[]): NameProblem | undefined {
  const {component, name, version} = use;
  const at = withVersion(use);
  if (!spans.length && isComplete(component))
    return {problem: "unknown", message: `${name} does not exist in ${at}, so the component would fail to start`};
  const unlisted = `${name} is not in Headroom's partial flag list for ${at}. Check the component's documentation`;
  if (!spans.length) return {problem: "not-listed", message: unlisted};
  if (!version) return undefined;
  const flag = spans.find((span) => isThere(span, version));
  if (flag)
    return isDeprecated(flag, version) ? {problem: "deprecated", message: `${name} is deprecated in ${at}`} : undefined;
  if (spans.some(({since}) => hasReached(version, since)))
    return {
      problem: "removed",
      message: `${name} was removed in ${spans.at(-1)?.removed}, so ${at} would fail to start`
    };
  const since = spans.map((span) => span.since).join(" and ");
  return {problem: "too-new", message: `${name} was added in ${since}, so ${at} would fail to start`};
}

const isComplete = (component: ConfigComponent) => completeComponents.some((one) => one === component);

/** The component that lists most of the flags, if it lists more than half of them. */
function guessComponent(flags: readonly Pick<FlagUse, "name">[], tables: ConfigTables): ConfigComponent | undefined {
  const listed = (component: ConfigComponent) => flags.filter(({name}) => isListed({component, name}, tables)).length;
  const most = greatest(configComponents, listed);
  return most && listed(most) * 2 > flags.length ? most : undefined;
}

/**
 * The version that a flag is held to: the one that is asked for, else that of its image or cluster, else that of the plan.
 * Undefined where nobody knows it, as that of an etcd which comes with a Kubernetes that the tables do not have.
 */
function versionOf({component, version, kubernetes}: FlagUse, versions: CheckVersions, tables: ConfigTables) {
  const key = versionKey(component, versions);
  const isAsked = key !== undefined && versions.asked?.includes(key);
  if (!isAsked && version !== undefined) return version;
  const isOfCluster = kubernetes !== undefined && /^(?:etcd$|kubelet$|kube-(?!state))/.test(component);
  if (isAsked || !isOfCluster) return componentVersion(component, versions);
  return (component === "etcd" ? etcdOf(tables, minorOf(kubernetes))?.etcd : kubernetes) || undefined;
}

/** A service account that guides name wrongly, or by the Deployment that runs under it. */
function checkAccount({namespace, name, line}: AccountUse, {wrongFlags, managers}: ConfigTables): FlagFinding[] {
  const written = `${namespace}/${name}`;
  const guides = wrongFlags.find((row) => row.what === "service-account" && row.name === written);
  const manager = managers.find(
    (row) => `${row.namespace}/${row.deployment}` === written && row.serviceAccount !== name
  );
  const replacement = guides?.replacement ?? (manager && `${namespace}/${manager.serviceAccount}`);
  if (!replacement) return [];
  const why = guides?.why ?? "This is the name of the Deployment, not of its service account";
  const message = `Service account ${written}: ${why}. Use ${replacement} instead`;
  const source = guides?.source ?? manager?.source ?? "";
  const use = {component: "flowcontrol", name: written, value: "", line, isGuess: false} as const;
  return [{...use, problem: "wrong", replacement, message, source}];
}

const countsOf = (component: ConfigComponent, uses: readonly ReturnType<typeof judge>[], guessed: number) => ({
  component,
  /** What they were held to: the versions that their text names, or else the plan's; none where nobody knows one. */
  versions: [...new Set(uses.flatMap(({version}) => version ?? []))],
  flags: uses.length,
  /** How many of them stood in a list that names no component, which their names told. */
  guessed,
  /** Flags whose names were checked and whose values could not be, such as paths. */
  openValues: [...new Set(uses.filter(({isValueOpen}) => isValueOpen).map(({name}) => name))],
  /** Versions that are older than the first whose flags were read. */
  notKnown: [...new Set(uses.flatMap(({isTooOld, version}) => (isTooOld && version) || []))]
});

function checkedSentence(result: Omit<CheckedText, "sentence">): string {
  const {findings, wrong, checked, accounts, unlisted, unknown, isEmpty} = result;
  const older = new Set(checked.flatMap(({notKnown}) => notKnown));
  const open = sum(checked, ({openValues}) => openValues.length);
  const caveats = [
    older.size ? `No flag data is available for ${formatList([...older])}.` : "",
    open ? `Could not validate the value of ${formatCount(open, "flags")}.` : "",
    unlisted ? `Skipped ${formatCount(unlisted, "flags")} that Headroom does not list.` : "",
    unknown.length ? `Skipped ${formatCount(unknown.length, "unrecognized containers")}.` : ""
  ].filter(Boolean);
  const nothing = "No flags were found for any supported component.";
  if (isEmpty) return `Nothing was checked. ${caveats.join(" ") || nothing}`;

  const total = sum(checked, (one) => one.flags);
  const flags = `${formatCount(total, "flags")} in ${formatCount(checked.length, "components")}`;
  const what = formatList([
    ...(checked.length ? [flags] : []),
    ...(accounts ? [formatCount(accounts, "service accounts")] : [])
  ]);
  const guessed = checked.filter((one) => one.guessed);
  const read = guessed.map(
    (one) => `Assumed ${one.component} for ${formatCount(one.guessed, "flags")} with no component name.`
  );
  const errors = wrong ? formatCount(wrong, "errors") : "no errors";
  const others = findings.length - wrong;
  const warnings = others ? `, ${formatCount(others, "warnings")}` : "";
  return [`Checked ${what}: ${errors}${warnings}.`, ...read, ...caveats].join(" ");
}

const MOST_SHOWN = 20;

export function checkedLines({checked, unknown}: Pick<CheckedText, "checked" | "unknown">): string[] {
  const more = unknown.length - MOST_SHOWN;
  return [
    ...checked.map(({component, versions, notKnown, flags}) => {
      const known = formatList(versions.filter((version) => !notKnown.includes(version)));
      const older = notKnown.length ? `. No flag data for ${formatList(notKnown)} (too old)` : "";
      return `Checked: ${component} ${known || "(any version)"}, ${formatCount(flags, "flags")}${older}`;
    }),
    ...checked.flatMap(({component, openValues}) =>
      openValues.length ? [`Values not validated for ${component}: ${formatList(openValues)}`] : []
    ),
    ...unknown
      .slice(0, MOST_SHOWN)
      .map(({name, flags, line}) => `Not recognized: ${name}, line ${line}, ${formatCount(flags, "flags")}`),
    ...(more > 0 ? [`Not recognized: ${formatCount(more, "more containers")}`] : [])
  ];
}
