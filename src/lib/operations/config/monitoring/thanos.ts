// Generates the Thanos components, their flags and the object store Secret for centralized metrics.

import {range} from "d3-array";
import {evaluateAsNumbers} from "../../../common/engine/value.js";
import {getModelParameterRow} from "../../../inputs/catalog/lookup.js";
import {getProviderMetadata} from "../../../inputs/catalog/vocabulary.js";
import {getRetentionDaysByResolution} from "../../../inputs/tiers/thanos-blocks.js";
import {createSizingContext} from "../../../model/base/context.js";
import {usesThanos} from "../../../model/fleet/size-fleet.js";
import {type ConfigFile, type ConfigSettingWithRationale, joinYamlFiles} from "../config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  listManagementClusterLocations,
  type ManagementClusterLocation
} from "../context.js";
import {
  formatFlagArgument,
  getComponentVersion,
  isFlagSupportedInVersion,
  LATEST_THANOS_VERSION,
  omitDefaultSettings
} from "../flags.js";
import {
  renderComponentFlagSettings,
  renderManifestFile,
  renderManifestText,
  renderScriptFile,
  toYaml
} from "../template-renderer.js";
import {formatThanosSidecarsVariableName} from "../user-values/address-names.js";
import {resolveCapiObjectApiVersion} from "../versions.js";
import {listPrometheusPodNameSuffixes} from "./prometheus.js";

/** Generates one manifest for the fleet-wide Thanos components, plus the setup script and the object store Secret. */
export function generateThanosFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  const about =
    "Thanos Query, Store Gateway and Compactor for the whole fleet. Set the sidecar addresses with THANOS_SIDECARS_* in values.sh. Apply this file only to the management cluster that hosts the centralized metrics: kubectl apply --server-side -f thanos.yaml.";
  return [
    joinYamlFiles("thanos.yaml", about, generateFleetComponents(context)),
    renderScriptFile("metrics.sh", context, {params: {api: resolveCapiObjectApiVersion(context).version}}),
    objectStoreSecret(context),
    ...generateBucketAccessScript(context)
  ];
}

/** Generates the Thanos monitor and alerts. Every management cluster needs them, because each one runs sidecars. */
export function generateThanosMonitorAndAlerts(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  return ["monitor", "alerts"].map((name) => renderManifestFile(`monitoring/thanos-${name}.yaml`, context));
}

function generateBucketAccessScript(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (!usesKeylessObjectStoreAuth(context)) return [];
  return [renderScriptFile("object-store/grant-access.sh", context, {params: getObjectStoreConditions(context)})];
}

function getObjectStoreConditions({plan}: ConfigAndAlertGenerationInputs): Record<string, boolean> {
  const {objectStore} = getProviderMetadata(plan.scenario.provider);
  return Object.fromEntries(objectStores.map((store) => [store, store === objectStore]));
}

/** Generates the Thanos manifests for the GitOps tree, with each component in a separate file. */
export function generateThanosKustomizeTree(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  return [
    ...listManagementClusterLocations(context.plan).map((site) => generateThanosSidecarServices(site, context)),
    renderManifestFile("object-store/kustomization.yaml", context),
    renderScriptFile("thanos/start-sidecar.sh", context, {values: computeThanosFlags("thanos-sidecar", context)}),
    ...generateFleetComponents(context),
    renderManifestFile("thanos/kustomization.yaml", context)
  ];
}

export function generateThanosSidecarServices(
  {id, path}: ManagementClusterLocation,
  context: ConfigAndAlertGenerationInputs
): ConfigFile {
  const params = {id, pods: listPrometheusPodNameSuffixes(context).map((pod) => ({pod}))};
  return renderManifestFile("monitoring/thanos-sidecar.yaml", context, {
    path: `${path}/thanos-sidecar.yaml`,
    params
  });
}

function generateFleetComponents(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const sidecars = listManagementClusterLocations(context.plan).flatMap(({id}) => {
    const placeholders = listPrometheusPodNameSuffixes(context).map(
      (pod) => `thanos-sidecar-${pod}.${id}.example.com:10901`
    );
    const addresses = context.addresses?.get(formatThanosSidecarsVariableName(id)) ?? placeholders;
    return addresses.map((address) => ({id, address}));
  });
  const endpoints = renderManifestText("thanos/endpoint-list.yaml", context, {sidecars, store: storeAddress(context)});
  return [
    renderManifestFile("thanos/endpoints.yaml", context, {params: {endpoints}}),
    renderManifestFile("thanos/certificate.yaml", context),
    ...thanosComponents.map((component) => generateComponent(component, context))
  ];
}

const objectStores = ["aws", "gcp", "azure"] as const;

/** Returns whether the object store needs no access keys, so that its Secret is safe to commit to Git. */
export const usesKeylessObjectStoreAuth = ({plan}: Pick<ConfigAndAlertGenerationInputs, "plan">): boolean =>
  getProviderMetadata(plan.scenario.provider).objectStore !== undefined;

/** Generates the object store Secret. Every management cluster needs it, because each Prometheus uploads its blocks. */
function objectStoreSecret(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const {plan} = context;
  const terabytes = Number(plan.demand.fleet.objectStorageTB.likely.toPrecision(3));
  return renderManifestFile("object-store/secret.yaml", context, {
    params: {
      terabytes,
      own: !usesKeylessObjectStoreAuth(context),
      keyless: usesKeylessObjectStoreAuth(context),
      ...getObjectStoreConditions(context)
    }
  });
}

const thanosComponents = [
  {name: "query", role: "thanos-query"},
  {name: "store", role: "thanos-store"},
  {name: "compact", role: "thanos-compactor"}
] as const;

