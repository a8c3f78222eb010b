#!/usr/bin/env bash
# Creates the certificates for an external etcd cluster with openssl. They cover the members, the maintenance scripts
# and the API servers. They are valid for 10 years and are not renewed automatically.
#
# Usage: MEMBERS=etcd-0=https://10.0.0.1:2380,etcd-1=... certificates.sh DIRECTORY
# Copy DIRECTORY/NAME/etc to /etc on member NAME, and DIRECTORY/control-plane/etc to /etc on each control plane node.
# Keep ca.key. You need it to add a member or to renew the certificates by running this script again.
set -euo pipefail

folder=${1:?"missing output directory, such as certificates. Use a separate directory per management cluster"}
members=${MEMBERS:?"set it to the list of all members, such as etcd-0=https://10.0.0.1:2380,etcd-1=..."}
days=${DAYS:-3650}
pki=etc/kubernetes/pki

# sign PATH SUBJECT EXTENSIONS SIGNER...: creates a key and its certificate.
sign() {
  local path=$1 subject=$2 extensions=$3
  mkdir -p "$(dirname "$path")"
  (umask 077 && openssl ecparam -name prime256v1 -genkey -noout -out "$path.key")
  openssl req -new -key "$path.key" -subj "$subject" -out "$path.csr"
  openssl x509 -req -in "$path.csr" -days "$days" -set_serial "0x$(openssl rand -hex 8)" \
    -extfile <(printf '%b' "$extensions") -out "$path.new" "${@:4}"
  rm "$path.csr"
  mv "$path.new" "$path.crt"
}

# issue PATH SUBJECT USES [NAMES]: creates a certificate signed by the etcd CA.
issue() {
  local extensions="basicConstraints=critical,CA:FALSE\nkeyUsage=critical,digitalSignature\nextendedKeyUsage=$3\n"
  sign "$1" "$2" "$extensions${4:+subjectAltName=$4\n}" -CA "$folder/ca.crt" -CAkey "$folder/ca.key"
}

mkdir -p "$folder"
echo '*' >"$folder/.gitignore"
echo '*' >"$folder/.gitignore" # never commit keys
if [[ ! -e $folder/ca.crt ]]; then
  sign "$folder/ca" /CN=etcd-ca "basicConstraints=critical,CA:TRUE\nkeyUsage=critical,digitalSignature,keyCertSign\n" \
    -signkey "$folder/ca.key"
fi

IFS=, read -r -a each <<<"$members"
for member in "${each[@]}"; do
  name=${member%%=*}
  address=${member#*://}
  address=${address%:*}
  kind=DNS
  if [[ $address =~ ^[0-9.]+$|: ]]; then kind=IP; fi
  names="DNS:$name,DNS:localhost,IP:127.0.0.1,IP:::1,$kind:$(tr -d '[]' <<<"$address")"
  own=$folder/$name/$pki/etcd
  issue "$own/server" "/CN=$name" serverAuth,clientAuth "$names"
  issue "$own/peer" "/CN=$name" serverAuth,clientAuth "$names"
  issue "$own/healthcheck-client" /CN=kube-etcd-healthcheck-client clientAuth
  cp "$folder/ca.crt" "$own/"
done

issue "$folder/control-plane/$pki/apiserver-etcd-client" /CN=kube-apiserver-etcd-client clientAuth
mkdir -p "$folder/control-plane/$pki/etcd"
cp "$folder/ca.crt" "$folder/control-plane/$pki/etcd/"
