# The figures for one workload cluster. Each formula is both evaluated and shown to the user. A term is a reference in
# square brackets, optionally preceded by its display name in braces. Repeat the name alone to use a term again.
#
#   [cluster.pods]     another figure in this file        [set:cores]      a field on the Workload cluster page
#   [range:ID]         a row of constants.csv             [value:ID]       only the likely value of that row
#   [demand:ID]        a row of demand/constants.csv      [rollout:ID]     a row of rollout/constants.csv
#   [limit:ID]         a row of limits.csv                [threshold:ID]   a row of upstream/kubernetes-thresholds.csv
#   [etcd:COLUMN]      a column of the etcd size class    [given:NAME]     a value set by the plan or by a toggle
#   [low:TERM]         the low value of a term            [inverse:TERM]   a divisor, with low and high swapped
#
# An id has the form section.name. A figure without a section is an intermediate result. A figure with a `field` uses
# the label and value of that field, and falls back to its formula if the field is set to auto. A formula that starts
# with a name, such as ceilingOfRatio, calls that rule in src/lib/analyses/workload/figures.ts.

# Cluster size. Defaults to the average workload cluster in the plan.
- id: cluster.nodes
  field: nodes
  formula: max(1, round({machines}[given:machines] / {clusters}[given:clusters]))
- id: cluster.pods
  field: pods
  formula: "{nodes}[cluster.nodes] × {pods per node}[value:pods-per-node]"
- id: cluster.podsPerNode
  label: Pods per node
  unit: pods
  formula: "{pods}[cluster.pods] / max(1, {nodes}[cluster.nodes])"
- id: cluster.containers
  label: Containers
  unit: containers
  formula: "{pods}[cluster.pods] × {containers per pod}[value:containers-per-pod]"
- id: cluster.namespaces
  field: namespaces
  formula: max(1, ceil({pods}[cluster.pods] / {pods per namespace}[value:pods-per-namespace]))
- id: cluster.services
  field: services
  formula: ceil({pods}[cluster.pods] / {pods per service}[value:pods-per-service])
- id: cluster.podsPerService
  label: Pods per service
  unit: pods
  formula: "{pods}[cluster.pods] / max(1, {services}[cluster.services])"
- id: cluster.deployments
  label: Deployments
  unit: deployments
  formula: ceil({pods}[cluster.pods] / {pods per deployment}[inverse:range:pods-per-deployment])
- id: cluster.churn
  field: churn
  formula: >-
    {pods}[cluster.pods] × {reference churn}[value:pods-changed-per-second]
    / {reference pod count}[value:pods-at-churn]
- id: cluster.podsPerNamespace
  label: Pods per namespace
  unit: pods
  formula: "{pods}[cluster.pods] / max(1, {namespaces}[cluster.namespaces])"
- id: cluster.coresPerNamespace
  label: CPU quota per namespace (even split)
  unit: cores
  formula: >-
    {nodes}[cluster.nodes] × {cores per node}[set:cores] × {allocatable share in %}[range:quota-share] / 100
    / {namespaces}[cluster.namespaces]
- id: cluster.memoryPerNamespace
  label: Memory quota per namespace (even split)
  unit: GiB
  formula: >-
    {nodes}[cluster.nodes] × {memory per node}[set:memory] × {allocatable share in %}[range:quota-share] / 100
    / {namespaces}[cluster.namespaces]

# API servers and etcd. Sources: the unofficial Scaling Considerations notes, and etcd's watch benchmark and hardware classes.
- id: controlPlane.requests
  field: requests
  formula: "{nodes}[cluster.nodes] × {requests per node}[value:requests-per-node]"
- id: controlPlane.apiServers
  label: API servers
  unit: servers
  formula: ceilingOfRatio [controlPlane.requests] [value:requests-per-api-server]
