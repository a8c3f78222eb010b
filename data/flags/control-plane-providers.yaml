# Who makes clusters without control-plane machines, where no template here can: by the scenario's `hostedControlPlanes`, or by the
# provider where a cloud manages them. `flavor` is the provider's own template, by which Cluster API makes them, `flavors` another
# one by what the workers are in, and `asks` the variables that it has no default for.

- id: hypershift
  name: HyperShift
  of: on an OpenShift cluster, from HostedCluster and NodePool objects (hypershift.openshift.io)
  platforms: {aws: aws, azure: azure, metal3: agent, openstack: openstack} # docs/content/getting-started/quick-setup.md
  source: hypershift
- {id: kkp, name: Kubermatic, of: from its own Cluster objects (kubermatic.k8c.io), source: kkp-clusters}
- id: aws
  name: EKS
  of: from CAPA's template
  flavor: eks
  flavors: {machine-pools: eks-machinepool, pool-machines: eks-machinepool, managed-pools: eks-managedmachinepool}
  asks: [AWS_NODE_MACHINE_TYPE, AWS_REGION, AWS_SSH_KEY_NAME]
  flavorChanges:
    eks-managedmachinepool: # this template names no instance type, so EKS would use t3.medium
      - {kind: AWSManagedMachinePool, fields: {spec: {instanceType: "${AWS_NODE_MACHINE_TYPE}"}}}
  source: capa
- id: azure
  name: AKS
  of: from CAPZ's template
  flavor: aks
  asks: [AZURE_NODE_MACHINE_TYPE]
  poolMachines: $(((workers + 1) / 2)) # its template has two pools of so many
  changes: # the free tier has no SLA
    - {kind: AzureManagedControlPlane, fields: {spec: {sku: {tier: Standard}}}}
  source: capz
- {id: gcp, name: GKE, of: from CAPG's template, flavor: gke, asks: [GCP_NETWORK_NAME, GCP_PROJECT, GCP_REGION], gate: EXP_CAPG_GKE, source: capg}
- {id: oci, name: OKE, of: from CAPOCI's template, flavor: managed, asks: [OCI_COMPARTMENT_ID, OCI_SSH_KEY], source: capoci}
