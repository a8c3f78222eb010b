#!/usr/bin/env bash
# Makes the management cluster by Nutanix' own installer, with the sizes of the plan, and adds the alerts of the plan to its
# Prometheus. Run it again after a change of the alerts: a cluster that is there is left as it is.
#
set -euo pipefail
cd "$(dirname "$0")"
is_lacking=
# shellcheck source=variables.sh
. ./variables.sh || is_lacking=yes

nkp=${NKP:-nkp}
kubectl=${KUBECTL:-kubectl}
apply=("$kubectl" apply --server-side --force-conflicts)
for tool in "$nkp" "$kubectl"; do
  if ! command -v "$tool" >/dev/null; then
    echo "Missing: the program $tool" >&2
    is_lacking=yes
  fi
done
if [[ -n $is_lacking ]]; then exit 1; fi

# The installer writes the kubeconfigs of administrators into this folder.
umask 077
grep -qsxF '*.conf*' .gitignore || printf '\n%s\n' '*.conf*' >>.gitignore
kubeconfig=$PWD/$MANAGEMENT_CLUSTER_NAME.conf
if [[ ! -s $kubeconfig ]]; then
  "$nkp" create cluster nutanix --cluster-name "$MANAGEMENT_CLUSTER_NAME" "${nutanix[@]}" "${management[@]}" \
    --control-plane-endpoint-ip "$MANAGEMENT_ENDPOINT_IP" \
    --kubernetes-service-load-balancer-ip-range "$MANAGEMENT_LOAD_BALANCER_RANGE" --self-managed
  if [[ ! -s $kubeconfig ]]; then
    "$nkp" get kubeconfig --cluster-name "$MANAGEMENT_CLUSTER_NAME" >"$kubeconfig.partial"
    mv "$kubeconfig.partial" "$kubeconfig"
  fi
fi
chmod 600 "$kubeconfig"
export KUBECONFIG=$kubeconfig
"${apply[@]}" -f management/objects.yaml
((snapshotTarget))
echo "The management cluster is set up: export KUBECONFIG=$kubeconfig. Next: ./cluster.sh NAME"
