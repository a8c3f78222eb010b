// Generates the path that workload cluster metrics take: an agent in each cluster, and a TLS proxy in front of
// Prometheus or Thanos Receive.

import {range} from "d3-array";
import {formatCount} from "../../../lib/common/text/format.js";
import {getBundledScriptOrManifest} from "../../../lib/inputs/catalog/flags.js";
import {getModelParameterRow} from "../../../lib/inputs/catalog/lookup.js";
import {listRows} from "../../../lib/inputs/scenario/fleet/normalize.js";
import {getLargestWorkers} from "../../../lib/inputs/scenario/fleet/profiles.js";
import {estimateSeriesPerWorkloadCluster} from "../../../lib/model/demand/workload-series.js";
import type {ConfigFile} from "../config-file.js";
import {createSettingWithoutDefault} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {findPlatformInstaller, formatEnvsubstPlaceholder, listWorkloadClusterNamespaces} from "../context.js";
import {findLongestRttMs} from "../round-trips.js";
import {renderManifestFile, renderManifestText, renderTextTemplate} from "../template-renderer.js";
import type {MetricsSite} from "./ingestion.js";
import {listMetricsSites} from "./ingestion.js";
import {kubeletScrapes} from "./kubelet-scrapes.js";
import {getLoadBalancerAnnotations} from "./load-balancer.js";
import {listRelabelRules} from "./relabeling.js";
import {countZones, routesWithinZone} from "./zones.js";

/** The labels that select a workload cluster to receive a metrics agent and a client certificate. */
export const CENTRAL_METRICS_OPT_IN_LABELS = {
  metrics: "central",
  "metrics-of": formatEnvsubstPlaceholder("CLUSTER_NAME")
} as const;

/** The default maximum number of samples per remote write request. Source: Prometheus, remote write tuning. */
export const SAMPLES_PER_REQUEST = 2_000;
/** The rate limit as a multiple of the steady rate, which lets a cluster deliver its backlog. */
const RATE_MULTIPLIER = 10;
const MIN_REQUESTS_PER_SECOND = 5;
/** The time that the receiver may take for a request. A request also takes one round trip. */
const RECEIVER_MS = 200;
const PROXY_REPLICAS = 2;
const PROXY_WORKERS = 2;
/** The memory of one TLS connection with its request buffers, in MiB. */
const CONNECTION_MIB = 0.1;

/**
 * Generates the proxy and the agent if metrics are centralized. If only some management clusters run Thanos Receive,
 * the others get a second pair of files.
 */
export function generateRemoteWriteFiles(context: ConfigGenerationInputs): ConfigFile[] {
  if (!context.plan.scenario.centraliseMetrics) return [];
  const sites = listMetricsSites(context);
  const kinds = [sites.filter(({receive}) => receive), sites.filter(({receive}) => !receive)];
  return kinds
    .filter(({length}) => length)
    .flatMap((same, index) => generateProxyAndAgent(same, index ? "-prometheus" : "", context));
}

function generateProxyAndAgent(
  sites: readonly MetricsSite[],
  suffix: string,
  context: ConfigGenerationInputs
): ConfigFile[] {
  const {scenario} = context.plan;
  const receive = sites.some((site) => site.receive);
  const destinations = receive ? 1 : getModelParameterRow(context.catalog, "prometheus-replicas").value;
  const rate = computeRateLimit(destinations, context);
  const requestMs = RECEIVER_MS + findLongestRttMs(context);
  const maxShards = Math.max(2, Math.ceil((Number(rate.value) * requestMs) / destinations / 1_000));
  const connections = Math.ceil(Math.max(...sites.map(({clusters}) => clusters))) * destinations * maxShards;

  // One worker can accept every connection, and each needs a second socket to the backend.
  const sockets = 2 * connections + 512;
  const config = renderTextTemplate(getBundledScriptOrManifest(context.tables.scripts, "thanos/nginx.conf"), {
    workers: PROXY_WORKERS,
    sockets,
    openFiles: 2 * sockets,
    rate: rate.value,
    burst: Number(rate.value) * 10,
    receive
  });
  const staysInZone = routesWithinZone(scenario);
  const proxy = {
    annotations: getLoadBalancerAnnotations(scenario),
    staysInZone,
    rate: rate.value,
    connections,
    config,
    configHash: hashText(config),
    replicas: staysInZone ? Math.max(PROXY_REPLICAS, countZones(context)) : PROXY_REPLICAS,
    cpu: "100m",
    memory: `${64 + Math.ceil(CONNECTION_MIB * connections)}Mi`
  };

  const several = listWorkloadClusterNamespaces(context).length > 1;
  const isNkp = findPlatformInstaller(context) !== undefined;
  const values = renderManifestText("clusters/metrics-agent-values.yaml", context, {
    isNkp,
    kubeletPaths: kubeletScrapes,
    interval: `${Math.round(scenario.scrapeSeconds)}s`,
    replicas: range(destinations).map((replica) => ({replica})),
    maxShards,
    samplesPerRequest: SAMPLES_PER_REQUEST,
    relabelRules: listRelabelRules(scenario),
    outageHours: Math.ceil(getModelParameterRow(context.catalog, "metrics-outage-hours").value),
    isFiltered: scenario.metricsFilter === "filtered"
  });
  return [
    renderManifestFile("monitoring/remote-write.yaml", context, {
      path: `monitoring/remote-write${suffix}.yaml`,
      params: proxy,
      values: [rate]
    }),
    renderManifestFile("clusters/metrics-agent.yaml", context, {
      path: `clusters/metrics-agent${suffix}.yaml`,
      params: {several, single: !several, isNkp, values}
    })
  ];
}

/** Returns the remote write limit per cluster in requests per second, which is sized for the largest cluster profile. */
function computeRateLimit(destinations: number, {plan: {scenario}, catalog}: ConfigGenerationInputs) {
  const profiles = listRows(scenario).map((profile) => ({
    ...scenario,
    classes: [{...profile, clusters: 1, workers: getLargestWorkers(profile)}],
    clusters: 1,
    machines: profile.controlPlaneMachines + getLargestWorkers(profile)
  }));
  const series = Math.max(...[scenario, ...profiles].map((fleet) => estimateSeriesPerWorkloadCluster(fleet, catalog)));
  const needed = (destinations * series) / scenario.scrapeSeconds / SAMPLES_PER_REQUEST;
  const value = Math.max(MIN_REQUESTS_PER_SECOND, Math.ceil(RATE_MULTIPLIER * needed));
  const why = `Requests per second per cluster. Allows ${RATE_MULTIPLIER} times the rate at which the largest cluster sends ${series} series every ${scenario.scrapeSeconds} s to ${formatCount(destinations, "destinations")}, at ${SAMPLES_PER_REQUEST} samples per request, and at least ${MIN_REQUESTS_PER_SECOND}`;
  return createSettingWithoutDefault({name: "limit_req", component: "prometheus", value, why, source: "headroom"});
}

/** Returns the 32-bit FNV-1a hash of a text, which changes the pod template whenever the text changes. */
function hashText(text: string): string {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return `fnv-${(hash >>> 0).toString(16)}`;
}
