// Lists what the agent scrapes from a kubelet without the chart's ServiceMonitor. It drops the same series, which the
// plan does not count. Source: kube-prometheus-stack 88.5.3, values.yaml.

/** A rule has the fields of Prometheus's own relabel_config. */
interface DropRule {
  readonly action: "drop";
  readonly source_labels: readonly string[];
  readonly regex: string;
}

const drop = (labels: readonly string[], regex: string): DropRule => ({action: "drop", source_labels: labels, regex});

const unusedContainerMetrics = [
  "cpu_(cfs_throttled_seconds_total|load_average_10s|(system|user)_seconds_total)",
  "fs_(io_current|io_time_(weighted_)?seconds_total|(reads|writes)_merged_total|sector_(reads|writes)_total)",
  "(memory_mapped_file|memory_swap|file_descriptors|tasks_state|threads_max|spec.*)"
];

export const kubeletScrapes: readonly {readonly path: string; readonly drops: readonly DropRule[]}[] = [
  {
    path: "/metrics",
    drops: [
      drop(
        ["__name__", "le"],
        "(csi_operations|storage_operation_duration)_seconds_bucket;(0.25|2.5|15|25|120|600)([.]0)?"
      )
    ]
  },
  {
    path: "/metrics/cadvisor",
    drops: [
      ...unusedContainerMetrics.map((names) => drop(["__name__"], `container_${names}`)),
      drop(["__name__", "scope"], "container_memory_failures_total;hierarchy"),
      drop(["__name__", "interface"], "container_network_.*;(cali|cilium|cni|lxc|nodelocaldns|tunl).*"),
      // These are the cgroups that belong to no pod.
      drop(["id", "pod"], ".+;")
    ]
  },
  {path: "/metrics/probes", drops: []}
];
