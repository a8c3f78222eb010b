#!/usr/bin/env bash
# Keeps the managers of Cluster API from working on clusters: they run and serve their webhooks, but wait for a lease that
# this script holds. Waits until the API server answers. With release it lets them work.
#
set -euo pipefail

kubectl=${KUBECTL:-kubectl}
# The leases of the managers, as namespace/name
leases=(
  capi-system/controller-leader-election-capi
  capi-kubeadm-control-plane-system/kubeadm-control-plane-manager-leader-election-capi
  capi-kubeadm-bootstrap-system/kubeadm-bootstrap-manager-leader-election-capi
  capv-system/capv-controller-manager-runtime
  caaph-system/controller-leader-election-caaph
)

# All in one call: after a restart managers wait for the lease of the one before them, which is 15 seconds by default.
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
