#!/usr/bin/env bash
# Adds region, tier and owner labels to clusters. Labels do not assign a cluster to a shard; only its namespace does.
#
# Usage: ./label-clusters.sh REGION TIER OWNER [NAMESPACE]
# Without NAMESPACE, the script labels the clusters in all namespaces.
set -euo pipefail

region=${1:?"missing region, such as region-1"}
tier=${2:?"missing tier, such as production"}
owner=${3:?"missing owner, such as team-a"}
scope=(--all-namespaces)
if [[ -n ${4:-} ]]; then scope=(-n "$4"); fi

"${KUBECTL:-kubectl}" label clusters.cluster.x-k8s.io --all "${scope[@]}" --overwrite \
  "cluster-region=$region" "cluster-tier=$tier" "cluster-owner=$owner"
