# What each provider makes clusters of: the fields of its objects, how kubeadm sets up a machine, what differs by cluster in a
# ClusterClass (patches), what the plan changes in the template that the provider ships (upstream), and what its manager signs
# in with (manager). `needs` and `later` are lines of the README; `tools`, `checks` and `signIn` are shell of up.sh, `room` and
# `beforeCluster` of cluster.sh.
#
# ${NAMES} are filled in by clusterctl, ((names)) by the plan, as in data/manifests. Versions are those of the provider.

# CAPM3 finds the node of a machine by a label with the host's uid, which the kubelet gets from the metadata of the host.
# Source: CAPM3 v1.13, docs/deployment_workflow.md and examples/clusterctl-templates.
- id: Metal3Cluster
  provider: metal3
  cluster:
    controlPlaneEndpoint: &endpoint {host: "${CONTROL_PLANE_ENDPOINT_HOST}", port: 6443}
    ((since v1.13)): {cloudProviderEnabled: false}
    ((before v1.13)): {noCloudProvider: true}
  machines:
    control-plane:
      automatedCleaningMode: metadata
      dataTemplate: {name: "${CLUSTER_NAME}-control-plane-data"}
      image: &image
        url: ${IMAGE_URL}
        checksum: ${IMAGE_CHECKSUM}
        checksumType: sha256
        ((since v1.13)): {diskFormat: qcow2}
        ((before v1.13)): {format: qcow2}
    worker:
      automatedCleaningMode: metadata
      dataTemplate: {name: "${CLUSTER_NAME}-worker-data"}
      image: *image
  nodeName: "{{ ds.meta_data.name }}"
  kubeletArgs: {node-labels: "metal3.io/uuid={{ ds.meta_data.uuid }}"}
  setup:
    control-plane: &kube-vip
      files:
        - path: /etc/kubernetes/manifests/kube-vip.yaml
          owner: root:root
          content: |
            apiVersion: v1
            kind: Pod
            metadata:
              name: kube-vip
              namespace: kube-system
            spec:
              hostNetwork: true
              hostAliases:
                - ip: 127.0.0.1
                  hostnames:
                    - kubernetes
              containers:
                - name: kube-vip
                  image: "${KUBE_VIP_IMAGE}"
                  args:
                    - manager
                  env:
                    - name: vip_arp
                      value: "true"
                    - name: address
                      value: "${CONTROL_PLANE_ENDPOINT_HOST}"
                    - name: port
                      value: "6443"
                    - name: cp_enable
                      value: "true"
                    - name: cp_namespace
                      value: kube-system
                    - name: vip_leaderelection
                      value: "true"
                  securityContext:
                    capabilities:
                      add:
                        - NET_ADMIN
                        - NET_RAW
                  volumeMounts:
                    - name: kubeconfig
                      mountPath: /etc/kubernetes/admin.conf
              volumes:
                - name: kubeconfig
                  hostPath:
                    path: /etc/kubernetes/admin.conf
                    type: FileOrCreate
      # The first control-plane node has rights before its role binding exists only by super-admin.conf (Kubernetes 1.29 on).
      preKubeadmCommands:
        - &as-super-admin "if [ -f /run/kubeadm/kubeadm.yaml ]; then sed -i 's#path: /etc/kubernetes/admin.conf#path: /etc/kubernetes/super-admin.conf#' /etc/kubernetes/manifests/kube-vip.yaml; fi"
      postKubeadmCommands:
        - "if [ -f /run/kubeadm/kubeadm.yaml ]; then sed -i 's#path: /etc/kubernetes/super-admin.conf#path: /etc/kubernetes/admin.conf#' /etc/kubernetes/manifests/kube-vip.yaml; fi"
  # What the metadata and the network of machines are made of: addresses from pools of your own go here.
  beside:
    - {apiVersion: ((apiVersion)), kind: Metal3DataTemplate, metadata: {name: "${CLUSTER_NAME}-control-plane-data"}, spec: {clusterName: "${CLUSTER_NAME}"}}
    - {apiVersion: ((apiVersion)), kind: Metal3DataTemplate, metadata: {name: "${CLUSTER_NAME}-worker-data"}, spec: {clusterName: "${CLUSTER_NAME}"}}
  shared:
    - apiVersion: ((apiVersion))
      kind: Metal3RemediationTemplate
      metadata: {name: reboot-host}
      spec:
        template:
          spec:
            strategy:
              type: Reboot
              retryLimit: 2
              ((since v1.13)): {timeoutSeconds: 600}
              ((before v1.13)): {timeout: 600s}
  remediation: {apiVersion: ((apiVersion)), kind: Metal3RemediationTemplate, name: reboot-host}
  patches:
    - &host # the address of the API server, which each cluster has for itself: in the cluster, and in the pod that holds it
      name: controlPlaneHost
      variable:
        description: Address of the cluster's API server, one that nothing else has
        value: ${CONTROL_PLANE_ENDPOINT_HOST}
      targets:
        - {in: cluster, path: /controlPlaneEndpoint/host}
        - in: control-plane
          path: /kubeadmConfigSpec/preKubeadmCommands/-
          template: "\"sed -i 's#CONTROL_PLANE_HOST#{{ .controlPlaneHost }}#' /etc/kubernetes/manifests/kube-vip.yaml\""
    - name: control-plane-data # a data template belongs to one cluster
      targets: [{in: control-plane-machines, path: /dataTemplate/name, template: "{{ .builtin.cluster.name }}-control-plane-data"}]
    - name: worker-data
      targets: [{in: worker-machines, path: /dataTemplate/name, template: "{{ .builtin.cluster.name }}-worker-data"}]
  upstream:
    asks: [IMAGE_CHECKSUM, IMAGE_URL]
    variables:
      CLUSTER_APIENDPOINT_HOST: ${CONTROL_PLANE_ENDPOINT_HOST}
      CLUSTER_APIENDPOINT_PORT: "6443"
      IMAGE_CHECKSUM_TYPE: sha256
      IMAGE_FORMAT: qcow2
      POD_CIDR: '["192.168.0.0/16"]'
      CTLPLANE_KUBEADM_EXTRA_CONFIG: ""
      WORKERS_KUBEADM_EXTRA_CONFIG: ""
    changes: # it leaves the address of the API server to whoever uses it
      - {kind: KubeadmControlPlane, fields: {spec: {kubeadmConfigSpec: *kube-vip}}}
  note: As many BareMetalHosts as machines have to be available in the namespace of the cluster. Unhealthy hosts are rebooted before they are replaced.
  needs:
    - An image for the Kubernetes version on a web server that Ironic reaches, and as many available BareMetalHosts as a cluster has machines, all in one of the namespaces of the clusters. `cluster.sh` takes a namespace that has them.
  room:
    test: >-
      (($("$kubectl" -n "$one" get baremetalhosts.metal3.io -o jsonpath='{range .items[*]}{.status.provisioning.state}{.spec.consumerRef.name}{"\n"}{end}' | grep -cx available || true) >= control_planes + workers))
    otherwise: "No namespace has $((control_planes + workers)) available BareMetalHosts, which have to be in that of their cluster: ${namespaces[*]}"

