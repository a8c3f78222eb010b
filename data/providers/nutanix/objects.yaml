- id: bootstrap/nutanix # CAPX uses one template for all machines
  objects:
    - {kind: NutanixMachineTemplate, fields: {spec: {template: {spec: {vcpusPerSocket: 1, vcpuSockets: ((mostVcpu)), memorySize: ((mostGiB))Gi, systemDiskSize: ((diskGB))Gi}}}}}
