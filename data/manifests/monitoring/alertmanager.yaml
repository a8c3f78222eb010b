# Alertmanager with three replicas, and an always-firing Watchdog alert that verifies alert delivery. The routing
# configuration is in the alertmanager-config Secret.
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
  name: management
spec:
  replicas: 3
  configSecret: alertmanager-config
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
  name: headroom-heartbeat
spec:
  groups:
    - name: headroom-heartbeat
      rules:
        - alert: Watchdog
          expr: vector(1)
          labels:
            severity: none
          annotations:
            summary: The alerting pipeline is working
            action: No action is required. If this alert stops firing, check Prometheus and Alertmanager.