# CAPX; kube-vip holds the address of the API server. vCPUs and memory are those of CAPX's own template, as the plan sizes no
# workload machines. Source: CAPX v1.10.3, templates; v1.4.0 to v1.10.3, config/manager/manager.yaml.
- id: NutanixCluster
  provider: nutanix
  cluster:
    controlPlaneEndpoint: *endpoint
    prismCentral:
      address: ${NUTANIX_ENDPOINT}
      port: 9440
      insecure: false
      credentialRef: {kind: Secret, name: "${CLUSTER_NAME}"}
  machines:
    control-plane: &ahv
      bootType: legacy
      vcpusPerSocket: 1
      vcpuSockets: 2
      memorySize: 4Gi
      systemDiskSize: ((diskGB))Gi
      image: {type: name, name: "${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}"}
      cluster: {type: name, name: "${NUTANIX_PRISM_ELEMENT_CLUSTER_NAME}"}
      subnet: [{type: name, name: "${NUTANIX_SUBNET_NAME}"}]
    worker: *ahv
    gpu-worker:
      <<: *ahv
      gpus: [{type: name, name: "${NUTANIX_GPU_NAME}"}]
  disk: {field: systemDiskSize, default: null}
  kubeletArgs: &external {cloud-provider: external} # nodes wait for a cloud controller manager, which tells them their address and zone
  controllerManagerArgs: *external
  setup: &named-with-kube-vip
    control-plane:
      <<: *kube-vip
      # Images without a host name of their own have one for all machines: kubeadm would register every node under it.
      preKubeadmCommands: [&hostname 'hostnamectl set-hostname "{{ ds.meta_data.hostname }}"', *as-super-admin]
    worker: {preKubeadmCommands: [*hostname]}
  credentials:
    apiVersion: v1
    kind: Secret
    metadata: {name: "${CLUSTER_NAME}"}
    stringData: &prism
      credentials: '[{"type":"basic_auth","data":{"prismCentral":{"username":"${NUTANIX_USER}","password":"${NUTANIX_PASSWORD}"}}}]'
  patches:
    - *host
    - name: prismCentral
      variable: {description: Address of Prism Central, value: "${NUTANIX_ENDPOINT}"}
      targets: [{in: cluster, path: /prismCentral/address}]
    - name: machineImage # each cluster chooses it, as it is made for one version of Kubernetes
      variable: {description: Name of the image of all machines, value: "${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}"}
      targets: [{in: control-plane-machines, path: /image/name}, {in: worker-machines, path: /image/name}]
    - name: credentials # each cluster signs in by a Secret of its own
      targets: [{in: cluster, path: /prismCentral/credentialRef/name, template: "{{ .builtin.cluster.name }}"}]
  upstream:
    asks: [NUTANIX_ENDPOINT, NUTANIX_PASSWORD, NUTANIX_PRISM_ELEMENT_CLUSTER_NAME, NUTANIX_SSH_AUTHORIZED_KEY, NUTANIX_SUBNET_NAME, NUTANIX_USER]
    variables:
      CONTROL_PLANE_ENDPOINT_IP: ${CONTROL_PLANE_ENDPOINT_HOST}
      NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME: ${NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME}
      NUTANIX_SYSTEMDISK_SIZE: ((diskGB))Gi
    changes:
      # Its template v1.10.3 has a flag that no controller manager starts with, and taints behind a feature gate.
      - kind: KubeadmControlPlane
        version: v1beta2
        fields:
          spec:
            kubeadmConfigSpec:
              clusterConfiguration: {controllerManager: {extraArgs: [{name: cloud-provider, value: external}]}}
            machineTemplate: {spec: {taints: null}}
      # Its set is for all clusters with a label, and names a ConfigMap that its template does not have.
      - kind: ClusterResourceSet
        fields:
          spec:
            clusterSelector: {matchLabels: {ccm: null, cluster.x-k8s.io/cluster-name: "${CLUSTER_NAME}"}}
            resources:
              - {kind: ConfigMap, name: "${CLUSTER_NAME}-nutanix-ccm"}
              - {kind: Secret, name: "${CLUSTER_NAME}-nutanix-ccm-secret"}
    bringsCloudProvider: true
    leftOut: [{kind: MachineHealthCheck, name: .*-mhc}]
  note: Nodes stay tainted until the Nutanix cloud controller manager runs in the cluster.
  needs:
    - An image for the Kubernetes version in Prism Central, as https://image-builder.sigs.k8s.io makes it, and a subnet that hands out addresses.
  manager:
    variables: [NUTANIX_USER, NUTANIX_PASSWORD]
    others: [NUTANIX_ENDPOINT]
    commands:
      - '# NUTANIX_PASSWORD becomes a part of JSON: put a backslash before each quote (") and backslash that it has'
    secret: {name: capx-nutanix-creds, stringData: *prism}

