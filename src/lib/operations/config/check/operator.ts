import {type Line, plain} from "./lines.js";

/** A provider of cluster-api-operator as its label names it, "infrastructure-azure"; undefined for any other kind. */
export function providerName(kind: string, name: string): string | undefined {
  if (kind === "CoreProvider") return "cluster-api";
  const [, type] = /^(Infrastructure|ControlPlane|Bootstrap)Provider$/.exec(kind) ?? [];
  return type && `${type.replace(/\B[A-Z]/, "-$&").toLowerCase()}-${name}`;
}

/** Fields below `manager` that the operator turns into flags. Source: cluster-api-operator, component_customizer.go. */
const flags = new Map([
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

/** The flag that the operator makes of a line below `spec.manager`, "--sync-period=10m"; undefined for any other line. */
export function managerFlag({key, value, above, below}: Line): string | undefined {
  let [path, at] = [key, above];
  for (let steps = 0; steps < 2 && at && at.key !== "manager"; steps++) [path, at] = [`${at.key}.${path}`, at.above];
  if (at?.key !== "manager" || at.above?.key !== "spec") return undefined;
  if (path === "featureGates" && below.size)
    return `--feature-gates=${[...below.values()].map((gate) => `${gate.key}=${plain(gate.value)}`).join()}`;
  const name = path.startsWith("controller.groupKindConcurrency.")
    ? `${key.replace(/\..*/, "").toLowerCase()}-concurrency`
    : flags.get(path);
  return name && `--${name}=${plain(value)}`;
}
