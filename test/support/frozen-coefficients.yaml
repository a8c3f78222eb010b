# The coefficients that tests of behavior read, by table, row and column. They replace the values in data/, so changing
# a coefficient there changes none of these tests. A cell that is not listed keeps its live value.

rules.csv:
  machines-per-cluster: {value: 20}
  xl-clusters-per-management-cluster: {value: 600}
  xl-machines-per-management-cluster: {value: 15000}
  extreme-clusters-per-management-cluster: {value: 500}
  xl-rows-from-clusters: {value: 167}
  xl-rows-from-machines: {value: 3333}
  hubs-at-least: {value: 3}
  object-storage-clusters: {value: 2000}
  clusters-per-shard: {value: 150}
  heartbeat-floor: {value: 100}
  election-floor: {value: 1000}
  election-rtts: {value: 10}
  election-ceiling: {value: 50000}
  stretched-rtt: {value: 10}
  quota-alarm: {value: 75}
  edition-plan-share: {value: 0.5}
  regions-in-the-guide: {value: 3}
  density-low: {value: 5}
  density-high: {value: 50}
  prometheus-memory-share: {value: 70}
  prometheus-disk-share: {value: 80}
  metrics-outage-hours: {value: 4}
  receive-replica-size: {value: 1.21}
  trim-metrics: {value: 1}
  alert-metrics: {value: 1}
  metrics-peak-disk-share: {value: 90}
  metrics-block-hours: {value: 2}
  prometheus-replicas: {value: 2}
  controller-replicas: {value: 2}
  nkp-series-per-cluster: {value: 400}
  control-plane-nodes: {value: 3}
  controller-nodes: {value: 2}
  worker-vcpu: {value: 8}
  worker-memory: {value: 32}
  node-pods: {value: 110}
  dense-node-pods: {value: 250}
  network-pods-per-node: {value: 2}
  control-plane-static-pods: {value: 4}
  gke-reserved-tier-1: {value: 4}
  gke-reserved-share-1: {value: 25}
  gke-reserved-tier-2: {value: 4}
  gke-reserved-share-2: {value: 20}
  gke-reserved-tier-3: {value: 8}
  gke-reserved-share-3: {value: 10}
  gke-reserved-tier-4: {value: 112}
  gke-reserved-share-4: {value: 6}
  gke-reserved-share-5: {value: 2}
  gke-eviction-memory: {value: 0.0977}
  workload-control-plane-vcpu: {value: 4}
  workload-control-plane-memory: {value: 16}
  own-nodes-from: {value: 80}
  flux-helm-release-share: {value: 45}
  flux-kustomization-share: {value: 45}
  flux-source-share: {value: 10}
  azure-subnet-share: {value: 25}
  no-conversion-factor: {value: 2}
  etcd-default-quota: {value: 8} # so that NKP reaches the other limits. etcd-quota.test.ts reads the live value
  etcd-request-size: {value: 1.5}
  flux-helm-release-seconds: {value: 0.49}
  flux-change-seconds: {value: 0.46}
  flux-round-trips: {value: 60}
  flux-interval: {value: 10}
  node-vcpu-floor: {value: 4}
  node-memory-floor: {value: 16}
  large-api-vcpu: {value: 8}
  node-storage-floor: {value: 100}
  node-system-storage: {value: 40}
  acm-storage: {value: 588}
  acm-storage-per-cluster: {value: 0.307}
  data-foundation-vcpu: {value: 30}
  data-foundation-memory: {value: 72}
  node-vcpu-cap: {value: 32}
  node-memory-cap: {value: 128}
  metrics-node-vcpu: {value: 16}
  etcd-memory-floor: {value: 8}
  etcd-memory-quotas: {value: 2}
  etcd-example-data: {value: 500}
  etcd-storage-floor: {value: 50}
  etcd-storage-quotas: {value: 3}
  compactor-disk-floor: {value: 100}
  series-per-container: {value: 9}
  alert-series-per-container: {value: 1}
  series-per-vcpu: {value: 8}
  downsampling-raw-days: {value: 12}
  downsampling-five-minute-days: {value: 14}
  compactor-days: {value: 14}
  xl-policy-cap: {value: 600}
  guide-above-demand: {value: 3}
  costs-alike: {value: 1}
  utilisation-tight: {value: 0.7}
  measured-clusters: {value: 2000}
  hub-clusters: {value: 3619}
  place-by-load: {value: 1}
  design-saving: {value: 5}
  server-switch-saving: {value: 5}
  nominal-license-usd-per-core: {value: 135}
  ladder-vcpu: {value: 8}
  ladder-small-nodes: {value: 5}
  ladder-standard-nodes: {value: 10}
  ladder-reduction: {value: 1.8}
  ladder-memory-ratio: {value: 1.4}
  node-disk-cost: {value: 5}
  tier-split-premium: {value: 8}
  early-cluster-months: {value: 36}
  worker-replace-premium: {value: 25}
  forecast-tolerance: {value: 5}
  bare-metal-reserve: {value: 8}
  server-gib-per-vcpu: {value: 2}
  canary-machines: {value: 6}
  capa-sync-period: {value: 10}
  workers-busy: {value: 70}
  longest-sync-period: {value: 20}
  qps-used: {value: 50}
  workers-per-control-plane-vcpu: {value: 15}
  workers-per-control-plane-gib: {value: 3.75}
  hosted-nodes: {value: 3}
  hosted-node-vcpu: {value: 16}
  hosted-node-memory: {value: 64}
  hosted-node-pods: {value: 250}
  hosted-etcd-iops: {value: 50}
  hosted-node-use: {value: 80}
  hosted-objects-per-pod: {value: 2}
  hosted-etcd-base: {value: 5}
  hosted-etcd-per-pod: {value: 16}
  hosted-nkp-crds: {value: 100}
  kamaji-datastore-tenants: {value: 100}
  largest-vcpu-onprem: {value: 88}
  largest-memory-onprem: {value: 344}
  etcd-ios-per-write: {value: 3.3}
  thanos-vcpu: {value: 2}
  thanos-memory-floor: {value: 2}
  thanos-pod-share: {value: 75}
  receive-node-vcpu: {value: 8}
  site-querier-memory-cap: {value: 16}
  receive-ruler-memory: {value: 0.25}
  mixin-rule-seconds: {value: 180}
  mixin-rulers: {value: 1}
  mixin-series-per-pod: {value: 16}
  mixin-series-per-node: {value: 400}
  mixin-largest-rule-series: {value: 5}
  mixin-rule-samples: {value: 300}
  receive-reader-cores: {value: 0.25}
  receive-router-cores: {value: 2}
  thanos-five-minute-days: {value: 90}
  thanos-raw-days: {value: 30}
  receive-catch-up: {value: 2}
  thanos-store-disk-share: {value: 80}
  thanos-frontend-memory: {value: 512}
  thanos-index-cache-share: {value: 10}
  thanos-memory-per-vcpu: {value: 8}
  thanos-memory-cap: {value: 64}
  thanos-stream-series: {value: 5000000}
  receive-cloud-series: {value: 300000}
  thanos-recent-headers: {value: 10}
  thanos-max-query-series: {value: 500000}
  thanos-query-seconds: {value: 30}
  thanos-query-samples: {value: 720}
  thanos-medium-resolution: {value: 300}
  thanos-low-resolution: {value: 3600}
  compactor-concurrency: {value: 1}
  compactor-utilization: {value: 25}
  compactor-disk-share: {value: 60}
  compactor-margin-cap: {value: 10000}
  thanos-instances: {value: 2}
  licence-vcpu-per-core: {value: 2}
  vsphere-min-cores: {value: 16}
  window-samples: {value: 4}
  platform-growth-unknown: {value: 100}
  nkp-workspaces: {value: 1}
  nkp-cluster-objects: {value: 76}
  nkp-starter-cluster-objects: {value: 48}
  nkp-largest-type-share: {value: 25}
  nkp-request-share: {value: 100}
  maker-size-used: {value: 50}
  api-server-request: {value: 0.25}
  control-plane-request: {value: 0.3}
  etcd-request: {value: 0.1}
  nat-gateways-aws: {value: 3}
  nat-gateways-azure: {value: 1}
  nat-gateways: {value: 1}
  hosted-node-interfaces: {value: 7}
  argo-reconciliation: {value: 3}
  argo-render-seconds: {value: 2}
  argo-max-renders: {value: 20}
  argo-repo-server-share: {value: 25}
  hub-resync-minutes: {value: 10}
  peered-networks-azure: {value: 500}
  peered-networks-gcp: {value: 25}
  peered-networks: {value: 125}
  small-fleet-clusters: {value: 10}
  usual-fleet-clusters: {value: 60}
  compact-vcpu-floor: {value: 2}
  compact-memory-floor: {value: 8}
  application-objects: {value: 18}
  own-operator-workers: {value: 1}
  own-operator-seconds: {value: 0.5}
  memory-kept: {value: 7.5}
  nutanix-hosts: {value: 3}
  nutanix-rf3-hosts: {value: 5}
  backup-snapshots: {value: 30}
  objects-workers: {value: 3}
  objects-worker-vcpu: {value: 10}
  objects-worker-memory: {value: 32}
  existing-object-store-price: {value: 10}
  objects-balancers: {value: 2}
  objects-balancer-vcpu: {value: 2}
  objects-balancer-memory: {value: 4}
  ceph-nodes: {value: 3}
  ceph-copies: {value: 3}
  ceph-node-vcpu: {value: 8}
  ceph-node-memory: {value: 20}
  ceph-drive-memory: {value: 8}
  ceph-monitor-vcpu: {value: 2}
  ceph-monitor-storage: {value: 100}
  ceph-node-tb: {value: 16.8}

