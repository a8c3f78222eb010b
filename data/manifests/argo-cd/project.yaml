# The project of the ApplicationSet, which Argo CD asks for: only this repository, only these clusters.

apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: management-clusters
  namespace: argocd
spec:
  description: What management clusters get from the fleet repository
  sourceRepos:
    - ((repository))
  destinations:
    - ((each sites)):
        name: ((name))
        namespace: "*"
  clusterResourceWhitelist:
    - group: "*"
      kind: "*"
