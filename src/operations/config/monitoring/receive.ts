// Generates Thanos Receive for the management clusters whose centralized metrics exceed one Prometheus pair.

import {range} from "d3-array";
import {getModelParameterRow} from "../../../lib/inputs/catalog/lookup.js";
import type {ConfigFile} from "../config-file.js";
import {joinYamlFiles} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {buildPoolPlacement} from "../node-pools.js";
import {renderManifestFile, renderManifestText} from "../template-renderer.js";
import {listIngesterGroups} from "./ingester-groups.js";
import type {MetricsSite, PodSize} from "./ingestion.js";
import {listMetricsSites, USABLE_NODE_MEMORY} from "./ingestion.js";
import type {ThanosWorkload} from "./thanos-workload.js";
import {
  computeQueryLimits,
  formatCores,
  formatGiB,
  generateDataSource,
  getThanosImageTag,
  OBJECT_STORE_MOUNT,
  renderQuerierFlags,
  renderThanosFlags,
  renderThanosWorkload
} from "./thanos-workload.js";
import {routesWithinZone} from "./zones.js";

export const RECEIVE_FILE_NAME = "thanos-receive.yaml";

type Pods = NonNullable<MetricsSite["receive"]>;

/** The most memory that one pod may use. */
const MAX_POD_GIB = 64;

/** Generates one manifest for each management cluster that runs Thanos Receive. */
export function generateReceiveFiles(context: ConfigGenerationInputs): ConfigFile[] {
  return listMetricsSites(context).flatMap((site) => {
    const {receive: pods} = site;
    if (!pods) return [];
    const about = `Thanos Receive for the workload clusters of ${site.id}, with a querier and a ruler for their recent samples. metrics.sh applies this file with apply-thanos.sh, which can also resize the volumes.`;
    return joinYamlFiles(`${site.path}/${RECEIVE_FILE_NAME}`, about, [
      ...describeWorkloads(site, pods, context).map((workload) => renderThanosWorkload(workload, context)),
      generateDataSource("thanos-site-query", `Workload clusters of ${site.id}`, context),
      generateWorkloadAlerts(site, context)
    ]);
  });
}

function describeWorkloads(site: MetricsSite, pods: Pods, context: ConfigGenerationInputs): ThanosWorkload[] {
  const {plan, catalog} = context;
  const maxGiB = Math.min(MAX_POD_GIB, site.pool ? USABLE_NODE_MEMORY * site.pool.memoryGiB.plan : Infinity);
  const place = ({replicas, cores, memoryGiB: {likely, high}}: PodSize) => ({
    replicas,
    size: {cores, memoryGiB: likely, limitGiB: Math.max(likely, Math.min(high, maxGiB))},
    pool: site.pool?.role
  });
  const querierGiB = pods["site-query"].memoryGiB.likely;
  const params = {
    id: site.id,
    ...computeQueryLimits(querierGiB, context),
    copies: getModelParameterRow(catalog, "prometheus-replicas").value,
    outageHours: getModelParameterRow(context.catalog, "metrics-outage-hours").value,
    retentionDays: Math.ceil(plan.scenario.prometheusRetentionDays)
  };

  const groups = listIngesterGroups(site, context);
  const ingesters = listHashringEndpoints(pods.ingester.replicas, groups);
  const stores = ["dns+thanos-ingester.monitoring.svc:10901", "dns+prometheus-operated.monitoring.svc:10901"] as const;
  const endpoints = renderManifestText("thanos/endpoint-list.yaml", context, {
    local: stores.map((address) => ({address})),
    remote: []
  });
  return [
    {
      name: "thanos-ingester",
      command: "receive",
      about: "Stores recent samples, and uploads them to object storage.",
      ...place(pods.ingester),
      groups,
      diskGB: Math.max(10, pods.ingester.diskGB),
      flags: renderThanosFlags("receive", context, {...params, isIngester: true, isRouter: false}),
      mounts: [OBJECT_STORE_MOUNT]
    },
    {
      name: "thanos-router",
      command: "receive",
      about: "Writes each series to its ingesters.",
      ...place(pods.router),
      prefersOwnZone: routesWithinZone(plan.scenario),
      flags: renderThanosFlags("receive", context, {...params, isIngester: false, isRouter: true}),
      config: {
        folder: "hashring",
        name: "thanos-hashring",
        data: {"hashrings.json": `${JSON.stringify([{endpoints: ingesters}], null, 2)}\n`}
      }
    },
    {
      name: "thanos-site-query",
      command: "query",
      about: "Reads the ingesters and the Prometheus sidecars.",
      ...place(pods["site-query"]),
      flags: renderQuerierFlags(querierGiB, true, stores[0], context),
      mounts: [["server-tls", "secret", "thanos-sidecar-tls"]],
      config: {folder: "endpoints", name: "thanos-site-endpoints", data: {"endpoints.yaml": endpoints}}
    }
  ];
}

/** Lists the ingesters as the routers address them. Routers put the copies of a series in different groups. */
function listHashringEndpoints(replicas: number, groups: ThanosWorkload["groups"]): (string | object)[] {
  const listAddresses = (statefulSet: string, pods: number) =>
    range(pods).map((pod) => `${statefulSet}-${pod}.thanos-ingester.monitoring.svc:10901`);
  if (!groups) return listAddresses("thanos-ingester", replicas);
  return groups.flatMap(({name: az, replicas: pods}) =>
    listAddresses(`thanos-ingester-${az}`, pods).map((address) => ({address, az}))
  );
}

/** Generates the alerts on workload cluster metrics and, with Thanos Receive, the ruler that evaluates them. */
export function generateWorkloadAlerts(site: MetricsSite, context: ConfigGenerationInputs): ConfigFile {
  const ruler = site.receive?.ruler;
  const placement = site.pool && buildPoolPlacement(site.pool.role);
  const params = {
    id: site.id,
    outageHours: getModelParameterRow(context.catalog, "metrics-outage-hours").value,
    ruler,
    tag: getThanosImageTag(context),
    replicas: ruler?.replicas,
    cpu: ruler && formatCores(ruler.cores),
    memory: ruler && formatGiB(ruler.memoryGiB.likely),
    tolerations: placement?.tolerations,
    nodeAffinity: placement?.affinity ?? {}
  };
  return renderManifestFile("monitoring/workload-alerts.yaml", context, {params});
}
