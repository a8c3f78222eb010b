# Sets the kubelet's maxPods on each worker pool. A change replaces the pool's nodes one by one.
# NKP rejects edits to the Cluster, which it derives from the NKPCluster.
namespace=$("$kubectl" get nkpclusters.clusters.nkp.nutanix.com --all-namespaces \
  --field-selector "metadata.name=$MANAGEMENT_CLUSTER_NAME" -o jsonpath='{.items[*].metadata.namespace}') || true
if [[ -z $namespace || $namespace == *" "* ]]; then
  echo "Expected one NKPCluster named $MANAGEMENT_CLUSTER_NAME. Setting maxPods requires NKP 2.18 or later." >&2
  exit 1
fi
cluster=(-n "$namespace" "nkpclusters.clusters.nkp.nutanix.com/$MANAGEMENT_CLUSTER_NAME")
template='{range .spec.capiCluster.topology.workers.machineDeployments[*]}'
template+='{.name} {.variables.overrides[0].name} {.variables.overrides[0].value.kubeletConfiguration}{"\n"}{end}'
pools=$("$kubectl" get "${cluster[@]}" -o jsonpath="$template")
index=-1
while read -r pool variable kubelet; do
  index=$((index + 1))
  max_pods=$default_pods
  if [[ $pool == hosted-control-planes ]]; then max_pods=$hosted_pods; fi
  if [[ -z $pool || -z $max_pods ]]; then continue; fi

  path=/spec/capiCluster/topology/workers/machineDeployments/$index
  path+=/variables/overrides/0/value/kubeletConfiguration
  value="{\"maxPods\": $max_pods}"
  if [[ -n $kubelet ]]; then path+=/maxPods value=$max_pods; fi
  patch="[{\"op\": \"add\", \"path\": \"$path\", \"value\": $value}]"
  if [[ $variable != workerConfig ]] || ! "$kubectl" patch "${cluster[@]}" --type json -p "$patch"; then
    echo "Could not set workerConfig.kubeletConfiguration.maxPods to $max_pods on the node pool $pool." >&2
    echo "Set it in the NKPCluster yourself, or plan with --set rule/node-pods=110." >&2
    exit 1
  fi
done <<<"$pools"
