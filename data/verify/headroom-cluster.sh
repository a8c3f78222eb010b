#!/bin/sh
# Takes a snapshot of a Cluster API management cluster for Headroom. Taking a snapshot is read-only, requires only
# kubectl and lasts about 30 seconds. The snapshot contains counts, sizes, versions and numeric flags, but no names,
# addresses or secrets. The script sends one request at a time and paginates lists.
# shellcheck disable=SC2016 # The $ variables in single quotes belong to kubectl templates.
usage() {
  cat <<'END'
sh headroom-cluster.sh [--context NAME] [--out FILE]   Write a snapshot to headroom-cluster.txt
sh headroom-cluster.sh --print role [--user NAME]      Print the required RBAC manifests, for kubectl apply -f -
sh headroom-cluster.sh --print cronjob [--image NAME]  Print a weekly snapshot CronJob, for kubectl apply -f -
sh headroom-cluster.sh --fetch [--out FILE]            Download the CronJob's snapshots to headroom-weeks.txt

Required permissions:
  get   /metrics and the kube-system namespace
  list  nodes, deployments, kubeadmcontrolplanes, clusters, machines, machinedeployments, machinepools,
        pods in kube-system, and nodes and pods in metrics.k8s.io

The script reports any data that it cannot read and omits it from the snapshot.
END
}

fail() {
  echo "$1" >&2
  exit "${2:-1}"
}

task="read" context="" out="" user="" image=docker.io/alpine/kubectl:1.35.4
while [ $# -gt 0 ]; do
  case $1 in
    --*=*)
      flag=${1%%=*} value=${1#*=}
      shift
      set -- "$flag" "$value" "$@"
      continue
      ;;
    --context | --out | --print | --user | --image) [ -n "${2:-}" ] || fail "$1 requires a value; see --help" 2 ;;
  esac
  case $1 in
    --context) context=$2 && shift ;;
    --out) out=$2 && shift ;;
    --user) user=$2 && shift ;;
    --image) image=$2 && shift ;;
    --print)
      case $2 in role | cronjob) task=$2 && shift ;; *) fail "--print must be role or cronjob, got \"$2\"" 2 ;; esac
      ;;
    --fetch | --keep) task=${1#--} ;;
    --help | -h) usage && exit ;;
    -*) fail "unknown flag $1; see --help" 2 ;;
    *) context=$1 ;;
  esac
  shift
done

# Prints a role binding for the headroom service account and, if --user is set, for that user.
binding() {
  cat <<END
---
apiVersion: rbac.authorization.k8s.io/v1
kind: $1Binding
metadata: {name: headroom-reader${2:+, namespace: $2}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: $1, name: headroom-reader}
subjects:
  - {kind: ServiceAccount, name: headroom, namespace: headroom}
END
  [ -z "$user" ] || echo "  - {kind: User, apiGroup: rbac.authorization.k8s.io, name: \"$user\"}"
}

role() {
  cat <<'END'
apiVersion: v1
kind: Namespace
metadata:
  name: headroom
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: headroom, namespace: headroom}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: headroom-reader}
rules:
  - {verbs: [get], nonResourceURLs: [/metrics]}
  - {verbs: [get], apiGroups: [""], resources: [namespaces], resourceNames: [kube-system]}
  - {verbs: [list], apiGroups: [""], resources: [nodes]}
  - {verbs: [list], apiGroups: [apps], resources: [deployments]}
  - {verbs: [list], apiGroups: [metrics.k8s.io], resources: [nodes, pods]}
  - {verbs: [list], apiGroups: [cluster.x-k8s.io], resources: [clusters, machines, machinedeployments, machinepools]}
  - {verbs: [list], apiGroups: [controlplane.cluster.x-k8s.io], resources: [kubeadmcontrolplanes]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: headroom-reader, namespace: kube-system}
rules:
  - {verbs: [list], apiGroups: [""], resources: [pods]}
END
  binding ClusterRole
  binding Role kube-system
}