# CAPV clones a template of vCenter for each machine; kube-vip holds the address. Sizes are those of CAPV's own template, and
# linked clones keep the disk of theirs whatever diskGiB says. Source: CAPV v1.16.1, templates; v1.7.0 to v1.16.1,
# config/base/credentials.yaml.
- id: VSphereCluster
  provider: vsphere
  cluster:
    server: ${VSPHERE_SERVER}
    thumbprint: ${VSPHERE_TLS_THUMBPRINT}
    identityRef: {kind: Secret, name: "${CLUSTER_NAME}"}
    controlPlaneEndpoint: *endpoint
  machines:
    control-plane: &clone
      server: ${VSPHERE_SERVER}
      datacenter: ${VSPHERE_DATACENTER}
      datastore: ${VSPHERE_DATASTORE}
      folder: ${VSPHERE_FOLDER}
      resourcePool: ${VSPHERE_RESOURCE_POOL}
      template: ${VSPHERE_TEMPLATE}
      cloneMode: linkedClone
      os: Linux
      numCPUs: 2
      memoryMiB: 8192
      network: {devices: [{networkName: "${VSPHERE_NETWORK}", dhcp4: true}]}
      ((since v1.8.0)): {powerOffMode: trySoft}
    worker: *clone
  nodeName: "{{ local_hostname }}"
  kubeletArgs: *external
  controllerManagerArgs: *external
  setup: *named-with-kube-vip
  credentials: # CAPV takes it over, so that each cluster has its own
    apiVersion: v1
    kind: Secret
    metadata: {name: "${CLUSTER_NAME}"}
    stringData: {username: "${VSPHERE_USERNAME}", password: "${VSPHERE_PASSWORD}"}
  patches:
    - *host
    - name: machineTemplate
      variable: {description: Name of the template in vCenter that all machines are cloned from, value: "${VSPHERE_TEMPLATE}"}
      targets: [{in: control-plane-machines, path: /template}, {in: worker-machines, path: /template}]
    - name: credentials
      targets: [{in: cluster, path: /identityRef/name, template: "{{ .builtin.cluster.name }}"}]
  upstream:
    asks: [CPI_IMAGE_K8S_VERSION, VSPHERE_SSH_AUTHORIZED_KEY, VSPHERE_STORAGE_POLICY, VSPHERE_DATACENTER, VSPHERE_DATASTORE, VSPHERE_FOLDER, VSPHERE_NETWORK, VSPHERE_PASSWORD, VSPHERE_RESOURCE_POOL, VSPHERE_SERVER, VSPHERE_TEMPLATE, VSPHERE_TLS_THUMBPRINT, VSPHERE_USERNAME]
    variables: {CONTROL_PLANE_ENDPOINT_IP: "${CONTROL_PLANE_ENDPOINT_HOST}"}
    optional: {VSPHERE_FOLDER: folder, VSPHERE_RESOURCE_POOL: resourcePool, VSPHERE_STORAGE_POLICY: storagePolicyName}
    bringsCloudProvider: true
  note: The template of the machines is made beforehand. It has a snapshot, as linked clones need one, and a disk of ((diskGB)) GB at least, which they keep. Nodes stay tainted until the vSphere cloud provider runs in the cluster.
  needs:
    - A template for the Kubernetes version in vCenter, as https://image-builder.sigs.k8s.io makes it. It has a snapshot, or no linked clone is made, and a disk of ((diskGB)) GB at least, which clones keep. Its network has DHCP.
  manager:
    variables: [VSPHERE_USERNAME, VSPHERE_PASSWORD]
    commands:
      - "# VSPHERE_USERNAME as user@domain, and neither quotes nor backslashes in VSPHERE_PASSWORD: CAPV's manifests quote both"
    secret:
      name: capv-manager-bootstrap-credentials
      stringData:
        credentials.yaml: |
          username: |-
            ${VSPHERE_USERNAME}
          password: |-
            ${VSPHERE_PASSWORD}

