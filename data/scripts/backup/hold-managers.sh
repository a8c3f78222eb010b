#!/usr/bin/env bash
# Keeps the Cluster API controllers from reconciling by holding their leader election leases. The controllers keep
# running and serve their webhooks. You can start the script before the API server is up. To resume the controllers, run
# it with the argument "release".
#
set -euo pipefail

kubectl=${KUBECTL:-kubectl}
# Controller leases, as namespace/name
leases=(
  capi-system/controller-leader-election-capi
  capi-kubeadm-control-plane-system/kubeadm-control-plane-manager-leader-election-capi
  capi-kubeadm-bootstrap-system/kubeadm-bootstrap-manager-leader-election-capi
  capv-system/capv-controller-manager-runtime
  caaph-system/controller-leader-election-caaph
)

# Take all leases in one call. After a restart, a controller waits only until the old lease expires (15 seconds by
# default).
manifests() {
  for lease in "${leases[@]}"; do
    cat <<LEASE
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {namespace: ${lease%/*}, name: ${lease#*/}}
spec: {holderIdentity: hold-managers.sh, leaseDurationSeconds: 31536000}
LEASE
  done
}

if [[ ${1:-} == release ]]; then
  manifests | "$kubectl" delete --ignore-not-found -f -
else
  until "$kubectl" get --raw /readyz >/dev/null 2>&1; do sleep 1; done
  manifests | "$kubectl" apply --server-side --force-conflicts -f -
fi
