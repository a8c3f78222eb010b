# Objects that the generated configuration is made of, with the places of data/manifests. ((since v1.11)) holds the fields of
# Cluster API's v1beta2, ((before v1.11)) those of v1beta1.

- id: sweep-job
  objects:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: headroom-sweep}
      spec:
        completionMode: Indexed
        completions: ((shards))
        parallelism: ((parallelism))
        backoffLimitPerIndex: ((retries))
        template:
          spec:
            restartPolicy: Never
            automountServiceAccountToken: false
            securityContext:
              runAsNonRoot: true
              runAsUser: 1000 # the user that node's images bring along
              fsGroup: 1000
              seccompProfile: {type: RuntimeDefault}
            containers:
              - name: sweep
                image: ((image))
                command:
                  - sh
                  - -c
                  # Kubernetes counts completions from 0, and shards count from 1. A part has its name once it is whole.
                  - |
                    shard=$((JOB_COMPLETION_INDEX + 1))
                    part=$(printf '%0((digits))d' "$shard")
                    exec node bin/headroom.js sweep "$@" \
                      --shard="$shard/((shards))" --out="/sweep/part-$part.((format))" --force
                  - sweep
                args: ((args))
                resources:
                  requests: {cpu: ((cpu))m, memory: ((memory))Mi}
                  limits: {memory: ((memory))Mi}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: parts, mountPath: /sweep}]
            volumes: [{name: parts, persistentVolumeClaim: {claimName: ((claim))}}]

- id: machine-deletion # a node that cannot be drained stays for ever by default
  objects:
    - &deletion
      ((since v1.11)):
        deletion:
          nodeDrainTimeoutSeconds: ((drainSeconds))
          nodeVolumeDetachTimeoutSeconds: ((drainSeconds))
          nodeDeletionTimeoutSeconds: ((deletionSeconds))
      ((before v1.11)):
        nodeDrainTimeout: ((drainSeconds))s
        nodeVolumeDetachTimeout: ((drainSeconds))s
        nodeDeletionTimeout: ((deletionSeconds))s

- id: machine-health-check
  objects:
    - apiVersion: cluster.x-k8s.io/((api))
      kind: MachineHealthCheck
      metadata: {name: ((name))}
      spec:
        clusterName: ${CLUSTER_NAME}
        selector: ((selector))
        <<: &health-check
          ((since v1.11)):
            checks:
              nodeStartupTimeoutSeconds: ((startupSeconds))
              unhealthyNodeConditions:
                - {type: Ready, status: "False", timeoutSeconds: 300}
                - {type: Ready, status: Unknown, timeoutSeconds: 300}
            remediation: {triggerIf: {unhealthyLessThanOrEqualTo: ((mostUnhealthy))}, templateRef: ((remediation))}
          ((before v1.11)):
            maxUnhealthy: ((mostUnhealthy))
            nodeStartupTimeout: ((startupSeconds))s
            unhealthyConditions:
              - {type: Ready, status: "False", timeout: 300s}
              - {type: Ready, status: Unknown, timeout: 300s}
            remediationTemplate: ((remediation))

- id: cluster
  objects:
    - apiVersion: cluster.x-k8s.io/((api))
      kind: Cluster
      metadata: {name: "${CLUSTER_NAME}", labels: ((labels))}
      spec:
        clusterNetwork: &network # a fleet whose clusters reach each other needs networks of its own for each
          pods: {cidrBlocks: [192.168.0.0/16]}
          services: {cidrBlocks: [10.128.0.0/12]}
        controlPlaneRef:
          ((since v1.11)): {apiGroup: controlplane.cluster.x-k8s.io}
          ((before v1.11)): {apiVersion: controlplane.cluster.x-k8s.io/v1beta1}
          kind: ((controlPlaneKind))
          name: ${CLUSTER_NAME}-control-plane
        infrastructureRef:
          <<: &infrastructure-group
            ((since v1.11)): {apiGroup: infrastructure.cluster.x-k8s.io}
            ((before v1.11)): {apiVersion: ((apiVersion))}
          kind: ((clusterKind))
          name: ${CLUSTER_NAME}
    - apiVersion: ((apiVersion))
      kind: ((clusterKind))
      metadata: {name: "${CLUSTER_NAME}", annotations: ((annotations))}
      spec: ((cluster))
    - ((beside))

