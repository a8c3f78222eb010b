#!/usr/bin/env bash
# Labels to select clusters by. They assign no shard: only the namespace does.
#
# Labels every Cluster of a namespace, or of all: ./label-clusters.sh REGION TIER OWNER [NAMESPACE]
set -euo pipefail

region=${1:?"the region"}
tier=${2:?"the tier, such as production"}
owner=${3:?"the owner, such as team-a"}
scope=(--all-namespaces)
if [[ -n ${4:-} ]]; then scope=(-n "$4"); fi

"${KUBECTL:-kubectl}" label clusters.cluster.x-k8s.io --all "${scope[@]}" --overwrite \
  "cluster-region=$region" "cluster-tier=$tier" "cluster-owner=$owner"