limits.csv:
  etcd-db: {value: 8}
  objects-per-type: {value: 10000}
  bytes-per-type: {value: 100}
  objects-per-namespace: {value: 1500}
  bytes-per-namespace: {value: 15}
  custom-resources: {value: 1000000}
  custom-resource-bytes: {value: 4000}
  namespaces: {value: 10000}
  api-memory: {value: 60}
  api-cpu: {value: 70}
  client-qps: {value: 100}
  client-wave: {value: 100}
  controller-memory: {value: 80}
  controller-cpu: {value: 70}
  etcd-writes: {value: 1000}
  series: {value: 10000000}
  nodes-per-workload-cluster: {value: 5000}
  clusters-per-management-cluster: {value: 500}
  ip-addresses: {value: 100}
  provisioning-window: {value: 100}
  platform-clusters: {value: 100}
  platform-machines: {value: 100}
  platform-memory: {value: 100}
  platform-cpu: {value: 100}
  hosted-pods: {value: 34320}
  nkp-objects: {value: 64000}
  nkp-clusters: {value: 1200}

demand/auxiliary-controllers.csv:
  aso: {memoryLimitMiB: 512}
  orc: {memoryLimitMiB: 128}
  in-cluster-ipam: {memoryLimitMiB: 128}
  kamaji: {memoryLimitMiB: 100}
  kamaji-provider: {memoryLimitMiB: 128}
  k0smotron: {memoryLimitMiB: 128}
  kkp-seed: {memoryLimitMiB: 1024}

demand/constants.csv:
  object-size: {low: 0.85, likely: 1, high: 1.3}
  base-database: {low: 8, likely: 12, high: 150}
  bolt-factor: {low: 1.1, likely: 1.2, high: 1.35}
  writes-per-cluster: {low: 120, likely: 220, high: 350}
  writes-per-machine: {low: 45, likely: 55, high: 75}
  writes-per-replacement: {low: 82, likely: 118, high: 150}
  burst-writes: {low: 30, likely: 40, high: 60}
  written-object: {low: 5.2, likely: 5.7, high: 6.5}
  revision-seconds: {low: 300, likely: 500, high: 600}
  api-base-heap: {low: 95, likely: 105, high: 130}
  crds: {low: 29, likely: 35, high: 60}
  heap-per-crd: {low: 2, likely: 2.5, high: 5}
  heap-per-custom-byte: {low: 5.2, likely: 6.2, high: 7}
  heap-per-native-byte: {low: 0.8, likely: 1, high: 2}
  api-program: {low: 80, likely: 87, high: 100}
  heap-factor: {low: 2.1, likely: 2.4, high: 2.8}
  history-share: {low: 0.45, likely: 0.6, high: 0.75}
  history-seconds: {low: 120, likely: 200, high: 260}
  list-memory-per-machine: {likely: 48, high: 100}
  api-base-cores: {low: 0.03, likely: 0.1, high: 0.2}
  api-cores-per-1000-objects: {low: 0.002, likely: 0.01, high: 0.05}
  api-cores-per-1000-objects-to-v1.4: {low: 0.002, likely: 0.01, high: 0.45}
  conversion-seconds: {low: 2.5, likely: 3.5, high: 5}
  conversion-interval: {low: 300, likely: 330, high: 360}
  api-seconds-per-cluster: {low: 4, likely: 9, high: 24}
  api-seconds-per-machine: {low: 0.7, likely: 1.4, high: 3}
  uncrowded: {low: 50, likely: 50, high: 50}
  api-seconds-per-replacement: {low: 2.5, likely: 4.5, high: 6}
  api-seconds-per-write: {low: 0.005, likely: 0.015, high: 0.025}
  api-seconds-per-read: {low: 0.0021, likely: 0.0027, high: 0.0031}
  autoscaler-reads: {low: 1.6, likely: 1.7, high: 3.4}
  autoscaler-memory-per-machine: {low: 60, likely: 70, high: 95}
  fleet-seconds-per-write: {low: 0.001, likely: 0.003, high: 0.01}
  api-seconds-per-crowded: {low: 1, likely: 2.8, high: 5}
  core-seconds-per-crowded: {low: 0.2, likely: 0.5, high: 1}
  fragmentation: {low: 1.2, likely: 1.5, high: 2.0}
  core-memory: {low: 65, likely: 82, high: 120}
  core-memory-per-cluster: {low: 0.6, likely: 1, high: 1.5}
  core-memory-per-machine: {low: 0.17, likely: 0.235, high: 0.33}
  kcp-memory: {low: 60, likely: 84, high: 120}
  kcp-memory-per-cluster: {low: 0.9, likely: 1.45, high: 2.2}
  kcp-memory-per-machine: {low: 0.055, likely: 0.075, high: 0.12}
  cabpk-memory: {low: 50, likely: 66, high: 100}
  cabpk-memory-per-cluster: {low: 0.3, likely: 0.4, high: 0.7}
  cabpk-memory-per-cluster-to-v1.4: {likely: 0.01, high: 0.1}
  cabpk-memory-per-machine: {low: 0.023, likely: 0.034, high: 0.055}
  cabpk-older-cache: {low: 1.3, likely: 1.5, high: 1.7}
  core-newer-cache: {low: 1, likely: 1, high: 1}
  manager-memory-at-rest: {low: 0.6, likely: 0.71, high: 0.9}
  memory-per-busy-cluster: {low: 0.6, likely: 0.8, high: 2.2}
  busy-clusters: {low: 50, likely: 100, high: 100}
  core-cpu-per-cluster: {low: 0.04, likely: 0.5, high: 1.5}
  core-cpu-per-cluster-to-v1.4: {low: 0.04, likely: 0.5, high: 4}
  kcp-cpu-per-cluster: {low: 0.04, likely: 0.35, high: 1.5}
  kcp-cpu-per-cluster-to-v1.4: {low: 0.04, likely: 0.35, high: 16.6}
  cabpk-cpu-per-machine: {low: 0.003, likely: 0.02, high: 0.2}
  etcd-seconds-per-cluster: {low: 0.2, likely: 0.46, high: 1}
  etcd-seconds-per-machine: {low: 0.06, likely: 0.115, high: 0.25}
  core-seconds-per-cluster: {low: 1.5, likely: 2.6, high: 5}
  core-seconds-per-machine: {low: 0.19, likely: 0.325, high: 0.65}
  kcp-seconds-per-cluster: {low: 1.7, likely: 2.55, high: 5}
  kcp-seconds-per-machine: {likely: 0.04, high: 0.1}
  cabpk-seconds-per-cluster: {high: 0.2}
  cabpk-seconds-per-machine: {low: 0.09, likely: 0.135, high: 0.3}
  manager-start: {low: 0.3, likely: 0.8, high: 1.5}
  core-restart-calls: {low: 15, likely: 22, high: 30}
  core-restart-calls-per-cluster: {low: 5, likely: 10, high: 11}
  core-restart-calls-per-machine: {low: 2, likely: 3, high: 4}
  kcp-restart-calls: {low: 5, likely: 10, high: 15}
  kcp-restart-calls-per-cluster: {low: 6, likely: 9, high: 10}
  kcp-restart-calls-per-machine: {high: 0.1}
  core-restart-ms-per-call: {low: 7, likely: 11, high: 24}
  core-restart-first-calls: {low: 200, likely: 350, high: 500}
  core-restart-first-ms: {likely: 6, high: 10}
  kcp-restart-ms-per-call: {low: 17, likely: 29, high: 36}
  kcp-round-trips: {low: 10, likely: 20, high: 32}
  takeover-seconds-per-cluster: {low: 0.15, likely: 0.27, high: 0.4}
  takeover-seconds-per-machine: {low: 0.024, likely: 0.044, high: 0.06}
  takeover-resyncs: {likely: 0.9, high: 1}
  infrastructure-memory: {low: 45, likely: 62, high: 100}
  infrastructure-memory-per-byte: {low: 3, likely: 4.2, high: 8}
  infrastructure-seconds-per-cluster: {high: 2}
  infrastructure-seconds-per-machine: {low: 0.1, likely: 0.25, high: 2}
  in-memory-machine: {low: 16, likely: 31, high: 41}
  infrastructure-cpu-per-reconcile: {low: 10, likely: 34, high: 100}
  ironic-memory: {low: 820, likely: 860, high: 1700}
  ironic-cpu: {low: 20, likely: 35, high: 100}
  ironic-cpu-per-host: {low: 7, likely: 14, high: 21}
  ironic-cpu-most: {low: 1000, likely: 1000, high: 5000}
  bmo-memory: {low: 20, likely: 30, high: 62}
  bmo-memory-per-host: {low: 0.01, likely: 0.046, high: 0.1}
  bmo-cpu: {low: 1, likely: 1, high: 10}
  bmo-cpu-per-host: {low: 0.02, likely: 0.1, high: 1}
  ipam-memory: {low: 12, likely: 15, high: 62}
  ipam-cpu: {low: 1, likely: 2, high: 20}
  kamaji-memory: {low: 20, likely: 20, high: 100}
  kamaji-memory-per-cluster: {low: 4, likely: 5.8, high: 8}
  kamaji-cpu: {low: 100, likely: 100, high: 100}
  kamaji-cpu-per-cluster: {likely: 5.5, high: 11}
  kamaji-provider-memory: {low: 64, likely: 160, high: 512}
  kamaji-provider-memory-per-cluster: {low: 0.3, likely: 0.4, high: 2.2}
  kamaji-provider-cpu: {low: 10, likely: 10, high: 500}
  k0smotron-memory: {low: 45, likely: 64, high: 100}
  k0smotron-memory-per-cluster: {low: 0.1, likely: 0.36, high: 2.2}
  k0smotron-cpu: {low: 10, likely: 250, high: 500}
  hypershift-operator-memory: {low: 150, likely: 150, high: 300}
  hypershift-operator-memory-per-cluster: {low: 2, likely: 5.8, high: 20}
  hypershift-operator-cpu: {low: 10, likely: 100, high: 1200}
  kkp-seed-memory: {low: 100, likely: 100, high: 512}
  kkp-seed-memory-per-cluster: {low: 2, likely: 5.8, high: 20}
  kkp-seed-cpu: {low: 200, likely: 200, high: 500}
  aso-memory: {low: 256, likely: 384, high: 768}
  aso-memory-per-cluster: {low: 0.09, likely: 0.13, high: 0.25}
  aso-cpu: {low: 200, likely: 200, high: 500}
  orc-memory: {low: 45, likely: 64, high: 100}
  orc-memory-per-cluster: {likely: 0.02, high: 0.4}
  orc-cpu: {low: 10, likely: 10, high: 500}
  in-cluster-ipam-memory: {low: 45, likely: 64, high: 100}
  in-cluster-ipam-memory-per-machine: {low: 0.011, likely: 0.016, high: 0.03}
  in-cluster-ipam-cpu: {low: 10, likely: 10, high: 500}
  calls-per-reconcile: {likely: 1, high: 4}
  seconds-per-reconcile: {low: 0.05, likely: 0.2, high: 2}
  node-lease-writes: {low: 0.1, likely: 0.1, high: 0.1}
  leader-lease-writes: {low: 0.5, likely: 0.5, high: 0.5}
  leaders: {low: 8, likely: 8, high: 8}
  events-per-machine-hour: {likely: 0.05, high: 1}
  patches-per-machine-hour: {likely: 0.2, high: 6}
  etcd-memory: {low: 70, likely: 77, high: 100}
  etcd-memory-per-byte: {low: 1.25, likely: 1.73, high: 2.7}
  own-series: {low: 30000, likely: 50000, high: 150000}
  series-per-management-node: {low: 500, likely: 1000, high: 2000}
  pods-per-node: {low: 15, likely: 30, high: 60}
  containers-per-pod: {low: 1, likely: 1, high: 3}
  series-per-pod: {low: 16.6, likely: 22.7, high: 25}
  series-per-trimmed-pod: {low: 14.6, likely: 18.7, high: 21}
  series-per-node: {low: 40, likely: 50, high: 70}
  series-per-api-server: {low: 100, likely: 200, high: 600}
  alert-series-per-pod: {low: 5.7, likely: 6.3, high: 17}
  alert-series-per-node: {low: 40, likely: 51, high: 90}
  alert-series-per-kubelet: {low: 55, likely: 72, high: 90}
  alert-series-per-api-server: {low: 100, likely: 150, high: 400}
  vcpu-per-worker: {low: 4, likely: 8, high: 16}
  unfiltered-series: {low: 3, likely: 5, high: 12}
  prometheus-memory: {low: 45, likely: 160, high: 1000}
  prometheus-memory-per-series: {low: 3, likely: 7.5, high: 11}
  bytes-per-sample: {low: 1, likely: 1.5, high: 2}
  wal-bytes-per-sample: {low: 4.2, likely: 4.4, high: 4.6}
  backlog-bytes-per-sample: {low: 11, likely: 13.7, high: 16}
  head-hours: {low: 3, likely: 3, high: 3}
  prometheus-cores-per-million-series: {low: 0.3, likely: 1, high: 2.84}
  probes-per-cluster: {low: 3, likely: 3, high: 3}
  connections-per-cluster: {low: 3, likely: 3, high: 6}
  addresses-per-machine: {low: 3, likely: 3, high: 3}
  downsampled-aggregates: {low: 1.5, likely: 4.5, high: 6}
  thanos-base-memory: {low: 60, likely: 70, high: 100}
  thanos-header-base: {low: 0.06, likely: 0.075, high: 0.1}
  thanos-header-per-series: {low: 1.2, likely: 1.3, high: 1.4}
  thanos-header-memory: {low: 1.05, likely: 1.1, high: 1.4}
  thanos-filtered-label-factor: {low: 44, likely: 44, high: 44}
  thanos-label-factor: {low: 5.5, likely: 11, high: 18}
  thanos-pod-churn: {low: 0.12, likely: 0.15, high: 0.4}
  thanos-store-caches: {low: 1000, likely: 2000, high: 3000}
  receive-router-memory: {low: 120, likely: 500, high: 1000}
  receive-router-cpu: {low: 3, likely: 6.8, high: 14}
  receive-ingester-cpu: {low: 4, likely: 8.6, high: 17}
  receive-memory-per-series: {low: 5, likely: 7.2, high: 11}
  thanos-hot-blocks: {low: 2, likely: 4, high: 26}
  thanos-queried-series: {low: 0.5, likely: 1, high: 2}
  thanos-query-per-series: {low: 4, likely: 5.5, high: 7}
  thanos-query-per-sample: {low: 3, likely: 4.2, high: 6}
  thanos-query-cpu-per-series: {low: 18, likely: 30, high: 45}
  thanos-query-cpu-per-sample: {low: 35, likely: 62, high: 95}
  thanos-store-per-series: {low: 1, likely: 1.3, high: 2}
  thanos-store-per-sample: {low: 3, likely: 3.8, high: 6}
  compactor-source-ratio: {low: 1, likely: 1.02, high: 1.6}
  compactor-cpu: {low: 0.15, likely: 0.22, high: 0.45}
  compaction-memory: {low: 50, likely: 70, high: 100}
  compaction-memory-per-series: {low: 10, likely: 16, high: 60}
  compactor-memory-reserve: {low: 250, likely: 750, high: 1250}
  deduplication-memory: {low: 90, likely: 120, high: 160}
  deduplication-memory-per-series: {low: 700, likely: 925, high: 43000}
  object-days-beyond: {low: 4, likely: 15, high: 32}
  state-metrics-memory: {low: 30, likely: 50, high: 100}
  state-metrics-memory-per-series: {low: 0.7, likely: 3, high: 9}
  memory-per-watcher: {low: 20, likely: 100, high: 500}
  api-seconds-per-resync: {low: 0.002, likely: 0.015, high: 0.037}
  relist-memory-per-byte: {likely: 1, high: 13}
  argo-render-memory: {low: 0.1, likely: 0.25, high: 5.6}
  argo-memory-per-pod: {low: 14, likely: 31, high: 62}
  argo-memory-per-crd: {low: 590, likely: 640, high: 1300}
  workload-crds: {low: 10, likely: 40, high: 150}
  argo-memory-allowance: {likely: 30, high: 100}
  argo-application-size-per-object: {low: 0.37, likely: 0.37, high: 0.37}
  argo-resync-per-object: {low: 1.1, likely: 2.4, high: 3.2}
  vendor-sized-usage: {low: 0.5, likely: 1, high: 2}
  benchmarked-platform-usage: {low: 0.85, likely: 1, high: 1.5}

