// Defines, for each generated alert, the time series that make it fire and those that keep it silent.

/** Returns a constant series in promtool's notation, with one sample a minute for just over two hours. */
const constant = (value: number) => `${value}x130`;
const rising = (perMinute: number) => `0+${perMinute}x130`;

/** A series selector and its samples. */
type Series = readonly [series: string, values: string];

/** The inputs that fire or silence an alert, given its threshold. The alert is evaluated after two hours. */
export interface AlertCase {
  readonly fires: (threshold: number) => readonly Series[];
  /** A second set of series that also fires the alert. */
  readonly firesToo?: (threshold: number) => readonly Series[];
  readonly silent: (threshold: number) => readonly Series[];
  readonly silentToo?: (threshold: number) => readonly Series[];
}

const NOW = 7_200;
const DAY = 86_400;

const gauge = (
  series: string,
  over: (threshold: number) => number,
  under: (threshold: number) => number
): AlertCase => ({
  fires: (threshold) => [[series, constant(over(threshold))]],
  silent: (threshold) => [[series, constant(under(threshold))]]
});

/** Builds a case whose histogram samples are all above the lower bucket (fires) or all within it (silent). */
const histogram = (
  metric: string,
  labels: string,
  low = (threshold: number) => threshold / 2,
  high = (threshold: number) => threshold * 4
): AlertCase => {
  const at = (le: string, values: string): Series => [`${metric}_bucket{${labels}, le="${le}"}`, values];
  const series = (below: string) => (threshold: number) => [
    at(String(low(threshold)), below),
    at(String(high(threshold)), rising(100)),
    at("+Inf", rising(100))
  ];
  return {fires: series(constant(0)), silent: series(rising(100))};
};

const quota = (total: number): readonly Series[] => [
  ['etcd_mvcc_db_total_size_in_bytes{instance="a"}', constant(total)],
  ['etcd_server_quota_backend_bytes{instance="a"}', constant(100)]
];

const createdClusters = (count: number, at: number): readonly Series[] =>
  Array.from({length: count}, (_, index) => [`capi_cluster_created{name="c${index}"}`, constant(at)]);

const snapshot = (metric: string, at: number): Series => [
  `kube_cronjob_${metric}{namespace="kube-system", cronjob="etcd-snapshot"}`,
  constant(at)
];

const leader = (...instances: readonly number[]): readonly Series[] =>
  instances.map((value, index) => [
    `leader_election_master_status{namespace="capi-system", name="controller-leader-election-capi", pod="p${index}"}`,
    constant(value)
  ]);

/** Builds a certificate's expiry series. cert-manager's own monitors move its namespace to `exported_namespace`. */
const certificate = (end: number, namespace = 'namespace="capx-system"'): readonly Series[] => [
  [`certmanager_certificate_expiration_timestamp_seconds{${namespace}, name="capx-serving-cert"}`, constant(end)]
];
const exportedNamespaceLabels = 'exported_namespace="capx-system", namespace="cert-manager"';

const queue = (labels: string, depth: number): Series => [`workqueue_depth{${labels}}`, constant(depth)];

const objects = (resource: string, count: number): readonly Series[] => [
  [`apiserver_resource_objects{group="cluster.x-k8s.io", resource="${resource}"}`, constant(count)],
  ['apiserver_resource_objects{group="", resource="pods"}', constant(1e6)]
];

const requests = (failed: number): readonly Series[] => [
  ['apiserver_request_total{code="200"}', rising(1_000)],
  ['apiserver_request_total{code="503"}', rising(failed)]
];

/** Builds the pending pods of the leading scheduler, and of a standby scheduler that never drains its queue. */
const pendingIn = (queue: string): readonly Series[] => [
  ...["active", "backoff", "unschedulable", "gated"].map(
    (name): Series => [`scheduler_pending_pods{queue="${name}", instance="a"}`, constant(name === queue ? 5 : 0)]
  ),
  [`scheduler_pending_pods{queue="${queue === "gated" ? queue : "active"}", instance="b"}`, constant(5)]
];
const scheduleAttempts = (perMinute: number): Series => [
  'scheduler_schedule_attempts_total{result="scheduled", instance="a"}',
  rising(perMinute)
];

