#!/usr/bin/env bash
# Creates the clusters of the plan in batches. Stops when a batch does not get ready; look at the checks of the rollout in
# each pause. Run again, it goes on with the first cluster that is not ready.
#
# Creates clusters in batches from a template: ./create-clusters.sh TEMPLATE v1.34.0
# What the template asks for (clusterctl generate yaml --from FILE --list-variables) has to be in the environment.
# An address that each cluster has for itself comes from address_of below.
set -euo pipefail

template=${1:?"the template of a cluster"}
version=${2:?"the Kubernetes version of the clusters"}
prefix=${PREFIX:-scale-test}
timeout=${TIMEOUT:-75m}
condition=Available
namespaces=("fleet-clusters")
templates=("$template")
# A template that build.sh wrote can be older than the plan.
build=$(dirname "$template")/build.sh
if [[ -x $build ]]; then "$build"; fi
for file in "$(dirname "$template")/credentials.yaml" "$(dirname "$0")/../clusters/credentials.yaml"; do
  if [[ -e $file ]]; then
    templates=("$file" "$template")
    break
  fi
done
# Clusters at the end of the phase, clusters in a batch, seconds of pause
phases=(
  "60 10 300"
)

kubectl=${KUBECTL:-kubectl}
clusterctl=${CLUSTERCTL:-clusterctl}

# address_of NUMBER: the address of a cluster's API server, from the line of that number in the file ADDRESSES,
# and behind it the range of its machines where the template asks for one
address_of() {
  if [[ -n ${ADDRESSES:-} ]]; then sed -n "$1p" "$ADDRESSES"; fi
}

namespace_of() {
  echo "${namespaces[$((($1 - 1) % ${#namespaces[@]}))]}"
}

# is_ready NUMBER: whether the cluster is there and whole; stops where nobody answers
is_ready() {
  local status
  if ! status=$("$kubectl" -n "$(namespace_of "$1")" get "cluster.cluster.x-k8s.io/$prefix-$1" --ignore-not-found \
    -o jsonpath="{.status.conditions[?(@.type=='$condition')].status}"); then
    exit 1
  fi
  [[ $status == True ]]
}

create() {
  local name=$prefix-$1 namespace file host range
  namespace=$(namespace_of "$1")
  read -r host range <<<"$(address_of "$1")"
  for file in "${templates[@]}"; do
    CLUSTER_NAME=$name KUBERNETES_VERSION=$version CONTROL_PLANE_ENDPOINT_HOST=$host NODE_IP_RANGE=$range \
      "$clusterctl" generate yaml --from "$file" | "$kubectl" -n "$namespace" apply -f -
  done
}

wait_for() {
  "$kubectl" -n "$(namespace_of "$1")" wait "cluster.cluster.x-k8s.io/$prefix-$1" \
    --for="condition=$condition" --timeout="$timeout"
}

trap 'if (($? > 0)); then echo "Stopped. Run this again: it goes on with the first cluster that is not ready." >&2; fi' EXIT

next=1
for phase in "${phases[@]}"; do
  read -r end size pause <<<"$phase"
  while ((next <= end)); do
    last=$((next + size - 1 < end ? next + size - 1 : end))
    missing=()
    for ((number = next; number <= last; number++)); do
      if ! is_ready "$number"; then missing+=("$number"); fi
    done
    if ((${#missing[@]} > 0)); then
      echo "clusters ${missing[0]} to $last of $end"
      for number in "${missing[@]}"; do create "$number"; done # what is half made is completed
      for number in "${missing[@]}"; do wait_for "$number"; done
      echo "ready; a pause of $pause s to look at the checks"
      sleep "$pause"
    fi
    next=$((last + 1))
  done
done
