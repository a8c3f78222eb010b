#!/usr/bin/env bash
# ((if buildsNodes: Creates the management cluster with the NKP installer, with one node pool per BOM line.))
# ((if !buildsNodes: Sets up the NKP management cluster that you have created.))((if license:  Also adds the plan's alerts to NKP's Prometheus.))
# ((if tuneControllers: It applies the planned controller flags.)) ((if needsName: Pass the management cluster's name in the plan first.))
# ((if buildsNodes: Any other arguments are extra flags for `nkp create cluster nutanix`.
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
((if hasSite)) site=((if !needsName: ${sites[0]}))
((if needsName)) for one in "${sites[@]}"; do
((if needsName))   if [[ ${one##*/} == "${1:-}" ]]; then site=$one; fi
((if needsName)) done
((if needsName)) if [[ -n $site ]]; then shift; else lacks "the management cluster name, one of: ${sites[*]##*/}"; fi
((sitePools))
((thanosPools))
for tool in "$nkp" "$kubectl"((if needsHelm:  "${HELM:-helm}"))((if hasMetricsScript:  "${CLUSTERCTL:-clusterctl}" envsubst openssl)); do
  command -v "$tool" >/dev/null || lacks "the $tool command"
done
((if podLimit)) if [[ $("$nkp" version 2>/dev/null) =~ nkp:\ v2\.([0-9]+) && ${BASH_REMATCH[1]} -lt 18 ]]; then
((if podLimit))   lacks "NKP 2.18 or later, which the plan's pod limit requires. Upgrade, or use --set rule/node-pods=110"
((if podLimit)) fi
((if authorityFolder)) if [[ ! (-s secrets/authority.crt && -s secrets/authority.key) ]]; then
((if authorityFolder))   lacks "secrets/authority.crt and secrets/authority.key from the directory for ((authorityFolder))"
((if authorityFolder)) fi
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

((if tuneControllers)) ((tuneControllers))

((if license)) ((license))
((if hasOverrides)) ./nkp-overrides.sh

# The installer creates the first workspace.
for workspace in "${workspaces[@]:1}"; do
  found=$("$kubectl" get "namespace/$workspace" --ignore-not-found -o name)
  [[ -n $found ]] || "$nkp" create workspace "$workspace" --namespace "$workspace"
done

((if installsStack)) # NKP Starter has no Prometheus Operator.
((if installsStack)) "${HELM:-helm}" upgrade --install stack kube-prometheus-stack --version 88.5.3 --namespace monitoring --create-namespace \
((if installsStack))   --repo https://prometheus-community.github.io/helm-charts --values monitoring/stack-values.yaml
((if installsStack)) if [[ -n $ALERTS_CHAT_URL && -n $ALERTS_ON_CALL_URL && -n $ALERTS_HEARTBEAT_URL ]]; then
((if installsStack))   envsubst <alerting/routing.yaml | "${apply[@]}" -f -
((if installsStack)) fi
"${apply[@]}" -f management/objects.yaml # the namespace comes first
"${apply[@]}" -f management
((if hasMetricsScript)) ./metrics.sh "$site"
((if hasMetricsScript)) "${apply[@]}" -f "$site/prometheus.yaml"
((thanosHosts))
((if hasPlatformCharts)) ./platform.sh
((snapshotTarget))
echo "The management cluster is set up. To use it, run: export KUBECONFIG=$kubeconfig((if hasClusterScript: . Next: ./cluster.sh NAME))"
