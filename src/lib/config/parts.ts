/** What `--with` adds to the files of a plan. */
export const parts = [
  {name: "bootstrap", about: "Bootstrap files to create the first management cluster with Cluster API"},
  {name: "external-etcd", about: "External etcd on dedicated nodes"},
  {name: "kubeadm", about: "kubeadm configuration for a new control plane"},
  {
    name: "patches",
    about: "Patches for an existing control plane, plus scheduler configuration, etcd maintenance and Secret encryption"
  },
  {name: "priority", about: "API Priority and Fairness settings for Cluster API"},
  {name: "thanos", about: "Thanos for centralized metrics"},
  {name: "shards", about: "Sharded controllers"},
  {name: "kustomize", about: "Controller installation with clusterctl or Kustomize"},
  {name: "operator", about: "Controller installation with the Cluster API Operator"},
  {name: "templates", about: "Headroom's cluster templates, in addition to the provider's templates"},
  {name: "clusterclass", about: "Custom ClusterClass"},
  {name: "scale-test", about: "Scale test that creates the planned number of workload clusters"},
  {name: "compare", about: "Script that checks clusters after a restore (omitted by default for small fleets)"},
  {name: "velero", about: "Velero backup schedule"},
  {name: "monitors", about: "Monitoring resources as separate files"},
  {name: "gitops", about: "Kustomize directory tree for Argo CD, including Thanos"}
] as const;

export type PartName = (typeof parts)[number]["name"];

export const partNames: readonly string[] = ["all", ...parts.map(({name}) => name)];