# Clusters on EC2 by CAPA. A classic load balancer, the default, closes idle watches after a minute and cannot be reached by
# the machines behind it. Source: CAPA v2.11.1, templates and docs/book/src/topics/images; v2.1.0 to v2.11.1,
# config/default/credentials.yaml.
- id: AWSCluster
  provider: aws
  cluster:
    region: ${AWS_REGION}
    sshKeyName: ${AWS_SSH_KEY_NAME}
    imageLookupOrg: ${AWS_IMAGE_ACCOUNT}
    ((since v2.3.0)): {controlPlaneLoadBalancer: {loadBalancerType: nlb, healthCheckProtocol: HTTPS}}
  machines:
    control-plane:
      instanceType: ${AWS_CONTROL_PLANE_MACHINE_TYPE}
      iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: ${AWS_SSH_KEY_NAME}
      rootVolume: {size: ((diskGB))}
    worker:
      instanceType: ${AWS_NODE_MACHINE_TYPE}
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
      sshKeyName: ${AWS_SSH_KEY_NAME}
      rootVolume: {size: ((diskGB))}
  disk: {field: rootVolume.size, default: null}
  nodeName: "{{ ds.meta_data.local_hostname }}"
  kubeletArgs: *external
  controllerManagerArgs: *external
  patches:
    - name: controlPlaneMachineType
      variable: {description: Machine type of the control plane, value: "${AWS_CONTROL_PLANE_MACHINE_TYPE}"}
      targets: [{in: control-plane-machines, path: /instanceType}]
    - name: workerMachineType
      variable: {description: Machine type of the workers, value: "${AWS_NODE_MACHINE_TYPE}"}
      targets: [{in: worker-machines, path: /instanceType}]
  upstream:
    since: v2.2.0
    later: &v1beta1 "The provider's template is of v1beta1, which Cluster API stops serving with v1.16, planned for April 2027. Before that, upgrade the provider, run `clusters/upstream/build.sh` again, and write the clusters in Git anew."
    asks: [AWS_CONTROL_PLANE_MACHINE_TYPE, AWS_NODE_MACHINE_TYPE, AWS_REGION, AWS_SSH_KEY_NAME]
    changes:
      - {kind: AWSCluster, fields: {spec: {imageLookupOrg: "${AWS_IMAGE_ACCOUNT}"}}}
      - {kind: AWSMachineTemplate, fields: {spec: {template: {spec: {rootVolume: {size: ((diskGB))}}}}}}
    # Its add-ons are charts of clusters/addons.yaml, where the cloud controller manager tolerates more.
    leftOut: [{kind: ClusterResourceSet}, {kind: ConfigMap}]
  note: "clusterawsadm makes the instance profiles. AWS_IMAGE_ACCOUNT is the account that has an image of your own for each Kubernetes version, as image-builder makes and names them (capa-ami-*): CAPA's public ones are for tests, and are deleted when their version is old."
  isRouted: true # its security groups let BGP and IP in IP pass, and no VXLAN
  needs:
    - An image of your own for the Kubernetes version, as https://image-builder.sigs.k8s.io makes and names it (`capa-ami-*`). CAPA's public ones are for tests, and are deleted when their version is old.
  later:
    - "CAPA signs in with your own keys. Those of SSO end within hours, and with them every repair: give it a role. With its pods on control-plane nodes that CAPA made, run `clusterawsadm controller zero-credentials`, then `clusterawsadm controller rollout-controller`; on EKS see https://cluster-api-aws.sigs.k8s.io/topics/specify-management-iam-role."
  manager:
    variables: [AWS_B64ENCODED_CREDENTIALS]
    tools: [clusterawsadm]
    commands:
      - |-
        printf '%s\n' 'apiVersion: bootstrap.aws.infrastructure.cluster.x-k8s.io/v1beta1' 'kind: AWSIAMConfiguration' 'spec: {controlPlane: {enableCSIPolicy: true}}' >iam.yaml
      - "clusterawsadm bootstrap iam create-cloudformation-stack --config iam.yaml   # once for the account: roles, and the profiles that the templates name"
      - export AWS_B64ENCODED_CREDENTIALS=$(clusterawsadm bootstrap credentials encode-as-profile)
    secret: {name: capa-manager-bootstrap-credentials, data: {credentials: "${AWS_B64ENCODED_CREDENTIALS}"}}

