# Has Flux apply management/ and the folder of a management cluster: leave the Kustomizations of the others out of each. They
# come from the repository that flux bootstrap was given, with its credentials. Nothing is pruned by itself: a Cluster
# object that vanishes takes its machines along.

((each folders)):
  apiVersion: kustomize.toolkit.fluxcd.io/v1
  kind: Kustomization
  metadata:
    name: ((name))
    namespace: flux-system
  spec:
    interval: 10m
    prune: false
    path: ./((path))
    sourceRef:
      kind: GitRepository
      name: flux-system
