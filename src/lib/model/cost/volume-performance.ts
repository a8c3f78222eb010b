// Relates the size of a cloud volume to the IOPS and throughput that it delivers.

import type {VolumeTypeRow} from "../../inputs/catalog/price-schemas.js";

const MB_PER_MIB = 1.048576;

/** Returns the MB/s that a volume with the given IOPS delivers, or `undefined` if only its maximum is known. */
export function computeVolumeMBps(
  {includedMiBps, miBpsPerIops, maxMiBps}: VolumeTypeRow,
  iops: number
): number | undefined {
  if (includedMiBps) return MB_PER_MIB * includedMiBps;
  return miBpsPerIops ? MB_PER_MIB * Math.min(maxMiBps, miBpsPerIops * iops) : undefined;
}

/**
 * Returns the smallest size in GiB at which a volume type meets IOPS and throughput targets, or `undefined` if none does.
 *
 * @param parts The number of volumes that share the targets.
 */
export function computeMinVolumeGiB(
  targets: {readonly iops: number | null; readonly writeMBps?: number},
  volume: VolumeTypeRow,
  parts = 1
): number | undefined {
  const {iopsBy, includedIops, iopsPerGiB, miBpsPerIops, maxIops, maxMiBps, minGiB} = volume;
  const mbps = (targets.writeMBps ?? 0) / parts;

  // Where both grow with the size, throughput can require more IOPS than the load does.
  const iopsForThroughput = iopsBy === "size" && miBpsPerIops ? Math.ceil(mbps / MB_PER_MIB / miBpsPerIops) : 0;
  const iops = Math.max((targets.iops ?? 0) / parts, iopsForThroughput);
  if (iops > maxIops || mbps > (computeVolumeMBps(volume, iops) ?? (MB_PER_MIB * maxMiBps || Infinity)))
    return undefined;

  if (iops <= includedIops) return minGiB;
  if (iopsBy === "fixed") return undefined;
  const perGiB = iopsPerGiB ?? (iopsBy === "size" ? 0 : Infinity);
  return Math.max(minGiB, Math.ceil((iopsBy === "size" ? iops - includedIops : iops) / perGiB));
}
