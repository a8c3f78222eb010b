#!/usr/bin/env bash
# ((if buildsNodes: Creates the management cluster with the NKP installer, with one node pool per BOM line.))
# ((if !buildsNodes: Sets up the NKP management cluster that you have created.))((if license:  Also adds the plan's alerts to NKP's Prometheus.))
# It applies no controller flags. ((if buildsNodes: Usage: ./up.sh [FLAG...], with any extra flags for `nkp create cluster nutanix`.
# Run the script again to apply new files and add missing pools; it does not resize existing pools.
# If the installer fails, follow its instructions to finish the installation, then run this script again.))
#
set +x # a trace would log the passwords
set -euo pipefail
cd "$(dirname "$0")"
is_lacking=
# shellcheck source=variables.sh
. ./variables.sh || is_lacking=yes

nkp=${NKP:-nkp}
kubectl=${KUBECTL:-kubectl}
apply=("$kubectl" apply --server-side --force-conflicts)
kubeconfig=$PWD/$MANAGEMENT_CLUSTER_NAME.conf
lacks() {
  echo "Missing: $*" >&2
  is_lacking=yes
}
for tool in "$nkp" "$kubectl"((if hasPlatformCharts:  "${HELM:-helm}")); do
  command -v "$tool" >/dev/null || lacks "the $tool command"
done
((if podLimit)) if [[ $("$nkp" version 2>/dev/null) =~ nkp:\ v2\.([0-9]+) && ${BASH_REMATCH[1]} -lt 18 ]]; then
((if podLimit))   lacks "NKP 2.18 or later, which the plan's pod limit requires. Upgrade, or plan with 110 pods per node"
((if podLimit)) fi
((if buildsNodes)) ((checkNutanix))
((if !buildsNodes)) [[ -s $kubeconfig ]] || lacks "the management cluster's kubeconfig in $kubeconfig (see README.md)"
if [[ -n $is_lacking ]]; then exit 1; fi

# The installer writes admin kubeconfigs to this directory.
umask 077
grep -qsxF '*.conf*' .gitignore || printf '\n%s\n' '*.conf*' >>.gitignore
((if buildsNodes)) ((createCluster))
chmod 600 "$kubeconfig"
export KUBECONFIG=$kubeconfig

((if buildsNodes)) ((addPools))

((if podLimit)) ((podLimit))

((if license)) ((license))

# The installer creates the first workspace.
for workspace in "${workspaces[@]:1}"; do
  found=$("$kubectl" get "namespace/$workspace" --ignore-not-found -o name)
  [[ -n $found ]] || "$nkp" create workspace "$workspace" --namespace "$workspace"
done

"${apply[@]}" -f management/objects.yaml # the namespace comes first
"${apply[@]}" -f management
((if hasPlatformCharts)) ./platform.sh
((snapshotTarget))
echo "The management cluster is set up. To use it, run: export KUBECONFIG=$kubeconfig((if hasClusterScript: . Next: ./cluster.sh NAME))"
