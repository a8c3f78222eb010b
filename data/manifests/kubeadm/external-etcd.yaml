# kubeadm ClusterConfiguration with external etcd((if planned: , as planned)). It uses ((api)), for Kubernetes
# ((kubernetes)). Merge it into your own configuration.

# Additional control plane nodes cannot join without an endpoint. Source: kubeadm, phases/join/preflight.go.
apiVersion: ((api))
kind: ClusterConfiguration
controlPlaneEndpoint: ${MANAGEMENT_ENDPOINT}:6443
etcd:
  external:
    endpoints:
      - ((endpoints))
    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
apiServer:
  extraArgs: ((apiServer))
controllerManager:
  extraArgs: ((controllerManager))
scheduler:
  extraArgs: ((scheduler))
((if podSubnet)):
  networking:
    podSubnet: ((podSubnet))
