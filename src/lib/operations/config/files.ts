// Selects and assembles the configuration files for a plan, adds their headers, and compares them with existing files.

import {formatLink, withPageParameters} from "../../scenario/link.js";
import {usesThanos} from "../../sizing/fleet/size-fleet.js";
import {formatCount} from "../../text/format.js";
import {backupFiles} from "./backup.js";
import {bootstrapFiles} from "./bootstrap.js";
import {addonFiles} from "./clusters/addons.js";
import {clusterClassFiles} from "./clusters/cluster-class.js";
import {scaleTest} from "./clusters/creation.js";
import {
  clusterTemplates,
  sharedFiles,
  sizesOfOurs,
  upstreamFiles,
  upstreamVariables,
  withCredentials
} from "./clusters/templates.js";
import type {ConfigFile} from "./config-file.js";
import {
  type ConfigContext,
  clusterNamespaces,
  type FleetContext,
  hasOwnEtcd,
  hasStackedEtcd,
  installerOf,
  platformSetupOf
} from "./context.js";
import {apfFile, etcdFiles, etcdMaintenance, kubeadmFile, kubeadmPatches, schedulerFile} from "./control-plane.js";
import {kustomizeFiles, operatorProviders, plannedPatches} from "./controllers/install.js";
import {shardFiles} from "./controllers/kustomize.js";
import {memoryLimits} from "./controllers/memory-limits.js";
import {tunedManagers} from "./controllers/settings.js";
import {deliveryFile, gitopsFiles} from "./gitops.js";
import {managementObjects, monitoringFiles, monitoringTree, stackFiles} from "./monitoring/objects.js";
import {etcdMetricsFiles, prometheusFiles, workloadMetricsFiles} from "./monitoring/prometheus.js";
import {hasNoKeys, thanosFiles, thanosTree} from "./monitoring/thanos.js";
import {type PartName, parts} from "./parts.js";
import {makesClusters} from "./providers.js";
import {readme} from "./readme.js";
import {findVariables, type ShellVariable, setupScripts} from "./setup.js";
import {formatVersions} from "./versions.js";
import {manifestFile, scriptFile} from "./yaml.js";

type FileGenerator = (context: FleetContext) => ConfigFile[];

const isSharded = ({plan}: FleetContext) => plan.management.shards > 1;

/** Wraps a generator so that it produces no files for a managed control plane, which the user cannot configure. */
const unlessManagedControlPlane =
  (generate: FileGenerator): FileGenerator =>
  (context) =>
    context.plan.scenario.managedControlPlane ? [] : generate(context);

const generators: Readonly<Record<PartName, FileGenerator>> = {
  bootstrap: bootstrapFiles,
  "external-etcd": unlessManagedControlPlane((context) => [
    kubeadmFile("external", context),
    ...etcdFiles(context),
    ...etcdMetricsFiles(context)
  ]),
  kubeadm: unlessManagedControlPlane((context) => [kubeadmFile("stacked", context)]),
  patches: unlessManagedControlPlane((context) => [
    ...kubeadmPatches(context),
    schedulerFile(context),
    etcdMaintenance(context),
    scriptFile("backup/snapshot.sh", context),
    manifestFile("backup/encryption.yaml", context)
  ]),
  priority: (context) => [apfFile(context)],
  thanos: (context) => [...thanosFiles(context), ...workloadMetricsFiles(context)],
  shards: (context) => (isSharded(context) ? shardFiles(tunedManagers(context), context) : []),
  kustomize: kustomizeFiles,
  operator: (context) => (isSharded(context) ? [] : [operatorProviders(context)]),
  templates: (context) => [
    ...clusterFiles(context),
    ...withCredentials(clusterTemplates(context), context),
    ...upstreamVariables(context)
  ],
  clusterclass: (context) => withCredentials(clusterClassFiles(context), context),
  "scale-test": (context) => [
    scriptFile("clusters/label-clusters.sh", context),
    ...(makesClusters(context) ? [scaleTest(context)] : [])
  ],
  compare: (context) => backupFiles(context, true),
  velero: (context) => [
    manifestFile("backup/velero-schedule.yaml", context, {places: {namespaces: clusterNamespaces(context)}})
  ],
  gitops: (context) => [
    ...gitopsFiles(context, usesThanos(context.plan) && hasNoKeys(context)),
    monitoringTree(context),
    ...prometheusFiles(context), // without their sidecars, which the tree names
    ...thanosTree(context)
  ],
  monitors: (context) => [...monitoringFiles(context), ...(installerOf(context) ? stackFiles(context) : [])]
};

