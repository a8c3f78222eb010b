// Sizes the Thanos queriers, store gateways and compactors. src/data/evidence/thanos.ts compares the exported formulas
// with the results of `npm run measure -- thanos`.

import {nodeCountForReplicasFormula} from "../../common/engine/common-formulas.js";
import type {LowLikelyHigh} from "../../common/engine/estimates.js";
import {formula} from "../../common/engine/formula.js";
import {figure, type ModelValue, type Operand, toLowLikelyHigh} from "../../common/engine/value.js";
import type {SharedServiceComponentSize, ThanosSizingInput} from "./definition.js";
import {combineIndependentRanges} from "./independent-ranges.js";
import {
  estimateCompactedBlocksPerStream,
  estimateCompactorScratchDiskGB,
  estimateLargestPrometheusSeriesCount,
  estimateSeriesChurnFactor,
  estimateThanosBlockStreamCount
} from "./thanos-blocks.js";

export const totalIndexHeaderSizeMBFormula = formula(
  "{blocks per stream} × ({streams} × {MB per header} + {series in all streams} × {bytes per series}[ × {label factor}] / 10^6)"
);

export const indexHeaderMemoryMBFormula = formula("{index headers} × {memory per header byte}");

export const queryMemoryMBFormula = formula(
  "{series} × ({kB per series} / 1000 + {samples per series} × {bytes per sample} / 10^6)"
);

export const queryCpuSecondsFormula = formula(
  "{series} × ({µs per series} + {samples per series} × {ns per sample} / 1000) / 10^6"
);

export const compactionMemoryMBFormula = formula(
  "{concurrency} × ({MB per compaction} + {series} × {bytes per series} / 10^6)"
);

/** Returns the samples per second that all Prometheus replicas in the fleet write. */
export function estimateFleetSampleRate({demand, input, rule}: ThanosSizingInput): ModelValue {
  const perReplica = figure("Samples per second", "samples/s")`${demand().series.likely} / ${input("scrapeSeconds")}`;
  return figure("Sample rate of all Prometheus replicas", "samples/s")`
    {replicas}${rule("prometheus-replicas")} × {samples/s per replica}${perReplica}`;
}

/** Sizes Thanos Query for the memory and CPU time of the concurrent queries. */
export function sizeQueriers(context: ThanosSizingInput): SharedServiceComponentSize<"thanos-query"> {
  const {constant, input, rule} = context;
  const series = estimateQueriedSeries(context);
  const queryMB = estimateQueryMemoryMB("query", series, context);
  const loadMB = figure("Memory for concurrent queries", "MB")`${input("concurrentQueries")} × ${queryMB}`;
  const {capacityMB, ...size} = spreadOverInstances(constant("thanos-base-memory"), loadMB, context);

  const servedSeries = figure("Series that one querier reads at a time", "series")`
    min({queries}${input("concurrentQueries")} × {series per query}${series},
    {memory}${toLowLikelyHigh(capacityMB).likely} / {memory per query}${queryMB.likely} × {likely series per query}${series.likely})`;
  const cpuSeconds = figure(
    "CPU time of one querier's concurrent queries",
    "s",
    queryCpuSecondsFormula,
    servedSeries,
    constant("thanos-query-cpu-per-series"),
    rule("thanos-query-samples"),
    constant("thanos-query-cpu-per-sample")
  );
  const vcpu = figure("Thanos Query: CPU", "vCPU")`
    max({minimum}${rule("thanos-vcpu")},
    ceil({CPU time}${cpuSeconds} / {response time}${rule("thanos-query-seconds")} / {pod share}${rule("thanos-pod-share")}%))`;
  return {role: "thanos-query", ...size, vcpu};
}

