#!/usr/bin/env bash
# Restores this member of etcd from a snapshot. Run it on every member with the same snapshot and the same MEMBERS, while
# neither an API server nor etcd runs anywhere: together the members are one new cluster.
#
# NAME=node-1 MEMBERS=node-1=https://10.0.0.1:2380,node-2=... restore.sh SNAPSHOT
set -euo pipefail

snapshot=${1:?"the snapshot, the same file on every member"}
name=${NAME:?"the name of this member; kubeadm gives it that of the node"}
members=${MEMBERS:?"all members, name=https://address:2380,..."}
data=${DATA_DIR:-/var/lib/etcd}
manifests=${MANIFESTS:-/etc/kubernetes/manifests}
# Members find each other by it. Give all of them another one to restore the same snapshot a second time.
token=${TOKEN:-restored-$(sha256sum "$snapshot" | cut -c 1-12)}
etcdutl=${ETCDUTL:-etcdutl}
revisions=1000000000

refuse() {
  echo "Nothing is restored: $1" >&2
  exit 1
}

peer=$(tr , '\n' <<<"$members" | awk -F= -v name="$name" '$1 == name {print $2}')
if [[ -z $peer ]]; then refuse "MEMBERS has no $name"; fi
# Run again on a member that is restored, this would put away what etcd has written since.
if [[ -e $data/member/$token ]]; then
  echo "$name is restored from this snapshot already: give all members another TOKEN to do it again."
  exit 0
fi
for component in kube-apiserver etcd; do
  if [[ -e $manifests/$component.yaml ]]; then refuse "move $manifests/$component.yaml away, on every node"; fi
done
if [[ -e $data/member/snap/db ]] && ! flock --nonblock "$data/member/snap/db" true; then
  refuse "etcd still runs here: stop it on every member"
fi

# Clients such as the API server keep what they have read by its revision, which must never go back.
raise=()
if [[ $("$etcdutl" snapshot restore --help 2>&1) == *--bump-revision* ]]; then
  raise=(--bump-revision="$revisions" --mark-compacted)
else
  echo "This $etcdutl cannot raise the revision, as v3.5.10 does: restart the kubelets and all pods that watch the API server." >&2
fi

restored=$data/restored
rm -rf "$restored" # of a run that broke off
ETCDCTL_API=3 "$etcdutl" snapshot restore "$snapshot" --data-dir="$restored" --name="$name" \
  --initial-cluster="$members" --initial-cluster-token="$token" --initial-advertise-peer-urls="$peer" \
  ${raise[@]+"${raise[@]}"}
touch "$restored/member/$token"
chown -R --reference="$data" "$restored"
if [[ -e $data/member ]]; then
  old=$data/member.$(date -u +%Y%m%dT%H%M%SZ)
  mv "$data/member" "$old"
  echo "What was there before is in $old: delete it once the cluster works."
fi
mv "$restored/member" "$data/member"
rmdir "$restored"
echo "$name is restored. Start etcd when every member is."
