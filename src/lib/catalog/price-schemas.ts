// Defines the row schemas of the price book tables in data/prices.

import {z} from "zod";
import {
  date,
  ids,
  note,
  notedRow,
  oneOf,
  orNull,
  quantity,
  signed,
  sourcedRow,
  text,
  wholeNumber,
  yesNo
} from "./read-table.js";
import {architectures, commitments, confidences, continents, priceUnits} from "./vocabulary.js";

/**
 * Validates a price. `item` is the product, such as m6i.4xlarge or gp3/capacity, and `region` is a cloud region or
 * "all". A tiered price has one row per tier, which covers the units from `above` (exclusive) to `upTo`. Capacity is
 * priced per GiB, even if the provider writes GB. A derived price is an estimate, equal to `ratio` times the price
 * `ratioOf`. `asOf` is empty if the source is undated.
 */
export const priceRow = notedRow({
  region: text,
  item: text,
  term: orNull(oneOf(commitments)),
  usd: quantity,
  unit: oneOf(priceUnits),
  above: quantity,
  upTo: orNull(quantity),
  /** Whether the whole term is prepaid. `usd` is then the amortized hourly price. */
  allUpfront: yesNo,
  asOf: orNull(date),
  confidence: oneOf(confidences),
  ratio: orNull(quantity),
  ratioOf: note
});

/** Validates a cloud instance type. A vCPU is a hardware thread on x86 and a core on Arm. */
export const shapeRow = notedRow({
  instance: text,
  family: text,
  architecture: oneOf(architectures),
  vcpu: wholeNumber,
  memoryGiB: quantity,
  /** The total size of the local disks in GB (10^9 bytes), if the instance has any that are suitable for data. */
  localDiskGB: orNull(quantity),
  localDisk: z.enum(["nvme", "temporary", ""], {error: "must be nvme, temporary or empty"}),
  /** The write IOPS of the local disks, if the source publishes them. */
  localIops: orNull(quantity),
  /** Whether the instance type is burstable or has shared cores. */
  sharedCores: yesNo,
  /** The automatic discount for running a full month, as a fraction of the on-demand price. */
  sustainedUse: quantity,
  /** The volume types that the instance supports, identified by the last segment of their IDs. */
  volumes: ids,
  /** The sustained IOPS limit for all attached volumes combined, if the source publishes it. */
  volumeIops: orNull(quantity)
});

/**
 * Validates a block volume type and its limits. `iopsBy` says how it gets more than `includedIops`: by paying for them
 * ("provisioned"), by adding `iopsPerGiB` for each GiB ("size"), or not at all ("fixed").
 */
export const volumeRow = notedRow({
  label: text,
  iopsBy: oneOf(["provisioned", "size", "fixed"]),
  includedIops: quantity,
  iopsPerGiB: orNull(quantity),
  maxIops: quantity,
  includedMiBps: quantity,
  miBpsPerIops: orNull(quantity),
  maxMiBps: quantity,
  minGiB: quantity,
  maxGiB: quantity,
  solidState: yesNo,
  /** Whether a machine can boot from this volume type. If not, the machine needs a separate system disk. */
  boots: yesNo,
  /** Whether the volume's IOPS are guaranteed. Otherwise they are only an upper limit. */
  steady: yesNo,
  writeMsLow: orNull(quantity),
  writeMsLikely: orNull(quantity),
  writeMsHigh: orNull(quantity),
  asOf: orNull(date)
});

export const priceRegionRow = sourcedRow({
  region: text,
  place: text,
  continent: oneOf(continents),
  latitude: signed,
  longitude: signed,
  /** Whether this region's prices apply if the scenario names no price region. */
  isDefault: yesNo
});

/** Validates an on-premises cost input or a traffic parameter, with its range. `likely` is the default value. */
export const costInputRow = sourcedRow({
  label: text,
  low: quantity,
  likely: quantity,
  high: quantity,
  unit: note,
  date: orNull(date),
  confidence: oneOf(confidences),
  reviewBy: date,
  why: text
});

export type PriceRow = z.infer<typeof priceRow>;
export type ShapeRow = z.infer<typeof shapeRow>;
export type VolumeRow = z.infer<typeof volumeRow>;
export type PriceRegionRow = z.infer<typeof priceRegionRow>;
export type CostInputRow = z.infer<typeof costInputRow>;
