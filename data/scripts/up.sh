#!/usr/bin/env bash
# Sets up the management cluster in the current kubectl context. Usage: ./up.sh((if severalSites:  NAME)). Run it again after a
# change or an interruption; it completes any missing steps.
#
# BARE=1 installs only what cluster creation requires: the providers with default settings, and the shared resources.
set -euo pipefail
cd "$(dirname "$0")"
is_lacking=
# shellcheck source=variables.sh
. ./variables.sh || is_lacking=yes

kubectl=${KUBECTL:-kubectl}
clusterctl=${CLUSTERCTL:-clusterctl}
helm=${HELM:-helm}
apply=("$kubectl" apply --server-side --force-conflicts)
bare=${BARE:-}

say() { printf '\n%s\n' "$*"; }
lacks() {
  echo "Missing: $*" >&2
  is_lacking=yes
}
is_release() { "$helm" status "$1" --namespace "$2" >/dev/null 2>&1; }
# is_foreign IMAGE RELEASE NAMESPACE: succeeds if the image is running but this script did not install it.
is_foreign() { grep -qE "/$1[:@]" <<<"$images" && ! is_release "$2" "$3"; }

# chart IMAGE RELEASE CHART REPOSITORY VERSION NAMESPACE [ARGUMENT...]: installs or upgrades a Helm chart.
# If VERSION is empty, an existing release is never upgraded.
chart() {
  if is_foreign "$1" "$2" "$6" || { [[ -z $5 ]] && is_release "$2" "$6"; }; then
    say "$1 is already installed. Skipping."
  else
    say "Installing the $3 chart"
    "$helm" upgrade --install "$2" "$3" --repo "$4" ${5:+--version "$5"} --namespace "$6" --create-namespace "${@:7}"
  fi
}

