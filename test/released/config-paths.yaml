# What `headroom config --with all` wrote; of several management clusters and shards the first.
NKP:
  scenario: {clusters: 60}
  paths: >-
    README.md controllers/cluster-api/core-resources.yaml controllers/cluster-api/kcp-resources.yaml
    controllers/cluster-api/cabpk-resources.yaml controllers/infrastructure/capx-resources.yaml
    controllers/cluster-api/kustomization.yaml controllers/infrastructure/kustomization.yaml controllers/beside/kustomization.yaml
    controllers/credentials.yaml controllers/fetch-components.sh controllers/kustomization.yaml controllers/install.sh
    controllers/patch-controllers.sh operator/providers.yaml controllers/README.md clusters/label-clusters.sh
    priority/cluster-api.yaml kubeadm/stacked-etcd.yaml kubeadm/external-etcd.yaml etcd/start-member.sh etcd/certificates.sh
    etcd/install-member.sh kubeadm/patches/etcd0+json.yaml kubeadm/patches/kube-apiserver0+json.yaml
    kubeadm/patches/kube-controller-manager0+json.yaml kubeadm/patches/kube-scheduler0+json.yaml scheduler/kube-scheduler-config.yaml
    monitoring/namespace.yaml monitoring/prometheus-rule.yaml monitoring/token.yaml monitoring/pod-monitor.yaml
    monitoring/service-monitor.yaml monitoring/component-monitors.yaml monitoring/prometheus-access.yaml
    monitoring/kube-state-metrics-config.yaml monitoring/kube-state-metrics-access.yaml monitoring/kube-state-metrics-monitor.yaml
    monitoring/alertmanager.yaml alerting/routing.yaml monitoring/dashboard.json monitoring/stack-values.yaml
    monitoring/kustomization.yaml clusters/template-cluster.yaml clusters/credentials.yaml clusters/upstream/build.sh
    clusters/upstream/variables.sh clusters/upstream/cluster/kustomization.yaml clusters/upstream/cluster/health-checks.yaml
    clusters/addons.yaml clusterclass/cluster-class.yaml clusterclass/cluster.yaml argo-cd/project.yaml argo-cd/application-set.yaml
    priority/kustomization.yaml policies/kustomization.yaml regions/region-1/mc1/kustomization.yaml
    regions/region-1/mc1/clusters/kustomization.yaml regions/region-1/mc1/clusters/namespaces.yaml
    regions/region-1/mc1/prometheus.yaml backup/README.md backup/clusters.sh backup/velero-schedule.yaml backup/hold-managers.sh
    backup/compare-clusters.sh backup/snapshot.sh backup/restore.sh backup/encryption.yaml etcd/maintain.sh
    scale-test/create-clusters.sh
shards:
  scenario: {clusters: 400, machines: 9000, provider: aws, layout: sharded}
  paths: >-
    README.md controllers/cluster-api/core-resources.yaml controllers/cluster-api/kcp-resources.yaml
    controllers/cluster-api/cabpk-resources.yaml controllers/cluster-api/capa-resources.yaml
    controllers/cluster-api/kustomization.yaml controllers/beside/kustomization.yaml controllers/credentials.yaml
    controllers/fetch-components.sh shards/namespaces.yaml shards/webhook-owner/kustomization.yaml shards/shard-1/kustomization.yaml
    shards/shard-1/issuer-names.yaml controllers/README.md clusters/label-clusters.sh priority/cluster-api.yaml
    kubeadm/stacked-etcd.yaml kubeadm/external-etcd.yaml etcd/start-member.sh etcd/certificates.sh etcd/install-member.sh
    kubeadm/patches/etcd0+json.yaml kubeadm/patches/kube-apiserver0+json.yaml kubeadm/patches/kube-controller-manager0+json.yaml
    kubeadm/patches/kube-scheduler0+json.yaml scheduler/kube-scheduler-config.yaml monitoring/namespace.yaml
    monitoring/prometheus-rule.yaml monitoring/token.yaml monitoring/pod-monitor.yaml monitoring/component-monitors.yaml
    monitoring/prometheus-access.yaml monitoring/kube-state-metrics-config.yaml monitoring/kube-state-metrics-access.yaml
    monitoring/kube-state-metrics-monitor.yaml monitoring/alertmanager.yaml alerting/routing.yaml monitoring/dashboard.json
    monitoring/stack-values.yaml monitoring/kustomization.yaml clusters/template-cluster.yaml clusters/upstream/build.sh
    clusters/upstream/variables.sh clusters/upstream/cluster/kustomization.yaml clusters/upstream/cluster/health-checks.yaml
    clusters/addons.yaml clusterclass/cluster-class.yaml clusterclass/cluster.yaml argo-cd/project.yaml argo-cd/application-set.yaml
    priority/kustomization.yaml policies/kustomization.yaml regions/region-1/mc1/kustomization.yaml
    regions/region-1/mc1/clusters/kustomization.yaml regions/region-1/mc1/clusters/namespaces.yaml
    regions/region-1/mc1/prometheus.yaml backup/README.md backup/clusters.sh backup/velero-schedule.yaml backup/hold-managers.sh
    backup/compare-clusters.sh backup/snapshot.sh backup/restore.sh backup/encryption.yaml etcd/maintain.sh
    scale-test/create-clusters.sh
