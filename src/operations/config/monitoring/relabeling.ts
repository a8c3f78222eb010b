// Defines the relabeling that the agent in a workload cluster applies before it sends a sample.

import {
  ALERT_SERIES,
  addsAlertMetrics,
  BASE_METRICS_REGEX,
  CGROUP_METRICS_REGEX,
  type FilterSettings,
  type SeriesSelector,
  trimsMetrics
} from "../../../lib/model/demand/metrics-filter.js";

/** A rule has the fields of the Prometheus Operator's RelabelConfig. */
export interface RelabelRule {
  readonly action: "keep" | "drop" | "replace" | "labeldrop";
  readonly sourceLabels?: readonly string[];
  readonly regex: string;
  readonly targetLabel?: string;
  readonly replacement?: string;
}

/** `service` and `endpoint` only name the scrape target of these metrics. On others, they identify the series. */
const ONE_TARGET_METRICS = "node_.+|kube_(pod|node|deployment|statefulset|daemonset)_.+";

const removeLabel = (targetLabel: string, sourceLabels: readonly string[], regex: string): RelabelRule => ({
  action: "replace",
  sourceLabels,
  regex,
  targetLabel,
  replacement: ""
});

/** Replaces a label's value with the first group of `regex`, on the metrics that it matches. */
const shortenLabel = (label: string, regex: string): RelabelRule => ({
  action: "replace",
  sourceLabels: ["__name__", label],
  regex,
  targetLabel: label
});

export const trimmingRules: readonly RelabelRule[] = [
  // A pod's cgroup repeats the sum of its containers. The pause container has an image, and dashboards count it.
  {action: "drop", sourceLabels: ["__name__", "container", "image"], regex: `${CGROUP_METRICS_REGEX};;`},
  // Random IDs do not compress. A prefix still separates a restarted container or a recreated pod from its predecessor.
  removeLabel("id", ["__name__", "name"], "container_.+;.+"),
  shortenLabel("name", "container_.+;([0-9a-f]{12})[0-9a-f]{52}"),
  shortenLabel("uid", "kube_pod_.+;([0-9a-f]{8})-.+"),
  // Two releases of the chart give the kubelet two Services, so its series keep `service`.
  removeLabel("service", ["__name__"], ONE_TARGET_METRICS),
  removeLabel("endpoint", ["__name__"], `container_.+|${ONE_TARGET_METRICS}`),
  // `prometheus_replica` stays, because it separates an HA pair.
  {action: "labeldrop", regex: "prometheus"}
];

/** Relabeling has no "or", so each selector marks its series with this label. */
const KEEP_LABEL = "__tmp_keep";

function markSeries({name, labels = {}, except}: SeriesSelector): RelabelRule[] {
  const patterns = [name, ...Object.values(labels)];
  const mark: RelabelRule = {
    action: "replace",
    sourceLabels: ["__name__", ...Object.keys(labels)],
    regex: patterns.length > 1 ? patterns.map((pattern) => `(${pattern})`).join(";") : name,
    targetLabel: KEEP_LABEL,
    replacement: "keep"
  };
  if (!except) return [mark];
  return [mark, {action: "drop", sourceLabels: ["__name__", except.label], regex: `(${name});(${except.regex})`}];
}

const baseRules: readonly RelabelRule[] = [{action: "keep", sourceLabels: ["__name__"], regex: BASE_METRICS_REGEX}];

const alertRules: readonly RelabelRule[] = [
  ...[{name: BASE_METRICS_REGEX}, ...ALERT_SERIES].flatMap(markSeries),
  {action: "keep", sourceLabels: [KEEP_LABEL], regex: "keep"},
  {action: "labeldrop", regex: KEEP_LABEL}
];

/** Lists the rules for filtered metrics. Trimming also removes the series and labels that dashboards do not read. */
export const listRelabelRules = (settings: FilterSettings): RelabelRule[] => [
  ...(addsAlertMetrics(settings) ? alertRules : baseRules),
  ...(trimsMetrics(settings) ? trimmingRules : [])
];
