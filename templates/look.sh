#!/usr/bin/env bash
# Reads the cluster that kubectl finds, adds its file to the folder LOOKS, and reports on all files there: in the summary of
# the run, and as a comment where it is that of a pull request. Any other run commits the file and pushes it.
# Ends with 3 where the cluster is over a bound that FAIL_ON names.
set -euo pipefail
package=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
headroom() { node "$package/build/command/start.js" "$@"; }
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

file=$LOOKS/$(date -u +%F).txt
mkdir -p "$LOOKS"
headroom cluster --print script >"$folder/headroom-cluster.sh"
sh "$folder/headroom-cluster.sh" --out "$file" >/dev/null # it names the context, which is nothing for a log

status=0
headroom verify --cluster "$LOOKS" --format markdown ${SCENARIO:+--made-by "$SCENARIO"} ${FAIL_ON:+--fail-on "$FAIL_ON"} \
  >"$folder/report.md" 2>"$folder/said.txt" || status=$?
cat "$folder/said.txt" >&2
[ "$status" -eq 0 ] || [ "$status" -eq 3 ] || exit "$status"
[ -n "${FAIL_ON:-}" ] || status=0
cat "$folder/report.md" >>"${GITHUB_STEP_SUMMARY:-/dev/stdout}"

if [ -n "${HEADROOM_PULL_REQUEST:-}" ]; then
  node "$package/build/comment.js" "$folder/report.md" headroom-cluster
else
  git add -- "$file"
  git -c user.name=Headroom -c user.email=headroom@users.noreply.github.com commit --quiet --message "Add a look at the management cluster" -- "$file"
  git push --quiet
fi
exit "$status"
