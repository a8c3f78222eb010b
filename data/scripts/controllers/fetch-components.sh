#!/usr/bin/env bash
# Downloads the upstream controller manifests that the patches apply to. Specify the latest patch release of each minor
# version, because the flags are verified only for that release. clusterctl reads manifest variables, such as the
# provider address, from the environment.
#
# Usage: ./fetch-components.sh ((versions))
set -euo pipefail
cd "$(dirname "$0")"

((arguments))
export CLUSTER_TOPOLOGY=${CLUSTER_TOPOLOGY:-true}
((if secrets)) # These manifests are committed to Git, so keep clusterctl from writing credentials into them.
((if secrets)) export ((secrets))

((fetched))
