// Generates sample snapshots for the health check. They are synthetic: no real cluster was recorded.

import type {NamedTextFile} from "./snapshot-history.js";

const SECONDS_PER_DAY = 86_400;
const MACHINES_PER_CLUSTER = 22;

/** The values of the three sample snapshots. The fleet adds 10 clusters a month, with etcd's default 2 GiB quota. */
const history = [
  {daysAgo: 61, clusters: 120, databaseMB: 960, apiServerGB: 4.1},
  {daysAgo: 30, clusters: 130, databaseMB: 1_040, apiServerGB: 4.4},
  {daysAgo: 0, clusters: 140, databaseMB: 1_120, apiServerGB: 4.7}
];

/** Returns three monthly snapshots in the format of headroom-cluster.sh. The newest is dated `today`, an ISO date. */
export function createSampleSnapshots(today: string): NamedTextFile[] {
  return history.map(({daysAgo, clusters, databaseMB, apiServerGB}, index) => {
    const taken = Date.parse(today) / 1_000 - daysAgo * SECONDS_PER_DAY;
    const machines = MACHINES_PER_CLUSTER * clusters;
    const lines = [
      "headroom-cluster 1",
      `taken ${taken}`,
      "fingerprint 1",
      "kubernetes v1.35.2",
      "group argoproj.io",
      "group read",
      "nodes 3 control-plane 4 16384256Ki 103079844Ki",
      "nodes 4 worker 8 32780988Ki 103079844Ki",
      "manager cluster-api v1.13.1 1 --leader-elect --kube-api-qps=20",
      "manager infrastructure-vsphere v1.16.0 1 --leader-elect",
      "etcd --quota-backend-bytes=2147483648",
      `control-planes ${clusters} 3`,
      `objects clusters.cluster.x-k8s.io ${clusters}`,
      `objects machinedeployments.cluster.x-k8s.io ${2 * clusters}`,
      `objects machines.cluster.x-k8s.io ${machines}`,
      `objects vspheremachines.infrastructure.cluster.x-k8s.io ${machines}`,
      `objects vspherevms.infrastructure.cluster.x-k8s.io ${machines}`,
      `objects kubeadmconfigs.bootstrap.cluster.x-k8s.io ${machines}`,
      `objects ipaddressclaims.ipam.cluster.x-k8s.io ${machines}`,
      `objects machinesets.cluster.x-k8s.io ${4 * clusters}`,
      `objects kubeadmcontrolplanes.controlplane.cluster.x-k8s.io ${clusters}`,
      `objects vsphereclusters.infrastructure.cluster.x-k8s.io ${clusters}`,
      `objects secrets ${30 * clusters}`,
      `database ${databaseMB}e6`,
      `api-server 1 ${taken} ${apiServerGB}e9 5000 100000 0`,
      `api-server 1 ${taken + 20} ${apiServerGB}e9 5005 101200 0`
    ];
    return {name: `sample-${index + 1}.txt`, text: `${lines.join("\n")}\nend ${lines.length}\n`};
  });
}
