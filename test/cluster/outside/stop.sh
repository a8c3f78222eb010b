# Where STOPS names a file, each call that changes a cluster or a cloud fails the first time, as if the connection had broken.
refuse() {
  echo "${0##*/}: $*" >&2
  exit 1
}
case ${0##*/} in
kubectl) changes='apply|patch|wait' step=${*:1:6} ;; # its create only prints here
clusterawsadm) changes='create[a-z-]*' step="${*:1:3} $(cksum <"${5:-/dev/null}")" ;; # its file has a random name
*) changes='init|upgrade|move|register|create[a-z-]*|update-oidc|add-iam-policy-binding' step=$* ;;
esac
if [[ -n ${STOPS:-} && " $* " =~ \ ($changes)\  ]]; then
  step="${KUBECONFIG##*/} ${0##*/} ${step//$'\n'/ }"
  if [[ ${*: -1} == - ]]; then
    input=$(cat)
    step+=" $(cksum <<<"$input")"
    exec <<<"$input"
  fi
  if ! grep -qsxF -e "$step" "$STOPS"; then
    echo "$step" >>"$STOPS"
    refuse "connection reset"
  fi
fi

# What a cloud has, a line for each thing in the file CLOUD.
has() { grep -qsxF -e "$*" "$CLOUD"; }
keep() { has "$@" || echo "$*" >>"$CLOUD"; }

# takes FLAG[=]... -- ARGUMENT...: refuses any other flag, and has the value of each that ends in = in flag[NAME]
takes() {
  local known=" "
  declare -gA flag=()
  words=()
  while [[ $1 != -- ]]; do known+="--$1 " && shift; done
  while shift && (($#)); do
    if [[ $known == *" $1= "* && $# -gt 1 ]]; then flag[${1#--}]=$2 && shift
    elif [[ $known == *" $1 "* ]]; then flag[${1#--}]=yes
    elif [[ $1 == -* ]]; then refuse "unknown flag: $1"
    else words+=("$1"); fi
  done
}
