// Selects and assembles the configuration files for a plan, adds their headers, and compares them with existing files.

import {formatCountQuery} from "../../lib/analyses/saved/record.js";
import {formatCount} from "../../lib/common/text/format.js";
import {formatAddress} from "../../lib/inputs/scenario/address.js";
import {appendQueryParameters} from "../../lib/inputs/scenario/link.js";
import {usesThanos} from "../../lib/model/fleet/size-fleet.js";
import {generateBackupFiles} from "./backup.js";
import {generateBootstrapFiles} from "./bootstrap.js";
import {generateAddonFiles} from "./clusters/addons.js";
import {generateClusterClassFiles} from "./clusters/cluster-class.js";
import {generateScaleTestScript} from "./clusters/creation.js";
import {generateManifestOverlays} from "./clusters/manifest-overlays.js";
import {
  appendCredentialsSecretManifest,
  generateClusterTemplates,
  generatePerNamespaceResourcesManifest,
  generateProviderSetupScripts,
  generateUpstreamTemplateOverlays,
  generateUpstreamVariablesFile,
  listClusterSizesNeedingCustomTemplate
} from "./clusters/templates.js";
import type {ConfigFile} from "./config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  type ConfigGenerationInputs,
  findPlatformInstaller,
  findPlatformSetupInstructions,
  hasExternalEtcd,
  hasStackedEtcd,
  listBackupNamespaces
} from "./context.js";
import {
  generateApfManifest,
  generateEtcdMaintenanceScript,
  generateExternalEtcdScripts,
  generateKubeadmConfig,
  generateKubeadmPatches,
  generateSchedulerConfig
} from "./control-plane.js";
import {
  generateCapiOperatorProviderManifest,
  generateControllerInstallFiles,
  generateControllerPatchScriptIfNeeded
} from "./controllers/install.js";
import {generateShardOverlays} from "./controllers/kustomize.js";
import {generatePlatformPodMemoryLimitScript} from "./controllers/memory-limits.js";
import {generateClusterctlMetadataOverride} from "./controllers/metadata-override.js";
import {listControllersWithPlannedSettings} from "./controllers/settings.js";
import {generateGitOpsSyncManifest, generateGitOpsTree} from "./gitops.js";
import {generateMixinValues} from "./monitoring/mixin-rules.js";
import {usesKeylessObjectStoreAuth} from "./monitoring/object-store.js";
import {
  generateCommonManagementClusterManifests,
  generateInstallerPrometheusFiles,
  generateMonitorAlertAndDashboardFiles,
  generateMonitoringKustomization,
  generatePrometheusStackFiles
} from "./monitoring/objects.js";
import {generateEtcdScrapeConfigs, generatePrometheusManifests} from "./monitoring/prometheus.js";
import {generateRemoteWriteFiles} from "./monitoring/remote-write.js";
import {generateThanosFiles, generateThanosKustomizeTree} from "./monitoring/thanos.js";
import {canUseExternalEtcd, OPTIONAL_FILE_GROUPS, type OptionalFileGroupName} from "./optional-files.js";
import {generateArgoCdHelmValues} from "./platform/argo-cd.js";
import {generatePlatformChartFiles} from "./platform/charts.js";
import {generateFluxResourcePatches} from "./platform/flux.js";
import {generateDataStoreValues} from "./platform/kamaji.js";
import {generateNkpOverrideFiles} from "./platform/nkp-overrides.js";
import {isAnyClusterCreatedByClusterApi} from "./providers.js";
import {generateConfigReadme} from "./readme.js";
import {collectDeploymentShellVariables, generateDeploymentScripts, type UserSuppliedShellVariable} from "./setup.js";
import {wrapShellLines} from "./shell-lines.js";
import {renderManifestFile, renderScriptFile} from "./template-renderer.js";
import {formatVersionQueryString} from "./versions.js";

type FileGenerator = (context: ConfigAndAlertGenerationInputs) => ConfigFile[];

const isSharded = ({plan}: ConfigAndAlertGenerationInputs) => plan.management.shards > 1;

/** Wraps a generator so that it produces no files for a managed control plane, which the user cannot configure. */
const unlessManagedControlPlane =
  (generate: FileGenerator): FileGenerator =>
  (context) =>
    context.plan.scenario.managedControlPlane ? [] : generate(context);

