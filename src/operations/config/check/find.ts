// Finds command-line flags and service accounts in YAML, JSON, systemd units and scripts, and determines which
// component each flag belongs to.

import type {ConfigurableComponentId} from "../../../lib/inputs/catalog/flags.js";
import {
  getProviderControllerId,
  getProviderMetadata,
  providersWithOwnController
} from "../../../lib/inputs/catalog/vocabulary.js";
import {listFlagHistory} from "../flags.js";
import type {DeploymentConfigTables} from "../tables.js";
import {type ParsedConfigLine, scanConfigDocuments, trimQuotesAndPunctuation} from "./lines.js";
import {convertCapiOperatorFieldToFlag, getClusterctlProviderLabel} from "./operator.js";
import {findProviderForHelmFeatureGates, parseCapiProviderFromHelmKey} from "./operator-chart.js";

/** One occurrence of a command-line flag in a configuration text. */
export interface FlagOccurrence {
  readonly component: ConfigurableComponentId;
  /** The name of the flag, with two leading dashes. */
  readonly name: string;
  readonly value: string;
  /** The 1-based line number, or 0 if the flag did not come from a text. */
  readonly line: number;
  /**
   * Whether the flag might not belong to `component`. In `kubectl patch deployment NAME --flag`, for example, it could
   * belong to kubectl or to the Deployment.
   */
  readonly isGuess: boolean;
  /** Whether a value follows the flag. If not, the flag is a Boolean switch or its value is on another line. */
  readonly hasValue?: boolean;
  /** The component version in the container's image tag, or `undefined` if there is none. */
  readonly version?: string | undefined;
  /**
   * The Kubernetes version of the cluster that the flag configures, if the file states it. It is "" inside a
   * conditional ClusterClass patch (`enabledIf`), where the version is unknown.
   */
  readonly kubernetes?: string | undefined;
}

type LooseFlag = Omit<FlagOccurrence, "component">;

/** A container or program that has flags but is not in the flag catalog, such as a sidecar. */
export interface UnrecognizedContainer {
  readonly name: string;
  readonly flags: number;
  readonly line: number;
}

/** The program, container or Kubernetes object (such as a Deployment) that a command-line flag is passed to. */
interface Owner {
  readonly name: string;
  readonly component?: ConfigurableComponentId | undefined;
  /**
   * A second possible owner of the flag: a program named earlier on the flag's line, such as kubectl in `kubectl patch
   * deployment NAME`.
   */
  readonly program?: string | undefined;
}

/**
 * Maps the names of programs, images, Deployments and providers to the component that they run. A recognized program
 * that is not in the flag catalog maps to `undefined`.
 */
type ComponentsByName = ReadonlyMap<string, ConfigurableComponentId | undefined>;

/** The name of etcd's proxy subcommand, which has different flags than the etcd server. */
const PROXY = "grpc-proxy";

/**
 * Maps program, image and Deployment names to the components that they run, such as etcd. A name that `text` defines as
 * a shell function maps to `undefined`, because the function hides the program.
 */
function indexComponentNames(text: string, {componentNames, managers}: DeploymentConfigTables): ComponentsByName {
  const functions = [...text.matchAll(/^[ \t]*([\w-]+)[ \t]*\(\)/gm)].map(([, name = ""]) => name);
  const providers = providersWithOwnController.flatMap((id) =>
    [getProviderControllerId(id), getProviderMetadata(id).image, `infrastructure-${id}`].flatMap((name) =>
      name ? [[name, getProviderControllerId(id)] as const] : []
    )
  );
  return new Map<string, ConfigurableComponentId | undefined>([
    ...componentNames.map(({id, component}) => [id, component] as const),
    ...managers.map(({deployment, component}) => [deployment, component] as const),
    ...providers,
    ...[PROXY, ...functions].map((name) => [name, undefined] as const)
  ]);
}

type ComponentFlag = Pick<FlagOccurrence, "component" | "name">;

/** Returns whether the catalog lists a flag for its component, either in some version or as a known mistake. */
export const isFlagInCatalog = ({component, name}: ComponentFlag, tables: DeploymentConfigTables): boolean =>
  listFlagHistory(tables, component, name).length > 0 ||
  findCommonlyMistakenFlag({component, name}, tables) !== undefined;

