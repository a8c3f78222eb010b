# Hetzner Cloud clusters with CAPH. Each cluster has its own load balancer and its own token, because the API rate limit
# applies per project. Source: CAPH v1.0.12 and v1.1.8, templates/cluster-templates.
- id: HetznerCluster
  cluster:
    hcloudNetwork: &network {enabled: true, networkZone: "${HCLOUD_NETWORK_ZONE:=eu-central}"}
    controlPlaneRegions: ["${HCLOUD_REGION}"]
    controlPlaneEndpoint: {host: "", port: 443} # without it, CAPH creates no load balancer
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
    keepsArgsOf: [apiServer]
    lacksCredentials: true
    changes:
      - kind: HetznerCluster
        fields: {spec: {hetznerSecretRef: *token, hcloudPlacementGroups: *spread, hcloudNetwork: *network}}
      # The template prefers the kubelet's public address, which the firewall closes.
      - kind: KubeadmControlPlane
        version: v1beta2
        fields: {spec: {kubeadmConfigSpec: {clusterConfiguration: {apiServer: {extraArgs: [{name: kubelet-preferred-address-types, value: InternalIP}]}}}}}
      - kind: KubeadmControlPlane
        version: v1beta1
        fields: {spec: {kubeadmConfigSpec: {clusterConfiguration: {apiServer: {extraArgs: {kubelet-preferred-address-types: InternalIP}}}}}}
      # A placement group is limited to 10 servers, so an 11th worker would never be created.
      - {kind: HCloudMachineTemplate, name: .*-md-0, fields: {spec: {template: {spec: {placementGroupName: null}}}}}
    leftOut: [{kind: MachineHealthCheck, name: .*-unhealthy-5m}, {kind: HCloudRemediationTemplate}]
  controllerOwnedFields: [/spec/controlPlaneEndpoint/host]
  verified: For a sample fleet, these steps were run against a real API server, with clusterctl, Kustomize, Cluster API's webhooks, and the CRDs and cluster template of CAPH v1.1.8. Headroom's tests repeat that run only where CAPH's source is available. CAPH's own controller and webhooks do not run, and no packet has crossed the firewall.
  hasPublicInterface: true
  mtu: 1400 # the private network's MTU of 1450, minus the VXLAN header
  scripts: [clusters/hetzner-firewall.sh]
  beforeCluster: |-
    case $HCLOUD_REGION in # all other locations are in eu-central
    ash) export HCLOUD_NETWORK_ZONE=us-east ;;
    hil) export HCLOUD_NETWORK_ZONE=us-west ;;
    sin) export HCLOUD_NETWORK_ZONE=ap-southeast ;;
    esac
  beforeManagement: |-
    # CAPH copies HCLOUD_TOKEN into every workload cluster, so it must not grant access to the management cluster.
    if [[ ${MANAGEMENT_HCLOUD_TOKEN:-$HCLOUD_TOKEN} == "$HCLOUD_TOKEN" ]]; then
      echo "Set MANAGEMENT_HCLOUD_TOKEN to the API token of a separate project for the management cluster." >&2
      exit 1
    fi
    export HCLOUD_TOKEN=$MANAGEMENT_HCLOUD_TOKEN
    clusters/hetzner-firewall.sh --if-missing # the machines have public addresses as soon as they start
  storage: {driver: csi.hetzner.cloud, comesWithCluster: true}
  note: Create the machine snapshot first, with kubeadm and containerd installed. The machines have public IP addresses, so run clusters/hetzner-firewall.sh once per project.
  needs:
    - A machine image for your Kubernetes version, if `values.sh` requires one. Build it as a snapshot with https://image-builder.sigs.k8s.io. The upstream CAPH template instead installs Kubernetes on Ubuntu whenever it starts a machine.
    - A firewall in each project, because the machines have public IP addresses. Review `clusters/hetzner-firewall.sh` and run it with the project's `HCLOUD_TOKEN`. It requires the `hcloud` command. `management.sh` runs it for the management project. The API server and etcd ports of control plane machines stay public, and require TLS authentication.
    - A separate project for the management cluster. CAPH copies the API token into every workload cluster, whose administrators could otherwise delete the management cluster's servers. `management.sh` reads that project's token from `MANAGEMENT_HCLOUD_TOKEN`.
  later:
    - Each cluster has its own private network. Check Hetzner's limits on servers per network and networks per project before you grow.
    - Hetzner limits each project to 3,600 API requests per hour. For additional clusters, export the `HCLOUD_TOKEN` of another project. Never change the token of a running cluster.