- id: controlPlane.etcdRequests # Cache misses plus all writes.
  label: etcd request rate
  unit: requests/s
  formula: >-
    max(0, {requests/s}[controlPlane.requests] − {writes/s}[controlPlane.writes]) × (1
    − {cache hit rate in %}[set:cacheHit] / 100) + {writes/s}
- id: controlPlane.writes # Includes events unless they use a separate etcd.
  label: etcd write rate
  unit: writes/s
  formula: >-
    {nodes}[cluster.nodes] × ({lease writes per node}[demand:node-lease-writes]
    + {status writes per node}[range:status-writes-per-node]) + {pod churn per second}[cluster.churn]
    × ({writes per pod}[range:writes-per-pod] + {events per pod}[given:eventsOfPod])
- id: controlPlane.connections
  label: etcd connections
  unit: connections
  formula: "{API servers}[controlPlane.apiServers] × {connections per API server}[value:etcd-connections]"
- id: controlPlane.watches
  label: Client watches
  unit: watches
  formula: >-
    {nodes}[cluster.nodes] × {watches per node}[range:watches-per-node] + {pods}[cluster.pods]
    × {watches per pod}[range:watches-per-pod]
- id: controlPlane.watchesPerServer
  label: Client watches per API server
  unit: watches
  formula: "{watches}[controlPlane.watches] / max(1, {API servers}[controlPlane.apiServers])"
- id: controlPlane.streams # Each API server opens one etcd watch per resource type for all its clients.
  label: etcd watch streams
  unit: streams
  formula: "{API servers}[controlPlane.apiServers] × {watched resource types}[range:watched-types]"
- id: connectionMemory
  label: Connection memory
  unit: MB
  formula: "{connections}[controlPlane.connections] × {kB per connection}[value:connection-kb] / 1,000"
- id: streamMemory
  label: Watch stream memory
  unit: MB
  formula: "{streams}[controlPlane.streams] × {kB per stream}[value:stream-kb] / 1,000"
- id: controlPlane.etcdStreamMemory
  label: etcd memory for connections and streams
  unit: MB
  formula: "[connectionMemory] + [streamMemory]"
- id: controlPlane.events
  label: Stored events
  unit: events
  formula: >-
    {pod churn per second}[cluster.churn] × {events per pod}[range:events-per-pod]
    × {retention in hours}[value:event-hours] × 3,600
- id: controlPlane.podsMB
  label: Total size of pod objects
  unit: MB
  formula: "{pods}[cluster.pods] × {kB per pod}[range:pod-kb] / 1,000"
- id: objectsMB # Objects other than pods, nodes and events are estimated from the total pod size.
  label: Total object size in etcd
  unit: MB
  formula: >-
    ({pods}[cluster.pods] × {kB per pod}[range:pod-kb] × (1 + {other objects in %}[range:other-share] / 100)
    + {nodes}[cluster.nodes] × {kB per node}[range:node-kb] + {events}[given:eventsKept]
    × {kB per event}[range:event-kb]) / 1,000
- id: controlPlane.database
  label: etcd database size
  unit: MB
  formula: >-
    {object size in MB}[objectsMB] × {storage overhead factor}[demand:bolt-factor]
    × {fragmentation factor}[demand:fragmentation]
- id: controlPlane.etcdVcpu
  label: vCPU per etcd member
  unit: vCPU
  formula: "[etcd:vcpu]"
- id: controlPlane.etcdMemory
  label: Memory per etcd member
  unit: GiB
  formula: "[etcd:memoryGiB]"
- id: controlPlane.etcdIops
  label: Concurrent IOPS per etcd member
  unit: IOPS
  formula: "[etcd:concurrentIops]"

# Scheduling throughput is limited by the benchmark result, the client rate limit and the etcd write rate.
- id: scheduler.looksAt # Source: numFeasibleNodesToFind in pkg/scheduler/schedule_one.go
  label: Nodes scored per pod
  unit: nodes
  formula: >-
    min({nodes}[cluster.nodes], max({minimum nodes}[value:score-least-nodes], floor({nodes}
    × max({minimum percentage}[value:score-least], {base percentage}[value:score-base] − floor({nodes}
    / {nodes per percentage point}[value:score-nodes])) / 100)))
