# The figures of one workload cluster. A formula is the text that a reader sees, and has its terms in square brackets,
# behind their names where they have any:
#
#   [cluster.pods]     another figure of this file      [set:cores]      a field of the workload page
#   [range:ID]         a row of constants.csv           [value:ID]       its likely value alone
#   [demand:ID]        of demand/constants.csv          [rollout:ID]     of rollout/constants.csv
#   [limit:ID]         of limits.csv                    [threshold:ID]   of upstream/kubernetes-thresholds.csv
#   [etcd:COLUMN]      of the class of etcd's hardware  [given:NAME]     what the plan or a switch decides
#   [low:TERM]         the low end of a term            [inverse:TERM]   a divisor: the more of it, the less of the figure
#
# An id is the part that shows the figure, and its name there; a figure without a part is a step towards others. A figure
# with a `field` is called as that field, and is what the field says unless that is auto. A formula that begins with a name,
# such as ceilingOfRatio, is that rule of src/lib/workload/figures.ts.

# How large the cluster is: as set, or as the plan's clusters are on average.
- id: cluster.nodes
  field: nodes
  formula: max(1, round({machines}[given:machines] / {clusters}[given:clusters]))
- id: cluster.pods
  field: pods
  formula: "{count}[cluster.nodes] × {unit}[value:pods-per-node]"
- id: cluster.podsPerNode
  label: Pods of a node
  unit: pods
  formula: "{total}[cluster.pods] / max(1, {parts}[cluster.nodes])"
- id: cluster.containers
  label: Containers
  unit: containers
  formula: "{count}[cluster.pods] × {unit}[value:containers-per-pod]"
- id: cluster.namespaces
  field: namespaces
  formula: max(1, ceil({total}[cluster.pods] / {each}[value:pods-per-namespace]))
- id: cluster.services
  field: services
  formula: ceil({total}[cluster.pods] / {each}[value:pods-per-service])
- id: cluster.podsPerService
  label: Pods behind a service
  unit: pods
  formula: "{total}[cluster.pods] / max(1, {parts}[cluster.services])"
- id: cluster.deployments
  label: Deployments
  unit: deployments
  formula: ceil({total}[cluster.pods] / {each}[inverse:range:pods-per-deployment])
- id: cluster.churn
  field: churn
  formula: "{count}[cluster.pods] × {rate}[value:pods-changed-per-second] / {at}[value:pods-at-churn]"
- id: cluster.podsPerNamespace
  label: Pods of a namespace
  unit: pods
  formula: "{total}[cluster.pods] / max(1, {parts}[cluster.namespaces])"
- id: cluster.coresPerNamespace
  label: CPU quota of a namespace, evenly
  unit: cores
  formula: >-
    {nodes}[cluster.nodes] × {size of a node}[set:cores] × {share for pods in %}[range:quota-share] / 100
    / {parts}[cluster.namespaces]
- id: cluster.memoryPerNamespace
  label: Memory quota of a namespace, evenly
  unit: GiB
  formula: >-
    {nodes}[cluster.nodes] × {size of a node}[set:memory] × {share for pods in %}[range:quota-share] / 100
    / {parts}[cluster.namespaces]

# API servers and etcd. Source: S004's capacities; etcd's benchmark of watches and its hardware classes.
- id: controlPlane.requests
  field: requests
  formula: "{count}[cluster.nodes] × {unit}[value:requests-per-node]"
- id: controlPlane.apiServers
  label: API servers
  unit: servers
  formula: ceilingOfRatio [controlPlane.requests] [value:requests-per-api-server]
- id: controlPlane.etcdRequests # reads that the cache does not answer, and all writes
  label: Requests to etcd
  unit: requests/s
  formula: >-
    max(0, {requests}[controlPlane.requests] − {writes}[controlPlane.writes])
    × (1 − {share answered from memory in %}[set:cacheHit] / 100) + {writes}
- id: controlPlane.writes # with events where they are in the same etcd
  label: Writes to etcd
  unit: writes/s
  formula: >-
    {nodes}[cluster.nodes] × ({lease writes each}[demand:node-lease-writes]
    + {status writes each}[range:status-writes-per-node]) + {pods/s}[cluster.churn]
    × ({writes each}[range:writes-per-pod] + {events each}[given:eventsOfPod])
- id: controlPlane.connections
  label: Connections to etcd
  unit: connections
  formula: "{count}[controlPlane.apiServers] × {unit}[value:etcd-connections]"