# Clusters on Azure by CAPZ. As CAPZ signs in without a password, azure.json holds none: the cloud provider takes the machine's
# own identity. etcd has a disk of its own, as that of the system shares its operations with images and logs. Source: CAPZ
# v1.26.0, templates.
- id: AzureCluster
  provider: azure
  cluster:
    location: &location ${AZURE_LOCATION}
    subscriptionID: &subscription ${AZURE_SUBSCRIPTION_ID}
    identityRef: &identity {kind: AzureClusterIdentity, name: "${CLUSTER_IDENTITY_NAME}"}
    resourceGroup: ${CLUSTER_NAME}
    networkSpec:
      vnet: {name: "${CLUSTER_NAME}-vnet"}
      subnets: &subnets [{name: control-plane-subnet, role: control-plane}, {name: node-subnet, role: node}]
  classCluster: {location: *location, subscriptionID: *subscription, identityRef: *identity, networkSpec: {subnets: *subnets}}
  machines:
    control-plane:
      vmSize: ${AZURE_CONTROL_PLANE_MACHINE_TYPE}
      <<: &vm
        image: {id: "${AZURE_IMAGE_ID}"}
        osDisk: {osType: Linux, diskSizeGB: 128}
        sshPublicKey: ${AZURE_SSH_PUBLIC_KEY_B64}
      identity: UserAssigned
      userAssignedIdentities:
        - providerID: azure:///subscriptions/${AZURE_SUBSCRIPTION_ID}/resourceGroups/${AZURE_IDENTITY_RESOURCE_GROUP}/providers/Microsoft.ManagedIdentity/userAssignedIdentities/${AZURE_NODE_IDENTITY_NAME}
      dataDisks: [{nameSuffix: etcddisk, diskSizeGB: 256, lun: 0}]
    worker: {vmSize: "${AZURE_NODE_MACHINE_TYPE}", <<: *vm}
  nodeName: '{{ ds.meta_data["local_hostname"] }}'
  kubeletArgs: *external
  controllerManagerArgs: {cloud-provider: external, allocate-node-cidrs: "false", cluster-name: "${CLUSTER_NAME}"}
  etcdDataDir: /var/lib/etcddisk/etcd
  # What Azure's cloud provider reads: CAPZ makes a Secret of it for each template of machines.
  setup:
    control-plane:
      files:
        - path: /etc/kubernetes/azure.json
          owner: root:root
          permissions: "0644"
          contentFrom: {secret: {name: "${CLUSTER_NAME}-control-plane-azure-json", key: control-plane-azure.json}}
      diskSetup:
        partitions: [{device: /dev/disk/azure/scsi1/lun0, layout: true, overwrite: false, tableType: gpt}]
        filesystems: [{device: /dev/disk/azure/scsi1/lun0, filesystem: ext4, label: etcd_disk}]
      mounts: [[LABEL=etcd_disk, /var/lib/etcddisk]]
    worker:
      files:
        - path: /etc/kubernetes/azure.json
          owner: root:root
          permissions: "0644"
          contentFrom: {secret: {name: "${CLUSTER_NAME}-worker-azure-json", key: worker-node-azure.json}}
  # By what CAPZ signs in: as a workload identity, so that no other pod can.
  shared:
    - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureClusterIdentity
      metadata: {name: "${CLUSTER_IDENTITY_NAME}", labels: {clusterctl.cluster.x-k8s.io/move-hierarchy: "true"}}
      spec:
        allowedNamespaces: {}
        tenantID: ${AZURE_TENANT_ID}
        clientID: ${AZURE_CLIENT_ID}
        ((since v1.11.0)): {type: WorkloadIdentity}
        ((before v1.11.0)): # which knows the identity of its machines alone
          type: UserAssignedMSI
          resourceID: /subscriptions/${AZURE_SUBSCRIPTION_ID}/resourceGroups/${AZURE_IDENTITY_RESOURCE_GROUP}/providers/Microsoft.ManagedIdentity/userAssignedIdentities/${CLUSTER_IDENTITY_NAME}
  patches:
    - name: controlPlaneMachineType
      variable: {description: Machine type of the control plane, value: "${AZURE_CONTROL_PLANE_MACHINE_TYPE}"}
      targets: [{in: control-plane-machines, path: /vmSize}]
    - name: workerMachineType
      variable: {description: Machine type of the workers, value: "${AZURE_NODE_MACHINE_TYPE}"}
      targets: [{in: worker-machines, path: /vmSize}]
    - name: machineImage
      variable: {description: Id of the image of all machines, value: "${AZURE_IMAGE_ID}"}
      targets: [{in: control-plane-machines, path: /image/id}, {in: worker-machines, path: /image/id}]
    - name: cluster-name
      targets:
        - in: control-plane
          path: /kubeadmConfigSpec/clusterConfiguration/controllerManager/extraArgs/((clusterNameArgument))
          template: "{{ .builtin.cluster.name }}"
    - name: azure-json
      targets:
        - in: control-plane
          path: /kubeadmConfigSpec/files/0/contentFrom/secret/name
          template: "{{ .builtin.controlPlane.machineTemplate.infrastructureRef.name }}-azure-json"
        - in: workers
          path: /files/0/contentFrom/secret/name
          template: "{{ .builtin.machineDeployment.infrastructureRef.name }}-azure-json"
  upstream:
    since: v1.8.0
    later: *v1beta1
    asks: [AZURE_CONTROL_PLANE_MACHINE_TYPE, AZURE_LOCATION, AZURE_NODE_MACHINE_TYPE, AZURE_SUBSCRIPTION_ID, AZURE_TENANT_ID, CLUSTER_IDENTITY_NAME]
    variables:
      AZURE_SSH_PUBLIC_KEY_B64: ${AZURE_SSH_PUBLIC_KEY_B64}
      CI_RG: ${AZURE_IDENTITY_RESOURCE_GROUP}
      USER_IDENTITY: ${AZURE_NODE_IDENTITY_NAME}
    changes:
      - {kind: AzureMachineTemplate, fields: {spec: {template: {spec: {image: {id: "${AZURE_IMAGE_ID}"}}}}}}
    leftOut: [{kind: AzureClusterIdentity}]
  note: "AZURE_IMAGE_ID is the id of an image of your own for the Kubernetes version, in a gallery or by itself: CAPZ's reference images are for tests, and are deleted when their version is old. The identity of the control-plane machines needs the rights of the Azure cloud provider: to read and write machines, disks, networks and load balancers of the resource group."
  needs:
    - An image of your own for the Kubernetes version, as https://image-builder.sigs.k8s.io makes it. CAPZ's reference images are for tests, and are deleted when their version is old.
    - "An issuer of the management cluster's service accounts that Azure can read: `az aks update --enable-oidc-issuer` on AKS, else https://azure.github.io/azure-workload-identity/docs/installation/self-managed-clusters/oidc-issuer.html. By it `up.sh` lets the managers of CAPZ, and no other pod, sign in as Contributor of the subscription. `cluster.sh` gives the control plane of each cluster an identity for its own resource group alone. For both `az` is signed in as somebody who may assign roles."
  tools: [az]
  asks: [AZURE_CLIENT_ID, AZURE_IDENTITY_RESOURCE_GROUP, AZURE_LOCATION, AZURE_NODE_IDENTITY_NAME, AZURE_SUBSCRIPTION_ID, CLUSTER_IDENTITY_NAME]
  checks: |-
    issuer=$("$kubectl" get --raw /.well-known/openid-configuration | sed 's/.*"issuer":"\([^"]*\)".*/\1/')
    if [[ -z $AZURE_CLIENT_ID && $issuer == *kubernetes.default* ]]; then
      lacks "an issuer of service accounts that Azure can read, which $issuer is not: README.md says how"
    fi
  signIn: |-
    if [[ -z $AZURE_CLIENT_ID ]]; then
      say "An identity in Azure, for the managers of CAPZ alone"
      group=(--subscription "$AZURE_SUBSCRIPTION_ID" --resource-group "$AZURE_IDENTITY_RESOURCE_GROUP")
      principal=$(az identity create "${group[@]}" --name "$CLUSTER_IDENTITY_NAME" --query principalId --output tsv)
      az role assignment create --role Contributor --scope "/subscriptions/$AZURE_SUBSCRIPTION_ID" \
        --assignee-principal-type ServicePrincipal --assignee-object-id "$principal" --output none
      for account in "${accounts[@]}" capz-system:azureserviceoperator-default; do
        az identity federated-credential create "${group[@]}" --identity-name "$CLUSTER_IDENTITY_NAME" \
          --name "${account/:/-}-$(cksum <<<"$issuer" | cut -d ' ' -f 1)" --issuer "$issuer" \
          --subject "system:serviceaccount:$account" --audiences api://AzureADTokenExchange --output none
      done
      AZURE_CLIENT_ID=$(az identity show "${group[@]}" --name "$CLUSTER_IDENTITY_NAME" --query clientId --output tsv)
    fi
  beforeCluster: |-
    group=(--subscription "$AZURE_SUBSCRIPTION_ID" --resource-group "$AZURE_IDENTITY_RESOURCE_GROUP")
    if ((control_planes == 0)); then
      if [[ -z $AZURE_CLIENT_ID ]]; then
        AZURE_CLIENT_ID=$(az identity show "${group[@]}" --name "$CLUSTER_IDENTITY_NAME" --query clientId --output tsv)
      fi
      export AZURE_CLIENT_ID_USER_ASSIGNED_IDENTITY=$AZURE_CLIENT_ID
    elif [[ -z $AZURE_NODE_IDENTITY_NAME ]]; then
      # Every pod on its control plane can use this identity: it has rights over the resource group of this cluster alone.
      # Both stay when the cluster is deleted.
      AZURE_NODE_IDENTITY_NAME=$CLUSTER_NAME-cloud-provider
      scope=$(az group create --subscription "$AZURE_SUBSCRIPTION_ID" --name "$CLUSTER_NAME" --location "$AZURE_LOCATION" --query id --output tsv)
      principal=$(az identity create "${group[@]}" --name "$AZURE_NODE_IDENTITY_NAME" --query principalId --output tsv)
      az role assignment create --role Contributor --scope "$scope" \
        --assignee-principal-type ServicePrincipal --assignee-object-id "$principal" --output none
    fi
  mtu: 1350 # its network splits larger packets, and drops parts that arrive out of order: CAPZ v1.26.0, calico.yaml

