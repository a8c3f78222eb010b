import type {ConfigComponent} from "../../../catalog/flags.js";
import type {ConfigTables} from "../../../catalog/tables.js";
import {factsOf, managerOf, ownProviders} from "../../../catalog/vocabulary.js";
import {rowsOf} from "../flags.js";
import {type Line, plain, scanDocuments} from "./lines.js";
import {managerFlag, providerName} from "./operator.js";

export interface FlagUse {
  readonly component: ConfigComponent;
  /** With its dashes, two of them. */
  readonly name: string;
  readonly value: string;
  /** The line of the text, from 1 on; 0 for flags that come from a list. */
  readonly line: number;
  /** Whether it may be an option of another program on its line. */
  readonly isGuess: boolean;
  /** Whether a value stands beside it; without one it is a switch, or its value stands on another line. */
  readonly hasValue?: boolean;
  /** The version that its image names; undefined where nobody knows one. */
  readonly version?: string | undefined;
  /** The Kubernetes version of the cluster that is configured around it; "" where a condition leaves it open. */
  readonly kubernetes?: string | undefined;
}

type LooseFlag = Omit<FlagUse, "component">;

/** What has flags and is no program of the catalogue, such as a sidecar. */
export interface UnknownContainer {
  readonly name: string;
  readonly flags: number;
  readonly line: number;
}

interface Owner {
  readonly name: string;
  readonly component?: ConfigComponent | undefined;
  /** Another program before it on its line, which may have the flag as well: kubectl patch deployment NAME. */
  readonly program?: string | undefined;
}

/** Components by the names of their programs, images, Deployments and providers; other programs have none. */
type Names = ReadonlyMap<string, ConfigComponent | undefined>;

/** A command of etcd with flags of its own. */
const PROXY = "grpc-proxy";

/** What the text defines as functions is no program. */
function namesOf(text: string, {componentNames, managers}: ConfigTables): Names {
  const functions = [...text.matchAll(/^[ \t]*([\w-]+)[ \t]*\(\)/gm)].map(([, name = ""]) => name);
  const providers = ownProviders.flatMap((id) =>
    [managerOf(id), factsOf(id).image, `infrastructure-${id}`].flatMap((name) =>
      name ? [[name, managerOf(id)] as const] : []
    )
  );
  return new Map<string, ConfigComponent | undefined>([
    ...componentNames.map(({id, component}) => [id, component] as const),
    ...managers.map(({deployment, component}) => [deployment, component] as const),
    ...providers,
    ...[PROXY, ...functions].map((name) => [name, undefined] as const)
  ]);
}

export const isListed = ({component, name}: Pick<FlagUse, "component" | "name">, tables: ConfigTables) =>
  rowsOf(tables, component, name).length > 0 || wrongFlagOf({component, name}, tables) !== undefined;

export const wrongFlagOf = ({component, name}: Pick<FlagUse, "component" | "name">, {wrongFlags}: ConfigTables) =>
  wrongFlags.find((row) => row.component === component && row.name === name);