const generators: Readonly<Record<OptionalFileGroupName, FileGenerator>> = {
  bootstrap: generateBootstrapFiles,
  "external-etcd": unlessManagedControlPlane((context) =>
    canUseExternalEtcd(context.plan)
      ? [
          generateKubeadmConfig("external", context),
          ...generateExternalEtcdScripts(context),
          ...generateEtcdScrapeConfigs(context)
        ]
      : []
  ),
  kubeadm: unlessManagedControlPlane((context) => [generateKubeadmConfig("stacked", context)]),
  patches: unlessManagedControlPlane((context) => [
    ...generateKubeadmPatches(context),
    generateSchedulerConfig(context),
    generateEtcdMaintenanceScript(context),
    renderScriptFile("backup/snapshot.sh", context),
    renderManifestFile("backup/encryption.yaml", context)
  ]),
  priority: (context) => [generateApfManifest(context)],
  thanos: (context) => [
    ...generateThanosFiles(context),
    ...generateRemoteWriteFiles(context),
    ...generateMixinValues(context)
  ],
  shards: (context) =>
    isSharded(context) ? generateShardOverlays(listControllersWithPlannedSettings(context), context) : [],
  kustomize: generateControllerInstallFiles,
  operator: (context) => (isSharded(context) ? [] : [generateCapiOperatorProviderManifest(context)]),
  templates: (context) => [
    ...clusterFiles(context),
    ...appendCredentialsSecretManifest(generateClusterTemplates(context), context),
    ...generateUpstreamVariablesFile(context)
  ],
  clusterclass: (context) => appendCredentialsSecretManifest(generateClusterClassFiles(context), context),
  "scale-test": (context) => [
    renderScriptFile("clusters/label-clusters.sh", context),
    ...(isAnyClusterCreatedByClusterApi(context) ? [generateScaleTestScript(context)] : [])
  ],
  compare: (context) => generateBackupFiles(context, true),
  velero: (context) => [
    renderManifestFile("backup/velero-schedule.yaml", context, {
      params: {namespaces: listBackupNamespaces(context)}
    })
  ],
  gitops: (context) => [
    ...generateGitOpsTree(context, usesThanos(context.plan) && usesKeylessObjectStoreAuth(context)),
    generateMonitoringKustomization(context),
    ...generatePrometheusManifests(context), // without their sidecars, which the tree names
    ...generateThanosKustomizeTree(context)
  ],
  monitors: (context) => [
    ...generateMonitorAlertAndDashboardFiles(context),
    ...(findPlatformInstaller(context) ? generatePrometheusStackFiles(context) : [])
  ]
};

const clusterFiles: FileGenerator = (context) => [
  ...appendCredentialsSecretManifest(
    generateClusterTemplates(context, listClusterSizesNeedingCustomTemplate(context)),
    context
  ),
  ...generatePerNamespaceResourcesManifest(context),
  ...generateUpstreamTemplateOverlays(context),
  ...generateManifestOverlays(context),
  ...generateProviderSetupScripts(context),
  ...generateAddonFiles(context)
];

/**
 * Generates the files that the plan requires, other than the README and setup scripts. For a platform with its own
 * installer, such as NKP, they omit Cluster API, the control plane and the cluster templates.
 */
function generateRequiredFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const platformFiles = [
    ...generatePlatformChartFiles(context),
    ...generateFluxResourcePatches(context),
    ...generateDataStoreValues(context)
  ];
  if (findPlatformInstaller(context))
    return [
      ...generateCommonManagementClusterManifests(context),
      ...generateControllerPatchScriptIfNeeded(context),
      ...generateNkpOverrideFiles(context),
      ...platformFiles,
      ...(usesThanos(context.plan)
        ? [...generateInstallerPrometheusFiles(context), ...generators.thanos(context)]
        : []),
      ...generateBackupFiles(context)
    ];
  const delivery = findPlatformSetupInstructions(context)?.delivery?.file;
  return [
    ...generateCommonManagementClusterManifests(context),
    ...(isSharded(context)
      ? [...generateControllerInstallFiles(context), ...generators.shards(context)]
      : generateControllerPatchScriptIfNeeded(context)),
    ...generateClusterctlMetadataOverride(context),
    ...(hasExternalEtcd(context) ? generators["external-etcd"](context) : []),
    ...(hasStackedEtcd(context) ? generators.kubeadm(context) : []),
    ...generateArgoCdHelmValues(context),
    ...platformFiles,
    ...generatePlatformPodMemoryLimitScript(context),
    ...generatePrometheusStackFiles(context),
    ...generators.thanos(context),
    ...clusterFiles(context),
    ...(delivery ? [generateGitOpsSyncManifest(delivery, context)] : []),
    ...generateBackupFiles(context)
  ];
}

/**
 * Generates the files that a plan requires, plus the requested optional groups. If two files share a path, the later
 * one wins.
 */
