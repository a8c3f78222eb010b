# Prometheus of ((id)), ((replicas)) replicas, for the Prometheus operator; it runs as the ServiceAccount
# prometheus. ((if ownNodes: Give its nodes the label node-role.kubernetes.io/observability=, and a
# taint of that name to keep them free of all else.)) ((if thanos: Its sidecar takes blocks of two hours to the object
# store, by the Secret thanos-object-store of object-store/secret.yaml, and answers Thanos Query with the
# certificate thanos-sidecar: both have to be there first. The operator sets the block sizes for that.)) ((if !thanos: A plan of
# this size needs no Thanos.))

# Nodes of its own where they have the label, and replicas of a part on different ones. A new volume belongs to root, and
# the image runs as nobody: without a group of its own it cannot write there.
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: management
  namespace: monitoring
spec:
  replicas: ((replicas))
  shards: ((parts))
  ((if ownNodes)):
    affinity:
      nodeAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions:
                - key: node-role.kubernetes.io/observability
                  operator: Exists
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 50
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  operator.prometheus.io/name: management
              matchLabelKeys:
                - operator.prometheus.io/shard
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
  enableRemoteWriteReceiver: ((receives))
  ruleSelector:
    matchLabels:
      app.kubernetes.io/part-of: headroom
  alerting:
    alertmanagers:
      - namespace: monitoring
        name: alertmanager-operated
        port: web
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
  ((if thanos)):
    volumes:
      - name: thanos-tls
        secret:
          secretName: thanos-sidecar-tls
    thanos:
      objectStorageConfig:
        name: thanos-object-store
        key: objstore.yaml
      grpcServerTlsConfig:
        certFile: /etc/thanos/tls/tls.crt
        keyFile: /etc/thanos/tls/tls.key
        caFile: /etc/thanos/tls/ca.crt
      volumeMounts:
        - name: thanos-tls
          mountPath: /etc/thanos/tls
          readOnly: true
