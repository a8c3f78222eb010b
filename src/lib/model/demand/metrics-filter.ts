// Defines which metrics the agent in a workload cluster sends, and the query that counts them.

import type {Scenario} from "../../inputs/scenario/fields.js";

/** Matches the names of the metrics for capacity, usage and basic health, which every filter keeps. */
export const BASE_METRICS_REGEX: string = [
  "up",
  "kubernetes_build_info",
  "machine_(cpu_cores|memory_bytes)",
  "container_(cpu_usage_seconds_total|cpu_cfs_(throttled_)?periods_total|memory_working_set_bytes)",
  "kube_pod_(info|owner|status_phase|container_resource_(requests|limits)|container_status_(restarts_total|waiting_reason))",
  "kube_node_(info|spec_unschedulable|status_(allocatable|capacity|condition))",
  "kube_(deployment_(spec_replicas|status_replicas_available)|statefulset_(replicas|status_replicas_ready))",
  "kube_(daemonset_status_(desired_number_scheduled|number_ready)|job_failed|resourcequota)",
  "kubelet_volume_stats_(available|capacity)_bytes",
  "node_(cpu_seconds_total|load1|memory_Mem(Available|Total)_bytes|filesystem_(avail|size)_bytes)",
  "apiserver_request_total",
  "etcd_server_(has_leader|leader_changes_seen_total|quota_backend_bytes)",
  "etcd_mvcc_db_total_size_in_bytes",
  "prometheus_remote_storage_samples_(failed|dropped)_total"
].join("|");

/** Selects series by regular expressions for their name, and for the labels that they must or must not have. */
export interface SeriesSelector {
  readonly name: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly except?: {readonly label: string; readonly regex: string};
}

const WHOLE_ALERT_METRICS = [
  "kube_(deployment|statefulset)_(metadata_generation|status_(observed_generation|replicas_updated))",
  "kube_statefulset_status_(current|update)_revision",
  "kube_daemonset_status_((current|updated)_number_scheduled|number_(available|misscheduled))",
  "kube_(job_(owner|status_(active|start_time))|replicaset_owner|node_(role|spec_taint))",
  "kube_horizontalpodautoscaler_(spec_(min|max)|status_(current|desired))_replicas",
  "kube_poddisruptionbudget_status_(current|desired)_healthy",
  "kube_persistentvolumeclaim_(access_mode|labels)",
  "kubelet_volume_stats_(used_bytes|inodes(_free|_used)?)",
  "kubelet_(node_name|running_pods|evictions|(pleg_relist|pod_worker)_duration_seconds_bucket)",
  "kubelet_(certificate_manager_(client|server)_ttl_seconds|(certificate_manager_client|server)_expiration_renew_errors)",
  "apiserver_(client_certificate_expiration_seconds_(bucket|count)|request_(sli_duration_seconds_count|terminations_total))",
  "aggregator_unavailable_apiservice(_total)?",
  "rest_client_requests_total",
  "node_(filesystem_(readonly|files(_free)?)|disk_(io_time(_weighted)?_seconds|(read|written)_bytes)_total)",
  "node_(load1?5|memory_(MemFree|Buffers|Cached)_bytes|vmstat_pgmajfault|filefd_(allocated|maximum)|uname_info)",
  "node_(timex_((offset|maxerror)_seconds|sync_status)|nf_conntrack_entries(_limit)?|textfile_scrape_error)",
  "node_(md_disks(_required)?|bonding_(slaves|active)|systemd_service_restart_total)"
];

/** Matches the host's end of a pod's interface with Flannel, Calico, Cilium, and the plugins of AWS, Azure and GKE. */
const POD_INTERFACES = "(veth|cali|lxc|eni|azv|gke).*";
const LATENCY_BUCKETS = "apiserver_request_sli_duration_seconds_bucket";

/**
 * Selects what else the alerts and main dashboards of the Kubernetes and node exporter mixins read, as listed in
 * data/upstream/mixin-series.csv. Of a metric with many series per pod or request, it has only those that they select.
 */
