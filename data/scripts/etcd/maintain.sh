#!/usr/bin/env bash
# Checks etcd health and alarms, saves a snapshot, and defragments members. It defragments only members with enough
# reclaimable space, and the leader last. If etcd has a NOSPACE alarm, the script compacts, defragments every member,
# and disarms the alarm. Run it on an etcd member that has the certificates in the kubeadm location, or on any host from
# which etcdctl can reach all members.
#
# ENDPOINTS lists the members (https://10.0.0.1:2379,...). By default, the list comes from the local member.
# SNAPSHOT is the snapshot file. By default, the last KEEP snapshots are kept in /var/backups.
# DRY_RUN=1 reports the status without changing anything.
set -euo pipefail

certificates=${CERTIFICATES:-/etc/kubernetes/pki/etcd}
certificate=${CERTIFICATE:-$certificates/healthcheck-client}
backups=${BACKUPS:-/var/backups}
snapshot=${SNAPSHOT:-$backups/etcd-$(date +%Y%m%d-%H%M%S).db}
keep=${KEEP:-2}
# Defragment a member if it has at least this percentage and this many bytes free. Then pause for this many seconds.
free_share=33
free_bytes=100000000
pause=${PAUSE:-60}

read -r -a command <<<"${ETCDCTL:-etcdctl}"

etcd() {
  ETCDCTL_API=3 "${command[@]}" --cacert="$certificates/ca.crt" --cert="$certificate.crt" --key="$certificate.key" "$@"
}

# number_in FIELD JSON: prints the first numeric value of the field.
number_in() {
  grep -o -m1 "\"$1\":[0-9]*" <<<"$2" | head -n1 | cut -d: -f2
}

members() {
  if [[ -n ${ENDPOINTS:-} ]]; then
    tr , '\n' <<<"$ENDPOINTS"
  else
    etcd --endpoints=https://127.0.0.1:2379 member list -w simple |
      awk -F', ' '$2 == "started" && $6 != "true" {print $5}' | cut -d, -f1
  fi
}

status() { etcd --endpoints="$1" endpoint status -w json; }

# Checks that every member responds and has quorum. `endpoint health` reports all members as unhealthy during an alarm.
answer() {
  local endpoint
  for endpoint in "$@"; do
    if ! etcd --endpoints="$endpoint" get health >/dev/null; then
      echo "$endpoint does not respond. Recover this member first." >&2
      return 1
    fi
  done
}

# Use JSON, because the columns of the other output formats differ between etcd versions.
is_leader() {
  local json
  json=$(status "$1")
  [[ $(number_in leader "$json") == "$(number_in member_id "$json")" ]]
}

defragment() {
  local endpoint=$1 json size used free
  json=$(status "$endpoint")
  size=$(number_in dbSize "$json")
  used=$(number_in dbSizeInUse "$json")
  free=$((size - used))
  echo "$endpoint: $size bytes, $used in use"
  if [[ -z $is_full ]] && ((free < free_bytes || free * 100 < size * free_share)); then
    echo "$endpoint: no defragmentation needed"
    return
  fi
  if [[ -n ${DRY_RUN:-} ]]; then
    echo "$endpoint: would be defragmented"
    return
  fi
  etcd --endpoints="$endpoint" --command-timeout=120s defrag
  answer "$endpoint"
  if [[ -z $is_full ]]; then sleep "$pause"; fi
}

# Removes superseded revisions. Without compaction, defragmenting a full database frees little space.
compact() {
  local revision said
  revision=$(number_in revision "$(status "$1")")
  if said=$(etcd --endpoints="$1" --command-timeout=600s compact --physical "$revision" 2>&1); then
    echo "$said"
  elif [[ $said != *"has been compacted"* ]]; then
    echo "$said" >&2
    return 1
  fi
}

# etcd raises the alarm again at the next write if a member is still above its quota.
disarm() {
  etcd --endpoints="$1" alarm disarm
  if ! etcd --endpoints="$1" put maintain.sh "$(date -u)" >/dev/null; then
    echo "etcd is still full. Delete unneeded objects (for example, kubectl delete events -A --all), then run this script again." >&2
    return 1
  fi
  etcd --endpoints="$1" del maintain.sh >/dev/null
  echo "etcd accepts writes again."
}

# Delete old snapshots first. etcd often uses the same disk, and stops if it fills up.
save() {
  local size free
  mkdir -p "$backups" "$(dirname "$snapshot")"
  find "$backups" -maxdepth 1 -name 'etcd-[0-9]*-[0-9]*.db*' | sort -r | tail -n "+$keep" | xargs -r rm -f
  size=$(number_in dbSize "$(status "$1")")
  free=$(df --output=avail -B1 "$(dirname "$snapshot")" | tail -n 1)
  if ((free < 2 * size)); then
    echo "Not enough space for $snapshot: only $free bytes are free for a $size-byte database. Set SNAPSHOT to a path on another disk." >&2
    return 1
  fi
  etcd --endpoints="$1" snapshot save "$snapshot"
}

mapfile -t endpoints < <(members)
if ((${#endpoints[@]} == 0)); then
  echo "No etcd members found." >&2
  exit 1
fi
all=$(IFS=,; echo "${endpoints[*]}")

# Stop unless every member responds. A member is unavailable while it is defragmented, so all others must be up.
answer "${endpoints[@]}"
etcd --endpoints="$all" endpoint status -w table
alarms=$(etcd --endpoints="${endpoints[0]}" alarm list)
echo "${alarms:-no alarms}"
if grep -v -e NOSPACE -e '^$' <<<"$alarms"; then
  echo "This script can resolve only NOSPACE alarms." >&2
  exit 1
fi
is_full=$alarms
if [[ -z ${DRY_RUN:-} ]]; then
  save "${endpoints[0]}"
  if [[ -n $is_full ]]; then compact "${endpoints[0]}"; fi
fi

leaders=()
for endpoint in "${endpoints[@]}"; do
  if is_leader "$endpoint"; then leaders+=("$endpoint"); else defragment "$endpoint"; fi
done
for endpoint in ${leaders[@]+"${leaders[@]}"}; do defragment "$endpoint"; done

answer "${endpoints[@]}"
if [[ -n $is_full && -z ${DRY_RUN:-} ]]; then disarm "${endpoints[0]}"; fi
