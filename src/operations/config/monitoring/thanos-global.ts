// Generates the Thanos components that serve and compact one bucket: queriers, frontends, store gateways and compactors.

import {range} from "d3-array";
import type {ModelValue} from "../../../lib/common/engine/value.js";
import {evaluateAsNumbers, toNumberFromOneSample} from "../../../lib/common/engine/value.js";
import {getModelParameterRow} from "../../../lib/inputs/catalog/lookup.js";
import type {BomComponentRole} from "../../../lib/inputs/tiers/registry.js";
import {createSizingContext} from "../../../lib/model/base/context.js";
import {getPlatformWithEnabledComponents} from "../../../lib/model/demand/platform.js";
import {getRetentionDaysByResolution} from "../../../lib/model/demand/thanos-blocks.js";
import type {ConfigFile} from "../config-file.js";
import {joinYamlFiles} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {renderManifestFile, renderManifestText, toYaml} from "../template-renderer.js";
import {formatThanosSidecarsVariableName} from "../user-values/address-names.js";
import type {MetricsBucket} from "./ingestion.js";
import {formatRegionEndpointId, listRemoteEndpoints} from "./ingestion.js";
import type {ThanosWorkload} from "./thanos-workload.js";
import {
  computeStoreGatewayLimits,
  generateDataSource,
  OBJECT_STORE_MOUNT,
  renderQuerierFlags,
  renderThanosFlags,
  renderThanosWorkload
} from "./thanos-workload.js";

/** The default interval between a Thanos compactor's compaction passes, block cleanups and progress checks. */
const DEFAULT_POLL_MINUTES = 5;
const FRONTEND_CORES = 0.1;

/** Generates one file per component, in the order in which thanos/kustomization.yaml lists them. */
export function generateBucketComponents(bucket: MetricsBucket, context: ConfigGenerationInputs): ConfigFile[] {
  const store = placeOnPool("thanos-store", bucket, context);
  const shares = buildStoreSharding(store.replicas);
  // Identical gateways share a Service, and sharded ones are found by DNS.
  const storeAddress = `${shares ? "dns+thanos-stores" : "thanos-store"}.monitoring.svc:10901`;
  const [query, frontend] = describeQueriers(bucket, storeAddress, context);
  const render = (workload: ThanosWorkload) => renderThanosWorkload(workload, context);
  const join = (first: ConfigFile, ...others: ConfigFile[]) =>
    joinYamlFiles(first.path, first.about, [first, ...others]);

  const cacheShare = getModelParameterRow(context.catalog, "thanos-index-cache-share").value / 100;
  const gateway = render({
    name: "thanos-store",
    command: "store",
    about: `Thanos Store Gateway.${shares ? " Two replicas serve each block, so one replica can fail." : ""}`,
    ...store,
    diskGB: store.diskGB ?? 100,
    flags: renderThanosFlags("store", context, {
      ...computeStoreGatewayLimits(query.size?.memoryGiB, context),
      stores: store.replicas,
      shares,
      cacheMB: Math.max(250, Math.floor(cacheShare * (store.size?.memoryGiB ?? 0) * 1_024))
    }),
    mounts: [OBJECT_STORE_MOUNT],
    config: shares && {folder: "shares", name: "thanos-store-shares", data: shares}
  });
  const remoteAccess = {
    certificate: `thanos-sidecar.${formatRegionEndpointId(bucket)}`,
    name: "thanos-sidecar-region",
    target: "thanos-query"
  };
  return [
    generateEndpoints(bucket, storeAddress, context),
    renderManifestFile("thanos/certificate.yaml", context),
    join(
      render(query),
      ...(bucket.slug ? [renderManifestFile("thanos/remote-access.yaml", context, {params: remoteAccess})] : [])
    ),
    join(render(frontend), generateDataSource("thanos-query-frontend", "Thanos", context)),
    join(gateway, ...(shares ? [renderManifestFile("thanos/store-discovery.yaml", context)] : [])),
    render(describeCompactor(bucket, context))
  ];
}

/** Returns the replicas and pod size that a BOM line pays for. */
function placeOnPool(role: BomComponentRole, {region}: MetricsBucket, {plan, catalog}: ConfigGenerationInputs) {
  const {perNode} = getPlatformWithEnabledComponents(createSizingContext(plan.scenario, catalog));
  const line = plan.bill.find((candidate) => candidate.role === role && candidate.region === region);
  const podShare = getModelParameterRow(catalog, "thanos-pod-share").value / 100;
  const bootDiskGB = line?.basis === "demand" ? getModelParameterRow(catalog, "node-system-storage").value : 0;
  const fitOnNode = (size: number, overhead: ModelValue) =>
    Math.min(size * podShare, size - toNumberFromOneSample(overhead));
  return {
    pool: role,
    replicas: line?.instances ?? 1,
    size: line && {
      cores: fitOnNode(line.vcpu.plan, perNode.vcpu),
      memoryGiB: fitOnNode(line.memoryGiB.plan, perNode.memoryGiB)
    },
    diskGB: line && line.storageGB.plan - bootDiskGB
  };
}

