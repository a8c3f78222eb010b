# Symptoms with their causes and fixes. `look` lists the queries that distinguish the causes.

- id: creation-slow
  symptom: Cluster creation takes longer than 5 minutes
  cause: A controller is throttled by its client rate limit or its concurrency limit, or the provider is slow.
  fix: >-
    Search the logs for "client-side throttling". If it appears, raise QPS and burst. Then raise the concurrency for
    any queue with a backlog. In v1.13 and later, the defaults are 100 QPS and a concurrency of 50 for clusters and 100
    for machines. If there is
    no throttling and no backlog, the provider is the bottleneck.
  look: queue-depth queue-wait reconcile-p99
  source: S000
  section: Quick Troubleshooting Guide
  kind: guide
  correction: slow-creation-cause

- id: throttling-log
  symptom: The log shows "Waited for 4.87 s due to client-side throttling, not priority and fairness"
  cause: The controller has reached its own client rate limit. The API server is not throttling it.
  fix: Raise --kube-api-qps and --kube-api-burst on that controller. These flags require Cluster API v1.5.0 or later.
  look: reconcile-p99
  source: S003
  section: Concurrency and Rate Limits
  kind: measured
  correction: kube-api-qps client-go-10-qps-is-workqueue

- id: controllers-cpu
  symptom: Controller CPU usage is high
  cause: Reconciles are expensive or too frequent.
  fix: >-
    Capture a profile from the diagnostics port. Check for an old version
    (KCP before v1.4.3 repeatedly generates private keys), objects that never converge and a short sync period. Then
    give the controller more CPU. Do not raise concurrency, which increases CPU usage.
  look: reconcile-rate reconcile-errors controller-cpu cpu-throttling
  source: S000
  section: Quick Troubleshooting Guide
  kind: guide
  correction: cpu-not-cured-by-concurrency kcp-private-key-caching

- id: etcd-slow
  symptom: etcd is slow (WAL fsync p99 above 10 ms)
  cause: The disk is slow or shared with other workloads.
  fix: Use a dedicated NVMe disk.
  look: fsync-p99 etcd-request-p99
  source: S000
  section: Quick Troubleshooting Guide
  kind: guide
  correction: fsync-alert-threshold

- id: too-many-requests
  symptom: The API server returns HTTP 429
  cause: The API server is saturated, so API Priority and Fairness rejects requests. This is not client-side throttling.
  fix: >-
    Do not raise the client burst, which makes the problem worse. Use watches instead of LIST requests, give the
    Cluster API priority level more seats, or run more or larger API servers.
  look: api-throttled api-rate apf-seats
  source: S000
  section: Quick Troubleshooting Guide
  kind: guide
  correction: 429-is-server-side apf-share-lowers

- id: queue-grows
  symptom: A work queue keeps growing
  cause: >-
    Items arrive faster than they are reconciled. The bottleneck can be concurrency, the client rate limit, CPU or an
    unresponsive workload cluster.
  fix: >-
    Raise concurrency only if the client is not throttled and CPU is available. After a restart, every object is
    queued, and the backlog clears within minutes.
  look: queue-depth queue-wait reconcile-p99 cpu-throttling
  source: S000
  section: Quick Troubleshooting Guide
  kind: guide

- id: etcd-large
  symptom: The etcd database is above 75% of its quota
  cause: The database has too many objects or Events, has large objects, or is fragmented.
  fix: >-
    Compaction already runs every 5 minutes and does not shrink the file. Defragment one member at a time, keep large
    ConfigMaps out of ClusterResourceSets and move Events to a separate etcd cluster. If the quota is below 8 GiB,
    raise it to 8 GiB. If that is not enough, split the fleet.
  look: etcd-quota-share etcd-size objects
  source: S000
  section: Quick Troubleshooting Guide
  kind: guide
  correction: auto-compaction-moot etcd-size-alert-fixed-bytes capx-csi-configmap etcd-servers-overrides

