// Validates the flags and service accounts in a user's configuration against the flag catalog, and summarizes the
// result.

import {greatest, group, sum} from "d3-array";
import {formatCount, formatList} from "../../../lib/common/text/format.js";
import {
  type ConfigurableComponentId,
  componentIdsWithAllFlagsKnown,
  configurableComponentIds
} from "../../../lib/inputs/catalog/flags.js";
import {isVersionAtLeast, toMinorVersion} from "../../../lib/inputs/catalog/versions.js";
import type {TargetComponentVersions} from "../context.js";
import {
  getComponentVersion,
  getComponentVersionKey,
  isFlagDeprecated,
  isVersionInFlagLifetime,
  listFlagHistory
} from "../flags.js";
import type {ComponentFlagRow} from "../table-schemas.js";
import type {DeploymentConfigTables} from "../tables.js";
import {findKubernetesVersionRow} from "../versions.js";
import {
  type FlagOccurrence,
  findCommonlyMistakenFlag,
  findFlagsInText,
  isFlagInCatalog,
  type ServiceAccountReference,
  type UnrecognizedContainer
} from "./find.js";
import {isNewerThanCatalog} from "./newer-release.js";
import {disablesWatchCache, expandShellDefaults, type FlagValueProblem, validateFlagValue} from "./values.js";

/** The result of checking the flags and service accounts in a configuration text. */
export interface FlagValidationResult {
  /** The errors and warnings, ordered by line number. */
  readonly findings: readonly FlagValidationIssue[];
  /** The number of findings that are errors. The remaining findings are warnings. */
  readonly wrong: number;
  readonly checked: readonly CheckedComponent[];
  readonly accounts: number;
  /**
   * The number of flags that were skipped because Headroom knows only some of their component's flags, and not these.
   */
  readonly unlisted: number;
  /** The releases, such as "core v1.16.0", whose flags were skipped because they are newer than Headroom's data. */
  readonly newerReleases: readonly string[];
  readonly unknown: readonly UnrecognizedContainer[];
  readonly isEmpty: boolean;
  readonly sentence: string;
}

const WARNING_PROBLEMS = ["deprecated", "ignored", "not-listed"] as const;
const isWarning = ({problem}: Pick<FlagValidationIssue, "problem">) =>
  WARNING_PROBLEMS.some((warning) => warning === problem);

/** An error or warning about one flag or service account in a configuration text. */
export interface FlagValidationIssue extends Pick<FlagOccurrence, "component" | "name" | "value" | "line" | "isGuess"> {
  /**
   * The kind of problem. "deprecated", "ignored" and "not-listed" are warnings. All others are errors, which stop the
   * component from working as intended.
   */
  readonly problem:
    | "wrong"
    | "unknown"
    | "too-new"
    | "removed"
    | (typeof WARNING_PROBLEMS)[number]
    | FlagValueProblem["problem"];
  /** The flag to use instead. It is "nothing" if the flag should be removed, and "" if no replacement is known. */
  readonly replacement: string;
  readonly message: string;
  readonly source: string;
}

/**
 * How many flags of one component, such as etcd, were checked, against which versions, and what could not be checked.
 */
interface CheckedComponent {
  component: ConfigurableComponentId;
  /** The versions that the flags were checked against, taken from the text or else from the plan. */
  versions: string[];
  flags: number;
  /**
   * The number of flags that were attributed to this component by flag name alone, because the checked file does not
   * say which program they belong to.
   */
  guessed: number;
  /** The flags whose names were checked but whose values cannot be validated, such as file paths. */
  openValues: string[];
  /** The component versions in the checked file that are older than any version in the flag catalog. */
  notKnown: string[];
}

/** The result of checking one occurrence of a flag. */
interface FlagResult extends Pick<FlagOccurrence, "component" | "name" | "version"> {
  readonly finding: FlagValidationIssue | undefined;
  readonly isTooOld: boolean;
  readonly isValueUnchecked: boolean;
  /** It names the release if that is newer than the flag catalog. The flag is then not judged. */
  readonly newerRelease?: string;
}

