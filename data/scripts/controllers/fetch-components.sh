#!/usr/bin/env bash
# Fetches the manifests that the patches work on. Name the newest patch of each minor: flags are only known to exist there.
# clusterctl takes the variables of the manifests, such as the address of the provider, from the environment.
#
# Fetches the manifests of the managers with clusterctl: ./fetch-components.sh ((versions))
set -euo pipefail
cd "$(dirname "$0")"

((arguments))
export CLUSTER_TOPOLOGY=${CLUSTER_TOPOLOGY:-true}
((if secrets)) # These manifests are for Git: what clusterctl would write into them is left out.
((if secrets)) export ((secrets))

((fetched))
