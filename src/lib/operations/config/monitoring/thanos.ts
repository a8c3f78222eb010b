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

/** What the fleet has once, as one file, and what each management cluster needs for it. */
export function thanosFiles(context: FleetContext): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  const about =
    "Thanos Query, Store Gateway and Compactor for the whole fleet. Set the sidecar addresses with THANOS_SIDECARS_* in values.sh. Apply this file only to the management cluster that hosts the centralized metrics: kubectl apply --server-side -f thanos.yaml.";
  return [
    joinedFile("thanos.yaml", about, fleetParts(context)),
    scriptFile("metrics.sh", context, {places: {api: clusterApi(context).version}}),
    objectStoreSecret(context)
  ];
}

/** The same for a tree of kustomizations, each part in a file of its own. */
export function thanosTree(context: FleetContext): ConfigFile[] {
  if (!usesThanos(context.plan)) return [];
  return [
    ...sitesOf(context.plan).map((site) => sidecarFile(site, context)),
    manifestFile("object-store/kustomization.yaml", context),
    scriptFile("thanos/start-sidecar.sh", context, {values: thanosSettings("thanos-sidecar", context)}),
    ...fleetParts(context),
    manifestFile("thanos/kustomization.yaml", context)
  ];
}

export function sidecarFile({id, path}: Site, context: FleetContext): ConfigFile {
  const places = {id, pods: prometheusPods(context).map((pod) => ({pod}))};
  return manifestFile("monitoring/thanos-sidecar.yaml", context, {path: `${path}/thanos-sidecar.yaml`, places});
}

function fleetParts(context: FleetContext): ConfigFile[] {
  const sidecars = sitesOf(context.plan).flatMap(({id}) => {
    const placeholders = prometheusPods(context).map((pod) => `thanos-sidecar-${pod}.${id}.example.com:10901`);
    const addresses = context.addresses?.get(sidecarsVariable(id)) ?? placeholders;
    return addresses.map((address) => ({id, address}));
  });
  const endpoints = manifestText("thanos/endpoint-list.yaml", context, {sidecars, store: storeAddress(context)});
  return [
    manifestFile("thanos/endpoints.yaml", context, {places: {endpoints}}),
    manifestFile("thanos/certificate.yaml", context),
    ...thanosParts.map((part) => thanosPart(part, context))
  ];
}

const objectStores = ["aws", "gcp", "azure"] as const;

/** Whether the Secret of the object store holds no keys and may lie in the repository. */
export const hasNoKeys = ({plan}: Pick<FleetContext, "plan">) =>
  factsOf(plan.scenario.provider).objectStore !== undefined;

/** A folder that every management cluster gets, as each Prometheus takes its blocks there. */
function objectStoreSecret(context: FleetContext): ConfigFile {
  const {plan} = context;
  const stores = objectStores.map((store) => [store, store === factsOf(plan.scenario.provider).objectStore]);
  const terabytes = Number(plan.demand.fleet.objectStorageTB.likely.toPrecision(3));
  return manifestFile("object-store/secret.yaml", context, {
    places: {terabytes, own: !hasNoKeys(context), keyless: hasNoKeys(context), ...Object.fromEntries(stores)}
  });
}

const thanosParts = [
  {name: "query", role: "thanos-query"},
  {name: "store", role: "thanos-store"},
  {name: "compact", role: "thanos-compactor"}
] as const;

const storesOf = ({plan}: FleetContext) => plan.bill.find(({role}) => role === "thanos-store")?.instances ?? 1;

/**
 * Which blocks each of several stores holds, by the name of its pod: with those of its neighbour, so that each block lies
 * in two of them. Two hold all there is. Source: Thanos, sharding.md.
 */
function sharesOf(context: FleetContext): Readonly<Record<string, string>> | undefined {
  const stores = storesOf(context);
  if (stores <= 2) return undefined;
  const part = {action: "hashmod", source_labels: ["__block_id"], modulus: stores, target_label: "part"};
  const held = (store: number) => ({
    action: "keep",
    source_labels: ["part"],
    regex: `${store}|${(store + 1) % stores}`
  });
  return Object.fromEntries(
    range(stores).map((store) => [`thanos-store-${store}-of-${stores}.yaml`, toYaml([part, held(store)])])
  );
}

/** Stores that hold the same are one to a query; others it asks one by one. */
const storeAddress = (context: FleetContext) =>
  `${sharesOf(context) ? "dns+thanos-stores" : "thanos-store"}.monitoring.svc:10901`;

function thanosPart({name, role}: (typeof thanosParts)[number], context: FleetContext): ConfigFile {
  const {plan, tables, versions} = context;
  const version = versions.thanos ?? NEWEST_THANOS;
  const values = thanosSettings(`thanos-${name}`, context);
  const line = plan.bill.find((one) => one.role === role);
  return manifestFile(`thanos/${name}.yaml`, context, {
    places: {
      version,
      tag: tables.configVersions.find(({id}) => id === `thanos-${version}`)?.patch ?? `${version}.0`,
      unpriced: !line,
      replicas: line?.instances ?? 1,
      shares: sharesOf(context),
      flags: changedOf(values).map(flagOf),
      cpu: line && String(line.vcpu.plan),
      memory: line && `${line.memoryGiB.plan}Gi`,
      disk: name === "compact" ? Math.ceil(plan.demand.fleet.compactorDiskGB.likely) : (line?.storageGB.plan ?? 100)
    },
    values
  });
}

/** A switch stands without value. */
const flagOf = (value: ConfigValue) => (value.value === true ? value.name : argumentOf(value));

/** Downsampling begins after 40 hours and, to an hour, after ten days. Source: Thanos, compactor. */
const DAYS_TO_HOURLY = 10;

/** Sidecars lie in other clusters, and their addresses in a file; older versions take them as flags only. */
export function thanosSettings(
  component: `thanos-${"sidecar" | "query" | "store" | "compact"}`,
  context: FleetContext
) {
  const {objectRetentionDays, resolutions} = context.plan.scenario;
  const version = componentVersion("thanos-query", context.versions) ?? "";
  const byFile = isKnown(context.tables, "thanos-query", "--endpoint.sd-config-file", version);
  const days = Math.ceil(objectRetentionDays);
  return settingsOf(component, context, {
    byFile,
    byFlag: !byFile,
    store: storeAddress(context),
    stores: storesOf(context),
    cores: Math.floor(context.plan.bill.find(({role}) => role === "thanos-compactor")?.vcpu.plan ?? 1),
    shares: sharesOf(context),
    days,
    resolutions,
    coarser: resolutions > 1,
    rawOnly: resolutions === 1,
    two: resolutions === 2,
    hourly: DAYS_TO_HOURLY,
    short: days < DAYS_TO_HOURLY
  });
}