# Prints the CronJob, which can modify only the headroom-weeks ConfigMap. The manifest omits that ConfigMap's data, so
# reapplying it preserves the stored snapshots.
cronjob() {
  role
  cat <<END
---
apiVersion: v1
kind: ConfigMap
metadata: {name: headroom-weeks, namespace: headroom}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: headroom-reader, namespace: headroom}
rules:
  - {verbs: [get, patch], apiGroups: [""], resources: [configmaps], resourceNames: [headroom-weeks]}
$(binding Role headroom)
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: headroom, namespace: headroom}
spec:
  schedule: "17 3 * * 1"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 1800
      template:
        spec:
          serviceAccountName: headroom
          restartPolicy: Never
          securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: read
              image: "$image"
              command: [sh, /script/headroom-cluster.sh, --keep, --out, /tmp/headroom-cluster.txt]
              env: [{name: HOME, value: /tmp}]
              resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 1Gi}}
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              volumeMounts: [{name: script, mountPath: /script}, {name: tmp, mountPath: /tmp}]
          volumes: [{name: script, configMap: {name: headroom-script}}, {name: tmp, emptyDir: {}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: headroom-script, namespace: headroom}
data:
  headroom-cluster.sh: |
END
  sed 's/^./    &/' "$0"
}

case $task in
  role) role && exit ;;
  cronjob)
    grep -q '^cronjob()' "$0" 2>/dev/null || fail "The CronJob embeds this script, so save the script to a file and run it from there."
    cronjob && exit
    ;;
esac
context=${context:-$(kubectl config current-context 2>/dev/null)}

# Pins the context, so that switching contexts in another terminal does not affect this run.
kubectl() {
  command kubectl ${context:+--context "$context"} "$@"
}

list() {
  kubectl get "$@" --chunk-size 200
}

# Prints a checksum of the random kube-system UID, which distinguishes snapshots of different clusters.
fingerprint() {
  uid=$(kubectl get namespace kube-system --output 'jsonpath={.metadata.uid}') &&
    printf %s "$uid" | cksum | awk '{print "fingerprint", $1}'
}

version() {
  kubectl get --raw /version | sed -n 's/.*"gitVersion": *"\(v[0-9.]*\).*/kubernetes \1/p'
}

# Detects well-known platforms by their API groups.
platforms() {
  kubectl get --raw /apis | tr ',' '\n' | awk -F'"' '/"name":/ && $4 ~ \
    /^(argoproj[.]io|kustomize[.]toolkit[.]fluxcd[.]io|management[.]cattle[.]io|cluster[.]open-cluster-management[.]io|kommander[.]mesosphere[.]io|cluster[.]spectrocloud[.]com)$/ {
      print "group", $4
    }
    END {if (!NR) exit 1; print "group read"}' | sort -u
}

nodes() {
  list nodes --output go-template='{{range .items}}{{$role := "worker"}}{{range $label, $_ := .metadata.labels}}{{if eq $label "node-role.kubernetes.io/control-plane"}}{{$role = "control-plane"}}{{end}}{{end}}{{$role}} {{.status.capacity.cpu}} {{.status.capacity.memory}} {{index .status.capacity "ephemeral-storage"}}{{"\n"}}{{end}}' |
    sort | uniq -c | awk '{print "nodes", $1, $2, $3, $4, $5}'
}

# Prints node and controller resource usage from metrics-server.
use() {
  list nodes.metrics.k8s.io --output go-template='{{range .items}}node-use {{.usage.cpu}} {{.usage.memory}}{{"\n"}}{{end}}'
  list pods.metrics.k8s.io --all-namespaces --selector cluster.x-k8s.io/provider --output go-template='{{range .items}}{{$provider := index .metadata.labels "cluster.x-k8s.io/provider"}}{{range .containers}}manager-use {{$provider}} {{.usage.cpu}} {{.usage.memory}}{{"\n"}}{{end}}{{end}}'
}

# Prints the version, replica count and flags of each Cluster API controller.
managers() {
  list deployments --all-namespaces --selector cluster.x-k8s.io/provider --output go-template='{{range .items}}{{$provider := index .metadata.labels "cluster.x-k8s.io/provider"}}{{$copies := .spec.replicas}}{{range .spec.template.spec.containers}}{{if .args}}{{$provider}} {{$copies}} {{.image}}{{range .args}} {{.}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}' |
    awk '{
      version = match($3, /:v?[0-9]+[.][0-9.]*[0-9]/) ? substr($3, RSTART + 1, RLENGTH - 1) : "unknown"
      line = "manager " $1 " " version " " $2
      for (i = 4; i <= NF; i++) if ($i ~ /^--[a-z0-9-]+=([0-9]+([.][0-9]+)?(ms|s|m|h)?|true|false)$/ || $i ~ /^--[a-z-]*leader-elect(ion)?$/) line = line " " $i
      print line
    }'
}