/** The flags of a text, each by the program before it on its line, or by the container, workload or key above it. */
export function findFlags(text: string, tables: ConfigTables) {
  const names = namesOf(text, tables);
  const flags: FlagUse[] = [];
  const unknown = new Map<string, UnknownContainer>();
  const loose = new Map<string, LooseFlag[]>();
  const [accounts, made]: [AccountUse[], Set<string>] = [[], new Set()];
  const addUnknown = (name: string, {number}: Line) => {
    const {line, flags} = unknown.get(name) ?? {line: number, flags: 0};
    unknown.set(name, {name, flags: flags + 1, line});
  };
  const read = (line: Line, ofDocument?: string) => {
    const {value, above} = line;
    if (/xtraArgs\b/.test(value)) addUnknown("inline extraArgs", line);
    for (const {before, isWeak, name, value, hasValue} of flagsOn(line)) {
      const owner = ownerOf(line, before, names);
      const {component, program} = owner ?? {};
      const use = {name, value, hasValue, line: line.number, isGuess: program !== undefined};
      const isOwn = component && ((!isWeak && !program) || isListed({component, name}, tables));
      if (isOwn) flags.push({component, ...use, ...versionsOf(line, component, names, ofDocument)});
      else if (isWeak) continue;
      else if (owner) addUnknown(program ?? owner.name, line);
      else {
        const list = above?.key || above?.value ? above : above?.above; // that of its item
        const place = `${list?.number} ${list?.depth}`;
        if (loose.get(place)?.push(use) === undefined) loose.set(place, [use]);
      }
    }
    accounts.push(...accountsOn(line, made));
  };
  for (const lines of scanDocuments(text, (word) => names.has(word))) {
    const ofDocument = kubernetesOn(lines.find(kubernetesOn));
    for (const line of lines) read(line, ofDocument);
  }
  const others = accounts.filter(({namespace, name}) => !made.has(`${namespace}/${name}`));
  return {flags, loose: [...loose.values()], unknown: [...unknown.values()], accounts: others};
}

const VALUE = String.raw`"(?:(?!--)[^"'])*"|'(?:(?!--)[^"'])*'|(?:\$\{[^{}]*\}|\{\{[^{}]*\}\}|\$\([^()]*\)|[^\s"'\x60])+`;
const FLAG = new RegExp(
  String.raw`(?<![\w./$-])(--?)([A-Za-z][\w.-]*)(?:(=)(${VALUE})?|[ \t]+(?![-|&;>\\])(${VALUE}))?`,
  "g"
);

/** Words with two dashes, and those with one, as etcd takes them: they are flags only where the catalogue lists them. */
function flagsOn(line: Line) {
  const text = managerFlag(line) ?? withDashes(line);
  if (!text.includes("-")) return [];
  const first = text.search(/(?<![\w./$-])--[A-Za-z]/);
  const before = first < 0 ? text : text.slice(0, first);
  return [...text.matchAll(FLAG)].map(([, dashes, name, equals, given, next]) => {
    const written = (given ?? next ?? "").replace(/[,;\]]+[}\],]*$/, "");
    const value = written.replace(/^(["'])(.*)\1$/, "$2");
    const hasValue = equals !== undefined || next !== undefined;
    return {name: `--${name}`, value, hasValue, before, isWeak: dashes === "-"};
  });
}

