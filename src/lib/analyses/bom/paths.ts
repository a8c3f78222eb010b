// Builds the explanation paths of the BOM figures that are not in the plan itself.

/**
 * Returns the path for looking up the formula of the BOM's total disk space, such as "bom.role=etcd.diskGiB".
 * @param condition a filter for the BOM lines to sum, such as "role=etcd". The default is all lines.
 */
export const getTotalDiskGiBExplanationPath = (condition = ""): string => `bom.${condition}.diskGiB`;

/** Returns the path for looking up the formula of one disk's size, such as "bom.mc1-etcd.diskSizeGiB". */
export const getPerDiskGiBExplanationPath = (lineId: string): string => `bom.${lineId}.diskSizeGiB`;

/** Returns the path for looking up the source of the NKP scaling guide's etcd disk IOPS or latency target. */
export const getEtcdDiskTargetExplanationPath = (metric: "iops" | "latency"): string => `bom.${metric}.guideTarget`;