- id: control-plane
  objects:
    - apiVersion: controlplane.cluster.x-k8s.io/((api))
      kind: KubeadmControlPlane
      metadata: {name: "${CLUSTER_NAME}-control-plane"}
      spec:
        version: ${KUBERNETES_VERSION}
        replicas: ((replicas))
        machineTemplate:
          ((since v1.11)):
            spec: &control-plane-machines
              infrastructureRef: {<<: *infrastructure-group, kind: ((machineKind)), name: "${CLUSTER_NAME}-control-plane"}
              <<: *deletion
          ((before v1.11)): *control-plane-machines
        kubeadmConfigSpec: &control-plane-setup
          clusterConfiguration: ((clusterConfiguration))
          initConfiguration: &joining # where control planes are alone, they take workloads: they have no taints
            nodeRegistration: {name: ((nodeName)), kubeletExtraArgs: ((kubeletExtraArgs)), taints: ((taints))}
          joinConfiguration: *joining
          <<: ((controlPlaneSetup))
    - apiVersion: ((apiVersion))
      kind: ((machineKind))
      metadata: {name: "${CLUSTER_NAME}-control-plane"}
      spec: {template: {spec: ((controlPlaneMachine))}}

- id: workers
  objects:
    - apiVersion: ((apiVersion))
      kind: ((machineKind))
      metadata: {name: "${CLUSTER_NAME}-worker"}
      spec: {template: {spec: ((workerMachine))}}
    - apiVersion: bootstrap.cluster.x-k8s.io/((api))
      kind: KubeadmConfigTemplate
      metadata: {name: "${CLUSTER_NAME}-worker"}
      spec:
        template:
          spec: &worker-setup
            joinConfiguration: {nodeRegistration: {name: ((nodeName)), kubeletExtraArgs: ((kubeletExtraArgs))}}
            <<: ((workerSetup))

- id: machine-deployment
  objects:
    - apiVersion: cluster.x-k8s.io/((api))
      kind: MachineDeployment
      metadata: {name: ((name))}
      spec:
        clusterName: ${CLUSTER_NAME}
        replicas: ((replicas))
        selector: {matchLabels: {}}
        template:
          spec:
            clusterName: ${CLUSTER_NAME}
            version: ${KUBERNETES_VERSION}
            bootstrap:
              configRef:
                ((since v1.11)): {apiGroup: bootstrap.cluster.x-k8s.io}
                ((before v1.11)): {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1}
                kind: KubeadmConfigTemplate
                name: ${CLUSTER_NAME}-worker
            infrastructureRef: {<<: *infrastructure-group, kind: ((machineKind)), name: "${CLUSTER_NAME}-worker"}
            <<: *deletion

