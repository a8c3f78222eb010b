import {factsNamed} from "../../../catalog/vocabulary.js";
import {formatList} from "../../../text/format.js";
import {type ConfigFile, type ConfigValue, configFile} from "../config-file.js";
import {type ConfigContext, managerNamespace, nameSuffix, shardNamespace, shardNumbers} from "../context.js";
import {argumentOf, changedOf, isKnown, setting} from "../flags.js";
import {kustomization, manifestFile, objectsOf, toYaml} from "../yaml.js";
import {helpers, type Installed, managerCredentials, signsIn} from "./installed.js";
import {affinityOf, replicasOf, resourceSettings, resourcesOf, type TunedManager} from "./settings.js";

/** The folder of a manager below controllers/: what can be sharded lies apart from what cannot. */
const folderOf = ({row}: Pick<TunedManager, "row">) => (row.shardable ? "cluster-api" : "infrastructure");

/** The folder of the providers that nothing is patched of. */
const BESIDE = "beside";

/** Where fetch-components.sh puts the manifests of a manager or a provider, below controllers/. */
export const manifestsOf = ({manager, name}: Pick<Installed, "manager" | "name">) =>
  `${manager ? `${folderOf(manager)}/${manager.component}` : `${BESIDE}/${name}`}-components.yaml`;

const fileOf = (path: string) => path.slice(path.lastIndexOf("/") + 1);

/**
 * A JSON patch that adds arguments one by one: a list of them in a strategic merge would replace the manifest's own. The
 * first operation fails where the container is another, as with a proxy in front of it.
 */
export function argumentOperations({row}: Pick<TunedManager, "row">, values: readonly ConfigValue[]) {
  const container = `/spec/template/spec/containers/${row.containerIndex}`;
  return [
    {op: "test", path: `${container}/name`, value: row.container},
    ...values.map((value) => ({op: "add", path: `${container}/args/-`, value: argumentOf(value)}))
  ];
}

export function targetOf({row}: Pick<TunedManager, "row">) {
  return {group: "apps", version: "v1", kind: "Deployment", name: row.deployment, namespace: row.namespace};
}

/** Requests, limits and placement of a manager, to be merged into its Deployment. */
function mergeOf(manager: TunedManager, resources: readonly ConfigValue[], context: ConfigContext): string {
  const env = changedOf(manager.environment).map(({name, value}) => ({name, value: String(value)}));
  const {requests, limits} = resourcesOf(resources);
  const places = {
    ...manager.row,
    replicas: replicasOf(manager),
    affinity: affinityOf(manager, context),
    env: env.length ? env : undefined,
    resources: {requests, limits: factsNamed(manager.component)?.limitsCpu ? {...limits, cpu: null} : limits}
  };
  return toYaml(...objectsOf(context.tables, "manager", places));
}

/** Kustomize takes the object from the target; the name in the patch is not looked at. */
export function deletion(kind: string, name?: string) {
  return {target: {kind, name}, patch: toYaml({$patch: "delete", apiVersion: "v1", kind, metadata: {name: "any"}})};
}

export function patchFiles(managers: readonly TunedManager[], context: ConfigContext): ConfigFile[] {
  const folders = [...new Set(managers.map(folderOf))];
  const beside = helpers(managers, context);
  return [
    ...managers.flatMap((manager) => patchesOf(manager, context)),
    ...folders.map((folder) => folderKustomization(folder, managers, context)),
    ...(beside.length ? [besideKustomization(beside, managers)] : [])
  ];
}

export function allManagers(managers: readonly TunedManager[], context: ConfigContext): ConfigFile {
  const folders = [...managers.map(folderOf), ...helpers(managers, context).map(() => BESIDE)];
  const about = "Installs all controllers. Run fetch-components.sh first, then kubectl apply -k controllers.";
  return kustomization("controllers", {resources: [...new Set(folders)]}, about);
}

function patchesOf(manager: TunedManager, context: ConfigContext): ConfigFile[] {
  const {settings, environment, resources, row, component} = manager;
  const path = `controllers/${folderOf(manager)}/${component}`;
  const changed = changedOf(settings);
  const ofArguments = configFile({
    path: `${path}-arguments.yaml`,
    text: toYaml(argumentOperations(manager, changed)),
    about: `Adds flags to ${row.deployment}. This is a JSON patch, because a merge patch would replace the existing arguments.`,
    values: settings
  });
  const ofResources = configFile({
    path: `${path}-resources.yaml`,
    text: mergeOf(manager, resources, context),
    about: `Sets requests, limits and pod placement for ${row.deployment}. The upstream manifest runs a single replica.`,
    values: [...(changed.length ? [] : settings), ...environment, ...resources]
  });
  return changed.length ? [ofArguments, ofResources] : [ofResources];
}

function folderKustomization(folder: string, all: readonly TunedManager[], context: ConfigContext): ConfigFile {
  const managers = all.filter((manager) => folderOf(manager) === folder);
  const tuned = managers.flatMap((manager) =>
    patchesOf(manager, context).map(({path}) => ({path: fileOf(path), target: targetOf(manager)}))
  );
  const secret = signsIn(managers, context) && managerCredentials(context)?.secret.name;
  const resources = managers.map((manager) => fileOf(manifestsOf({manager, name: ""})));
  const patches = [...tuned, ...(secret ? [deletion("Secret", secret)] : [])];
  const about = `Patches ${formatList(managers.map(({row}) => row.deployment))} in the manifests that fetch-components.sh downloads to this directory.`;
  return kustomization(`controllers/${folder}`, {resources, patches}, about);
}