demand/creation-writes.csv:
  machine: {percent: 30.1}
  infrastructure-machine: {percent: 16.4}
  kubeadmconfig: {percent: 15.3}
  cluster: {percent: 12.1}
  event: {percent: 7.1}
  kubeadmcontrolplane: {percent: 5.7}
  machinedeployment: {percent: 3.9}
  machinehealthcheck: {percent: 2.6}
  machineset: {percent: 2.6}
  secret: {percent: 2.2}
  infrastructure-cluster: {percent: 1.1}
  template: {percent: 0.9}

demand/disk-writes.csv:
  prometheus: {bytes: 9, times: 10, kBPerWrite: 64, iopsAtLeast: 100, writeMs: 20}
  thanos-store: {bytes: 0.15, times: 10, kBPerWrite: 64, iopsAtLeast: 100, writeMs: 20}
  thanos-compactor: {bytes: 12, times: 4, kBPerWrite: 64, iopsAtLeast: 100, writeMs: 50}
  object-storage: {bytes: 6.6, times: 4, kBPerWrite: 16000, iopsAtLeast: 10, writeMs: 200}
  logs: {bytes: 12000, times: 5, kBPerWrite: 64, iopsAtLeast: 100, writeMs: 50}
  etcd: {times: 1, kBPerWrite: 4}

demand/hosted-control-planes.csv:
  hypershift-small: {workersTo: 10, pods: 78, routers: 3, balancers: 1, volumes: 3, surgePercent: 25, atOnce: 10, coresLow: 2.9, cores: 6, coresHigh: 11.9, memoryGiBLow: 11.1, memoryGiB: 22, memoryGiBHigh: 22, storageGB: 25.8, objectKB: 8}
  hypershift-medium: {workersTo: 100, pods: 78, routers: 3, balancers: 1, volumes: 3, surgePercent: 25, atOnce: 10, coresLow: 2.9, cores: 14, coresHigh: 20.9, memoryGiBLow: 11.1, memoryGiB: 47, memoryGiBHigh: 47, storageGB: 25.8, objectKB: 8}
  hypershift-large: {pods: 78, routers: 3, balancers: 1, volumes: 3, surgePercent: 25, atOnce: 10, coresLow: 2.9, cores: 24, coresHigh: 24, memoryGiBLow: 11.1, memoryGiB: 86, memoryGiBHigh: 86, storageGB: 25.8, objectKB: 8}
  kkp: {pods: 6, volumes: 3, surgePercent: 50, atOnce: 10, coresLow: 0.37, cores: 0.37, coresHigh: 0.92, memoryGiBLow: 1.16, memoryGiB: 1.16, memoryGiBHigh: 4.16, storageGB: 16.1, objectKB: 8, apiServers: 1}
  kamaji: {pods: 2, balancers: 1, surgePercent: 100, atOnce: 1, coresLow: 0.2, cores: 0.44, coresHigh: 1, memoryGiBLow: 0.63, memoryGiB: 0.95, memoryGiBHigh: 7.6, storageGB: 0.33, objectKB: 8, apiServers: 2}
  k0smotron: {pods: 6, balancers: 1, volumes: 3, atOnce: 5, coresLow: 0.4, cores: 1.2, coresHigh: 3.9, memoryGiBLow: 0.2, memoryGiB: 0.62, memoryGiBHigh: 1.64, storageGB: 3.2, objectKB: 8, apiServers: 3}

