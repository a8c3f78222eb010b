// Estimates the peak reads and writes that a BOM line's disks can expect, as opposed to the minimum they must deliver.

import {sumValues, sumValuesBy} from "../../common/engine/common-formulas.js";
import {createValueCitingTableCell, figure, type ModelValue} from "../../common/engine/value.js";
import {findRowById, getRowById} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getBomComponentRoleDefinition} from "../../inputs/tiers/registry.js";
import {getNodeOrInstanceCount, type TraceableBomLine} from "../../model/base/bill.js";
import {createSizingContext, type SizingContext} from "../../model/base/context.js";
import {getIoParameter} from "../../model/base/io-parameters.js";
import {countWritingNodes, createDiskWriteEstimator} from "../../model/cluster/disk-writes.js";
import {
  createPricingContext,
  getRegionPricing,
  getTrafficCostParameterRange,
  type PricingContext
} from "../../model/cost/pricing.js";
import {getPlanOrigin} from "../../model/plan/origin.js";
import type {TraceablePlan} from "../../model/plan/plan.js";
import {estimateEtcdOperations} from "../../model/tiers/etcd.js";

const DISK_WRITES_FILE = "demand/disk-writes.csv";

/** The peak load of one component on all disks of a BOM line. */
export interface DiskLoad {
  readonly readIops: ModelValue;
  readonly writeIops: ModelValue;
  readonly readMBps: ModelValue;
  readonly writeMBps: ModelValue;
  /** The write IOPS of one disk that has the component. */
  readonly writeIopsEach: ModelValue;
}

/** Returns the loads on a BOM line's disks. A node on which etcd shares a disk with other components has two. */
export function listDiskLoads(line: TraceableBomLine, plan: TraceablePlan, pricing: PricingContext): DiskLoad[] {
  const {catalog, scenario} = pricing;
  const context = createSizingContext(scenario, catalog);
  const {managementClusters, canary} = plan.demand;
  const demand = [...managementClusters, canary].find((load) => load?.id === line.managementCluster);
  const pools = plan.bill.filter(({managementCluster}) => managementCluster === line.managementCluster);

  const spread = (
    component: string,
    writeMBps: ModelValue | undefined,
    blockKB = getBlockSizeKB(component, catalog)
  ) => {
    if (writeMBps === undefined) return [];
    const writers =
      demand && component !== "etcd"
        ? countWritingNodes(line, pools, demand, context)
        : getNodeOrInstanceCount(line).plan;
    return [estimateDiskLoad(line, component, writers, {writeMBps, blockKB}, catalog)];
  };
  if (line.objectTB) return spread("object-storage", line.writeMBps);
  if (!line.hostsEtcd)
    return spread(getBomComponentRoleDefinition(line.role).runsEtcdPods ? "etcd" : line.role, line.writeMBps);

  // The line's own write rate includes etcd's minimum, which is well above etcd's load.
  const {writeMBps, blockKB} = estimateEtcdMemberWrites(
    demand?.peakWritesPerSecond.likely ?? estimateFleetClusterWrites(line, pools, context),
    getTrafficCostParameterRange("kb-per-write", pricing).likely,
    catalog
  );
  const etcd = spread("etcd", writeMBps, blockKB);
  if (!demand) return etcd;

  const estimateWrites = createDiskWriteEstimator(pools, demand, () => [], context);
  return [...etcd, ...spread("prometheus", estimateWrites({...line, hostsEtcd: false}).writeMBps)];
}

/** The writes on one disk, and their average size. */
interface DiskWrites {
  readonly writeMBps: ModelValue;
  readonly blockKB: ModelValue;
}

/** Estimates an etcd member's disk writes from its writes per second and their size. */
export function estimateEtcdMemberWrites(perSecond: ModelValue, sizeKB: ModelValue, catalog: Catalog): DiskWrites {
  const get = (id: string) => getIoParameter(catalog, id);
  const {commits, iops} = estimateEtcdOperations(perSecond, catalog);
  const writeMBps = figure("etcd: peak write throughput", "MB/s")`
    ({peak writes/s}${perSecond} × {kB per write}${sizeKB} × {write amplification}${get("etcd-write-amplification")}
    + {commits/s}${commits} × {kB per commit}${get("etcd-kb-per-commit")}) / 1000`;
  const blockKB = figure("etcd: average disk write", "kB")`{MB/s}${writeMBps} × 1000 / {operations/s}${iops}`;
  return {writeMBps, blockKB};
}

/** The expected peak of the busiest disk of a BOM line. */
export interface VolumePeak<Value = number> {
  /** The ID of the BOM line, which is the row's key in explanation paths such as `volumes.mc1-etcd.writeIops`. */
  readonly id: string;
  readonly writeIops: Value;
}

/** Lists the peaks of the BOM lines that have a load, with the active evaluator. */
export function traceVolumePeaks(shown: TraceablePlan, catalog: Catalog, lines = shown.bill): VolumePeak<ModelValue>[] {
  const plan = getPlanOrigin(shown).getPeak();
  const pricing = createPricingContext(plan.scenario, catalog);
  if (!pricing) return [];

  return lines.flatMap((line) => {
    const each = listDiskLoads(line, plan, getRegionPricing(line.region, pricing)).map((load) => load.writeIopsEach);
    return each.length ? {id: line.id, writeIops: sumValues("Peak write IOPS per disk", "IOPS", each)} : [];
  });
}

/** Returns the writes per second of the fleet cluster's etcd. It has no Machines to upgrade, so it only renews leases. */
function estimateFleetClusterWrites(
  {id, region}: TraceableBomLine,
  globalTier: readonly TraceableBomLine[],
  {constant}: SizingContext
): ModelValue {
  const pools = globalTier.filter(
    (line) => line.id === id || (line.role === "fleet-workers" && line.region === region)
  );
  const nodes = sumValuesBy("Nodes of the fleet cluster", "nodes", pools, (line) => getNodeOrInstanceCount(line).plan);
  return figure("etcd writes of the fleet cluster", "writes/s")`
    {lease writes/s per node}${constant("node-lease-writes").likely} × {nodes}${nodes}
    + {lease writes/s per leader}${constant("leader-lease-writes").likely} × {leaders}${constant("leaders").likely}`;
}

/** Returns the size of a component's reads and writes in kB. Components without a row of their own use Prometheus's. */
export function getBlockSizeKB(component: string, {diskWrites}: Catalog): ModelValue {
  const row = findRowById(diskWrites, component) ?? getRowById(diskWrites, "prometheus", DISK_WRITES_FILE);
  return createValueCitingTableCell(DISK_WRITES_FILE, row, "kBPerWrite");
}

function estimateDiskLoad(
  line: TraceableBomLine,
  component: string,
  writers: ModelValue,
  {writeMBps: perNode, blockKB}: DiskWrites,
  catalog: Catalog
): DiskLoad {
  const readRatio = getIoParameter(catalog, `reads-${component}`, "reads-prometheus");
  const writeMBps = figure(`${line.id}: peak writes`, "MB/s")`
    {count}${writers} × {MB/s each}${perNode}`;
  const readMBps = figure(`${line.id}: peak reads`, "MB/s")`{writes}${writeMBps} × {reads per write}${readRatio}`;
  const toIops = (kind: string, rate: ModelValue) =>
    figure(`${line.id}: peak ${kind} IOPS`, "IOPS")`ceil({MB/s}${rate} × 1000 / {block size in kB}${blockKB})`;

  return {
    readIops: toIops("read", readMBps),
    writeIops: toIops("write", writeMBps),
    readMBps,
    writeMBps,
    writeIopsEach: toIops("per-disk write", perNode)
  };
}
