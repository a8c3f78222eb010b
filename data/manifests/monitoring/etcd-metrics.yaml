# Scrapes the external etcd members of ((id)). Without these metrics, no etcd alert can fire. Set the targets with
# ((targetsVariable)) in values.sh. etcd/start-member.sh serves metrics on port 2381.
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: etcd
  namespace: monitoring
  labels:
    app.kubernetes.io/part-of: headroom
spec:
  staticConfigs:
    - targets:
        - ((members))
      labels:
        job: etcd
  metricsPath: /metrics
  scrapeInterval: ((interval))
  scrapeTimeout: ((timeout))
