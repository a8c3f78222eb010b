#!/usr/bin/env bash
# Has clusterctl fetch the template that the provider ships and tests, and puts on top what the plan adds, as
# template-SIZE.yaml. What it writes can lie in Git, but for filled-in credentials. cluster.sh runs it.
#
# ./build.sh VERSION: without one it takes that of the management cluster.
# FLAVOR names another template of the same release.
# shellcheck disable=SC1091,SC2016 # variables of the template stay as they are
set -euo pipefail
cd "$(dirname "$0")"

provider=((provider))
kubectl=${KUBECTL:-kubectl}
command=("${CLUSTERCTL:-clusterctl}" generate cluster name-of-cluster --infrastructure "$provider${1:+:$1}"
  --flavor "${FLAVOR:-}" --target-namespace namespace-of-cluster)

# What the template asks for stays a variable, unless it gets a value below or in a variables.sh beside this.
required=$("${command[@]}" --list-variables | sed -n '/^Required/,/^$/s/^ *- \([A-Z0-9_]*\).*/\1/p')
for name in $required; do export "$name=\${$name}"; done
((values))
if [[ -e variables.sh ]]; then . ./variables.sh; fi
text=$("${command[@]}" --kubernetes-version v99.98.97)

# ConfigMaps, Secrets and their sets get the name of the cluster, or the next cluster in the namespace would replace them.
shared=$(awk '
  /^---$/ { kind = "" }
  /^kind: (ConfigMap|Secret|ClusterResourceSet)$/ { kind = $2 }
  /^[a-z]/ { in_metadata = /^metadata:/ }
  in_metadata && kind != "" && /^  name: / && !/name-of-cluster|[$]/ { print $2 }' <<<"$text" | sort -u | tr '\n' ' ')
text=$(awk -v names="$shared" '
  BEGIN { count = split(names, each, " "); for (i = 1; i <= count; i++) is_shared[each[i]] = 1 }
  /^---$/ { kind = "" }
  /^kind: / { kind = $2 }
  $1 == "name:" && ($2 in is_shared) && (kind == "ClusterResourceSet" || /^  name: /) { sub(/name: /, "name: name-of-cluster-") }
  { print }' <<<"$text")

# Several cluster.sh runs can build at the same time, so each file is replaced in one step.
replace() { cat >"$1.$$" && mv "$1.$$" "$1"; }

# In quotes what is filled in stays text, also where it is a number. A password is a block, as it may have quotes itself.
quote='s/(: |- )(\$\{[A-Z0-9_]+\})$/\1"\2"/'
sed -E -e '/^  namespace: namespace-of-cluster$/d' -e 's/namespace-of-cluster/${NAMESPACE}/g' \
  -e 's/name-of-cluster/${CLUSTER_NAME}/g' \
  -e 's/v99\.98\.97/${KUBERNETES_VERSION}/g' -e 's/99\.98\.97/${KUBERNETES_VERSION#v}/g' \
  -e '/^stringData:/,/^---$/s/^( *)([^ ]+): (\$\{[A-Z0-9_]+\})$/\1\2: |-\
\1  \3/' -e "$quote" <<<"$text" | awk -v suffix=".$$.new" '
  function put(file) {
    file = (is_secret ? "credentials.yaml" : "template.yaml") suffix
    if (text != "") printf "%s%s", (written[file]++ ? "---\n" : ""), text >file
    text = ""
    is_secret = 0
  }
  /^---$/ { put(); next }
  /^kind: Secret$/ { is_secret = 1 }
  { text = text $0 "\n" }
  END { put() }'
for file in *."$$".new; do mv "$file" "${file%".$$.new"}"; done

for file in */kustomization.yaml; do
  size=${file%/*}
  replace "$size/template.yaml" <template.yaml
  text=$("$kubectl" kustomize "$size")
  sed -E "$quote" <<<"$text" | replace "template-$size.yaml"
done
