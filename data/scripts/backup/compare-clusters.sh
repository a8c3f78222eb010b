#!/usr/bin/env bash
# Compares each cluster's Machine objects with its running nodes. Pauses the cluster if they differ or its API server
# does not respond. Run it after a restore, while hold-managers.sh keeps the controllers from reconciling.
#
set -euo pipefail
shopt -s inherit_errexit

kubectl=${KUBECTL:-kubectl}
namespaces=(fleet-clusters)

kubeconfig=$(mktemp)
trap 'rm -f "$kubeconfig"' EXIT

# Prints the provider IDs of the cluster's Machines and MachinePools.
known() {
  local select=cluster.x-k8s.io/cluster-name=$2
  "$kubectl" -n "$1" get machines.cluster.x-k8s.io -l "$select" \
    -o jsonpath='{range .items[*]}{.spec.providerID}{"\n"}{end}'
  "$kubectl" -n "$1" get machinepools.cluster.x-k8s.io -l "$select" \
    -o jsonpath='{range .items[*].spec.providerIDList[*]}{@}{"\n"}{end}'
}

# Prints the provider IDs of the cluster's running nodes.
running() {
  "$kubectl" --kubeconfig="$kubeconfig" --request-timeout=10s get nodes \
    -o jsonpath='{range .items[*]}{.spec.providerID}{"\n"}{end}'
}

# Prints the differences. Exits if the management cluster does not respond, because the result would be meaningless.
difference() {
  local objects nodes
  objects=$(known "$1" "$2" | sed '/^$/d' | sort -u)
  "$kubectl" -n "$1" get secret "$2-kubeconfig" --ignore-not-found -o jsonpath='{.data.value}' | base64 -d >"$kubeconfig"
  if [[ ! -s $kubeconfig ]]; then
    echo "  no kubeconfig found"
    return
  fi
  if ! nodes=$(running | sed '/^$/d' | sort -u); then
    echo "  API server does not respond"
    return
  fi
  comm -13 <(echo "$objects") <(echo "$nodes") | sed '/^$/d; s/^/  node without a Machine: /'
  comm -23 <(echo "$objects") <(echo "$nodes") | sed '/^$/d; s/^/  Machine without a node: /'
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
      echo "$namespace/$cluster is still paused, although its nodes match its Machines."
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
echo "Clusters that match their objects: $same. Paused: $paused."
