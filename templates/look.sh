#!/usr/bin/env bash
# Saves a snapshot of the cluster in the current kubectl context to the directory LOOKS, then runs a health check on all
# snapshots in that directory. The report goes to the job summary.
# In a pull request, the report is also posted as a comment. Other runs commit and push the snapshot.
# Exits with status 3 if the cluster meets a condition in FAIL_ON.
set -euo pipefail
package=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
headroom() { node "$package/build/command/start.js" "$@"; }
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

file=$LOOKS/$(date -u +%F).txt
mkdir -p "$LOOKS"
headroom cluster --print script >"$folder/headroom-cluster.sh"
sh "$folder/headroom-cluster.sh" --out "$file" >/dev/null # Keep the context name out of the log.

status=0
headroom verify --cluster "$LOOKS" --format markdown ${SCENARIO:+--baseline "$SCENARIO"} ${FAIL_ON:+--fail-on "$FAIL_ON"} \
  >"$folder/report.md" 2>"$folder/said.txt" || status=$?
cat "$folder/said.txt" >&2
[ "$status" -eq 0 ] || [ "$status" -eq 3 ] || exit "$status"
[ -n "${FAIL_ON:-}" ] || status=0
cat "$folder/report.md" >>"${GITHUB_STEP_SUMMARY:-/dev/stdout}"

if [ -n "${HEADROOM_PULL_REQUEST:-}" ]; then
  node "$package/build/comment.js" "$folder/report.md" headroom-cluster
else
  git add -- "$file"
  git -c user.name=Headroom -c user.email=headroom@users.noreply.github.com commit --quiet --message "Add a management cluster snapshot" -- "$file"
  git push --quiet
fi
exit "$status"
