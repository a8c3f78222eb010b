#!/usr/bin/env bash
# Creates a workload cluster with NKP and waits until it is available. Usage: ./cluster.sh NAME [SIZE] [FLAG...],
# with any extra flags for `nkp create cluster nutanix`.
#
# Set CONTROL_PLANE_ENDPOINT_HOST to an unused IP address.
# Set LOAD_BALANCER_RANGE to an unused IP range, such as 10.0.0.20-10.0.0.29.
set +x # a trace would log the passwords
set -euo pipefail
cd "$(dirname "$0")"
cluster=${1:?"missing cluster name. Usage: ./cluster.sh NAME [SIZE]"}
# shellcheck source=variables.sh
. ./variables.sh

flags=("${@:2}")
if [[ ${2:-} == -* ]]; then set -- "$1"; else flags=("${@:3}"); fi

((size))
if [[ -s $MANAGEMENT_CLUSTER_NAME.conf ]]; then export KUBECONFIG=$PWD/$MANAGEMENT_CLUSTER_NAME.conf; fi
kubectl=${KUBECTL:-kubectl}

# An existing cluster stays in its workspace, even if the plan has other workspaces now.
namespace=$WORKSPACE_NAMESPACE
if [[ -z $namespace ]]; then
  namespace=$("$kubectl" get clusters.cluster.x-k8s.io --all-namespaces --field-selector "metadata.name=$cluster" \
    -o jsonpath='{.items[*].metadata.namespace}')
fi
if [[ $namespace == *" "* ]]; then
  echo "Several workspaces have a cluster named $cluster. Set WORKSPACE_NAMESPACE to one of: $namespace" >&2
  exit 1
fi

# Each cluster's autoscaler caches every Machine in its workspace, so a new cluster goes to the emptiest one.
if [[ -z $namespace ]]; then
  fewest=
  for one in "${workspaces[@]}"; do
    objects=$("$kubectl" -n "$one" get machines.cluster.x-k8s.io,clusters.cluster.x-k8s.io -o name)
    count=$(grep -c . <<<"$objects" || true)
    if [[ -z $fewest ]] || ((count < fewest)); then
      fewest=$count
      namespace=$one
    fi
  done
fi
echo "Cluster $cluster in the workspace namespace $namespace"

found=$("$kubectl" -n "$namespace" get "cluster.cluster.x-k8s.io/$cluster" --ignore-not-found -o name)
[[ -n $found ]] || "${NKP:-nkp}" create cluster nutanix --cluster-name "$cluster" --namespace "$namespace" "${nutanix[@]}" \
  --control-plane-replicas "$((control_planes > 0 ? control_planes : 1))" --worker-replicas "$workers" \
  --control-plane-endpoint-ip "${CONTROL_PLANE_ENDPOINT_HOST:?"set it to an unused IP address, such as 10.0.0.10"}" \
  --kubernetes-service-load-balancer-ip-range "${LOAD_BALANCER_RANGE:?"set it to an unused IP range, such as 10.0.0.20-10.0.0.29"}" \
  --timeout "$timeout" ${flags[@]+"${flags[@]}"}
"$kubectl" -n "$namespace" wait "cluster.cluster.x-k8s.io/$cluster" --for="condition=$available" \
  --timeout="$timeout"
((if sendsMetrics)) ./metrics.sh "$namespace" "$cluster"
