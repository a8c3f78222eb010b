#!/usr/bin/env bash
# Creates a workload cluster and waits until it is available. Usage: ./cluster.sh NAME [SIZE].
#
# Export per-cluster values first. For example, set CONTROL_PLANE_ENDPOINT_HOST to an unused IP address.
# For GitOps, set OUT=FILE to write the manifest to a file instead of applying it.
set -euo pipefail
cd "$(dirname "$0")"
export CLUSTER_NAME=${1:?"missing cluster name. Usage: ./cluster.sh NAME [SIZE]"}
# shellcheck source=variables.sh
. ./variables.sh

kubectl=${KUBECTL:-kubectl}
clusterctl=${CLUSTERCTL:-clusterctl}
apply=("$kubectl" apply --server-side --force-conflicts -f -)
((if optional)) # Remove empty optional fields, because the API server rejects them.
deliver() { ((if optional: sed -E '/^ *(((optional))): ""$/d' | ))if [[ -n ${OUT:-} ]]; then cat >"$OUT"; else "${apply[@]}"; fi; }
((size))

((choice))
((if !choice)) namespace=${namespaces[0]}
((if roomInOne)) one=$namespace
((if roomInOne)) if ! "$kubectl" -n "$one" get "cluster.cluster.x-k8s.io/$CLUSTER_NAME" >/dev/null 2>&1 && ! ((room)); then
((if roomInOne))   echo "((noRoom))" >&2
((if roomInOne))   exit 1
((if roomInOne)) fi
echo "Cluster $CLUSTER_NAME in namespace $namespace (control plane machines: $control_planes, workers: $workers)"

((beforeCluster))
((if sendsMetrics)) ./metrics.sh "$namespace" "$CLUSTER_NAME"

by_template() {
  local folder=clusters/upstream # rebuilt every time: the plan, the provider version and your values can all change
((if sizesWithOwnTemplate))   case $size in ((sizesWithOwnTemplate))) folder=clusters ;; esac
  if [[ $folder == clusters/upstream ]]; then $folder/build.sh "$provider_version"; fi
  if [[ -e $folder/credentials.yaml ]]; then
    "$clusterctl" generate yaml --from $folder/credentials.yaml | "${apply[@]}" -n "$namespace"
  fi
  "$clusterctl" generate cluster "$CLUSTER_NAME" --from "$folder/template-$size.yaml" --target-namespace "$namespace" | deliver
}
((if !flavor)) by_template
((if flavor)) if ((control_planes > 0)); then
((if flavor))   by_template
((if flavor)) else # managed control plane: use the provider's template for it
((if flavor))   "$clusterctl" generate cluster "$CLUSTER_NAME" --infrastructure "$provider:$provider_version" --flavor ((flavor)) \
((if flavor))     --kubernetes-version "$KUBERNETES_VERSION" --worker-machine-count "((poolMachines))" --target-namespace "$namespace" |
((if flavorEdit))     ((flavorEdit)) |
((if flavor))     deliver
((if flavor)) fi
if [[ -n ${OUT:-} ]]; then exit; fi
"$kubectl" -n "$namespace" wait "cluster.cluster.x-k8s.io/$CLUSTER_NAME" --for="condition=$available" --timeout="$timeout"
echo "To get the kubeconfig, run: $clusterctl -n $namespace get kubeconfig $CLUSTER_NAME"