/** The component versions that flags are checked against. */
export interface VersionsToValidateAgainst extends TargetComponentVersions {
  /**
   * The components, such as "etcd", whose version the user set explicitly. For these, any version in the checked file,
   * such as an image tag, is ignored.
   */
  readonly explicitFields?: readonly (keyof TargetComponentVersions)[];
}

/** Checks the flags and service accounts in a manifest, script or systemd unit against the given component versions. */
export function validateFlagsAndServiceAccounts(
  text: string,
  versions: VersionsToValidateAgainst,
  {flagRanges, ...others}: DeploymentConfigTables
): FlagValidationResult {
  // Ignore a flag's bounds if the text sets the feature gate that lifts them.
  const expandedText = expandShellDefaults(text);
  const tables = {...others, flagRanges: flagRanges.filter(({unless}) => !unless || !expandedText.includes(unless))};

  const found = findFlagsInText(text, tables);
  const lists = found.unattributed.map((flags) => ({flags, component: guessComponent(flags, tables)}));
  const guessed = lists.flatMap(({flags, component}) => (component ? flags.map((flag) => ({...flag, component})) : []));
  const all = [...found.flags, ...guessed].map((use) => checkFlagUse(use, versions, tables));
  const uses = all.filter(({newerRelease}) => !newerRelease);

  const known = uses.filter((use) => isFlagInCatalog(use, tables) || isComplete(use.component));
  const accounts = found.accounts.filter(({namespace}) => tables.managers.some((row) => row.namespace === namespace));
  const findings = [
    ...uses.flatMap(({finding}) => finding ?? []),
    ...accounts.flatMap((use) => checkAccount(use, tables))
  ];

  const result = {
    findings: findings.sort((a, b) => a.line - b.line),
    wrong: findings.filter((finding) => !isWarning(finding)).length,
    checked: [...group(known, ({component}) => component)].map(([component, results]) =>
      summarizeComponent(component, results, guessed.filter((use) => use.component === component).length)
    ),
    accounts: accounts.length,
    unlisted: uses.length - known.length,
    newerReleases: [...new Set(all.flatMap(({newerRelease}) => newerRelease ?? []))],
    unknown: [
      ...found.unknown,
      ...lists.flatMap(({flags, component}) =>
        component ? [] : {name: "flag list with no component name", flags: flags.length, line: flags[0]?.line ?? 0}
      )
    ],
    isEmpty: known.length + accounts.length === 0
  };
  return {...result, sentence: formatSummary(result)};
}

/** Validates one parsed flag. The result has a `finding` if the flag causes an error or a warning. */
export function checkFlagUse(
  original: FlagOccurrence,
  versions: VersionsToValidateAgainst,
  tables: DeploymentConfigTables
): FlagResult {
  const use = {...original, version: resolveVersion(original, versions, tables)};
  const {component, name, value, line, isGuess, version} = use;
  // An etcd without a version of its own comes with its Kubernetes release.
  const release =
    component === "etcd" && !version ? ({component: "kubeadm", version: original.kubernetes} as const) : use;
  if (isNewerThanCatalog(release, tables)) {
    const newerRelease = release === use ? formatComponent(use) : `etcd of Kubernetes ${release.version}`;
    return {component, name, version, finding: undefined, isTooOld: false, isValueUnchecked: false, newerRelease};
  }

  const oldest = tables.oldestVersions.find(({components}) => components.includes(component))?.version;
  const isTooOld = version !== undefined && oldest !== undefined && !isVersionAtLeast(version, oldest);

  const spans = listFlagHistory(tables, component, name);
  const flag = spans.find((span) => version !== undefined && isVersionInFlagLifetime(span, version)) ?? spans.at(-1);
  const nameFinding = checkName(use, isTooOld, spans, tables);
  const valueFinding =
    (nameFinding && !isWarning(nameFinding)) || isTooOld || !flag ? undefined : validateFlagValue(use, flag, tables);

  const problem = valueFinding && valueFinding !== "open" ? valueFinding : nameFinding;
  const finding = problem && {component, name, value, line, isGuess, replacement: "", ...problem};
  return {component, name, version, finding, isTooOld, isValueUnchecked: valueFinding === "open" && !nameFinding};
}

