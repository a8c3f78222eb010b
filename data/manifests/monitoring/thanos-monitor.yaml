# Scrapes the Thanos sidecars, and any other Thanos components that run in this cluster.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: thanos
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  namespaceSelector:
    matchNames:
      - monitoring
  selector:
    matchExpressions:
      - key: app.kubernetes.io/name
        operator: In
        values:
          - prometheus
          - thanos-compact
          - thanos-ingester
          - thanos-mixin-query
          - thanos-query
          - thanos-query-frontend
          - thanos-router
          - thanos-site-query
          - thanos-store
  podMetricsEndpoints:
    - port: http