demand/io.csv:
  etcd-write-amplification: {value: 6}
  etcd-operations-per-commit: {value: 7}
  etcd-kb-per-commit: {value: 35}
  etcd-commits: {value: 10}
  reads-prometheus: {value: 0.5}
  reads-thanos-store: {value: 1}
  reads-thanos-compactor: {value: 1}
  reads-object-storage: {value: 1}
  peak-remote-write: {value: 2}
  peak-upload: {value: 8}
  peak-queries: {value: 10}
  peak-sync: {value: 180}
  peak-controller: {value: 10}
  peak-other: {value: 2}

demand/largest-runs.csv:
  machine: {objects: 26000}
  machine-v1.15: {objects: 26000}
  argo-cd: {objects: 50000}
  fleet: {objects: 25000}
  ocm: {objects: 35000}

demand/object-kinds.csv:
  cluster: {count: 1, bytes: 9070}
  kubeadmcontrolplane: {count: 1, bytes: 9300}
  machinehealthcheck-control-plane: {count: 1, bytes: 2810}
  namespace: {count: 1, bytes: 310}
  serviceaccount: {count: 1, bytes: 110}
  configmap-root-ca: {count: 1, bytes: 2950}
  secret-certificates: {count: 4, bytes: 3150}
  secret-kubeconfig: {count: 1, bytes: 5700}
  machinedeployment: {count: 1, bytes: 6530}
  machineset: {count: 1, bytes: 6650}
  kubeadmconfigtemplate: {count: 1, bytes: 1790}
  machinehealthcheck-worker: {count: 1, bytes: 2720}
  machinehealthcheck-target: {bytes: 36}
  machine-control-plane: {count: 1, bytes: 10690}
  kubeadmconfig-control-plane: {count: 1, bytes: 4910}
  secret-bootstrap-control-plane: {count: 1, bytes: 14300}
  machine-worker: {count: 1, bytes: 7310}
  kubeadmconfig-worker: {count: 1, bytes: 4780}
  secret-bootstrap-worker: {count: 1, bytes: 1850}
  machinepool: {count: 1, bytes: 6500}
  kubeadmconfig-pool: {count: 1, bytes: 4780}
  secret-bootstrap-pool: {count: 1, bytes: 1850}
  machinepool-managed: {count: 1, bytes: 6500}
  machine-pool: {count: 1, bytes: 7310}

demand/series-per-object.csv:
  cluster: {series: 85, conditions: 19, exported: 65}
  kubeadmcontrolplane: {series: 60, conditions: 13, exported: 1}
  machinehealthcheck-control-plane: {series: 13, conditions: 2, exported: 6}
  machinedeployment: {series: 51, conditions: 9}
  machineset: {series: 35, conditions: 7}
  machinehealthcheck-worker: {series: 13, conditions: 2, exported: 6}
  machine-control-plane: {series: 80, conditions: 16, exported: 11}
  kubeadmconfig-control-plane: {series: 18, conditions: 4}
  machine-worker: {series: 59, conditions: 11, exported: 11}
  kubeadmconfig-worker: {series: 18, conditions: 4}
  machinepool: {series: 16, conditions: 1}
  kubeadmconfig-pool: {series: 18, conditions: 4}
  machinepool-managed: {series: 16, conditions: 1}
  machine-pool: {series: 59, conditions: 11, exported: 11}

demand/tenants.csv:
  argo-cd: {meanKBLow: 10.2, meanKB: 13.2, meanKBHigh: 30, crds: 3, writesPerObjectHour: 20}
  flux: {meanKBLow: 3.8, meanKB: 5.5, meanKBHigh: 15, crds: 13, writesPerObjectHour: 12}
  fleet: {meanKBLow: 4, meanKB: 10, meanKBHigh: 30, crds: 12, watchers: 3, writesPerClusterHour: 4}
  ocm: {meanKBLow: 3, meanKB: 6, meanKBHigh: 30, crds: 25, watchers: 5, writesPerClusterHour: 60}
  own: {meanKBLow: 2, meanKB: 5, meanKBHigh: 15, crds: 10, writesPerObjectHour: 6}
  nkp: {meanKBLow: 2, meanKB: 3, meanKBHigh: 8, crds: 260, watchers: 2, writesPerObjectHour: 6}

platform/components.csv:
  nkp-kommander: {cores: 1.1, memoryGiB: 0.875, timesLow: 1, timesHigh: 1}
  nkp-fleet: {coresPerCluster: 0.01, memoryGiBPerCluster: 0.0163, timesLow: 0.25, timesHigh: 2}
  nkp-autoscaler: {coresPerCluster: 0.01, memoryGiBPerCluster: 0.0234, memoryGiBPerMachine: 0.00276, timesLow: 0.45, timesHigh: 1.6}
  nkp-appmanagement: {cores: 0.3, memoryGiB: 0.25, timesLow: 1, timesHigh: 1}
  nkp-ui: {cores: 0.1, memoryGiB: 0.25, timesLow: 1, timesHigh: 1}
  nkp-kubefed: {cores: 0.3, memoryGiB: 0.1875, timesLow: 1, timesHigh: 1}
  nkp-kubetunnel: {cores: 0.2, memoryGiB: 0.1445, timesLow: 1, timesHigh: 1}
  nkp-observer: {cores: 0.1, memoryGiB: 0.125, coresPerCluster: 0.1, memoryGiBPerCluster: 0.125, timesLow: 0.1, timesHigh: 2}
  nkp-operators: {cores: 1.5, memoryGiB: 1.88, timesLow: 1, timesHigh: 1}
  nkp-sign-in: {cores: 0.4, memoryGiB: 0.32, timesLow: 1, timesHigh: 1}
  nkp-ai-navigator: {cores: 0.1, memoryGiB: 0.25, timesLow: 1, timesHigh: 1}
  nkp-dashboard: {cores: 0.4, memoryGiB: 0.7812, timesLow: 1, timesHigh: 1}
  nkp-flux: {cores: 1.5, memoryGiB: 0.8, timesLow: 1, timesHigh: 1}
  nkp-git-operator: {cores: 0.315, memoryGiB: 0.5, storageGB: 13, timesLow: 1, timesHigh: 1}
  nkp-prometheus: {cores: 1.7, memoryGiB: 4.8516, storageGB: 118, timesLow: 1, timesHigh: 1}
  nkp-prometheus-adapter: {cores: 1, memoryGiB: 1.9531, timesLow: 1, timesHigh: 1}
  nkp-thanos-query: {cores: 0.5, memoryGiB: 1, timesLow: 1, timesHigh: 1}
  nkp-central-grafana: {cores: 0.6, memoryGiB: 0.6953, timesLow: 1, timesHigh: 1}
  nkp-opencost: {cores: 0.03, memoryGiB: 0.1611, storageGB: 21, timesLow: 1, timesHigh: 1}
  nkp-insights: {cores: 0.3, memoryGiB: 0.25, timesLow: 1, timesHigh: 1}
  nkp-logging: {cores: 1, memoryGiB: 0.72, storageGB: 97, timesLow: 1, timesHigh: 1}
  nkp-ceph: {cores: 11, memoryGiB: 23.2, storageGB: 204, timesLow: 1, timesHigh: 1}
  nkp-velero: {cores: 0.5, memoryGiB: 0.125, timesLow: 1, timesHigh: 1}
  nkp-gatekeeper: {cores: 0.3, memoryGiB: 1.5, timesLow: 1, timesHigh: 1}
  nkp-traefik: {cores: 1, timesLow: 1, timesHigh: 1}
  nkp-cert-manager: {cores: 0.11, memoryGiB: 0.1562, timesLow: 1, timesHigh: 1}
  nkp-addons: {cores: 0.88, memoryGiB: 1.17, timesLow: 1, timesHigh: 1}
  nkp-node-agents: {cores: 0.205, memoryGiB: 0.2, timesLow: 1, timesHigh: 1}
  argo-cd: {cores: 3, memoryGiB: 3.125, coresPerCluster: 0.001, memoryGiBPerCluster: 0.0297, coresPerObject: 0.00045, memoryGiBPerObject: 0.00115, replicasFrom: 1000, timesLow: 0.44, timesHigh: 6, warnsFromGiB: 32}
  flux: {cores: 0.35, memoryGiB: 0.44, coresPerObject: 0.00029, memoryGiBPerObject: 0.0003, timesLow: 0.45, timesHigh: 15}
  fleet: {cores: 0.1, memoryGiB: 0.25, coresPerCluster: 0.02, memoryGiBPerCluster: 0.04, timesLow: 0.5, timesHigh: 2}
  ocm: {cores: 0.018, memoryGiB: 0.14, coresPerCluster: 0.01, memoryGiBPerCluster: 0.0163, coresPerObject: 0.000017, memoryGiBPerObject: 0.000051, timesLow: 0.25, timesHigh: 2}
  own: {cores: 0.1, memoryGiB: 0.125, memoryGiBPerObject: 0.00003, timesLow: 0.32, timesHigh: 2.5, warnsFromGiB: 1}
  sveltos: {cores: 0.36, memoryGiB: 1.75, timesLow: 1, timesHigh: 1}
  cert-manager: {cores: 0.52, memoryGiB: 0.28, timesLow: 1, timesHigh: 1, warnsFromGiB: 1}
  ingress-nginx: {cores: 0.15, memoryGiB: 0.375, timesLow: 1, timesHigh: 1}
  external-secrets: {cores: 0.3, memoryGiB: 1.5, timesLow: 1, timesHigh: 1}
  kyverno: {cores: 0.4, memoryGiB: 0.3125, timesLow: 1, timesHigh: 1, warnsFromGiB: 0.25}
  gatekeeper: {cores: 0.4, memoryGiB: 2, timesLow: 1, timesHigh: 1}
  velero: {cores: 0.5, memoryGiB: 0.125, timesLow: 1, timesHigh: 1}
  dex: {cores: 0.4, memoryGiB: 0.0625, timesLow: 1, timesHigh: 1}
  opencost: {cores: 0.02, memoryGiB: 0.1074, timesLow: 1, timesHigh: 1}
  loki: {cores: 0.3, memoryGiB: 0.25, timesLow: 1, timesHigh: 1}
  metrics-server: {cores: 0.1, memoryGiB: 0.195, timesLow: 1, timesHigh: 1}
  coredns: {cores: 0.2, memoryGiB: 0.1367, timesLow: 1, timesHigh: 1}
  csi: {cores: 0.43, memoryGiB: 0.94, timesLow: 1, timesHigh: 1}
  central-logs: {cores: 0.5, memoryGiB: 2, coresPerCluster: 0.25, memoryGiBPerCluster: 0.39, timesLow: 0.5, timesHigh: 2}
  harbor: {cores: 2, memoryGiB: 4, storageGB: 40, timesLow: 1, timesHigh: 1}
  vault: {cores: 0.75, memoryGiB: 0.75, storageGB: 30, timesLow: 1, timesHigh: 1}
  keycloak: {memoryGiB: 3.5, timesLow: 1, timesHigh: 1}
  crossplane: {cores: 0.2, memoryGiB: 0.5, timesLow: 1, timesHigh: 1}
  cluster-api-operator: {cores: 0.1, memoryGiB: 0.0977, timesLow: 1, timesHigh: 1}
  kubelet: {cores: 0.18, memoryGiB: 2.2, timesLow: 1, timesHigh: 1}
  log-shipper: {cores: 0.35, memoryGiB: 0.3418, timesLow: 1, timesHigh: 1}
  node-exporter: {cores: 0.1, memoryGiB: 0.0469, timesLow: 1, timesHigh: 1}
  csi-node: {cores: 0.205, memoryGiB: 0.2344, timesLow: 1, timesHigh: 1}

