/** Samples once a minute for two hours, as promtool writes them. */
const always = (value: number) => `${value}x130`;
const rising = (perMinute: number) => `0+${perMinute}x130`;

/** A series with its samples. */
type Series = readonly [series: string, values: string];

/** What makes an alert fire and what leaves it silent, for its bound. Looked at after two hours. */
export interface AlertCase {
  readonly fires: (bound: number) => readonly Series[];
  /** The same by series with other labels. */
  readonly firesToo?: (bound: number) => readonly Series[];
  readonly silent: (bound: number) => readonly Series[];
  readonly silentToo?: (bound: number) => readonly Series[];
}

const NOW = 7_200;
const DAY = 86_400;

const gauge = (series: string, over: (bound: number) => number, under: (bound: number) => number): AlertCase => ({
  fires: (bound) => [[series, always(over(bound))]],
  silent: (bound) => [[series, always(under(bound))]]
});

/** A histogram all of whose samples lie above a bucket, or below it. */
const histogram = (
  metric: string,
  labels: string,
  low = (bound: number) => bound / 2,
  high = (bound: number) => bound * 4
): AlertCase => {
  const at = (le: string, values: string): Series => [`${metric}_bucket{${labels}, le="${le}"}`, values];
  const series = (below: string) => (bound: number) => [
    at(String(low(bound)), below),
    at(String(high(bound)), rising(100)),
    at("+Inf", rising(100))
  ];
  return {fires: series(always(0)), silent: series(rising(100))};
};

const quota = (total: number): readonly Series[] => [
  ['etcd_mvcc_db_total_size_in_bytes{instance="a"}', always(total)],
  ['etcd_server_quota_backend_bytes{instance="a"}', always(100)]
];

const created = (count: number, at: number): readonly Series[] =>
  Array.from({length: count}, (_, index) => [`capi_cluster_created{name="c${index}"}`, always(at)]);

const snapshot = (metric: string, at: number): Series => [
  `kube_cronjob_${metric}{namespace="kube-system", cronjob="etcd-snapshot"}`,
  always(at)
];

const leader = (...instances: readonly number[]): readonly Series[] =>
  instances.map((value, index) => [
    `leader_election_master_status{namespace="capi-system", name="controller-leader-election-capi", pod="p${index}"}`,
    always(value)
  ]);

/** Its namespace has another name by cert-manager's own monitors, whose label namespace is that of cert-manager. */
const certificate = (end: number, namespace = 'namespace="capx-system"'): readonly Series[] => [
  [`certmanager_certificate_expiration_timestamp_seconds{${namespace}, name="capx-serving-cert"}`, always(end)]
];
const exported = 'exported_namespace="capx-system", namespace="cert-manager"';

const queue = (labels: string, depth: number): Series => [`workqueue_depth{${labels}}`, always(depth)];

const objects = (resource: string, count: number): readonly Series[] => [
  [`apiserver_resource_objects{group="cluster.x-k8s.io", resource="${resource}"}`, always(count)],
  ['apiserver_resource_objects{group="", resource="pods"}', always(1e6)]
];

const requests = (failed: number): readonly Series[] => [
  ['apiserver_request_total{code="200"}', rising(1_000)],
  ['apiserver_request_total{code="503"}', rising(failed)]
];

/** Pods in the queue of the scheduler that leads. One that waits for its lease beside it takes none out of its own. */
const pendingIn = (queue: string): readonly Series[] => [
  ...["active", "backoff", "unschedulable", "gated"].map(
    (name): Series => [`scheduler_pending_pods{queue="${name}", instance="a"}`, always(name === queue ? 5 : 0)]
  ),
  [`scheduler_pending_pods{queue="${queue === "gated" ? queue : "active"}", instance="b"}`, always(5)]
];
const scheduled = (perMinute: number): Series => [
  'scheduler_schedule_attempts_total{result="scheduled", instance="a"}',
  rising(perMinute)
];

const available = (pods: number): readonly Series[] => [
  [
    'kube_deployment_status_replicas_available{namespace="capi-system", deployment="capi-controller-manager"}',
    always(pods)
  ],
  ['kube_deployment_status_replicas_available{namespace="default", deployment="other"}', always(0)]
];

/** One machine that is no node yet after so long, beside sixty older ones that run: a wave of any size is no fault. */
const phases = (seconds: number, phase = "Provisioning"): readonly Series[] => [
  [`capi_machine_status_phase{namespace="n", name="a", phase="${phase}"}`, always(1)],
  ['capi_machine_created{namespace="n", name="a"}', always(NOW - seconds)],
  ...Array.from({length: 60}, (_, index): readonly Series[] => [
    [`capi_machine_status_phase{namespace="n", name="m${index}", phase="Provisioning"}`, always(0)],
    [`capi_machine_created{namespace="n", name="m${index}"}`, always(NOW - 100 * DAY)]
  ]).flat()
];

/** A condition of an object, with the other statuses beside it as kube-state-metrics writes them. */
const condition = (kind: string, type: string, status: string): readonly Series[] =>
  ["True", "False", "Unknown"].map((one) => [
    `capi_${kind}_status_condition{namespace="n", name="a", type="${type}", status="${one}"}`,
    always(one === status ? 1 : 0)
  ]);

const unavailable = (seconds: number): readonly Series[] => [
  ...condition("cluster", "Available", "False"),
  ['capi_cluster_created{namespace="n", name="a"}', always(NOW - seconds)]
];

