# ((about))

# Every Thanos component has the same shape: a workload, its Service, and optionally a ConfigMap and a disruption budget.
apiVersion: apps/v1
kind: ((kind))
metadata:
  name: ((name))
  namespace: monitoring
  labels: &labels
    app.kubernetes.io/name: ((name))
spec:
  replicas: ((replicas))
  ((if holdsSamples)): # The pause lets the routers reconnect to one ingester before the next one restarts.
    podManagementPolicy: Parallel
    minReadySeconds: 60
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      affinity:
        ((if nodeLabel)):
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                preference:
                  matchExpressions:
                    - key: ((nodeLabel))
                      operator: Exists
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: *labels
      ((if nodeLabel)):
        tolerations:
          - key: ((nodeLabel))
            operator: Exists
      ((if holdsSamples)): # An ingester uploads its samples before it exits.
        terminationGracePeriodSeconds: 900
      securityContext:
        runAsNonRoot: true
        runAsUser: 1001
        fsGroup: 1001
      containers:
        - name: ((command))
          image: quay.io/thanos/thanos:((tag))
          args:
            - ((command))
            - ((flags))
          ((if usesPodName)):
            env:
              - name: POD_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: metadata.name
          ports:
            - ((each ports)):
                name: ((portName))
                containerPort: ((port))
          readinessProbe:
            httpGet:
              path: /-/ready
              port: http
          ((if memory)):
            resources:
              requests:
                cpu: ((cpu))
                memory: ((memory))
              limits:
                memory: ((memoryLimit))
          volumeMounts: ((mounts))
      volumes: ((volumes))
  ((if disk)):
    serviceName: ((name))
    volumeClaimTemplates:
      - metadata:
          name: data
        spec:
          accessModes:
            - ReadWriteOnce
          resources:
            requests:
              storage: ((disk))
---
apiVersion: v1
kind: Service
metadata:
  name: ((name))
  namespace: monitoring
  labels: &labels
    app.kubernetes.io/name: ((name))
spec:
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
