// Generates the Thanos components, their flags and the object store Secret for centralized metrics.

import {range} from "d3-array";
import {factsOf} from "../../../catalog/vocabulary.js";
import {usesThanos} from "../../../sizing/fleet/size-fleet.js";
import {type ConfigFile, type ConfigValue, joinedFile} from "../config-file.js";
import {type FleetContext, type Site, sitesOf} from "../context.js";
import {argumentOf, changedOf, componentVersion, isKnown, NEWEST_THANOS} from "../flags.js";
import {sidecarsVariable} from "../user-values/address-names.js";
import {clusterApi} from "../versions.js";
import {manifestFile, manifestText, scriptFile, settingsOf, toYaml} from "../yaml.js";
import {prometheusPods} from "./prometheus.js";

/** Generates one manifest for the fleet-wide Thanos components, plus the setup script and the object store Secret. */
export function thanosFiles(context: FleetContext): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  const about =
    "Thanos Query, Store Gateway and Compactor for the whole fleet. Set the sidecar addresses with THANOS_SIDECARS_* in values.sh. Apply this file only to the management cluster that hosts the centralized metrics: kubectl apply --server-side -f thanos.yaml.";
  return [
    joinedFile("thanos.yaml", about, generateFleetComponents(context)),
    scriptFile("metrics.sh", context, {places: {api: clusterApi(context).version}}),
    objectStoreSecret(context)
  ];
}

/** Generates the Thanos manifests for the GitOps tree, with each component in a separate file. */
export function thanosTree(context: FleetContext): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  return [
    ...sitesOf(context.plan).map((site) => sidecarFile(site, context)),
    manifestFile("object-store/kustomization.yaml", context),
    scriptFile("thanos/start-sidecar.sh", context, {values: thanosSettings("thanos-sidecar", context)}),
    ...generateFleetComponents(context),
    manifestFile("thanos/kustomization.yaml", context)
  ];
}

export function sidecarFile({id, path}: Site, context: FleetContext): ConfigFile {
  const params = {id, pods: prometheusPods(context).map((pod) => ({pod}))};
  return manifestFile("monitoring/thanos-sidecar.yaml", context, {path: `${path}/thanos-sidecar.yaml`, places: params});
}

function generateFleetComponents(context: FleetContext): ConfigFile[] {
  const sidecars = sitesOf(context.plan).flatMap(({id}) => {
    const placeholders = prometheusPods(context).map((pod) => `thanos-sidecar-${pod}.${id}.example.com:10901`);
    const addresses = context.addresses?.get(sidecarsVariable(id)) ?? placeholders;
    return addresses.map((address) => ({id, address}));
  });
  const endpoints = manifestText("thanos/endpoint-list.yaml", context, {sidecars, store: storeAddress(context)});
  return [
    manifestFile("thanos/endpoints.yaml", context, {places: {endpoints}}),
    manifestFile("thanos/certificate.yaml", context),
    ...thanosComponents.map((component) => generateComponent(component, context))
  ];
}

const objectStores = ["aws", "gcp", "azure"] as const;

/** Returns whether the object store needs no access keys, so that its Secret is safe to commit to Git. */
export const hasNoKeys = ({plan}: Pick<FleetContext, "plan">): boolean =>
  factsOf(plan.scenario.provider).objectStore !== undefined;

/** Generates the object store Secret. Every management cluster needs it, because each Prometheus uploads its blocks. */
function objectStoreSecret(context: FleetContext): ConfigFile {
  const {plan} = context;
  const stores = objectStores.map((store) => [store, store === factsOf(plan.scenario.provider).objectStore]);
  const terabytes = Number(plan.demand.fleet.objectStorageTB.likely.toPrecision(3));
  return manifestFile("object-store/secret.yaml", context, {
    places: {terabytes, own: !hasNoKeys(context), keyless: hasNoKeys(context), ...Object.fromEntries(stores)}
  });
}

const thanosComponents = [
  {name: "query", role: "thanos-query"},
  {name: "store", role: "thanos-store"},
  {name: "compact", role: "thanos-compactor"}
] as const;

const countStoreGateways = ({plan}: FleetContext) =>
  plan.bill.find(({role}) => role === "thanos-store")?.instances ?? 1;

/**
 * Returns each Store Gateway's sharding rules, keyed by a file name that matches its pod. Each gateway also serves the
 * next one's shard, so every block has two replicas. Returns `undefined` for up to two gateways, which each serve all
 * blocks. Source: Thanos, sharding.md.
 */
function buildStoreSharding(context: FleetContext): Readonly<Record<string, string>> | undefined {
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

/**
 * Returns the Store Gateway address for Thanos Query. Identical gateways share a Service; sharded ones are found by
 * DNS.
 */
const storeAddress = (context: FleetContext) =>
  `${buildStoreSharding(context) ? "dns+thanos-stores" : "thanos-store"}.monitoring.svc:10901`;

function generateComponent({name, role}: (typeof thanosComponents)[number], context: FleetContext): ConfigFile {
  const {plan, tables, versions} = context;
  const version = versions.thanos ?? NEWEST_THANOS;
  const values = thanosSettings(`thanos-${name}`, context);
  const line = plan.bill.find((candidate) => candidate.role === role);
  return manifestFile(`thanos/${name}.yaml`, context, {
    places: {
      version,
      tag: tables.configVersions.find(({id}) => id === `thanos-${version}`)?.patch ?? `${version}.0`,
      unpriced: !line,
      replicas: line?.instances ?? 1,
      shares: buildStoreSharding(context),
      flags: changedOf(values).map(formatFlag),
      cpu: line && String(line.vcpu.plan),
      memory: line && `${line.memoryGiB.plan}Gi`,
      disk: name === "compact" ? Math.ceil(plan.demand.fleet.compactorDiskGB.likely) : (line?.storageGB.plan ?? 100)
    },
    values
  });
}

/** Formats a flag, and omits the value of an enabled Boolean flag. */
const formatFlag = (value: ConfigValue) => (value.value === true ? value.name : argumentOf(value));

/** Thanos downsamples to 5 minutes after 40 hours, and to 1 hour after 10 days. Source: Thanos, compactor. */
const DAYS_TO_HOURLY = 10;

/**
 * Returns the flags of a Thanos component. Query reads sidecar addresses from a file if its version supports that, and
 * otherwise from flags.
 */
export function thanosSettings(
  component: `thanos-${"sidecar" | "query" | "store" | "compact"}`,
  context: FleetContext
): ConfigValue[] {
  const {objectRetentionDays, resolutions} = context.plan.scenario;
  const version = componentVersion("thanos-query", context.versions) ?? "";
  const byFile = isKnown(context.tables, "thanos-query", "--endpoint.sd-config-file", version);
  const days = Math.ceil(objectRetentionDays);
  return settingsOf(component, context, {
    byFile,
    byFlag: !byFile,
    store: storeAddress(context),
    stores: countStoreGateways(context),
    cores: Math.floor(context.plan.bill.find(({role}) => role === "thanos-compactor")?.vcpu.plan ?? 1),
    shares: buildStoreSharding(context),
    days,
    resolutions,
    coarser: resolutions > 1,
    rawOnly: resolutions === 1,
    two: resolutions === 2,
    hourly: DAYS_TO_HOURLY,
    short: days < DAYS_TO_HOURLY
  });
}
