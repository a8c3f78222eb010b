# kubeadm ClusterConfiguration with stacked etcd((if planned: , as planned)). It uses ((api)), for Kubernetes
# ((kubernetes)). Merge it into your own configuration.

# Additional control plane nodes cannot join without an endpoint. Source: kubeadm, phases/join/preflight.go.
apiVersion: ((api))
kind: ClusterConfiguration
controlPlaneEndpoint: ${MANAGEMENT_ENDPOINT}:6443
etcd:
  local:
    extraArgs: ((etcd))
apiServer:
  extraArgs: ((apiServer))
controllerManager:
  extraArgs: ((controllerManager))
scheduler:
  extraArgs: ((scheduler))
((if podSubnet)):
  networking:
    podSubnet: ((podSubnet))
