// Names the numeric cells of the data tables, for explanations and overrides.

import type {DataRowWithCitation} from "../../common/engine/value.js";

/**
 * The display label and unit of each data table column. The placeholder unit "own" means that each row gives the unit
 * in its `unit` column.
 */
const columnDescriptions: Readonly<Record<string, {label: string; unit: string}>> = {
  nodes: {label: "nodes", unit: "nodes"},
  instances: {label: "instances", unit: "instances"},
  vcpu: {label: "vCPU each", unit: "vCPU"},
  memoryGiB: {label: "memory each", unit: "GiB"},
  storageGB: {label: "disk each", unit: "GB"},
  objectTB: {label: "object storage", unit: "TB"},
  overhead: {label: "overhead", unit: "%"},
  clustersFrom: {label: "min. clusters", unit: "clusters"},
  clustersTo: {label: "max. clusters", unit: "clusters"},
  machinesFrom: {label: "min. machines", unit: "machines"},
  machinesTo: {label: "max. machines", unit: "machines"},
  clusters: {label: "clusters", unit: "clusters"},
  machines: {label: "machines", unit: "machines"},
  etcdMembers: {label: "etcd members", unit: "members"},
  etcdVcpu: {label: "vCPU per etcd member", unit: "vCPU"},
  etcdMemoryGiB: {label: "memory per etcd member", unit: "GiB"},
  apiServers: {label: "API servers", unit: "servers"},
  apiServerVcpu: {label: "vCPU per API server", unit: "vCPU"},
  apiServerMemoryGiB: {label: "memory per API server", unit: "GiB"},
  controllerVcpu: {label: "vCPU per controller", unit: "vCPU"},
  controllerMemoryGiB: {label: "memory per controller", unit: "GiB"},
  iops: {label: "IOPS", unit: "IOPS"},
  latencyMs: {label: "latency", unit: "ms"},
  diskClass: {label: "disk class", unit: ""},
  count: {label: "objects", unit: "objects"},
  bytes: {label: "size", unit: "bytes"},
  series: {label: "series", unit: "series"},
  exported: {label: "exported series", unit: "series"},
  concurrentIops: {label: "concurrent IOPS", unit: "IOPS"},
  low: {label: "low estimate", unit: "own"},
  usd: {label: "", unit: "own"},
  balancers: {label: "load balancers per control plane", unit: "load balancers"},
  sustainedUse: {label: "sustained use discount", unit: ""},
  likely: {label: "likely value", unit: "own"},
  high: {label: "high estimate", unit: "own"},
  minutes: {label: "minutes", unit: "min"},
  to: {label: "final cluster count", unit: "clusters"},
  qps: {label: "client QPS", unit: "calls/s"},
  seconds: {label: "time per operation", unit: "s"},
  concurrency: {label: "concurrency", unit: "machines"},
  includedIops: {label: "baseline IOPS", unit: "IOPS"},
  iopsPerGiB: {label: "IOPS per GiB", unit: "IOPS/GiB"},
  maxIops: {label: "max. IOPS", unit: "IOPS"},
  localIops: {label: "local disk IOPS", unit: "IOPS"},
  size: {label: "batch size", unit: "clusters"},
  pauseSeconds: {label: "pause", unit: "s"},
  servedVersions: {label: "served API versions", unit: "versions"},
  cores: {label: "cores", unit: "cores"},
  coresPerCluster: {label: "cores per cluster", unit: "cores"},
  memoryGiBPerCluster: {label: "memory per cluster", unit: "GiB"},
  coresPerObject: {label: "cores per object", unit: "cores"},
  memoryGiBPerObject: {label: "memory per object", unit: "GiB"},
  pods: {label: "pods", unit: "pods"},
  routers: {label: "routers", unit: "pods"},
  objects: {label: "largest count tested", unit: "objects"},
  objectKB: {label: "object size", unit: "kB"},
  meanKB: {label: "average object size", unit: "kB"},
  crds: {label: "CRDs", unit: ""},
  above: {label: "tier start", unit: ""},
  upTo: {label: "tier end", unit: ""},
  watchers: {label: "watches per cluster", unit: ""},
  volumes: {label: "volumes", unit: "volumes"},
  surgePercent: {label: "pod surge during upgrades", unit: "%"},
  atOnce: {label: "concurrent control plane upgrades", unit: ""},
  workers: {label: "workers", unit: "nodes"},
  writesPerObjectHour: {label: "hourly writes per object", unit: "writes"},
  writesPerClusterHour: {label: "hourly writes per cluster", unit: "writes"},
  each: {label: "usage per unit", unit: "own"},
  perCluster: {label: "further usage per cluster", unit: "own"},
  taken: {label: "baseline usage", unit: "own"},
  times: {label: "multiplier", unit: "own"},
  kBPerWrite: {label: "kB per write", unit: "own"},
  iopsAtLeast: {label: "min. IOPS", unit: "own"},
  writeMs: {label: "max. p99 write latency in ms", unit: "own"}
};

/** Returns the display label and the unit of a data table cell. */
export function getTableCellLabelAndUnit(row: DataRowWithCitation, column: string): {label: string; unit: string} {
  const [, stem = column, bound = ""] = /^(.*?)(Low|High)?$/.exec(column) ?? [];
  const rowUnit = "unit" in row ? String(row.unit) : "";
  const {label, unit: columnUnit} = columnDescriptions[stem] ?? {label: "", unit: rowUnit};
  const unit = columnUnit === "own" ? rowUnit : columnUnit;
  const name = getRowDisplayName(row);
  const fullLabel = label ? `${name}: ${label}` : name;
  return {label: bound ? `${fullLabel} (${bound.toLowerCase()})` : fullLabel, unit};
}

function getRowDisplayName(row: DataRowWithCitation): string {
  if ("item" in row && "region" in row) return `Price of ${row.item} in ${row.region}`;
  if ("instance" in row) return String(row.instance);
  if ("what" in row && "component" in row) return `Default ${row.what} (${row.component})`;
  for (const key of ["component", "label", "operation", "disk", "type", "limit", "quantity"] as const) {
    const name = (row as unknown as Record<string, unknown>)[key];
    if (typeof name === "string" && name !== "etcd" && name !== "kube-apiserver") return name;
  }
  return `${row.section} (${row.id})`;
}