platform/platforms.csv:
  nkp-starter: {vcpu: 14, memoryGiB: 40, workers: 2}
  nkp: {vcpu: 44, memoryGiB: 176, workers: 4}
  rancher: {clustersTo: 500, machinesTo: 5000}
  acm: {clustersTo: 3500}
  palette: {clustersTo: 500, machinesTo: 5000}
  gdc: {clustersTo: 100, machinesTo: 1000}
  aks-local: {clustersTo: 32}

platform/pods.csv:
  nkp-kommander: {pods: 8}
  nkp-autoscaler: {podsPerCluster: 1}
  nkp-appmanagement: {pods: 2}
  nkp-ui: {pods: 1}
  nkp-kubefed: {pods: 3}
  nkp-kubetunnel: {pods: 2}
  nkp-observer: {pods: 1, podsPerCluster: 1}
  nkp-operators: {pods: 10}
  nkp-sign-in: {pods: 4}
  nkp-ai-navigator: {pods: 1}
  nkp-dashboard: {pods: 4}
  nkp-flux: {pods: 7}
  nkp-git-operator: {pods: 2}
  nkp-prometheus: {pods: 3}
  nkp-prometheus-adapter: {pods: 1}
  nkp-thanos-query: {pods: 1}
  nkp-central-grafana: {pods: 1}
  nkp-opencost: {pods: 2}
  nkp-insights: {pods: 3}
  nkp-logging: {pods: 3}
  nkp-ceph: {pods: 21}
  nkp-velero: {pods: 1}
  nkp-gatekeeper: {pods: 3}
  nkp-traefik: {pods: 2}
  nkp-cert-manager: {pods: 4}
  nkp-addons: {pods: 7}
  nkp-node-agents: {pods: 2}
  argo-cd: {pods: 14}
  flux: {pods: 4}
  fleet: {pods: 4}
  ocm: {pods: 6}
  own: {pods: 1}
  sveltos: {pods: 8}
  cert-manager: {pods: 7}
  ingress-nginx: {pods: 3}
  external-secrets: {pods: 3}
  kyverno: {pods: 4}
  gatekeeper: {pods: 4}
  velero: {pods: 1}
  dex: {pods: 2}
  opencost: {pods: 1}
  loki: {pods: 1}
  metrics-server: {pods: 1}
  coredns: {pods: 2}
  csi: {pods: 2}
  central-logs: {pods: 1}
  harbor: {pods: 7}
  vault: {pods: 3}
  keycloak: {pods: 3}
  crossplane: {pods: 2}
  cluster-api-operator: {pods: 1}
  log-shipper: {pods: 1}
  node-exporter: {pods: 1}
  csi-node: {pods: 1}

platform/sizes.csv:
  rancher-small: {clustersTo: 150, machinesTo: 1500, nodes: 3, vcpu: 4, memoryGiB: 16}
  rancher-medium: {clustersTo: 300, machinesTo: 3000, nodes: 3, vcpu: 8, memoryGiB: 32}
  rancher-large: {clustersTo: 500, machinesTo: 5000, nodes: 3, vcpu: 16, memoryGiB: 64}
  palette-small: {clustersTo: 100, machinesTo: 1000, nodes: 3, vcpu: 8, memoryGiB: 16, storageGB: 60}
  palette-medium: {clustersTo: 300, machinesTo: 3000, nodes: 3, vcpu: 16, memoryGiB: 32, storageGB: 100}
  palette-large: {clustersTo: 500, machinesTo: 5000, nodes: 3, vcpu: 32, memoryGiB: 64, storageGB: 120}

platform/use.csv:
  acm-1: {clusters: 1, cores: 7.1, memoryGiB: 98.0, etcdDbMB: 164}
  acm-501: {clusters: 501, cores: 51.1, memoryGiB: 198.1, etcdDbMB: 1589}
  acm-3501: {clusters: 3501, cores: 131.0, memoryGiB: 535.8, etcdDbMB: 5296}

platform/watchers.csv:
  cert-manager: {low: 5, likely: 5, high: 61, requestMiB: 64}
  cainjector: {low: 5, likely: 5, high: 31, requestMiB: 64}
  kyverno: {low: 2.1, likely: 4.3, high: 17, requestMiB: 64}
  external-secrets: {low: 2, likely: 5, high: 15, requestMiB: 512}

platform/writes.csv:
  flux: {writesPerSecond: 6}
  argo-cd: {writesPerSecond: 4}
  nkp-starter: {writesPerSecond: 20, writesPerClusterHour: 360}
  nkp: {writesPerSecond: 20, writesPerClusterHour: 360}
  rancher: {writesPerSecond: 3, writesPerClusterHour: 60}
  acm: {writesPerSecond: 20, writesPerClusterHour: 60}
  palette: {writesPerSecond: 3, writesPerClusterHour: 60}

ladder/beyond.csv:
  10000: {clusters: 10000, machines: 100000}

ladder/control-plane.csv:
  100: {clusters: 100, machines: 1000, etcdMembers: 3, etcdVcpu: 4, etcdMemoryGiB: 16, apiServers: 3, apiServerVcpu: 4, apiServerMemoryGiB: 16, controllerVcpu: 2, controllerMemoryGiB: 4}
  500: {clusters: 500, machines: 5000, etcdMembers: 3, etcdVcpu: 8, etcdMemoryGiB: 32, apiServers: 3, apiServerVcpu: 8, apiServerMemoryGiB: 32, controllerVcpu: 4, controllerMemoryGiB: 8}
  1000: {clusters: 1000, machines: 10000, etcdMembers: 5, etcdVcpu: 16, etcdMemoryGiB: 64, apiServers: 5, apiServerVcpu: 16, apiServerMemoryGiB: 32, controllerVcpu: 8, controllerMemoryGiB: 16}
  5000: {clusters: 5000, machines: 50000, etcdMembers: 5, etcdVcpu: 32, etcdMemoryGiB: 128, apiServers: 7, apiServerVcpu: 32, apiServerMemoryGiB: 64, controllerVcpu: 16, controllerMemoryGiB: 32}

ladder/etcd-hardware.csv:
  below-500: {clustersBelow: 500, membersLow: 3, membersHigh: 3, vcpu: 4, memoryGiB: 16, storageGB: 50, printedMembers: 3}
  500-to-1000: {clustersFrom: 500, clustersBelow: 1000, membersLow: 3, membersHigh: 5, vcpu: 8, memoryGiB: 32, storageGB: 100}
  1000-to-5000: {clustersFrom: 1000, clustersBelow: 5000, membersLow: 5, membersHigh: 5, vcpu: 16, memoryGiB: 64, storageGB: 200, printedMembers: 5}
  5000-and-up: {clustersFrom: 5000, vcpu: 32, memoryGiB: 128, storageGB: 500}