- id: cluster-class
  objects:
    - apiVersion: cluster.x-k8s.io/((api))
      kind: ClusterClass
      metadata: {name: ((class))}
      spec:
        infrastructure:
          ((since v1.11)): {templateRef: &class-cluster {apiVersion: ((apiVersion)), kind: ((clusterKind))Template, name: ((class))}}
          ((before v1.11)): {ref: *class-cluster}
        controlPlane:
          ((since v1.11)): {templateRef: &class-control-plane {apiVersion: controlplane.cluster.x-k8s.io/((api)), kind: KubeadmControlPlaneTemplate, name: ((class))-control-plane}}
          ((before v1.11)): {ref: *class-control-plane}
          machineInfrastructure:
            ((since v1.11)): {templateRef: &class-control-plane-machines {apiVersion: ((apiVersion)), kind: ((machineKind)), name: ((class))-control-plane}}
            ((before v1.11)): {ref: *class-control-plane-machines}
          <<: &class-machines
            ((since v1.11)): {healthCheck: *health-check}
            ((before v1.11)): {machineHealthCheck: *health-check}
            <<: *deletion
        workers: {machineDeployments: ((workerClasses))}
        variables: ((variables))
        patches: ((patches))
    - ((shared))
    - apiVersion: ((apiVersion))
      kind: ((clusterKind))Template
      metadata: {name: ((class))}
      spec: {template: {spec: ((cluster))}}
    - apiVersion: controlplane.cluster.x-k8s.io/((api))
      kind: KubeadmControlPlaneTemplate
      metadata: {name: ((class))-control-plane}
      spec: {template: {spec: {kubeadmConfigSpec: *control-plane-setup}}}
    - apiVersion: bootstrap.cluster.x-k8s.io/((api))
      kind: KubeadmConfigTemplate
      metadata: {name: ((class))-worker}
      spec: {template: {spec: *worker-setup}}
    - ((machineTemplates))

- id: worker-class
  objects:
    - class: ((worker))
      ((since v1.11)): &class-worker-templates
        bootstrap:
          ((since v1.11)): {templateRef: &class-bootstrap {apiVersion: bootstrap.cluster.x-k8s.io/((api)), kind: KubeadmConfigTemplate, name: ((class))-worker}}
          ((before v1.11)): {ref: *class-bootstrap}
        infrastructure:
          ((since v1.11)): {templateRef: &class-worker-machines {apiVersion: ((apiVersion)), kind: ((machineKind)), name: ((class))-((worker))}}
          ((before v1.11)): {ref: *class-worker-machines}
      ((before v1.11)): {template: *class-worker-templates}
      <<: *class-machines
- id: class-machine-template
  objects:
    - apiVersion: ((apiVersion))
      kind: ((machineKind))
      metadata: {name: ((class))-((role))}
      spec: {template: {spec: ((machine))}}
- id: class-health-check # the check of the class is one for groups of any size: a small one has its own
  objects:
    - ((since v1.11)): {healthCheck: *health-check}
      ((before v1.11)): {machineHealthCheck: *health-check}

- id: topology
  objects:
    - apiVersion: cluster.x-k8s.io/((api))
      kind: Cluster
      metadata: {name: "${CLUSTER_NAME}", labels: ((labels))}
      spec:
        clusterNetwork: *network
        topology:
          ((since v1.11)): {classRef: {name: ((class))}}
          ((before v1.11)): {class: ((class))}
          version: ${KUBERNETES_VERSION}
          controlPlane: ((controlPlane))
          workers: ((workers))
          variables: ((variables))
    - ((beside))

# The templates that patches of a class change, by the names that the template.yaml of a provider has for them.
- id: patched-templates
  objects:
    - cluster: {apiVersion: ((apiVersion)), kind: ((clusterKind))Template, matchResources: {infrastructureCluster: true}}
      control-plane: {apiVersion: controlplane.cluster.x-k8s.io/((api)), kind: KubeadmControlPlaneTemplate, matchResources: {controlPlane: true}}
      control-plane-machines: {apiVersion: ((apiVersion)), kind: ((machineKind)), matchResources: {controlPlane: true}}
      workers: {apiVersion: bootstrap.cluster.x-k8s.io/((api)), kind: KubeadmConfigTemplate, matchResources: &of-workers {machineDeploymentClass: {names: ((workerNames))}}}
      worker-machines: {apiVersion: ((apiVersion)), kind: ((machineKind)), matchResources: *of-workers}

# What the plan puts on top of the template that a provider ships. It may be written in either version of Cluster API: the patch
# of the other one finds nothing. Most templates have null as their selector, which server-side apply refuses; labels that are
# there stay.
- id: upstream-changes
  objects:
    - {kind: Cluster, fields: {metadata: {labels: ((labels))}}}
    - {kind: KubeadmControlPlane, fields: {spec: {replicas: ((controlPlaneMachines))}}}
    - {kind: MachineDeployment, fields: {spec: {replicas: ((workers)), selector: {matchLabels: {}}}}}
