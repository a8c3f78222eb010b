#!/usr/bin/env bash
# Creates an S3 gateway endpoint in the VPC of the management cluster in the current kubectl context. The endpoint is
# free, and keeps traffic to buckets in the same region away from the NAT gateways, which charge per GB. It is added to
# every route table in the VPC that has no S3 endpoint, which resets open connections to S3. The script is safe to rerun.
#
set -euo pipefail
kubectl=${KUBECTL:-kubectl}

fields='{.spec.providerID} {.metadata.labels.topology\.kubernetes\.io/region}'
nodes=$("$kubectl" get nodes -o jsonpath="{range .items[*]}$fields"'{"\n"}{end}')
if ! read -r node region < <(grep -E '^aws://.*/i-[0-9a-f]+ .' <<<"$nodes"); then
  echo "No node in the current kubectl context is an EC2 instance. Switch to the management cluster." >&2
  exit 1
fi
ec2() { aws ec2 "$@" --region "$region" --output text; }
service=com.amazonaws.$region.s3
vpc=$(ec2 describe-instances --instance-ids "${node##*/}" --query 'Reservations[].Instances[].VpcId')
in_vpc=Name=vpc-id,Values=$vpc

tables=$(ec2 describe-route-tables --filters "$in_vpc" --query 'RouteTables[].RouteTableId')
routed=$(ec2 describe-vpc-endpoints --filters "$in_vpc" "Name=service-name,Values=$service" \
  --query 'VpcEndpoints[].RouteTableIds[]')
missing=()
for table in $tables; do
  if ! grep -qw -- "$table" <<<"$routed"; then missing+=("$table"); fi
done
if ((${#missing[@]} == 0)); then
  echo "Every route table in $vpc already has an S3 gateway endpoint."
  exit
fi

# CAPA cannot delete a VPC that has an endpoint, and deletes only the endpoints that carry the VPC's ownership tag.
owner=$(ec2 describe-tags --filters "Name=resource-id,Values=$vpc" Name=value,Values=owned \
  'Name=key,Values=sigs.k8s.io/cluster-api-provider-aws/cluster/*' --query 'Tags[].Key')
tags="{Key=headroom-role,Value=management}"
if [[ -n $owner ]]; then tags+=",{Key=$owner,Value=owned}"; fi
endpoint=$(ec2 create-vpc-endpoint --vpc-id "$vpc" --vpc-endpoint-type Gateway --service-name "$service" \
  --route-table-ids "${missing[@]}" --tag-specifications "ResourceType=vpc-endpoint,Tags=[$tags]" \
  --query VpcEndpoint.VpcEndpointId)
echo "Created $endpoint in $vpc."
