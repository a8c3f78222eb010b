# Hetzner Cloud clusters with CAPH. Each cluster has its own load balancer and its own token, because the API rate limit
# applies per project. Source: CAPH v1.0.12 and v1.1.8, templates/cluster-templates.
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
      variable: {description: Control plane server type, value: "${HCLOUD_CONTROL_PLANE_MACHINE_TYPE}"}
      targets: [{in: control-plane-machines, path: /type}]
    - name: workerMachineType
      variable: {description: Worker server type, value: "${HCLOUD_WORKER_MACHINE_TYPE}"}
      targets: [{in: worker-machines, path: /type}]
    - name: machineImage
      variable: {description: Value of the caph-image-name label on the snapshot for all machines, value: "${HCLOUD_IMAGE_NAME}"}
      targets: [{in: control-plane-machines, path: /imageName}, {in: worker-machines, path: /imageName}]
    - name: credentials
      targets: [{in: cluster, path: /hetznerSecretRef/name, template: "{{ .builtin.cluster.name }}-hcloud"}]
  upstream:
    asks: [HCLOUD_CONTROL_PLANE_MACHINE_TYPE, HCLOUD_REGION, HCLOUD_SSH_KEY, HCLOUD_WORKER_MACHINE_TYPE]
    variables: {SSH_KEY_NAME: "${HCLOUD_SSH_KEY}"}
    lacksCredentials: true
    changes:
      - {kind: HetznerCluster, fields: {spec: {hetznerSecretRef: *token, hcloudPlacementGroups: *spread}}}
      # A placement group is limited to 10 servers, so an 11th worker would never be created.
      - {kind: HCloudMachineTemplate, name: .*-md-0, fields: {spec: {template: {spec: {placementGroupName: null}}}}}
    leftOut: [{kind: MachineHealthCheck, name: .*-unhealthy-5m}, {kind: HCloudRemediationTemplate}]
  storage: {driver: csi.hetzner.cloud, comesWithCluster: true}
  note: Create the machine snapshot first, with kubeadm and containerd installed. The machines have public IP addresses and no firewall.
  needs:
    - A machine image for your Kubernetes version, if `values.sh` requires one. Build it as a snapshot with https://image-builder.sigs.k8s.io. The upstream CAPH template instead installs Kubernetes on Ubuntu whenever it starts a machine.
    - A firewall in the project that selects the `machine_type` label, because the machines have public IP addresses.
  later:
    - Hetzner limits each project to 3,600 API requests per hour. For additional clusters, export the `HCLOUD_TOKEN` of another project. Never change the token of a running cluster.
