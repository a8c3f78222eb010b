// Lists the size and performance that each kind of disk requires, and the NKP scaling guide's etcd disk targets for
// comparison.

import {greatest, groups, least, max, min, sum} from "d3-array";
import {formatNumber} from "../../common/text/format.js";
import type {RecommendedControlPlaneSettingRow} from "../../inputs/catalog/schemas.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScalingGuideTierId} from "../../inputs/catalog/vocabulary.js";
import type {PlanBomLine} from "../../model/base/bill.js";
import {getHostRegion} from "../../model/base/host-region.js";
import {findMachines} from "../../model/cost/bom-costs.js";
import {resolvePlatformId} from "../../model/demand/platform.js";
import type {Plan} from "../../model/plan/plan.js";
import {type BomTierId, buildBom} from "./bom.js";
import {getBomLineName} from "./groups.js";

/** A set of identical disks in the BOM, with their count, size and performance targets. */
export interface DiskRequirement {
  /** The first BOM line that uses these disks, from which the disk type, IOPS and latency are read. */
  readonly line: PlanBomLine;
  readonly name: string;
  readonly tier: BomTierId | undefined;
  /** The region that provides the disks. */
  readonly region: string;
  readonly count: number;
  readonly sizeGiB: number;
}

/** Lists the disks to order, with one entry per region, component and disk specification. Stateless components are left out. */
export function listDiskRequirements(plan: Plan): DiskRequirement[] {
  const disks = buildBom(plan).lines.flatMap((bomLine): DiskRequirement[] => {
    const line = plan.bill.find(({id}) => id === bomLine.id);
    if (!line) return [];

    const sizeGiB = getDiskSizeGiB(plan, line.id);
    if (!sizeGiB || !line.storageGB.high) return [];
    return [
      {
        line,
        name: getBomLineName(bomLine),
        tier: bomLine.tier,
        region: getHostRegion(line.region, plan.scenario),
        count: bomLine.quantity,
        sizeGiB
      }
    ];
  });

  const getInstanceType = ({id}: PlanBomLine) => findMachines(plan, id)?.item;
  const specification = ({name, region, sizeGiB, line}: DiskRequirement) =>
    JSON.stringify([
      name,
      region,
      sizeGiB,
      line.storageClass,
      line.iops,
      line.writeMBps,
      line.latencyMs,
      getInstanceType(line)
    ]);
  return groups(disks, specification).map(([, identical]) => ({
    ...(identical[0] as DiskRequirement),
    count: sum(identical, ({count}) => count)
  }));
}

/**
 * Returns the size in GiB of one VM's data disk, or of its boot disk if it has no data disk. Returns 0 if the
 * BOM line has neither.
 */
export function getDiskSizeGiB(plan: Plan, lineId: string): number {
  const vm = findMachines(plan, lineId);
  return vm?.disk?.sizeGiB.plan ?? vm?.systemDisk?.sizeGiB ?? 0;
}

/** Returns the field of a BOM line that sets its disk's minimum throughput: its load, or etcd's recovery target. */
export const selectThroughputField = ({writeMBps = 0, recoveryMBps = 0}: PlanBomLine): "writeMBps" | "recoveryMBps" =>
  recoveryMBps > writeMBps ? "recoveryMBps" : "writeMBps";

/** The performance that one disk must deliver. A target is 0 if there is none. */
export interface DiskTargets {
  readonly iops: number;
  readonly throughputMBps: number;
  readonly latencyMs: number;
}

export function getDiskTargets(line: PlanBomLine): DiskTargets {
  return {iops: line.iops ?? 0, throughputMBps: line[selectThroughputField(line)] ?? 0, latencyMs: line.latencyMs ?? 0};
}

/** Returns whether the NKP scaling guide's disk targets concern a plan: if it runs NKP or is sized by the guide. */
export function isComparedWithScalingGuide({scenario}: Plan): boolean {
  return scenario.basis !== "demand" || resolvePlatformId(scenario).startsWith("nkp");
}

/** The NKP scaling guide's IOPS and fsync latency targets for etcd disks. */
export interface ScalingGuideDiskTargets {
  /** The guide's fleet size class that supplies the targets. XL and Extreme have no disk targets, so they use Large. */
  readonly scaleTier: ScalingGuideTierId;
  readonly iops: RecommendedControlPlaneSettingRow | undefined;
  readonly latency: RecommendedControlPlaneSettingRow | undefined;
}

const GUIDE_SOURCE = "S001";

/** Returns the NKP scaling guide's strictest IOPS and fsync latency targets for etcd disks at a scale tier. */
export function findScalingGuideDiskTargets(
  tier: ScalingGuideTierId,
  {settings}: Pick<Catalog, "settings">
): ScalingGuideDiskTargets {
  const scaleTier = tier === "xl" || tier === "extreme" ? "large" : tier;
  const findRows = (metric: RecommendedControlPlaneSettingRow["metric"]) =>
    settings.filter(
      (row) =>
        row.source === GUIDE_SOURCE &&
        row.metric === metric &&
        (row.scope.includes(scaleTier) || row.scope.includes("all"))
    );
  return {
    scaleTier,
    iops: greatest(findRows("iops"), ({value}) => value),
    latency: least(findRows("fsync-p99"), ({value}) => value)
  };
}

/** Says whether the plan's own etcd targets or the guide's apply. Returns "" if the plan is not compared with the guide. */
export function describeGoverningEtcdTarget(plan: Plan): string {
  if (!isComparedWithScalingGuide(plan)) return "";
  return plan.scenario.basis === "demand"
    ? "The plan's minimum governs. The NKP guide's target is for comparison, and applies only if you size by the guide"
    : "The plan's minimum governs, and takes the NKP guide's target into account";
}

export interface FinalDiskTargets {
  /** The ISO date of the planning horizon. */
  readonly date: string;
  readonly disks: readonly (DiskTargets & {readonly name: string; readonly region: string; readonly sizeGiB: number})[];
}

export const formatMaxLatency = (ms: number): string => `≤ ${formatNumber(ms)} ms`;

export const SAME_TARGETS = "Same";

/** Lists the size and the targets that differ at the end of the forecast. Where its regions differ, the strictest applies. */
export function describeFinalTargets(
  {
    name,
    regions,
    line,
    sizeGiB
  }: Pick<DiskRequirement, "name" | "line" | "sizeGiB"> & {readonly regions: readonly string[]},
  {disks}: FinalDiskTargets
): string {
  const later = disks.filter((disk) => disk.name === name && regions.includes(disk.region));
  if (!later.length) return "–";

  const now = getDiskTargets(line);
  const iops = max(later, (disk) => disk.iops) ?? 0;
  const throughputMBps = max(later, (disk) => disk.throughputMBps) ?? 0;
  const latencyMs = min(later, (disk) => disk.latencyMs) ?? 0;
  const laterGiB = max(later, (disk) => disk.sizeGiB) ?? 0;
  const changes = [
    laterGiB !== sizeGiB && `${formatNumber(laterGiB)} GiB`,
    iops !== now.iops && `${formatNumber(iops)} IOPS`,
    throughputMBps !== now.throughputMBps && `${formatNumber(throughputMBps)} MB/s`,
    latencyMs !== now.latencyMs && formatMaxLatency(latencyMs)
  ];
  return changes.filter(Boolean).join(", ") || SAME_TARGETS;
}
