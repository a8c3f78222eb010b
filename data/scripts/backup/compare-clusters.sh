#!/usr/bin/env bash
# Compares the machines that each cluster has by its objects with the nodes that it runs, and pauses the cluster where they
# differ or its API server does not answer. For after a restore, while hold-managers.sh keeps the managers from working.
#
set -euo pipefail
shopt -s inherit_errexit

kubectl=${KUBECTL:-kubectl}
namespaces=(fleet-clusters)

kubeconfig=$(mktemp)
trap 'rm -f "$kubeconfig"' EXIT

# The provider's ids of machines that have an object, those of machine pools too
known() {
  local select=cluster.x-k8s.io/cluster-name=$2
  "$kubectl" -n "$1" get machines.cluster.x-k8s.io -l "$select" \
    -o jsonpath='{range .items[*]}{.spec.providerID}{"\n"}{end}'
  "$kubectl" -n "$1" get machinepools.cluster.x-k8s.io -l "$select" \
    -o jsonpath='{range .items[*].spec.providerIDList[*]}{@}{"\n"}{end}'
}

# The same of the nodes that the cluster runs
running() {
  "$kubectl" --kubeconfig="$kubeconfig" --request-timeout=10s get nodes \
    -o jsonpath='{range .items[*]}{.spec.providerID}{"\n"}{end}'
}

# Ends the script where the management cluster does not answer, which says nothing about this one.
difference() {
  local objects nodes
  objects=$(known "$1" "$2" | sed '/^$/d' | sort -u)
  "$kubectl" -n "$1" get secret "$2-kubeconfig" --ignore-not-found -o jsonpath='{.data.value}' | base64 -d >"$kubeconfig"
  if [[ ! -s $kubeconfig ]]; then
    echo "  has no kubeconfig"
    return
  fi
  if ! nodes=$(running | sed '/^$/d' | sort -u); then
    echo "  its API server does not answer"
    return
  fi
  comm -13 <(echo "$objects") <(echo "$nodes") | sed '/^$/d; s/^/  runs without an object: /'
  comm -23 <(echo "$objects") <(echo "$nodes") | sed '/^$/d; s/^/  has an object but no node: /'
}

same=0
paused=0
for namespace in "${namespaces[@]}"; do
  clusters=$("$kubectl" -n "$namespace" get clusters.cluster.x-k8s.io \
    -o jsonpath='{range .items[*]}{.metadata.name}/{.spec.paused}{"\n"}{end}')
  for cluster in $clusters; do
    state=${cluster#*/}
    cluster=${cluster%/*}
    found=$(difference "$namespace" "$cluster")
    if [[ -z $found && $state == true ]]; then
      paused=$((paused + 1))
      echo "$namespace/$cluster is still paused, though its nodes are those of its objects."
      continue
    fi
    if [[ -z $found ]]; then
      same=$((same + 1))
      continue
    fi
    "$kubectl" -n "$namespace" patch clusters.cluster.x-k8s.io "$cluster" --type merge -p '{"spec":{"paused":true}}' >/dev/null
    paused=$((paused + 1))
    printf '%s/%s is paused:\n%s\n' "$namespace" "$cluster" "$found"
  done
done
echo "$same clusters are as their objects say, $paused are paused."
