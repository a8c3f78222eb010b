import {range} from "d3-array";
import type {Estimate} from "../../../engine/estimates.js";
import {evaluateAsNumbers} from "../../../engine/value.js";
import {ruleRow} from "../../../model/catalog-lookup.js";
import {allManaged} from "../../../plan/plan.js";
import {createSizingContext} from "../../../sizing/base/context.js";
import type {Demand} from "../../../sizing/demand/demand.js";
import {usesThanos} from "../../../sizing/fleet/size-fleet.js";
import {prometheusShardCount as plannedParts, prometheusVolume} from "../../../sizing/nodes/node-sizes.js";
import {type ConfigFile, plannedValue} from "../config-file.js";
import {
  clusterNamespaces,
  ETCD_METRICS,
  ETCD_METRICS_PORT,
  type FleetContext,
  hasOwnEtcd,
  largestDemand,
  managerNamespace,
  memberHosts,
  type Site,
  shardNumbers,
  sitesOf,
  variable
} from "../context.js";
import {type ShippedManager, shippedManagers} from "../providers.js";
import {etcdTargetsVariable} from "../user-values/address-names.js";
import {manifestFile, manifestText, plannedValues} from "../yaml.js";

/** Into how many parts Prometheus is split, the same in every management cluster, as the door for metrics is. */
export function prometheusParts(context: Pick<FleetContext, "plan" | "catalog">): number {
  const {plan, catalog} = context;
  const isOnOwnNodes = plan.bill.some(({role}) => role === "observability");
  return evaluateAsNumbers(() =>
    plannedParts(largestDemand(context), isOnOwnNodes, createSizingContext(plan.scenario, catalog))
  );
}

/** What the names of its pods end in: 0 and 1, then shard-1-0. Source: Prometheus operator, prometheusNameByShard. */
export function prometheusPods(context: Pick<FleetContext, "plan" | "catalog">): string[] {
  const replicas = range(ruleRow(context.catalog, "prometheus-replicas").value);
  return range(prometheusParts(context)).flatMap((part) =>
    replicas.map((replica) => (part ? `shard-${part}-${replica}` : String(replica)))
  );
}

/** What the operator takes by default. */
const TIMEOUT_SECONDS = 10;

const intervalOf = ({plan}: FleetContext) => `${Math.round(plan.scenario.scrapeSeconds)}s`;

/** How often, and for how long at the most: a timeout above the interval is refused by the operator. */
export function scrapeTimes(context: FleetContext) {
  const interval = intervalOf(context);
  const places = {interval, timeout: `${Math.min(TIMEOUT_SECONDS, Number.parseInt(interval, 10))}s`};
  return {places, values: plannedValues(context, "monitor", places)};
}

/** Monitors of the managers: by a token where they ask for one, and by their Service where they ship one. */
export function monitorFiles(context: FleetContext): ConfigFile[] {
  const {places, values} = scrapeTimes(context);
  const managers = shippedManagers(context);
  const byPod = managers.filter(({row}) => row.metricsBy === "pod");
  const secured = byPod.filter(({row}) => row.metricsAuth !== "none");
  const all = {
    ...places,
    namespaces: namespacesOf(secured, context),
    labels: [...new Set(secured.map(({row}) => row.podLabel))],
    port: secured[0]?.row.metricsPort
  };
  const monitorOf = (manager: ShippedManager, name: "open-pod-monitor" | "service-monitor", path: string) => {
    const {deployment, podLabel: label, metricsPort: port} = manager.row;
    const own = {...places, deployment, label, port, namespaces: namespacesOf([manager], context)};
    return manifestFile(`monitoring/${name}.yaml`, context, {path: `monitoring/${path}.yaml`, places: own, values});
  };
  return [
    manifestFile("monitoring/token.yaml", context),
    ...(secured.length ? [manifestFile("monitoring/pod-monitor.yaml", context, {places: all, values})] : []),
    ...byPod
      .filter(({row}) => row.metricsAuth === "none")
      .map((manager) => monitorOf(manager, "open-pod-monitor", `${manager.component}-pod-monitor`)),
    ...managers
      .filter(({row}) => row.metricsBy === "service")
      .map((manager) => monitorOf(manager, "service-monitor", "service-monitor"))
  ];
}

