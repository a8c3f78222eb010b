#!/usr/bin/env bash
# Installs start-member.sh as a systemd service that starts now and on every boot. The etcd cluster responds only after
# a majority of its members are running.
#
# Usage: NAME=etcd-0 ADDRESS=10.0.0.1 MEMBERS=etcd-0=https://10.0.0.1:2380,etcd-1=... install-member.sh [ETCD_FLAG...]
# Run it as root, with start-member.sh in the same directory. Both scripts accept the same variables.
# To replace a member of an existing cluster, set STATE=existing.
set -euo pipefail

name=${NAME:?"set it to the name of this member, such as etcd-0"}
address=${ADDRESS:?"set it to the IP address of this member, such as 10.0.0.1"}
members=${MEMBERS:?"set it to the list of all members, such as etcd-0=https://10.0.0.1:2380,etcd-1=..."}
certificates=${CERTIFICATES:-/etc/kubernetes/pki/etcd}
data=${DATA_DIR:-/var/lib/etcd}
program=${PROGRAM:-/usr/local/sbin/start-etcd-member}
unit=${UNIT:-/etc/systemd/system/etcd.service}

if ! etcd=$(command -v "${ETCD:-etcd}"); then
  echo "etcd is not installed on $name" >&2
  exit 1
fi
if [[ ! -e $certificates/peer.key ]]; then
  echo "$certificates has no certificates for $name. Create them with etcd/certificates.sh." >&2
  exit 1
fi

# place MODE FILE: writes stdin to FILE, unless the content is unchanged.
changed=
place() {
  local new
  new=$(mktemp)
  cat >"$new"
  if ! cmp -s "$new" "$2"; then
    install -m "$1" "$new" "$2"
    changed=yes
  fi
  rm "$new"
}

install -d -m 700 "$data"
place 755 "$program" <"$(dirname "$0")/start-member.sh"
place 644 "$unit" <<UNIT
[Unit]
Description=etcd member $name
Wants=network-online.target
After=network-online.target

[Service]
Environment="NAME=$name" "ADDRESS=$address" "STATE=${STATE:-new}"
Environment="MEMBERS=$members"
Environment="CERTIFICATES=$certificates" "DATA_DIR=$data" "ETCD=$etcd"
ExecStart=$program${*:+ $*}
Restart=always
RestartSec=5
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
UNIT

systemctl daemon-reload
systemctl enable etcd
# Restart only if something changed or etcd is stopped. Restarting all members at once would lose quorum.
if [[ -n $changed ]] || ! systemctl --quiet is-active etcd; then systemctl restart etcd; fi