export function generateConfigFiles(
  context: ConfigAndAlertGenerationInputs,
  requestedGroups: readonly string[] = []
): ConfigFile[] {
  const added = OPTIONAL_FILE_GROUPS.map(({name}) => name).filter(
    (name) => requestedGroups.includes(name) || requestedGroups.includes("all")
  );
  const planned = generateRequiredFiles(context);
  const variables = context.addresses ? listShellVariables(context) : collectDeploymentShellVariables(planned, context);
  const all = [
    ...generateDeploymentScripts(variables, added, context),
    ...planned,
    ...added.flatMap((name) => generators[name](context))
  ];

  const files = new Map(all.map((file) => [file.path, file]));
  return [
    generateConfigReadme(new Set(files.keys()), context),
    ...[...files.values()].map((file) => addGeneratedFileHeader(withShortLines(file), context))
  ];
}

/**
 * Returns the shell variables, such as KUBERNETES_VERSION, that the user can set for the plan's deployment scripts. A
 * `${NAME}` inside a URL or endpoint that the user entered does not count.
 */
export function listShellVariables(context: ConfigAndAlertGenerationInputs): UserSuppliedShellVariable[] {
  return collectDeploymentShellVariables(generateRequiredFiles({...context, addresses: new Map()}), context);
}

/**
 * Returns the names of the optional file groups (`headroom config --with`) that a directory contains. More than half of
 * a group's files must exist, because a single file can belong to two groups.
 */
export function detectExistingOptionalFileGroups(
  paths: Pick<ReadonlySet<string>, "has">,
  context: ConfigAndAlertGenerationInputs
): OptionalFileGroupName[] {
  const planned = new Set(generateRequiredFiles(context).map(({path}) => path));
  const extraFiles = (name: OptionalFileGroupName) => generators[name](context).filter(({path}) => !planned.has(path));
  const mostlyExist = (files: readonly ConfigFile[]) =>
    2 * files.filter(({path}) => paths.has(path)).length > files.length;
  // The bootstrap overlays vary with the BOM, so only the script identifies that group.
  const exists = (name: OptionalFileGroupName) =>
    name === "bootstrap" ? paths.has("management.sh") : mostlyExist(extraFiles(name));
  return OPTIONAL_FILE_GROUPS.map(({name}) => name).filter(exists);
}

const withShortLines = (file: ConfigFile): ConfigFile =>
  file.language === "shell" ? {...file, text: wrapShellLines(file.text)} : file;

const HEADER_WIDTH = 116;
const ORIGIN = "Generated by Headroom for ";

/**
 * The start of the header comment in files generated by earlier Headroom versions. `headroom config --force` and
 * `--diff` must still recognize those files as generated.
 */
const LEGACY_ORIGIN = "From a plan of Headroom for ";

const isOrigin = (line: string): boolean => [ORIGIN, LEGACY_ORIGIN].some((origin) => line.startsWith(`# ${origin}`));

/** Returns whether the text has the header of a generated manifest or script. */
export const hasGeneratedHeader = (text: string): boolean => text.split("\n").some(isOrigin);

/** Returns the link, from its "?", of the plan that generated a manifest or script, or `undefined` if its header has none. */
export const findOriginAddress = (text: string): string | undefined =>
  text
    .split("\n")
    .find(isOrigin)
    ?.match(/: configuration(\S+)/)?.[1];

/**
 * Adds a comment header to a manifest or script, with its description and the share link of the plan that generated it.
 */
export function addGeneratedFileHeader(
  file: ConfigFile,
  {plan, bomPlan, tables, versions}: ConfigGenerationInputs
): ConfigFile {
  if (file.language !== "yaml" && file.language !== "shell") return file;
  const {scenario} = plan;
  const fleet = `${formatCount(scenario.clusters, "clusters")} with ${formatCount(scenario.machines, "machines")}`;
  const chosen = formatVersionQueryString(versions, tables, scenario.capiVersion);
  const link = formatAddress(appendQueryParameters(formatCountQuery(bomPlan), chosen));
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
export interface ConfigFileChange {
  readonly path: string;
  readonly change: "new" | "gone" | "changed";
  /** The removed and added lines, prefixed with "- " or "+ ". The list is empty for a new or deleted file. */
  readonly lines: readonly string[];
}

/**
 * Compares generated files with the existing files at the same paths. It ignores files that the user added, and the
 * share link in each header, which changes with every plan.
 */
export function diffConfigFiles(before: ReadonlyMap<string, string>, files: readonly ConfigFile[]): ConfigFileChange[] {
  const paths = new Set(files.map(({path}) => path));
  const gone = [...before].filter(([path, text]) => !paths.has(path) && hasGeneratedHeader(text));
  return [
    ...files.flatMap(({path, text}): ConfigFileChange[] => {
      const old = before.get(path);
      if (old === undefined) return [{path, change: "new", lines: []}];
      const lines = diffLines(withoutOrigin(old), withoutOrigin(text));
      return lines.length ? [{path, change: "changed", lines}] : [];
    }),
    ...gone.map(([path]): ConfigFileChange => ({path, change: "gone", lines: []}))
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
