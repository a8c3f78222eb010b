# Alerts on the metrics that workload clusters send. With Thanos Receive, Prometheus does not have these metrics, so
# Thanos Ruler evaluates every PrometheusRule with the label app.kubernetes.io/part-of=headroom-workloads. A second ruler
# evaluates the standard alerts, which metrics.sh installs. It limits each rule to the clusters in the rule's namespace.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: headroom-workloads
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: ((owner))
spec:
  groups:
    - name: workload-metrics
      rules:
        - alert: WorkloadMetricsDelayed
          expr: |-
            group by (cluster) (last_over_time(up{cluster!="", job="apiserver"}[((outageHours))h]))
              unless group by (cluster) (up{cluster!="", job="apiserver"})
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Metrics from {{ $labels.cluster }} are late or missing
            description: The cluster is offline, deleted or throttled. Samples that wait over ((outageHours)) hours are lost.
---
((each rulers)):
  apiVersion: monitoring.coreos.com/v1
  kind: ThanosRuler
  metadata:
    name: ((name))
    namespace: monitoring
  spec:
    replicas: ((replicas))
    image: quay.io/thanos/thanos:((tag))
    version: ((tag))
    labels:
      management_cluster: ((id))
    queryEndpoints:
      - ((querier)).monitoring.svc:10902
    remoteWrite: # No querier reads the ruler's own disk, so recorded series go to the ingesters.
      - url: http://thanos-router.monitoring.svc:19291/api/v1/receive
    alertmanagersUrl:
      - dnssrv+http://_((alertmanagerPort))._tcp.alertmanager-operated.((alertmanagerNamespace)).svc.cluster.local
    ruleSelector:
      matchLabels:
        app.kubernetes.io/part-of: headroom-((name))
    ruleNamespaceSelector: {}
    enforcedNamespaceLabel: ((enforcedLabel))
    tolerations: ((tolerations))
    affinity:
      <<: ((nodeAffinity))
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: thanos-ruler
    resources:
      requests:
        cpu: ((cpu))
        memory: ((memory))
