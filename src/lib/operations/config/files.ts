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

type Writer = (context: FleetContext) => ConfigFile[];

const isSharded = ({plan}: FleetContext) => plan.management.shards > 1;

/** What only who runs a control plane can set: a cloud sets it itself. */
const ofControlPlane =
  (write: Writer): Writer =>
  (context) =>
    context.plan.scenario.managedControlPlane ? [] : write(context);

const writers: Readonly<Record<PartName, Writer>> = {
  bootstrap: bootstrapFiles,
  "external-etcd": ofControlPlane((context) => [
    kubeadmFile("external", context),
    ...etcdFiles(context),
    ...etcdMetricsFiles(context)
  ]),
  kubeadm: ofControlPlane((context) => [kubeadmFile("stacked", context)]),
  patches: ofControlPlane((context) => [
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

const clusterFiles: Writer = (context) => [
  ...withCredentials(clusterTemplates(context, sizesOfOurs(context)), context),
  ...sharedFiles(context),
  ...upstreamFiles(context),
  ...addonFiles(context)
];

/** What the plan takes beside the README and the scripts that apply it. An installer brings most of it itself. */
function plannedFiles(context: FleetContext): ConfigFile[] {
  if (installerOf(context)) return [managementObjects(context), ...backupFiles(context)];
  const delivery = platformSetupOf(context)?.delivery?.file;
  return [
    managementObjects(context),
    ...(isSharded(context) ? [...kustomizeFiles(context), ...writers.shards(context)] : plannedPatches(context)),
    ...(hasOwnEtcd(context) ? writers["external-etcd"](context) : []),
    ...(hasStackedEtcd(context) ? writers.kubeadm(context) : []),
    ...memoryLimits(context),
    ...stackFiles(context),
    ...writers.thanos(context),
    ...clusterFiles(context),
    ...(delivery ? [deliveryFile(delivery, context)] : []),
    ...backupFiles(context)
  ];
}

/** What a plan needs, and the parts that somebody names. Of two files with one path the later counts. */
export function filesFor(context: FleetContext, wanted: readonly string[] = []): ConfigFile[] {
  const added = parts.map(({name}) => name).filter((name) => wanted.includes(name) || wanted.includes("all"));
  const planned = plannedFiles(context);
  const variables = context.addresses ? listVariables(context) : findVariables(planned, context);
  const all = [
    ...setupScripts(variables, added, context),
    ...planned,
    ...added.flatMap((name) => writers[name](context))
  ];
  const files = new Map(all.map((file) => [file.path, file]));
  return [readme(new Set(files.keys()), context), ...[...files.values()].map((file) => withHeader(file, context))];
}

/** Returns the variables of variables.sh. Any variable inside the user's own addresses is not among them. */
export function listVariables(context: FleetContext): ShellVariable[] {
  return findVariables(plannedFiles({...context, addresses: new Map()}), context);
}

/** The parts that a folder was written with, each by most of its files: some belong to two parts. */
export function partsIn(paths: Pick<ReadonlySet<string>, "has">, context: FleetContext): PartName[] {
  const planned = new Set(plannedFiles(context).map(({path}) => path));
  const more = (name: PartName) => writers[name](context).filter(({path}) => !planned.has(path));
  const isThere = (files: readonly ConfigFile[]) => 2 * files.filter(({path}) => paths.has(path)).length > files.length;
  return parts.map(({name}) => name).filter((name) => isThere(more(name)));
}

const WIDTH = 116;
const ORIGIN = "Generated by Headroom for ";

/** Earlier versions started the header with this text. `--force` and `--diff` must still recognize their files. */
const LEGACY_ORIGIN = "From a plan of Headroom for ";

const isOrigin = (line: string): boolean => [ORIGIN, LEGACY_ORIGIN].some((origin) => line.startsWith(`# ${origin}`));

/** Returns whether the text has the header of a generated manifest or script. */
export const isGenerated = (text: string): boolean => text.split("\n").some(isOrigin);

/** Comments on top say what the file is, how it is applied, and which plan it comes from. */
function withHeader(file: ConfigFile, {plan, catalog, tables, versions}: ConfigContext): ConfigFile {
  if (file.language !== "yaml" && file.language !== "shell") return file;
  const {scenario} = plan;
  const fleet = `${formatCount(scenario.clusters, "clusters")} with ${formatCount(scenario.machines, "machines")}`;
  const chosen = formatVersions(versions, tables, scenario.capiVersion);
  const link = withPageParameters(formatLink(scenario, catalog), chosen);
  const origin = `${ORIGIN}${fleet}: configuration${link}`;
  const header = [...wrapped(file.about), origin].map((line) => `# ${line}\n`).join("");
  const [first = "", ...rest] = file.text.split(/(?<=\n)/);
  const isScript = first.startsWith("#!");
  return {...file, text: isScript ? [first, header, ...rest].join("") : `${header}${file.text}`};
}

function wrapped(text: string): string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/)) {
    const line = lines.at(-1);
    if (line !== undefined && line.length + 1 + word.length <= WIDTH) lines[lines.length - 1] = `${line} ${word}`;
    else lines.push(word);
  }
  return lines;
}

export interface FileChange {
  readonly path: string;
  readonly change: "new" | "gone" | "changed";
  /** Lines that went and came; none of a file that is new or gone. */
  readonly lines: readonly string[];
}

/** Left out are the line with the link, which differs in every file, and files that somebody else put beside them. */
export function fileChanges(before: ReadonlyMap<string, string>, files: readonly ConfigFile[]): FileChange[] {
  const paths = new Set(files.map(({path}) => path));
  const gone = [...before].filter(([path, text]) => !paths.has(path) && isGenerated(text));
  return [
    ...files.flatMap(({path, text}): FileChange[] => {
      const old = before.get(path);
      if (old === undefined) return [{path, change: "new", lines: []}];
      const lines = changedLines(withoutOrigin(old), withoutOrigin(text));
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

/** The lines that two texts do not share, in their order: "- " before those of the first, "+ " before those of the second. */
function changedLines(before: string, after: string): string[] {
  const [old, now] = [before.split("\n"), after.split("\n")];
  const shared = sharedLines(old, now);
  const lines: string[] = [];
  let [left, right] = [0, 0];
  while (left < old.length || right < now.length) {
    const down = shared[left + 1]?.[right] ?? -1;
    const across = shared[left]?.[right + 1] ?? -1;
    if (left < old.length && right < now.length && old[left] === now[right]) [left, right] = [left + 1, right + 1];
    else if (left < old.length && down >= across) lines.push(`- ${old[left++]}`);
    else lines.push(`+ ${now[right++]}`);
  }
  return lines;
}

/** How many lines the rests of both texts share, from each line of the first and of the second on. */
function sharedLines(old: readonly string[], now: readonly string[]): readonly Uint32Array[] {
  const table = Array.from({length: old.length + 1}, () => new Uint32Array(now.length + 1));
  for (let left = old.length - 1; left >= 0; left--) {
    const [row, below] = [table[left], table[left + 1]];
    if (!row || !below) continue;
    for (let right = now.length - 1; right >= 0; right--)
      row[right] =
        old[left] === now[right] ? (below[right + 1] ?? 0) + 1 : Math.max(below[right] ?? 0, row[right + 1] ?? 0);
  }
  return table;
}
