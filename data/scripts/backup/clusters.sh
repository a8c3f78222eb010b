#!/usr/bin/env bash
# Saves the objects of all clusters with their Secrets, for clusterctl move --from-directory. The clusters are paused
# meanwhile: not during an upgrade. Where clusterctl refuses, it tries again for an hour, and ends with 1 if a namespace is
# not saved. The last 14 backups of each namespace stay (KEEP).
#
set -euo pipefail

folder=${1:?"the folder to save the clusters to"}
tries=${TRIES:-13} # with the pauses between them an hour
pause=${PAUSE:-300} # in seconds
keep=${KEEP:-14} # backups of each namespace
kubectl=${KUBECTL:-kubectl}
left=("fleet-clusters")
umask 077 # Secrets are among the objects
mkdir -p "$folder"
echo '*' >"$folder/.gitignore"

paused_in() {
  "$kubectl" -n "$1" get clusters.cluster.x-k8s.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.paused}{"\n"}{end}' |
    sed -n 's/ true$//p'
}

# resume NAMESPACE: clusterctl pauses all clusters while it saves them, and leaves them so where it breaks off
resume() {
  local paused
  paused=$(paused_in "$1") || return 1
  if [[ -z $paused ]]; then return; fi
  "$kubectl" -n "$1" annotate clusterclasses.cluster.x-k8s.io --all cluster.x-k8s.io/paused- &&
    xargs -I CLUSTER "$kubectl" -n "$1" patch clusters.cluster.x-k8s.io CLUSTER --type merge \
      -p '{"spec":{"paused":null}}' <<<"$paused"
}

# Whose clusters clusterctl may have paused: it touches none where one was paused before.
saving=
stop_saving() {
  for ((again = 1; again <= tries; again++)); do
    if [[ -z $saving ]] || resume "$saving" >&2; then
      saving=
      return
    fi
    sleep "$pause"
  done
  echo "The clusters of $saving are still PAUSED, and nothing repairs them: backup/README.md says how they go on." >&2
  saving=
}
trap stop_saving EXIT

# save NAMESPACE FOLDER: only a whole backup gets the name by which it is restored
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
    echo "Not saved yet, for the reason above: ${left[*]}. Try $try of $tries follows in $pause s." >&2
    sleep "$pause"
  fi
  now=$folder/$(date -u +%Y%m%dT%H%M%SZ)
  refused=()
  for namespace in "${left[@]}"; do
    if save "$namespace" "$now/$namespace"; then
      all=("$folder"/20*Z/"$namespace") # the oldest first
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
echo "NO BACKUP of ${left[*]}: clusterctl says above what blocks it, and backup/README.md what to do." >&2
exit 1
