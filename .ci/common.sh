# shellcheck shell=bash
# Defines the steps of .ci/run and .ci/full.
set -uo pipefail
cd "$(dirname "$0")/.." || exit
export CI=1 # A skipped test is a failure.
log=$(mktemp)
runs=0
status=0

install_tools() {
  # The tests install a browser only if there is none. The headless shell needs far less CPU time than a full browser.
  command -v chromium-headless-shell >/dev/null ||
    { apt-get -qq update && apt-get -qq install -y chromium-headless-shell; } >/dev/null ||
    echo "The headless shell could not be installed, so the browser tests may take longer."
  npm ci --no-audit --no-fund || status=1
}

# Runs the named suites, or those of `npm test`.
run_tests() {
  runs=$((runs + 1))
  npm test -- "$@" 2>&1 | tee -a "$log" || status=1
}

# Prints the totals of all runs, and exits. A run that ended without its totals counts as one failure.
print_totals() {
  awk -v missing="$runs" '
    /^[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped$/ {missing--; passed += $1; failed += $3; skipped += $5}
    END {printf "%d passed, %d failed, %d skipped\n", passed, failed + missing, skipped}' "$log"
  exit "$status"
}
