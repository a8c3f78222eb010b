# The objects that all pods of a Thanos component share: its Service, and optionally a ConfigMap and a disruption budget.
apiVersion: v1
kind: Service
metadata:
  name: ((name))
  namespace: monitoring
  labels: &labels
    app.kubernetes.io/name: ((name))
  annotations: ((serviceAnnotations))
spec:
  trafficDistribution: ((trafficDistribution))
  ((if holdsSamples)):
    clusterIP: None
  selector: *labels
  ports:
    - ((each ports)):
        name: ((portName))
        port: ((port))
        targetPort: ((portName))
---
((if configMap)):
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: ((configMap))
    namespace: monitoring
  data: ((configData))
---
((if isReplicated)):
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    name: ((name))
    namespace: monitoring
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/name: ((name))