/** Returns the entry for a flag in the catalog's table of commonly mistaken flags, or `undefined` if there is none. */
export const findCommonlyMistakenFlag = (
  {component, name}: ComponentFlag,
  {wrongFlags}: DeploymentConfigTables
): DeploymentConfigTables["wrongFlags"][number] | undefined =>
  wrongFlags.find((row) => row.component === component && row.name === name);

interface FoundFlags {
  flags: FlagOccurrence[];
  /** The flags whose program could not be identified. Flags from the same argument list are grouped together. */
  unattributed: LooseFlag[][];
  unknown: UnrecognizedContainer[];
  /** The service accounts that the text refers to but does not define. */
  accounts: ServiceAccountReference[];
}

/**
 * Finds the flags in a text. Each flag is attributed to the program that precedes it on its line, or else to the
 * enclosing container, workload or key.
 */
export function findFlagsInText(text: string, tables: DeploymentConfigTables): FoundFlags {
  const names = indexComponentNames(text, tables);
  const flags: FlagOccurrence[] = [];
  const unknown = new Map<string, UnrecognizedContainer>();
  const loose = new Map<string, LooseFlag[]>();
  const accounts: ServiceAccountReference[] = [];
  const defined = new Set<string>();

  const addUnknown = (name: string, {number}: ParsedConfigLine) => {
    const {line, flags} = unknown.get(name) ?? {line: number, flags: 0};
    unknown.set(name, {name, flags: flags + 1, line});
  };

  const scanLine = (line: ParsedConfigLine, documentVersion?: string) => {
    const {value, above} = line;
    if (/xtraArgs\b/.test(value)) addUnknown("inline extraArgs", line);
    for (const {before, isWeak, name, value, hasValue} of parseFlags(line)) {
      const owner = findOwner(line, before, names);
      const {component, program} = owner ?? {};
      const use = {name, value, hasValue, line: line.number, isGuess: program !== undefined};
      const belongsToComponent = component && ((!isWeak && !program) || isFlagInCatalog({component, name}, tables));
      if (belongsToComponent) flags.push({component, ...use, ...findVersions(line, component, names, documentVersion)});
      else if (isWeak) continue;
      else if (owner) addUnknown(program ?? owner.name, line);
      else {
        // A list item has no key or value, so the list is one level further up.
        const list = above?.key || above?.value ? above : above?.above;
        const listId = `${list?.number} ${list?.depth}`;
        if (loose.get(listId)?.push(use) === undefined) loose.set(listId, [use]);
      }
    }
    accounts.push(...findAccounts(line, defined));
  };

  for (const lines of scanConfigDocuments(text, (word) => names.has(word))) {
    const documentVersion = findKubernetesVersion(lines.find(findKubernetesVersion));
    for (const line of lines) scanLine(line, documentVersion);
  }

  const referenced = accounts.filter(({namespace, name}) => !defined.has(`${namespace}/${name}`));
  return {flags, unattributed: [...loose.values()], unknown: [...unknown.values()], accounts: referenced};
}

const VALUE = String.raw`"(?:(?!--)[^"'])*"|'(?:(?!--)[^"'])*'|(?:\$\{[^{}]*\}|\{\{[^{}]*\}\}|\$\([^()]*\)|[^\s"'\x60])+`;
const FLAG = new RegExp(
  String.raw`(?<![\w./$-])(--?)([A-Za-z][\w.-]*)(?:(=)(${VALUE})?|[ \t]+(?![-|&;>\\])(${VALUE}))?`,
  "g"
);

/**
 * Returns the name and value of each command-line flag on a line. Single-dash flags, which etcd accepts, are marked
 * `isWeak`: they could be ordinary text, so the caller must confirm that they are known flags.
 */
function parseFlags(line: ParsedConfigLine) {
  const text = convertCapiOperatorFieldToFlag(line) ?? normalizeFlags(line);
  if (!text.includes("-")) return [];
  const first = text.search(/(?<![\w./$-])--[A-Za-z]/);
  const before = first < 0 ? text : text.slice(0, first);
  return [...text.matchAll(FLAG)].map(([, dashes, name, equals, inlineValue, next]) => {
    const raw = (inlineValue ?? next ?? "").replace(/[,;\]]+[}\],]*$/, "");
    const value = raw.replace(/^(["'])(.*)\1$/, "$2");
    const hasValue = equals !== undefined || next !== undefined;
    return {name: `--${name}`, value, hasValue, before, isWeak: dashes === "-"};
  });
}

