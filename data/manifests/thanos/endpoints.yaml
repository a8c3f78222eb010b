# The endpoints for Thanos Query. The Store Gateway serves data older than 2 hours, and the sidecars serve recent data.
# Every sidecar is listed, so that Prometheus replicas fill each other's gaps. Set the sidecar addresses with
# THANOS_SIDECARS_* in values.sh. Per-endpoint certificates require Thanos v0.42 or later.
apiVersion: v1
kind: ConfigMap
metadata:
  name: thanos-endpoints
  namespace: monitoring
data:
  endpoints.yaml: ((endpoints))
