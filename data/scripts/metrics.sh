#!/usr/bin/env bash
# Sets up centralized metrics on the management cluster in the current kubectl context. The script is safe to rerun, and up.sh
# runs it for you with the cluster's directory: ./metrics.sh regions/REGION/NAME. To issue the client certificate for one
# cluster, cluster.sh runs ./metrics.sh NAMESPACE CLUSTER.
#
set -euo pipefail
cd "$(dirname "$0")"
# shellcheck source=variables.sh
. ./variables.sh

kubectl=${KUBECTL:-kubectl}
apply=("$kubectl" apply --server-side --force-conflicts)
monitoring=("$kubectl" -n monitoring)

# certify NAMESPACE CLUSTER: issues a client certificate, and creates a ClusterResourceSet that delivers it to that
# cluster only.
certify() {
  local name=metrics-of-$2 key
  "${apply[@]}" -f - <<END
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: $name, namespace: monitoring}
spec:
  secretName: $name
  commonName: "$2"
  usages:
    - client auth
  duration: 43800h
  issuerRef:
    kind: Issuer
    name: metrics-writers
END
  "${monitoring[@]}" wait certificate "$name" --for=condition=Ready --timeout=5m
  key=$("${monitoring[@]}" get secret "$name" -o jsonpath='{.data}')
  "${apply[@]}" -n "$1" -f - <<END
apiVersion: v1
kind: Secret
type: addons.cluster.x-k8s.io/resource-set
metadata: {name: $name}
stringData:
  secret.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata: {name: monitoring}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: metrics-client, namespace: monitoring}
    data: $key
---
apiVersion: addons.cluster.x-k8s.io/((api))
kind: ClusterResourceSet
metadata: {name: $name}
spec:
  strategy: Reconcile
  clusterSelector:
    matchLabels:
      ((clusterLabel)): "$2"
  resources:
    - kind: Secret
      name: $name