# Check all prerequisites before making changes.
site=((if !severalSites: ${sites[0]}))
((if severalSites)) for one in "${sites[@]}"; do
((if severalSites))   if [[ ${one##*/} == "${1:-}" ]]; then site=$one; fi
((if severalSites)) done
((if severalSites)) if [[ -z $site && -n ${1:-} ]]; then
((if severalSites))   echo "This directory does not set up $1. The name must be one of: ${sites[*]##*/}" >&2
((if severalSites))   exit 1
((if severalSites)) fi
((if severalSites)) if [[ -z $site$bare ]]; then lacks "the management cluster name, one of: ${sites[*]##*/}"; fi
for tool in "$kubectl" "$clusterctl" "$helm" envsubst((if tools:  ((tools)))); do
  command -v "$tool" >/dev/null || lacks "the $tool command"
done
((if findsImage)) find_image() {
((if findsImage))   ((findsImage))
((if findsImage)) }
((if findsImage)) if ! image=$(find_image 2>/dev/null); then
((if findsImage))   echo "Skipped the machine image check: the image source is unreachable or its CLI is not installed."
((if findsImage)) elif [[ -z $image ]]; then lacks "the machine image (see README.md)"; fi
if ! images=$("$kubectl" get deployments --all-namespaces -o jsonpath='{..image}'); then
  lacks "a reachable cluster as the current kubectl context"
  exit 1
fi
has_prometheus=
if is_foreign prometheus-operator stack monitoring; then has_prometheus=yes; fi
defaults=$("$kubectl" get storageclasses -o jsonpath='{.items[*].metadata.annotations.storageclass\.kubernetes\.io/is-default-class}')
if [[ -z $bare$has_prometheus && $defaults != *true* ]]; then lacks "a default StorageClass for the Prometheus volumes"; fi
((if !hasWorkers)) taints=$("$kubectl" get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.spec.taints[*].key}{"\n"}{end}')
((if !hasWorkers)) if [[ -n $taints ]] && ! grep -qv node-role.kubernetes.io/control-plane <<<"$taints"; then
((if !hasWorkers))   lacks "a node that accepts pods. Run: kubectl taint nodes --all node-role.kubernetes.io/control-plane-"
((if !hasWorkers)) fi
((if hostOperator)) "$kubectl" get customresourcedefinitions certificates.cert-manager.io >/dev/null 2>&1 || lacks "cert-manager (see README.md)"
((if hostOperator)) "$kubectl" -n ((hostOperator)) --for=condition=Available --timeout=2m >/dev/null 2>&1 ||
((if hostOperator))   lacks "a running Bare Metal Operator (see README.md)"
((if room)) read -r _ control_planes workers <<<"${sizes[0]}"
((if room)) has_room=${RESTORING:-$("$kubectl" get clusters.cluster.x-k8s.io --all-namespaces -o name 2>/dev/null || true)} # skip the check if a cluster exists
((if room)) for one in "${namespaces[@]}"; do if ((room)) 2>/dev/null; then has_room=yes; fi; done
((if room)) if [[ -z $has_room ]]; then lacks "hosts for the first cluster (set RESTORING=1 if you will restore them from a backup). ((noRoom))"; fi
((if hasLoadBalancers)) if [[ -z $bare$has_prometheus${METRICS_ENDPOINT:-} ]]; then # only an assigned address proves that load balancers work
((if hasLoadBalancers))   probe=("$kubectl" -n default)
((if hasLoadBalancers))   if [[ -z $("$kubectl" get services --all-namespaces -o jsonpath='{.items[*].status.loadBalancer.ingress[*]}') ]]; then
((if hasLoadBalancers))     say "Testing load balancer support with a temporary Service (up to 3 minutes)"
((if hasLoadBalancers))     "${probe[@]}" create service loadbalancer headroom-probe --tcp 10901 --dry-run=client -o yaml | "${apply[@]}" -n default -f -
((if hasLoadBalancers))     "${probe[@]}" wait service headroom-probe --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=3m >/dev/null 2>&1 ||
((if hasLoadBalancers))       lacks "a load balancer implementation for Services of type LoadBalancer, such as MetalLB"
((if hasLoadBalancers))   fi
((if hasLoadBalancers))   "${probe[@]}" delete service headroom-probe --ignore-not-found
((if hasLoadBalancers)) fi
((if authorityFolder)) if [[ -z $bare$has_prometheus && ! (-s secrets/authority.crt && -s secrets/authority.key) ]]; then
((if authorityFolder))   lacks "secrets/authority.crt and secrets/authority.key from the directory for ((authorityFolder))"
((if authorityFolder)) fi
((if hasOwnEtcd)) if [[ -n $site && -z $bare ]]; then
((if hasOwnEtcd))   members=$(grep -v '^#' "$site/etcd-metrics.yaml" | grep -oE '(\[[0-9a-f:]+\]|[[:alnum:].-]+):2381') || lacks "the etcd member addresses in $site/etcd-metrics.yaml"
((if hasOwnEtcd))   for member in $members; do
((if hasOwnEtcd))     if [[ $member == etcd-*.example.com:* ]]; then
((if hasOwnEtcd))       lacks "an etcd address to replace ${member%:*} in $site/etcd-metrics.yaml. Set it in values.sh and regenerate the files (see README.md)."
((if hasOwnEtcd))     elif [[ -z ${ETCD_UNREACHABLE:-} ]] && ! curl --silent --fail --max-time 10 --output /dev/null "http://$member/health"; then
((if hasOwnEtcd))       lacks "a healthy etcd member at $member (set ETCD_UNREACHABLE=1 if etcd is reachable only from the cluster)"
((if hasOwnEtcd))     fi
((if hasOwnEtcd))   done
((if hasOwnEtcd)) fi
((checks))
if [[ -n $is_lacking ]]; then exit 1; fi

((if namesAccounts)) accounts=(((accounts)))
((signIn))

((if hasCertManager)) if [[ -z $bare ]]; then ./platform.sh cert-manager; fi # otherwise, clusterctl installs one without requests

say "Installing Cluster API"
((if resourceController)) "${apply[@]}" -f "((resourceController))"
((if isSharded)) controllers/install-shards.sh # clusterctl does not support shards
installed=$("$kubectl" get providers.clusterctl.cluster.x-k8s.io --all-namespaces \
  -o jsonpath='{range .items[*]}{.type} {.providerName}{"\n"}{end}' 2>/dev/null || true)
((if hasMetadataOverride)) export OVERRIDESFOLDER=${OVERRIDESFOLDER:-$PWD/controllers/overrides} # provider metadata for clusterctl
missing=()
for one in ${providers[@]+"${providers[@]}"}; do # KIND FLAG NAME[:VERSION]; clusterctl fails if a provider is already installed
  read -r kind flag name <<<"$one"
  if ! grep -qx "$kind ${name%%:*}" <<<"$installed"; then missing+=("$flag" "$name"); fi
done
if ((${#missing[@]} > 0)); then "$clusterctl" init --wait-providers "${missing[@]}"; fi
"$kubectl" wait deployments --all-namespaces --selector cluster.x-k8s.io/provider --for condition=Available --timeout 10m
((afterInstall))
((if !isSharded)) if [[ -z $bare && -e controllers/patch-controllers.sh ]]; then controllers/patch-controllers.sh; fi
((if !isSharded)) if [[ -z $bare && -e controllers/settings-policy.yaml ]]; then
((if !isSharded))   if [[ $("$kubectl" get --raw /apis/admissionregistration.k8s.io/v1) == *mutatingadmissionpolicies* ]]; then
((if !isSharded))     "${apply[@]}" -f controllers/settings-policy.yaml
((if !isSharded))   else
((if !isSharded))     say "This cluster has no MutatingAdmissionPolicy API. Run this script again after each clusterctl upgrade."
((if !isSharded))   fi
((if !isSharded)) fi

say "Applying shared resources for workload clusters"
for namespace in "${namespaces[@]}"; do
  "$kubectl" create namespace "$namespace" --dry-run=client -o yaml | "${apply[@]}" -f -
  for file in clusters/shared.yaml clusters/addons.yaml; do
    if [[ -e $file ]]; then "$clusterctl" generate yaml --from "$file" | "${apply[@]}" -n "$namespace" -f -; fi
  done
done
if [[ -n $bare ]]; then exit; fi

((platform))
if [[ -n $has_prometheus ]]; then
  "${apply[@]}" -f management/objects.yaml # the namespace comes first
  "${apply[@]}" -f management --selector '!((ownPrometheus))'
  say "Prometheus is already installed. Configure it to select the rules and monitors in the monitoring namespace."
  echo "For cluster and machine alerts, configure kube-state-metrics with management/kube-state-metrics-config.yaml."
else
  chart prometheus-operator stack kube-prometheus-stack https://prometheus-community.github.io/helm-charts 88.5.3 monitoring \
    --values monitoring/stack-values.yaml
  if [[ -n $ALERTS_CHAT_URL && -n $ALERTS_ON_CALL_URL && -n $ALERTS_HEARTBEAT_URL ]]; then
    envsubst <alerting/routing.yaml | "${apply[@]}" -f -
  else
    say "Alert notifications are disabled. To enable them, set ALERTS_CHAT_URL, ALERTS_ON_CALL_URL and ALERTS_HEARTBEAT_URL."
  fi
((if hasMetricsScript))   ./metrics.sh "$site"
  for file in management/objects.yaml management "$site"/{prometheus,etcd-metrics,thanos-sidecar}.yaml; do
    if [[ -e $file ]]; then "${apply[@]}" -f "$file"; fi
  done
fi
((if hasPlatformCharts)) ./platform.sh
if [[ -e controllers/limit-memory.sh ]]; then controllers/limit-memory.sh; fi
if [[ -e priority/cluster-api.yaml ]]; then "${apply[@]}" -f priority/cluster-api.yaml; fi

((if hasOwnEtcd)) "$kubectl" -n kube-system create configmap etcd-snapshot --from-literal "member=https://${members%%:2381*}:2379" --dry-run=client -o yaml | "${apply[@]}" -f -
((snapshotTarget))

say "The management cluster is set up.((if hasClusterScript:  Next: ./cluster.sh NAME))"
