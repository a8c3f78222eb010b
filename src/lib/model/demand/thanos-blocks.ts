// Describes the blocks in a Thanos bucket: how long they are kept, how many there are and how large they get.
// A stream is the sequence of blocks from one Prometheus pod or Thanos Receive ingester.

import {formula} from "../../common/engine/formula.js";
import {figure, type ModelValue, type Operand} from "../../common/engine/value.js";
import type {SizingParameterGetters, ThanosSizingInput} from "./global-tier-types.js";

/** The days that tiered retention keeps a resolution if a coarser one takes over. */
const TIERED_RETENTION_RULES = {
  rawRetentionDays: {rule: "thanos-raw-days", resolution: 1},
  fiveMinuteRetentionDays: {rule: "thanos-five-minute-days", resolution: 2}
} as const;

/**
 * Returns the days for which Thanos keeps raw, 5-minute and 1-hour samples. The Thanos Compactor refuses to start if a
 * resolution is deleted before it is old enough to be downsampled.
 */
export function getRetentionDaysByResolution({
  scenario,
  input,
  rule
}: SizingParameterGetters): Record<"raw" | "fiveMinute" | "hourly", ModelValue> {
  const hourly = input("objectRetentionDays");
  const resolve = (key: keyof typeof TIERED_RETENTION_RULES) => {
    if (scenario[key] !== "auto") return input(key);
    const tier = TIERED_RETENTION_RULES[key];
    if (!scenario.tieredRetention || Number(scenario.resolutions) <= tier.resolution) return hourly;
    return figure("Tiered retention", "days")`min({tier}${rule(tier.rule)}, {object storage retention}${hourly})`;
  };

  return {
    raw: figure("Raw sample retention", "days")`
      max({retention}${resolve("rawRetentionDays")}, min(2, {resolutions}${input("resolutions")}))`,
    fiveMinute: figure("5-minute sample retention", "days")`max({retention}${resolve("fiveMinuteRetentionDays")}, 10)`,
    hourly
  };
}

/**
 * Returns the days in the largest block that forms under a retention period. The compactor merges 2-day blocks at the
 * end of each 14 days, and still uses those that expired within the last day. lab/thanos-retention.ts measures this.
 */
export function estimateBlockDays(retentionDays: ModelValue, {rule}: SizingParameterGetters): ModelValue {
  return figure("Days in the largest block", "days")`
    min({days per full-size block}${rule("compactor-days")}, 2 × ceil((ceil({retention}${retentionDays}) + 1) / 2))`;
}

/** Returns the days in the largest raw block and in the largest 5-minute block, which is 0 without downsampling. */
function estimateLargestBlockDays(context: SizingParameterGetters): Record<"raw" | "fiveMinute", ModelValue> {
  return {
    raw: estimateBlockDays(getRetentionDaysByResolution(context).raw, context),
    fiveMinute: figure("Days in the largest 5-minute block", "days")`
      min(1, {resolutions}${context.input("resolutions")} − 1) × {days per full-size block}${context.rule("compactor-days")}`
  };
}

/** Returns the days of samples in the bucket at each resolution, which is 0 for a resolution that is not kept. */
export function estimateStoredDaysByResolution(
  context: SizingParameterGetters
): Record<"raw" | "fiveMinute" | "hourly", Operand> {
  const {raw, fiveMinute, hourly} = getRetentionDaysByResolution(context);
  const delay = context.constant("object-days-beyond");
  // Half of the delay is that of deleting replaced blocks. The rest is in proportion to the span of the largest block.
  const rawDelay = figure("Extra days of raw samples", "days")`
    {with full-size blocks}${delay} × (1 + {days per block}${estimateBlockDays(raw, context)} / {days per full-size block}${context.rule("compactor-days")}) / 2`;
  const resolutions = context.input("resolutions");
  return {
    raw: figure("Days of raw samples in object storage", "days")`{retention}${raw} + {deletion delay}${rawDelay}`,
    fiveMinute: figure("Days of 5-minute samples in object storage", "days")`
      min(1, {resolutions}${resolutions} − 1) × ({retention}${fiveMinute} + {deletion delay}${delay})`,
    hourly: figure("Days of 1-hour samples in object storage", "days")`
      max(0, {resolutions}${resolutions} − 2) × ({retention}${hourly} + {deletion delay}${delay})`
  };
}