/** Sizes the store gateways for the index header of every block, plus the concurrent queries. */
export function sizeStoreGateways(context: ThanosSizingInput): SharedServiceComponentSize<"thanos-store"> {
  const {constant, input, rule} = context;
  const queryMB = estimateQueryMemoryMB("store", estimateQueriedSeries(context), context);
  const loadMB = figure("Store gateway memory load", "MB")`
    {index headers}${estimateHeaderMemoryMB(context)} + {queries}${input("concurrentQueries")} × {memory per query}${queryMB}`;
  const baseMB = figure("Store gateway base memory", "MB")`
    ${constant("thanos-base-memory")} + ${constant("thanos-store-caches")}`;
  const {instances, memoryGiB} = spreadOverInstances(baseMB, loadMB, context);

  // Headers are memory-mapped, so a gateway can serve more of them than fit in memory, but not more than fit on disk.
  const headersGB = figure("Disk for the largest index headers", "GB")`
    {memory}${memoryGiB} GiB in GB × {pod share}${rule("thanos-pod-share")}%
    × {largest label factor}${constant("thanos-filtered-label-factor")} / max(1, {likely label factor}${constant("thanos-label-factor").likely})`;
  const storageGB = figure("Thanos Store disk", "GB")`
    max({minimum}${rule("node-storage-floor")}, {boot disk}${rule("node-system-storage")} + ceil({index headers}${headersGB}))`;
  const writeLoad = figure("Sample rate per Thanos Store instance", "samples/s")`
    {replicas}${rule("thanos-instances")} × {total samples/s}${estimateFleetSampleRate(context)}
    / {instances}${toLowLikelyHigh(instances).likely}`;
  return {role: "thanos-store", instances, vcpu: rule("thanos-vcpu"), memoryGiB, storageGB, writeLoad};
}

function estimateHeaderMemoryMB(context: ThanosSizingInput): LowLikelyHigh<ModelValue> {
  const {constant, demand, rule} = context;
  const blocks = figure("Blocks served per stream", "blocks")`
    ${estimateCompactedBlocksPerStream(context)} + ${rule("thanos-recent-headers")}`;
  const series = figure("Series in all streams", "series")`${rule("prometheus-replicas")} × ${demand().series}`;
  const churnFactor = estimateSeriesChurnFactor(context);
  const blockSeries = figure("Series in compacted blocks, including churn", "series")`${series} × ${churnFactor}`;
  const bytesPerSeries = constant("thanos-header-per-series");
  const labelFactor = constant("thanos-label-factor");
  const terms = [
    blocks,
    estimateThanosBlockStreamCount(context),
    constant("thanos-header-base"),
    blockSeries,
    bytesPerSeries,
    labelFactor
  ];
  const headersMB = figure("Index headers of all blocks", "MB", totalIndexHeaderSizeMBFormula, ...terms);

  const label = "Memory for index headers";
  const overhead = constant("thanos-header-memory");
  const memoryMB = figure(label, "MB", indexHeaderMemoryMBFormula, headersMB, overhead);
  return combineIndependentRanges(label, "MB", toLowLikelyHigh(memoryMB), {
    "the block count": blocks,
    "the series count": series,
    "pod churn": churnFactor,
    "header size": bytesPerSeries,
    "label size": labelFactor,
    "memory overhead": overhead
  });
}

function estimateQueriedSeries({constant, demand, rule}: ThanosSizingInput): LowLikelyHigh<ModelValue> {
  const label = "Series that match a fleet-wide query";
  const {series} = demand();
  const share = constant("thanos-queried-series");
  const product = figure(label, "series")`
    {replicas}${rule("prometheus-replicas")} × {series}${series} × {share read}${share}%`;
  const matched = combineIndependentRanges(label, "series", product, {
    "the series count": series,
    "the share read": share
  });
  return figure("Series per fleet-wide query", "series")`
    min({maximum}${rule("thanos-max-query-series")}, {matching series}${matched})`;
}

function estimateQueryMemoryMB(
  component: "query" | "store",
  series: LowLikelyHigh<ModelValue>,
  {constant, rule}: ThanosSizingInput
): LowLikelyHigh<ModelValue> {
  return figure(
    "Memory per query",
    "MB",
    queryMemoryMBFormula,
    series,
    constant(`thanos-${component}-per-series`),
    rule("thanos-query-samples"),
    constant(`thanos-${component}-per-sample`)
  );
}

