#!/usr/bin/env bash
# Grants the identity of the management cluster nodes read, write and delete access to the metrics bucket. Run it once
# per identity. Every node with that identity gets access, so use one that workload clusters do not share.
# ((if hasResidency: Pass the management cluster's name as the second argument, because its region determines the bucket.))
#
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=variables.sh
. ./variables.sh

((if hasResidency)) case ${2:?"Specify the management cluster name as the second argument"} in
((regionalBuckets))
((if hasResidency)) esac
((if aws)) role=${1:?"Usage: $0 NODE_IAM_ROLE_NAME"}
((if aws)) name=$(tr '[:upper:]' '[:lower:]' <<<"$role") # IAM ignores case
((if aws)) case ${name%.cluster-api-provider-aws.sigs.k8s.io} in control-plane | controllers | nodes | eks-nodegroup)
((if aws))   echo "No access granted: workload clusters share the role $role. Use the management cluster's own node role." >&2
((if aws))   exit 1
((if aws))   ;;
((if aws)) esac
((if aws)) bucket=arn:aws:s3:::${OBJECT_STORE_BUCKET:?}
((if aws)) aws iam put-role-policy --role-name "$role" --policy-name thanos-bucket --policy-document '{
((if aws))   "Version": "2012-10-17",
((if aws))   "Statement": [{
((if aws))     "Effect": "Allow",
((if aws))     "Action": ["s3:ListBucket", "s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:AbortMultipartUpload"],
((if aws))     "Resource": ["'"$bucket"'", "'"$bucket"'/*"]
((if aws))   }]
((if aws)) }'
((if gcp)) account=${1:?"Usage: $0 NODE_SERVICE_ACCOUNT_EMAIL"}
((if gcp)) gcloud storage buckets add-iam-policy-binding "gs://${OBJECT_STORE_BUCKET:?}" \
((if gcp))   --member "serviceAccount:$account" --role roles/storage.objectAdmin
((if azure)) principal=${1:?"Usage: $0 NODE_IDENTITY_PRINCIPAL_ID"}
((if azure)) account=$(az storage account show --name "${AZURE_STORAGE_ACCOUNT:?}" --query id --output tsv)
((if azure)) az role assignment create --assignee-object-id "$principal" --assignee-principal-type ServicePrincipal \
((if azure))   --role "Storage Blob Data Contributor" \
((if azure))   --scope "$account/blobServices/default/containers/${OBJECT_STORE_BUCKET:?}"