- id: scheduler.benchmark
  label: Benchmark throughput
  unit: pods/s
  formula: "[value:scheduler-benchmark]"
- id: scheduler.byCalls
  label: Throughput at the client rate limit
  unit: pods/s
  formula: "[set:schedulerCalls]"
- id: scheduler.byEtcd
  label: Throughput at the etcd write limit
  unit: pods/s
  formula: "{writes/s}[limit:etcd-writes] / {writes per pod}[inverse:range:writes-per-pod]"
- id: scheduler.throughput
  label: Scheduling throughput
  unit: pods/s
  formula: min([value:scheduler-benchmark], [set:schedulerCalls], [scheduler.byEtcd])
- id: scheduler.allPods
  label: Time to reschedule all pods
  unit: min
  formula: "{pods}[cluster.pods] / ({pods per second}[inverse:scheduler.throughput] × 60)"

# Node scaling times, with batch sizes from the unofficial Scaling Considerations notes and from the Cluster Autoscaler defaults.
# Batches run in sequence after an initial delay. The time is zero if no nodes change.
- id: pending
  label: Pod pending time
  unit: min
  formula: "{seconds}[value:pending-seconds] / 60"
- id: nodes.added
  label: Scale-up batches
  unit: steps
  formula: ceilingOfRatio [set:nodesToAdd] [value:nodes-added]
- id: nodes.addMinutes
  label: Scale-up time
  unit: min
  formula: >-
    {batches}[nodes.added] × {minutes per batch}[rollout:node-add] + ({batches} > 0) × {delay in minutes}[pending]
- id: addedByDefault
  label: Scale-up batches (autoscaler defaults)
  unit: steps
  formula: ceilingOfRatio [set:nodesToAdd] [value:nodes-added-default]
- id: nodes.addMinutesByDefault
  label: Scale-up time (autoscaler defaults)
  unit: min
  formula: >-
    {batches}[addedByDefault] × {minutes per batch}[rollout:node-add] + ({batches} > 0) × {delay in minutes}[pending]
- id: nodes.removed
  label: Scale-down batches
  unit: steps
  formula: ceilingOfRatio [set:nodesToRemove] [value:nodes-removed]
- id: nodes.removeMinutes
  label: Scale-down time
  unit: min
  formula: >-
    {batches}[nodes.removed] × {minutes per batch}[rollout:node-drain] + ({batches} > 0)
    × {delay in minutes}[value:unneeded-minutes]
- id: drainedByDefault
  label: Scale-down batches (autoscaler defaults)
  unit: steps
  formula: ceilingOfRatio [set:nodesToRemove] [value:nodes-drained-default]
- id: nodes.removeMinutesByDefault
  label: Scale-down time (autoscaler defaults)
  unit: min
  formula: >-
    {batches}[drainedByDefault] × {minutes per batch}[rollout:node-drain] + ({batches} > 0)
    × {delay in minutes}[value:unneeded-minutes]

# Pod and service IP addresses.
- id: addresses.perNode
  label: IP addresses per node
  unit: addresses
  formula: 2^(32 − {node prefix length}[set:nodeMask]) − {reserved addresses}[value:reserved-addresses]
- id: addresses.fit
  label: Pods per node (maxPods and IP address limit)
  unit: pods
  formula: >-
    max(1, min({addresses}[addresses.perNode] − {gateway addresses}[value:gateway-addresses], {maxPods}[set:maxPods]))
- id: addresses.threshold
  label: Pods per node (recommended)
  unit: pods
  formula: min({Kubernetes threshold}[threshold:node-pods], 10 × {cores per node}[set:cores])