- id: etcd-nospace
  symptom: 'etcd rejects writes with "mvcc: database space exceeded"'
  cause: The database has reached its quota. The alarm stays active until you disarm it.
  fix: >-
    Run etcd/maintain.sh from the generated configuration. To recover manually, use etcdctl with --cacert, --cert and
    --key: compact to the revision shown by endpoint status, run defrag on each member, then run alarm disarm. If the
    alarm returns, delete unneeded objects such as Events, and repeat. Raise the quota only if it is below 8 GiB,
    etcd's suggested maximum.
  look: etcd-quota-share etcd-size
  source: etcd-maintenance
  section: Space quota
  kind: published
  correction: etcdctl-without-certificates

- id: controller-oom
  symptom: A controller is OOMKilled
  cause: >-
    The controller caches every object that it watches. ClusterResourceSets and large LIST responses use additional
    memory.
  fix: >-
    Raise the memory limit. Sharding with --namespace reduces the number of objects per controller, but --watch-filter
    does not save memory. CAPX cannot be sharded.
  look: oom-kills memory-share memory-trend
  source: S000
  section: Quick Troubleshooting Guide
  kind: guide
  correction: watch-filter-saves-no-memory capx-cannot-be-sharded cluster-resource-set-memory

- id: unknown-flag
  symptom: A controller exits at startup with "unknown flag"
  cause: >-
    The installed version does not support the flag. Examples are --cluster-concurrency on CABPK v1.13.0 and later,
    and most of the CAPX flags that unofficial scaling guides recommend.
  fix: Remove the flag. To find other unsupported flags, run headroom config --check on the manifest.
  look: ""
  source: S000
  section: Controller Tuning Fixes
  kind: published
  correction: cluster-concurrency-bootstrap capx-unknown-flag-exits capx-kube-api-flags

- id: shard-idle
  symptom: One of two shards is idle
  cause: Both shards run in the same namespace and compete for the same lease.
  fix: Run each set of controllers in a separate namespace.
  look: reconcile-p99-by-shard
  source: S000
  section: "Architecture Patterns for Scale, Pattern 1"
  kind: published
  correction: shard-recipe leader-elect-resource-name-never-existed

- id: no-metrics
  symptom: Queries for capi_* or controller metrics return no data
  cause: >-
    Cluster API does not install kube-state-metrics or its configuration. The controllers' metrics port requires a
    token and has no Service.
  fix: >-
    Configure kube-state-metrics for Cluster API resources, and grant it read access to them. Add a Prometheus monitor
    that scrapes the controllers with a token. The generated files include both.
  look: clusters reconcile-rate
  source: S000
  section: Prometheus ServiceMonitors
  kind: published
  correction: phase-metric-names servicemonitor-without-service

- id: resource-exhausted
  symptom: CAPX logs RESOURCE_EXHAUSTED, or VM creation takes minutes
  cause: Prism Central has reached its concurrency limit, or the Nutanix cluster is out of capacity.
  fix: Lower --max-concurrent-reconciles, use a larger Prism Central, or add Prism Central instances.
  look: reconcile-errors
  source: S001
  section: "Scale Testing Checklist, During Scale: CAPX/Nutanix Monitoring"
  kind: guide
  correction: capx-concurrency-flags vm-create-times

- id: no-addresses
  symptom: Machines are stuck waiting for an IP address
  cause: >-
    The address pools are sized only for the running machines. Upgrades and failed provisioning attempts use
    additional addresses.
  fix: Allocate three addresses per machine. On AWS, use prefix delegation.
  look: machines-by-phase
  source: S001
  section: "Scale Testing Checklist, Pre-Scale: Infrastructure Validation"
  kind: guide
  correction: prefix-delegation-configmap

- id: uneven-api-servers
  symptom: One API server is busy while the others are nearly idle
  cause: Clients stay connected to the first API server that they reach.
  fix: >-
    If the API servers are behind a load balancer, set --goaway-chance=0.001. In Metal3's scaling experiments, the
    load on three API servers was uneven: 3.6, 1.9 and 0.95 cores.
  look: api-rate
  source: S003
  section: Resource usage in the management cluster
  kind: measured
  correction: goaway-chance

- id: requeue-spam
  symptom: Logs are flooded with requeues of deleted objects
  cause: This is a bug in Bare Metal Operator versions before v0.2.0.
  fix: Upgrade Bare Metal Operator to v0.2.0 or later.
  look: reconcile-rate
  source: S002
  section: Issues encountered and lessons learned
  kind: published
  correction: bmo-requeue-fix