- id: upstream-deletion
  objects:
    - kind: KubeadmControlPlane
      version: ((api))
      fields: {spec: {machineTemplate: {((since v1.11)): {spec: *deletion}, ((before v1.11)): *deletion}}}
    - kind: MachineDeployment
      version: ((api))
      fields: {spec: {template: {spec: *deletion}}}

# The ports that kubeadm, the add-ons and the monitors use between the nodes of a cluster. All generated firewall rules
# come from this table. `use` is the kind of traffic: `node` reaches every node, and the others only the control plane.
# Source: kubeadm; tigera/operator v1.42.4, pkg/render/typha.go.
- id: node-ports
  objects:
    - {name: Calico BGP, port: 179, use: node}
    - {name: Calico Typha, port: 5473, use: node}
    - {name: node exporter, port: 9100, use: node}
    - {name: kubelet, port: 10250, use: node}
    - {name: API server, port: 6443, use: api}
    - {name: etcd clients, port: 2379, use: etcd}
    - {name: etcd peers, port: 2380, use: etcd}
    - {name: etcd metrics, port: 2381, use: metrics}
    - {name: kube-controller-manager metrics, port: 10257, use: metrics}
    - {name: kube-scheduler metrics, port: 10259, use: metrics}

# Turns the provider's template into a management cluster: adds the plan's flags, and allows pods on the control plane if
# there are no workers. From v1beta2, arguments are a list, which a merge patch replaces as a whole. The lists in the
# provider's `upstream.keepsArgsOf` are therefore appended to instead.
- id: bootstrap
  objects:
    - kind: KubeadmControlPlane
      version: ((api))
      fields:
        spec:
          kubeadmConfigSpec:
            clusterConfiguration:
              etcd: {local: {extraArgs: ((etcd))}}
              ((if apiServer)): {apiServer: {extraArgs: ((apiServer))}}
              controllerManager: {extraArgs: ((controllerManager))}
              ((if scheduler)): {scheduler: {extraArgs: ((scheduler))}}
            ((if !hasWorkers)):
              initConfiguration: {nodeRegistration: {taints: []}}
              joinConfiguration: {nodeRegistration: {taints: []}}

# Turns the workers of the provider's template into one node pool. Cluster API copies node-role labels from each Machine
# to its Node.
- id: node-pool
  objects:
    - kind: MachineDeployment
      fields:
        metadata: &in-pool {labels: {headroom/node-pool: ((role))}}
        spec:
          replicas: ((count))
          template:
            metadata: {labels: ((labels))}
            spec: {bootstrap: {configRef: {name: ((name))}}, infrastructureRef: {name: ((name))}}
    - kind: KubeadmConfigTemplate
      fields:
        metadata: *in-pool
        ((if taints)): {spec: {template: {spec: {joinConfiguration: {nodeRegistration: {taints: ((taints))}}}}}}
    - kind: ((machineKind))
      name: ((workerTemplate))
      fields: {metadata: *in-pool, spec: {template: {spec: ((machine))}}}

# The Argo CD components other than the application controller, by their keys in the chart. The requests are estimates,
# and together stay below the smallest Argo CD that a plan sizes.
- id: argo-cd-services
  objects:
    - {key: server, replicas: ((replicas)), vcpu: 0.125, memoryGiB: 0.125}
    - {key: repoServer, replicas: ((repoServers)), vcpu: 0.25, memoryGiB: ((repoServerGiB))}
    - {key: applicationSet, vcpu: 0.125, memoryGiB: 0.125}
    - {key: redis, vcpu: 0.125, memoryGiB: ((redisGiB))}
    - {key: dex, vcpu: 0.05, memoryGiB: 0.0625}
    - {key: notifications, vcpu: 0.05, memoryGiB: 0.0625}

