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
import {listMetricsSites, MIN_CLAIM_GB, USABLE_NODE_MEMORY} from "./ingestion.js";
import {getPrometheusRuleOwner, locateAlertmanager} from "./rule-routing.js";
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

const MIXIN_QUERIER = "thanos-mixin-query";
/** Twice the most cores of a pod, because a query also waits for the ingesters. */
const MIXIN_QUERIES_PER_POD = 4;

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
  const mixinQuerier = pods["mixin-query"];
  // The queriers do not enforce their limits, so those of the ingesters must admit the queries of both.
  const limits = computeQueryLimits(querierGiB, context, site.largestRuleSeries);
  const params = {
    id: site.id,
    ...limits,
    copies: getModelParameterRow(catalog, "prometheus-replicas").value,
    outageHours: getModelParameterRow(context.catalog, "metrics-outage-hours").value,
    retentionDays: Math.ceil(plan.scenario.prometheusRetentionDays)
  };

  const groups = listIngesterGroups(site, context);
  const ingesters = listHashringEndpoints(pods.ingester.replicas, groups);
  const stores = ["dns+thanos-ingester.monitoring.svc:10901", "dns+prometheus-operated.monitoring.svc:10901"] as const;
  const listEndpoints = (name: string, addresses: readonly string[]) => {
    const local = addresses.map((address) => ({address}));
    const text = renderManifestText("thanos/endpoint-list.yaml", context, {local, remote: []});
    return {folder: "endpoints", name, data: {"endpoints.yaml": text}};
  };
  const mixinWorkloads: ThanosWorkload[] = mixinQuerier
    ? [
        {
          name: MIXIN_QUERIER,
          command: "query",
          about: "Evaluates the standard alerts, so that they never queue behind a dashboard.",
          ...place(mixinQuerier),
          flags: renderQuerierFlags(undefined, false, stores[0], context, {...limits, queries: MIXIN_QUERIES_PER_POD}),
          config: listEndpoints("thanos-mixin-endpoints", [stores[0]])
        }
      ]
    : [];
  return [
    {
      name: "thanos-ingester",
      command: "receive",
      about: "Stores recent samples, and uploads them to object storage.",
      ...place(pods.ingester),
      groups,
      diskGB: Math.max(MIN_CLAIM_GB, pods.ingester.diskGB),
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
      config: listEndpoints("thanos-site-endpoints", stores)
    },
    ...mixinWorkloads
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
  const {receive} = site;
  const describeRuler = (name: string, size: PodSize | undefined, querier: string, enforcedLabel?: string) =>
    size
      ? [
          {
            name,
            querier,
            enforcedLabel,
            replicas: size.replicas,
            cpu: formatCores(size.cores),
            memory: formatGiB(size.memoryGiB.likely)
          }
        ]
      : [];
  const placement = site.pool && buildPoolPlacement(site.pool.role);
  const params = {
    id: site.id,
    outageHours: getModelParameterRow(context.catalog, "metrics-outage-hours").value,
    owner: receive ? "headroom-workloads" : getPrometheusRuleOwner(context),
    rulers: [
      ...describeRuler("workloads", receive?.ruler, "thanos-site-query"),
      ...describeRuler("mixins", receive?.["mixin-ruler"], MIXIN_QUERIER, "namespace_of_cluster")
    ],
    ...locateAlertmanager(context),
    tag: getThanosImageTag(context),
    tolerations: placement?.tolerations,
    nodeAffinity: placement?.affinity ?? {}
  };
  return renderManifestFile("monitoring/workload-alerts.yaml", context, {params});
}
