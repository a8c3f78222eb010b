# Alerts for Thanos failures that would otherwise go unnoticed until metrics are missing. The cluster="" matcher
# excludes series that workload clusters forward.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: headroom-thanos
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  groups:
    - name: thanos
      rules:
        - alert: ThanosCompactorHalted
          expr: thanos_compact_halted{cluster=""} == 1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: A Thanos compactor has halted
            description: Compaction and retention have stopped. Fix the error in the pod log, then restart the pod.
        # Source: Thanos, docs/operating/compactor-backlog.md. A large compaction can keep the queue busy for a day.
        - alert: ThanosCompactorBacklog
          expr: |-
            min by (pod) (min_over_time(thanos_compact_todo_compactions{cluster=""}[1d]))
              > (min by (pod) (min_over_time(thanos_compact_todo_compactions{cluster=""}[1d] offset 1d)) > 0)
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: A Thanos compactor is falling behind
            description: Its queue grew for two days, which delays downsampling and retention. Add CPU or shards.
        - alert: ThanosUploadsFailing
          expr: |-
            increase(thanos_objstore_bucket_operation_failures_total{cluster="", operation=~"upload|exists"}[20m]) > 0
          for: 30m
          labels:
            severity: critical
          annotations:
            summary: Thanos cannot upload blocks or reach its bucket
            description: Blocks that are not uploaded are lost when Prometheus deletes them. Check bucket access.
        - alert: ThanosScratchDiskFilling
          expr: |-
            kubelet_volume_stats_available_bytes{cluster="", persistentvolumeclaim=~"data-thanos-compact-.+"}
              / kubelet_volume_stats_capacity_bytes{cluster=""} < 0.15
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: A Thanos compactor volume is more than 85% full
            description: The compactor halts if its disk fills up. Expand the volume.
        - alert: ThanosIngesterDiskFilling
          expr: |-
            kubelet_volume_stats_available_bytes{cluster="", persistentvolumeclaim=~"data-thanos-ingester-.+"}
              / kubelet_volume_stats_capacity_bytes{cluster=""} < 0.15
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: A Thanos Receive ingester volume is more than 85% full
            description: The ingester rejects samples if its disk fills up. Check its uploads, and expand the volume.
        - alert: ThanosReceiveWritesFailing
          expr: |-
            sum(rate(thanos_receive_forward_requests_total{cluster="", result="error"}[10m]))
              / sum(rate(thanos_receive_forward_requests_total{cluster=""}[10m])) > 0.01
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: Thanos Receive cannot write to an ingester
            description: Some series have fewer copies than planned. Check the thanos-ingester pods.