const availableReplicas = (pods: number): readonly Series[] => [
  [
    'kube_deployment_status_replicas_available{namespace="capi-system", deployment="capi-controller-manager"}',
    constant(pods)
  ],
  ['kube_deployment_status_replicas_available{namespace="default", deployment="other"}', constant(0)]
];

/** Builds one machine of the given age that has no node yet, and sixty older ones. Fleet size must not matter. */
const phases = (seconds: number, phase = "Provisioning"): readonly Series[] => [
  [`capi_machine_status_phase{namespace="n", name="a", phase="${phase}"}`, constant(1)],
  ['capi_machine_created{namespace="n", name="a"}', constant(NOW - seconds)],
  ...Array.from({length: 60}, (_, index): readonly Series[] => [
    [`capi_machine_status_phase{namespace="n", name="m${index}", phase="Provisioning"}`, constant(0)],
    [`capi_machine_created{namespace="n", name="m${index}"}`, constant(NOW - 100 * DAY)]
  ]).flat()
];

/** Builds an object's condition with one series per status, as kube-state-metrics reports it. */
const condition = (kind: string, type: string, status: string): readonly Series[] =>
  ["True", "False", "Unknown"].map((candidate) => [
    `capi_${kind}_status_condition{namespace="n", name="a", type="${type}", status="${candidate}"}`,
    constant(candidate === status ? 1 : 0)
  ]);

const unavailableCluster = (seconds: number): readonly Series[] => [
  ...condition("cluster", "Available", "False"),
  ['capi_cluster_created{namespace="n", name="a"}', constant(NOW - seconds)]
];

const restarts = (namespace: string, perHour: number): readonly Series[] => [
  [`kube_pod_container_status_restarts_total{namespace="${namespace}", pod="a"}`, `0+${perHour / 60}x130`]
];

const oomKills = (perHour: number): readonly Series[] => [
  [
    'kube_pod_container_status_last_terminated_reason{namespace="capi-shard-1-system", pod="a", reason="OOMKilled"}',
    constant(1)
  ],
  ...restarts("capi-shard-1-system", perHour)
];