function generateEndpoints(bucket: MetricsBucket, storeAddress: string, context: ConfigGenerationInputs): ConfigFile {
  const remote = listRemoteEndpoints(bucket, context).flatMap(({id, services}) => {
    const placeholders = services.map((service) => `thanos-sidecar-${service}.${id}.example.com:10901`);
    const addresses = context.addresses?.get(formatThanosSidecarsVariableName(id)) ?? placeholders;
    return addresses.map((address) => ({address, serverName: `thanos-sidecar.${id}`}));
  });
  const endpoints = renderManifestText("thanos/endpoint-list.yaml", context, {
    local: [{address: storeAddress}],
    remote
  });
  return renderManifestFile("thanos/endpoints.yaml", context, {params: {endpoints}});
}

/** Describes the queriers and their frontends, which share the Thanos Query nodes. */
function describeQueriers(
  bucket: MetricsBucket,
  storeAddress: string,
  context: ConfigGenerationInputs
): [ThanosWorkload, ThanosWorkload] {
  const {pool, replicas, size: total} = placeOnPool("thanos-query", bucket, context);
  const frontendMB = getModelParameterRow(context.catalog, "thanos-frontend-memory").value;
  const frontend = {cores: FRONTEND_CORES, memoryGiB: Math.floor((frontendMB * 1e6) / 2 ** 20) / 1_024};
  const size = total && {cores: total.cores - frontend.cores, memoryGiB: total.memoryGiB - frontend.memoryGiB};
  const isExposed = bucket.slug !== "";
  return [
    {
      name: "thanos-query",
      command: "query",
      about: "Thanos Query.",
      pool,
      replicas,
      size,
      flags: renderQuerierFlags(size?.memoryGiB, isExposed, storeAddress, context),
      mounts: [
        ["endpoints", "configMap", "thanos-endpoints"],
        ["tls", "secret", "thanos-query-tls"],
        ...(isExposed ? [["server-tls", "secret", "thanos-sidecar-region-tls"] as const] : [])
      ]
    },
    {
      name: "thanos-query-frontend",
      command: "query-frontend",
      about: "Thanos Query Frontend, which splits long queries by day and caches their results.",
      pool,
      replicas,
      size: frontend,
      flags: renderThanosFlags("query-frontend", context, {cacheMB: Math.ceil(frontendMB / 2)})
    }
  ];
}

function describeCompactor(bucket: MetricsBucket, context: ConfigGenerationInputs): ThanosWorkload {
  const {plan, catalog} = context;
  const {resolutions, centraliseMetrics} = plan.scenario;
  const placed = placeOnPool("thanos-compactor", bucket, context);
  const shards = buildCompactorSharding(placed.replicas);
  const days = evaluateAsNumbers(() => getRetentionDaysByResolution(createSizingContext(plan.scenario, catalog)));
  return {
    name: "thanos-compact",
    command: "compact",
    about: `Thanos Compactor.${shards ? " Each replica compacts its own streams. Change the count with apply-thanos.sh, because two compactors must never share a stream." : ""}`,
    ...placed,
    diskGB: placed.diskGB ?? plan.demand.fleet.compactorDiskGB.high,
    flags: renderThanosFlags("compact", context, {
      concurrency: Math.ceil(getModelParameterRow(catalog, "compactor-concurrency").value),
      rawDays: Math.ceil(days.raw),
      fiveMinuteDays: Math.ceil(days.fiveMinute),
      hourlyDays: Math.ceil(days.hourly),
      compactors: placed.replicas,
      hasShards: shards !== undefined,
      hasBacklogs: centraliseMetrics,
      pollMinutes: DEFAULT_POLL_MINUTES * placed.replicas,
      coarser: resolutions > 1,
      rawOnly: resolutions === 1,
      two: resolutions === 2
    }),
    mounts: [OBJECT_STORE_MOUNT],
    config: shards && {folder: "shards", name: "thanos-compact-shards", data: shards}
  };
}

/**
 * Returns the sharding rules of each Thanos Store Gateway, keyed by a file name that matches its pod. Each gateway
 * serves its own shard and the next gateway's, so every block has two replicas.
 *
 * Returns `undefined` for one or two gateways, because each then serves all blocks. Source: Thanos, sharding.md.
 */
function buildStoreSharding(stores: number): Readonly<Record<string, string>> | undefined {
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
 * Returns the sharding rules of each compactor, keyed by a file name that matches its pod, or `undefined` if there is
 * only one. Hashing the external labels assigns all blocks of a Prometheus pod or ingester to exactly one compactor.
 */
function buildCompactorSharding(modulus: number): Readonly<Record<string, string>> | undefined {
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
