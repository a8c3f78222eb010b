# Nightly Velero backup of everything except the Cluster API objects, which clusters.sh backs up.

# Excludes resources that their controllers recreate or that clusterctl manages.
apiVersion: velero.io/v1
kind: Schedule
metadata:
  name: management-cluster
  namespace: velero
spec:
  schedule: 0 3 * * *
  template:
    excludedNamespaces:
      - ((namespaces))
      - kube-system
      - kube-public
      - kube-node-lease
      - velero
    excludedResources:
      - events
      - events.events.k8s.io
      - leases.coordination.k8s.io
      - nodes
      - endpoints
    includeClusterResources: true
    ttl: 720h0m0s
