#!/usr/bin/env bash
# Creates or updates separate IAM roles for management clusters and workload clusters. Run it once per account. Only the
# management control plane gets the CAPA controller policy. If your management cluster still uses CAPA's default
# instance profiles, pass the argument "management" and move its machines to the new profiles first.
#
# Each run replaces the configuration of the CloudFormation stacks, so add any clusterawsadm settings of your own here.
set -euo pipefail
cd "$(dirname "$0")/.."
if [[ ${1:-management} != management ]]; then
  echo "Unknown argument: $1. Usage: clusters/aws-iam.sh [management]" >&2
  exit 1
fi
# shellcheck source=../variables.sh
. ./variables.sh

config=$(mktemp)
trap 'rm -f "$config"' EXIT
apply_stack() {
  cat >"$config"
  clusterawsadm bootstrap iam create-cloudformation-stack --config "$config"
}

apply_stack <<'END'
apiVersion: bootstrap.aws.infrastructure.cluster.x-k8s.io/v1beta1
kind: AWSIAMConfiguration
spec:
  stackName: cluster-api-provider-aws-management
  nameSuffix: .management.cluster-api-provider-aws.sigs.k8s.io
  controlPlane:
    enableCSIPolicy: true
  clusterAPIControllers:
    allowedEC2InstanceProfiles:
      - "*.cluster-api-provider-aws.sigs.k8s.io"
  eks:
    defaultControlPlaneRole:
      disable: true # this role has a fixed name, and the other stack creates it
END
if [[ ${1:-} == management ]]; then exit; fi

# Without the Deny statement, these roles could copy the management cluster's disks and read its bootstrap secrets.
apply_stack <<'END'
apiVersion: bootstrap.aws.infrastructure.cluster.x-k8s.io/v1beta1
kind: AWSIAMConfiguration
spec:
  controlPlane:
    enableCSIPolicy: true
    disableClusterAPIControllerPolicyAttachment: true
    extraStatements: &deny-management
      - Effect: Deny
        Action:
          - ec2:*
          - elasticloadbalancing:*
          - secretsmanager:*
        Resource:
          - "*"
        Condition:
          StringEquals:
            aws:ResourceTag/headroom-role: management
  nodes:
    extraStatements: *deny-management
  eks:
    managedMachinePool:
      disable: false # EKS node groups need this role
END
