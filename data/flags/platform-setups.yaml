# How each platform gets into a management cluster. `install` is shell of up.sh, `needs` a line of the README, and `delivery` the
# file by which it brings clusters from Git, with what the README says of it. An `installer` makes the management cluster itself,
# with Cluster API and a Prometheus of its own.

# Source: argo-helm, charts/argo-cd.
- id: argo-cd
  install: |-
    chart argocd argo-cd argo-cd https://argoproj.github.io/argo-helm 10.11.0 argocd((if hasValues:  --values values/argo-cd.yaml))
  delivery: {file: argo-cd.yaml, how: "set `GIT_REPOSITORY_URL` in `values.sh`, regenerate and commit this directory, and apply `argo-cd.yaml`((if severalSites:  in `((firstSite))`. Before you apply it, register each management cluster with `argocd cluster add CONTEXT --name NAME`))"}

# Flux keeps itself in Git, where its version changes by a commit. Source: fluxcd.io/flux/installation.
- id: flux
  delivery:
    file: flux.yaml
    how: >-
      commit this directory. If Flux does not already sync this repository, run `flux bootstrap git --url=ssh://ADDRESS --path=flux/((firstSite))`. Then run `kubectl apply -f flux.yaml --selector 'folder in (management,((firstSite)))'`((if severalSites: . Repeat this in each management cluster, replacing `((firstSite))` with that cluster's name))

# Without the Cluster API that it brings, as two in one cluster would work on the same objects. Source: Rancher, its chart.
- id: rancher
  asks: [RANCHER_HOSTNAME]
  install: |-
    chart rancher rancher rancher https://releases.rancher.com/server-charts/stable "" cattle-system --set "hostname=$RANCHER_HOSTNAME" \
      --set 'extraEnv[0].name=CATTLE_FEATURES' --set 'extraEnv[0].value=turtles=false\,embedded-cluster-api=false'

# Its Prometheus finds rules and monitors by these labels. It reads no scheduler, and its kube-state-metrics no Clusters and
# Machines: what asks for these would be silent for ever. Source: kommander-applications v2.17.1, kube-prometheus-stack 82.13.6;
# docs.d2iq.com, nkp create cluster nutanix and nkp create nodepool nutanix. The registry flags are from the CLI reference of NKP 2.19, and the
# NKPCluster is from kommander-applications, common/nkpcluster.
- id: nkp
  asks: &nkp-variables [CSI_STORAGE_CONTAINER, MANAGEMENT_CLUSTER_NAME, MANAGEMENT_ENDPOINT_IP, MANAGEMENT_LOAD_BALANCER_RANGE, NKP_IMAGE, NUTANIX_ENDPOINT, NUTANIX_PASSWORD, NUTANIX_PRISM_ELEMENT_CLUSTER_NAME, NUTANIX_REGISTRY_PASSWORD, NUTANIX_REGISTRY_USERNAME, NUTANIX_SUBNET_NAME, NUTANIX_USER, SSH_PUBLIC_KEY_FILE, WORKSPACE_NAMESPACE]
  installer: &nkp
    release: "2.19"
    provider: nutanix
    namespace: kommander-default-workspace
    labels: {release: kube-prometheus-stack, prometheus.kommander.d2iq.io/select: "true"}
    unread: '\b(?:scheduler|capi_(?:cluster|machine)(?!_cache)[a-z]*)_'
    rootDiskGiB: 80
    addresses: CONTROL_PLANE_ENDPOINT_HOST=10.0.0.10 LOAD_BALANCER_RANGE=10.0.0.20-10.0.0.29
    variables: |-
      nutanix=(
        --endpoint "https://$NUTANIX_ENDPOINT:9440" --csi-storage-container "$CSI_STORAGE_CONTAINER"
        --ssh-public-key-file "$SSH_PUBLIC_KEY_FILE"
        --control-plane-prism-element-cluster "$NUTANIX_PRISM_ELEMENT_CLUSTER_NAME" --control-plane-subnets "$NUTANIX_SUBNET_NAME" --control-plane-vm-image "$NKP_IMAGE"
        --worker-prism-element-cluster "$NUTANIX_PRISM_ELEMENT_CLUSTER_NAME" --worker-subnets "$NUTANIX_SUBNET_NAME" --worker-vm-image "$NKP_IMAGE"
      )
      management=((sizeFlags))
      # The management cluster's other node pools, one per BOM line
      node_pools=((addedPools))
# Starter has no Prometheus Operator. Source: kommander-applications, the licensing of kube-prometheus-stack.
- {id: nkp-starter, asks: *nkp-variables, installer: *nkp, lacksPrometheus: true}
