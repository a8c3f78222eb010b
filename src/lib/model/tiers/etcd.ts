// Sizes etcd: its members, their nodes, and the IOPS and latency that their disks must deliver.

import {roundSizeUpToIntegerFormula} from "../../common/engine/common-formulas.js";
import {buildLowLikelyHigh, type LowLikelyHigh} from "../../common/engine/estimates.js";
import type {Formula} from "../../common/engine/formula.js";
import {
  branchOnModelValues,
  createValueCitingTableCell,
  figure,
  type ModelValue,
  type Operand
} from "../../common/engine/value.js";
import {upperFirst} from "../../common/text/format.js";
import {getModelParameterValue} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ClusterContext} from "../base/context.js";
import {getIoParameter} from "../base/io-parameters.js";
import {
  type CpuAndMemory,
  type CpuOrMemoryKey,
  cpuAndMemoryLabels,
  cpuAndMemoryUnits,
  mapCpuAndMemory
} from "../base/resources.js";
import type {TraceableManagementClusterDemand} from "../demand/demand.js";
import {findNumericPerformanceTarget, type TraceablePerformanceTarget} from "../demand/targets.js";
import {type DiskWriteRequirements, getWriteParameters} from "../sizes/disk-requirements.js";
import {getNodeCatalog, relaxMemoryFloor} from "../sizes/node-catalog.js";
import {evaluateNodeGroupSizeFormula, type NodeCountAndSize, type NodeGroupSizingInput} from "../sizes/node-sizes.js";

/** Returns the number of etcd members: the scenario's value, or by default three, which tolerates one failure. */
export function getEtcdMemberCount({scenario, rule, input}: ClusterContext): ModelValue {
  return scenario.etcdMembers === "auto" ? rule("control-plane-nodes") : input("etcdMembers");
}

/** Returns the vCPU and unrounded memory (GiB) that an etcd member requires. The vCPU comes from etcd's hardware guide. */
export function computeEtcdMemberCapacity(group: NodeGroupSizingInput): CpuAndMemory<Operand> {
  const {demand, context} = group;
  const memoryGiB = figure("Memory required per etcd member", "GiB")`
    max({minimum}${relaxMemoryFloor(context.rule("etcd-memory-floor"), context)}, {usage}${demand.etcdMemoryGiB} / {target utilization}${context.limit("api-memory")}%)`;
  return {vcpu: selectEtcdVcpu(group), memoryGiB};
}

/** Sizes dedicated etcd nodes: their CPU for the request rate and their memory for the quota, within etcd's guide. */
export function sizeDedicatedEtcdNodes(group: NodeGroupSizingInput, members: Operand): NodeCountAndSize {
  const {memoryGiB} = computeEtcdMemberCapacity(group);
  const example = selectEtcdExampleMachine(group);
  // VM sizes do the rounding if there are any.
  const required = getNodeCatalog(group.context).sizes
    ? memoryGiB
    : evaluateNodeGroupSizeFormula(group, "memoryGiB", roundSizeUpToIntegerFormula, memoryGiB);

  return {
    nodes: members,
    vcpu: example.vcpu,
    memoryGiB: evaluateNodeGroupSizeFormula(group, "memoryGiB")`
      max({memory in etcd's hardware guide}${example.memoryGiB}, {required memory}${required},
      {memory-to-quota ratio}${group.context.rule("etcd-memory-quotas")} × {quota}${group.demand.etcdQuotaGiB})`,
    storageGB: sizeEtcdDisk(group)
  };
}

export function sizeEtcdDisk(group: NodeGroupSizingInput): Operand {
  const {rule} = group.context;
  const quota = group.demand.etcdQuotaGiB;
  return evaluateNodeGroupSizeFormula(group, "storageGB")`
    max({minimum}${rule("etcd-storage-floor")},
    ceil({disk-to-quota ratio}${rule("etcd-storage-quotas")} × {quota}${quota} GiB in GB))`;
}

type EtcdClass = Catalog["etcdClasses"][number];

const ETCD_CLASSES_FILE = "upstream/etcd-hardware-classes.csv";

/**
 * Returns the smallest example machine in etcd's hardware guide that supports a database size and request rate. If none
 * does, it returns the largest.
 */
export function findEtcdHardwareClass(
  databaseMB: number,
  requestsPerSecond: number,
  {etcdClasses}: Catalog
): EtcdClass {
  const holds = ({dataMBTo, requestsPerSecondBelow}: EtcdClass) =>
    (dataMBTo === null || databaseMB <= dataMBTo) &&
    (requestsPerSecondBelow === null || requestsPerSecond < requestsPerSecondBelow);
  const found = etcdClasses.find(holds) ?? etcdClasses.at(-1);
  if (!found) throw new Error(`${ETCD_CLASSES_FILE}: no rows`);
  return found;
}

/** Returns the vCPU per etcd member, based on the request rate alone. Stored data affects only memory and disk. */
function selectEtcdVcpu({demand, context: {catalog}}: NodeGroupSizingInput): LowLikelyHigh<ModelValue> {
  return buildLowLikelyHigh((level) => {
    const requests = demand.peakWritesPerSecond[level];
    const row = branchOnModelValues((perSecond) => findEtcdHardwareClass(0, perSecond, catalog), requests);
    return createValueCitingTableCell(ETCD_CLASSES_FILE, row, "vcpu");
  });
}

