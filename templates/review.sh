#!/usr/bin/env bash
# Compares the file SCENARIO with what it is at the commit BASE, and writes the result as the comment of the request.
# Ends with 3 where the new plan is over a bound that FAIL_ON names. build/comment.js says what else it needs.
set -euo pipefail
: "${SCENARIO:?must name the scenario file}"
package=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

git cat-file -e "$BASE" 2>/dev/null || git fetch --quiet --depth=1 origin "$BASE"
# A new file has nothing to be compared with.
git show "$BASE:./$SCENARIO" >"$folder/before.json" 2>/dev/null || cp "$SCENARIO" "$folder/before.json"

status=0
node "$package/build/command/start.js" compare "$folder/before.json" "$SCENARIO" --format markdown ${FAIL_ON:+--fail-on "$FAIL_ON"} \
  >"$folder/change.md" 2>"$folder/said.txt" || status=$?
cat "$folder/said.txt" >&2
[ "$status" -eq 0 ] || [ "$status" -eq 3 ] || exit "$status"
node "$package/build/comment.js" "$folder/change.md"
exit "$status"
