// Rounds disks up to the sizes that people order. Only displayed sizes are rounded; costs use the required size.

import {sum} from "d3-array";
import type {VmsProvisionedForBomLine} from "./purchase-summary.js";

export const DISK_SIZE_INCREMENT_GIB = 10;

/**
 * Rounds a disk size up to a multiple of 10 GiB. Powers of two are kept, because some clouds sell them as fixed sizes.
 */
export function roundUpToOrderableDiskGiB(sizeGiB: number): number {
  return Number.isInteger(Math.log2(sizeGiB))
    ? sizeGiB
    : DISK_SIZE_INCREMENT_GIB * Math.ceil(sizeGiB / DISK_SIZE_INCREMENT_GIB);
}

/** Returns the disk space to order for one VM in GiB: its data disk plus its boot disk. */
export function computeDiskPerVmGiB({disk, systemDisk}: Pick<VmsProvisionedForBomLine, "disk" | "systemDisk">): number {
  return sum([disk?.sizeGiB.plan ?? 0, systemDisk?.sizeGiB ?? 0], roundUpToOrderableDiskGiB);
}

/** Rounds a requirement up to one decimal, so that the order covers it. */
export const roundUpQuantity = (quantity: number): number => Math.ceil(10 * quantity - 1e-9) / 10 || 0;
