// Provides sample cluster snapshots in the format that headroom-cluster.sh writes.

/** The lines of a snapshot with made-up values. */
export const lines = [
  "headroom-cluster 1",
  "kubernetes v1.35.2",
  "group argoproj.io",
  "group read",
  "nodes 3 control-plane 4 16384256Ki 103079844Ki",
  "nodes 4 worker 8 32780988Ki 103079844Ki",
  "unread use",
  "manager cluster-api v1.12.3 1 --leader-elect --kube-api-qps=20",
  "manager infrastructure-nutanix v1.8.1 1 --leader-elect=true",
  "etcd --quota-backend-bytes=2147483648",
  "control-planes 140 3",
  "objects clusters.cluster.x-k8s.io 140",
  "objects machines.cluster.x-k8s.io 3100",
  "objects nutanixmachines.infrastructure.cluster.x-k8s.io 3100",
  "database 1.5e+09",
  "api-server 1.7e9 1000 4e9 5000 100000 0",
  "api-server 1.7e9 1020 4e9 5020 102000 0"
];
export const formatSnapshot = (rows: readonly string[]): string => `${rows.join("\n")}\nend ${rows.length}\n`;

/**
 * Returns a snapshot taken on `day`, with 22 machines and 5 MB of etcd data per cluster. `changes` are text
 * replacements.
 */
export function snapshotOn(
  day: string,
  clusters: number,
  ...changes: readonly (readonly [string | RegExp, string])[]
): string {
  const fleet = lines
    .join("\n")
    .replace("\n", `\ntaken ${Date.parse(day) / 1000}\nfingerprint 1234567\n`)
    .replace(/ 140\b/g, ` ${clusters}`)
    .replaceAll(" 3100", ` ${22 * clusters}`)
    .replace("1.5e+09", String(5e6 * clusters))
    .replace("unread use", `objects secrets ${30 * clusters}`);
  return formatSnapshot(changes.reduce((text, [from, to]) => text.replace(from, to), fleet).split("\n"));
}