# Clusters on Compute Engine by CAPG. Source: CAPG v1.12.0, templates; v1.3.0 to v1.12.0, config/default/credentials.yaml.
- id: GCPCluster
  provider: gcp
  cluster:
    project: ${GCP_PROJECT}
    region: ${GCP_REGION}
    network: {name: "${GCP_NETWORK_NAME}"}
  machines:
    control-plane: {instanceType: "${GCP_CONTROL_PLANE_MACHINE_TYPE}", image: "${IMAGE_ID}", rootDeviceSize: ((diskGB))}
    worker: {instanceType: "${GCP_NODE_MACHINE_TYPE}", image: "${IMAGE_ID}", rootDeviceSize: ((diskGB))}
  disk: {field: rootDeviceSize, default: 30}
  nodeName: '{{ ds.meta_data.local_hostname.split(".")[0] }}'
  kubeletArgs: *external
  controllerManagerArgs: {cloud-provider: external, allocate-node-cidrs: "false"}
  setup:
    control-plane: &cloud-config # without it the cloud controller manager knows the machines of its own zone alone
      files:
        - path: /etc/kubernetes/cloud.config
          owner: root:root
          permissions: "0644"
          content: |
            [Global]
            project-id = "${GCP_PROJECT}"
            network-name = "${GCP_NETWORK_NAME}"
            multizone = true
  patches:
    - name: controlPlaneMachineType
      variable: {description: Machine type of the control plane, value: "${GCP_CONTROL_PLANE_MACHINE_TYPE}"}
      targets: [{in: control-plane-machines, path: /instanceType}]
    - name: workerMachineType
      variable: {description: Machine type of the workers, value: "${GCP_NODE_MACHINE_TYPE}"}
      targets: [{in: worker-machines, path: /instanceType}]
  upstream:
    later: *v1beta1
    asks: [GCP_CONTROL_PLANE_MACHINE_TYPE, GCP_NETWORK_NAME, GCP_NODE_MACHINE_TYPE, GCP_PROJECT, GCP_REGION, IMAGE_ID]
    changes:
      - {kind: KubeadmControlPlane, fields: {spec: {kubeadmConfigSpec: *cloud-config}}}
      # Its template names a cloud provider that is no part of Kubernetes from v1.31 on.
      - kind: KubeadmControlPlane
        version: v1beta1
        fields:
          spec:
            kubeadmConfigSpec:
              clusterConfiguration:
                apiServer: {extraArgs: {cloud-provider: null, feature-gates: null}}
                controllerManager: {extraArgs: &external-alone {cloud-provider: external, feature-gates: null}}
              initConfiguration: &joining {nodeRegistration: {kubeletExtraArgs: *external-alone}}
              joinConfiguration: *joining
      - {kind: KubeadmConfigTemplate, version: v1beta1, fields: {spec: {template: {spec: {joinConfiguration: *joining}}}}}
      - {kind: GCPMachineTemplate, fields: {spec: {template: {spec: {rootDeviceSize: ((diskGB))}}}}}
  # Arguments as in CAPG's own tests (test/e2e/data/ccm at v1.12.0), image and roles as in cloud-provider-gcp,
  # deploy/packages/default. Neither has a chart. The machines sign in by the service account that CAPG gives them.
  shared:
    - apiVersion: addons.cluster.x-k8s.io/((api))
      kind: ClusterResourceSet
      metadata: {name: gcp-cloud-controller-manager}
      spec: {clusterSelector: {matchLabels: {ccm: gcp}}, resources: [{kind: ConfigMap, name: gcp-cloud-controller-manager}]}
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: gcp-cloud-controller-manager}
      data:
        manifest.yaml: |
          apiVersion: v1
          kind: ServiceAccount
          metadata: {name: cloud-controller-manager, namespace: kube-system}
          ---
          apiVersion: apps/v1
          kind: DaemonSet
          metadata: {name: cloud-controller-manager, namespace: kube-system}
          spec:
            selector: {matchLabels: {component: cloud-controller-manager}}
            template:
              metadata: {labels: {component: cloud-controller-manager}}
              spec:
                serviceAccountName: cloud-controller-manager
                hostNetwork: true
                priorityClassName: system-cluster-critical
                nodeSelector: {node-role.kubernetes.io/control-plane: ""}
                tolerations:
                  - {key: node.cloudprovider.kubernetes.io/uninitialized, value: "true", effect: NoSchedule}
                  - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
                  - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
                containers:
                  - name: cloud-controller-manager
                    image: registry.k8s.io/cloud-provider-gcp/cloud-controller-manager:${GCP_CCM_VERSION}
                    args:
                      - --cloud-provider=gce
                      - --cloud-config=/etc/kubernetes/cloud.config
                      - --cluster-cidr=192.168.0.0/16
                      - --allocate-node-cidrs=true
                      - --cidr-allocator-type=CloudAllocator
                      - --configure-cloud-routes=false
                      - --leader-elect=true
                      - --use-service-account-credentials=true
                    resources: {requests: {cpu: 200m}}
                    volumeMounts: [{name: config, mountPath: /etc/kubernetes/cloud.config, readOnly: true}]
                volumes: [{name: config, hostPath: {path: /etc/kubernetes/cloud.config, type: File}}]
          ---
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRole
          metadata: {name: "system:cloud-controller-manager"}
          rules:
            - {apiGroups: ["*"], resources: ["*"], verbs: [list, watch]}
            - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
            - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, get, update]}
            - {apiGroups: [""], resources: [endpoints, serviceaccounts], verbs: [create, get, update]}
            - {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
            - {apiGroups: [""], resources: [nodes], verbs: [get, patch, update]}
            - {apiGroups: [""], resources: [nodes/status], verbs: [patch, update]}
            - {apiGroups: [""], resources: [namespaces], verbs: [get]}
            - {apiGroups: [""], resources: [secrets], verbs: [create, delete, get, update]}
            - {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}
          ---
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRole
          metadata: {name: "system:controller:cloud-node-controller"}
          rules:
            - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
            - {apiGroups: [""], resources: [nodes, nodes/status], verbs: [delete, get, list, patch, update]}
            - {apiGroups: [""], resources: [pods, pods/status], verbs: [delete, list]}
          ---
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRoleBinding
          metadata: {name: "system:cloud-controller-manager"}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:cloud-controller-manager"}
          subjects: [{kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}]
          ---
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRoleBinding
          metadata: {name: "system:controller:cloud-node-controller"}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:controller:cloud-node-controller"}
          subjects: [{kind: ServiceAccount, name: cloud-node-controller, namespace: kube-system}]
          ---
          apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          metadata: {name: cloud-controller-manager, namespace: kube-system}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
          subjects: [{kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}]
  note: The image is built beforehand.
  needs:
    - An image for the Kubernetes version, as https://image-builder.sigs.k8s.io makes it.
    - "A Cloud NAT in the network and region, as the machines have no public address and would pull no image: `gcloud compute routers create`, then `gcloud compute routers nats create --nat-all-subnet-ip-ranges --auto-allocate-nat-external-ips`."
  manager:
    variables: [GCP_B64ENCODED_CREDENTIALS]
    commands:
      - "export GCP_B64ENCODED_CREDENTIALS=$(base64 -w0 <KEY.json)   # the key of a service account, which lies outside of this folder"
    secret: {name: capg-manager-bootstrap-credentials, data: {credentials.json: "${GCP_B64ENCODED_CREDENTIALS}"}}

# Clusters on OpenStack by CAPO, each with a network and a load balancer of its own. The machines of a cluster reach each other
# on every port, as network plugins need several. A /24, as in CAPO's template, ends at 250 machines. Source: CAPO v0.14.7,
# templates and external-cloud-provider.
- id: OpenStackCluster
  provider: openstack
  cluster:
    identityRef: {name: "${CLUSTER_NAME}-cloud-config", cloudName: "${OPENSTACK_CLOUD}"}
    externalNetwork: {id: "${OPENSTACK_EXTERNAL_NETWORK_ID}"}
    apiServerLoadBalancer: {enabled: true}
    managedSubnets: &large-subnet [{cidr: 10.6.0.0/16, dnsNameservers: ["${OPENSTACK_DNS_NAMESERVERS}"]}]
    managedSecurityGroups: {allowAllInClusterTraffic: true}
  machines:
    control-plane:
      flavor: ${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR}
      image: {filter: {name: "${OPENSTACK_IMAGE_NAME}"}}
      sshKeyName: ${OPENSTACK_SSH_KEY_NAME}
    worker:
      flavor: ${OPENSTACK_NODE_MACHINE_FLAVOR}
      image: {filter: {name: "${OPENSTACK_IMAGE_NAME}"}}
      sshKeyName: ${OPENSTACK_SSH_KEY_NAME}
  nodeName: "{{ local_hostname }}"
  kubeletArgs: {cloud-provider: external, provider-id: "openstack:///'{{ instance_id }}'"}
  controllerManagerArgs: *external
  shared: # what the cloud controller manager signs in with: a set brings it to each cluster
    - apiVersion: addons.cluster.x-k8s.io/((api))
      kind: ClusterResourceSet
      metadata: {name: openstack-cloud-config}
      spec: {clusterSelector: {matchLabels: {ccm: openstack}}, resources: [{kind: Secret, name: openstack-cloud-config}]}
    - apiVersion: v1
      kind: Secret
      type: addons.cluster.x-k8s.io/resource-set
      metadata: {name: openstack-cloud-config}
      stringData:
        cloud-config.yaml: |
          apiVersion: v1
          kind: Secret
          metadata:
            name: cloud-config
            namespace: kube-system
          data:
            cloud.conf: "${OPENSTACK_CLOUD_PROVIDER_CONF_B64}"
  credentials:
    apiVersion: v1
    kind: Secret
    metadata: {name: "${CLUSTER_NAME}-cloud-config", labels: {clusterctl.cluster.x-k8s.io/move: "true"}}
    data: {clouds.yaml: "${OPENSTACK_CLOUD_YAML_B64}", cacert: "${OPENSTACK_CLOUD_CACERT_B64}"}
  patches:
    - name: controlPlaneMachineType
      variable: {description: Machine type of the control plane, value: "${OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR}"}
      targets: [{in: control-plane-machines, path: /flavor}]
    - name: workerMachineType
      variable: {description: Machine type of the workers, value: "${OPENSTACK_NODE_MACHINE_FLAVOR}"}
      targets: [{in: worker-machines, path: /flavor}]
    - name: credentials
      targets: [{in: cluster, path: /identityRef/name, template: "{{ .builtin.cluster.name }}-cloud-config"}]
  upstream:
    asks: [OPENSTACK_CLOUD, OPENSTACK_CLOUD_CACERT_B64, OPENSTACK_CLOUD_YAML_B64, OPENSTACK_CONTROL_PLANE_MACHINE_FLAVOR, OPENSTACK_DNS_NAMESERVERS, OPENSTACK_EXTERNAL_NETWORK_ID, OPENSTACK_FAILURE_DOMAIN, OPENSTACK_IMAGE_NAME, OPENSTACK_NODE_MACHINE_FLAVOR, OPENSTACK_SSH_KEY_NAME]
    changes:
      - kind: OpenStackCluster
        fields: {spec: {managedSubnets: *large-subnet, managedSecurityGroups: {allowAllInClusterTraffic: true, allNodesSecurityGroupRules: null}}}
  note: The load balancer is Octavia's. The flavor of the control plane needs a fast disk, as etcd writes to that of the system.
  needs:
    - An image for the Kubernetes version in Glance, as https://image-builder.sigs.k8s.io makes it, Octavia for load balancers, and a flavor with a fast disk for control planes.
    - "`source env.rc clouds.yaml CLOUD` fills in the three encoded secrets; CAPO has the script in `templates/` of its repository."

# Simulated clusters as a provider of their own, to v1.9. Times are those of upstream's own template for tests. The controller
# writes into the annotations of a cluster, and fails for ever where there are none: server-side apply leaves none other than
# kubectl's own. Seen with Cluster API v1.14.0.
- id: InMemoryCluster
  provider: in-memory
  cluster: {}
  annotations: &simulated {simulated: "true"}
  machines:
    control-plane:
      behaviour: &simulated-control-plane
        vm: &in-10s {provisioning: {startupDuration: 10s, startupJitter: "0.2"}}
        node: &in-2s {provisioning: {startupDuration: 2s, startupJitter: "0.2"}}
        apiServer: *in-2s
        etcd: *in-2s
    worker: {behaviour: &simulated-worker {vm: *in-10s, node: *in-2s}}
  kubeletArgs: &not-empty {node-labels: simulated=true} # Cluster API refuses templates of a ClusterClass that hold nothing
  note: Clusters without machines, to test the managers with. Install with clusterctl init --infrastructure in-memory.

# Simulated clusters as a backend of the development provider, from v1.10 on.
- id: DevCluster
  provider: in-memory
  cluster: {backend: {inMemory: {}}}
  annotations: *simulated
  machines:
    control-plane: {backend: {inMemory: *simulated-control-plane}}
    worker: {backend: {inMemory: *simulated-worker}}
  kubeletArgs: *not-empty
  note: Clusters without machines, to test the managers with. Install with clusterctl init --infrastructure docker.
