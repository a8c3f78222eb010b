#!/usr/bin/env bash
# Starts a member of an external etcd cluster. Only the v3.4 flags were tested against a running etcd. The flags for
# other versions are based on the etcd source code.
#
# Runs etcd in the foreground. install-member.sh installs this script as a systemd service.
# Requires NAME, ADDRESS and MEMBERS (a comma-separated list of name=https://address:2380). Arguments are passed to
# etcd.
set -euo pipefail

name=${NAME:?"set it to the name of this member, such as etcd-0"}
address=${ADDRESS:?"set it to the IP address of this member, such as 10.0.0.1"}
members=${MEMBERS:?"set it to the list of all members, such as etcd-0=https://10.0.0.1:2380,etcd-1=..."}
certificates=${CERTIFICATES:-/etc/kubernetes/pki/etcd}
# Flags from the plan
flags=(
  --quota-backend-bytes=8589934592
)

exec "${ETCD:-etcd}" \
  --name="$name" \
  --data-dir="${DATA_DIR:-/var/lib/etcd}" \
  --listen-client-urls="https://$address:2379,https://127.0.0.1:2379" \
  --advertise-client-urls="https://$address:2379" \
  --listen-metrics-urls="http://$address:2381" \
  --listen-peer-urls="https://$address:2380" \
  --initial-advertise-peer-urls="https://$address:2380" \
  --initial-cluster="$members" \
  --initial-cluster-state="${STATE:-new}" \
  --client-cert-auth=true \
  --trusted-ca-file="$certificates/ca.crt" \
  --cert-file="$certificates/server.crt" \
  --key-file="$certificates/server.key" \
  --peer-client-cert-auth=true \
  --peer-trusted-ca-file="$certificates/ca.crt" \
  --peer-cert-file="$certificates/peer.crt" \
  --peer-key-file="$certificates/peer.key" \
  "${flags[@]}" "$@"
