#!/usr/bin/env bash
# Lets the management cluster upload etcd snapshots to a bucket, but not read, list or delete them.
# Usage: backup/grant-access.sh BUCKET [SERVICE_ACCOUNT]. The default is the account of the machines in
# MANAGEMENT_GCP_PROJECT.
#
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=../variables.sh
. ./variables.sh

refuse() {
  echo "No access granted: $*" >&2
  exit 1
}

project_number() { gcloud projects describe "$1" --format 'value(projectNumber)'; }

bucket=${1:-}
account=${2:-}
[[ $bucket =~ ^[a-z0-9._-]+$ ]] || refuse "expected a bucket name, such as snapshots."
if [[ -z $account ]]; then
  [[ -n $MANAGEMENT_GCP_PROJECT ]] || refuse "set MANAGEMENT_GCP_PROJECT to the management cluster's project."
  account=$(project_number "$MANAGEMENT_GCP_PROJECT")-compute@developer.gserviceaccount.com
fi

# Workload cluster machines often have the Editor role, which covers their project's accounts and buckets.
shared=$(project_number "$GCP_PROJECT")
if [[ $account == "$shared-compute@"* || $account == *"@$GCP_PROJECT.iam."* ]]; then
  refuse "$account belongs to $GCP_PROJECT, the project of the workload clusters."
fi
shared_buckets=$(gcloud storage buckets list --project "$GCP_PROJECT" --format 'value(name)')
if grep -qxF -e "$bucket" <<<"$shared_buckets"; then
  refuse "the bucket $bucket belongs to $GCP_PROJECT, the project of the workload clusters."
fi

gcloud storage buckets add-iam-policy-binding "gs://$bucket" \
  --member "serviceAccount:$account" --role roles/storage.objectCreator
