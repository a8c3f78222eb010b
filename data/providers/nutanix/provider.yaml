name: Nutanix
rank: 1
manager: capx
image: cluster-api-provider-nutanix
machinesOn: own-hosts
vmManager: {name: Prism Central, limit: prism-vms, costItem: prism-central}
platform: nkp
measured: objects
isHyperconverged: true # each host runs a Controller VM
isInGuide: true
cannotShard: true # CAPX has neither --namespace nor --watch-filter
hasFixedSyncPeriod: true # that of controller-runtime
hasOneConcurrency: true # --max-concurrent-reconciles
