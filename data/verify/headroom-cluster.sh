#!/bin/sh
# Tells Headroom how large a management cluster of Cluster API is and how full: sh headroom-cluster.sh [CONTEXT]
# It needs kubectl and nothing else, reads and never writes, and takes half a minute. Its file headroom-cluster.txt has
# counts, sizes, versions and numeric flags: no name, no address, no secret.
# Rights: to get /metrics, and to list nodes, deployments, kubeadmcontrolplanes, pods in kube-system, and nodes and pods
# of metrics.k8s.io. Without /metrics it lists the types of Cluster API. What it may not read is named and left out.
# shellcheck disable=SC2016 # the templates are kubectl's
out=headroom-cluster.txt
context=${1:-$(kubectl config current-context 2>/dev/null)}

# The same cluster to the end, whatever happens in another terminal.
kubectl() {
  command kubectl ${context:+--context "$context"} "$@"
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
  kubectl get nodes --output go-template='{{range .items}}{{$role := "worker"}}{{range $label, $_ := .metadata.labels}}{{if eq $label "node-role.kubernetes.io/control-plane"}}{{$role = "control-plane"}}{{end}}{{end}}{{$role}} {{.status.capacity.cpu}} {{.status.capacity.memory}} {{index .status.capacity "ephemeral-storage"}}{{"\n"}}{{end}}' |
    sort | uniq -c | awk '{print "nodes", $1, $2, $3, $4, $5}'
}

# What nodes and managers use, as metrics-server measures it.
use() {
  kubectl get nodes.metrics.k8s.io --output go-template='{{range .items}}node-use {{.usage.cpu}} {{.usage.memory}}{{"\n"}}{{end}}'
  kubectl get pods.metrics.k8s.io --all-namespaces --selector cluster.x-k8s.io/provider --output go-template='{{range .items}}{{$provider := index .metadata.labels "cluster.x-k8s.io/provider"}}{{range .containers}}manager-use {{$provider}} {{.usage.cpu}} {{.usage.memory}}{{"\n"}}{{end}}{{end}}'
}

# Cluster API's managers: version, copies and flags.
managers() {
  kubectl get deployments --all-namespaces --selector cluster.x-k8s.io/provider --output go-template='{{range .items}}{{$provider := index .metadata.labels "cluster.x-k8s.io/provider"}}{{$copies := .spec.replicas}}{{range .spec.template.spec.containers}}{{if .args}}{{$provider}} {{$copies}} {{.image}}{{range .args}} {{.}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}' |
    awk '{
      version = match($3, /:v?[0-9]+[.][0-9.]*[0-9]/) ? substr($3, RSTART + 1, RLENGTH - 1) : "unknown"
      line = "manager " $1 " " version " " $2
      for (i = 4; i <= NF; i++) if ($i ~ /^--[a-z0-9-]+=([0-9]+([.][0-9]+)?(ms|s|m|h)?|true|false)$/ || $i ~ /^--[a-z-]*leader-elect(ion)?$/) line = line " " $i
      print line
    }'
}

# Members of an etcd that runs as pods. A managed control plane shows none.
etcd() {
  kubectl get pods --namespace kube-system --selector component=etcd --output go-template='{{range .items}}{{range .spec.containers}}etcd{{range .command}} {{.}}{{end}}{{range .args}} {{.}}{{end}}{{"\n"}}{{end}}{{end}}' |
    awk '{line = "etcd"; for (i = 2; i <= NF; i++) if ($i ~ /^--[a-z-]+=[0-9]+$/) line = line " " $i; print line}'
}

control_planes() {
  kubectl get kubeadmcontrolplanes.controlplane.cluster.x-k8s.io --all-namespaces --output go-template='{{range .items}}{{.spec.replicas}}{{"\n"}}{{end}}' |
    sort | uniq -c | awk '{print "control-planes", $1, $2}'
}

# Objects of Cluster API where metrics may not be read: the API server tells how many follow the first.
count() {
  kubectl api-resources --categories=cluster-api --no-headers | awk '{print $(NF - 2), $1}' | while read -r version type; do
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
    /^apiserver_resource_objects[{]/ {newer = 1; print "objects", typed(), $NF}
    /^apiserver_storage_objects[{]/ {older[label("resource")] = $NF}
    /^apiserver_resource_size_estimate_bytes[{]/ {print "bytes", typed(), $NF}
    /^(apiserver_storage_size_bytes|apiserver_storage_db_total_size_in_bytes|etcd_db_total_size_in_bytes)[{ ]/ {if ($NF > size) size = $NF}
    /^process_resident_memory_bytes / {memory = $NF}
    /^process_cpu_seconds_total / {cpu = $NF}
    /^process_start_time_seconds / {start = $NF}
    /^apiserver_request_total[{]/ {calls += $NF}
    /^apiserver_flowcontrol_rejected_requests_total[{]/ {rejected += $NF}
    END {
      if (start == "") exit 1
      if (!newer) for (type in older) print "objects", known(type), older[type]
      if (size) print "database", size
      print "api-server", start, now, memory, cpu, calls + 0, rejected + 0
    }'
}

# Writes what a part says, or that it could not be read.
part() {
  text=$("$1" 2>/dev/null)
  if [ -n "$text" ]; then printf '%s\n' "$text"; else echo "unread $1"; fi
}

echo "Reading the cluster of the context ${context:-that kubectl finds}. Nothing is changed there."
if ! kubectl get --raw /version >/dev/null; then
  echo "That cluster does not answer: nothing was written." >&2
  exit 1
fi
everything() {
  echo "headroom-cluster 1"
  for name in version platforms nodes use managers etcd control_planes; do part "$name"; done
  part metrics
  case $text in
    *api-server*)
      # The same API server again, for what it does in a second: each has counters of its own, and several may answer.
      server=$(printf '%s\n' "$text" | sed -n 's/^api-server \([^ ]*\) .*/\1/p')
      sleep 20
      for _ in 1 2 3 4 5 6; do
        metrics 2>/dev/null | grep "^api-server $server " && break
      done
      ;;
    *) part count ;;
  esac
}
found=$(everything)
if ! printf '%s\n' "$found" | grep -q '^objects clusters[.]cluster[.]x-k8s[.]io '; then
  echo "No clusters of Cluster API were found: nothing was written. Is it the management cluster, and do you have the rights that this script names at its top?" >&2
  exit 1
fi
printf '%s\nend %d\n' "$found" "$(printf '%s\n' "$found" | grep -c .)" >"$out" || exit 1
sed -n 's/^unread /Could not be read, and is left out: /p' "$out"
echo "Wrote $out. Drop it on Headroom's page My cluster, or run: headroom verify --cluster $out"
