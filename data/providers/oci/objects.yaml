- id: bootstrap/oci # CAPOCI expects numbers as strings
  objects:
    - {kind: OCIMachineTemplate, fields: {spec: {template: {spec: {shapeConfig: {ocpus: ((controlCores as text)), memoryInGBs: ((controlGiB as text))}, bootVolumeSizeInGBs: ((diskGB as text))}}}}}
    - {kind: OCIMachineTemplate, name: .*-md-0, fields: {spec: {template: {spec: {shapeConfig: {ocpus: ((workerCores as text)), memoryInGBs: ((workerGiB as text))}}}}}}