etcd of its own:
  scenario: {clusters: 300, provider: openstack, etcdNodes: own}
  paths: >-
    README.md controllers/cluster-api/core-resources.yaml controllers/cluster-api/kcp-resources.yaml
    controllers/cluster-api/cabpk-resources.yaml controllers/cluster-api/capo-arguments.yaml
    controllers/cluster-api/capo-resources.yaml controllers/cluster-api/kustomization.yaml controllers/beside/kustomization.yaml
    controllers/fetch-components.sh controllers/kustomization.yaml controllers/install.sh controllers/patch-controllers.sh
    operator/providers.yaml controllers/README.md clusters/label-clusters.sh priority/cluster-api.yaml kubeadm/stacked-etcd.yaml
    kubeadm/external-etcd.yaml etcd/start-member.sh etcd/certificates.sh etcd/install-member.sh
    kubeadm/patches/kube-apiserver0+json.yaml kubeadm/patches/kube-controller-manager0+json.yaml
    kubeadm/patches/kube-scheduler0+json.yaml scheduler/kube-scheduler-config.yaml monitoring/namespace.yaml
    monitoring/prometheus-rule.yaml monitoring/token.yaml monitoring/pod-monitor.yaml monitoring/component-monitors.yaml
    monitoring/prometheus-access.yaml monitoring/kube-state-metrics-config.yaml monitoring/kube-state-metrics-access.yaml
    monitoring/kube-state-metrics-monitor.yaml monitoring/alertmanager.yaml alerting/routing.yaml monitoring/dashboard.json
    monitoring/stack-values.yaml monitoring/kustomization.yaml clusters/template-cluster.yaml clusters/shared.yaml
    clusters/credentials.yaml clusters/upstream/build.sh clusters/upstream/variables.sh clusters/upstream/cluster/kustomization.yaml
    clusters/upstream/cluster/health-checks.yaml clusters/addons.yaml clusterclass/cluster-class.yaml clusterclass/cluster.yaml
    argo-cd/project.yaml argo-cd/application-set.yaml priority/kustomization.yaml policies/kustomization.yaml
    regions/region-1/mc1/kustomization.yaml regions/region-1/mc1/clusters/kustomization.yaml
    regions/region-1/mc1/clusters/namespaces.yaml regions/region-1/mc1/etcd-metrics.yaml regions/region-1/mc1/prometheus.yaml
    backup/README.md backup/clusters.sh backup/velero-schedule.yaml backup/hold-managers.sh backup/compare-clusters.sh
    backup/snapshot.sh backup/restore.sh backup/encryption.yaml etcd/maintain.sh scale-test/create-clusters.sh
metrics of all:
  scenario: {clusters: 1800, provider: metal3, centraliseMetrics: true, regions: [{name: a, share: 0.34}, {name: b, share: 0.33}, {name: c, share: 0.33}]}
  paths: >-
    README.md controllers/cluster-api/core-resources.yaml controllers/cluster-api/kcp-resources.yaml
    controllers/cluster-api/cabpk-resources.yaml controllers/cluster-api/capm3-arguments.yaml
    controllers/cluster-api/capm3-resources.yaml controllers/cluster-api/bmo-arguments.yaml controllers/cluster-api/bmo-resources.yaml
    controllers/cluster-api/kustomization.yaml controllers/beside/kustomization.yaml controllers/fetch-components.sh
    controllers/kustomization.yaml controllers/install.sh controllers/patch-controllers.sh operator/providers.yaml
    controllers/README.md clusters/label-clusters.sh priority/cluster-api.yaml kubeadm/stacked-etcd.yaml kubeadm/external-etcd.yaml
    etcd/start-member.sh etcd/certificates.sh etcd/install-member.sh kubeadm/patches/etcd0+json.yaml
    kubeadm/patches/kube-apiserver0+json.yaml kubeadm/patches/kube-controller-manager0+json.yaml
    kubeadm/patches/kube-scheduler0+json.yaml scheduler/kube-scheduler-config.yaml monitoring/namespace.yaml
    monitoring/prometheus-rule.yaml monitoring/token.yaml monitoring/pod-monitor.yaml monitoring/service-monitor.yaml
    monitoring/component-monitors.yaml monitoring/prometheus-access.yaml monitoring/kube-state-metrics-config.yaml
    monitoring/kube-state-metrics-access.yaml monitoring/kube-state-metrics-monitor.yaml monitoring/alertmanager.yaml
    alerting/routing.yaml monitoring/dashboard.json monitoring/stack-values.yaml monitoring/kustomization.yaml
    clusters/template-cluster.yaml clusters/shared.yaml clusters/upstream/build.sh clusters/upstream/variables.sh
    clusters/upstream/cluster/kustomization.yaml clusters/upstream/cluster/health-checks.yaml clusters/addons.yaml
    clusterclass/cluster-class.yaml clusterclass/cluster.yaml argo-cd/project.yaml argo-cd/application-set.yaml
    priority/kustomization.yaml policies/kustomization.yaml regions/a/mc1/kustomization.yaml regions/a/mc1/clusters/kustomization.yaml
    regions/a/mc1/clusters/namespaces.yaml regions/a/mc1/prometheus.yaml regions/a/mc1/thanos-sidecar.yaml object-store/secret.yaml
    object-store/kustomization.yaml thanos/start-sidecar.sh thanos/endpoints.yaml thanos/certificate.yaml thanos/query.yaml
    thanos/store.yaml thanos/compact.yaml thanos/kustomization.yaml monitoring/remote-write.yaml clusters/metrics-agent.yaml
    backup/README.md backup/clusters.sh backup/velero-schedule.yaml backup/hold-managers.sh backup/compare-clusters.sh
    backup/snapshot.sh backup/restore.sh backup/encryption.yaml etcd/maintain.sh scale-test/create-clusters.sh