/** Keys below which every key is a flag without its dashes: kubeadm's extraArgs, kubelet-arg of RKE2; but for kubespray's fields of a kubelet's file. */
const FLAG_MAP = /extraArgs$|(?<!_config_extra)[-_]args?\+?$/i;
const PAIR = /^["']?(\w[\w.-]*)["']?(?:=|:\s*)/;
const PAIRS = /(?:^[{[]|,\s)\s*["']?(\w[\w.-]*)["']?(?:=|:\s*)/g;

/** What stands on a line, with the flags of a map written as --name=value, and variables of etcd as its flags. */
function withDashes({key, value, above, siblings}: Line): string {
  const variable = (_: string, name: string) => ` etcd -${name.toLowerCase().replaceAll("_", "-")}=`;
  if (/\bETCD_/.test(key + value)) return `${key}=${value}`.replace(/\bETCD_([A-Z][A-Z_]*)=/g, variable);
  if (key.startsWith("--")) return `${key}=${value}`;
  if (FLAG_MAP.test(key)) return value.replace(/^[{[](?!\{)/.test(value) ? PAIRS : PAIR, " --$1=").replace(/\}$/, "");
  const map = above?.key || above?.value ? above : above?.above;
  if (!map || !FLAG_MAP.test(map.key)) return value;
  if (!key) return value.replace(PAIR, "--$1=");
  const other = siblings.get("value");
  if (key === "name" && other) return `--${plain(value)}=${other.value}`;
  return key === "value" && siblings.has("name") ? "" : `--${key}=${value}`;
}

/** Keys that say nothing of whose the flags below them are. */
const SILENT = /^(?:|args|command|containers|spec|template|patch|op|value|extraArgs)$/;

function ownerOf(line: Line, before: string, names: Names): Owner | undefined {
  const {heading} = line;
  const own = programIn(before, names) ?? (heading ? {name: heading, component: names.get(heading)} : undefined);
  if (own?.component || (own && !line.key)) return own;
  let outermost = "";
  let isInMap = false;
  for (let at: Line | undefined = line; at; at = at.above) {
    isInMap ||= FLAG_MAP.test(at.key);
    const command = at === line || at.key ? undefined : programIn(at.value, names);
    if (at.above?.key === "additionalDeployments") return {name: `Deployment ${at.key}`};
    const owner = command ?? keyOwner(at.key, isInMap, names) ?? containerOwner(at, names) ?? workloadOwner(at, names);
    if (owner) return owner;
    if (at !== line && !SILENT.test(at.key)) outermost = at.key;
  }
  return outermost ? {name: outermost} : undefined;
}

/** What may stand before a program on its line; behind another word it may be an argument of that. */
const PREFIX =
  /^(?:Exec\w*|Environment|exec|sudo|env|nohup|nice|time|hyperkube|(?:\S*\/)?(?:ba|da|a)?sh|[A-Z_]+|[-@].*)$/;

function programIn(text: string, names: Names): Owner | undefined {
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
  // every provider's program is /manager: its container or Deployment says whose it is
  return name === undefined || name === "manager" || words.some((word) => /^\.?\/manager$/.test(word))
    ? undefined
    : {name};
}

const programs = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "etcd"] as const;
/** apiServer, kubeAPIServer, kube-apiserver-arg and KUBE_APISERVER_OPTS all become apiserver. */
const spelled = (key: string) =>
  key
    .toLowerCase()
    .replace(/[^a-z]/g, "")
    .replace(/^kube(?!let)|(?:extra|config|kubeadm|kubeconfig)*(?:args?|opts)$/g, "");

/** Words such as scheduler are of other programs, too, but where flags lie below them. */
function keyOwner(key: string, isInMap: boolean, names: Names): Owner | undefined {
  if (names.has(key)) return {name: key, component: names.get(key)};
  const component = isInMap ? programs.find((program) => spelled(program) === spelled(key)) : undefined;
  return component && {name: key, component};
}

function containerOwner({key, siblings}: Line, names: Names): Owner | undefined {
  if (!/^(?:args|command)$/.test(key)) return undefined;
  const image = imageOf(siblings).name;
  const name = plain(siblings.get("name")?.value) || image;
  const component = names.get(image) ?? names.get(name);
  if (component) return toolOf(component, siblings.get("command"), names) ?? {name, component};
  return name && name !== "manager" ? {name: `container ${name}`} : undefined;
}

/** What starts the program of an image, and hands it the flags. */
const LAUNCHER = /(?:^|\/)(?:go-runner|tini|dumb-init|[\w.-]*entrypoint|[\w.-]+\.sh)$/;

/** Another program of a component's image that the container runs in its place, such as etcdctl. */
function toolOf(component: ConfigComponent, command: Line | undefined, names: Names): Owner | undefined {
  if (!command || !programs.some((program) => program === component)) return undefined; // managers have programs of any name
  const [start = ""] = (command.value || (command.first ?? "")).split(/(?<![\w./-])--\w/);
  const owner = programIn(start, names);
  const tool = owner?.program ?? (owner?.component ? undefined : owner?.name);
  return tool && /\w$/.test(tool) && !LAUNCHER.test(tool) ? {name: tool} : undefined;
}

/** By the name of a Deployment or of a patch's target; sources and charts name the provider in a label alone. */
function workloadOwner({siblings}: Line, names: Names): Owner | undefined {
  const metadata = (siblings.get("metadata") ?? siblings.get("target"))?.below;
  const written = plain(metadata?.get("name")?.value);
  if (!metadata || !written) return undefined;
  const name = written.replace(/^\{\{.*\}\}-/, "").replace(/(-controller-manager)-.*$/, "$1");
  const labels = [...(metadata.get("labels")?.below.values() ?? [])].map(({value}) => plain(value));
  const kind = plain((siblings.get("kind") ?? metadata.get("kind"))?.value);
  const provider = providerName(kind, name);
  const known = [provider ?? name, ...(name === "controller-manager" ? labels : [])].find((word) => names.has(word));
  return {name: `${kind} ${written}`, component: names.get(known ?? "")};
}

/** The image beside a line by its last name, without `controller` as CAPX has it and without who hardened it, and its version. */
function imageOf(siblings: Line["siblings"]) {
  const [, path = "", tag = ""] = /^([^@]*?)(?::([^:/@]*))?(?:@.*)?$/.exec(plain(siblings.get("image")?.value)) ?? [];
  const name = path.split("/").findLast((part) => part !== "controller") ?? "";
  return {name: name.replace(/^(?:hardened|mirrored-coreos)-|-(?:amd64|arm64)$/g, ""), version: versionIn(tag)};
}

/** The version that a tag or field begins with, a minor or a patch: v1.30.2+rke2r1 is v1.30.2. */
function versionIn(text = ""): string | undefined {
  const version = /^["']?v?(\d+\.\d+(?:\.\d+)?)(?![\d.])/.exec(text)?.[1];
  return version && `v${version}`;
}

/** Images that have the version of their cluster, and the variables of kubespray and of other installers for it. */
const CLUSTER_IMAGE = /(?:kindest\/node|\/kube-apiserver|\/kubelet|rancher\/k3s):([^@]*)/;
const CLUSTER_VERSION = /^(?:kube|kubernetes|k3s|rke2)_version$/;

function kubernetesOn({key, value}: Pick<Line, "key" | "value"> = {key: "", value: ""}): string | undefined {
  if (key === "image") return versionIn(CLUSTER_IMAGE.exec(value)?.[1]);
  return CLUSTER_VERSION.test(key) ? versionIn(value) : undefined;
}

/** The version of its image, or of the provider that an operator installs, and that of the cluster configured around it. */
function versionsOf(line: Line, component: ConfigComponent, names: Names, ofDocument?: string) {
  let version: string | undefined;
  let kubernetes: string | undefined;
  for (let at: Line | undefined = line; at; at = at.above) {
    const {key, siblings} = at;
    const image = imageOf(siblings);
    const isOfAll = component.startsWith("kube") && /^(?:hyperkube|kubernetes)$/.test(image.name);
    if (isOfAll || names.get(image.name) === component) version ??= image.version;
    if (key === "deployment" || key === "manager") version ??= versionIn(siblings.get("version")?.value);
    const isCluster = /^(?:kubeadmConfigSpec|serverConfig|agentConfig)$/.test(key);
    kubernetes ??= siblings.has("enabledIf")
      ? ""
      : (versionIn(siblings.get(isCluster ? "version" : "kubernetesVersion")?.value) ??
        kubernetesOn(siblings.get("image")));
  }
  return {version, kubernetes: kubernetes ?? ofDocument};
}

export interface AccountUse {
  readonly namespace: string;
  readonly name: string;
  readonly line: number;
}

/** Service accounts that a user or a subject names. Those that the text makes itself are added to `made`. */
function accountsOn({key, value, number: line, above, siblings}: Line, made: Set<string>): AccountUse[] {
  const users = value.includes("system:")
    ? [...value.matchAll(/system:serviceaccount:([a-z0-9-]+):([a-z0-9.-]+)/g)]
    : [];
  if (users.length) return users.map(([, namespace = "", name = ""]) => ({namespace, name, line}));
  if (key !== "name" || !(above?.key ? above.siblings : siblings).get("kind")?.value.includes("ServiceAccount"))
    return [];
  const [namespace, name] = [plain(siblings.get("namespace")?.value), plain(value)];
  if (above?.key === "metadata") made.add(`${namespace}/${name}`);
  return namespace ? [{namespace, name, line}] : [];
}