/** The cases, keyed by the alert's id in data/operations/alerts.yaml. */
export const alertCases: Readonly<Record<string, AlertCase>> = {
  "etcd-size-high": {
    fires: (threshold) => quota(threshold * 100 + 1),
    silent: (threshold) => quota(threshold * 100 - 1)
  },
  "etcd-size-critical": {
    fires: (threshold) => quota(threshold * 100 + 1),
    silent: (threshold) => quota(threshold * 100 - 1)
  },
  "storage-size-high": gauge(
    'apiserver_storage_size_bytes{storage_cluster_id="etcd-0"}',
    () => 5e9,
    () => 4e9
  ),
  "etcd-fsync": histogram("etcd_disk_wal_fsync_duration_seconds", 'instance="a"'),
  "etcd-commit": histogram("etcd_disk_backend_commit_duration_seconds", 'instance="a"'),
  "etcd-leader-changes": {
    fires: () => [["etcd_server_leader_changes_seen_total", rising(1)]],
    silent: () => [["etcd_server_leader_changes_seen_total", constant(9)]]
  },
  "etcd-peer-latency": histogram("etcd_network_peer_round_trip_time_seconds", 'instance="a", To="b"'),
  "etcd-no-leader": gauge(
    "etcd_server_has_leader",
    () => 0,
    () => 1
  ),
  "reconcile-latency": histogram(
    "controller_runtime_reconcile_time_seconds",
    'namespace="capi-system", controller="machine"',
    () => 5,
    () => 30 // The histogram ends at 60 s, which is too late for an alert.
  ),
  "queue-backlog": {
    fires: (threshold) => [queue('namespace="capx-system", name="nutanixmachine"', threshold + 1)],
    silent: (threshold) => [
      queue('namespace="capi-system", name="machine", priority="0"', threshold),
      queue('namespace="capi-system", name="machine", priority="-100"', 10 * threshold) // Resyncs can wait.
    ]
  },
  "reconcile-errors": {
    fires: (threshold) => [['controller_runtime_reconcile_errors_total{controller="machine"}', rising(threshold * 90)]],
    silent: (threshold) => [['controller_runtime_reconcile_errors_total{controller="machine"}', rising(threshold * 30)]]
  },
  "machines-stuck": {
    fires: (threshold) => phases(threshold + 2_000),
    silent: (threshold) => phases(threshold - 1)
  },
  "machine-not-joining": {
    fires: () => phases(DAY, "Provisioned"), // The machine has a provider ID but never joined.
    silent: () => phases(DAY, "Provisioning")
  },
  "creation-rate": {
    fires: (threshold) => createdClusters(threshold + 1, NOW - 300),
    silent: (threshold) => [...createdClusters(threshold + 1, NOW - 3_600)]
  },
  // The termination reason persists until the next restart.
  "controller-oom": {fires: () => oomKills(6), silent: () => oomKills(0)},
  "manager-restarts": {fires: () => restarts("capi-system", 6), silent: () => restarts("capi-system", 1)},
  "cluster-unavailable": {
    fires: (threshold) => unavailableCluster(threshold + 2_000),
    silent: (threshold) => unavailableCluster(threshold - 1)
  },
  "cluster-unreachable": {
    fires: () => condition("cluster", "RemoteConnectionProbe", "False"),
    silent: () => condition("cluster", "RemoteConnectionProbe", "True")
  },
  "remediation-stopped": {
    fires: () => condition("machinehealthcheck", "RemediationAllowed", "False"),
    silent: () => condition("machinehealthcheck", "RemediationAllowed", "True")
  },
  "cluster-paused": {
    fires: () => condition("cluster", "Paused", "True"),
    silent: () => condition("cluster", "Paused", "False")
  },
  "target-down": gauge(
    'up{job="etcd", namespace="kube-system"}',
    () => 0,
    () => 1
  ),
  "manager-no-leader": {fires: () => leader(0, 0), silent: () => leader(0, 1)},
  "manager-down": {fires: () => availableReplicas(0), silent: () => availableReplicas(1)},
  "certificate-expiring": {
    fires: () => certificate(NOW + DAY),
    firesToo: () => certificate(NOW + DAY, exportedNamespaceLabels),
    silent: () => [...certificate(NOW + 30 * DAY), ...certificate(NOW + 30 * DAY, exportedNamespaceLabels)]
  },
  "api-latency": histogram("apiserver_request_duration_seconds", 'verb="GET"'),
  "api-rejected": {
    fires: () => [['apiserver_flowcontrol_rejected_requests_total{priority_level="cluster-api"}', rising(1)]],
    silent: () => [['apiserver_flowcontrol_rejected_requests_total{priority_level="cluster-api"}', constant(7)]]
  },
  "api-down": {
    fires: () => [['up{job="apiserver"}', constant(0)]],
    silent: () => [
      ['up{job="apiserver", instance="a"}', constant(0)],
      ['up{job="apiserver", instance="b"}', constant(1)]
    ]
  },
  "api-errors": {fires: () => requests(100), silent: () => requests(10)},
  "etcd-unread": {
    fires: () => [['up{job="etcd"}', constant(0)]],
    silent: () => [['etcd_server_has_leader{instance="a"}', constant(1)]]
  },
  "etcd-snapshot-old": {
    fires: (threshold) => [snapshot("created", -9 * DAY), snapshot("status_last_successful_time", -threshold)],
    firesToo: (threshold) => [snapshot("created", -threshold)], // The job has never succeeded.
    silent: () => [snapshot("created", -9 * DAY), snapshot("status_last_successful_time", NOW - DAY)],
    silentToo: () => [snapshot("created", 0)]
  },
  "scheduler-gone": gauge(
    'kube_lease_renew_time{lease="kube-scheduler"}',
    () => 0,
    () => NOW
  ),
  "scheduler-down": {
    fires: () => [...pendingIn("active"), scheduleAttempts(0)],
    firesToo: () => pendingIn("backoff"), // A scheduler that has never scheduled a pod has no attempts series.
    silent: () => [...pendingIn("gated"), scheduleAttempts(0)],
    silentToo: () => [...pendingIn("unschedulable"), scheduleAttempts(0)]
  },
  "node-not-ready": gauge(
    'kube_node_status_condition{node="n1", condition="Ready", status="true"}',
    () => 0,
    () => 1
  ),
  "objects-per-type": {
    fires: (threshold) => objects("machines", threshold + 1),
    silent: (threshold) => objects("machines", threshold)
  },
  "series-high": gauge(
    'prometheus_tsdb_head_series{instance="a"}',
    (threshold) => threshold + 1,
    (threshold) => threshold
  )
};
