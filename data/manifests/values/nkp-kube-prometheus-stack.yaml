# Gives NKP's Prometheus the planned memory, volume, retention and nodes. No size is below NKP's default.
# nkp-overrides.sh applies this file.

# Source: kommander-applications, kube-prometheus-stack 82.13.6.
prometheus:
  prometheusSpec:
    retention: ((retentionDays))d
    <<: ((placement))
    resources:
      requests:
        memory: ((requestMiB))Mi
      limits:
        memory: ((limitMiB))Mi
    storageSpec:
      volumeClaimTemplate:
        spec:
          resources:
            requests:
              storage: ((diskGiB))Gi