ladder/storage-performance.csv:
  below-1000: {clustersBelow: 1000, diskClass: 1, iops: 1000, latencyMs: 10}
  1000-to-5000: {clustersFrom: 1000, clustersBelow: 5000, diskClass: 2, iops: 5000, latencyMs: 5}
  5000-and-up: {clustersFrom: 5000, diskClass: 2, iops: 10000, latencyMs: 2}

layouts/constants.csv:
  move-calls-source: {low: 4, likely: 5, high: 7}
  move-calls-target: {low: 2, likely: 2, high: 3}
  restore-calls: {low: 2, likely: 2, high: 3}
  move-limit-holds: {likely: 1, high: 1}
  call-ms: {low: 5, likely: 20, high: 100}
  rtt-km-per-ms: {low: 200, likely: 200, high: 200}
  rtt-path-factor: {low: 1.25, likely: 1.55, high: 2.4}
  rtt-fixed: {low: 1, likely: 2, high: 5}
  rtt-anchor-factor: {low: 0.85, likely: 1, high: 1.9}
  hub-alike: {low: 10, likely: 10, high: 10}
  hub-outpost-share: {low: 0.095, likely: 0.095, high: 0.095}
  hub-share: {low: 0.22, likely: 0.22, high: 0.22}
  rtt-satellite: {low: 477, likely: 477, high: 477}
  workload-rtt-advised: {low: 200, likely: 200, high: 200}
  workload-rtt-validated: {low: 50, likely: 50, high: 50}
  sites: {low: 3, likely: 3, high: 3}
  build-management-cluster: {low: 15, likely: 40, high: 120}
  rancher-objects: {low: 1000, likely: 5000, high: 30000}
  rancher-objects-per-cluster: {low: 30, likely: 100, high: 500}
  rancher-reconnect: {low: 5, likely: 10, high: 300}
  upgrade-days-canary: {low: 2, likely: 7, high: 14}
  upgrade-days-environment: {low: 3, likely: 7, high: 28}
  upgrade-days-first: {low: 1, likely: 3, high: 7}
  upgrade-days-rest: {low: 1, likely: 2, high: 5}
  pulling-sites: {low: 100, likely: 100, high: 100}
  workload-mbit-validated: {low: 20, likely: 20, high: 20}

rollout/constants.csv:
  calls-per-cluster: {low: 30, likely: 60, high: 120}
  calls-per-machine: {low: 8, likely: 75, high: 95}
  calls-per-machine-deployment: {low: 10, likely: 20, high: 40}
  node-add: {low: 2, likely: 3.5, high: 5}
  node-drain: {low: 5, likely: 7.5, high: 10}
  created-at-once: {low: 10, likely: 10, high: 20}
  kamaji-seconds-per-cluster: {low: 4.5, likely: 4.5, high: 4.5}
  kkp-seconds-per-cluster: {low: 12, likely: 18, high: 30}
  surge: {low: 1, likely: 1, high: 1}
  argo-sync: {low: 0.24, likely: 0.27, high: 0.32}
  argo-sync-tuned: {low: 0.06, likely: 0.066, high: 0.1}
  argo-sync-per-object: {low: 0.05, likely: 0.13, high: 0.24}

workload/constants.csv:
  pods-per-node: {low: 30, likely: 30, high: 30}
  containers-per-pod: {low: 2, likely: 2, high: 2}
  pods-per-service: {low: 15, likely: 15, high: 15}
  pods-per-namespace: {low: 150, likely: 150, high: 150}
  pods-per-deployment: {low: 3, likely: 5, high: 10}
  pods-per-volume: {low: 3, likely: 3, high: 3}
  pods-per-policy: {low: 150, likely: 150, high: 150}
  volumes: {low: 50000, likely: 50000, high: 50000}
  pods-changed-per-second: {low: 20, likely: 20, high: 20}
  pods-at-churn: {low: 150000, likely: 150000, high: 150000}
  requests-per-node: {low: 2, likely: 2, high: 2}
  requests-per-api-server: {low: 1000, likely: 1000, high: 1000}
  api-servers: {low: 10, likely: 10, high: 50}
  cache-hit: {low: 80, likely: 80, high: 80}
  api-cache-gb: {low: 10, likely: 10, high: 10}
  etcd-connections: {low: 100, likely: 100, high: 100}
  connection-kb: {low: 17, likely: 17, high: 17}
  stream-kb: {low: 18, likely: 18, high: 18}
  watched-types: {low: 60, likely: 100, high: 200}
  watches-per-node: {low: 10, likely: 15, high: 30}
  watches-per-pod: {low: 1, likely: 2, high: 3}
  watch-streams: {low: 10000, likely: 10000, high: 10000}
  status-writes-per-node: {low: 0.0033, likely: 0.0033, high: 0.0033}
  writes-per-pod: {low: 4, likely: 6, high: 10}
  events-per-pod: {low: 2, likely: 3, high: 6}
  event-hours: {low: 1, likely: 1, high: 1}
  pod-kb: {low: 3, likely: 6, high: 12}
  node-kb: {low: 8, likely: 15, high: 25}
  event-kb: {low: 0.5, likely: 0.8, high: 1.2}
  other-share: {low: 50, likely: 100, high: 200}
  schedulers: {low: 5, likely: 5, high: 5}
  scheduler-stated: {low: 1000, likely: 1000, high: 1000}
  scheduler-latency: {low: 1, likely: 1, high: 1}
  scheduler-evaluations: {low: 5000, likely: 5000, high: 5000}
  scheduler-benchmark: {low: 270, likely: 270, high: 270}
  scheduler-qps: {low: 50, likely: 50, high: 50}
  score-base: {low: 50, likely: 50, high: 50}
  score-nodes: {low: 125, likely: 125, high: 125}
  score-least: {low: 5, likely: 5, high: 5}
  score-least-nodes: {low: 100, likely: 100, high: 100}
  pending-seconds: {low: 30, likely: 30, high: 30}
  utilisation-trigger: {low: 80, likely: 80, high: 80}
  nodes-added: {low: 100, likely: 100, high: 100}
  nodes-added-default: {low: 1000, likely: 1000, high: 1000}
  nodes-removed: {low: 10, likely: 10, high: 10}
  nodes-drained-default: {low: 1, likely: 1, high: 1}
  unneeded-utilisation: {low: 50, likely: 50, high: 50}
  unneeded-minutes: {low: 10, likely: 10, high: 10}
  autoscaler-nodes: {low: 1000, likely: 1000, high: 1000}
  max-pods-default: {low: 110, likely: 110, high: 110}
  max-pods-raised: {low: 250, likely: 250, high: 250}
  node-mask: {low: 24, likely: 24, high: 24}
  node-mask-larger: {low: 23, likely: 23, high: 23}
  reserved-addresses: {low: 2, likely: 2, high: 2}
  gateway-addresses: {low: 1, likely: 1, high: 1}
  range-bits: {low: 16, likely: 16, high: 16}
  service-range-bits: {low: 20, likely: 20, high: 20}
  dns-queries-per-pod: {low: 0.2, likely: 0.2, high: 0.2}
  dns-per-replica: {low: 10000, likely: 10000, high: 10000}
  dns-replicas: {low: 3, likely: 3, high: 3}
  dns-internal: {low: 33669, likely: 33669, high: 33669}
  dns-external: {low: 6733, likely: 6733, high: 6733}
  dns-memory-per-object: {low: 0.000858, likely: 0.000858, high: 0.000858}
  dns-memory-base: {low: 49.1, likely: 49.1, high: 49.1}
  dns-cores-per-replica: {low: 256, likely: 256, high: 256}
  dns-nodes-per-replica: {low: 16, likely: 16, high: 16}
  dns-ttl: {low: 30, likely: 30, high: 30}
  policy-latency: {low: 1, likely: 1, high: 1}
  provisions-per-minute: {low: 100, likely: 100, high: 100}
  attach-seconds: {low: 10, likely: 10, high: 10}
  detach-seconds: {low: 5, likely: 5, high: 5}
  mount-seconds: {low: 5, likely: 5, high: 5}
  attach-at-once: {low: 100, likely: 100, high: 100}
  attach-at-once-default: {low: 10, likely: 10, high: 10}
  volumes-ebs: {low: 39, likely: 39, high: 39}
  volumes-pd: {low: 16, likely: 16, high: 16}
  volumes-azure: {low: 16, likely: 16, high: 16}
  hpa-up-factor: {low: 2, likely: 2, high: 2}
  hpa-down-share: {low: 50, likely: 50, high: 50}
  hpa-stabilisation: {low: 5, likely: 5, high: 5}
  hpa-default-pods: {low: 4, likely: 4, high: 4}
  hpa-default-seconds: {low: 15, likely: 15, high: 15}
  scrape-seconds: {low: 15, likely: 15, high: 15}
  retention-days: {low: 15, likely: 15, high: 15}
  series-per-pod: {low: 60, likely: 100, high: 200}
  trace-share: {low: 1, likely: 1, high: 1}
  trace-errors: {low: 100, likely: 100, high: 100}
  trace-slow: {low: 100, likely: 100, high: 100}
  trace-slow-seconds: {low: 1, likely: 1, high: 1}
  packed-utilisation: {low: 70, likely: 70, high: 70}
  spot-saving: {low: 70, likely: 70, high: 70}
  members: {low: 100, likely: 100, high: 100}
  quota-share: {low: 80, likely: 90, high: 95}

