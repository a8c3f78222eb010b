# Alerts, monitors, RBAC and the dashboard for a management cluster. The kube-prometheus-stack Grafana discovers the
# dashboard by its label.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ((resources))
configMapGenerator:
  - name: headroom-dashboard
    namespace: monitoring
    files:
      - dashboard.json
    options:
      disableNameSuffixHash: true
      labels:
        grafana_dashboard: "1"