type NameProblem = Pick<FlagValidationIssue, "problem" | "message"> &
  Partial<Pick<FlagValidationIssue, "replacement" | "source">>;

function checkName(
  use: FlagOccurrence,
  isTooOld: boolean,
  spans: readonly ComponentFlagRow[],
  tables: DeploymentConfigTables
) {
  const problem = isTooOld ? undefined : findNameProblem(use, spans);
  const wrong = findCommonlyMistakenFlag(use, tables);
  const source = wrong?.source ?? spans[0]?.source ?? "";
  if (!wrong || !(wrong.always || problem) || (!problem && disablesWatchCache(use)))
    return problem && {...problem, source};

  const {replacement, why} = wrong;
  const instead = replacement === "nothing" ? "Remove the flag" : `Use ${replacement} instead`;
  const message = `${use.name} in ${formatComponent(use)}: ${why}. ${instead}`;
  const isAccepted = spans.some((span) =>
    use.version && !isTooOld ? isVersionInFlagLifetime(span, use.version) : isTooOld || !span.removed
  );
  return {problem: isAccepted ? (problem?.problem ?? "ignored") : "wrong", replacement, message, source} as const;
}

const formatComponent = ({component, version}: FlagOccurrence) => `${component}${version ? ` ${version}` : ""}`;

function findNameProblem(use: FlagOccurrence, spans: readonly ComponentFlagRow[]): NameProblem | undefined {
  const {component, name, version} = use;
  const label = formatComponent(use);
  if (!spans.length && isComplete(component))
    return {problem: "unknown", message: `${name} does not exist in ${label}, so the component would fail to start`};
  const unlisted = `${name} is not in Headroom's partial flag list for ${label}. Check the component's documentation`;
  if (!spans.length) return {problem: "not-listed", message: unlisted};

  if (!version) return undefined;
  const flag = spans.find((span) => isVersionInFlagLifetime(span, version));
  if (flag)
    return isFlagDeprecated(flag, version)
      ? {problem: "deprecated", message: `${name} is deprecated in ${label}`}
      : undefined;
  if (spans.some(({since}) => isVersionAtLeast(version, since)))
    return {
      problem: "removed",
      message: `${name} was removed in ${spans.at(-1)?.removed}, so ${label} would fail to start`
    };
  const since = spans.map((span) => span.since).join(" and ");
  return {problem: "too-new", message: `${name} was added in ${since}, so ${label} would fail to start`};
}

const isComplete = (component: ConfigurableComponentId) =>
  componentIdsWithAllFlagsKnown.some((complete) => complete === component);

/** Returns the component that accepts the most flags in a list, or `undefined` if none accepts more than half. */
function guessComponent(
  flags: readonly Pick<FlagOccurrence, "name">[],
  tables: DeploymentConfigTables
): ConfigurableComponentId | undefined {
  const countListed = (component: ConfigurableComponentId) =>
    flags.filter(({name}) => isFlagInCatalog({component, name}, tables)).length;
  const best = greatest(configurableComponentIds, countListed);
  return best && countListed(best) * 2 > flags.length ? best : undefined;
}

/**
 * Returns the component version to check a flag against. In order of precedence, this is the version that the user set,
 * the version in the text (an image tag or the cluster's Kubernetes version), or the planned version.
 *
 * Returns `undefined` if the version is unknown, as for etcd under a Kubernetes version that the catalog lacks.
 */
function resolveVersion(
  {component, version, kubernetes}: FlagOccurrence,
  versions: VersionsToValidateAgainst,
  tables: DeploymentConfigTables
) {
  const key = getComponentVersionKey(component, versions);
  const isExplicit = key !== undefined && versions.explicitFields?.includes(key);
  if (!isExplicit && version !== undefined) return version;
  const followsClusterVersion = kubernetes !== undefined && /^(?:etcd$|kubelet$|kube-(?!state))/.test(component);
  if (isExplicit || !followsClusterVersion) return getComponentVersion(component, versions);
  return (
    (component === "etcd" ? findKubernetesVersionRow(tables, toMinorVersion(kubernetes))?.etcd : kubernetes) ||
    undefined
  );
}