- id: controlPlane.watches
  label: Watches of clients
  unit: watches
  formula: >-
    {count}[cluster.nodes] × {each}[range:watches-per-node] + {other count}[cluster.pods]
    × {each of those}[range:watches-per-pod]
- id: controlPlane.watchesPerServer
  label: Watches of clients at each API server
  unit: watches
  formula: "{total}[controlPlane.watches] / max(1, {parts}[controlPlane.apiServers])"
- id: controlPlane.streams # clients watch the API servers, and those watch etcd: each type once
  label: Watch streams in etcd
  unit: streams
  formula: "{count}[controlPlane.apiServers] × {unit}[range:watched-types]"
- id: connectionMemory
  label: Memory for connections
  unit: MB
  formula: "{count}[controlPlane.connections] × {kB each}[value:connection-kb] / 1,000"
- id: streamMemory
  label: Memory for streams
  unit: MB
  formula: "{count}[controlPlane.streams] × {kB each}[value:stream-kb] / 1,000"
- id: controlPlane.etcdStreamMemory
  label: Memory of etcd for connections and streams
  unit: MB
  formula: "[connectionMemory] + [streamMemory]"
- id: controlPlane.events
  label: Events kept
  unit: events
  formula: "{rate a second}[cluster.churn] × {each}[range:events-per-pod] × {hours}[value:event-hours] × 3,600"
- id: controlPlane.podsMB
  label: All pods in etcd
  unit: MB
  formula: "{count}[cluster.pods] × {kB each}[range:pod-kb] / 1,000"
- id: objectsMB # everything but pods, nodes and events as a share of the pods
  label: Objects in etcd
  unit: MB
  formula: >-
    ({pods}[cluster.pods] × {kB of a pod}[range:pod-kb] × (1 + {everything else in %}[range:other-share] / 100)
    + {nodes}[cluster.nodes] × {kB of a node}[range:node-kb] + {events}[given:eventsKept]
    × {kB of an event}[range:event-kb]) / 1,000
- id: controlPlane.database
  label: Database of etcd
  unit: MB
  formula: >-
    {objects in MB}[objectsMB] × {bytes in use for each}[demand:bolt-factor]
    × {bytes in the file for each in use}[demand:fragmentation]
- id: controlPlane.etcdVcpu
  label: vCPU of an etcd member
  unit: vCPU
  formula: "[etcd:vcpu]"
- id: controlPlane.etcdMemory
  label: Memory of an etcd member
  unit: GiB
  formula: "[etcd:memoryGiB]"
- id: controlPlane.etcdIops
  label: Concurrent IOPS of an etcd member
  unit: IOPS
  formula: "[etcd:concurrentIops]"

# How fast pods find their nodes: by the benchmark, by the scheduler's calls, by etcd's writes.
- id: scheduler.looksAt # Source: numFeasibleNodesToFind in pkg/scheduler/schedule_one.go
  label: Nodes looked at for a pod
  unit: nodes
  formula: >-
    min({nodes}[cluster.nodes], max({least nodes}[value:score-least-nodes], floor({nodes}
    × max({least share in %}[value:score-least], {share without nodes in %}[value:score-base] − floor({nodes}
    / {nodes that take 1 % off}[value:score-nodes])) / 100)))
- id: scheduler.benchmark
  label: Pods a second in the benchmark
  unit: pods/s
  formula: "[value:scheduler-benchmark]"
- id: scheduler.byCalls
  label: Pods a second by the scheduler's calls
  unit: pods/s
  formula: "[set:schedulerCalls]"
- id: scheduler.byEtcd
  label: Pods a second that etcd takes
  unit: pods/s
  formula: "{writes/s}[limit:etcd-writes] / {writes each}[inverse:range:writes-per-pod]"
- id: scheduler.throughput
  label: Pods scheduled a second
  unit: pods/s
  formula: min([value:scheduler-benchmark], [set:schedulerCalls], [scheduler.byEtcd])
- id: scheduler.allPods
  label: Time to reschedule every pod
  unit: min
  formula: "{count}[cluster.pods] / ({a second}[inverse:scheduler.throughput] × 60)"

# Time to add and to remove nodes, in S004's steps and in those of Cluster Autoscaler: one after the other, after
# something was waited for. Nothing to do takes no time.
- id: pending
  label: Time pods are pending
  unit: min
  formula: "{seconds}[value:pending-seconds] / 60"
