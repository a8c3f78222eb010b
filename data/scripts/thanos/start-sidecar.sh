#!/usr/bin/env bash
# The sidecar without the Prometheus operator.
#
# Starts a sidecar beside a Prometheus that no operator runs. That Prometheus needs
# --storage.tsdb.min-block-duration=2h and --storage.tsdb.max-block-duration=2h, so that no block is compacted
# before it is in the object store.
set -euo pipefail

exec "${THANOS:-thanos}" sidecar \
  --tsdb.path=/prometheus \
  --objstore.config-file=/etc/thanos/objstore/objstore.yaml \
  --grpc-server-tls-cert=/etc/thanos/tls/tls.crt \
  --grpc-server-tls-key=/etc/thanos/tls/tls.key \
  --grpc-server-tls-client-ca=/etc/thanos/tls/ca.crt \
  "$@"