# The Flux controllers, weighted by their upstream CPU requests. The two that apply objects grow with the fleet.
- id: flux-controllers
  objects:
    - {name: source-controller, replicas: 1, cpu: 50, memory: 1}
    - {name: kustomize-controller, replicas: 1, cpu: 100, memory: 1, grows: true}
    - {name: helm-controller, replicas: 1, cpu: 100, memory: 1, grows: true}
    - {name: notification-controller, replicas: 1, cpu: 100, memory: 1}

- id: namespaces
  objects:
    - ((each namespaces)):
        apiVersion: v1
        kind: Namespace
        metadata: {name: ((name)), labels: ((labels))}

# A manager as a merge into its Deployment. Two pods on two nodes: the second takes over in seconds, and the webhooks go on while
# a node is replaced. Managers outlive workloads when a node runs out of memory: without them nothing is repaired.
- id: manager
  objects:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ((deployment)), namespace: ((namespace))}
      spec:
        replicas: ((replicas))
        template:
          spec:
            priorityClassName: system-cluster-critical
            affinity: ((affinity))
            containers: [{name: ((container)), env: ((env)), resources: ((resources))}]

# The last node of a two-node pool has room for one replica of each manager. A second replica would preempt other pods,
# so it must wait for a new node. The template hash exempts the new pods of a rolling update.
- id: manager-affinity
  objects:
    - <<: ((nodeAffinity))
      podAntiAffinity:
        ((if hasTwoNodes)):
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {control-plane: ((podLabel))}}
              matchLabelKeys: [pod-template-hash]
              topologyKey: kubernetes.io/hostname
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector: {matchLabels: {control-plane: ((podLabel))}}
              topologyKey: kubernetes.io/hostname

# Objects for the Cluster API operator, which installs what Git defines. The version defaults to the newest. Source:
# cluster-api-operator v0.29.0, api/v1alpha2.
- id: operator-provider
  objects:
    - apiVersion: operator.cluster.x-k8s.io/v1alpha2
      kind: ((kind))
      metadata: {name: ((name)), namespace: ((namespace))}
      ((if deployment)):
        spec:
          version: ((version))
          configSecret: ((configSecret))
          ((if hasTopology)): {manager: {featureGates: {ClusterTopology: true}}}
          deployment: ((deployment))

# Source: cluster-api-addon-provider-helm v0.6.4, api/v1alpha1/helmchartproxy_types.go.
- id: chart-proxy
  objects:
    - apiVersion: addons.cluster.x-k8s.io/v1alpha1
      kind: HelmChartProxy
      metadata: {name: ((release))}
      spec:
        clusterSelector: {matchLabels: ((labels))}
        repoURL: ((repo))
        chartName: ((chart))
        version: ${((versionVariable))}
        releaseName: ((release))
        namespace: ((namespace))
        valuesTemplate: ((values))

# Values of the charts that bring add-ons to workload clusters, by the row of a provider's addons.csv. {{ }} is filled in for each
# cluster by the add-on provider.
- id: values/cni
  objects:
    - installation:
        cni: {type: Calico, ipam: {type: Calico}}
        calicoNetwork:
          mtu: ((mtu))
          ((if hasPublicInterface)): {nodeAddressAutodetectionV4: {kubernetes: NodeInternalIP}}
          ((if isRouted)): {bgp: Enabled, ipPools: [{cidr: &pods "{{ index .Cluster.spec.clusterNetwork.pods.cidrBlocks 0 }}", encapsulation: IPIP}]}
          ((if !isRouted)): {bgp: Disabled, ipPools: [{cidr: *pods, encapsulation: VXLAN}]}
        # Typha and the operator tolerate every taint as shipped, come back to a node that is being drained, and hold up its end.
        typhaDeployment:
          spec:
            template:
              spec:
                tolerations: &of-new-nodes
                  - {operator: Exists, effect: NoExecute}
                  - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
                  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
                  - {key: node.kubernetes.io/network-unavailable, operator: Exists, effect: NoSchedule}
                  - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists, effect: NoSchedule}
                  - {key: node.cluster.x-k8s.io/uninitialized, operator: Exists, effect: NoSchedule}
      tolerations: *of-new-nodes

