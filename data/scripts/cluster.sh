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
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
deliver() { if [[ -n ${OUT:-} ]]; then cat >"$OUT"; else "${apply[@]}"; fi; }
((if hasOverlay)) # overlay DIRECTORY: applies the directory's kustomization to the manifest on standard input.
((if hasOverlay)) overlay() {
((if hasOverlay))   local folder
((if hasOverlay))   folder=$(mktemp -d "$work/overlay.XXXXXX")
((if hasOverlay))   cat >"$folder/template.yaml"
((if hasOverlay))   "$clusterctl" generate yaml --from "$1/kustomization.yaml" >"$folder/kustomization.yaml"
((if hasOverlay))   "$kubectl" kustomize "$folder"
((if hasOverlay)) }
((size))
((if siteOverlay)) export HOST_SITE=${HOST_SITE:?"set it to the site label of the BareMetalHosts for this cluster, such as store-12"}

((choice))
((if !choice)) namespace=${namespaces[0]}
((if roomInOne)) one=$namespace
((if roomInOne)) if ! "$kubectl" -n "$one" get "cluster.cluster.x-k8s.io/$CLUSTER_NAME" >/dev/null 2>&1 && ! ((room)); then
((if roomInOne))   echo "((noRoom))" >&2
((if roomInOne))   exit 1
((if roomInOne)) fi
echo "Cluster $CLUSTER_NAME in namespace $namespace (control plane machines: $control_planes, workers: $workers)"

((spreadOverZones))
((requireNetworkRange))
((beforeCluster))
((if sendsMetrics)) ./metrics.sh "$namespace" "$CLUSTER_NAME"

by_template() {
  local folder=$work
((if sizesWithOwnTemplate))   case $size in ((sizesWithOwnTemplate))) folder=clusters ;; esac
  if [[ $folder == "$work" ]]; then
    NAMESPACE=$namespace PROVIDER_VERSION=$provider_version clusters/upstream/render.sh "$folder" "$size"
  fi
  if [[ -e $folder/credentials.yaml ]]; then
    "$clusterctl" generate yaml --from "$folder/credentials.yaml" | "${apply[@]}" -n "$namespace"
  fi
  "$clusterctl" generate cluster "$CLUSTER_NAME" --from "$folder/template-$size.yaml" --target-namespace "$namespace" |
((if spreadOverZones))     sed '/^ *failureDomain: ""$/d' | # the API server rejects an empty zone
((if optionalFields))     overlay ((optionalFields)) |
((if siteOverlay))     overlay ((siteOverlay)) |
((if networkOverlay))     overlay ((networkOverlay)) |
    deliver
}
((if !flavor)) by_template
((if flavor)) if ((control_planes > 0)); then
((if flavor))   by_template
((if flavor)) else # managed control plane: use the provider's template for it
((if flavor))   "$clusterctl" generate cluster "$CLUSTER_NAME" --infrastructure "$provider:$provider_version" --flavor ((flavor)) \
((if flavor))     --kubernetes-version "$KUBERNETES_VERSION" --worker-machine-count "((poolMachines))" --target-namespace "$namespace" |
((if flavorOverlay))     overlay ((flavorOverlay)) |
((if flavorNetworkOverlay))     overlay ((flavorNetworkOverlay)) |
((if flavor))     deliver
((if flavor)) fi
if [[ -n ${OUT:-} ]]; then exit; fi
"$kubectl" -n "$namespace" wait "cluster.cluster.x-k8s.io/$CLUSTER_NAME" --for="condition=$available" --timeout="$timeout"
echo "To get the kubeconfig, run: $clusterctl -n $namespace get kubeconfig $CLUSTER_NAME"
