#!/usr/bin/env bash
# Starts a member of an etcd outside the control plane. Give it the name, address and members in its environment. Only the
# flags of v3.4 are tested with a real etcd; those of others rest on their sources.
#
# Starts an etcd member, and stays with it: install-member.sh has systemd run it. NAME, ADDRESS and MEMBERS
# (name=https://address:2380, separated by commas) are needed; further flags can follow.
set -euo pipefail

name=${NAME:?"the name of the member"}
address=${ADDRESS:?"the IP address of the member"}
members=${MEMBERS:?"all members, name=https://address:2380,..."}
certificates=${CERTIFICATES:-/etc/kubernetes/pki/etcd}
# What the plan sets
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