# What is said beside the files. Versions that nobody tests together are told and never refused: clusterctl itself installs on any
# Kubernetes from v1.20 on.
- id: notices
  objects:
    - ((each single)):
        level: "((if shards: warning))((if !shards: note))"
        code: not-shardable
        message: "((deployment)) cannot be sharded: ((inShards)).((if shards:  A single instance serves all ((shards)) shards.))"
        source: ((source))
    - ((if maxPods)):
        level: note
        code: pod-limit
        message: "The plan assumes ((maxPods)) pods per node. On management nodes that these files do not create, set the kubelet's maxPods to ((maxPods)), with a /((nodeMask)) pod range per node."
    - ((if podNetwork)):
        level: warning
        code: pod-network-too-small
        message: "A /16 pod network has too few /((nodeMask)) ranges for the management cluster to grow. The kubeadm configuration and NKP's up.sh use ((podNetwork)), which must not overlap your networks. With any other method, including management.sh, set that range before you create the cluster."
    - ((if exceedsNkpPods)):
        level: warning
        code: pod-limit-too-high
        message: "NKP gives each node a /24 pod range, which is too small for ((maxPods)) pods. Set rule/node-pods to 250 or less."
    - ((if uncovered)):
        level: note
        code: provider-not-covered
        message: "No controller patch is generated for the ((uncovered)) provider, because it has no controller at these versions."
    - ((if isUnknown)):
        level: warning
        code: provider-left-out
        message: "These files omit everything that is specific to your provider: its controller (flags, memory and metrics), credentials, cluster templates and add-ons. After ./up.sh, run clusterctl init --infrastructure NAME, and follow the provider's documentation to create clusters."
    - ((if omittedTiers)):
        level: warning
        code: installer-omits-tiers
        message: "The NKP installer does not build these BOM tiers: ((omittedTiers)). up.sh creates no VMs for them. Turn them off in the plan, or build them separately."
    - ((if lacksZones)):
        level: warning
        code: single-zone
        message: "The plan survives the loss of a zone, but these files do not spread the management nodes over zones. Spread each node pool evenly over ((zoneCount)) failure domains yourself."
    - ((if lacksNetworkRanges)):
        level: warning
        code: overlapping-networks
        message: "Private remote write requires peered or shared networks, but these files use the provider's default address ranges, which overlap. Before you create a cluster, give its network a unique range or put it in a shared network."
    - ((each syncLimits)):
        level: warning
        code: sync-period
        message: ((deployment)) is limited to a sync period of ((minutes)) min, while the other controllers use ((syncPeriodMin)) min. ((reason)).
        source: ((source))
    - ((if several)):
        level: note
        code: largest
        message: "Shared files use the values for ((largest)), one of ((several)) management clusters. Files for one management cluster use its own values. To size all files for another cluster, run headroom config --management-cluster NAME."
    - ((if hasPools)):
        level: note
        code: no-pool-templates
        message: "The plan uses machine pools, but the generated cluster templates create MachineDeployments. Use the provider's MachinePool templates for the workers."
    - ((if hasNoMaker)):
        level: note
        code: control-planes-elsewhere
        message: "Clusters without control plane machines require a control plane provider such as Kamaji. Set CONTROL_PLANE_KIND in their templates, for example to KamajiControlPlane. ((if hasOwn: The ClusterClass applies only to the other clusters))((if !hasOwn: No ClusterClass is generated, because it would create control plane machines))."
        source: kamaji
    - ((each makers)):
        level: "((if flavor: note))((if !flavor: warning))"
        code: control-planes-elsewhere
        message: "Clusters without control plane machines are created by ((name)) ((of)). Headroom generates no template for them((if !flavor: , and backup/clusters.sh does not back them up)). See README.md for the steps. ((if hasOwn: The ClusterClass applies only to the other clusters))((if !hasOwn: No ClusterClass is generated, because it would create control plane machines))."
        source: ((source))
    - ((each pairs)): {level: ((level)), code: untested-versions, message: ((message))}
    - ((if isUntested)):
        level: warning
        code: kubernetes-skew
        message: Cluster API ((capi)) is not tested on Kubernetes ((kubernetes)). It supports management clusters that run Kubernetes ((tested)).
        source: ((source))
    - ((if bundledEnded)):
        level: note
        code: end-of-life
        message: "Upstream support for Cluster API ((capi)) ended on ((bundledEnded)). NKP bundles its own Cluster API, so keep NKP on a release that Nutanix supports."
        source: ((source))
    - ((if ended)):
        level: warning
        code: end-of-life
        message: "Cluster API ((capi)) reached end of life on ((ended)) and no longer receives fixes. Plan an upgrade, moving up at most three minor versions at a time."
        source: ((source))
    - ((if managedControlPlane)):
        level: note
        code: managed-control-plane
        message: "The cloud provider runs the management clusters' control planes. No files are generated for kubeadm, etcd, the scheduler or API server flags, and no alerts are generated for their metrics."
    - ((if isCompactBuilt)):
        level: note
        code: compact-topology
        message: "Only management.sh (--with bootstrap) builds the compact topology. If you create the management cluster another way, omit the workers. Before you run ./up.sh, allow pods on its nodes with: kubectl taint nodes --all node-role.kubernetes.io/control-plane-"
    - ((if isCompactManual)):
        level: warning
        code: compact-topology-manual
        message: "These files do not build the compact topology. Create the management cluster without workers. Before you run ./up.sh, allow pods on its nodes with: kubectl taint nodes --all node-role.kubernetes.io/control-plane-"
    - ((if isCompact)):
        level: note
        code: compact-load-balancers
        message: "kubeadm excludes control plane nodes from external load balancers. If the management cluster has LoadBalancer Services, remove the node.kubernetes.io/exclude-from-external-load-balancers label from each node, including replacement nodes."
    - ((if isCompactUnavailable)):
        level: warning
        code: compact-unavailable
        message: "These files use the standard topology, because the plan's largest management cluster cannot be compact. The plan's notices give the reason."
    - ((each otherEtcd)):
        level: note
        code: other-etcd
        message: kubeadm ((kubernetes)) installs etcd ((etcd)), not ((chosen)). For stacked etcd, select ((etcd)) instead, or set etcd.local.imageTag in the ClusterConfiguration to a ((chosen)) tag from registry.k8s.io/etcd. For external etcd, install ((chosen)) on the etcd nodes.
        source: ((source))
    - ((each noted)): {level: note, code: version, message: "((name)) ((version)): ((note)).", source: ((source))}