- id: nodes.added
  label: Steps to add the nodes
  unit: steps
  formula: ceilingOfRatio [set:nodesToAdd] [value:nodes-added]
- id: nodes.addMinutes
  label: Time to add the nodes
  unit: min
  formula: "{steps}[nodes.added] × {minutes each}[rollout:node-add] + ({steps} > 0) × {wait in min}[pending]"
- id: addedByDefault
  label: Steps by default to add the nodes
  unit: steps
  formula: ceilingOfRatio [set:nodesToAdd] [value:nodes-added-default]
- id: nodes.addMinutesByDefault
  label: Time by default to add the nodes
  unit: min
  formula: "{steps}[addedByDefault] × {minutes each}[rollout:node-add] + ({steps} > 0) × {wait in min}[pending]"
- id: nodes.removed
  label: Steps to remove the nodes
  unit: steps
  formula: ceilingOfRatio [set:nodesToRemove] [value:nodes-removed]
- id: nodes.removeMinutes
  label: Time to remove the nodes
  unit: min
  formula: >-
    {steps}[nodes.removed] × {minutes each}[rollout:node-drain] + ({steps} > 0)
    × {wait in min}[value:unneeded-minutes]
- id: drainedByDefault
  label: Steps by default to drain the nodes
  unit: steps
  formula: ceilingOfRatio [set:nodesToRemove] [value:nodes-drained-default]
- id: nodes.removeMinutesByDefault
  label: Time by default to remove the nodes
  unit: min
  formula: >-
    {steps}[drainedByDefault] × {minutes each}[rollout:node-drain] + ({steps} > 0)
    × {wait in min}[value:unneeded-minutes]

# Addresses of pods and services.
- id: addresses.perNode
  label: Addresses of a node
  unit: addresses
  formula: 2^(32 − {prefix}[set:nodeMask]) − {reserved}[value:reserved-addresses]