/**
 * Returns the instance count and memory per instance for a replicated Thanos component that must hold `loadMB`.
 * Instances grow to the size of a small node, and then more instances are added.
 */
function spreadOverInstances(
  baseMB: Operand,
  loadMB: Operand,
  context: ThanosSizingInput
): Record<"instances" | "memoryGiB" | "capacityMB", Operand> {
  const {rule} = context;
  const fullMB = figure("Pod memory on a full-size instance", "MB")`
    {node memory}${rule("node-memory-floor")} GiB in MB × {pod share}${rule("thanos-pod-share")}%`;
  const capacityMB = figure(
    "Memory load per instance",
    "MB"
  )`max(1000, {pod memory}${fullMB} − {base memory}${baseMB})`;
  const podMB = figure("Pod memory", "MB")`{base memory}${baseMB} + min({load}${loadMB}, {capacity}${capacityMB})`;
  return {
    instances: figure(
      "Instances",
      "instances",
      nodeCountForReplicasFormula,
      rule("thanos-instances"),
      loadMB,
      capacityMB
    ),
    memoryGiB: sizeInstanceMemory(podMB, context),
    capacityMB
  };
}

function sizeInstanceMemory(podMB: Operand, {rule}: ThanosSizingInput): Operand {
  return figure("Memory per Thanos instance", "GiB")`
    max({minimum}${rule("thanos-memory-floor")}, ceil({pod memory}${podMB} MB in GiB / {pod share}${rule("thanos-pod-share")}%))`;
}

/**
 * Sizes enough Thanos Compactors to keep up with ingestion. Each stream (one Prometheus's blocks) belongs to one
 * compactor, and each compactor has the memory and disk for the largest stream.
 */
export function sizeCompactors(context: ThanosSizingInput): SharedServiceComponentSize<"thanos-compactor"> {
  const {constant, demand, rule} = context;
  const {series} = demand();
  const concurrency = rule("compactor-concurrency");
  const sampleRate = estimateFleetSampleRate(context);
  const capacity = figure("Sample rate per compactor", "samples/s")`
    {concurrency}${concurrency} × {target utilization}${rule("compactor-utilization")}%
    × 10^6 / {CPU seconds per million samples}${constant("compactor-cpu")}`;
  const instances = figure("Thanos compactors", "instances")`
    ceil(min({streams}${estimateThanosBlockStreamCount(context)}, {samples/s}${sampleRate} / {samples/s per compactor}${capacity}))`;

  const streamSeries = estimateLargestPrometheusSeriesCount(series, context);
  const blockSeries = figure("Series in a compacted block, including churn", "series")`
    ${streamSeries} × ${estimateSeriesChurnFactor(context)}`;
  const terms = [concurrency, constant("compaction-memory"), blockSeries, constant("compaction-memory-per-series")];
  const podMB = figure("Pod memory", "MB")`
    {heap}${figure("Compaction heap", "MB", compactionMemoryMBFormula, ...terms)} + {concurrency}${concurrency}
    × {reserve per million series}${constant("compactor-memory-reserve")} × {series}${streamSeries} / 10^6`;
  return {
    role: "thanos-compactor",
    instances,
    vcpu: figure("Thanos Compactor: CPU", "vCPU")`
      max({minimum}${rule("thanos-vcpu")}, ceil({concurrency}${concurrency} / {pod share}${rule("thanos-pod-share")}%))`,
    memoryGiB: sizeInstanceMemory(podMB, context),
    storageGB: figure("Thanos Compactor disk", "GB")`
      {boot disk}${rule("node-system-storage")}
      + ceil(max({minimum}${rule("compactor-disk-floor")}, {scratch space}${estimateCompactorScratchDiskGB(series, context)},
      min({scratch space} / {max. utilization}${rule("compactor-disk-share")}%, {margin cap}${rule("compactor-margin-cap")})))`,
    writeLoad: figure("Sample rate of the busiest compactor", "samples/s")`
      min({total}${sampleRate}, {per compactor}${toLowLikelyHigh(capacity).likely})`
  };
}
