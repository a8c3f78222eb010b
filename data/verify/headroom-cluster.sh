#!/bin/sh
# Tells Headroom how large a management cluster of Cluster API is and how full. It needs kubectl and nothing else, reads
# and never writes, and takes half a minute. Its file has counts, sizes, versions and numeric flags: no name, no address,
# no secret. It asks for one thing at a time, and for lists in pages.
# shellcheck disable=SC2016 # the templates are kubectl's
usage() {
  cat <<'END'
sh headroom-cluster.sh [--context NAME] [--out FILE]   reads the cluster, and writes headroom-cluster.txt
sh headroom-cluster.sh --print role [--user NAME]      the rights for that, for kubectl apply -f -
sh headroom-cluster.sh --print cronjob [--image NAME]  has the cluster read itself each week, for kubectl apply -f -
sh headroom-cluster.sh --fetch [--out FILE]            writes the weeks that the CronJob has kept to headroom-weeks.txt

It has to get /metrics and the namespace kube-system, and to list nodes, deployments, kubeadmcontrolplanes, clusters,
machines, machinedeployments, machinepools, pods in kube-system, and nodes and pods of metrics.k8s.io. What it may not
read is named and left out.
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
    --context | --out | --print | --user | --image) [ -n "${2:-}" ] || fail "$1 needs a value; see --help" 2 ;;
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

# Who may read: the service account headroom, and the user of --user.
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

# All that it may change is its own ConfigMap. That has no data here, so that applying this again keeps the weeks.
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
    grep -q '^cronjob()' "$0" 2>/dev/null || fail "The CronJob has this script in it: save it as a file, and run that."
    cronjob && exit
    ;;
esac
context=${context:-$(kubectl config current-context 2>/dev/null)}

# The same cluster to the end, whatever happens in another terminal.
kubectl() {
  command kubectl ${context:+--context "$context"} "$@"
}

list() {
  kubectl get "$@" --chunk-size 200
}

# A number by which the files of two clusters are told apart: the checksum of an id that is random.
fingerprint() {
  uid=$(kubectl get namespace kube-system --output 'jsonpath={.metadata.uid}') &&
    printf %s "$uid" | cksum | awk '{print "fingerprint", $1}'
}

version() {
  kubectl get --raw /version | sed -n 's/.*"gitVersion": *"\(v[0-9.]*\).*/kubernetes \1/p'
}

# What else runs here, by the groups of well-known platforms.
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

# What nodes and managers use, as metrics-server measures it.
use() {
  list nodes.metrics.k8s.io --output go-template='{{range .items}}node-use {{.usage.cpu}} {{.usage.memory}}{{"\n"}}{{end}}'
  list pods.metrics.k8s.io --all-namespaces --selector cluster.x-k8s.io/provider --output go-template='{{range .items}}{{$provider := index .metadata.labels "cluster.x-k8s.io/provider"}}{{range .containers}}manager-use {{$provider}} {{.usage.cpu}} {{.usage.memory}}{{"\n"}}{{end}}{{end}}'
}

# Cluster API's managers: version, copies and flags.
managers() {
  list deployments --all-namespaces --selector cluster.x-k8s.io/provider --output go-template='{{range .items}}{{$provider := index .metadata.labels "cluster.x-k8s.io/provider"}}{{$copies := .spec.replicas}}{{range .spec.template.spec.containers}}{{if .args}}{{$provider}} {{$copies}} {{.image}}{{range .args}} {{.}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}' |
    awk '{
      version = match($3, /:v?[0-9]+[.][0-9.]*[0-9]/) ? substr($3, RSTART + 1, RLENGTH - 1) : "unknown"
      line = "manager " $1 " " version " " $2
      for (i = 4; i <= NF; i++) if ($i ~ /^--[a-z0-9-]+=([0-9]+([.][0-9]+)?(ms|s|m|h)?|true|false)$/ || $i ~ /^--[a-z-]*leader-elect(ion)?$/) line = line " " $i
      print line
    }'
}

# Members of an etcd that runs as pods. A managed control plane shows none.
etcd() {
  list pods --namespace kube-system --selector component=etcd --output go-template='{{range .items}}{{range .spec.containers}}etcd{{range .command}} {{.}}{{end}}{{range .args}} {{.}}{{end}}{{"\n"}}{{end}}{{end}}' |
    awk '{line = "etcd"; for (i = 2; i <= NF; i++) if ($i ~ /^--[a-z-]+=[0-9]+$/) line = line " " $i; print line}'
}

control_planes() {
  list kubeadmcontrolplanes.controlplane.cluster.x-k8s.io --all-namespaces --output go-template='{{range .items}}{{.spec.replicas}}{{"\n"}}{{end}}' |
    sort | uniq -c | awk '{print "control-planes", $1, $2}'
}

# The size of each MachinePool, whose workers need not have Machines. An autoscaler may own the spec, so the status counts.
pools() {
  list machinepools.cluster.x-k8s.io --all-namespaces --output go-template='{{range .items}}{{with .status}}{{or .replicas 0}}{{else}}0{{end}}{{"\n"}}{{end}}' |
    sort | uniq -c | awk '{print "pools", $1, $2}'
}

# Objects of Cluster API that the metrics do not count: the API server tells how many follow the first.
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

# One reading of an API server's metrics: sums and counts, without the names of types that others defined.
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
      if (count + 0 < 0) print "unread", type # the API server says that it does not know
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

# Writes what a part says, or that it could not be read.
part() {
  text=$("$1" 2>/dev/null)
  if [ -n "$text" ]; then printf '%s\n' "$text"; else echo "unread $1"; fi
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
  # The same API server again, for what it does in a second: each has counters of its own, and several may answer.
  sleep 20
  for _ in 1 2 3 4 5 6; do
    metrics 2>/dev/null | grep "^api-server $server " && break
    sleep 2
  done
}

# Each week takes the place of the same week of the year before: 53 of them at most.
keep() {
  { printf 'data:\n  week-%s.txt: |\n' "$(date +%V)" && sed 's/^/    /' "$out"; } >"$out.yaml" &&
    kubectl patch configmap headroom-weeks --namespace headroom --type merge --patch-file "$out.yaml"
}

echo "Reading the cluster of the context ${context:-that kubectl finds}. Nothing is changed there$([ "$task" != keep ] || echo " but the ConfigMap headroom-weeks")."
kubectl get --raw /version >/dev/null || fail "That cluster does not answer: nothing was written."
if [ "$task" = fetch ]; then
  out=${out:-headroom-weeks.txt}
  found=$(kubectl get configmap headroom-weeks --namespace headroom --output go-template='{{range .data}}{{.}}{{end}}')
  [ -n "$found" ] || fail "No weeks are kept there: nothing was written. The CronJob of --print cronjob keeps one each Monday."
  printf '%s\n' "$found" >"$out" || exit 1
else
  out=${out:-headroom-cluster.txt}
  found=$(everything)
  printf '%s\n' "$found" | grep -q '^objects clusters[.]cluster[.]x-k8s[.]io ' ||
    fail "No clusters of Cluster API were found: nothing was written. Is it the management cluster, and do you have the rights that --print role names?"
  printf '%s\nend %d\n' "$found" "$(printf '%s\n' "$found" | grep -c .)" >"$out" || exit 1
  sed -n 's/^unread /Could not be read, and is left out: /p' "$out"
fi
if [ "$task" = keep ]; then
  keep
else
  echo "Wrote $out. Drop it on Headroom's page My cluster, or run: headroom verify --cluster $out"
fi
