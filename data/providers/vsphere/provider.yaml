name: vSphere
rank: 6
manager: capv
image: cluster-api-vsphere-controller
machinesOn: own-hosts
maker: {name: vCenter, limit: vcenter-vms}
quotas: {holder: service account, askedOf: your vSphere team}
