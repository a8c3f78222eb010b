# kube-prometheus-stack values for the Prometheus agent in a workload cluster.

# metrics.sh delivers the Secret to each cluster. Source: kube-prometheus-stack, values.yaml;
# cluster-api-addon-provider-helm v0.6.4.
alertmanager:
  enabled: false
grafana:
  enabled: false
defaultRules:
  create: false
# kubeadm binds the metrics of these four components to 127.0.0.1, so their targets would always be down.
kubeControllerManager:
  enabled: false
kubeEtcd:
  enabled: false
kubeProxy:
  enabled: false
kubeScheduler:
  enabled: false
# Without this interval, the chart scrapes the containers every 10 seconds.
kubelet:
  serviceMonitor:
    ((if isNkp)):
      enabled: false
    interval: ((interval))
((if isNkp)): # NKP can run its own copy of this chart, whose operator and host port must stay separate.
  prometheusOperator:
    kubeletService: # NKP's Prometheus would scrape every kubelet again through a second Service
      enabled: false
    extraArgs:
      - --controller-id=metrics-agent
  prometheus-node-exporter:
    service:
      port: 9101
      targetPort: 9101
prometheus:
  agentMode: true
  ((if isNkp)):
    annotations:
      operator.prometheus.io/controller-id: metrics-agent
  prometheusSpec:
    ((if isNkp)): # The kubelets are found by node, and get the labels and the filters of the chart's ServiceMonitor.
      additionalScrapeConfigs:
        - ((each kubeletPaths)):
            job_name: kubelet((path))
            metrics_path: ((path))
            scheme: https
            honor_labels: true
            authorization:
              credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token
            tls_config: # a kubelet's certificate is self-signed
              insecure_skip_verify: true
            kubernetes_sd_configs:
              - role: node
            relabel_configs:
              - target_label: job
                replacement: kubelet
              - source_labels: [__address__]
                target_label: instance
              - source_labels: [__meta_kubernetes_node_name]
                target_label: node
              - source_labels: [__metrics_path__]
                target_label: metrics_path
            metric_relabel_configs: ((drops))
    additionalArgs: # keeps unsent samples for as long as the receiver accepts them
      - name: storage.agent.retention.max-time
        value: ((outageHours))h
    externalLabels:
      cluster: "{{ .Cluster.metadata.name }}"
      namespace_of_cluster: "{{ .Cluster.metadata.namespace }}"
    scrapeInterval: ((interval))
    secrets:
      - metrics-client
    remoteWrite:
      - ((each replicas)):
          url: https://${METRICS_ENDPOINT}:8443/{{ .Cluster.metadata.name }}/((replica))/api/v1/write
          tlsConfig:
            caFile: /etc/prometheus/secrets/metrics-client/ca.crt
            certFile: /etc/prometheus/secrets/metrics-client/tls.crt
            keyFile: /etc/prometheus/secrets/metrics-client/tls.key
            serverName: remote-write
          queueConfig: # retry on HTTP 429, or an agent that is catching up drops samples
            retryOnRateLimit: true
            maxShards: ((maxShards))
            maxSamplesPerSend: ((samplesPerRequest))
          ((if isFiltered)): # only the metrics for the standard alerts and main dashboards
            writeRelabelConfigs: ((relabelRules))