/**
 * Matches YAML keys that hold flags without leading dashes, such as kubeadm's `extraArgs` and RKE2's `kubelet-arg`.
 * Kubespray's `*_config_extra_args` keys do not match, because they hold kubelet configuration fields.
 */
const FLAG_MAP = /extraArgs$|(?<!_config_extra)[-_]args?\+?$/i;
const PAIR = /^["']?(\w[\w.-]*)["']?(?:=|:\s*)/;
const PAIRS = /(?:^[{[]|,\s)\s*["']?(\w[\w.-]*)["']?(?:=|:\s*)/g;

/** Returns a line's text, with flag map entries and ETCD_* variables rewritten as command-line flags. */
function normalizeFlags({key, value, above, siblings}: ParsedConfigLine): string {
  const variable = (_: string, name: string) => ` etcd -${name.toLowerCase().replaceAll("_", "-")}=`;
  if (/\bETCD_/.test(key + value)) return `${key}=${value}`.replace(/\bETCD_([A-Z][A-Z_]*)=/g, variable);
  if (key.startsWith("--")) return `${key}=${value}`;
  if (FLAG_MAP.test(key)) return value.replace(/^[{[](?!\{)/.test(value) ? PAIRS : PAIR, " --$1=").replace(/\}$/, "");
  const map = above?.key || above?.value ? above : above?.above;
  if (!map || !FLAG_MAP.test(map.key)) return value;
  if (!key) return value.replace(PAIR, "--$1=");
  const other = siblings.get("value");
  if (key === "name" && other) return `--${trimQuotesAndPunctuation(value)}=${other.value}`;
  return key === "value" && siblings.has("name") ? "" : `--${key}=${value}`;
}

/**
 * Matches YAML keys, such as `args` and `spec`, that say nothing about which program the flags below them belong to.
 */
const GENERIC_KEY = /^(?:|args|command|containers|spec|template|patch|op|value|extraArgs)$/;

function findOwner(line: ParsedConfigLine, before: string, names: ComponentsByName): Owner | undefined {
  const {heading} = line;
  const directOwner =
    findProgram(before, names) ?? (heading ? {name: heading, component: names.get(heading)} : undefined);
  if (directOwner?.component || (directOwner && !line.key)) return directOwner;
  let outermost = "";

  let isInMap = false;
  for (let ancestor: ParsedConfigLine | undefined = line; ancestor; ancestor = ancestor.above) {
    isInMap ||= FLAG_MAP.test(ancestor.key);
    const command = ancestor === line || ancestor.key ? undefined : findProgram(ancestor.value, names);
    if (ancestor.above?.key === "additionalDeployments") return {name: `Deployment ${ancestor.key}`};
    const chartProvider = findProviderForHelmFeatureGates(ancestor) ?? parseCapiProviderFromHelmKey(ancestor);
    if (chartProvider) return {name: chartProvider.label, component: names.get(chartProvider.label)};
    // A string can start on the line of its key, and continue below it.
    const inlineCommand =
      ancestor !== line && ancestor.key === "command" ? findProgram(ancestor.value, names) : undefined;
    if (inlineCommand?.component) return inlineCommand;
    const owner =
      command ??
      keyOwner(ancestor.key, isInMap, names) ??
      containerOwner(ancestor, names) ??
      workloadOwner(ancestor, names);
    if (owner) return owner;
    if (ancestor !== line && !GENERIC_KEY.test(ancestor.key)) outermost = ancestor.key;
  }
  return outermost ? {name: outermost} : undefined;
}

/**
 * Matches words that can precede a program name in a command, such as sudo, exec or a variable assignment. A program
 * name after any other word may be just an argument.
 */
const PREFIX =
  /^(?:Exec\w*|Environment|exec|sudo|env|nohup|nice|time|hyperkube|(?:\S*\/)?(?:ba|da|a)?sh|[A-Z_]+|[-@].*)$/;

function findProgram(text: string, names: ComponentsByName): Owner | undefined {
  const words = text
    .replace(/\{\{[^{}]*\}\}|[{%]%[^%]*%?\}/g, "")
    .split(/(?:[\s"'`=;,|&()[\]{}\\$]|:-)+/)
    .filter((word) => word && !word.includes("://"));
  if (words.includes(PROXY)) return {name: PROXY};

  const first = words.findIndex((word) => !PREFIX.test(word));
  for (const [index, word] of words.entries()) {
    const name = word.slice(word.lastIndexOf("/") + 1).replace(/:.*$/, "");
    if (names.has(name)) return {name, component: names.get(name), program: first < index ? words[first] : undefined};
    const byVariable = /_(?:ARGS|OPTS)$/.test(name) ? keyOwner(name, true, names) : undefined;
    if (byVariable) return byVariable;
  }

  const name = words[first];
  // Every provider's binary is /manager, so only its container or Deployment identifies it.
  return name === undefined || name === "manager" || words.some((word) => /^\.?\/manager$/.test(word))
    ? undefined
    : {name};
}

const programs = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "etcd"] as const;
/** Normalizes a key, so that apiServer, kubeAPIServer, kube-apiserver-arg and KUBE_APISERVER_OPTS become apiserver. */
const normalizeKey = (key: string) =>
  key
    .toLowerCase()
    .replace(/[^a-z]/g, "")
    .replace(/^kube(?!let)|(?:extra|config|kubeadm|kubeconfig)*(?:args?|opts)$/g, "");

/**
 * Returns the component that a YAML key names, or `undefined` if it names none. An ambiguous key such as `scheduler`
 * names a component only if it contains a map of flags, such as `extraArgs`.
 */
function keyOwner(key: string, isInMap: boolean, names: ComponentsByName): Owner | undefined {
  if (names.has(key)) return {name: key, component: names.get(key)};
  const component = isInMap ? programs.find((program) => normalizeKey(program) === normalizeKey(key)) : undefined;
  return component && {name: key, component};
}

function containerOwner({key, siblings}: ParsedConfigLine, names: ComponentsByName): Owner | undefined {
  if (!/^(?:args|command)$/.test(key)) return undefined;
  const image = parseImage(siblings).name;
  const name = trimQuotesAndPunctuation(siblings.get("name")?.value) || image;
  const component = names.get(image) ?? names.get(name);
  if (component) return findTool(component, siblings.get("command"), names) ?? {name, component};
  return name && name !== "manager" ? {name: `container ${name}`} : undefined;
}

/** Matches launchers that start an image's main program and pass the flags on to it. */
const LAUNCHER = /(?:^|\/)(?:go-runner|tini|dumb-init|[\w.-]*entrypoint|[\w.-]+\.sh)$/;

/** Returns the tool, such as etcdctl, that a container runs instead of its image's main program, or `undefined`. */
function findTool(
  component: ConfigurableComponentId,
  command: ParsedConfigLine | undefined,
  names: ComponentsByName
): Owner | undefined {
  // Cluster API controllers are skipped, because their binaries can have any name.
  if (!command || !programs.some((program) => program === component)) return undefined;
  const [start = ""] = (command.value || (command.first ?? "")).split(/(?<![\w./-])--\w/);
  const owner = findProgram(start, names);
  const tool = owner?.program ?? (owner?.component ? undefined : owner?.name);
  return tool && /\w$/.test(tool) && !LAUNCHER.test(tool) ? {name: tool} : undefined;
}

/**
 * Identifies the component, such as a Cluster API controller, from the `metadata.name` or Kustomize `target.name` next
 * to a YAML line. Upstream manifests and charts use the generic name "controller-manager", so their labels decide.
 */
function workloadOwner({siblings}: ParsedConfigLine, names: ComponentsByName): Owner | undefined {
  const metadata = (siblings.get("metadata") ?? siblings.get("target"))?.children;
  const raw = trimQuotesAndPunctuation(metadata?.get("name")?.value);
  if (!metadata || !raw) return undefined;
  const name = raw.replace(/^\{\{.*\}\}-/, "").replace(/(-controller-manager)-.*$/, "$1");
  const labels = [...(metadata.get("labels")?.children.values() ?? [])].map(({value}) =>
    trimQuotesAndPunctuation(value)
  );
  const kind = trimQuotesAndPunctuation((siblings.get("kind") ?? metadata.get("kind"))?.value);
  const provider = getClusterctlProviderLabel(kind, name);
  const known = [provider ?? name, ...(name === "controller-manager" ? labels : [])].find((word) => names.has(word));
  return {name: `${kind} ${raw}`, component: names.get(known ?? "")};
}

/**
 * Returns the image name and version from the `image` field next to a line. The name is the last segment of the image
 * path, without a prefix such as "hardened-" or a suffix such as "-amd64".
 */
function parseImage(siblings: ParsedConfigLine["siblings"]) {
  // CAPX's image path ends in "controller", so the segment before it is used.
  const [, path = "", tag = ""] =
    /^([^@]*?)(?::([^:/@]*))?(?:@.*)?$/.exec(trimQuotesAndPunctuation(siblings.get("image")?.value)) ?? [];
  const name = path.split("/").findLast((segment) => segment !== "controller") ?? "";
  return {name: name.replace(/^(?:hardened|mirrored-coreos)-|-(?:amd64|arm64)$/g, ""), version: parseVersion(tag)};
}

/** Returns the minor or patch version at the start of a tag or field, such as v1.30.2 for v1.30.2+rke2r1. */
function parseVersion(text = ""): string | undefined {
  const version = /^["']?v?(\d+\.\d+(?:\.\d+)?)(?![\d.])/.exec(text)?.[1];
  return version && `v${version}`;
}

/** Matches a container image whose tag is the Kubernetes version, such as kindest/node, and captures the tag. */
const CLUSTER_IMAGE = /(?:kindest\/node|\/kube-apiserver|\/kubelet|rancher\/k3s):([^@]*)/;
const CLUSTER_VERSION = /^(?:kube|kubernetes|k3s|rke2)_version$/;

function findKubernetesVersion(
  {key, value}: Pick<ParsedConfigLine, "key" | "value"> = {key: "", value: ""}
): string | undefined {
  if (key === "image") return parseVersion(CLUSTER_IMAGE.exec(value)?.[1]);
  return CLUSTER_VERSION.test(key) ? parseVersion(value) : undefined;
}

/**
 * Returns the versions that apply to a flag's line: the component's version, from the enclosing container image or
 * Cluster API Operator resource, and the cluster's Kubernetes version. Each is `undefined` if it is not stated.
 */
function findVersions(
  line: ParsedConfigLine,
  component: ConfigurableComponentId,
  names: ComponentsByName,
  documentVersion?: string
) {
  let version = parseVersion(findProviderForHelmFeatureGates(line)?.version);
  let kubernetes: string | undefined;
  for (let ancestor: ParsedConfigLine | undefined = line; ancestor; ancestor = ancestor.above) {
    const {key, siblings} = ancestor;
    const image = parseImage(siblings);
    const isCombinedImage = component.startsWith("kube") && /^(?:hyperkube|kubernetes)$/.test(image.name);
    if (isCombinedImage || names.get(image.name) === component) version ??= image.version;
    if (key === "deployment" || key === "manager") version ??= parseVersion(siblings.get("version")?.value);
    const isCluster = /^(?:kubeadmConfigSpec|serverConfig|agentConfig)$/.test(key);
    kubernetes ??= siblings.has("enabledIf")
      ? ""
      : (parseVersion(siblings.get(isCluster ? "version" : "kubernetesVersion")?.value) ??
        findKubernetesVersion(siblings.get("image")));
  }
  return {version, kubernetes: kubernetes ?? documentVersion};
}

/** A reference to a service account in a configuration text, with its line number. */
export interface ServiceAccountReference {
  readonly namespace: string;
  readonly name: string;
  readonly line: number;
}

/**
 * Returns the service accounts named on a line, in a `system:serviceaccount:` user name, a subject or a ServiceAccount
 * manifest. An account in a ServiceAccount manifest is also added to `defined`, as NAMESPACE/NAME.
 */
function findAccounts(
  {key, value, number: line, above, siblings}: ParsedConfigLine,
  defined: Set<string>
): ServiceAccountReference[] {
  const users = value.includes("system:")
    ? [...value.matchAll(/system:serviceaccount:([a-z0-9-]+):([a-z0-9.-]+)/g)]
    : [];
  if (users.length) return users.map(([, namespace = "", name = ""]) => ({namespace, name, line}));
  if (key !== "name" || !(above?.key ? above.siblings : siblings).get("kind")?.value.includes("ServiceAccount"))
    return [];

  const namespace = trimQuotesAndPunctuation(siblings.get("namespace")?.value);
  const name = trimQuotesAndPunctuation(value);
  if (above?.key === "metadata") defined.add(`${namespace}/${name}`);
  return namespace ? [{namespace, name, line}] : [];
}
