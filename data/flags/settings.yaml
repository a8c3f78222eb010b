# Values that generated files set, each with its reason, with the places of data/manifests. One with `when` is set where that
# place holds. A `rule` of rules.csv is ((rule)), and its reason ((reason)).

- {id: sidecar-url, component: thanos-sidecar, name: --prometheus.url, value: "http://localhost:9090", why: Prometheus runs in the same pod, source: thanos}
- {id: sidecar-path, component: thanos-sidecar, name: --tsdb.path, value: /prometheus, why: The data directory that the Prometheus Operator uses, source: thanos}
- {id: sidecar-store, component: thanos-sidecar, name: --objstore.config-file, value: /etc/thanos/objstore/objstore.yaml, why: Mount path of the Secret, source: headroom}
- {id: sidecar-certificate, component: thanos-sidecar, name: --grpc-server-tls-cert, value: /etc/thanos/tls/tls.crt, why: Thanos Query connects to the sidecar from other networks, source: thanos}
- {id: sidecar-key, component: thanos-sidecar, name: --grpc-server-tls-key, value: /etc/thanos/tls/tls.key, why: Private key for the server certificate, source: thanos}
- {id: sidecar-authority, component: thanos-sidecar, name: --grpc-server-tls-client-ca, value: /etc/thanos/tls/ca.crt, why: Only clients with a certificate from the fleet's CA can read metrics, source: thanos}

- {id: receive-store-limits-request-series, when: isIngester, component: thanos-receive, name: --store.limits.request-series, value: ((maxSeries)), why: "A larger query fails instead of exhausting the memory of a pod", source: thanos}
- {id: receive-store-limits-request-samples, when: isIngester, component: thanos-receive, name: --store.limits.request-samples, value: ((maxSamples)), why: "A longer query fails instead of exhausting the memory of a pod", source: thanos}
- {id: receive-tsdb-path, component: thanos-receive, name: --tsdb.path, value: /var/thanos, why: "Mount path of the volume", source: thanos}
- {id: receive-label-13, component: thanos-receive, name: --label, value: 'management_cluster="((id))"', why: "Identifies the management cluster", source: thanos}
- {id: receive-label-14, when: isIngester, component: thanos-receive, name: --label, value: 'prometheus_replica="$(POD_NAME)"', why: "Queriers merge the copies of a series by this label", source: thanos}
- {id: receive-objstore-config-file, when: isIngester, component: thanos-receive, name: --objstore.config-file, value: /etc/thanos/objstore/objstore.yaml, why: "Mount path of the Secret", source: thanos}
- {id: receive-tsdb-retention, when: isIngester, component: thanos-receive, name: --tsdb.retention, value: ((retentionDays))d, why: "Matches the plan's Prometheus retention", source: thanos}
- {id: receive-tsdb-out-of-order-time-window, when: isIngester, component: thanos-receive, name: --tsdb.out-of-order.time-window, value: ((outageHours))h, why: "Accepts the backlog of a cluster that was offline for this long", source: thanos}
- {id: receive-tsdb-future-window, when: isIngester, component: thanos-receive, name: --tsdb.too-far-in-future.time-window, value: 10m, why: "Otherwise one cluster with a fast clock makes the samples of all other clusters too old to accept. Prometheus has the same limit", source: thanos}
- {id: receive-receive-hashrings-file, when: isRouter, component: thanos-receive, name: --receive.hashrings-file, value: /etc/thanos/hashring/hashrings.json, why: "Routers reload the file when it changes", source: thanos}
- {id: receive-receive-hashrings-algorithm, when: isRouter, component: thanos-receive, name: --receive.hashrings-algorithm, value: ketama, why: "Adding an ingester moves only its share of the series", source: thanos}
- {id: receive-receive-replication-factor, when: isRouter, component: thanos-receive, name: --receive.replication-factor, value: ((copies)), why: "Writes succeed with one ingester down. With two copies, this requires Thanos v0.37", source: thanos}

- {id: query-frontend-query-frontend-downstream-url, component: thanos-query-frontend, name: --query-frontend.downstream-url, value: "http://thanos-query.monitoring.svc:10902", why: "The Service of the queriers", source: thanos}
- {id: query-frontend-query-range-response-cache-config, component: thanos-query-frontend, name: --query-range.response-cache-config, value: '{"type": "IN-MEMORY", "config": {"max_size": "((cacheMB))MB"}}', why: "A dashboard that refreshes queries only its newest interval", source: thanos}
- {id: query-frontend-query-range-max-retries-per-request, component: thanos-query-frontend, name: --query-range.max-retries-per-request, value: 1, why: "An oversized query fails every time", source: thanos}

- {id: query-frontend-complete, component: thanos-query-frontend, name: --no-query-range.partial-response, value: true, why: "Otherwise a query that exceeds the limit of a store returns incomplete data with only a warning", source: thanos}
- {id: query-complete, component: thanos-query, name: --no-query.partial-response, value: true, why: "Otherwise a query that exceeds the limit of a store returns incomplete data with only a warning", source: thanos}
- {id: query-replicas, component: thanos-query, name: --query.replica-label, value: prometheus_replica, why: The label that distinguishes Prometheus replicas, source: thanos}
- {id: query-ruler-replicas, component: thanos-query, name: --query.replica-label, value: thanos_ruler_replica, why: The label that distinguishes the recorded series of Thanos Ruler replicas, source: thanos}
- {id: query-downsampling, component: thanos-query, name: --query.auto-downsampling, value: true, why: Long-range queries use downsampled data, source: thanos}
- {id: query-concurrency, component: thanos-query, name: --query.max-concurrent, value: ((queries)), why: "The memory in the BOM is sized for this many large queries, so further queries wait in a queue", source: headroom, explain: scenario.concurrentQueries}
- {id: query-store-limits-request-series, component: thanos-query, name: --store.limits.request-series, value: ((maxSeries)), why: "A larger query fails instead of exhausting the memory of a pod", source: thanos}
- {id: query-store-limits-request-samples, component: thanos-query, name: --store.limits.request-samples, value: ((maxSamples)), why: "A longer query fails instead of exhausting the memory of a pod", source: thanos}
- {id: query-grpc-server-tls-cert, when: isExposed, component: thanos-query, name: --grpc-server-tls-cert, value: /etc/thanos/server-tls/tls.crt, why: "A querier in another cluster connects with mutual TLS", source: thanos}
- {id: query-grpc-server-tls-key, when: isExposed, component: thanos-query, name: --grpc-server-tls-key, value: /etc/thanos/server-tls/tls.key, why: "A querier in another cluster connects with mutual TLS", source: thanos}
- {id: query-grpc-server-tls-client-ca, when: isExposed, component: thanos-query, name: --grpc-server-tls-client-ca, value: /etc/thanos/server-tls/ca.crt, why: "A querier in another cluster connects with mutual TLS", source: thanos}
- {id: query-endpoints, component: thanos-query, name: --endpoint.sd-config-file, value: /etc/thanos/endpoints/endpoints.yaml, why: Lists the Store Gateway and every sidecar, source: thanos}
- {id: query-endpoint, when: byFlag, component: thanos-query, name: --endpoint, value: ((store)), why: The Store Gateway address. Repeat this flag for each sidecar, source: thanos}

- {id: store-data, component: thanos-store, name: --data-dir, value: /var/thanos, why: Mount path of the volume, source: headroom}
- {id: store-store, component: thanos-store, name: --objstore.config-file, value: /etc/thanos/objstore/objstore.yaml, why: Mount path of the Secret, source: headroom}
- {id: store-share, when: shares, component: thanos-store, name: --selector.relabel-config-file, value: /etc/thanos/shares/$(POD_NAME)-of-((stores)).yaml, why: "Selects the blocks that each Store Gateway serves. The file name includes the replica count, so every pod restarts when the count changes", source: thanos}
- {id: store-index, component: thanos-store, name: --index-cache-size, value: ((cacheMB))MB, why: "The share of the memory in the BOM that is intended for this cache", source: thanos}
- {id: store-store-limits-request-series, component: thanos-store, name: --store.limits.request-series, value: ((maxSeries)), why: "A multiple of the querier's limit, because a gateway counts each series once per block, including the series of replaced pods", source: thanos}
- {id: store-store-limits-request-samples, component: thanos-store, name: --store.limits.request-samples, value: ((maxSamples)), why: "A longer query fails instead of exhausting the memory of a pod", source: thanos}
- {id: store-store-enable-index-header-lazy-reader, component: thanos-store, name: --store.enable-index-header-lazy-reader, value: true, why: "Only the headers that queries read are kept in memory", source: thanos}
- {id: store-store-index-header-lazy-reader-idle-timeout, component: thanos-store, name: --store.index-header-lazy-reader-idle-timeout, value: 1h, why: "Keeps the headers of open dashboards loaded", source: thanos}
- {id: store-chunks, component: thanos-store, name: --chunk-pool-size, value: 2GB, why: "The memory in the BOM is intended for concurrent queries, not for raising this value", source: thanos}

- {id: compact-data, component: thanos-compact, name: --data-dir, value: /var/thanos, why: Mount path of the volume, source: headroom}
- {id: compact-store, component: thanos-compact, name: --objstore.config-file, value: /etc/thanos/objstore/objstore.yaml, why: Mount path of the Secret, source: headroom}
- {id: compact-wait, component: thanos-compact, name: --wait, value: true, why: Keeps the Compactor running so that it processes new blocks as they arrive, source: thanos}
- {id: compact-compact-enable-vertical-compaction, when: hasBacklogs, component: thanos-compact, name: --compact.enable-vertical-compaction, value: true, why: "The backlog of a cluster that was offline arrives in overlapping blocks", source: thanos}
- {id: compact-raw, component: thanos-compact, name: --retention.resolution-raw, value: ((rawDays))d, why: Matches the plan's raw sample retention, source: headroom}
- {id: compact-5m, when: coarser, component: thanos-compact, name: --retention.resolution-5m, value: ((fiveMinuteDays))d, why: "Matches the plan's 5-minute sample retention. Thanos requires at least 10 days", source: headroom}
- {id: compact-1h, when: coarser, component: thanos-compact, name: --retention.resolution-1h, value: ((hourlyDays))d, why: "Matches the plan's object storage retention((if two: . The 5-minute and 1-hour resolutions cannot be disabled separately))", source: headroom, explain: scenario.objectRetentionDays}
- {id: compact-raw-only, when: rawOnly, component: thanos-compact, name: --downsampling.disable, value: true, why: The plan keeps only raw samples, source: headroom, explain: scenario.resolutions}
- {id: compact-concurrency, component: thanos-compact, name: --compact.concurrency, value: ((concurrency)), why: The volume has scratch space for this many compactions, source: headroom}
- {id: downsample-concurrency, when: coarser, component: thanos-compact, name: --downsample.concurrency, value: ((concurrency)), why: Matches the compaction concurrency, source: headroom}
- {id: compact-shard, when: hasShards, component: thanos-compact, name: --selector.relabel-config-file, value: /etc/thanos/shards/$(POD_NAME)-of-((compactors)).yaml, why: Selects the streams that each Compactor owns, source: thanos}
- {id: compact-pass-interval, when: hasShards, component: thanos-compact, name: --wait-interval, value: ((pollMinutes))m, why: "Every shard polls every block, so the interval grows with the shard count to limit request charges", source: headroom}
- {id: compact-cleanup-interval, when: hasShards, component: thanos-compact, name: --compact.cleanup-interval, value: ((pollMinutes))m, why: "Every shard polls every block, so the interval grows with the shard count to limit request charges", source: headroom}
- {id: compact-progress-interval, when: hasShards, component: thanos-compact, name: --compact.progress-interval, value: ((pollMinutes))m, why: "Every shard polls every block, so the interval grows with the shard count to limit request charges", source: headroom}
- {id: compact-viewer-interval, when: hasShards, component: thanos-compact, name: --block-viewer.global.sync-block-interval, value: ((compactors))m, why: "Every shard polls every block, so the interval grows with the shard count to limit request charges", source: headroom}

- {id: level-type, component: flowcontrol, name: PriorityLevelConfiguration.spec.type, value: Limited, why: Subjects this priority level to concurrency limits, source: k8s-flow-control}
- {id: level-shares, component: flowcontrol, name: PriorityLevelConfiguration.spec.limited.nominalConcurrencyShares, value: ((shares)), why: ((sharesReason)), source: k8s-flow-control}
- {id: level-lendable, rule: apf-lendable, component: flowcontrol, name: PriorityLevelConfiguration.spec.limited.lendablePercent, value: ((rule)), why: ((reason)), source: headroom}
- {id: level-response, component: flowcontrol, name: PriorityLevelConfiguration.spec.limited.limitResponse.type, value: Queue, why: Excess requests are queued instead of rejected, source: k8s-flow-control}
- {id: level-queues, component: flowcontrol, name: PriorityLevelConfiguration.spec.limited.limitResponse.queuing.queues, value: 64, why: &queues "The default, which is enough for a few service accounts. It is set explicitly because the API server rejects a queuing priority level without it", source: k8s-flow-control}
- {id: level-hand, component: flowcontrol, name: PriorityLevelConfiguration.spec.limited.limitResponse.queuing.handSize, value: 8, why: *queues , source: k8s-flow-control}
- {id: level-length, component: flowcontrol, name: PriorityLevelConfiguration.spec.limited.limitResponse.queuing.queueLengthLimit, value: 50, why: *queues , source: k8s-flow-control}
- {id: schema-precedence, rule: apf-precedence, component: flowcontrol, name: FlowSchema.spec.matchingPrecedence, value: ((rule)), why: ((reason)), source: headroom}
- {id: schema-flows, component: flowcontrol, name: FlowSchema.spec.distinguisherMethod.type, value: ByUser, why: "Each controller gets a separate flow, so it cannot starve the others", source: k8s-flow-control}
- {id: schema-level, component: flowcontrol, name: FlowSchema.spec.priorityLevelConfiguration.name, value: cluster-api, why: The priority level defined in the same file, source: k8s-flow-control}
- {id: schema-namespaces, component: flowcontrol, name: FlowSchema.spec.rules.resourceRules.namespaces, value: "*", why: Required in a rule for namespaced resources, source: k8s-flow-control}
- {id: schema-scope, component: flowcontrol, name: FlowSchema.spec.rules.resourceRules.clusterScope, value: true, why: CRDs and namespaces are cluster-scoped, source: k8s-flow-control}
- {id: leases-precedence, rule: apf-lease-precedence, component: flowcontrol, of: cluster-api-leases, name: FlowSchema.spec.matchingPrecedence, value: ((rule)), why: ((reason)), source: headroom}
- {id: leases-level, component: flowcontrol, of: cluster-api-leases, name: FlowSchema.spec.priorityLevelConfiguration.name, value: leader-election, why: "A controller exits if it cannot renew its lease, so lease requests must not queue behind its other requests", source: k8s-flow-control}

- {id: inflight, component: kube-apiserver, name: --max-requests-inflight, value: ((reading)), why: "Two-thirds of the ((total)) total seats. ((totalReason)). Only the sum of the two in-flight limits matters", source: k8s-flow-control}
- {id: inflight-mutating, component: kube-apiserver, name: --max-mutating-requests-inflight, value: ((mutating)), why: "One-third of the ((total)) total seats. ((totalReason)). Only the sum of the two in-flight limits matters", source: k8s-flow-control}
- {id: goaway, rule: goaway-chance, component: kube-apiserver, name: --goaway-chance, value: ((rule)), why: "Rebalances long-lived connections across the API servers behind a load balancer. ((reason))", source: kube-apiserver}

- {id: etcd-metrics, component: etcd, name: --listen-metrics-urls, value: "http://0.0.0.0:((port))", why: "kubeadm sets 127.0.0.1, which Prometheus cannot scrape. This address serves only metrics", source: kubernetes}
- {id: controller-manager-address, component: kube-controller-manager, name: --bind-address, value: 0.0.0.0, why: &opened "kubeadm overrides the default with 127.0.0.1, which Prometheus cannot scrape, so the plan sets 0.0.0.0. The metrics endpoint requires a token", source: kubernetes}
- {id: node-pod-range, when: nodeMask, component: kube-controller-manager, name: --node-cidr-mask-size, value: ((nodeMask)), why: "Two addresses for each pod that the plan allows on a node, so that addresses are not reused at once. Calico ignores this range and adds address blocks as needed", source: kubernetes}
- {id: scheduler-address, when: isFlag, component: kube-scheduler, name: --bind-address, value: 0.0.0.0, why: *opened , source: kubernetes}

- {id: external-endpoints, component: kubeadm, name: etcd.external.endpoints, value: ((endpoints)), why: One endpoint per etcd member. Replace the placeholders with your addresses, source: kubernetes}
- {id: external-authority, component: kubeadm, name: etcd.external.caFile, value: /etc/kubernetes/pki/etcd/ca.crt, why: The standard kubeadm path, source: kubernetes}
- {id: external-certificate, component: kubeadm, name: etcd.external.certFile, value: /etc/kubernetes/pki/apiserver-etcd-client.crt, why: The standard kubeadm path, source: kubernetes}
- {id: external-key, component: kubeadm, name: etcd.external.keyFile, value: /etc/kubernetes/pki/apiserver-etcd-client.key, why: The standard kubeadm path, source: kubernetes}

# The configuration of the scheduler: the guide's values for a large cluster, and else the defaults.
- {id: scheduler-qps, when: isLarge, component: kube-scheduler, name: clientConnection.qps, value: ((qps)), why: &of-guide "The NKP scaling guide's value for ((from)) or more nodes. The equivalent flag is deprecated, and is ignored if --config is set", source: S001}
- {id: scheduler-burst, when: isLarge, component: kube-scheduler, name: clientConnection.burst, value: ((burst)), why: *of-guide, source: S001}
- {id: scheduler-scoring, when: isLarge, component: kube-scheduler, name: percentageOfNodesToScore, value: ((percentage)), why: "The NKP scaling guide's value. With 0, the scheduler chooses between 5% and 50% based on the node count", source: S001}
- {id: scheduler-qps-default, when: isSmall, component: kube-scheduler, name: clientConnection.qps, value: 50, why: &untuned "The default. The NKP scaling guide tunes the scheduler only for ((from)) or more nodes, and this cluster has ((nodes))", source: kube-scheduler}
- {id: scheduler-burst-default, when: isSmall, component: kube-scheduler, name: clientConnection.burst, value: 100, why: *untuned, source: kube-scheduler}
- {id: scheduler-scoring-default, when: isSmall, component: kube-scheduler, name: percentageOfNodesToScore, value: 0, why: "The default. With ((nodes)) nodes, ((if chooses: the scheduler chooses a suitable percentage automatically))((if !chooses: this setting has no effect, because the scheduler always scores up to 100 nodes))", source: kube-scheduler}

# Arguments of the cloud controller manager of AWS, as in CAPA's own DaemonSet.
- {id: aws-ccm-log, component: aws-ccm, name: --v, value: 2, why: Matches CAPA's template, source: capa}
- {id: aws-ccm-provider, component: aws-ccm, name: --cloud-provider, value: aws, why: The clusters run on AWS, source: capa}
- {id: aws-ccm-routes, component: aws-ccm, name: --configure-cloud-routes, value: false, why: The CNI plugin routes pod traffic, source: capa}

- {id: state-definitions, component: kube-state-metrics, name: --custom-resource-state-config-file, value: /etc/headroom/cluster-api.yaml, why: Mount path of the ConfigMap, source: kube-state-metrics}
