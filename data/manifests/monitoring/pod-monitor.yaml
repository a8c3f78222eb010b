# Scrapes the controllers that have no metrics Service. Their certificates are self-signed.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: cluster-api-managers
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  namespaceSelector:
    matchNames:
      - ((namespaces))
  selector:
    matchExpressions:
      - key: control-plane
        operator: In
        values:
          - ((labels))
  podMetricsEndpoints:
    - port: ((port))
      path: /metrics
      scheme: https
      interval: ((interval))
      scrapeTimeout: ((timeout))
      authorization:
        credentials:
          name: headroom-metrics
          key: token
      tlsConfig:
        insecureSkipVerify: true
