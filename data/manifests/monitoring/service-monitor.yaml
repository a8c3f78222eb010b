# Scrapes ((deployment)) through its metrics Service. Its certificate is self-signed.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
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
  endpoints:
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
