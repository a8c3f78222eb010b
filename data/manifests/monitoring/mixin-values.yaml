# Values that make kube-prometheus-stack render only the standard Kubernetes and node alerts for the workload clusters.
# metrics.sh renders and applies them. To turn off an alert, add its name to defaultRules.disabled.

# Source: kube-prometheus-stack 88.5.3, values.yaml and templates/prometheus/rules-1.14.
alertmanager:
  enabled: false
coreDns:
  enabled: false
crds:
  enabled: false
grafana:
  enabled: false
kubeControllerManager:
  enabled: false
kubeEtcd:
  enabled: false
kubeProxy:
  enabled: false
kubeScheduler:
  enabled: false
kubeStateMetrics:
  enabled: false
nodeExporter:
  enabled: false
prometheus:
  enabled: false
prometheusOperator:
  enabled: false
kubeApiServer:
  serviceMonitor:
    enabled: false
kubelet:
  serviceMonitor:
    enabled: false
defaultRules:
  disabled:
    KubeAPIDown: true # It would fire for an empty namespace. WorkloadMetricsDelayed reports each silent cluster.
  rules: # These groups serve only dashboards, or read series that the agents do not send.
    alertmanager: false
    configReloaders: false
    general: false
    k8sContainerCpuUsageSecondsTotal: false
    k8sContainerMemoryCache: false
    k8sContainerMemoryRss: false
    k8sContainerMemorySwap: false
    k8sContainerMemoryWorkingSetBytes: false
    k8sContainerResource: false
    k8sPodOwner: false
    kubeApiserverAvailability: false
    kubeApiserverHistogram: false
    kubePrometheusGeneral: false
    kubePrometheusNodeRecording: false
    kubeStateMetrics: false
    network: false
    node: false
    nodeExporterRecording: false
    prometheus: false
    prometheusOperator: false
# The overcommit alerts read these sums. The chart's group for them would also record four series per container.
additionalPrometheusRulesMap:
  requests:
    groups:
      - name: namespace-requests
        rules:
          - record: namespace_cpu:kube_pod_container_resource_requests:sum
            expr: |-
              sum by (cluster, namespace) (
                kube_pod_container_resource_requests{job="kube-state-metrics", resource="cpu"}
                  and on (cluster, namespace, pod)
                kube_pod_status_phase{job="kube-state-metrics", phase=~"Pending|Running"} == 1
              )
          - record: namespace_memory:kube_pod_container_resource_requests:sum
            expr: |-
              sum by (cluster, namespace) (
                kube_pod_container_resource_requests{job="kube-state-metrics", resource="memory"}
                  and on (cluster, namespace, pod)
                kube_pod_status_phase{job="kube-state-metrics", phase=~"Pending|Running"} == 1
              )