const clusterFiles: FileGenerator = (context) => [
  ...withCredentials(clusterTemplates(context, sizesOfOurs(context)), context),
  ...sharedFiles(context),
  ...upstreamFiles(context),
  ...addonFiles(context)
];

/**
 * Generates the files that the plan requires, other than the README and setup scripts. A platform installer replaces
 * most of them.
 */
function generateRequiredFiles(context: FleetContext): ConfigFile[] {
  if (installerOf(context)) return [managementObjects(context), ...backupFiles(context)];
  const delivery = platformSetupOf(context)?.delivery?.file;
  return [
    managementObjects(context),
    ...(isSharded(context) ? [...kustomizeFiles(context), ...generators.shards(context)] : plannedPatches(context)),
    ...(hasOwnEtcd(context) ? generators["external-etcd"](context) : []),
    ...(hasStackedEtcd(context) ? generators.kubeadm(context) : []),
    ...memoryLimits(context),
    ...stackFiles(context),
    ...generators.thanos(context),
    ...clusterFiles(context),
    ...(delivery ? [deliveryFile(delivery, context)] : []),
    ...backupFiles(context)
  ];
}

/**
 * Generates the files that a plan requires, plus the requested optional groups. If two files share a path, the later
 * one wins.
 */
export function filesFor(context: FleetContext, requestedGroups: readonly string[] = []): ConfigFile[] {
  const added = parts
    .map(({name}) => name)
    .filter((name) => requestedGroups.includes(name) || requestedGroups.includes("all"));
  const planned = generateRequiredFiles(context);
  const variables = context.addresses ? listVariables(context) : findVariables(planned, context);
  const all = [
    ...setupScripts(variables, added, context),
    ...planned,
    ...added.flatMap((name) => generators[name](context))
  ];

  const files = new Map(all.map((file) => [file.path, file]));
  return [readme(new Set(files.keys()), context), ...[...files.values()].map((file) => withHeader(file, context))];
}

/** Returns the variables that variables.sh declares, ignoring any that appear only in user-supplied addresses. */
export function listVariables(context: FleetContext): ShellVariable[] {
  return findVariables(generateRequiredFiles({...context, addresses: new Map()}), context);
}

/**
 * Returns the optional file groups that a directory contains. A group counts if more than half of its files exist,
 * because some files belong to two groups.
 */
export function partsIn(paths: Pick<ReadonlySet<string>, "has">, context: FleetContext): PartName[] {
  const planned = new Set(generateRequiredFiles(context).map(({path}) => path));
  const extraFiles = (name: PartName) => generators[name](context).filter(({path}) => !planned.has(path));
  const mostlyExist = (files: readonly ConfigFile[]) =>
    2 * files.filter(({path}) => paths.has(path)).length > files.length;
  return parts.map(({name}) => name).filter((name) => mostlyExist(extraFiles(name)));
}

const HEADER_WIDTH = 116;
const ORIGIN = "Generated by Headroom for ";

/** Earlier versions started the header with this text. `--force` and `--diff` must still recognize their files. */
const LEGACY_ORIGIN = "From a plan of Headroom for ";

const isOrigin = (line: string): boolean => [ORIGIN, LEGACY_ORIGIN].some((origin) => line.startsWith(`# ${origin}`));

