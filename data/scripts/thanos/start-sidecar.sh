#!/usr/bin/env bash
# Starts the Thanos sidecar for a Prometheus that is not managed by the Prometheus Operator.
#
# Run Prometheus with --storage.tsdb.min-block-duration=2h and --storage.tsdb.max-block-duration=2h, so that blocks are
# not compacted before they are uploaded to object storage.
set -euo pipefail

exec "${THANOS:-thanos}" sidecar \
  --tsdb.path=/prometheus \
  --objstore.config-file=/etc/thanos/objstore/objstore.yaml \
  --grpc-server-tls-cert=/etc/thanos/tls/tls.crt \
  --grpc-server-tls-key=/etc/thanos/tls/tls.key \
  --grpc-server-tls-client-ca=/etc/thanos/tls/ca.crt \
  "$@"
