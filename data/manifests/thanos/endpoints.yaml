# Where Thanos Query asks: the store gateway for what is older than two hours, each sidecar for the rest, so that one
# replica of a Prometheus fills the gaps of the other. The sidecar addresses are THANOS_SIDECARS_* in
# values.sh. Thanos has taken certificates for single endpoints since v0.42.
apiVersion: v1
kind: ConfigMap
metadata:
  name: thanos-endpoints
  namespace: monitoring
data:
  endpoints.yaml: ((endpoints))
