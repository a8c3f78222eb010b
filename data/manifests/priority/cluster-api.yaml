# A dedicated API Priority and Fairness level for Cluster API. Without it, all controllers share ((before)) seats per
# API server. The Cluster API controllers can use up to ((required)) seats((if enough: , so they need this level only if
# other controllers are also busy)). ((if managed: With this level and the default Kubernetes in-flight limits, Cluster
# API gets ((capiAtDefaults)) seats and the other controllers drop to ((sharedAtDefaults)). Your cloud provider may use
# different limits.)) ((if ownControlPlane: With this level and the in-flight limits in the generated kubeadm
# configuration, Cluster API gets ((capi)) seats and the other controllers keep ((shared)). With the default limits,
# Cluster API gets ((capiAtDefaults)) and the other controllers drop to ((sharedAtDefaults)).))

# The second FlowSchema takes precedence over the first and assigns the controllers' lease requests to the
# leader-election level. The built-in FlowSchema matches only service accounts in kube-system.
apiVersion: ((api))
kind: PriorityLevelConfiguration
metadata:
  name: cluster-api
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: ((shares))
    lendablePercent: ((lendable))
    limitResponse:
      type: Queue
      queuing:
        queues: 64
        handSize: 8
        queueLengthLimit: 50
---
apiVersion: ((api))
kind: FlowSchema
metadata:
  name: cluster-api
spec:
  matchingPrecedence: ((precedence))
  distinguisherMethod:
    type: ByUser
  priorityLevelConfiguration:
    name: cluster-api
  rules:
    - subjects:
        - ((each accounts)):
            kind: ServiceAccount
            serviceAccount:
              name: ((name))
              namespace: ((namespace))
      resourceRules:
        - verbs:
            - "*"
          apiGroups:
            - "*"
          resources:
            - "*"
          namespaces:
            - "*"
          clusterScope: true
      nonResourceRules:
        - verbs:
            - "*"
          nonResourceURLs:
            - "*"
---
apiVersion: ((api))
kind: FlowSchema
metadata:
  name: cluster-api-leases
spec:
  matchingPrecedence: ((leasePrecedence))
  priorityLevelConfiguration:
    name: leader-election
  distinguisherMethod:
    type: ByUser
  rules:
    - subjects:
        - ((each accounts)):
            kind: ServiceAccount
            serviceAccount:
              name: ((name))
              namespace: ((namespace))
      resourceRules:
        - verbs:
            - get
            - create
            - update
          apiGroups:
            - coordination.k8s.io
          resources:
            - leases
          namespaces:
            - ((namespaces))
