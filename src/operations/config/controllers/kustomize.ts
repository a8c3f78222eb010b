// Generates the Kustomize patches and overlays that tune and shard the Cluster API controllers.

import {formatList} from "../../../lib/common/text/format.js";
import {findProviderMetadata} from "../../../lib/inputs/catalog/vocabulary.js";
import {type ConfigFile, type ConfigSettingWithRationale, createConfigFile} from "../config-file.js";
import {
  type ConfigGenerationInputs,
  formatShardControllerNamespace,
  formatShardNameSuffix,
  formatShardWatchNamespace,
  listShardNumbers
} from "../context.js";
import {createFlagSetting, formatFlagArgument, isFlagSupportedInVersion, omitDefaultSettings} from "../flags.js";
import {
  createKustomizationFile,
  renderKubernetesObjectsByTemplateId,
  renderManifestFile,
  toYaml
} from "../template-renderer.js";
import {
  findControllerNeedingCredentials,
  findProviderCredentialRequirements,
  listAddonAndIpamProviders,
  type ProviderToInstall
} from "./installed.js";
import {
  buildControllerAffinity,
  type ControllerWithPlannedSettings,
  chooseControllerReplicas,
  computeControllerResources,
  toContainerResources
} from "./settings.js";

/**
 * Returns the subdirectory of controllers/ for a controller's files: "cluster-api" if the controller can be sharded,
 * and otherwise "infrastructure".
 */
const getDirectory = ({row}: Pick<ControllerWithPlannedSettings, "row">) =>
  row.shardable ? "cluster-api" : "infrastructure";

/** The directory for providers that are installed without patches. */
const AUXILIARY_DIRECTORY = "beside";

/** Returns the path, relative to controllers/, where fetch-components.sh saves a provider's manifests. */
export const getProviderManifestPath = ({manager, name}: Pick<ProviderToInstall, "manager" | "name">): string =>
  `${manager ? `${getDirectory(manager)}/${manager.component}` : `${AUXILIARY_DIRECTORY}/${name}`}-components.yaml`;

const baseName = (path: string) => path.slice(path.lastIndexOf("/") + 1);

/**
 * Builds a JSON patch that appends flags to a controller's container, because a strategic merge patch would replace the
 * existing flags. The patch fails if a different container, such as a proxy, is at the controller's usual index.
 */
function buildAppendArgsPatch(
  {row}: Pick<ControllerWithPlannedSettings, "row">,
  values: readonly ConfigSettingWithRationale[]
): {op: string; path: string; value: string}[] {
  const container = `/spec/template/spec/containers/${row.containerIndex}`;
  return [
    {op: "test", path: `${container}/name`, value: row.container},
    ...values.map((value) => ({op: "add", path: `${container}/args/-`, value: formatFlagArgument(value)}))
  ];
}

export function buildDeploymentPatchTarget({
  row
}: Pick<ControllerWithPlannedSettings, "row">): Record<"group" | "version" | "kind" | "name" | "namespace", string> {
  return {group: "apps", version: "v1", kind: "Deployment", name: row.deployment, namespace: row.namespace};
}

/** Returns the merge patch, as YAML, that sets a controller's requests, limits and pod placement. */
function formatMergePatch(
  manager: ControllerWithPlannedSettings,
  resources: readonly ConfigSettingWithRationale[],
  context: ConfigGenerationInputs
): string {
  const env = omitDefaultSettings(manager.environment).map(({name, value}) => ({name, value: String(value)}));
  const {requests, limits} = toContainerResources(resources);
  const params = {
    ...manager.row,
    replicas: chooseControllerReplicas(manager, context),
    affinity: buildControllerAffinity(manager, context),
    env: env.length ? env : undefined,
    resources: {requests, limits: findProviderMetadata(manager.component)?.limitsCpu ? {...limits, cpu: null} : limits}
  };
  return toYaml(...renderKubernetesObjectsByTemplateId(context.tables, "manager", params));
}

/**
 * Builds a Kustomize patch that deletes objects. Kustomize selects them by `target`, and ignores the name in the patch.
 */
function buildKustomizeDeletePatch(
  kind: string,
  name?: string
): {target: {kind: string; name: string | undefined}; patch: string} {
  return {target: {kind, name}, patch: toYaml({$patch: "delete", apiVersion: "v1", kind, metadata: {name: "any"}})};
}