/** Computes the size of downsampled data as a fraction of the raw data, which it never exceeds. */
export const downsampledToRawSizeRatioFormula = formula(
  "min(1, {aggregates} × {scrape interval in seconds} / {resolution in seconds})"
);

/** Estimates that fraction for the resolution in a rule, such as "thanos-medium-resolution". */
export function estimateDownsampledShare(resolution: string, {constant, input, rule}: SizingParameterGetters): Operand {
  const terms = [constant("downsampled-aggregates"), input("scrapeSeconds"), rule(resolution)];
  return figure("Downsampled size relative to raw samples", "times", downsampledToRawSizeRatioFormula, ...terms);
}

/**
 * Estimates the number of Thanos streams. A stream is the sequence of TSDB blocks that one Prometheus replica or
 * ingester uploads.
 */
export function estimateThanosBlockStreamCount({demand, managementClusters, rule}: ThanosSizingInput): Operand {
  return figure("Thanos streams", "streams")`
    {replicas}${rule("prometheus-replicas")} × max({management clusters}${managementClusters},
    {series}${demand().series} / {series per stream}${rule("thanos-stream-series")})`;
}

/**
 * Estimates how many fully compacted blocks one stream (one Prometheus's data) has in the bucket, at all resolutions.
 */
export function estimateCompactedBlocksPerStream(context: SizingParameterGetters): Operand {
  const {raw, fiveMinute, hourly} = estimateStoredDaysByResolution(context);
  return figure("Compacted blocks per stream", "blocks")`
    ({raw days}${raw} + {5-minute days}${fiveMinute} + {1-hour days}${hourly})
    / {days per block}${context.rule("compactor-days")}`;
}

/**
 * Computes the ratio of all series in a TSDB block to the series that are active at one time. The ratio exceeds 1
 * because every replaced pod starts new series.
 */
export const seriesChurnFactorFormula = formula("1 + {daily pod churn} × {days per block}");

export function estimateSeriesChurnFactor(context: SizingParameterGetters): Operand {
  const {raw, fiveMinute} = estimateLargestBlockDays(context);
  const days = figure("Days in the largest block", "days")`max({raw}${raw}, {5-minute}${fiveMinute})`;
  const terms = [context.constant("thanos-pod-churn"), days];
  return figure("Series in a compacted block per active series", "times", seriesChurnFactorFormula, ...terms);
}

/**
 * Estimates the active series in the largest stream (one Prometheus's data). The result is capped, because Thanos
 * Receive divides a larger load among its ingesters.
 */
export function estimateLargestPrometheusSeriesCount(series: Operand, {rule}: SizingParameterGetters): Operand {
  return figure("Series in the largest stream", "series")`
    min({series}${series}, {max. series per stream}${rule("thanos-stream-series")})`;
}

export const rawBlockGBFormula = formula(
  "{series} / {scrape interval in seconds} × {days per block} × 86,400 × {bytes per sample} / 10^9"
);

/**
 * Computes the disk space (GB) that a Thanos compaction needs for its source blocks and the new block, whose chunk
 * files are preallocated at 512 MiB each.
 */
export const compactorScratchDiskGBFormula = formula(
  "{concurrency} × ({source size ratio} × {block size} + 0.537 × ceil({block size} / 0.537))"
);

/** Estimates a compactor's peak scratch disk usage in GB, without a margin. */
export function estimateCompactorScratchDiskGB(series: Operand, context: SizingParameterGetters): Operand {
  const {constant, input, rule} = context;
  const {raw, fiveMinute} = estimateLargestBlockDays(context);
  const days = figure("Largest block, in days of raw samples", "days")`
    max({raw days}${raw}, {5-minute days}${fiveMinute} × {5-minute size}${estimateDownsampledShare("thanos-medium-resolution", context)})`;
  const samples = [estimateLargestPrometheusSeriesCount(series, context), input("scrapeSeconds"), days];
  const block = figure("Largest block", "GB", rawBlockGBFormula, ...samples, constant("bytes-per-sample"));
  const terms = [rule("compactor-concurrency"), constant("compactor-source-ratio"), block];
  return figure("Peak compactor scratch space", "GB", compactorScratchDiskGBFormula, ...terms);
}