function namespacesOf(managers: readonly ShippedManager[], context: FleetContext): string[] {
  const ofShards = managers.some(({row}) => row.shardable) ? shardNumbers(context).map(managerNamespace) : [];
  return [...new Set([...managers.map(({row}) => row.namespace), ...ofShards])];
}

export function componentMonitors(context: FleetContext): ConfigFile {
  const managed = context.plan.scenario.managedControlPlane;
  const externalEtcd = hasOwnEtcd(context);
  const etcd = externalEtcd ? "external" : "stacked";
  const own = {managed, ownControlPlane: !managed, externalEtcd, stackedEtcd: !managed && !externalEtcd, etcd};
  return manifestFile("monitoring/component-monitors.yaml", context, {places: own});
}

/** Where the Prometheus of each management cluster reads the metrics of an etcd outside of it: by the addresses of its members. */
export function etcdMetricsFiles(context: FleetContext): ConfigFile[] {
  if (!hasOwnEtcd(context)) return [];
  const {places, values} = scrapeTimes(context);
  return sitesOf(context.plan).map(({id, path}) => {
    const targetsVariable = etcdTargetsVariable(id);
    const placeholders = memberHosts(context, id).map((host) => `${host}:${ETCD_METRICS_PORT}`);
    const members = context.addresses?.get(targetsVariable) ?? placeholders;
    return manifestFile("monitoring/etcd-metrics.yaml", context, {
      path: `${path}/${ETCD_METRICS}`,
      places: {...places, id, members, targetsVariable},
      values
    });
  });
}

/** Samples older than that are none to a query: with longer intervals a late scrape would leave a hole. Prometheus' default. */
const LOOKBACK_SECONDS = 300;

export function prometheusFiles(context: FleetContext): ConfigFile[] {
  return sitesOf(context.plan).flatMap((site, index) => {
    const whole = allManaged(context.plan)[index];
    if (!whole) return [];
    const demand = partOf(whole, prometheusParts(context));
    const places = placesOf(site, demand, context);
    const values = plannedValues(context, "prometheus", places);
    return manifestFile("monitoring/prometheus.yaml", context, {path: `${site.path}/prometheus.yaml`, places, values});
  });
}

function placesOf({id, regionSlug: region}: Site, demand: Demand, context: FleetContext) {
  const {scrapeSeconds, centraliseMetrics} = context.plan.scenario;
  const parts = prometheusParts(context);
  const isBeyond = 2 * scrapeSeconds > LOOKBACK_SECONDS;
  return {
    id,
    region,
    replicas: ruleRow(context.catalog, "prometheus-replicas").value,
    parts: parts > 1 ? parts : undefined,
    ownNodes: context.plan.bill.some(({role}) => role === "observability"),
    interval: intervalOf(context),
    lookback: isBeyond ? `${Math.ceil(2 * scrapeSeconds)}s` : undefined,
    retention: `${Math.ceil(context.plan.scenario.prometheusRetentionDays)}d`,
    receives: centraliseMetrics || undefined,
    ownEtcd: hasOwnEtcd(context),
    cpu: `${millicores(demand.prometheusCores.likely)}m`,
    ...memoryOf(demand, context),
    diskShare: ruleRow(context.catalog, "prometheus-disk-share").value,
    storage: volumeOf(demand, context),
    thanos: usesThanos(context.plan)
  };
}

/** What one of its parts takes. */
function partOf(demand: Demand, parts: number): Demand {
  const each = ({low, likely, high}: Estimate) => ({low: low / parts, likely: likely / parts, high: high / parts});
  const {prometheusCores, prometheusMemoryGB, prometheusDiskGB} = demand;
  return {
    ...demand,
    prometheusCores: each(prometheusCores),
    prometheusMemoryGB: each(prometheusMemoryGB),
    prometheusDiskGB: each(prometheusDiskGB)
  };
}

