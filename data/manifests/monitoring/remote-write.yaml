# The remote write endpoint for workload cluster metrics. Each cluster authenticates with its own client certificate,
# can write only to its own URL path, and is limited to ((rate)) requests per second. Any one replica can hold all
# ((connections)) connections. ((if staysInZone: The load balancer sends requests only to nodes that run a replica, and
# the replicas prefer different zones, so that no request crosses a zone to reach nginx.))

# Certificates are valid for 5 years, because nginx loads its certificate only at startup and clusters receive theirs
# only when metrics.sh runs. nginx does not inspect sample labels. It reads its configuration only at startup, so the
# pods carry a hash of it.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: metrics-writers
  namespace: monitoring
spec:
  ca:
    secretName: metrics-writers-ca
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: remote-write
  namespace: monitoring
spec:
  secretName: remote-write-tls
  dnsNames:
    - remote-write
  usages:
    - server auth
  duration: 43800h
  privateKey:
    rotationPolicy: Always
  issuerRef:
    kind: Issuer
    name: metrics-writers
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: remote-write
  namespace: monitoring
  labels:
    app.kubernetes.io/name: remote-write
data:
  nginx.conf: ((config))
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: remote-write
  namespace: monitoring
  labels:
    app.kubernetes.io/name: remote-write
spec:
  replicas: ((replicas))
  selector:
    matchLabels:
      app.kubernetes.io/name: remote-write
  template:
    metadata:
      labels:
        app.kubernetes.io/name: remote-write
      annotations:
        headroom/config-hash: ((configHash))
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: &replicas
            matchLabels:
              app.kubernetes.io/name: remote-write
        - ((if staysInZone)):
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
            labelSelector: *replicas
            matchLabelKeys: # A rollout must not count the pods that it replaces.
              - pod-template-hash
      containers:
        - name: nginx
          image: nginxinc/nginx-unprivileged:1.28
          ports:
            - name: https
              containerPort: 8443
          readinessProbe:
            tcpSocket:
              port: https
          resources:
            requests:
              cpu: ((cpu))
              memory: ((memory))
          volumeMounts:
            - name: config
              mountPath: /etc/nginx/nginx.conf
              subPath: nginx.conf
            - name: tls
              mountPath: /etc/nginx/tls
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: remote-write
        - name: tls
          secret:
            secretName: remote-write-tls
---
apiVersion: v1
kind: Service
metadata:
  name: remote-write
  namespace: monitoring
  labels:
    app.kubernetes.io/name: remote-write
  ((if annotations)):
    annotations: ((annotations))
spec:
  type: LoadBalancer
  ((if staysInZone)):
    externalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: remote-write
  ports:
    - name: https
      port: 8443
      targetPort: https
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: remote-write
  namespace: monitoring
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: remote-write
