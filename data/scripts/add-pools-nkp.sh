# add_pool NAME SIZE_FLAG...: creates a node pool unless it exists, and labels its nodes.
add_pool() {
  local namespace pool find_pool
  # The management cluster's namespace depends on the NKP version.
  namespace=$("$kubectl" get clusters.cluster.x-k8s.io --all-namespaces \
    --field-selector "metadata.name=$MANAGEMENT_CLUSTER_NAME" -o jsonpath='{.items[*].metadata.namespace}')
  if [[ -z $namespace || $namespace == *" "* ]]; then
    echo "Expected one Cluster named $MANAGEMENT_CLUSTER_NAME in $kubeconfig. Did the NKP installer finish?" >&2
    exit 1
  fi
  find_pool=("$kubectl" -n "$namespace" get machinedeployments.cluster.x-k8s.io -o name
    --selector "cluster.x-k8s.io/cluster-name=$MANAGEMENT_CLUSTER_NAME,topology.cluster.x-k8s.io/deployment-name=$1")
  pool=$("${find_pool[@]}")
  if [[ -z $pool ]]; then
    "$nkp" create nodepool nutanix "$@" --cluster-name "$MANAGEMENT_CLUSTER_NAME" --namespace "$namespace" \
      --prism-element-cluster "$NUTANIX_PRISM_ELEMENT_CLUSTER_NAME" --subnets "$NUTANIX_SUBNET_NAME" \
      --vm-image "$NKP_IMAGE" --wait
    pool=$("${find_pool[@]}")
  fi
  "$kubectl" -n "$namespace" patch "$pool" --type merge \
    -p '{"spec": {"template": {"metadata": {"labels": {"node-role.kubernetes.io/'"$1"'": ""}}}}}'
}
for entry in ${node_pools[@]+"${node_pools[@]}"}; do
  read -ra arguments <<<"$entry"
  add_pool "${arguments[@]}"
done