export const ALERT_SERIES: readonly SeriesSelector[] = [
  {name: WHOLE_ALERT_METRICS.join("|")},
  {name: "kube_namespace_status_phase", labels: {phase: "Active"}},
  {name: "kube_pod_status_ready", labels: {condition: "true"}},
  {name: "kube_pod_status_reason", labels: {reason: "SchedulingGated"}},
  {name: "kube_deployment_status_condition", labels: {condition: "Progressing", status: "false"}},
  {name: "kube_persistentvolume_status_phase", labels: {phase: "Failed|Pending"}},
  {name: "node_systemd_unit_state", labels: {state: "failed"}},
  {name: "container_memory_rss", labels: {container: ".+"}},
  {name: "container_network_(receive|transmit)_bytes_total", except: {label: "interface", regex: POD_INTERFACES}},
  {
    name: "node_network_(receive|transmit)_(bytes|errs|packets)_total",
    except: {label: "device", regex: POD_INTERFACES}
  },
  // The error budget counts the requests within one latency objective, which depends on their verb and scope.
  {name: LATENCY_BUCKETS, labels: {verb: "POST|PUT|PATCH|DELETE", le: "1([.]0)?"}},
  {name: LATENCY_BUCKETS, labels: {verb: "LIST|GET", scope: "resource|", le: "1([.]0)?"}},
  {name: LATENCY_BUCKETS, labels: {verb: "LIST|GET", scope: "namespace", le: "5([.]0)?"}},
  {name: LATENCY_BUCKETS, labels: {verb: "LIST|GET", scope: "cluster", le: "30([.]0)?"}}
];

/** Matches the metrics that cAdvisor reports for a pod as well as for its containers. Network metrics are only the pod's. */
export const CGROUP_METRICS_REGEX = "container_(cpu|memory|fs)_.+";

/** An agent evaluates no recording rules, whose names contain colons. */
const SCRAPED_METRICS_REGEX = "[^:]+";

export type FilterSettings = Pick<Scenario, "metricsFilter" | "overrides">;

/** This rule is 0 in a plan whose agents still run the rules of a release before 0.11.0. */
export const TRIM_METRICS_ID = "rule/trim-metrics";

/** Returns whether the agents also drop the series and labels of the kept metrics that dashboards do not read. */
export const trimsMetrics = ({metricsFilter, overrides}: FilterSettings): boolean =>
  metricsFilter === "filtered" && overrides[TRIM_METRICS_ID] !== 0;

/** This rule is 0 in a plan whose agents still run the rules of a release before 0.12.0. */
export const ALERT_METRICS_ID = "rule/alert-metrics";

/** Returns whether the agents' filter includes `ALERT_SERIES`. */
export const addsAlertMetrics = ({metricsFilter, overrides}: FilterSettings): boolean =>
  metricsFilter === "filtered" && overrides[ALERT_METRICS_ID] !== 0;

/** Returns whether the management clusters evaluate the mixins' alerts, which they do if the agents send their series. */
export const evaluatesMixinAlerts = (settings: FilterSettings & Pick<Scenario, "centraliseMetrics">): boolean =>
  settings.centraliseMetrics && (settings.metricsFilter === "all" || addsAlertMetrics(settings));

/** Returns the query for a workload cluster's own Prometheus that counts the series that the cluster would send. */
export function formatSeriesCountQuery(settings: FilterSettings): string {
  const kept = settings.metricsFilter === "filtered" ? BASE_METRICS_REGEX : SCRAPED_METRICS_REGEX;
  const trimmed = trimsMetrics(settings) ? `unless{__name__=~"${CGROUP_METRICS_REGEX}",container="",image=""}` : "";
  // `or` ignores metric names, so each part gets its own label. A query without spaces is never wrapped.
  const [whole, ...partial] = ALERT_SERIES.map(formatSelector);
  const added = [whole, partial.join("or")].map((part, index) => `or(label_replace(${part},"part","${index}","",""))`);
  return `count({__name__=~"${kept}"}${trimmed}${addsAlertMetrics(settings) ? added.join("") : ""})`;
}

function formatSelector({name, labels, except}: SeriesSelector): string {
  const matchers = Object.entries({__name__: name, ...labels}).map(([label, regex]) => `${label}=~"${regex}"`);
  return `{${[...matchers, ...(except ? [`${except.label}!~"${except.regex}"`] : [])].join(",")}}`;
}