export function generateControllerPatches(
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ConfigFile[] {
  const folders = [...new Set(managers.map(getDirectory))];
  const auxiliary = listAddonAndIpamProviders(managers, context);
  return [
    ...managers.flatMap((manager) => generateDeploymentPatches(manager, context)),
    ...folders.map((folder) => folderKustomization(folder, managers, context)),
    ...(auxiliary.length ? [auxiliaryKustomization(auxiliary, managers)] : [])
  ];
}

export function generateControllersKustomization(
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ConfigFile {
  const folders = [
    ...managers.map(getDirectory),
    ...listAddonAndIpamProviders(managers, context).map(() => AUXILIARY_DIRECTORY)
  ];
  const about = "Installs all controllers. Run fetch-components.sh first, then kubectl apply -k controllers.";
  return createKustomizationFile("controllers", {resources: [...new Set(folders)]}, about);
}

export function generateDeploymentPatches(
  manager: ControllerWithPlannedSettings,
  context: ConfigGenerationInputs
): ConfigFile[] {
  const {settings, environment, resources, row, component} = manager;
  const path = `controllers/${getDirectory(manager)}/${component}`;
  const changed = omitDefaultSettings(settings);

  const argumentsFile = createConfigFile({
    path: `${path}-arguments.yaml`,
    text: toYaml(buildAppendArgsPatch(manager, changed)),
    about: `Adds flags to ${row.deployment}. This is a JSON patch, because a merge patch would replace the existing arguments.`,
    values: settings
  });
  const resourcesFile = createConfigFile({
    path: `${path}-resources.yaml`,
    text: formatMergePatch(manager, resources, context),
    about: `Sets requests, limits and pod placement for ${row.deployment}. The upstream manifest runs a single replica.`,
    values: [...(changed.length ? [] : settings), ...environment, ...resources]
  });
  return changed.length ? [argumentsFile, resourcesFile] : [resourcesFile];
}

function folderKustomization(
  folder: string,
  allTuned: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ConfigFile {
  const managers = allTuned.filter((manager) => getDirectory(manager) === folder);
  const tuned = managers.flatMap((manager) =>
    generateDeploymentPatches(manager, context).map(({path}) => ({
      path: baseName(path),
      target: buildDeploymentPatchTarget(manager)
    }))
  );

  const secret =
    findControllerNeedingCredentials(managers, context) && findProviderCredentialRequirements(context)?.secret.name;
  const resources = managers.map((manager) => baseName(getProviderManifestPath({manager, name: ""})));
  const patches = [...tuned, ...(secret ? [buildKustomizeDeletePatch("Secret", secret)] : [])];
  const about = `Patches ${formatList(managers.map(({row}) => row.deployment))} in the manifests that fetch-components.sh downloads to this directory.`;
  return createKustomizationFile(`controllers/${folder}`, {resources, patches}, about);
}

/**
 * Generates the kustomization for providers that are installed with default settings, such as IPAM. It deletes any
 * Namespace that one of the `managers` also defines, because Kustomize rejects duplicates.
 */
function auxiliaryKustomization(
  auxiliary: readonly ProviderToInstall[],
  managers: readonly ControllerWithPlannedSettings[]
): ConfigFile {
  const inSharedNamespace = auxiliary.filter(({namespace}) => managers.some(({row}) => row.namespace === namespace));
  const patches = inSharedNamespace.map(({namespace}) => buildKustomizeDeletePatch("Namespace", namespace));
  const resources = auxiliary.map((provider) => baseName(getProviderManifestPath(provider)));
  const about =
    "Additional providers that the clusters require. The script fetch-components.sh downloads them to this directory.";
  return createKustomizationFile(
    `controllers/${AUXILIARY_DIRECTORY}`,
    {resources, patches: patches.length ? patches : undefined},
    about
  );
}

/**
 * Generates a Kustomize overlay for each controller shard. Each shard runs in its own namespace, and watches a second
 * namespace that holds its workload clusters.
 *
 * One more overlay keeps the original installation for the CRDs and webhooks. That instance sees all namespaces but
 * reconciles nothing.
 */
export function generateShardOverlays(
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ConfigFile[] {
  const shardable = managers.filter(({row}) => row.shardable);
  const numbers = listShardNumbers(context);
  const namespaces = numbers.flatMap((shard) => [
    {name: formatShardWatchNamespace(shard)},
    {name: formatShardControllerNamespace(shard)}
  ]);
  return [
    renderManifestFile("shards/namespaces.yaml", context, {params: {namespaces}}),
    webhookOwner(shardable, context),
    ...numbers.flatMap((shard) => [
      shardKustomization(shard, shardable, context),
      renderManifestFile("shards/issuer-names.yaml", context, {path: `shards/shard-${shard}/issuer-names.yaml`})
    ])
  ];
}

/**
 * The Kubernetes kinds to delete from each shard's copy of the controller manifests. CRDs and webhook configurations
 * exist once per management cluster, and each shard has its own Namespace.
 */
const CLUSTER_WIDE_KINDS = [
  "Namespace",
  "CustomResourceDefinition",
  "ValidatingWebhookConfiguration",
  "MutatingWebhookConfiguration"
];

function shardKustomization(
  shard: number,
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ConfigFile {
  const settings = managers.map((manager) => shardSettings(shard, manager, context));
  const singletons = managers.flatMap(({row}) => row.singletons.map((singleton) => singleton.split("/")));
  const params = {
    shard,
    watched: formatShardWatchNamespace(shard),
    namespace: formatShardControllerNamespace(shard),
    nameSuffix: formatShardNameSuffix(shard),
    patches: [
      ...[...CLUSTER_WIDE_KINDS.map((kind) => [kind]), ...singletons].map(([kind = "", name]) =>
        buildKustomizeDeletePatch(kind, name)
      ),
      ...managers.map((manager, index) => argumentsPatch(manager, settings[index] ?? []))
    ]
  };
  const path = `shards/shard-${shard}/kustomization.yaml`;
  return renderManifestFile("shards/kustomization.yaml", context, {path, params, values: settings.flat()});
}

function shardSettings(
  shard: number,
  {component, version, row}: ControllerWithPlannedSettings,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale[] {
  const flags = {
    "--namespace": [formatShardWatchNamespace(shard), "Restricts the shard's caches and watches to a single namespace"],
    "--skip-crd-migration-phases": [
      "StorageVersionMigration,CleanupManagedFields",
      "The webhook instance owns the CRDs and migrates stored objects"
    ]
  };
  return Object.entries(flags)
    .filter(([name]) => name === "--namespace" || isFlagSupportedInVersion(context.tables, component, name, version))
    .map(([name, [value = "", why = ""]]) =>
      createFlagSetting(context, {component, name, value, why, source: row.source})
    );
}

const argumentsPatch = (manager: ControllerWithPlannedSettings, values: readonly ConfigSettingWithRationale[]) => ({
  target: buildDeploymentPatchTarget(manager),
  patch: toYaml(buildAppendArgsPatch(manager, values))
});

/** A watch filter value or namespace that matches no object. It keeps the webhook-only instance from reconciling. */
const NO_OBJECT = "webhooks-only";

function webhookOwner(managers: readonly ControllerWithPlannedSettings[], context: ConfigGenerationInputs): ConfigFile {
  const owners = managers.map((manager) => ({
    manager,
    filter: idleSetting(manager, context),
    resources: ownerResources(manager, context)
  }));

  const patches = owners.flatMap(({manager, filter, resources}) => [
    argumentsPatch(manager, [filter]),
    {target: buildDeploymentPatchTarget(manager), patch: formatMergePatch(manager, resources, context)}
  ]);
  const about =
    "The upstream controller instance, which owns all CRDs and serves the webhooks. It caches the objects of every shard.";
  const values = [...owners.map(({filter}) => filter), ...owners.flatMap(({resources}) => resources)];
  return createKustomizationFile(
    "shards/webhook-owner",
    {resources: ["../../controllers/cluster-api"], patches},
    about,
    values
  );
}

/** Returns the flag that makes a controller serve webhooks without reconciling anything. */
function idleSetting(
  {component, version, row}: ControllerWithPlannedSettings,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale {
  // The Bare Metal Operator has no watch filter. It can watch an empty namespace instead, because its webhooks read no
  // other objects.
  const hasFilter = isFlagSupportedInVersion(context.tables, component, "--watch-filter", version);
  const why = hasFilter
    ? "No object matches this filter, so the instance only serves webhooks. Using --namespace would hide other namespaces from the webhooks"
    : "This namespace is empty, so the instance only serves webhooks. The webhooks read only the object in each request";
  const name = hasFilter ? "--watch-filter" : "--namespace";
  return createFlagSetting(context, {component, name, value: NO_OBJECT, why, source: row.source});
}

/**
 * Returns the requests and limits of the controller instance that only serves webhooks. It gets the CPU of one shard,
 * but the memory of all shards combined, because it caches all of their objects.
 */
function ownerResources(
  manager: ControllerWithPlannedSettings,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale[] {
  const unsharded = computeControllerResources(manager, context, 1);
  return [
    ...manager.resources.filter(({name}) => name.endsWith(".cpu")),
    ...unsharded.filter(({name}) => name.endsWith(".memory"))
  ];
}