- id: addresses.nodesForPods
  label: Minimum nodes for all pods
  unit: nodes
  formula: ceil({pods}[cluster.pods] / {maximum pods per node}[addresses.fit])
- id: addresses.range
  field: podRange
  formula: "{node prefix length}[set:nodeMask] − ceil(log2(max(1, {nodes}[cluster.nodes])))"
- id: addresses.ranges
  label: Node capacity of the pod CIDR
  unit: nodes
  formula: >-
    2^min({node prefix length}[set:nodeMask]
    − {pod CIDR prefix length}[addresses.range], {maximum prefix difference}[value:range-bits])
- id: largestRange
  label: Node capacity of the largest pod CIDR
  unit: nodes
  formula: 2^{maximum prefix difference}[value:range-bits]
- id: addresses.serviceRange # The longest prefix that fits all services and the two reserved addresses.
  label: Service CIDR prefix length
  unit: ""
  formula: >-
    32 − min({maximum host bits}[value:service-range-bits], ceil(log2({services}[cluster.services]
    + {reserved addresses}[value:reserved-addresses])))

# CoreDNS replicas according to the unofficial Scaling Considerations notes, the CoreDNS benchmark and proportional autoscaling.
- id: dns.queries
  field: dnsQueries
  formula: "{pods}[cluster.pods] × {queries per pod}[value:dns-queries-per-pod]"
- id: dns.replicas
  label: CoreDNS replicas
  unit: replicas
  formula: >-
    max({minimum replicas}[value:dns-replicas], ceil({queries/s}[dns.queries]
    / {capacity per replica}[value:dns-per-replica]))
- id: dns.capacity
  label: CoreDNS query capacity
  unit: queries/s
  formula: "{replicas}[dns.replicas] × {capacity per replica}[value:dns-per-replica]"
- id: dns.internal
  label: Replicas if all queries are internal
  unit: replicas
  formula: ceilingOfRatio [dns.queries] [value:dns-internal]
- id: dns.external
  label: Replicas if all queries are external
  unit: replicas
  formula: ceilingOfRatio [dns.queries] [value:dns-external]
- id: dns.byNodes
  label: Replicas with proportional autoscaling
  unit: replicas
  formula: >-
    max(ceil({nodes}[cluster.nodes] / {nodes per replica}[value:dns-nodes-per-replica]), ceil({nodes}
    × {cores per node}[set:cores] / {cores per replica}[value:dns-cores-per-replica]))
- id: dns.memory
  label: Memory per replica
  unit: MB
  formula: >-
    ({pods}[cluster.pods] + {services}[cluster.services]) × {MB per object}[value:dns-memory-per-object]
    + {baseline MB}[value:dns-memory-base]

# Network policies. The default ratio of pods to policies comes from the unofficial Scaling Considerations notes.
- id: policies.policies
  field: policies
  formula: ceil({pods}[cluster.pods] / {pods per policy}[value:pods-per-policy])
- id: policies.podsEach
  label: Pods per policy
  unit: pods
  formula: "{pods}[cluster.pods] / max(1, {policies}[policies.policies])"
- id: policies.perNamespace
  label: Policies per namespace
  unit: policies
  formula: "{policies}[policies.policies] / max(1, {namespaces}[cluster.namespaces])"

# Volumes.
- id: volumes.volumes
  field: volumes
  formula: ceil({pods}[cluster.pods] / {pods per volume}[value:pods-per-volume])
- id: volumes.provisionHours
  label: Time to provision all volumes
  unit: h
  formula: "{volumes}[volumes.volumes] / ({volumes per minute}[value:provisions-per-minute] × 60)"
- id: volumes.attachMinutes
  label: Time to attach all volumes
  unit: min
  formula: >-
    {volumes}[volumes.volumes] × {seconds per volume}[value:attach-seconds] / ({concurrency}[value:attach-at-once]
    × 60)
