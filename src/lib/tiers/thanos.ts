// Defines the Thanos tier, which queries and compacts the metrics of the whole fleet. Under calculated sizing, each
// management cluster's Prometheus runs on that cluster's nodes and is not part of this tier.

import {
  fractionalNodeCountFormula,
  minFormula,
  replicatedNodeCountFormula,
  roundUpSizeFormula
} from "../engine/common-formulas.js";
import {formula} from "../engine/formula.js";
import {figure, type ModelValue, type Operand} from "../engine/value.js";
import type {
  BomTierEnablement,
  GlobalTierDecisionInput,
  GlobalTierSizingContext,
  GlobalTierSwitchState,
  GlobalVmTierDefinition,
  SharedServiceComponentSize
} from "./definition.js";

const roles = {
  "central-observability": {name: "Central observability", isDivisible: true},
  "regional-observability": {name: "Regional observability", isDivisible: true},
  prometheus: {name: "Prometheus"},
  "thanos-sidecar": {name: "Thanos Sidecar"},
  "thanos-query": {name: "Thanos Query"},
  "thanos-store": {name: "Thanos Store"},
  "thanos-compactor": {name: "Thanos Compactor"}
} as const;

type Component = SharedServiceComponentSize<keyof typeof roles>;

export const thanosBomTier = {
  id: "thanos",
  name: "Thanos",
  color: "#d1548a",
  scope: "global",
  storage: "block",
  isInGuide: true,
  roles,
  switch: {kind: "setting", setting: "centraliseMetrics", decide, describeLock},
  sizeComponents
} as const satisfies GlobalVmTierDefinition<keyof typeof roles>;

function decide({isRequested}: GlobalTierDecisionInput): BomTierEnablement {
  return {isOn: isRequested, reason: isRequested ? "metrics" : "metrics-off"};
}

function describeLock({isOn, isRequested, isAboveLargeScaleTier, basis, guideLock}: GlobalTierSwitchState): string {
  const isFromGuide = isOn && (!isRequested || isAboveLargeScaleTier);
  return isFromGuide || basis === "guide" ? guideLock : "";
}

function sizeComponents(context: GlobalTierSizingContext): Component[] {
  const sampleRate = estimateFleetSampleRate(context);
  return [...sizeHubs(context), ...sizeQueryAndStore(sampleRate, context), sizeCompactor(sampleRate, context)];
}

/** Returns the samples per second that all Prometheus replicas in the fleet write. */
export function estimateFleetSampleRate({demand, input, rule}: GlobalTierSizingContext): ModelValue {
  const perReplica = figure("Samples per second", "samples/s")`${demand().series.likely} / ${input("scrapeSeconds")}`;
  return figure("Sample rate of all Prometheus replicas", "samples/s")`
    {replicas}${rule("prometheus-replicas")} × {samples/s per replica}${perReplica}`;
}

/** Sizes the Thanos instance in each regional observability hub. Only the hierarchical layout has hubs. */
function sizeHubs(context: GlobalTierSizingContext): Component[] {
  const hubs = context.countHubs();
  if (hubs === undefined) return [];

  const size = sizeInstance(context.demand().series, context, [hubs]);
  return [{role: "regional-observability", hubs, ...size, storageGB: context.rule("node-storage-floor")}];
}

/**
 * Sizes the Thanos Query and Store instances. The metric series are sharded across them, with two copies of each
 * series.
 */
function sizeQueryAndStore(sampleRate: ModelValue, context: GlobalTierSizingContext): Component[] {
  const {rule} = context;
  const {series} = context.demand();
  const replicas = rule("thanos-instances");
  const maxSeries = figure("Max. series per Thanos instance on a small node", "series")`
    min({series per vCPU}${rule("thanos-series-per-vcpu")} × {node vCPU}${rule("node-vcpu-floor")},
    ({node memory}${rule("node-memory-floor")} − {base memory}${rule("thanos-memory")})
    / {memory per million series}${rule("thanos-memory-per-million-series")} × 1,000,000)`;

  const instances = figure("Instances", "instances", replicatedNodeCountFormula, replicas, series, maxSeries);
  const fractionalInstances = figure(
    "Instances before rounding",
    "instances",
    fractionalNodeCountFormula,
    replicas,
    series,
    maxSeries
  );
  const seriesPerInstance = figure("Series per instance", "series")`
    {replicas}${replicas} × {series}${series} / {instances before rounding}${fractionalInstances}`;

  const queryTerms = [rule("thanos-memory"), rule("thanos-query-memory-per-million-series"), seriesPerInstance];
  const queryGiB = figure("Memory per Thanos Query instance", "GiB", memoryFormula, ...queryTerms);
  const {vcpu, memoryGiB} = sizeInstance(seriesPerInstance, context);
  const writeLoad = figure("Sample rate per Thanos Store instance", "samples/s")`
    {replicas}${replicas} × {total samples/s}${sampleRate} / {instances}${instances.likely}`;

  return [
    {role: "thanos-query", instances, vcpu, memoryGiB: queryGiB},
    {role: "thanos-store", instances, vcpu, memoryGiB, storageGB: rule("node-storage-floor"), writeLoad}
  ];
}

/** Sizes the Thanos Compactor. There is only one, because two compactors would corrupt the same blocks. */
function sizeCompactor(sampleRate: ModelValue, context: GlobalTierSizingContext): Component {
  const {rule} = context;
  const {series, compactorDiskGB} = context.demand();
  const size = sizeInstance(series, context);
  const disk = figure("Thanos Compactor disk, rounded up", "GB", roundUpSizeFormula, compactorDiskGB);
  return {
    role: "thanos-compactor",
    vcpu: figure("Thanos Compactor: CPU", "cores", minFormula, size.vcpu, rule("node-vcpu-cap")),
    memoryGiB: figure("Thanos Compactor: memory", "GiB", minFormula, size.memoryGiB, rule("node-memory-cap")),
    storageGB: figure("Thanos Compactor disk, at least the minimum size", "GB")`
      max(${rule("compactor-disk-floor")}, ${disk})`,
    writeLoad: sampleRate
  };
}

const memoryFormula = formula("ceil({base memory} + {memory per million series} × {series}[ / {hubs}] / 1,000,000)");

const vcpuFormula = formula(
  "max({minimum}, ceil({series}[ / {hubs}] / {series per vCPU}))",
  "minimum",
  "series",
  "series per vCPU",
  "hubs"
);

function sizeInstance(
  series: Operand,
  {rule}: GlobalTierSizingContext,
  hubs: readonly ModelValue[] = []
): Pick<Component, "vcpu" | "memoryGiB"> {
  const cores = rule("thanos-vcpu");
  const seriesPerVcpu = rule("thanos-series-per-vcpu");
  const memory = [rule("thanos-memory"), rule("thanos-memory-per-million-series")];
  return {
    vcpu: figure("vCPU per Thanos instance", "vCPU", vcpuFormula, cores, series, seriesPerVcpu, ...hubs),
    memoryGiB: figure("Memory per Thanos instance", "GiB", memoryFormula, ...memory, series, ...hubs)
  };
}
