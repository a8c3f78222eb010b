# Object storage configuration for every management cluster and for the cluster that runs Thanos.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - secret.yaml
