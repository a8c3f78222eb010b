- id: machine/azure # Premium SSD v2 and Ultra Disk do not support host caching
  objects:
    - vmSize: ((instanceType))
      ((if rootType)): {osDisk: {diskSizeGB: ((rootGiB)), managedDisk: {storageAccountType: ((rootType))}}}
      ((if etcdType)):
        dataDisks:
          - {nameSuffix: etcddisk, lun: 0, diskSizeGB: ((etcdGiB)), cachingType: None, managedDisk: {storageAccountType: ((etcdType))}}
- id: storage-class/azure # the driver defaults to Standard SSD with host caching
  objects:
    - ((if volumeType)): {skuName: ((volumeType)), cachingMode: None}
- id: management-identity/azure # cluster.sh creates this identity, which can access only the metrics bucket
  objects:
    - ((if needsBucket)):
        identity: UserAssigned
        userAssignedIdentities:
          - providerID: azure:///subscriptions/${AZURE_SUBSCRIPTION_ID}/resourceGroups/${AZURE_IDENTITY_RESOURCE_GROUP}/providers/Microsoft.ManagedIdentity/userAssignedIdentities/${CLUSTER_NAME}-metrics
- id: node-pool/azure # CAPZ names the cloud provider configuration after the machine template
  objects:
    - kind: KubeadmConfigTemplate
      operations: [{op: replace, path: /spec/template/spec/files/0/contentFrom/secret/name, value: ((name))-azure-json}]
- id: network/azure
  objects:
    - kind: AzureCluster
      fields:
        spec:
          networkSpec:
            vnet: {cidrBlocks: ["${NETWORK_CIDR}"]}
            subnets:
              - {name: control-plane-subnet, role: control-plane, cidrBlocks: ["${CONTROL_PLANE_SUBNET_CIDR}"]}
              - {name: node-subnet, role: node, cidrBlocks: ["${NODE_SUBNET_CIDR}"]}
    - kind: AzureManagedControlPlane
      fields:
        spec:
          virtualNetwork:
            name: ${CLUSTER_NAME}
            cidrBlock: ${NETWORK_CIDR}
            subnet: {name: "${CLUSTER_NAME}", cidrBlock: "${NETWORK_CIDR}"}
- id: values/azure/ccm
  objects: [{infra: {clusterName: "{{ .Cluster.metadata.name }}"}, cloudControllerManager: {clusterCIDR: "{{ index .Cluster.spec.clusterNetwork.pods.cidrBlocks 0 }}"}}]
- id: values/azure/csi
  objects: [{controller: {runOnControlPlane: true}}]
