#!/usr/bin/env bash
# Health, alarms and a snapshot, then each member whose file has much free space is defragmented, the leader last. Where
# etcd is out of space (NOSPACE), it compacts first, defragments every member, and disarms the alarm. Runs on a member of
# etcd, where kubeadm keeps the certificates, or wherever etcdctl reaches all members.
#
# ENDPOINTS names members (https://10.0.0.1:2379,...); without it they are asked of the one on this machine.
# SNAPSHOT is the file for the snapshot; without it the last KEEP of them stay in /var/backups. DRY_RUN=1 only looks.
set -euo pipefail

certificates=${CERTIFICATES:-/etc/kubernetes/pki/etcd}
certificate=${CERTIFICATE:-$certificates/healthcheck-client}
backups=${BACKUPS:-/var/backups}
snapshot=${SNAPSHOT:-$backups/etcd-$(date +%Y%m%d-%H%M%S).db}
keep=${KEEP:-2}
# A member is defragmented from this free share in % and these free bytes on; seconds of pause after each.
free_share=33
free_bytes=100000000
pause=${PAUSE:-60}

read -r -a command <<<"${ETCDCTL:-etcdctl}"

etcd() {
  ETCDCTL_API=3 "${command[@]}" --cacert="$certificates/ca.crt" --cert="$certificate.crt" --key="$certificate.key" "$@"
}

# number_in FIELD JSON: the first number of a field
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

# Whether every member answers, and with a majority. `endpoint health` calls them all ill while there is an alarm.
answer() {
  local endpoint
  for endpoint in "$@"; do
    if ! etcd --endpoints="$endpoint" get health >/dev/null; then
      echo "$endpoint does not answer: bring it back first" >&2
      return 1
    fi
  done
}

# By JSON: the columns of the other formats differ between versions of etcd.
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
    echo "$endpoint: not worth defragmenting"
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

# Removes what newer revisions have replaced: until then a full database has little that defragmenting could free.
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
    echo "etcd is still full: delete what nobody needs (kubectl delete events -A --all), and run this again." >&2
    return 1
  fi
  etcd --endpoints="$1" del maintain.sh >/dev/null
  echo "etcd takes writes again."
}

# Old snapshots go first. The disk is often that of etcd, which stops where it is full.
save() {
  local size free
  mkdir -p "$backups" "$(dirname "$snapshot")"
  find "$backups" -maxdepth 1 -name 'etcd-[0-9]*-[0-9]*.db*' | sort -r | tail -n "+$keep" | xargs -r rm -f
  size=$(number_in dbSize "$(status "$1")")
  free=$(df --output=avail -B1 "$(dirname "$snapshot")" | tail -n 1)
  if ((free < 2 * size)); then
    echo "$snapshot has no room: the database has $size bytes, and $free are free. Name another place with SNAPSHOT." >&2
    return 1
  fi
  etcd --endpoints="$1" snapshot save "$snapshot"
}

mapfile -t endpoints < <(members)
if ((${#endpoints[@]} == 0)); then
  echo "no members found" >&2
  exit 1
fi
all=$(IFS=,; echo "${endpoints[*]}")

# Stops here unless every member answers: one that is defragmented does not, and the others have to.
answer "${endpoints[@]}"
etcd --endpoints="$all" endpoint status -w table
alarms=$(etcd --endpoints="${endpoints[0]}" alarm list)
echo "${alarms:-no alarms}"
if grep -v -e NOSPACE -e '^$' <<<"$alarms"; then
  echo "Only an alarm for space can be mended here." >&2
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