# What kube-state-metrics makes of Cluster API's objects: one entry for each kind, as no kind is taken twice. An Info is made of its
# own labels; those of the other types are added to each of their series. Source: kube-state-metrics, pkg/customresourcestate.
- id: state-definitions
  objects:
    - kind: CustomResourceStateMetrics
      spec:
        resources:
          - ((each resources)):
              groupVersionKind: {group: ((group)), version: ((version)), kind: ((object))}
              resourcePlural: ((resource))
              metricNamePrefix: ((prefix))
              labelsFromPath: {name: [metadata, name], namespace: [metadata, namespace]}
              metrics: ((metrics))
- id: state-metric/Info
  objects: [{name: ((name)), help: ((help)), each: {type: Info, info: {labelsFromPath: ((labels))}}}]
- id: state-metric/Gauge
  objects: [{name: ((name)), help: ((help)), labelsFromPath: ((labels)), each: {type: Gauge, gauge: {path: ((path))}}}]
- id: state-metric/StateSet
  objects:
    - name: ((name))
      help: ((help))
      labelsFromPath: ((labels))
      each: {type: StateSet, stateSet: {labelName: ((field)), path: ((path)), list: ((states))}}
- id: state-metric/Conditions
  objects:
    - name: ((name))
      help: ((help))
      each: {type: StateSet, stateSet: {labelName: status, labelsFromPath: ((labels)), path: ((path)), valueFrom: [status], list: ((states))}}