- id: addresses.fit
  label: Pods that fit on a node
  unit: pods
  formula: >-
    max(1, min({addresses}[addresses.perNode] − {the node's own}[value:gateway-addresses],
    {most pods}[set:maxPods]))
- id: addresses.threshold
  label: Pods of a node that Kubernetes tests
  unit: pods
  formula: min({threshold}[threshold:node-pods], 10 × {cores}[set:cores])
- id: addresses.nodesForPods
  label: Nodes that the pods need at least
  unit: nodes
  formula: ceil({total}[cluster.pods] / {each}[addresses.fit])
- id: addresses.range
  field: podRange
  formula: "{prefix of one}[set:nodeMask] − ceil(log2(max(1, {count}[cluster.nodes])))"
- id: addresses.ranges
  label: Nodes that the range of all pods holds
  unit: nodes
  formula: >-
    2^min({prefix of one}[set:nodeMask] − {prefix of all}[addresses.range], {most bits between}[value:range-bits])
- id: largestRange
  label: Nodes that the largest range holds
  unit: nodes
  formula: 2^{bits}[value:range-bits]
- id: addresses.serviceRange # the longest with an address for each service beside the two that no host has
  label: Prefix of the range of services
  unit: ""
  formula: >-
    32 − min({most bits}[value:service-range-bits], ceil(log2({services}[cluster.services]
    + {reserved}[value:reserved-addresses])))

# CoreDNS replicas by S004's rule, by what CoreDNS measured, and by nodes and cores.
- id: dns.queries
  field: dnsQueries
  formula: "{count}[cluster.pods] × {unit}[value:dns-queries-per-pod]"
- id: dns.replicas
  label: CoreDNS replicas
  unit: replicas
  formula: max({floor}[value:dns-replicas], ceil({load}[dns.queries] / {capacity}[value:dns-per-replica]))
- id: dns.capacity
  label: Queries they answer
  unit: queries/s
  formula: "{count}[dns.replicas] × {unit}[value:dns-per-replica]"
- id: dns.internal
  label: Replicas, all queries internal
  unit: replicas
  formula: ceilingOfRatio [dns.queries] [value:dns-internal]
- id: dns.external
  label: Replicas, all queries external
  unit: replicas
  formula: ceilingOfRatio [dns.queries] [value:dns-external]
- id: dns.byNodes
  label: Replicas by nodes and cores
  unit: replicas
  formula: >-
    max(ceil({nodes}[cluster.nodes] / {nodes for each}[value:dns-nodes-per-replica]), ceil({nodes}
    × {cores of a node}[set:cores] / {cores for each}[value:dns-cores-per-replica]))
- id: dns.memory
  label: Memory of a replica
  unit: MB
  formula: >-
    ({pods}[cluster.pods] + {services}[cluster.services]) × {MB each}[value:dns-memory-per-object]
    + {MB without}[value:dns-memory-base]

# Network policies, as many for the pods as in S004's example until set.
- id: policies.policies
  field: policies
  formula: ceil({total}[cluster.pods] / {each}[value:pods-per-policy])
- id: policies.podsEach
  label: Pods for each policy
  unit: pods
  formula: "{total}[cluster.pods] / max(1, {parts}[policies.policies])"
- id: policies.perNamespace
  label: Policies of a namespace
  unit: policies
  formula: "{total}[policies.policies] / max(1, {parts}[cluster.namespaces])"

# Volumes.
- id: volumes.volumes
  field: volumes
  formula: ceil({total}[cluster.pods] / {each}[value:pods-per-volume])
- id: volumes.provisionHours
  label: Time to provision all
  unit: h
  formula: "{count}[volumes.volumes] / ({a minute}[value:provisions-per-minute] × 60)"
- id: volumes.attachMinutes
  label: Time to attach all
  unit: min
  formula: "{count}[volumes.volumes] × {seconds each}[value:attach-seconds] / ({at once}[value:attach-at-once] × 60)"
- id: volumes.attachMinutesByDefault
  label: Time by default to attach all
  unit: min
  formula: >-
    {count}[volumes.volumes] × {seconds each}[value:attach-seconds] / ({at once}[value:attach-at-once-default] × 60)
- id: volumes.mountMinutes
  label: Time to mount all
  unit: min
  formula: "{count}[volumes.volumes] × {seconds each}[value:mount-seconds] / ({at once}[value:attach-at-once] × 60)"
- id: volumes.detachMinutes
  label: Time to detach all
  unit: min
  formula: "{count}[volumes.volumes] × {seconds each}[value:detach-seconds] / ({at once}[value:attach-at-once] × 60)"
- id: volumes.perNode
  label: Volumes of a node
  unit: volumes
  formula: "{total}[volumes.volumes] / max(1, {parts}[cluster.nodes])"
- id: volumes.nodesForEbs
  label: Nodes that the volumes need at least, Amazon EBS
  unit: nodes
  formula: ceil({total}[volumes.volumes] / {each}[value:volumes-ebs])
- id: volumes.nodesForPd
  label: Nodes that the volumes need at least, Google Persistent Disk
  unit: nodes
  formula: ceil({total}[volumes.volumes] / {each}[value:volumes-pd])
- id: volumes.nodesForAzure
  label: Nodes that the volumes need at least, Azure Disk
  unit: nodes
  formula: ceil({total}[volumes.volumes] / {each}[value:volumes-azure])

# What a horizontal pod autoscaler makes of its metric, and how long it takes to get there.
- id: hpa.raw
  label: Replicas times metric over target
  unit: replicas
  formula: "{replicas}[set:hpaReplicas] × {metric}[set:hpaMetric] / {target}[set:hpaTarget]"
- id: hpa.wanted # rounded up, unless the ratio is so near to 1 that nothing changes
  label: Replicas wanted
  unit: replicas
  formula: >-
    |{metric}[set:hpaMetric] / {target}[set:hpaTarget] − 1| ≤ {tolerance in %}[set:hpaTolerance] / 100
    ? {replicas}[set:hpaReplicas] : ceil({replicas} × {metric} / {target})
- id: hpa.desired
  label: Replicas it sets
  unit: replicas
  formula: min({most}[set:hpaMax], max({least}[set:hpaMin], {wanted}[hpa.wanted]))
- id: hpa.minutes # so many times as many a minute, or after a window down by so much a minute
  label: Time at S004's pace
  unit: min
  formula: >-
    {wanted}[hpa.desired] > {replicas}[set:hpaReplicas] ? ceil(ln({wanted} / {replicas})
    / ln({times a minute}[value:hpa-up-factor])) : ({wanted} < {replicas})
    × ({window in min}[value:hpa-stabilisation] + ceil(ln({wanted} / {replicas})
    / ln(1 − {less a minute in %}[value:hpa-down-share] / 100)))
- id: hpa.minutesByDefault
  label: Time at the default pace
  unit: min
  formula: >-
    paceByDefault [set:hpaReplicas] [hpa.desired] [value:hpa-default-pods] [value:hpa-default-seconds] [value:hpa-stabilisation]

# The Prometheus of the cluster, by the rules that size that of a management cluster: samplesGB and memoryForSeries.
- id: metrics.series
  label: Series
  unit: series
  formula: >-
    {count}[cluster.pods] × {each}[range:series-per-pod] + {other count}[cluster.nodes]
    × {each of those}[demand:series-per-management-node]
- id: metrics.samples
  label: Samples a second
  unit: samples/s
  formula: "{total}[metrics.series] / {parts}[set:scrapeInterval]"
- id: metrics.disk
  label: Disk
  unit: GB
  formula: samplesGB [metrics.series] [set:scrapeInterval] [set:retention] [demand:bytes-per-sample]
- id: metrics.memory
  label: Memory
  unit: GB
  formula: memoryForSeries [demand:prometheus-memory] [demand:prometheus-memory-per-series] [metrics.series]
- id: metrics.servers
  label: Prometheus servers
  unit: servers
  formula: ceilingOfRatio [metrics.series] [limit:series]

# Traces of the requests to the API that are kept, and those a collector must see to choose.
- id: tracing.kept
  label: Traces kept
  unit: traces/s
  formula: >-
    {requests/s}[controlPlane.requests] × (min(100, {failed in %}[set:errors] + {slow in %}[set:slow])
    + {of the others in %}[set:traced] / 100 × max(0, 100 − {failed in %} − {slow in %})) / 100
- id: tracing.keptADay
  label: Traces kept a day
  unit: million
  formula: "{a second}[tracing.kept] × 86,400 / 10^6"
- id: tracing.seen
  label: Traces the collector must see
  unit: traces/s
  formula: "[controlPlane.requests]"

# What is saved of the cost of all nodes: those no longer needed, and part of those that are spot machines.
- id: savings.packed # the same pods on nodes that are filled better; never more nodes than there are
  label: Nodes after packing
  unit: nodes
  formula: >-
    min({nodes}[cluster.nodes], max(1, ceil({nodes} × {filled now in %}[set:packedNow]
    / {could be filled in %}[set:packedTarget])))
- id: savings.fewer
  label: Nodes saved
  unit: nodes
  formula: "{whole}[cluster.nodes] − {part}[savings.packed]"
- id: savings.spot
  label: Spot machines among them
  unit: nodes
  formula: floor({share in %}[set:spotShare] % × {count}[savings.packed])
- id: savings.byPacking
  label: Saved by packing
  unit: "%"
  formula: >-
    100 × (1 − ({nodes packed}[savings.packed] − {spot machines}[given:noSpot] × {saving in %}[set:spotSaving]
    / 100) / {nodes}[cluster.nodes])
- id: savings.saved
  label: Saved by packing and spot machines
  unit: "%"
  formula: >-
    100 × (1 − ({nodes packed}[savings.packed] − {spot machines}[savings.spot] × {saving in %}[set:spotSaving]
    / 100) / {nodes}[cluster.nodes])

# Nodes and pods of so many clusters like this one. Source: Karmada's test of 100 clusters.
- id: federation.nodes
  label: Nodes of all members
  unit: nodes
  formula: "{count}[set:members] × {unit}[cluster.nodes]"
- id: federation.pods
  label: Pods of all members
  unit: pods
  formula: "{count}[set:members] × {unit}[cluster.pods]"

# What only limits.csv beside this file asks for.
- id: namespaceServices
  label: Services of a namespace
  unit: services
  formula: "{total}[cluster.services] / max(1, {parts}[cluster.namespaces])"
- id: namespaceDeployments
  label: Deployments of a namespace
  unit: deployments
  formula: "{total}[cluster.deployments] / max(1, {parts}[cluster.namespaces])"
- id: fullestType
  label: Objects of the fullest type
  unit: objects
  formula: max([cluster.pods], [cluster.services], [volumes.volumes])
- id: typeSize
  label: Size of a type
  unit: MB
  formula: "{GB}[threshold:type-size] × 1,000"
- id: etcdQuota
  label: Quota of etcd
  unit: MB
  formula: "{GiB}[limit:etcd-db] × 1,073.741824"
