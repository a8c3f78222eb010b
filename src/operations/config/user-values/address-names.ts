// Names the variables in values.sh that hold addresses for manifests. addresses.ts describes each variable.

export const GIT_REPOSITORY_URL_VARIABLE = "GIT_REPOSITORY_URL";
export const ETCD_ENDPOINTS_VARIABLE = "ETCD_ENDPOINTS";

export const formatEtcdTargetsVariableName = (siteId: string): string => `ETCD_METRICS_TARGETS_${toSuffix(siteId)}`;
export const formatThanosSidecarsVariableName = (siteId: string): string => `THANOS_SIDECARS_${toSuffix(siteId)}`;

const toSuffix = (siteId: string): string => siteId.toUpperCase().replace(/\W/g, "_");
