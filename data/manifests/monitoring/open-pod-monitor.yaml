# Scrapes ((deployment)), which serves metrics without authentication on port ((port)). The pod does not declare that
# port, so Prometheus discovers the pod by its health check port.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: ((deployment))
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  namespaceSelector:
    matchNames:
      - ((namespaces))
  selector:
    matchLabels:
      control-plane: ((label))
  podMetricsEndpoints:
    - port: healthz
      path: /metrics
      scheme: http
      interval: ((interval))
      scrapeTimeout: ((timeout))
      relabelings:
        - sourceLabels:
            - __meta_kubernetes_pod_ip
          targetLabel: __address__
          replacement: $1:((port))
