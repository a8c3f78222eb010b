# The dashboard as a ConfigMap for the Grafana sidecar. Source: kube-prometheus-stack, values.yaml.
apiVersion: v1
kind: ConfigMap
metadata:
  name: headroom-dashboard
  namespace: monitoring
  labels:
    grafana_dashboard: "1"
data:
  dashboard.json: ((dashboard))
