#!/usr/bin/env bash
# Lets the management cluster of the current context keep metrics for the fleet: up.sh runs it, and it can run again.
#
set -euo pipefail
cd "$(dirname "$0")"
# shellcheck source=variables.sh
. ./variables.sh

kubectl=${KUBECTL:-kubectl}
apply=("$kubectl" apply --server-side --force-conflicts)
monitoring=("$kubectl" -n monitoring)

# Two authorities for all management clusters: who may write metrics, as every workload cluster does, may read none.
# Keep this folder: Git does not.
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
if [[ -e object-store/secret.yaml ]]; then envsubst <object-store/secret.yaml | "${apply[@]}" -f -; fi
if [[ ! -e clusters/metrics-agent.yaml ]]; then exit; fi

echo "A door for the metrics of workload clusters, and a key to it for each of them"
"${apply[@]}" -f monitoring/remote-write.yaml
"${monitoring[@]}" wait certificate remote-write metrics-client --for=condition=Ready --timeout=5m
key=$("${monitoring[@]}" get secret metrics-client-tls \
  -o jsonpath='{"data: {ca.crt: "}{.data.ca\.crt}{", tls.crt: "}{.data.tls\.crt}{", tls.key: "}{.data.tls\.key}{"}"}')
manifest="{apiVersion: v1, kind: Namespace, metadata: {name: monitoring}}
---
apiVersion: v1
kind: Secret
metadata: {name: metrics-client, namespace: monitoring}
$key"
if [[ -z ${METRICS_ENDPOINT:-} ]]; then
  if ! "${monitoring[@]}" wait service remote-write --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=5m; then
    echo "The Service remote-write gets no address. Install what gives out load balancers, or name one in METRICS_ENDPOINT." >&2
    exit 1
  fi
  METRICS_ENDPOINT=$("${monitoring[@]}" get service remote-write \
    -o jsonpath='{.status.loadBalancer.ingress[0].ip}{.status.loadBalancer.ingress[0].hostname}')
fi
export METRICS_ENDPOINT
for namespace in "${namespaces[@]}"; do
  "$kubectl" create namespace "$namespace" --dry-run=client -o yaml | "${apply[@]}" -f -
  "$kubectl" -n "$namespace" create secret generic metrics-client --type=addons.cluster.x-k8s.io/resource-set \
    --from-literal=secret.yaml="$manifest" --dry-run=client -o yaml | "${apply[@]}" -f -
  "${CLUSTERCTL:-clusterctl}" generate yaml --from clusters/metrics-agent.yaml | "${apply[@]}" -n "$namespace" -f -
done
