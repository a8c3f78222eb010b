// Translates Cluster API Operator resources into the provider names and flags that the operator derives from them.

import {type ParsedConfigLine, trimQuotesAndPunctuation} from "./lines.js";
import {findProviderForHelmFeatureGates, parseCapiProviderFromHelmKey} from "./operator-chart.js";

/**
 * Returns the provider label of a Cluster API Operator resource, such as "infrastructure-azure", or `undefined` for any
 * other kind.
 */
export function getClusterctlProviderLabel(kind: string, name: string): string | undefined {
  if (kind === "CoreProvider") return "cluster-api";
  const [, type] = /^(Infrastructure|ControlPlane|Bootstrap)Provider$/.exec(kind) ?? [];
  return type && `${type.replace(/\B[A-Z]/, "-$&").toLowerCase()}-${name}`;
}

/**
 * Maps the fields under `spec.manager` in a Cluster API Operator resource to the controller flags that they set.
 * Source: cluster-api-operator, component_customizer.go.
 */
const FLAGS_BY_FIELD = new Map([
  ["cacheNamespace", "namespace"],
  ["health.healthProbeBindAddress", "health-addr"],
  ["leaderElection.leaderElect", "leader-elect"],
  ["leaderElection.leaseDuration", "leader-elect-lease-duration"],
  ["leaderElection.renewDeadline", "leader-elect-renew-deadline"],
  ["leaderElection.resourceName", "leader-election-id"],
  ["leaderElection.retryPeriod", "leader-elect-retry-period"],
  ["maxConcurrentReconciles", "max-concurrent-reconciles"],
  ["metrics.bindAddress", "metrics-bind-addr"],
  ["profilerAddress", "profiler-address"],
  ["syncPeriod", "sync-period"],
  ["verbosity", "v"],
  ["webhook.certDir", "webhook-cert-dir"],
  ["webhook.host", "webhook-host"],
  ["webhook.port", "webhook-port"]
]);

const formatFeatureGates = ({children}: ParsedConfigLine) =>
  `--feature-gates=${[...children.values()].map((gate) => `${gate.key}=${trimQuotesAndPunctuation(gate.value)}`).join()}`;

/**
 * Converts a provider's `manager` field, in a resource or in Helm values, to a flag such as "--sync-period=10m".
 * Returns `undefined` for other lines.
 */
export function convertCapiOperatorFieldToFlag(line: ParsedConfigLine): string | undefined {
  if (findProviderForHelmFeatureGates(line)) return formatFeatureGates(line);

  const {key, value, above, children} = line;
  let path = key;
  let ancestor = above;
  for (let steps = 0; steps < 2 && ancestor && ancestor.key !== "manager"; steps++) {
    path = `${ancestor.key}.${path}`;
    ancestor = ancestor.above;
  }
  const provider = ancestor?.key === "manager" ? ancestor.above : undefined;
  if (!provider || (provider.key !== "spec" && !parseCapiProviderFromHelmKey(provider))) return undefined;

  if (path === "featureGates" && children.size) return formatFeatureGates(line);
  const name = path.startsWith("controller.groupKindConcurrency.")
    ? `${key.replace(/\..*/, "").toLowerCase()}-concurrency`
    : FLAGS_BY_FIELD.get(path);
  return name && `--${name}=${trimQuotesAndPunctuation(value)}`;
}
