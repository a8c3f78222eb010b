// Estimates the object storage and compactor disk that Thanos needs for a management cluster's metrics.

import type {LowLikelyHigh} from "../../common/engine/estimates.js";
import {formula} from "../../common/engine/formula.js";
import {figure, type ModelValue, type Operand, toLikelyNumber} from "../../common/engine/value.js";
import {type ClusterContext, evaluateLoadMetricFormula, type SizingContext} from "../base/context.js";
import {
  estimateCompactorScratchDiskGB,
  estimateDownsampledShare,
  estimateStoredDaysByResolution
} from "./thanos-blocks.js";

/** The storage that Thanos needs to retain a management cluster's metrics. */
export interface ThanosStorageDemand {
  readonly objectStorageTB: LowLikelyHigh<ModelValue>;
  readonly compactorDiskGB: LowLikelyHigh<ModelValue>;
}

export const objectStorageTBFormula = formula(
  "{series} / {scrape interval in seconds} × {days} × 86,400 × {bytes per sample} × {replicas} / 10^12"
);

export function estimateThanosStorageDemand(
  series: LowLikelyHigh<ModelValue>,
  context: ClusterContext
): ThanosStorageDemand {
  const {constant, rule, input} = context;
  const scrape = input("scrapeSeconds");
  const days = countRawEquivalentDays(estimateStoredDaysByResolution(context), context);
  const stored = [series, scrape, days, constant("bytes-per-sample"), rule("prometheus-replicas")];

  return {
    objectStorageTB: evaluateLoadMetricFormula("objectStorageTB", objectStorageTBFormula, ...stored),
    compactorDiskGB: evaluateLoadMetricFormula("compactorDiskGB")`
      max({minimum}${rule("compactor-disk-floor")}, {scratch space}${estimateCompactorScratchDiskGB(series, context)})`
  };
}

/** Converts the days that are stored at each resolution to the days of raw samples that take the same space. */
function countRawEquivalentDays(
  {raw, fiveMinute, hourly}: Record<"raw" | "fiveMinute" | "hourly", Operand>,
  context: ClusterContext
): Operand {
  const share = (resolution: string) => estimateDownsampledShare(resolution, context);
  return figure("Stored samples, in days of raw samples", "days")`
    {raw days}${raw} + {5-minute days}${fiveMinute} × {5-minute size}${share("thanos-medium-resolution")}
    + {1-hour days}${hourly} × {1-hour size}${share("thanos-low-resolution")}`;
}

/** Returns how full a new bucket is after `days` of constant ingestion, from 0 to 1. */
export function estimateBucketFill(days: number, context: SizingContext): number {
  const retained = estimateStoredDaysByResolution(context);
  const soFar = (retention: Operand) => Math.min(days, toLikelyNumber(retention));
  const written = {raw: soFar(retained.raw), fiveMinute: soFar(retained.fiveMinute), hourly: soFar(retained.hourly)};
  return (
    toLikelyNumber(countRawEquivalentDays(written, context)) / toLikelyNumber(countRawEquivalentDays(retained, context))
  );
}
