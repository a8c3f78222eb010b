# A ServiceAccount token that can only read metrics. The controllers, kubelets and control plane components authenticate
# scrape requests through the API server.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: headroom-metrics
  namespace: monitoring
---
apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata:
  name: headroom-metrics
  namespace: monitoring
  annotations:
    kubernetes.io/service-account.name: headroom-metrics
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: headroom-metrics
rules:
  - nonResourceURLs:
      - /metrics
      - /metrics/*
    verbs:
      - get
  - apiGroups:
      - ""
    resources:
      - nodes/metrics
    verbs:
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: headroom-metrics
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: headroom-metrics
subjects:
  - kind: ServiceAccount
    name: headroom-metrics
    namespace: monitoring