END
}
if (($# == 2)); then
  if "${monitoring[@]}" get issuer metrics-writers >/dev/null 2>&1; then certify "$@"; fi # a kind cluster does not store metrics
  exit
fi

site=${1:-${sites[0]}}
site=${site#./}
site=${site%/}
if [[ " ${sites[*]} " != *" $site "* || ($# == 0 && ${#sites[@]} -gt 1) ]]; then
  echo "Specify the management cluster's directory, one of: ${sites[*]}" >&2
  exit 1
fi
((if hasResidency)) secret=object-store/secret.yaml
((if hasResidency)) case $site in
((regionalSecrets))
((if hasResidency)) esac
entry=monitoring/remote-write.yaml
agent=clusters/metrics-agent.yaml
((if smallSites)) case $site in ((smallSites))) # these clusters write to Prometheus instead of Thanos Receive
((if smallSites))   entry=monitoring/remote-write-prometheus.yaml
((if smallSites))   agent=clusters/metrics-agent-prometheus.yaml
((if smallSites))   ;;
((if smallSites)) esac

# Reading and writing use separate certificate authorities, so that workload clusters can write metrics but cannot read
# them. All management clusters share both authorities. Keep a copy of the secrets directory, which Git ignores.
umask 077
mkdir -p secrets
echo '*' >secrets/.gitignore
# authority FILE SECRET
authority() {
  if [[ ! -e secrets/$1.crt ]]; then
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj "/CN=$2" \
      -keyout "secrets/$1.key" -out "secrets/$1.crt"
  fi
  "${monitoring[@]}" create secret tls "$2" --cert="secrets/$1.crt" --key="secrets/$1.key" \
    --dry-run=client -o yaml | "${apply[@]}" -f -
}
authority authority thanos-ca
authority writers metrics-writers-ca
((if hasGoogleKey)) for name in "${!OBJECT_STORE_SERVICE_ACCOUNT@}"; do # the key's JSON must fit on one line of the Secret
((if hasGoogleKey))   export "$name=${!name//[$'\r\n']/}"
((if hasGoogleKey)) done
((if !hasResidency)) if [[ -e object-store/secret.yaml ]]; then envsubst <object-store/secret.yaml | "${apply[@]}" -f -; fi
((if hasResidency)) envsubst <"$secret" | "${apply[@]}" -f -
if [[ ! -e $agent ]]; then exit; fi

((if hasHostGroups)) # check_host_groups: warns about each ingester whose node is not labeled with the ingester's host group.
((if hasHostGroups)) check_host_groups() {
((if hasHostGroups))   local pods group node
((if hasHostGroups))   pods=$("${monitoring[@]}" get pods --selector app.kubernetes.io/name=thanos-ingester \
((if hasHostGroups))     -o jsonpath='{range .items[*]}{.metadata.labels.headroom/zone} {.spec.nodeName}{"\n"}{end}')
((if hasHostGroups))   while read -r group node; do
((if hasHostGroups))     if [[ $group != group-* || -z $node ]]; then continue; fi
((if hasHostGroups))     if [[ $("$kubectl" get node "$node" -o jsonpath='{.metadata.labels.headroom/host-group}') != "$group" ]]; then
((if hasHostGroups))       echo "Warning: $node runs an ingester of $group, but is not in that host group. See README.md." >&2
((if hasHostGroups))     fi
((if hasHostGroups))   done <<<"$pods"
((if hasHostGroups)) }
((if hasReceive)) if [[ $entry == monitoring/remote-write.yaml ]]; then # the ingesters must be ready before they get traffic
((if hasReceive))   ./apply-thanos.sh "$site/thanos-receive.yaml"
((if hasReceive))   for name in $("${monitoring[@]}" get statefulsets --selector app.kubernetes.io/name=thanos-ingester -o name); do
((if hasReceive))     "${monitoring[@]}" rollout status "$name" --timeout=60m
((if hasReceive))   done
((if hasHostGroups))   check_host_groups
((if hasReceive)) fi

echo "Setting up the remote write endpoint and a client certificate per workload cluster"
"${apply[@]}" -f "$entry"
"${monitoring[@]}" wait certificate remote-write --for=condition=Ready --timeout=5m
if [[ -z ${METRICS_ENDPOINT:-} ]]; then
  if ! "${monitoring[@]}" wait service remote-write --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=5m; then
    echo "The remote-write Service has no external address. Install a load balancer such as MetalLB, or set METRICS_ENDPOINT." >&2
    exit 1
  fi
  METRICS_ENDPOINT=$("${monitoring[@]}" get service remote-write \
    -o jsonpath='{.status.loadBalancer.ingress[0].ip}{.status.loadBalancer.ingress[0].hostname}')
fi
export METRICS_ENDPOINT
for namespace in "${namespaces[@]}"; do
  "$kubectl" create namespace "$namespace" --dry-run=client -o yaml | "${apply[@]}" -f -
  for cluster in $("$kubectl" -n "$namespace" get clusters.cluster.x-k8s.io((if labelsClusters:  --selector metrics=central)) -o name); do
((if labelsClusters))     "$kubectl" -n "$namespace" label --overwrite "$cluster" "metrics-of=${cluster#*/}"
    "$kubectl" -n "$namespace" get clusterresourceset "metrics-of-${cluster#*/}" >/dev/null 2>&1 || certify "$namespace" "${cluster#*/}"
  done
  "${CLUSTERCTL:-clusterctl}" generate yaml --from "$agent" | "${apply[@]}" -n "$namespace" -f -
done

((if hasMixins)) echo "Installing the standard alerts for workload clusters"
((if hasMixins)) owner=((ruleOwner))
((if hasMixins)) targets=(monitoring)
((if hasMixinRuler)) if [[ $entry == monitoring/remote-write.yaml ]]; then # one copy per namespace keeps each query small
((if hasMixinRuler))   "${monitoring[@]}" delete prometheusrules --selector release=mixins --ignore-not-found
((if hasMixinRuler))   owner=headroom-mixins
((if hasMixinRuler))   targets=("${namespaces[@]}")
((if hasMixinRuler)) fi
((if hasMixins)) # The chart's name becomes the label that selects the rules. It has no value for their interval.
((if hasMixins)) rules=$("${HELM:-helm}" template mixins kube-prometheus-stack --version 88.5.3 --set "nameOverride=$owner" \
((if hasMixins))   --repo https://prometheus-community.github.io/helm-charts --values monitoring/mixin-values.yaml |
((if hasMixins))   awk '/^ +namespace:/ {next} {print} sub(/- name: .*/, "") {print $0 "  interval: ((ruleSeconds))s"}')
((if hasMixins)) for namespace in "${targets[@]}"; do "${apply[@]}" -n "$namespace" -f - <<<"$rules"; done
