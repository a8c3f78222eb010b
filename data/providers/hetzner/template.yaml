# Clusters in Hetzner Cloud by CAPH, each with a load balancer and a token of its own, as the limit of calls is one of a project.
# Source: CAPH v1.0.12 and v1.1.8, templates/cluster-templates.
- id: HetznerCluster
  cluster:
    hcloudNetwork: {enabled: false}
    controlPlaneRegions: ["${HCLOUD_REGION}"]
    controlPlaneEndpoint: {host: "", port: 443}
    controlPlaneLoadBalancer: {region: "${HCLOUD_REGION}"}
    hcloudPlacementGroups: &spread [{name: control-plane, type: spread}]
    sshKeys: {hcloud: [{name: "${HCLOUD_SSH_KEY}"}]}
    hetznerSecretRef: &token {name: "${CLUSTER_NAME}-hcloud", key: {hcloudToken: token}}
  machines:
    control-plane: {type: "${HCLOUD_CONTROL_PLANE_MACHINE_TYPE}", imageName: "${HCLOUD_IMAGE_NAME}", placementGroupName: control-plane}
    worker: {type: "${HCLOUD_WORKER_MACHINE_TYPE}", imageName: "${HCLOUD_IMAGE_NAME}"}
  kubeletArgs: *external
  controllerManagerArgs: *external
  credentials:
    apiVersion: v1
    kind: Secret
    metadata: {name: "${CLUSTER_NAME}-hcloud", labels: {clusterctl.cluster.x-k8s.io/move: "true"}}
    stringData: {token: "${HCLOUD_TOKEN}"}
  patches:
    - name: controlPlaneMachineType
      variable: {description: Server type of the control plane, value: "${HCLOUD_CONTROL_PLANE_MACHINE_TYPE}"}
      targets: [{in: control-plane-machines, path: /type}]
    - name: workerMachineType
      variable: {description: Server type of the workers, value: "${HCLOUD_WORKER_MACHINE_TYPE}"}
      targets: [{in: worker-machines, path: /type}]
    - name: machineImage
      variable: {description: Label caph-image-name of the snapshot of all machines, value: "${HCLOUD_IMAGE_NAME}"}
      targets: [{in: control-plane-machines, path: /imageName}, {in: worker-machines, path: /imageName}]
    - name: credentials
      targets: [{in: cluster, path: /hetznerSecretRef/name, template: "{{ .builtin.cluster.name }}-hcloud"}]
  upstream:
    asks: [HCLOUD_CONTROL_PLANE_MACHINE_TYPE, HCLOUD_REGION, HCLOUD_SSH_KEY, HCLOUD_WORKER_MACHINE_TYPE]
    variables: {SSH_KEY_NAME: "${HCLOUD_SSH_KEY}"}
    lacksCredentials: true
    changes:
      - {kind: HetznerCluster, fields: {spec: {hetznerSecretRef: *token, hcloudPlacementGroups: *spread}}}
      # A placement group takes ten servers: the eleventh worker would never be made.
      - {kind: HCloudMachineTemplate, name: .*-md-0, fields: {spec: {template: {spec: {placementGroupName: null}}}}}
    leftOut: [{kind: MachineHealthCheck, name: .*-unhealthy-5m}, {kind: HCloudRemediationTemplate}]
  storage: {driver: csi.hetzner.cloud, comesWithCluster: true}
  note: The snapshot of the machines is made beforehand, with kubeadm and containerd. They have public addresses, and no firewall.
  needs:
    - An image for the Kubernetes version where `values.sh` asks for one, as a snapshot of https://image-builder.sigs.k8s.io; CAPH's own template installs Kubernetes on Ubuntu at each start.
    - A firewall of the project for the label `machine_type`, as the machines have public addresses.
  later:
    - Hetzner answers 3,600 calls an hour for a project. Export the HCLOUD_TOKEN of another project for further clusters, and never change that of a cluster which runs.
