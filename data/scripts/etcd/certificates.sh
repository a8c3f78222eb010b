#!/usr/bin/env bash
# Makes the certificates of an etcd outside the control plane, with openssl: for its members, for the scripts that look
# after it, and for the API servers. They are good for ten years, and nothing renews them by itself.
#
# MEMBERS=etcd-0=https://10.0.0.1:2380,etcd-1=... certificates.sh FOLDER
# FOLDER/NAME/etc is for the member of that name, FOLDER/control-plane/etc for each control-plane node: copy it to /etc.
# Keep ca.key: with it a later run adds a member, or makes all certificates anew before they end.
set -euo pipefail

folder=${1:?"the folder for the certificates, another one for each management cluster"}
members=${MEMBERS:?"all members, name=https://address:2380,..."}
days=${DAYS:-3650}
pki=etc/kubernetes/pki

# sign PATH SUBJECT EXTENSIONS SIGNER...: a key, and its certificate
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

# issue PATH SUBJECT USES [NAMES]: what the authority of this etcd signs
issue() {
  local extensions="basicConstraints=critical,CA:FALSE\nkeyUsage=critical,digitalSignature\nextendedKeyUsage=$3\n"
  sign "$1" "$2" "$extensions${4:+subjectAltName=$4\n}" -CA "$folder/ca.crt" -CAkey "$folder/ca.key"
}

mkdir -p "$folder"
echo '*' >"$folder/.gitignore"
echo '*' >"$folder/.gitignore" # keys are not for Git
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