/** Returns whether the text has the header of a generated manifest or script. */
export const isGenerated = (text: string): boolean => text.split("\n").some(isOrigin);

/** Adds a comment header to a manifest or script, with its description and a link to the plan that generated it. */
function withHeader(file: ConfigFile, {plan, catalog, tables, versions}: ConfigContext): ConfigFile {
  if (file.language !== "yaml" && file.language !== "shell") return file;
  const {scenario} = plan;
  const fleet = `${formatCount(scenario.clusters, "clusters")} with ${formatCount(scenario.machines, "machines")}`;
  const chosen = formatVersions(versions, tables, scenario.capiVersion);
  const link = withPageParameters(formatLink(scenario, catalog), chosen);
  const origin = `${ORIGIN}${fleet}: configuration${link}`;

  const header = [...wrapLines(file.about), origin].map((line) => `# ${line}\n`).join("");
  const [first = "", ...rest] = file.text.split(/(?<=\n)/);
  const isScript = first.startsWith("#!");
  return {...file, text: isScript ? [first, header, ...rest].join("") : `${header}${file.text}`};
}

function wrapLines(text: string): string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/)) {
    const line = lines.at(-1);
    if (line !== undefined && line.length + 1 + word.length <= HEADER_WIDTH)
      lines[lines.length - 1] = `${line} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** The difference between a generated file and the file at the same path in an existing directory. */
export interface FileChange {
  readonly path: string;
  readonly change: "new" | "gone" | "changed";
  /** The removed and added lines, prefixed with "- " or "+ ". The list is empty for a new or deleted file. */
  readonly lines: readonly string[];
}

/**
 * Compares generated files with existing texts by path. It ignores the header's plan link, which changes with every
 * plan, and files that the user added.
 */
export function fileChanges(before: ReadonlyMap<string, string>, files: readonly ConfigFile[]): FileChange[] {
  const paths = new Set(files.map(({path}) => path));
  const gone = [...before].filter(([path, text]) => !paths.has(path) && isGenerated(text));
  return [
    ...files.flatMap(({path, text}): FileChange[] => {
      const old = before.get(path);
      if (old === undefined) return [{path, change: "new", lines: []}];
      const lines = diffLines(withoutOrigin(old), withoutOrigin(text));
      return lines.length ? [{path, change: "changed", lines}] : [];
    }),
    ...gone.map(([path]): FileChange => ({path, change: "gone", lines: []}))
  ];
}

const withoutOrigin = (text: string) =>
  text
    .split("\n")
    .filter((line) => !isOrigin(line))
    .join("\n");

/** Returns a line diff of two texts, with "- " before removed lines and "+ " before added lines. */
function diffLines(before: string, after: string): string[] {
  const old = before.split("\n");
  const now = after.split("\n");
  const lcs = buildLcsTable(old, now);
  const lines: string[] = [];
  let left = 0;
  let right = 0;

  while (left < old.length || right < now.length) {
    const down = lcs[left + 1]?.[right] ?? -1;
    const across = lcs[left]?.[right + 1] ?? -1;
    if (left < old.length && right < now.length && old[left] === now[right]) {
      left++;
      right++;
    } else if (left < old.length && down >= across) lines.push(`- ${old[left++]}`);
    else lines.push(`+ ${now[right++]}`);
  }
  return lines;
}

/** Builds the table of longest common subsequence lengths for every pair of suffixes of two lists of lines. */
function buildLcsTable(old: readonly string[], now: readonly string[]): readonly Uint32Array[] {
  const table = Array.from({length: old.length + 1}, () => new Uint32Array(now.length + 1));
  for (let left = old.length - 1; left >= 0; left--) {
    const row = table[left];
    const below = table[left + 1];
    if (!row || !below) continue;
    for (let right = now.length - 1; right >= 0; right--)
      row[right] =
        old[left] === now[right] ? (below[right + 1] ?? 0) + 1 : Math.max(below[right] ?? 0, row[right + 1] ?? 0);
  }
  return table;
}
