// Lists the cells of overridable tables that no result depends on. They are not offered as overrides. Saved files and
// links may still contain their IDs, so each one names what to use instead.

import {addOnOperatorIds} from "../../catalog/vocabulary.js";

/** A pattern for whole IDs, and the ID or setting that replaces them. `$1` refers to a group of the pattern. */
type Withdrawal = readonly [pattern: string, replacement?: string];

const PER_NODE_COMPONENTS = "kubelet|log-shipper|node-exporter|csi-node|nkp-node-agents";

/** These components grow with the objects that they cache or the series that they store, not with the cluster count. */
const LOAD_SIZED_COMPONENTS = "nkp-prometheus|nkp-cert-manager|cert-manager|kyverno|external-secrets";

const WORKLOAD_INPUTS = "the inputs on the Workload cluster page";

/** The released IDs whose table rows no longer exist. No table can confirm them, so their patterns have no wildcards. */
const removals: readonly Withdrawal[] = [
  // Regional Thanos hubs are no longer sized, and one limit applies to every Thanos stream.
  ["rule/thanos-(memory|memory-per-million-series|series-per-vcpu)"],
  ["rule/thanos-max-stream-series", "rule/thanos-stream-series"],
  ["rule/standard-server-(from|premium)", "the serverSize setting"],
  ["rule/nearly-full"],
  ["layout/rtt-unknown", "the regionRtt setting"],
  // Rules replaced these price comparisons.
  ["rule/early-tier-(from|vcpu|saving)", "the observabilityNodes and controllerNodes settings"],
  ["rule/(hub-split-(vcpu|saving)|failover-saving)", "the minManagementClusters setting"],
  ["rule/node-size-saving", "the pools setting"],
  ["rule/small-pool-nodes", "rule/ladder-small-nodes"]
];

/** The first matching entry applies. */
const withdrawals: readonly Withdrawal[] = [
  [`component/(${PER_NODE_COMPONENTS}|${LOAD_SIZED_COMPONENTS})/(cores|memoryGiB)Per.+`, "component/$1/$2"],
  [`component/(${PER_NODE_COMPONENTS})/storageGB`, "rule/node-system-storage"],
  ["component/nkp-prometheus/storageGB", "rule/prometheus-disk-share"],
  // Only add-on operators have an object count.
  [`component/(?!(?:${addOnOperatorIds.join("|")})/)(.+)PerObject`, "component/$1PerCluster"],

  // A product's larger sizes differ from its smallest only in CPU and memory.
  ["hosted/hypershift-(?:medium|large)/(?!cores|memoryGiB)(.+)", "hosted/hypershift-small/$1"],
  ["disk/etcd/(bytes|times)", "disk/etcd/kBPerWrite"],

  // The model takes only series counts from Red Hat's observability sizing.
  ["metrics/bytes-per-sample", "constant/bytes-per-sample"],
  ["metrics/memory-per-series", "constant/prometheus-memory-per-series"],
  ["metrics/memory-floor", "rule/thanos-memory-floor"],
  ["metrics/cores-base", "rule/thanos-vcpu"],
  ["metrics/cores-per-series", "constant/prometheus-cores-per-million-series"],
  ["metrics/resolutions", "the resolutions setting"],
  ["metrics/volume-compactor", "rule/compactor-disk-floor"],
  ["metrics/volume-store", "rule/thanos-recent-headers"],
  ["metrics/volume-receive", "rule/prometheus-disk-share"],
  ["metrics/series-per-control-plane-node", "metrics/series-per-worker"],
  ["metrics/series-per-namespace", "metrics/series-base"],
  ["metrics/(fitted-series|bought-step|volume-alertmanager|volume-rule)"],

  // Another source always decides these targets.
  ["(?:guide-)?target/.+/(heartbeat|election)", "rule/$1-floor"],
  ["guide-target/.+/(quota|snapshot-count)", "target/etcd/all/$1"],
  ["guide-target/.+/compaction", "target/kube-apiserver/all/compaction"],
  ["guide-target/.+/quota-alarm", "rule/quota-alarm"],
  ["guide-target/.+/(max-wals|max-.*requests-inflight|watch-cache-.+|api-p99-alert)"],
  ["threshold/slo-mutating", "target/k8s/all/api-mutating-p99"],
  ["threshold/slo-read-object", "target/k8s/all/api-read-p99"],
  ["threshold/slo-read-list", "target/k8s/all/api-list-p99"],

  ["workload/(cache-hit|max-pods-(default|raised)|node-mask(-larger)?|scrape-seconds|retention-days)", WORKLOAD_INPUTS],
  ["workload/(scheduler-qps|trace-(share|errors|slow)|packed-utilisation|spot-saving|members)", WORKLOAD_INPUTS],
  ["workload/api-servers", "workload/requests-per-api-server"],
  ["workload/scheduler-stated", "workload/scheduler-benchmark"],
  ["guide/extreme/management-clusters", "rule/extreme-clusters-per-management-cluster"],

  // These are published or measured figures that are kept for reference.
  ["workload/(api-cache-gb|schedulers|scheduler-(latency|evaluations)|dns-ttl|policy-latency|trace-slow-seconds)"],
  ["workload/(utilisation-trigger|unneeded-utilisation)"],
  ["threshold/(object-size|slo-pod-start)"],
  ["constant/(conversion-seconds|conversion-interval|in-memory-machine)"],
  ["layout/move-calls-(source|target)"],
  ["rule/regions-in-the-guide"]
];

const toMatcher = ([pattern, replacement]: Withdrawal) => ({pattern: new RegExp(`^${pattern}$`), replacement});
const removalMatchers = removals.map(toMatcher);
const matchers = [...removalMatchers, ...withdrawals.map(toMatcher)];

/** Returns whether a withdrawn ID is accepted although it has no table row. */
export const isRemovedOverride = (id: string): boolean => removalMatchers.some(({pattern}) => pattern.test(id));

/** Returns whether the ID of a table cell is accepted only for compatibility, and is not applied. */
export const isWithdrawnOverride = (id: string): boolean => matchers.some(({pattern}) => pattern.test(id));

/** Returns the ID or setting to use instead of a withdrawn ID, or `undefined` if the model has no equivalent. */
export function findOverrideReplacement(id: string): string | undefined {
  const match = matchers.find(({pattern}) => pattern.test(id));
  return match?.replacement && id.replace(match.pattern, match.replacement);
}

/** Returns advice for a withdrawn ID, such as "use constant/bytes-per-sample instead". */
export function describeOverrideReplacement(id: string): string {
  const replacement = findOverrideReplacement(id);
  return replacement ? `use ${replacement} instead` : "no calculation uses it";
}

/** Returns a message, without a final period, for each withdrawn ID among a scenario's overrides. */
export function listWithdrawnOverrideNotices(overrides: Readonly<Record<string, number>> = {}): string[] {
  return Object.keys(overrides)
    .filter(isWithdrawnOverride)
    .map((id) => `Override ${id} is ignored: ${describeOverrideReplacement(id)}`);
}
