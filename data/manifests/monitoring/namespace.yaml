# The namespace for alerts, monitors, Prometheus and Thanos. Apply it first.
apiVersion: v1
kind: Namespace
metadata:
  name: monitoring