risk/spreads.csv:
  price-level: {low: 0.85, likely: 1, high: 1.15}
  tested-machines: {low: 0.5, likely: 1, high: 1.5}
  region-prices-aws: {low: 0.84, likely: 1, high: 1.26}
  region-prices-azure: {low: 0.84, likely: 1, high: 1.43}
  region-prices-gcp: {low: 0.85, likely: 1, high: 1.24}
  region-prices-south-america: {low: 1.4, likely: 1.59, high: 1.59}

prices/onprem.csv:
  onprem/server-usd: {low: 35000, likely: 47900, high: 71900}
  onprem/cores: {low: 96, likely: 96, high: 96}
  onprem/threads-per-core: {low: 2, likely: 2, high: 2}
  onprem/memory-gib: {low: 384, likely: 384, high: 384}
  onprem/disk-tb: {low: 19.2, likely: 19.2, high: 19.2}
  onprem/one-socket/server-usd: {low: 18200, likely: 24200, high: 36300}
  onprem/one-socket/cores: {low: 64, likely: 64, high: 64}
  onprem/one-socket/memory-gib: {low: 256, likely: 256, high: 256}
  onprem/one-socket/disk-tb: {low: 7.68, likely: 7.68, high: 7.68}
  onprem/two-sockets/server-usd: {low: 39200, likely: 52200, high: 78300}
  onprem/two-sockets/cores: {low: 128, likely: 128, high: 128}
  onprem/two-sockets/memory-gib: {low: 512, likely: 512, high: 512}
  onprem/two-sockets/disk-tb: {low: 15.36, likely: 15.36, high: 15.36}
  onprem/16-cores/server-usd: {low: 9500, likely: 12700, high: 19100}
  onprem/16-cores/cores: {low: 16, likely: 16, high: 16}
  onprem/16-cores/memory-gib: {low: 128, likely: 128, high: 128}
  onprem/16-cores/disk-tb: {low: 3.84, likely: 3.84, high: 3.84}
  onprem/32-cores/server-usd: {low: 12200, likely: 16300, high: 24500}
  onprem/32-cores/cores: {low: 32, likely: 32, high: 32}
  onprem/32-cores/memory-gib: {low: 192, likely: 192, high: 192}
  onprem/32-cores/disk-tb: {low: 3.84, likely: 3.84, high: 3.84}
  onprem/parts/chassis-usd: {low: 3000, likely: 4000, high: 6000}
  onprem/parts/usd-per-core: {low: 65, likely: 85, high: 130}
  onprem/parts/cores-per-socket: {low: 64, likely: 64, high: 64}
  onprem/parts/socket-usd: {low: 5900, likely: 7900, high: 11900}
  onprem/parts/usd-per-gib: {low: 24, likely: 35, high: 64}
  onprem/parts/usd-per-tb: {low: 450, likely: 750, high: 1200}
  onprem/drives-usd: {low: 3960, likely: 9012, high: 13518}
  onprem/drives-tb: {low: 144, likely: 144, high: 144}
  onprem/disk-iops: {low: 50000, likely: 100000, high: 400000}
  onprem/amortisation-months: {low: 60, likely: 60, high: 60}
  onprem/cvm-cores: {low: 4, likely: 6, high: 8}
  onprem/cvm-memory-gib: {low: 20, likely: 32, high: 48}
  onprem/cvm-disk-tb: {low: 0.3, likely: 0.6, high: 0.8}
  onprem/ceph-cores: {low: 3, likely: 5, high: 7}
  onprem/ceph-memory-gib: {low: 12, likely: 20, high: 32}
  onprem/host-reserve-cores: {low: 1, likely: 2, high: 4}
  onprem/host-reserve-memory-gib: {low: 4, likely: 8, high: 16}
  onprem/overcommit: {low: 2, likely: 2, high: 2}
  onprem/overcommit-etcd: {low: 1, likely: 1, high: 1}
  onprem/replication-factor: {low: 2, likely: 2, high: 2}
  onprem/fill-limit: {low: 0.7, likely: 0.7, high: 0.7}
  onprem/hosts-in-cluster: {low: 4, likely: 8, high: 16}
  onprem/reserve-hosts: {low: 1, likely: 1, high: 1}
  onprem/rf3-reserve-hosts: {low: 2, likely: 2, high: 2}
  onprem/vms-per-rule: {low: 3, likely: 3, high: 3}
  onprem/watts-idle-per-thread: {low: 0.47, likely: 0.74, high: 0.74}
  onprem/watts-full-per-thread: {low: 1.69, likely: 3.5, high: 3.97}
  onprem/watts-minimum: {low: 60, likely: 100, high: 160}
  onprem/utilisation: {low: 0.2, likely: 0.5, high: 0.8}
  onprem/watts-per-gib: {low: 0.392, likely: 0.392, high: 0.392}
  onprem/watts-per-tb: {low: 1.2, likely: 1.2, high: 1.2}
  onprem/watts-per-drives-tb: {low: 0.65, likely: 0.65, high: 0.65}
  onprem/pue: {low: 1.4, likely: 1.54, high: 1.8}
  onprem/usd-per-kwh: {low: 0.1, likely: 0.146, high: 0.29}
  onprem/usd-per-kw-month: {low: 184.06, likely: 184.06, high: 217.3}
  onprem/weight-vcpu: {low: 0.031611, likely: 0.031611, high: 0.031611}
  onprem/weight-gib: {low: 0.004237, likely: 0.004237, high: 0.004237}
  onprem/weight-gb: {low: 0.0000548, likely: 0.0000548, high: 0.0000548}

prices/traffic.csv:
  traffic/queried-share: {low: 0.01, likely: 0.05, high: 0.2}
  traffic/controller-mb-per-cluster-hour: {low: 0.5, likely: 2, high: 10}
  traffic/capi-mb-per-cluster-hour: {low: 0.45, likely: 0.75, high: 2}
  traffic/capi-mb-per-node-hour: {low: 0.05, likely: 0.2, high: 0.5}
  traffic/argo-mb-per-cluster-hour: {low: 0.03, likely: 1.8, high: 12}
  traffic/argo-mb-per-node-hour: {low: 0.1, likely: 0.4, high: 2}
  traffic/flux-kb-per-check: {low: 50, likely: 81, high: 300}
  traffic/agent-mb-per-cluster-hour: {low: 1, likely: 2.1, high: 8}
  traffic/hosted-mb-per-node-hour: {low: 0.3, likely: 1.5, high: 10}
  traffic/sync-gb-per-management-cluster: {low: 5, likely: 20, high: 100}
  traffic/kb-per-write: {low: 0.7, likely: 3, high: 12}
  traffic/bytes-per-remote-write: {low: 50, likely: 84, high: 110}
  traffic/bytes-per-trimmed-write: {low: 35, likely: 48, high: 70}
  traffic/bytes-per-scrape: {low: 5, likely: 10, high: 100}
  traffic/compactor-reads: {low: 100, likely: 252, high: 400}
  traffic/store-reads: {low: 4, likely: 8, high: 40}
  traffic/recent-blocks: {low: 45, likely: 45, high: 45}
  traffic/lists: {low: 116, likely: 116, high: 116}
  traffic/writes-per-tb: {low: 60000, likely: 60000, high: 60000}

upstream/targets.csv:
  etcd/all/fsync-p99: {value: 10}
  etcd/all/backend-commit-p99: {value: 25}
  etcd/small/iops: {value: 500}
  hive/large/iops: {value: 1200}
  etcd/small/sequential-iops: {value: 50}
  etcd/large/sequential-iops: {value: 500}
  etcd/small/recovery-throughput: {value: 10}
  etcd/large/recovery-throughput: {value: 100}
  etcd/all/disk-class: {value: 1}
  etcd/all/quota: {value: 8}
  kube-apiserver/all/compaction: {value: 5}
  etcd/all/snapshot-count: {value: 10000}
  etcd/all/heartbeat: {value: 100}
  etcd/all/election: {value: 1000}
  etcd/small/network: {value: 1}
  etcd/large/network: {value: 10}
  k8s/all/api-mutating-p99: {value: 1000}
  karmada/all/api-mutating-p99: {value: 1000}
  k8s/all/api-read-p99: {value: 1000}
  k8s/all/api-list-p99: {value: 30000}

upstream/acm-observability.csv:
  memory-base: {value: -3.78028111}
  memory-per-series: {value: 0.0000160469085}
  memory-floor: {value: 2.22}
  cores-base: {value: 0.56711376}
  cores-per-series: {value: 0.00000283832114}
  fitted-series: {value: 13062059}
  bytes-per-sample: {value: 2}
  resolutions: {value: 3}
  bought-step: {value: 10}
  volume-receive: {replicas: 3}
  volume-alertmanager: {value: 10, replicas: 3}
  volume-compactor: {value: 100, replicas: 1}
  volume-rule: {value: 30, replicas: 3}
  volume-store: {value: 100, replicas: 3}
  series-base: {value: 7606}
  series-single-node: {value: 3603}
  base-control-plane-nodes: {value: 3}
  base-workers: {value: 3}
  series-per-control-plane-node: {value: 75}
  series-per-pod: {value: 22}
  series-per-worker: {value: 69}
  series-per-namespace: {value: 9}
  series-per-vcpu: {value: 8}

upstream/etcd-hardware-classes.csv:
  small: {clientsBelow: 100, requestsPerSecondBelow: 200, dataMBTo: 100, vcpu: 2, memoryGiB: 8, concurrentIops: 3600, bandwidthMBps: 56.25, exampleNodes: 50}
  medium: {clientsBelow: 500, requestsPerSecondBelow: 1000, dataMBTo: 500, vcpu: 4, memoryGiB: 16, concurrentIops: 6000, bandwidthMBps: 93.75, exampleNodes: 250}
  large: {clientsBelow: 1500, requestsPerSecondBelow: 10000, dataMBTo: 1000, vcpu: 8, memoryGiB: 32, concurrentIops: 8000, bandwidthMBps: 125, exampleNodes: 1000}
  xlarge: {vcpu: 16, memoryGiB: 64, concurrentIops: 16000, bandwidthMBps: 250, exampleNodes: 3000}

