#!/usr/bin/env bash
# Lets the management control plane upload etcd snapshots to one directory, but not read, list or delete them.
# Usage: backup/grant-access.sh BUCKET/DIRECTORY [ROLE].
#
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=../variables.sh
. ./variables.sh

refuse() {
  echo "No access granted: $*" >&2
  exit 1
}

target=${1:-}
target=${target%/}
role=${2:-control-plane.management.cluster-api-provider-aws.sigs.k8s.io}
[[ $target =~ ^[a-z0-9.-]+/[[:alnum:]/._-]+$ ]] || refuse "expected BUCKET/DIRECTORY, such as snapshots/mc1."
case ${role%.cluster-api-provider-aws.sigs.k8s.io} in control-plane | nodes)
  refuse "workload clusters share the role $role." ;;
esac

aws iam put-role-policy --role-name "$role" --policy-name "etcd-snapshot-${target//\//+}" --policy-document '{
  "Version": "2012-10-17",
  "Statement": [{
    "Effect": "Allow",
    "Action": ["s3:PutObject", "s3:AbortMultipartUpload"],
    "Resource": "arn:aws:s3:::'"$target"'/*"
  }]
}'
