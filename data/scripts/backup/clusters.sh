#!/usr/bin/env bash
# Backs up the Cluster API objects and Secrets of all clusters. The script pauses the clusters, so do not run it during
# an upgrade. If clusterctl fails, the script retries for an hour. It exits with status 1 if any namespace could not be
# backed up. Set the KEEP environment variable to change how many backups are kept per namespace (default: 14).
# Restore with clusterctl move --from-directory.
#
set -euo pipefail

folder=${1:?"missing backup directory. Usage: backup/clusters.sh DIRECTORY"}
tries=${TRIES:-13} # one hour at the default pause
pause=${PAUSE:-300} # in seconds
keep=${KEEP:-14} # backups per namespace
kubectl=${KUBECTL:-kubectl}
left=("fleet-clusters")
umask 077 # the backup contains Secrets
mkdir -p "$folder"
echo '*' >"$folder/.gitignore"

paused_in() {
  "$kubectl" -n "$1" get clusters.cluster.x-k8s.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.paused}{"\n"}{end}' |
    sed -n 's/ true$//p'
}

# resume NAMESPACE: unpauses the clusters. clusterctl pauses them during a backup and leaves them paused if it fails.
resume() {
  local paused
  paused=$(paused_in "$1") || return 1
  if [[ -z $paused ]]; then return; fi
  "$kubectl" -n "$1" annotate clusterclasses.cluster.x-k8s.io --all cluster.x-k8s.io/paused- &&
    xargs -I CLUSTER "$kubectl" -n "$1" patch clusters.cluster.x-k8s.io CLUSTER --type merge \
      -p '{"spec":{"paused":null}}' <<<"$paused"
}

# The namespace in which clusterctl may have paused clusters. If a cluster was already paused, clusterctl changes
# nothing.
saving=
stop_saving() {
  for ((again = 1; again <= tries; again++)); do
    if [[ -z $saving ]] || resume "$saving" >&2; then
      saving=
      return
    fi
    sleep "$pause"
  done
  echo "The clusters in $saving are still PAUSED and will not be repaired. To unpause them, see backup/README.md." >&2
  saving=
}
trap stop_saving EXIT

# save NAMESPACE DIRECTORY: backs up one namespace. The directory gets its final name only if the backup is complete.
save() {
  local paused
  mkdir -p "$2.partial"
  if ! paused=$(paused_in "$1"); then return 1; fi
  if [[ -z $paused ]]; then saving=$1; fi
  "${CLUSTERCTL:-clusterctl}" move --namespace "$1" --to-directory "$2.partial" || return 1
  saving=
  mv "$2.partial" "$2"
}

for ((try = 1; try <= tries; try++)); do
  if ((try > 1)); then
    echo "Backup failed for ${left[*]} (see the error above). Attempt $try of $tries starts in $pause seconds." >&2
    sleep "$pause"
  fi
  now=$folder/$(date -u +%Y%m%dT%H%M%SZ)
  refused=()
  for namespace in "${left[@]}"; do
    if save "$namespace" "$now/$namespace"; then
      all=("$folder"/20*Z/"$namespace") # oldest first
      while ((${#all[@]} > keep)); do
        rm -r "${all[0]}"
        rmdir "$(dirname "${all[0]}")" 2>/dev/null || true
        all=("${all[@]:1}")
      done
    else
      stop_saving
      rm -r "$now/$namespace.partial"
      refused+=("$namespace")
    fi
  done
  if ((${#refused[@]} == 0)); then exit 0; fi
  rmdir "$now" 2>/dev/null || true
  left=("${refused[@]}")
done
echo "BACKUP FAILED for ${left[*]}. See the clusterctl error above, and backup/README.md for troubleshooting." >&2
exit 1