/** Kustomize takes no object twice, and a namespace that managers lie in comes with them. */
function besideKustomization(beside: readonly Installed[], managers: readonly TunedManager[]): ConfigFile {
  const theirs = beside.filter(({namespace}) => managers.some(({row}) => row.namespace === namespace));
  const patches = theirs.map(({namespace}) => deletion("Namespace", namespace));
  const resources = beside.map((one) => fileOf(manifestsOf(one)));
  const about =
    "Additional providers that the clusters require. The script fetch-components.sh downloads them to this directory.";
  return kustomization(`controllers/${BESIDE}`, {resources, patches: patches.length ? patches : undefined}, about);
}

/**
 * Shards of the managers that can be sharded: each instance in a namespace of its own, where its lease lies, and
 * watching the one namespace of its clusters. The instance as shipped keeps definitions and webhooks; it must see all
 * namespaces for them, and reconciles nothing.
 */
export function shardFiles(managers: readonly TunedManager[], context: ConfigContext): ConfigFile[] {
  const shardable = managers.filter(({row}) => row.shardable);
  const numbers = shardNumbers(context);
  const namespaces = numbers.flatMap((shard) => [{name: shardNamespace(shard)}, {name: managerNamespace(shard)}]);
  return [
    manifestFile("shards/namespaces.yaml", context, {places: {namespaces}}),
    webhookOwner(shardable, context),
    ...numbers.flatMap((shard) => [
      shardKustomization(shard, shardable, context),
      manifestFile("shards/issuer-names.yaml", context, {path: `shards/shard-${shard}/issuer-names.yaml`})
    ])
  ];
}

/** Kinds that exist once in a management cluster, or that the shard's own namespace stands in for. */
const ONCE = [
  "Namespace",
  "CustomResourceDefinition",
  "ValidatingWebhookConfiguration",
  "MutatingWebhookConfiguration"
];

function shardKustomization(shard: number, managers: readonly TunedManager[], context: ConfigContext): ConfigFile {
  const settings = managers.map((manager) => shardSettings(shard, manager, context));
  const singletons = managers.flatMap(({row}) => row.singletons.map((one) => one.split("/")));
  const places = {
    shard,
    watched: shardNamespace(shard),
    namespace: managerNamespace(shard),
    nameSuffix: nameSuffix(shard),
    patches: [
      ...[...ONCE.map((kind) => [kind]), ...singletons].map(([kind = "", name]) => deletion(kind, name)),
      ...managers.map((manager, index) => argumentsPatch(manager, settings[index] ?? []))
    ]
  };
  const path = `shards/shard-${shard}/kustomization.yaml`;
  return manifestFile("shards/kustomization.yaml", context, {path, places, values: settings.flat()});
}

function shardSettings(shard: number, {component, version, row}: TunedManager, context: ConfigContext): ConfigValue[] {
  const flags = {
    "--namespace": [shardNamespace(shard), "Restricts the shard's caches and watches to a single namespace"],
    "--skip-crd-migration-phases": [
      "StorageVersionMigration,CleanupManagedFields",
      "The webhook instance owns the CRDs and migrates stored objects"
    ]
  };
  return Object.entries(flags)
    .filter(([name]) => name === "--namespace" || isKnown(context.tables, component, name, version))
    .map(([name, [value = "", why = ""]]) => setting(context, {component, name, value, why, source: row.source}));
}

const argumentsPatch = (manager: TunedManager, values: readonly ConfigValue[]) => ({
  target: targetOf(manager),
  patch: toYaml(argumentOperations(manager, values))
});

/** A watch filter that no object bears, or a namespace that holds nothing: the webhook owner reconciles nothing. */
const NO_OBJECT = "webhooks-only";

function webhookOwner(managers: readonly TunedManager[], context: ConfigContext): ConfigFile {
  const owners = managers.map((manager) => ({
    manager,
    filter: idle(manager, context),
    resources: ownerResources(manager, context)
  }));
  const patches = owners.flatMap(({manager, filter, resources}) => [
    argumentsPatch(manager, [filter]),
    {target: targetOf(manager), patch: mergeOf(manager, resources, context)}
  ]);
  const about =
    "The upstream controller instance, which owns all CRDs and serves the webhooks. It caches the objects of every shard.";
  const values = [...owners.map(({filter}) => filter), ...owners.flatMap(({resources}) => resources)];
  return kustomization("shards/webhook-owner", {resources: ["../../controllers/cluster-api"], patches}, about, values);
}

/** The flag by which a manager reconciles nothing. BMO has no watch filter, but its webhooks read no other objects. */
function idle({component, version, row}: TunedManager, context: ConfigContext): ConfigValue {
  const hasFilter = isKnown(context.tables, component, "--watch-filter", version);
  const why = hasFilter
    ? "No object matches this filter, so the instance only serves webhooks. Using --namespace would hide other namespaces from the webhooks"
    : "This namespace is empty, so the instance only serves webhooks. The webhooks read only the object in each request";
  const name = hasFilter ? "--watch-filter" : "--namespace";
  return setting(context, {component, name, value: NO_OBJECT, why, source: row.source});
}

/** CPU of a shard, but the memory of all: it works little and caches everything. */
function ownerResources(manager: TunedManager, context: ConfigContext): ConfigValue[] {
  const whole = resourceSettings(manager, context, 1);
  return [
    ...manager.resources.filter(({name}) => name.endsWith(".cpu")),
    ...whole.filter(({name}) => name.endsWith(".memory"))
  ];
}
