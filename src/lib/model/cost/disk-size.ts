// Rounds disks up to the sizes that people order. A cloud bills that size.

export const DISK_SIZE_INCREMENT_GIB = 10;

/** Rounds a disk size up to the next multiple of 10 GiB or power of two, which some clouds sell as a fixed size. */
export function roundUpToOrderableDiskGiB(sizeGiB: number): number {
  return Math.min(
    DISK_SIZE_INCREMENT_GIB * Math.ceil(sizeGiB / DISK_SIZE_INCREMENT_GIB),
    2 ** Math.ceil(Math.log2(sizeGiB))
  );
}

/** States `roundUpToOrderableDiskGiB()` as formula text. */
export const formatOrderableDiskExpression = (gib: string): string =>
  `min(${DISK_SIZE_INCREMENT_GIB} × ceil(${gib} / ${DISK_SIZE_INCREMENT_GIB}), 2^ceil(log2(max(1, ${gib}))))`;

interface VmDisks {
  readonly disk: {readonly sizeGiB: {readonly plan: number}} | null;
  readonly systemDisk: {readonly sizeGiB: number} | null;
}

/** Returns the disk space to order for one VM in GiB: its data disk plus its boot disk. */
export function computeDiskPerVmGiB({disk, systemDisk}: VmDisks): number {
  return (disk?.sizeGiB.plan ?? 0) + (systemDisk?.sizeGiB ?? 0);
}

/** Rounds a requirement up to one decimal, so that the order covers it. */
export const roundUpQuantity = (quantity: number): number => Math.ceil(10 * quantity - 1e-9) / 10 || 0;