/**
 * Returns an error if a reference to a service account uses a wrong name: a known mistake from published guides, or the
 * name of the controller's Deployment. Otherwise returns an empty list.
 */
function checkAccount(
  {namespace, name, line}: ServiceAccountReference,
  {wrongFlags, managers}: DeploymentConfigTables
): FlagValidationIssue[] {
  const original = `${namespace}/${name}`;
  const knownMistake = wrongFlags.find((row) => row.what === "service-account" && row.name === original);
  const manager = managers.find(
    (row) => `${row.namespace}/${row.deployment}` === original && row.serviceAccount !== name
  );

  const replacement = knownMistake?.replacement ?? (manager && `${namespace}/${manager.serviceAccount}`);
  if (!replacement) return [];
  const why = knownMistake?.why ?? "This is the name of the Deployment, not of its service account";
  const message = `Service account ${original}: ${why}. Use ${replacement} instead`;
  const source = knownMistake?.source ?? manager?.source ?? "";
  const use = {component: "flowcontrol", name: original, value: "", line, isGuess: false} as const;
  return [{...use, problem: "wrong", replacement, message, source}];
}

const summarizeComponent = (
  component: ConfigurableComponentId,
  uses: readonly FlagResult[],
  guessed: number
): CheckedComponent => ({
  component,
  versions: [...new Set(uses.flatMap(({version}) => version ?? []))],
  flags: uses.length,
  guessed,
  openValues: [...new Set(uses.filter(({isValueUnchecked}) => isValueUnchecked).map(({name}) => name))],
  notKnown: [...new Set(uses.flatMap(({isTooOld, version}) => (isTooOld && version) || []))]
});

function formatSummary(result: Omit<FlagValidationResult, "sentence">): string {
  const {findings, wrong, checked, accounts, unlisted, newerReleases, unknown, isEmpty} = result;
  const older = new Set(checked.flatMap(({notKnown}) => notKnown));
  const unvalidated = sum(checked, ({openValues}) => openValues.length);
  const caveats = [
    newerReleases.length
      ? `Skipped ${formatList(newerReleases)}, whose flags Headroom does not know. Upgrade Headroom.`
      : "",
    older.size ? `No flag data is available for ${formatList([...older])}.` : "",
    unvalidated ? `Could not validate the value of ${formatCount(unvalidated, "flags")}.` : "",
    unlisted ? `Skipped ${formatCount(unlisted, "flags")} that Headroom does not list.` : "",
    unknown.length ? `Skipped ${formatCount(unknown.length, "unrecognized containers")}.` : ""
  ].filter(Boolean);
  const nothing = "No flags were found for any supported component.";
  if (isEmpty) return `Nothing was checked. ${caveats.join(" ") || nothing}`;

  const total = sum(checked, (summary) => summary.flags);
  const flags = `${formatCount(total, "flags")} in ${formatCount(checked.length, "components")}`;
  const subject = formatList([
    ...(checked.length ? [flags] : []),
    ...(accounts ? [formatCount(accounts, "service accounts")] : [])
  ]);
  const guessed = checked.filter((summary) => summary.guessed);
  const assumptions = guessed.map(
    (summary) => `Assumed ${summary.component} for ${formatCount(summary.guessed, "flags")} with no component name.`
  );
  const errors = wrong ? formatCount(wrong, "errors") : "no errors";
  const others = findings.length - wrong;
  const warnings = others ? `, ${formatCount(others, "warnings")}` : "";
  return [`Checked ${subject}: ${errors}${warnings}.`, ...assumptions, ...caveats].join(" ");
}

const MAX_LISTED_CONTAINERS = 20;

/** Formats the lines that list which components were checked and which values and containers were skipped. */
export function formatFlagValidationCoverage({
  checked,
  unknown
}: Pick<FlagValidationResult, "checked" | "unknown">): string[] {
  const more = unknown.length - MAX_LISTED_CONTAINERS;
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
      .slice(0, MAX_LISTED_CONTAINERS)
      .map(({name, flags, line}) => `Not recognized: ${name}, line ${line}, ${formatCount(flags, "flags")}`),
    ...(more > 0 ? [`Not recognized: ${formatCount(more, "more containers")}`] : [])
  ];
}
