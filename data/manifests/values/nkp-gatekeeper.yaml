# Raises the memory limit of Gatekeeper's audit pod, which reads every object in the cluster and can outgrow its
# default of 512 MiB. nkp-overrides.sh applies this file.

# Source: NKP 2.18 release notes, NCN-115572.
audit:
  resources:
    limits:
      memory: ((auditMiB))Mi