# Prints the numeric flags of each etcd pod. A managed control plane has no visible etcd pods.
etcd() {
  list pods --namespace kube-system --selector component=etcd --output go-template='{{range .items}}{{range .spec.containers}}etcd{{range .command}} {{.}}{{end}}{{range .args}} {{.}}{{end}}{{"\n"}}{{end}}{{end}}' |
    awk '{line = "etcd"; for (i = 2; i <= NF; i++) if ($i ~ /^--[a-z-]+=[0-9]+$/) line = line " " $i; print line}'
}

control_planes() {
  list kubeadmcontrolplanes.controlplane.cluster.x-k8s.io --all-namespaces --output go-template='{{range .items}}{{.spec.replicas}}{{"\n"}}{{end}}' |
    sort | uniq -c | awk '{print "control-planes", $1, $2}'
}

# Prints MachinePool sizes, because pool workers might not have Machine objects. The size comes from the status, because
# an autoscaler might manage the spec.
pools() {
  list machinepools.cluster.x-k8s.io --all-namespaces --output go-template='{{range .items}}{{with .status}}{{or .replicas 0}}{{else}}0{{end}}{{"\n"}}{{end}}' |
    sort | uniq -c | awk '{print "pools", $1, $2}'
}

# Counts Cluster API objects that the metrics omit, by requesting one object and reading remainingItemCount.
count() {
  kubectl api-resources --categories=cluster-api --no-headers | awk '{print $(NF - 2), $1}' | while read -r version type; do
    case $counted in *"objects $type.${version%/*} "*) continue ;; esac
    kubectl get --raw "/apis/$version/$type?limit=1" | tr -d '\n' | awk -v type="$type.${version%/*}" '{
      more = match($0, /"remainingItemCount": *[0-9]+/) ? substr($0, RSTART, RLENGTH) : "0"
      sub(/.*[^0-9]/, "", more)
      print "objects", type, more + ($0 !~ /"items": *\[\]/)
    }'
  done
}

# Samples the metrics of one API server. Prints totals and counts, and omits the names of unrecognized custom resources.
metrics() {
  kubectl get --raw /metrics | awk -v now="$(date +%s)" '
    function label(name) {
      return match($0, "[{,]" name "=\"[^\"]*\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : ""
    }
    function known(type) {
      return type !~ /[.].*[.]/ || type ~ /(k8s|argoproj|fluxcd|cattle|open-cluster-management)[.]io$/ ? type : "other"
    }
    function typed(group) {
      group = label("group")
      return known(label("resource") (group == "" ? "" : "." group))
    }
    function tell(type, count) {
      if (count + 0 < 0) print "unread", type # The API server reports -1 if the count is unknown.
      else if (count + 0 > 0 || type ~ /^[a-z]+[.]cluster[.]x-k8s[.]io$/) print "objects", type, count
    }
    /^apiserver_resource_objects[{]/ {newer = 1; tell(typed(), $NF)}
    /^apiserver_storage_objects[{]/ {older[label("resource")] = $NF}
    /^(apiserver_storage_size_bytes|apiserver_storage_db_total_size_in_bytes|etcd_db_total_size_in_bytes)[{ ]/ {if ($NF > size) size = $NF}
    /^process_resident_memory_bytes / {memory = $NF}
    /^process_cpu_seconds_total / {cpu = $NF}
    /^process_start_time_seconds / {start = $NF}
    /^apiserver_request_total[{]/ {calls += $NF}
    /^apiserver_flowcontrol_rejected_requests_total[{]/ {rejected += $NF}
    END {
      if (start == "") exit 1
      if (!newer) for (type in older) tell(known(type), older[type])
      if (size) print "database", size
      printf "api-server %s %s %s %s %.0f %.0f\n", start, now, memory, cpu, calls, rejected
    }'
}

# Runs a collector function and prints its output, or an "unread" line if there is no output.
part() {
  text=$("$1" 2>/dev/null)
  if [ -n "$text" ]; then printf '%s\n' "$text"; else echo "unread $1"; fi
}

# Prints a readable name for the subject of an "unread" line, which is a collector function or a resource type.
describe() {
  case $1 in
    fingerprint) echo "cluster fingerprint" ;;
    version) echo "Kubernetes version" ;;
    platforms) echo "installed platforms" ;;
    nodes) echo "node sizes" ;;
    use) echo "resource usage from metrics-server" ;;
    managers) echo "controller Deployments" ;;
    etcd) echo "etcd flags" ;;
    control_planes) echo "KubeadmControlPlane replicas" ;;
    pools) echo "MachinePool replicas" ;;
    metrics) echo "API server metrics" ;;
    count) echo "Cluster API object counts" ;;
    other) echo "third-party custom resource counts" ;;
    *) echo "object count for $1" ;;
  esac
}

