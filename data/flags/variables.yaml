# What variables.sh says of each variable: what it is, an example, and a command that finds it. `optional` ones may stay empty,
# `secret` ones come from the environment, and those `elsewhere` are not asked for there. Charts have their versions in addons.csv.

- {id: ALERTS_CHAT_URL, about: Webhook URL for warning alerts, optional: true, secret: true}
- {id: ALERTS_HEARTBEAT_URL, about: "Webhook URL of a dead man's switch, which receives a heartbeat every five minutes and notifies you if the heartbeat stops", optional: true, secret: true}
- {id: ALERTS_ON_CALL_URL, about: Webhook URL for critical alerts, optional: true, secret: true}
- {id: ETCD_SNAPSHOT_TARGET, about: "rclone destination for the daily etcd snapshot (see backup/README.md). Workload clusters must have no access to it", optional: true, secret: true}
- {id: KUBERNETES_VERSION, about: "Kubernetes version of the workload clusters (((workloadFrom)) to ((workloadTo)), matching the machine image)", example: "((workloadTo)).1"}
- {id: KUBE_VIP_IMAGE, about: "Container image for kube-vip (provides each cluster's API server address)", example: "ghcr.io/kube-vip/kube-vip:v0.8.10"}
- {id: SKIP_COMPONENTS, about: "Platform components that platform.sh must not install (separated by spaces)", example: dex loki, optional: true}
- {id: RANCHER_HOSTNAME, about: Rancher hostname, example: rancher.example.com}
- {id: CALICO_VERSION, about: Calico Helm chart version, optional: true}
- {id: OBJECT_STORE_BUCKET, about: Object storage bucket for Thanos metrics, example: fleet-metrics}
- {id: OBJECT_STORE_ENDPOINT, about: "Object storage host and port (without https://)", example: "objects.example.com:443"}
- {id: OBJECT_STORE_ACCESS_KEY, about: Access key with read and write access to the bucket, secret: true}
- {id: OBJECT_STORE_SECRET_KEY, about: Secret key for the bucket's access key, secret: true}
- {id: CSI_STORAGE_CONTAINER, about: Prism Element storage container for persistent volumes, example: default-container}
- {id: MANAGEMENT_CLUSTER_NAME, about: Management cluster name, example: management}
- {id: MANAGEMENT_ENDPOINT_IP, about: "Unused IP address in the subnet for the management cluster's API server", example: "10.0.0.5"}
- {id: MANAGEMENT_LOAD_BALANCER_RANGE, about: "Unused IP range in the subnet for the management cluster's load balancers", example: "10.0.0.6-10.0.0.9"}
- {id: NKP_IMAGE, about: "Prism Central name of the node image for your NKP release", example: nkp-rocky-VERSION.qcow2}
- {id: SSH_PUBLIC_KEY_FILE, about: Path to the SSH public key for the machines, example: "$HOME/.ssh/id_ed25519.pub"}
- {id: WORKSPACE_NAMESPACE, about: Namespace of the NKP workspace in which to create clusters, find: nkp get workspaces, value: kommander-default-workspace}
- {id: CLUSTER_NAME, about: Passed as an argument to cluster.sh, elsewhere: true}
- {id: CONTROL_PLANE_ENDPOINT_HOST, about: Exported per cluster, elsewhere: true}
- {id: CONTROL_PLANE_KIND, about: Exported per cluster if its control plane is hosted, elsewhere: true}
- {id: MANAGEMENT_ENDPOINT, about: Exported if kubeadm sets up the control plane, elsewhere: true}
- {id: METRICS_ENDPOINT, about: Detected by metrics.sh, elsewhere: true}
