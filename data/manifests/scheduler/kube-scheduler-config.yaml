# kube-scheduler configuration for a cluster with ((nodes)) nodes. Pass it to the scheduler with
# --config.((if needless:  At this size, the defaults are sufficient and this file is optional.))
apiVersion: ((api))
kind: KubeSchedulerConfiguration
clientConnection:
  kubeconfig: /etc/kubernetes/scheduler.conf
  qps: ((qps))
  burst: ((burst))
percentageOfNodesToScore: ((percentage))