/**
 * Returns the size of the example machine in etcd's hardware guide for the request rate. Stored data counts only up to
 * a cap, because the guide's larger examples also assume thousands of requests per second.
 */
function selectEtcdExampleMachine({demand, context}: NodeGroupSizingInput): CpuAndMemory<Operand> {
  const {catalog} = context;
  const readSize = (row: EtcdClass, key: CpuOrMemoryKey) => {
    const size = createValueCitingTableCell(ETCD_CLASSES_FILE, row, key);
    return key === "memoryGiB" ? relaxMemoryFloor(size, context) : size;
  };

  const countedMB = figure("Data that selects etcd's example machine", "MB")`
    min({defragmented size}${demand.etcdCleanMB}, {cap}${context.rule("etcd-example-data")})`;
  const rows = buildLowLikelyHigh((level) =>
    branchOnModelValues(
      (dataMB, perSecond) => findEtcdHardwareClass(dataMB, perSecond, catalog),
      countedMB[level],
      demand.peakWritesPerSecond[level]
    )
  );

  return mapCpuAndMemory((key) =>
    buildLowLikelyHigh((level) =>
      figure(
        `${upperFirst(cpuAndMemoryLabels[key])} per dedicated etcd node`,
        cpuAndMemoryUnits[key],
        createEtcdExampleMachineFormula(rows[level].id),
        readSize(rows[level], key),
        countedMB[level],
        demand.peakWritesPerSecond[level]
      )
    )
  );
}

/** Creates a formula that returns its size operand unchanged, and names the class in etcd's hardware guide that it is from. */
export function createEtcdExampleMachineFormula(id: string): Formula {
  return {
    prose: "looked-up",
    names: ["size", "data", "peak"],
    format: (size, dataMB, requests) =>
      `${size} from etcd's ${id} hardware class, selected for ${dataMB} MB of data and ${requests} requests/s`,
    apply: (size) => size
  };
}

/**
 * Estimates an etcd member's database commits and disk operations per second. At low rates, nearly every write also
 * causes a commit.
 */
export function estimateEtcdOperations(
  writesPerSecond: ModelValue,
  catalog: Catalog
): Record<"commits" | "iops", ModelValue> {
  const commits = figure("etcd: database commits", "commits/s")`
    min({peak writes/s}${writesPerSecond}, {most commits/s}${getIoParameter(catalog, "etcd-commits")})`;
  const iops = figure("etcd: peak disk operations", "IOPS")`
    {peak writes/s}${writesPerSecond} × {operations per write}${getModelParameterValue(catalog, "etcd-ios-per-write")}
    + {commits/s}${commits} × {operations per commit}${getIoParameter(catalog, "etcd-operations-per-commit")}`;
  return {commits, iops};
}

/**
 * Returns the performance targets with the etcd IOPS target raised, if necessary, to cover etcd's estimated peak
 * writes with headroom.
 */
export function raiseIopsTargetToDemand(
  targets: readonly TraceablePerformanceTarget[],
  demand: TraceableManagementClusterDemand,
  {catalog, input}: ClusterContext
): TraceablePerformanceTarget[] {
  return targets.map((target) => {
    if (target.metric !== "iops" || typeof target.value === "string") return target;
    const value = figure("etcd disk IOPS", "IOPS")`
      max({highest published requirement}${target.value},
      ceil({peak operations}${estimateEtcdOperations(demand.peakWritesPerSecond.likely, catalog).iops}
      / (1 − {headroom}${input("headroomPercent")}%)))`;
    const reason =
      "The highest figure that an upstream project publishes for this fleet size. The plan raises it if etcd would need more during a fleet upgrade";
    return {...target, value, reason};
  });
}

/** Returns etcd's disk requirements, derived from its IOPS and fsync latency targets. */
export function estimateEtcdDiskWrites(
  targets: readonly TraceablePerformanceTarget[],
  context: ClusterContext
): DiskWriteRequirements {
  const iops = findNumericPerformanceTarget(targets, "iops") ?? null;
  const latencyMs = findNumericPerformanceTarget(targets, "fsync-p99") ?? null;
  if (iops === null) return {iops, latencyMs};

  const recoveryMBps = findNumericPerformanceTarget(targets, "recovery-throughput");
  return {...addEtcdThroughput(iops, latencyMs, context), ...(recoveryMBps !== undefined && {recoveryMBps})};
}

export function addEtcdThroughput(
  iops: ModelValue,
  latencyMs: ModelValue | null,
  context: ClusterContext
): DiskWriteRequirements {
  const {cell} = getWriteParameters("etcd", context);
  const writeMBps = figure("etcd: peak write throughput", "MB/s")`
    ceil({IOPS}${iops} × {kB per write}${cell("kBPerWrite")} / 1000)`;
  return {iops, writeMBps, latencyMs};
}