- id: volumes.attachMinutesByDefault
  label: Time to attach all volumes (CSI defaults)
  unit: min
  formula: >-
    {volumes}[volumes.volumes] × {seconds per volume}[value:attach-seconds]
    / ({concurrency}[value:attach-at-once-default] × 60)
- id: volumes.mountMinutes
  label: Time to mount all volumes
  unit: min
  formula: >-
    {volumes}[volumes.volumes] × {seconds per volume}[value:mount-seconds] / ({concurrency}[value:attach-at-once] × 60)
- id: volumes.detachMinutes
  label: Time to detach all volumes
  unit: min
  formula: >-
    {volumes}[volumes.volumes] × {seconds per volume}[value:detach-seconds] / ({concurrency}[value:attach-at-once]
    × 60)
- id: volumes.perNode
  label: Volumes per node
  unit: volumes
  formula: "{volumes}[volumes.volumes] / max(1, {nodes}[cluster.nodes])"
- id: volumes.nodesForEbs
  label: Minimum nodes (Amazon EBS)
  unit: nodes
  formula: ceil({volumes}[volumes.volumes] / {volumes per node}[value:volumes-ebs])
- id: volumes.nodesForPd
  label: Minimum nodes (Google Persistent Disk)
  unit: nodes
  formula: ceil({volumes}[volumes.volumes] / {volumes per node}[value:volumes-pd])
- id: volumes.nodesForAzure
  label: Minimum nodes (Azure Disk)
  unit: nodes
  formula: ceil({volumes}[volumes.volumes] / {volumes per node}[value:volumes-azure])

# The replica count that a HorizontalPodAutoscaler calculates, and the time to reach it.
- id: hpa.raw
  label: Replicas before rounding
  unit: replicas
  formula: "{current replicas}[set:hpaReplicas] × {metric}[set:hpaMetric] / {target}[set:hpaTarget]"
- id: hpa.wanted # Rounded up. Unchanged if the metric is within the tolerance.
  label: Desired replicas
  unit: replicas
  formula: >-
    |{metric}[set:hpaMetric] / {target}[set:hpaTarget] − 1| ≤ {tolerance in %}[set:hpaTolerance] / 100
    ? {current replicas}[set:hpaReplicas] : ceil({current replicas} × {metric} / {target})
- id: hpa.desired
  label: Replicas after min/max limits
  unit: replicas
  formula: min({maxReplicas}[set:hpaMax], max({minReplicas}[set:hpaMin], {desired replicas}[hpa.wanted]))
- id: hpa.minutes # Scales up by a factor per minute, or down by a percentage per minute after the window.
  label: Scaling time (policy from the unofficial Scaling Considerations notes)
  unit: min
  formula: >-
    {desired replicas}[hpa.desired] > {current replicas}[set:hpaReplicas] ? ceil(ln({desired replicas}
    / {current replicas}) / ln({scale-up factor per minute}[value:hpa-up-factor]))
    : ({desired replicas} < {current replicas}) × ({stabilization window in minutes}[value:hpa-stabilisation]
    + ceil(ln({desired replicas} / {current replicas}) / ln(1 − {scale-down per minute in %}[value:hpa-down-share]
    / 100)))
- id: hpa.minutesByDefault
  label: Scaling time (default policy)
  unit: min
  formula: >-
    paceByDefault [set:hpaReplicas] [hpa.desired] [value:hpa-default-pods] [value:hpa-default-seconds] [value:hpa-stabilisation]

# The cluster's Prometheus, sized with the same rules as for a management cluster: samplesGB and memoryForSeries.
- id: metrics.series
  label: Series
  unit: series
  formula: >-
    {pods}[cluster.pods] × {series per pod}[range:series-per-pod] + {nodes}[cluster.nodes]
    × {series per node}[demand:series-per-management-node]
- id: metrics.samples
  label: Ingestion rate
  unit: samples/s
  formula: "{series}[metrics.series] / {scrape interval in s}[set:scrapeInterval]"
