# Defines the ((count)) Cluster API object metrics that the alerts, dashboard and queries use. Cluster API publishes a
# full configuration with every condition, owner and address (core/config/metrics in its repository), and the plan is
# sized for that series count. To use it for your own dashboards, put it in this ConfigMap, because kube-state-metrics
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
