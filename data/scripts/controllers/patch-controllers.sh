#!/usr/bin/env bash
# Applies the planned flags, resource requests and pod placement to the controllers. It patches the cluster in the
# current context. An upgrade of Cluster API or NKP can revert these changes, so run the script again after each
# upgrade.
#
set -euo pipefail

kubectl=${KUBECTL:-kubectl}
# Outside kube-system, GKE admits pods with this priority class only if a ResourceQuota allows it.
quota='{
  "apiVersion": "v1",
  "kind": "ResourceQuota",
  "metadata": {"name": "critical-pods"},
  "spec": {
    "hard": {"pods": "1000"},
    "scopeSelector": {
      "matchExpressions": [{"scopeName": "PriorityClass", "operator": "In", "values": ["system-cluster-critical"]}]
    }
  }
}'

# patch_manager NAMESPACE DEPLOYMENT CONTAINER RESOURCES REPLICAS POD_ANTI_AFFINITY NODE_AFFINITY
#   [FLAG=VALUE...] -- [FLAG=DEFAULT...]
patch_manager() {
  local namespace=$1 deployment=$2 container=$3 resources=$4 replicas=$5
  local spread=${6//[[:space:]]/} nodes=${7//[[:space:]]/}
  shift 7
  local names line at arguments argument position operations path is_default=
  names=$("$kubectl" -n "$namespace" get deployment "$deployment" \
    -o jsonpath='{range .spec.template.spec.containers[*]}{.name}{"\n"}{end}')
  line=$(grep -nx -m1 -e "$container" <<<"$names" | cut -d: -f1)
  at=$((line - 1))
  arguments=$("$kubectl" -n "$namespace" get deployment "$deployment" \
    -o jsonpath="{range .spec.template.spec.containers[$at].args[*]}{@}{\"\\n\"}{end}")
  path=/spec/template/spec/containers/$at
  operations="{\"op\":\"test\",\"path\":\"$path/name\",\"value\":\"$container\"}"
  operations+=",{\"op\":\"add\",\"path\":\"$path/resources\",\"value\":$resources}"
  operations+=",{\"op\":\"add\",\"path\":\"/spec/replicas\",\"value\":$replicas}"
  if [[ -z $("$kubectl" -n "$namespace" get deployment "$deployment" -o jsonpath='{.spec.template.spec.affinity}') ]]; then
    operations+=',{"op":"add","path":"/spec/template/spec/affinity","value":{}}'
  fi
  operations+=",{\"op\":\"add\",\"path\":\"/spec/template/spec/affinity/podAntiAffinity\",\"value\":$spread}"
  if [[ -n $nodes ]]; then
    operations+=",{\"op\":\"add\",\"path\":\"/spec/template/spec/affinity/nodeAffinity\",\"value\":$nodes}"
  fi
  operations+=',{"op":"add","path":"/spec/template/spec/priorityClassName","value":"system-cluster-critical"}'
  for argument in "$@"; do
    if [[ $argument == -- ]]; then
      is_default=yes
      continue
    fi
    position=$(grep -n -m1 -e "^${argument%%=*}=" <<<"$arguments" | cut -d: -f1 || true)
    if [[ -n $position ]]; then
      operations+=",{\"op\":\"replace\",\"path\":\"$path/args/$((position - 1))\",\"value\":\"$argument\"}"
    elif [[ -z $is_default ]]; then
      operations+=",{\"op\":\"add\",\"path\":\"$path/args/-\",\"value\":\"$argument\"}"
    fi
  done
  "$kubectl" -n "$namespace" apply --server-side -f - <<<"$quota"
  "$kubectl" -n "$namespace" patch deployment "$deployment" --type=json -p "[$operations]"
  "$kubectl" -n "$namespace" rollout status deployment "$deployment" --timeout=5m
}

((calls))