const restarts = (namespace: string, perHour: number): readonly Series[] => [
  [`kube_pod_container_status_restarts_total{namespace="${namespace}", pod="a"}`, `0+${perHour / 60}x130`]
];

const killed = (perHour: number): readonly Series[] => [
  [
    'kube_pod_container_status_last_terminated_reason{namespace="capi-shard-1-system", pod="a", reason="OOMKilled"}',
    always(1)
  ],
  ...restarts("capi-shard-1-system", perHour)
];

/** By the id of the alert in data/operations/alerts.yaml. */
export const alertCases: Readonly<Record<string, AlertCase>> = {
  "etcd-size-high": {fires: (bound) => quota(bound * 100 + 1), silent: (bound) => quota(bound * 100 - 1)},
  "etcd-size-critical": {fires: (bound) => quota(bound * 100 + 1), silent: (bound) => quota(bound * 100 - 1)},
  "etcd-fsync": histogram("etcd_disk_wal_fsync_duration_seconds", 'instance="a"'),
  "etcd-commit": histogram("etcd_disk_backend_commit_duration_seconds", 'instance="a"'),
  "etcd-leader-changes": {
    fires: () => [["etcd_server_leader_changes_seen_total", rising(1)]],
    silent: () => [["etcd_server_leader_changes_seen_total", always(9)]]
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
    () => 30 // the histogram ends at 60 s, which is too late to hear of it
  ),
  "queue-backlog": {
    fires: (bound) => [queue('namespace="capx-system", name="nutanixmachine"', bound + 1)],
    silent: (bound) => [
      queue('namespace="capi-system", name="machine", priority="0"', bound),
      queue('namespace="capi-system", name="machine", priority="-100"', 10 * bound) // the resync, which can wait
    ]
  },
  "reconcile-errors": {
    fires: (bound) => [['controller_runtime_reconcile_errors_total{controller="machine"}', rising(bound * 90)]],
    silent: (bound) => [['controller_runtime_reconcile_errors_total{controller="machine"}', rising(bound * 30)]]
  },
  "machines-stuck": {
    fires: (bound) => phases(bound + 2_000),
    silent: (bound) => phases(bound - 1)
  },
  "machine-not-joining": {
    fires: () => phases(DAY, "Provisioned"), // it has a provider id, and never joined
    silent: () => phases(DAY, "Provisioning")
  },
  "creation-rate": {
    fires: (bound) => created(bound + 1, NOW - 300),
    silent: (bound) => [...created(bound + 1, NOW - 3_600)]
  },
  "controller-oom": {fires: () => killed(6), silent: () => killed(0)}, // the reason stays until the next restart
  "manager-restarts": {fires: () => restarts("capi-system", 6), silent: () => restarts("capi-system", 1)},
  "cluster-unavailable": {fires: (bound) => unavailable(bound + 2_000), silent: (bound) => unavailable(bound - 1)},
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
  "manager-down": {fires: () => available(0), silent: () => available(1)},
  "certificate-expiring": {
    fires: () => certificate(NOW + DAY),
    firesToo: () => certificate(NOW + DAY, exported),
    silent: () => [...certificate(NOW + 30 * DAY), ...certificate(NOW + 30 * DAY, exported)]
  },
  "api-latency": histogram("apiserver_request_duration_seconds", 'verb="GET"'),
  "api-rejected": {
    fires: () => [['apiserver_flowcontrol_rejected_requests_total{priority_level="cluster-api"}', rising(1)]],
    silent: () => [['apiserver_flowcontrol_rejected_requests_total{priority_level="cluster-api"}', always(7)]]
  },
  "api-down": {
    fires: () => [['up{job="apiserver"}', always(0)]],
    silent: () => [
      ['up{job="apiserver", instance="a"}', always(0)],
      ['up{job="apiserver", instance="b"}', always(1)]
    ]
  },
  "api-errors": {fires: () => requests(100), silent: () => requests(10)},
  "etcd-unread": {
    fires: () => [['up{job="etcd"}', always(0)]],
    silent: () => [['etcd_server_has_leader{instance="a"}', always(1)]]
  },
  "etcd-snapshot-old": {
    fires: (bound) => [snapshot("created", -9 * DAY), snapshot("status_last_successful_time", -bound)],
    firesToo: (bound) => [snapshot("created", -bound)], // it has never worked
    silent: () => [snapshot("created", -9 * DAY), snapshot("status_last_successful_time", NOW - DAY)],
    silentToo: () => [snapshot("created", 0)]
  },
  "scheduler-gone": gauge(
    'kube_lease_renew_time{lease="kube-scheduler"}',
    () => 0,
    () => NOW
  ),
  "scheduler-down": {
    fires: () => [...pendingIn("active"), scheduled(0)],
    firesToo: () => pendingIn("backoff"), // since its start it has scheduled none, and so has no such series
    silent: () => [...pendingIn("gated"), scheduled(0)],
    silentToo: () => [...pendingIn("unschedulable"), scheduled(0)]
  },
  "node-not-ready": gauge(
    'kube_node_status_condition{node="n1", condition="Ready", status="true"}',
    () => 0,
    () => 1
  ),
  "objects-per-type": {
    fires: (bound) => objects("machines", bound + 1),
    silent: (bound) => objects("machines", bound)
  },
  "series-high": gauge(
    'prometheus_tsdb_head_series{instance="a"}',
    (bound) => bound + 1,
    (bound) => bound
  )
};
