# Scrapes the API server, kubelets, ((if stackedEtcd: etcd, ))((if ownControlPlane: kube-scheduler,
# kube-controller-manager, ))cert-manager, Prometheus and Alertmanager. ((if managed: The cloud provider does not expose
# metrics for etcd, kube-scheduler or kube-controller-manager.)) ((if ownControlPlane: By default, kubeadm binds control
# plane metrics to 127.0.0.1; kubeadm/((etcd))-etcd.yaml overrides this.)) ((if externalEtcd: External etcd is scraped
# by each management cluster's etcd-metrics.yaml.)) The Prometheus Operator creates the kubelet Service.

# The alerts and the dashboard depend on these monitors. The component label of the kubernetes Service becomes the job
# label that the alerts use. Container and certificate metrics carry their own pod and namespace labels, which
# honorLabels preserves. All monitors use the scrape interval of their Prometheus.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kube-apiserver
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  jobLabel: component
  namespaceSelector:
    matchNames:
      - default
  selector:
    matchLabels:
      component: apiserver
      provider: kubernetes
  endpoints:
    - port: https
      scheme: https
      authorization:
        credentials:
          name: headroom-metrics
          key: token
      tlsConfig:
        insecureSkipVerify: true
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kubelet
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  jobLabel: k8s-app
  namespaceSelector:
    matchNames:
      - kube-system
  selector:
    matchLabels:
      k8s-app: kubelet
  endpoints:
    - port: https-metrics
      scheme: https
      authorization:
        credentials:
          name: headroom-metrics
          key: token
      tlsConfig:
        insecureSkipVerify: true
      honorLabels: true
    - port: https-metrics
      path: /metrics/cadvisor
      scheme: https
      authorization:
        credentials:
          name: headroom-metrics
          key: token
      tlsConfig:
        insecureSkipVerify: true
      honorLabels: true
---
((if stackedEtcd)):
  apiVersion: monitoring.coreos.com/v1
  kind: PodMonitor
  metadata:
    name: etcd
    namespace: monitoring
    labels:
      app.kubernetes.io/part-of: headroom
  spec:
    jobLabel: component
    namespaceSelector:
      matchNames:
        - kube-system
    selector:
      matchLabels:
        component: etcd
    podMetricsEndpoints:
      - relabelings:
          - sourceLabels:
              - __meta_kubernetes_pod_ip
            targetLabel: __address__
            replacement: $1:2381
---
((if ownControlPlane)):
  apiVersion: monitoring.coreos.com/v1
  kind: PodMonitor
  metadata:
    name: kube-scheduler
    namespace: monitoring
    labels:
      app.kubernetes.io/part-of: headroom
  spec:
    jobLabel: component
    namespaceSelector:
      matchNames:
        - kube-system
    selector:
      matchLabels:
        component: kube-scheduler
    podMetricsEndpoints:
      - scheme: https
        authorization:
          credentials:
            name: headroom-metrics
            key: token
        tlsConfig:
          insecureSkipVerify: true
        relabelings:
          - sourceLabels:
              - __meta_kubernetes_pod_ip
            targetLabel: __address__
            replacement: $1:10259
---
((if ownControlPlane)):
  apiVersion: monitoring.coreos.com/v1
  kind: PodMonitor
  metadata:
    name: kube-controller-manager
    namespace: monitoring
    labels:
      app.kubernetes.io/part-of: headroom
  spec:
    jobLabel: component
    namespaceSelector:
      matchNames:
        - kube-system
    selector:
      matchLabels:
        component: kube-controller-manager
    podMetricsEndpoints:
      - scheme: https
        authorization:
          credentials:
            name: headroom-metrics
            key: token
        tlsConfig:
          insecureSkipVerify: true
        relabelings:
          - sourceLabels:
              - __meta_kubernetes_pod_ip
            targetLabel: __address__
            replacement: $1:10257
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: cert-manager
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  namespaceSelector:
    matchNames:
      - cert-manager
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
  podMetricsEndpoints:
    - port: http-metrics
      honorLabels: true
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: prometheus
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  namespaceSelector:
    matchNames:
      - monitoring
  selector:
    matchLabels:
      operated-prometheus: "true"
  endpoints:
    - port: web
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: alertmanager
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  namespaceSelector:
    matchNames:
      - monitoring
  selector:
    matchLabels:
      operated-alertmanager: "true"
  endpoints:
    - port: web
