#!/usr/bin/env bash
# Lets the management control plane upload etcd snapshots to one container, but not delete them. It also gets read
# access, because rclone reads a blob's properties after an upload.
# Usage: backup/grant-access.sh STORAGE_ACCOUNT/CONTAINER IDENTITY.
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
identity=${2:-$MANAGEMENT_AZURE_IDENTITY_NAME}
[[ $target =~ ^[a-z0-9]+/[a-z0-9-]+$ ]] || refuse "expected STORAGE_ACCOUNT/CONTAINER, such as snapshots/mc1."
[[ -n $identity ]] || refuse "expected the management control plane's identity, such as management-cloud-provider."
[[ $identity != "$AZURE_NODE_IDENTITY_NAME" ]] || refuse "workload clusters share the identity $identity."

common=(--subscription "$AZURE_SUBSCRIPTION_ID" --output tsv)
principal=$(az identity show "${common[@]}" --resource-group "$AZURE_IDENTITY_RESOURCE_GROUP" \
  --name "$identity" --query principalId)
account=$(az storage account show "${common[@]}" --name "${target%/*}" --query id)

scope=/subscriptions/$AZURE_SUBSCRIPTION_ID
name="etcd snapshot uploader in $AZURE_SUBSCRIPTION_ID"
blobs=Microsoft.Storage/storageAccounts/blobServices/containers/blobs
role=$(az role definition list --scope "$scope" --name "$name" --query '[].name' --output tsv)
[[ -n $role ]] || role=$(az role definition create "${common[@]}" --query name --role-definition '{
  "Name": "'"$name"'",
  "Actions": [],
  "DataActions": ["'"$blobs"'/read", "'"$blobs"'/write"],
  "AssignableScopes": ["'"$scope"'"]
}')
az role assignment create --role "$role" --scope "$account/blobServices/default/containers/${target#*/}" \
  --assignee-principal-type ServicePrincipal --assignee-object-id "$principal" --output none
