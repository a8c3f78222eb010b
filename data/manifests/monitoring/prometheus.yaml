# Prometheus for ((id)), with ((replicas)) replicas. It requires the Prometheus Operator and runs as the prometheus
# ServiceAccount. ((if ownNodes: Label its nodes with node-role.kubernetes.io/observability=, and add a taint with the
# same key to keep other pods off them.)) ((if thanos: Create the thanos-object-store Secret first, with metrics.sh. The
# Thanos sidecar uploads 2-hour blocks to object storage and serves Thanos Query. The operator sets the block
# durations.)) ((if !thanos: A plan of this size does not need Thanos.))

# Pods prefer the labeled nodes, and the replicas prefer different nodes and zones. fsGroup is required because a new
# volume is owned by root and the image runs as nobody. OpenCost selects this cluster's series by their cluster_id label.
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: management
  namespace: monitoring
spec:
  replicas: ((replicas))
  affinity:
    ((if ownNodes)):
      nodeAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions:
                - key: node-role.kubernetes.io/observability
                  operator: Exists
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector: &replicas
              matchLabels:
                operator.prometheus.io/name: management
        - weight: 50
          podAffinityTerm:
            topologyKey: topology.kubernetes.io/zone
            labelSelector: *replicas
  ((if ownNodes)):
    tolerations:
      - key: node-role.kubernetes.io/observability
        operator: Exists
  serviceAccountName: prometheus
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    fsGroup: 2000
  externalLabels:
    region: ((region))
    management_cluster: ((id))
  replicaExternalLabelName: prometheus_replica
  scrapeInterval: ((interval))
  ((if lookback)):
    query:
      lookbackDelta: ((lookback))
  retention: ((retention))
  ((if receives)):
    enableRemoteWriteReceiver: true
    tsdb:
      outOfOrderTimeWindow: ((outageHours))h
  ((if isCentral)):
    scrapeClasses:
      - name: management
        default: true
        relabelings:
          - targetLabel: cluster_id
            replacement: management
  ((if ruleOwner)):
    ruleSelector:
      matchLabels:
        app.kubernetes.io/part-of: ((ruleOwner))
  alerting:
    alertmanagers:
      - namespace: ((alertmanagerNamespace))
        name: alertmanager-operated
        port: ((alertmanagerPort))
  podMonitorSelector:
    matchLabels:
      app.kubernetes.io/part-of: headroom
  podMonitorNamespaceSelector: {}
  serviceMonitorSelector: {}
  serviceMonitorNamespaceSelector: {}
  ((if ownEtcd)):
    scrapeConfigSelector:
      matchLabels:
        app.kubernetes.io/part-of: headroom
  resources:
    requests:
      cpu: ((cpu))
      memory: ((memoryRequest))
    limits:
      memory: ((memoryLimit))
  storage:
    volumeClaimTemplate:
      spec:
        resources:
          requests:
            storage: ((storage))
  ((if isExposed)):
    volumes:
      - name: thanos-tls
        secret:
          secretName: thanos-sidecar-tls
  ((if thanos)):
    thanos:
      objectStorageConfig:
        name: thanos-object-store
        key: objstore.yaml
      ((if isExposed)):
        grpcServerTlsConfig:
          certFile: /etc/thanos/tls/tls.crt
          keyFile: /etc/thanos/tls/tls.key
          caFile: /etc/thanos/tls/ca.crt
        volumeMounts:
          - name: thanos-tls
            mountPath: /etc/thanos/tls
            readOnly: true
