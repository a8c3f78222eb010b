# Scrapes kube-state-metrics. It preserves each object's namespace label, which the per-namespace alerts require. Omit
# this file if your monitoring stack already scrapes kube-state-metrics. The port name is http or http-metrics,
# depending on the installation method.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kube-state-metrics
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  namespaceSelector:
    matchNames:
      - monitoring
  selector:
    matchLabels:
      app.kubernetes.io/name: kube-state-metrics
  endpoints:
    - port: http
      path: /metrics
      interval: ((interval))
      scrapeTimeout: ((timeout))
      honorLabels: true
    - port: http-metrics
      path: /metrics
      interval: ((interval))
      scrapeTimeout: ((timeout))
      honorLabels: true