everything() {
  echo "headroom-cluster 1"
  echo "taken $(date +%s)"
  for name in fingerprint version platforms nodes use managers etcd control_planes; do part "$name"; done
  counted=$(part metrics)
  if ! echo "$counted" | grep -q '^objects clusters[.]cluster[.]x' || echo "$counted" | grep -q '^unread .*x-k8s[.]io$'; then
    counted=$(echo "$counted" && part count)
  fi
  echo "$counted" | awk '{line[NR] = $0; type[NR] = $2} $1 == "objects" && $2 != "other" {has[$2]}
    END {for (i = 1; i <= NR; i++) if (line[i] !~ /^unread / || !(type[i] in has) && !told[type[i]]++) print line[i]}'
  if echo "$counted" | grep -q '^objects machinepools[.]cluster[.]x-k8s[.]io [1-9]'; then part pools; fi
  server=$(echo "$counted" | sed -n 's/^api-server \([^ ]*\) .*/\1/p')
  [ -n "$server" ] || return 0
  # Sample the same API server again to calculate per-second rates. Each API server has its own counters, so retry if a
  # different server responds.
  sleep 20
  for _ in 1 2 3 4 5 6; do
    metrics 2>/dev/null | grep "^api-server $server " && break
    sleep 2
  done
}

# Stores the snapshot under its week number, replacing last year's snapshot for that week. At most 53 are retained.
keep() {
  { printf 'data:\n  week-%s.txt: |\n' "$(date +%V)" && sed 's/^/    /' "$out"; } >"$out.yaml" &&
    kubectl patch configmap headroom-weeks --namespace headroom --type merge --patch-file "$out.yaml"
}

echo "Reading the cluster (context: ${context:-kubectl default}). Nothing in the cluster is modified$([ "$task" != keep ] || echo " except the headroom-weeks ConfigMap")."
kubectl get --raw /version >/dev/null || fail "The cluster did not respond. No file was written."
if [ "$task" = fetch ]; then
  out=${out:-headroom-weeks.txt}
  found=$(kubectl get configmap headroom-weeks --namespace headroom --output go-template='{{range .data}}{{.}}{{end}}')
  [ -n "$found" ] || fail "The cluster has no weekly snapshots. No file was written. To take a snapshot every Monday, install the CronJob from --print cronjob."
  printf '%s\n' "$found" >"$out" || exit 1
else
  out=${out:-headroom-cluster.txt}
  found=$(everything)
  printf '%s\n' "$found" | grep -q '^objects clusters[.]cluster[.]x-k8s[.]io ' ||
    fail "No Cluster API clusters were found. No file was written. Check that the context points to the management cluster and that you have the permissions listed by --print role."
  printf '%s\nend %d\n' "$found" "$(printf '%s\n' "$found" | grep -c .)" >"$out" || exit 1
  sed -n 's/^unread //p' "$out" | while read -r name; do
    echo "Skipped (could not be read): $(describe "$name")"
  done
fi
if [ "$task" = keep ]; then
  keep
else
  echo "Wrote $out. Drop it on Headroom's Health check page, or run: headroom verify --cluster $out"
fi