- id: metrics.disk
  label: Disk
  unit: GB
  formula: >-
    samplesGB [metrics.series] [set:scrapeInterval] [set:retention] [demand:bytes-per-sample] [demand:head-hours]
    [demand:wal-bytes-per-sample]
- id: metrics.memory
  label: Memory
  unit: GB
  formula: memoryForSeries [demand:prometheus-memory] [demand:prometheus-memory-per-series] [metrics.series]
- id: metrics.servers
  label: Prometheus servers
  unit: servers
  formula: ceilingOfRatio [metrics.series] [limit:series]

# API request traces. With tail-based sampling, the collector receives every trace and keeps a sample.
- id: tracing.kept
  label: Sampled traces
  unit: traces/s
  formula: >-
    {requests/s}[controlPlane.requests] × (min(100, {failed requests in %}[set:errors]
    + {slow requests in %}[set:slow]) + {sampling rate in %}[set:traced] / 100 × max(0, 100 − {failed requests in %}
    − {slow requests in %})) / 100
- id: tracing.keptADay
  label: Sampled traces per day
  unit: million
  formula: "{traces/s}[tracing.kept] × 86,400 / 10^6"
- id: tracing.seen
  label: Traces received by the collector
  unit: traces/s
  formula: "[controlPlane.requests]"

# Node cost savings from removing nodes and from the spot discount.
- id: savings.packed # The same pods at higher utilization, capped at the current node count.
  label: Nodes after bin packing
  unit: nodes
  formula: >-
    min({nodes}[cluster.nodes], max(1, ceil({nodes} × {current utilization in %}[set:packedNow]
    / {target utilization in %}[set:packedTarget])))
- id: savings.fewer
  label: Nodes saved
  unit: nodes
  formula: "{nodes}[cluster.nodes] − {nodes after bin packing}[savings.packed]"
- id: savings.spot
  label: Spot nodes after bin packing
  unit: nodes
  formula: floor({spot share}[set:spotShare] % × {nodes after bin packing}[savings.packed])
- id: savings.byPacking
  label: Savings from bin packing
  unit: "%"
  formula: >-
    100 × (1 − ({nodes after bin packing}[savings.packed] − {spot nodes}[given:noSpot]
    × {spot discount in %}[set:spotSaving] / 100) / {nodes}[cluster.nodes])
- id: savings.saved
  label: Savings from bin packing and spot nodes
  unit: "%"
  formula: >-
    100 × (1 − ({nodes after bin packing}[savings.packed] − {spot nodes}[savings.spot]
    × {spot discount in %}[set:spotSaving] / 100) / {nodes}[cluster.nodes])

# Totals for a federation of identical clusters. Source: Karmada's 100-cluster test.
- id: federation.nodes
  label: Total nodes in all clusters
  unit: nodes
  formula: "{clusters}[set:members] × {nodes}[cluster.nodes]"
- id: federation.pods
  label: Total pods in all clusters
  unit: pods
  formula: "{clusters}[set:members] × {pods}[cluster.pods]"

# Figures used only by limits.csv in this directory.
- id: namespaceServices
  label: Services per namespace
  unit: services
  formula: "{services}[cluster.services] / max(1, {namespaces}[cluster.namespaces])"
- id: namespaceDeployments
  label: Deployments per namespace
  unit: deployments
  formula: "{deployments}[cluster.deployments] / max(1, {namespaces}[cluster.namespaces])"
- id: fullestType
  label: Objects of the most numerous resource type
  unit: objects
  formula: max([cluster.pods], [cluster.services], [volumes.volumes])
- id: typeSize
  label: Maximum size per resource type
  unit: MB
  formula: "{GB}[threshold:type-size] × 1,000"
- id: etcdQuota
  label: etcd quota
  unit: MB
  formula: "{GiB}[limit:etcd-db] × 1,073.741824"
