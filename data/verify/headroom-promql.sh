#!/usr/bin/env bash
# Collects Prometheus metrics from one management cluster, to compare with Headroom's plan for FLEET.
# Usage: bash headroom-promql.sh http://127.0.0.1:9090 [headroom-answers.json]
# The script is read-only and requires curl. If PROMETHEUS_TOKEN is set, it is sent as a bearer token.
# The queries select cluster="" to exclude series that workload clusters forward. If the management cluster's own series
# have a cluster label, set PROMETHEUS_CLUSTER to its value.
set -euo pipefail

prometheus="${1:?specify the Prometheus URL, such as http://127.0.0.1:9090}"
answers="${2:-headroom-answers.json}"
separator="{"

ask() {
  local answer
  local unlabeled='cluster=""' labeled="cluster=\"${PROMETHEUS_CLUSTER:-}\""
  answer="$(request "${2//$unlabeled/$labeled}" || true)"
  case "$answer" in
    "{"*) ;;
    *) answer='{"status":"error","errorType":"curl","error":"Prometheus did not respond"}' ;;
  esac
  printf '%s\n"%s":%s' "$separator" "$1" "$answer" >>"$answers"
  separator=","
}

request() {
  printf 'header = "Authorization: Bearer %s"\n' "${PROMETHEUS_TOKEN:-}" |
    curl --silent --show-error --max-time 60 --get ${PROMETHEUS_TOKEN:+--config -} \
      --data-urlencode "query=$1" "${prometheus%/}/api/v1/query"
}

: >"$answers"
QUERIES
printf '\n}\n' >>"$answers"
echo "Wrote the query results to $answers."
