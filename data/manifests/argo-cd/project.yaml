# The Argo CD project for the ApplicationSet. It allows only this repository and these clusters.

apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: management-clusters
  namespace: argocd
spec:
  description: Management cluster resources from the fleet repository
  sourceRepos:
    - ((repository))
  destinations:
    - ((each sites)):
        name: ((name))
        namespace: "*"
  clusterResourceWhitelist:
    - group: "*"
      kind: "*"
