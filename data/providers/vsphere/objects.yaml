- id: bootstrap/vsphere # a linked clone would keep the template's disk size
  objects:
    - {kind: VSphereMachineTemplate, fields: {spec: {template: {spec: {numCPUs: ((controlVcpu)), memoryMiB: ((controlMiB)), cloneMode: fullClone, diskGiB: ((diskGB))}}}}}
    - {kind: VSphereMachineTemplate, name: .*-worker, fields: {spec: {template: {spec: {numCPUs: ((workerVcpu)), memoryMiB: ((workerMiB))}}}}}
