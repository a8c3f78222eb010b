// Names the variables in values.sh that hold addresses for manifests. addresses.ts describes each variable.

export const GIT_REPOSITORY_URL = "GIT_REPOSITORY_URL";
export const ETCD_ENDPOINTS = "ETCD_ENDPOINTS";

export const etcdTargetsVariable = (siteId: string): string => `ETCD_METRICS_TARGETS_${toSuffix(siteId)}`;
export const sidecarsVariable = (siteId: string): string => `THANOS_SIDECARS_${toSuffix(siteId)}`;

const toSuffix = (siteId: string): string => siteId.toUpperCase().replace(/\W/g, "_");
