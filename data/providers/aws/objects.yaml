- id: bootstrap/aws
  objects:
    - {kind: AWSMachineTemplate, fields: {spec: {template: {spec: {instanceType: "${MANAGEMENT_CONTROL_PLANE_TYPE}", rootVolume: {size: ((diskGB))}}}}}}
    - {kind: AWSMachineTemplate, name: .*-md-0, fields: {spec: {template: {spec: {instanceType: "${MANAGEMENT_WORKER_TYPE}"}}}}}
    - kind: AWSCluster # the default security groups block Prometheus from the control plane metrics
      fields:
        spec:
          network:
            additionalControlPlaneIngressRules:
              - {description: etcd metrics, protocol: tcp, fromPort: 2381, toPort: 2381, sourceSecurityGroupRoles: [node]}
              - {description: control plane metrics, protocol: tcp, fromPort: 10257, toPort: 10259, sourceSecurityGroupRoles: [node]}
# A node has no address until the cloud controller manager runs, and is not ready until the network plugin runs. The
# network plugin needs the address, so the cloud controller manager must not wait for the node to be ready.
- id: values/aws/ccm
  objects:
    - args: ((arguments))
      image: {tag: "${KUBERNETES_AWS_CCM_VERSION}"}
      hostNetworking: true
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations: [*control-plane-taint, *uninitialized, {key: node.kubernetes.io/not-ready, effect: NoSchedule}]
- id: values/aws/csi
  objects: [{controller: *on-control-plane, defaultStorageClass: {enabled: true}}]
