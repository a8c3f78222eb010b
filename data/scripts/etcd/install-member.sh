#!/usr/bin/env bash
# Has systemd run start-member.sh on this machine, now and after each reboot. The members wait for each other: etcd answers
# once most of them run.
#
# NAME=etcd-0 ADDRESS=10.0.0.1 MEMBERS=etcd-0=https://10.0.0.1:2380,etcd-1=... install-member.sh
# Run it as root beside start-member.sh, whose variables it takes; further flags of etcd can follow. A member that takes
# the place of another one needs STATE=existing.
set -euo pipefail

name=${NAME:?"the name of the member"}
address=${ADDRESS:?"the IP address of the member"}
members=${MEMBERS:?"all members, name=https://address:2380,..."}
certificates=${CERTIFICATES:-/etc/kubernetes/pki/etcd}
data=${DATA_DIR:-/var/lib/etcd}
program=${PROGRAM:-/usr/local/sbin/start-etcd-member}
unit=${UNIT:-/etc/systemd/system/etcd.service}

if ! etcd=$(command -v "${ETCD:-etcd}"); then
  echo "etcd is not installed on $name" >&2
  exit 1
fi
if [[ ! -e $certificates/peer.key ]]; then
  echo "$certificates has no certificates of $name: etcd/certificates.sh makes them" >&2
  exit 1
fi

# place MODE FILE: what comes in goes there, unless it is there already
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
Description=Member $name of etcd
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
# A member that runs as it should stays up: run again on all of them, this would take the majority away.
if [[ -n $changed ]] || ! systemctl --quiet is-active etcd; then systemctl restart etcd; fi
