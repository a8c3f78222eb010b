# Alerting rules for ((managementCluster)), the largest management cluster. An alert cannot fire if its metrics are
# missing. The rules require: ((needs)).
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: headroom-alerts
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  groups: ((groups))
