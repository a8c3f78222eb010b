# Defines the ((count)) Cluster API object metrics that the alerts, dashboard and queries use. Cluster API publishes a
# full configuration with every condition, owner and address (core/config/metrics in its repository). It has about
# seven times the series that the plan is sized for. To use it, put it in this ConfigMap, because kube-state-metrics
# accepts only one definition per kind.
apiVersion: v1
kind: ConfigMap
metadata:
  name: headroom-state-metrics
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
data:
  cluster-api.yaml: ((definitions))