const millicores = (cores: number) => Math.max(100, Math.ceil(cores * 10) * 100);

/** A limit above what its node has would protect nothing: a tenth stays for the system. */
function memoryOf(demand: Demand, {plan}: FleetContext) {
  const node = plan.bill.find(
    ({role, managementCluster}) => role === "observability" && managementCluster === demand.id
  );
  const {likely, high} = demand.prometheusMemoryGB;
  const most = node ? Math.max(likely, (0.9 * node.memoryGiB.plan * 1_024) / MIB_PER_GB) : high;
  return memoryPlaces({likely, high: Math.min(high, most)}, 512);
}

/** What the bill buys for it: a larger claim would find no room on the node's disk. */
const volumeOf = ({prometheusDiskGB}: Demand, {plan, catalog}: FleetContext) =>
  `${Math.max(
    10,
    evaluateAsNumbers(() => prometheusVolume(prometheusDiskGB.likely, createSizingContext(plan.scenario, catalog)))
  )}G`;

const MIB_PER_GB = 953.674;
const STEP_MIB = 64;

/** A request and a limit for an estimate in GB. */
export function memoryPlaces({likely, high}: Pick<Estimate, "likely" | "high">, leastMiB: number) {
  const amount = (GB: number) => `${Math.max(leastMiB, Math.ceil((GB * MIB_PER_GB) / STEP_MIB) * STEP_MIB)}Mi`;
  return {memoryRequest: amount(likely), memoryLimit: amount(high)};
}

/** By these labels a cluster gets an agent, and its own certificate. */
export const metricsLabels = {metrics: "central", "metrics-of": variable("CLUSTER_NAME")} as const;

/** The most that Prometheus sends at once, unless told otherwise. Source: Prometheus, remote write tuning. */
const SAMPLES_A_REQUEST = 2_000;
const HEADROOM = 10;
const LEAST_A_SECOND = 5;

/** How the metrics of workload clusters arrive: a door with TLS before Prometheus, and an agent in each cluster. */
export function workloadMetricsFiles(context: FleetContext): ConfigFile[] {
  if (!context.plan.scenario.centraliseMetrics) return [];
  const rate = rateOf(context);
  const replicas = range(ruleRow(context.catalog, "prometheus-replicas").value).map((replica) => ({replica}));
  const several = clusterNamespaces(context).length > 1;
  return [
    manifestFile("monitoring/remote-write.yaml", context, {
      places: {rate: rate.value, burst: Number(rate.value) * 10, parts: partsOf(prometheusParts(context))},
      values: [rate]
    }),
    manifestFile("clusters/metrics-agent.yaml", context, {
      places: {
        several,
        single: !several,
        values: manifestText("clusters/metrics-agent-values.yaml", context, {
          interval: intervalOf(context),
          replicas,
          isFiltered: context.plan.scenario.metricsFilter === "filtered"
        })
      }
    })
  ];
}

/** Requests a second that one cluster may make: ten times those of its series, and no fewer than five. */
function rateOf(context: FleetContext) {
  const {scrapeSeconds} = context.plan.scenario;
  const {series, clusters} = largestDemand(context);
  const each = Math.ceil(series.high / clusters);
  const needed = each / scrapeSeconds / SAMPLES_A_REQUEST;
  const value = Math.max(LEAST_A_SECOND, Math.ceil(HEADROOM * needed));
  const why = `Requests per second per cluster. Allows ${HEADROOM} times the rate needed to send ${each} series every ${scrapeSeconds} s at ${SAMPLES_A_REQUEST} samples per request, and at least ${LEAST_A_SECOND}`;
  return plannedValue({name: "limit_req", component: "prometheus", value, why, source: "headroom"});
}

/** nginx chooses a part of Prometheus by the name of the cluster; none where there is one. */
function partsOf(count: number): string {
  if (count === 1) return "";
  const parts = range(1, count).map((part) => `    ${Math.floor(10_000 / count) / 100}% -shard-${part};\n`);
  return `\n  split_clients $cluster $part {\n${parts.join("")}    * "";\n  }`;
}