# Generated values that have no upstream default. Each has a reason and, if the plan contains it, a path in the plan.
- id: planned/monitor
  objects:
    - &interval {component: prometheus, name: interval, value: ((interval)), why: Matches the plan's scrape interval, source: headroom, explain: scenario.scrapeSeconds}
- id: planned/prometheus
  objects:
    - ((if receives)): {component: prometheus, name: tsdb.outOfOrderTimeWindow, value: ((outageHours))h, why: Accepts the backlog of a cluster that was offline for this long, source: headroom}
    - {<<: *interval, name: scrapeInterval}
    - {component: prometheus, name: retention, value: ((retention)), why: Matches the plan's Prometheus retention, source: headroom, explain: scenario.prometheusRetentionDays}
    - &request {component: prometheus, name: resources.requests.memory, value: ((memoryRequest)), why: "The plan's expected usage, rounded up and limited by the node size", source: headroom, explain: demand.managementClusters.((id)).prometheusMemoryGB.likely}
    - &limit {component: prometheus, name: resources.limits.memory, value: ((memoryLimit)), why: "The plan's high estimate, rounded up and limited by the node size", source: headroom, explain: demand.managementClusters.((id)).prometheusMemoryGB.high}
    - {component: prometheus, name: storage, value: ((storage)), why: "The disk size in the BOM. The expected data fills ((diskShare))% of it", source: headroom, explain: demand.managementClusters.((id)).prometheusDiskGB.likely}
- id: planned/state-metrics
  objects:
    - {<<: *request, component: kube-state-metrics, explain: demand.managementClusters.((id)).stateMetricsMemoryGB.likely}
    - {<<: *limit, component: kube-state-metrics, explain: demand.managementClusters.((id)).stateMetricsMemoryGB.high}
- id: planned/state-definitions
  objects:
    - {component: kube-state-metrics, name: groupVersionKind.version, value: ((version)), why: The latest API version that Cluster API ((capi)) serves, source: capi}
- id: planned/scale-test
  objects:
    - {component: scale-test, name: Timeout per cluster, value: ((timeout)), why: "((value))× the sum of the machine startup time (((start)) min) and the time to create the slowest batch (((batch)) min), rounded up to a multiple of ((step)) min. ((why))", source: ((source))}
- id: planned/phase
  objects:
    - {component: scale-test, name: "Clusters per batch (phase: ((id)))", value: ((size)), why: "Used until the fleet reaches ((clusters)). This phase takes ((hours)) h", source: S001, explain: rollout.batches.phases.((id)).size}
    - {component: scale-test, name: "Pause in seconds (phase: ((id)))", value: ((pauseSeconds)), why: Allows time to review the checks after each batch, source: S001, explain: rollout.batches.phases.((id)).pauseSeconds}
- id: planned/dashboard # where panels turn red, by their ids
  objects:
    - {component: prometheus, name: clusters, value: ((moreClusters)), why: Just above the plan's capacity of ((clusters)) clusters, source: headroom, explain: room.clusters}
    - {component: prometheus, name: machines, value: ((moreMachines)), why: Just above the plan's capacity of ((machines)) machines, source: headroom, explain: room.clusters}
    - component: prometheus
      name: etcd-size
      value: ((bytes))
      ((if alarm)): {why: "The plan's alert threshold of ((value)) GiB", source: ((source)), explain: targets.((role)).quota-alarm}
      ((if !alarm)): {why: 75% of the etcd quota, source: headroom, explain: demand.managementClusters.((id)).etcdAlarmMB.likely}
