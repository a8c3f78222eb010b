# Installs a Prometheus agent in every cluster((if !isNkp:  with the label metrics=central)). The agent sends metrics to the management
# cluster, labeled with the cluster name. metrics.sh fills in this file and applies it in the cluster
# ((if several: namespaces))((if single: namespace)).
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata:
  name: metrics-agent
spec:
  clusterSelector:
    ((if !isNkp)):
      matchLabels:
        metrics: central
    ((if isNkp)):
      matchExpressions:
        - key: cluster.x-k8s.io/cluster-name
          operator: Exists
  repoURL: https://prometheus-community.github.io/helm-charts
  chartName: kube-prometheus-stack
  version: 88.5.3
  releaseName: metrics-agent
  namespace: monitoring
  valuesTemplate: ((values))
