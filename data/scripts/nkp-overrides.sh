#!/usr/bin/env bash
# Raises the limits of NKP's applications on the management cluster in the current kubectl context. up.sh runs this
# script. An application has one override ConfigMap, so the script leaves your own in place and says what to add to it.
#
set -euo pipefail
cd "$(dirname "$0")"
kommander=("${KUBECTL:-kubectl}" -n kommander)
applications=(((applications)))

for name in "${applications[@]}"; do
  application=appdeployments.apps.kommander.d2iq.io/$name
  current=$("${kommander[@]}" get "$application" -o jsonpath='{.spec.configOverrides.name}')
  if [[ -n $current && $current != "headroom-$name" ]]; then
    echo "Warning: $name has your overrides. Add values/nkp-$name.yaml to the ConfigMap kommander/$current." >&2
    continue
  fi
  "${kommander[@]}" create configmap "headroom-$name" --from-file "values.yaml=values/nkp-$name.yaml" \
    --dry-run=client -o yaml | "${kommander[@]}" apply --server-side --force-conflicts -f -
  "${kommander[@]}" patch "$application" --type merge -p '{"spec": {"configOverrides": {"name": "headroom-'"$name"'"}}}'
done

((if diskGiB)) # The operator does not expand existing volumes.
((if diskGiB)) claims=$("${kommander[@]}" get persistentvolumeclaims --selector app.kubernetes.io/name=prometheus --no-headers \
((if diskGiB))   -o custom-columns=:.metadata.name,:.spec.resources.requests.storage)
((if diskGiB)) while read -r claim size; do
((if diskGiB))   if [[ $size =~ ^([0-9]+)Gi$ && ${BASH_REMATCH[1]} -lt ((diskGiB)) ]]; then
((if diskGiB))     "${kommander[@]}" patch "persistentvolumeclaim/$claim" -p '{"spec": {"resources": {"requests": {"storage": "((diskGiB))Gi"}}}}'
((if diskGiB))   fi
((if diskGiB)) done <<<"$claims"