const countStoreGateways = ({plan}: ConfigAndAlertGenerationInputs) =>
  plan.bill.find(({role}) => role === "thanos-store")?.instances ?? 1;

/**
 * Returns the sharding rules of each Thanos Store Gateway, keyed by a file name that matches its pod. Each gateway
 * serves its own shard and the next gateway's, so every block has two replicas.
 *
 * Returns `undefined` for one or two gateways, because each then serves all blocks. Source: Thanos, sharding.md.
 */
function buildStoreSharding(context: ConfigAndAlertGenerationInputs): Readonly<Record<string, string>> | undefined {
  const stores = countStoreGateways(context);
  if (stores <= 2) return undefined;
  const hashRule = {action: "hashmod", source_labels: ["__block_id"], modulus: stores, target_label: "part"};
  const keepRule = (store: number) => ({
    action: "keep",
    source_labels: ["part"],
    regex: `${store}|${(store + 1) % stores}`
  });
  return Object.fromEntries(
    range(stores).map((store) => [`thanos-store-${store}-of-${stores}.yaml`, toYaml([hashRule, keepRule(store)])])
  );
}

const countCompactors = ({plan}: ConfigAndAlertGenerationInputs) =>
  plan.bill.find(({role}) => role === "thanos-compactor")?.instances ?? 1;

/**
 * Returns the sharding rules of each compactor, keyed by a file name that matches its pod, or `undefined` if there is
 * only one. Hashing the external labels assigns all blocks of a Prometheus pod to exactly one compactor.
 */
function buildCompactorSharding(context: ConfigAndAlertGenerationInputs): Readonly<Record<string, string>> | undefined {
  const modulus = countCompactors(context);
  if (modulus === 1) return undefined;
  const labels = ["management_cluster", "prometheus_replica"];
  const hashRule = {action: "hashmod", source_labels: labels, modulus, target_label: "shard"};
  return Object.fromEntries(
    range(modulus).map((shard) => [
      `thanos-compact-${shard}-of-${modulus}.yaml`,
      toYaml([hashRule, {action: "keep", source_labels: ["shard"], regex: String(shard)}])
    ])
  );
}

/**
 * Returns the Store Gateway address for Thanos Query. Identical gateways share a Service; sharded ones are found by
 * DNS.
 */
const storeAddress = (context: ConfigAndAlertGenerationInputs) =>
  `${buildStoreSharding(context) ? "dns+thanos-stores" : "thanos-store"}.monitoring.svc:10901`;

function generateComponent(
  {name, role}: (typeof thanosComponents)[number],
  context: ConfigAndAlertGenerationInputs
): ConfigFile {
  const {plan, tables, versions} = context;
  const version = versions.thanos ?? LATEST_THANOS_VERSION;
  const values = computeThanosFlags(`thanos-${name}`, context);
  const line = plan.bill.find((candidate) => candidate.role === role);
  const podShare = getModelParameterRow(context.catalog, "thanos-pod-share").value / 100;
  const bootDiskGB = line?.basis === "demand" ? getModelParameterRow(context.catalog, "node-system-storage").value : 0;
  const unplannedDiskGB = name === "compact" ? Math.ceil(plan.demand.fleet.compactorDiskGB.high) : 100;
  return renderManifestFile(`thanos/${name}.yaml`, context, {
    params: {
      version,
      tag: tables.configVersions.find(({id}) => id === `thanos-${version}`)?.patch ?? `${version}.0`,
      unpriced: !line,
      replicas: line?.instances ?? 1,
      shares: buildStoreSharding(context),
      flags: omitDefaultSettings(values).map(formatFlag),
      shards: buildCompactorSharding(context),
      cpu: line && `${Math.floor(line.vcpu.plan * podShare * 1_000)}m`,
      memory: line && `${Math.floor(line.memoryGiB.plan * podShare * 1_024)}Mi`,
      disk: line ? line.storageGB.plan - bootDiskGB : unplannedDiskGB
    },
    values
  });
}

/** Formats a flag, and omits the value of an enabled Boolean flag. */
const formatFlag = (value: ConfigSettingWithRationale) =>
  value.value === true ? value.name : formatFlagArgument(value);

/** The default interval between a Thanos compactor's compaction passes, block cleanups and progress checks. */
const DEFAULT_POLL_MINUTES = 5;

/**
 * Returns the flags of a Thanos component. Thanos Query reads the sidecar addresses from a file if its version supports
 * that, and otherwise from flags.
 */
export function computeThanosFlags(
  component: `thanos-${"sidecar" | "query" | "store" | "compact"}`,
  context: ConfigAndAlertGenerationInputs
): ConfigSettingWithRationale[] {
  const {scenario} = context.plan;
  const {resolutions} = scenario;
  const version = getComponentVersion("thanos-query", context.versions) ?? "";
  const byFile = isFlagSupportedInVersion(context.tables, "thanos-query", "--endpoint.sd-config-file", version);
  const days = evaluateAsNumbers(() => getRetentionDaysByResolution(createSizingContext(scenario, context.catalog)));
  const compactors = countCompactors(context);
  return renderComponentFlagSettings(component, context, {
    byFile,
    byFlag: !byFile,
    store: storeAddress(context),
    stores: countStoreGateways(context),
    queries: scenario.concurrentQueries,
    concurrency: Math.ceil(getModelParameterRow(context.catalog, "compactor-concurrency").value),
    shares: buildStoreSharding(context),
    rawDays: Math.ceil(days.raw),
    fiveMinuteDays: Math.ceil(days.fiveMinute),
    hourlyDays: Math.ceil(days.hourly),
    compactors,
    hasShards: compactors > 1,
    pollMinutes: DEFAULT_POLL_MINUTES * compactors,
    coarser: resolutions > 1,
    rawOnly: resolutions === 1,
    two: resolutions === 2
  });
}