providers/aws/constants.csv:
  create-aws: {low: 30, likely: 35, high: 40}
  node-volumes-aws: {low: 25, likely: 25, high: 25}

providers/azure/constants.csv:
  create-azure: {low: 120, likely: 120, high: 300}
  node-volumes-azure: {low: 8, likely: 32, high: 64}

providers/gcp/constants.csv:
  create-gcp: {low: 23, likely: 25, high: 60}
  node-volumes-gcp: {low: 127, likely: 127, high: 127}

providers/hetzner/constants.csv:
  create-hetzner: {low: 25, likely: 40, high: 55}
  created-at-once-hetzner: {low: 1, likely: 1, high: 1}
  node-volumes-hetzner: {low: 16, likely: 16, high: 16}

providers/in-memory/constants.csv:
  create-in-memory: {low: 5, likely: 10, high: 20}

providers/metal3/constants.csv:
  create-metal3: {low: 180, likely: 1200, high: 2700}
  created-at-once-metal3: {low: 20, likely: 20, high: 20}

providers/nutanix/constants.csv:
  create-nutanix: {low: 30, likely: 60, high: 120}

providers/oci/constants.csv:
  create-oci: {low: 40, likely: 60, high: 120}
  node-volumes-oci: {low: 32, likely: 32, high: 32}

providers/openstack/constants.csv:
  create-openstack: {low: 20, likely: 60, high: 142}
  node-volumes-openstack: {low: 25, likely: 25, high: 25}

providers/other/constants.csv:
  create-other: {low: 25, likely: 60, high: 180}

providers/proxmox/constants.csv:
  create-proxmox: {low: 60, likely: 90, high: 240}
  node-volumes-proxmox: {low: 24, likely: 24, high: 24}
  created-at-once-proxmox: {low: 1, likely: 2, high: 10}

providers/vsphere/constants.csv:
  create-vsphere: {low: 60, likely: 80, high: 180}
  node-volumes-vsphere: {low: 59, likely: 59, high: 59}

providers/aws/object-kinds.csv:
  awscluster: {count: 1, bytes: 4000}
  awsmachinetemplate-control-plane: {count: 1, bytes: 2700}
  awsmachinetemplate-worker: {count: 1, bytes: 2700}
  awsmachine-control-plane: {count: 1, bytes: 5300}
  awsmachine-worker: {count: 1, bytes: 4700}
  awsmachinepool: {count: 1, bytes: 4700}
  awsmachine-pool: {count: 1, bytes: 4700}
  awsmanagedmachinepool: {count: 1, bytes: 4700}

providers/azure/object-kinds.csv:
  azurecluster: {count: 1, bytes: 4000}
  azuremachinetemplate-control-plane: {count: 1, bytes: 2700}
  azuremachinetemplate-worker: {count: 1, bytes: 2700}
  azuremachine-control-plane: {count: 1, bytes: 5300}
  azuremachine-worker: {count: 1, bytes: 4700}
  azure-service-operator: {count: 8, bytes: 4000}
  azuremachinepool: {count: 1, bytes: 4700}
  azuremachinepoolmachine: {count: 1, bytes: 4700}
  azuremanagedmachinepool: {count: 1, bytes: 4700}
  azure-agent-pool: {count: 1, bytes: 4000}

providers/gcp/object-kinds.csv:
  gcpcluster: {count: 1, bytes: 4000}
  gcpmachinetemplate-control-plane: {count: 1, bytes: 2700}
  gcpmachinetemplate-worker: {count: 1, bytes: 2700}
  gcpmachine-control-plane: {count: 1, bytes: 5300}
  gcpmachine-worker: {count: 1, bytes: 4700}
  gcpmachinepool: {count: 1, bytes: 4700}
  gcpmanagedmachinepool: {count: 1, bytes: 4700}

providers/hetzner/object-kinds.csv:
  hetznercluster: {count: 1, bytes: 4000}
  hcloudmachinetemplate-control-plane: {count: 1, bytes: 2700}
  hcloudmachinetemplate-worker: {count: 1, bytes: 2700}
  hcloudmachine-control-plane: {count: 1, bytes: 5300}
  hcloudmachine-worker: {count: 1, bytes: 4700}
  secret-hcloud: {count: 1, bytes: 1000}

providers/in-memory/object-kinds.csv:
  devcluster: {count: 1, bytes: 2820}
  devmachinetemplate-control-plane: {count: 1, bytes: 2200}
  devmachinetemplate-worker: {count: 1, bytes: 2200}
  devmachine-control-plane: {count: 1, bytes: 5290}
  devmachine-worker: {count: 1, bytes: 4700}

providers/metal3/object-kinds.csv:
  metal3cluster: {count: 1, bytes: 4000}
  metal3machinetemplate-control-plane: {count: 1, bytes: 2700}
  metal3machinetemplate-worker: {count: 1, bytes: 2700}
  metal3machine-control-plane: {count: 1, bytes: 5300}
  metal3machine-worker: {count: 1, bytes: 4700}
  metal3datatemplate-control-plane: {count: 1, bytes: 2700}
  metal3datatemplate-worker: {count: 1, bytes: 2700}
  metal3data-control-plane: {count: 1, bytes: 2500}
  metal3dataclaim-control-plane: {count: 1, bytes: 2000}
  baremetalhost-control-plane: {count: 1, bytes: 9000}
  hardwaredata-control-plane: {count: 1, bytes: 6000}
  secrets-metal3-control-plane: {count: 3, bytes: 1500}
  metal3data-worker: {count: 1, bytes: 2500}
  metal3dataclaim-worker: {count: 1, bytes: 2000}
  baremetalhost-worker: {count: 1, bytes: 9000}
  hardwaredata-worker: {count: 1, bytes: 6000}
  secrets-metal3-worker: {count: 3, bytes: 1500}

providers/nutanix/object-kinds.csv:
  nutanixcluster: {count: 1, bytes: 3911}
  nutanixmachinetemplate-control-plane: {count: 1, bytes: 2666}
  nutanixmachinetemplate-worker: {count: 1, bytes: 2666}
  nutanixmachine-control-plane: {count: 1, bytes: 4762}
  nutanixmachine-worker: {count: 1, bytes: 4522}
  secret-prism-central: {count: 1, bytes: 1400}

providers/oci/object-kinds.csv:
  ocicluster: {count: 1, bytes: 4000}
  ocimachinetemplate-control-plane: {count: 1, bytes: 2700}
  ocimachinetemplate-worker: {count: 1, bytes: 2700}
  ocimachine-control-plane: {count: 1, bytes: 5300}
  ocimachine-worker: {count: 1, bytes: 4700}
  ocimachinepool: {count: 1, bytes: 4700}
  ocimachinepoolmachine: {count: 1, bytes: 4700}
  ocimanagedmachinepool: {count: 1, bytes: 4700}

providers/openstack/object-kinds.csv:
  openstackcluster: {count: 1, bytes: 4000}
  openstackmachinetemplate-control-plane: {count: 1, bytes: 2700}
  openstackmachinetemplate-worker: {count: 1, bytes: 2700}
  openstackmachine-control-plane: {count: 1, bytes: 5300}
  openstackmachine-worker: {count: 1, bytes: 4700}
  openstackserver-control-plane: {count: 1, bytes: 4700}
  openstackserver-worker: {count: 1, bytes: 4700}
  secret-openstack: {count: 1, bytes: 3000}

providers/other/object-kinds.csv:
  infracluster: {count: 1, bytes: 4000}
  inframachinetemplate-control-plane: {count: 1, bytes: 2700}
  inframachinetemplate-worker: {count: 1, bytes: 2700}
  inframachine-control-plane: {count: 1, bytes: 5300}
  inframachine-worker: {count: 1, bytes: 4700}

providers/proxmox/object-kinds.csv:
  proxmoxcluster: {count: 1, bytes: 4000}
  proxmoxmachinetemplate-control-plane: {count: 1, bytes: 2700}
  proxmoxmachinetemplate-worker: {count: 1, bytes: 2700}
  proxmoxmachine-control-plane: {count: 1, bytes: 5300}
  proxmoxmachine-worker: {count: 1, bytes: 4700}
  inclusterippool: {count: 1, bytes: 1500}
  proxmox-ipaddressclaim-control-plane: {count: 1, bytes: 1500}
  proxmox-ipaddressclaim-worker: {count: 1, bytes: 1500}
  proxmox-ipaddress-control-plane: {count: 1, bytes: 1500}
  proxmox-ipaddress-worker: {count: 1, bytes: 1500}

providers/vsphere/object-kinds.csv:
  vspherecluster: {count: 1, bytes: 4000}
  vspheremachinetemplate-control-plane: {count: 1, bytes: 2700}
  vspheremachinetemplate-worker: {count: 1, bytes: 2700}
  vspheremachine-control-plane: {count: 1, bytes: 5300}
  vspheremachine-worker: {count: 1, bytes: 4700}
  vspherevm-control-plane: {count: 1, bytes: 4700}
  vspherevm-worker: {count: 1, bytes: 4700}
  secret-vsphere: {count: 1, bytes: 1400}

providers/nutanix/limits.csv:
  prism-vms: {value: 12500}

providers/vsphere/limits.csv:
  vcenter-vms: {value: 40000}
