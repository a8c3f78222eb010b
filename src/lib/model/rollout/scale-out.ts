// Fits a curve to Metal3's scale-out benchmark, and uses it to plan the creation of clusters in batches.

import {sumValues, sumValuesBy} from "../../common/engine/common-formulas.js";
import {type Formula, formatOperandsInChunks, formula} from "../../common/engine/formula.js";
import {
  createValueCitingScenarioField,
  createValueCitingTableCell,
  figure,
  type ModelValue,
  toNumberBranchingOnSamples
} from "../../common/engine/value.js";
import type {MeasuredFleetScaleOutDurationRow} from "../../inputs/catalog/reference-schemas.js";
import type {RolloutBatchSizeRow} from "../../inputs/catalog/schemas.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ManagementClusterFleetShare, SizingContext} from "../base/context.js";
import {getMachineProvisioningSpeed} from "../demand/provisioning.js";

/** A phase of cluster creation in which all batches have the same size. */
export interface ClusterCreationSchedulePhase {
  readonly id: string;
  /** The number of clusters per batch. */
  readonly size: ModelValue;
  readonly pauseSeconds: ModelValue;
  /** The number of clusters that exist at the end of the phase. */
  readonly clusters: ModelValue;
  readonly batches: ModelValue;
  readonly controllerMinutes: ModelValue;
  readonly providerMinutes: ModelValue;
  /** The duration of the phase, including pauses. */
  readonly hours: ModelValue;
}

/** A schedule for creating a management cluster's workload clusters in batches, with its total batches and hours. */
export interface BatchedClusterCreationSchedule {
  readonly phases: readonly ClusterCreationSchedulePhase[];
  readonly batches: ModelValue;
  readonly hours: ModelValue;
  /** Whether the schedule goes beyond the cluster count that Metal3 measured. */
  readonly extrapolated: boolean;
}

const BATCHES_FILE = "rollout/batches.csv";

/**
 * Plans the creation of clusters in batches, with a pause for health checks after each batch. Sources: the NKP scaling
 * guide's scale tests, and Metal3's benchmark with raised rate limits.
 */
export function scheduleClusterCreationBatches(
  fleetShare: ManagementClusterFleetShare,
  curve: ClusterCreationTimeQuadraticFit,
  context: SizingContext
): BatchedClusterCreationSchedule {
  const {catalog} = context;
  const phases: ClusterCreationSchedulePhase[] = [];
  let start = createValueCitingScenarioField("clusters", "Initial clusters", "clusters", 0);
  for (const row of catalog.rolloutBatches) {
    const phase = planPhase(row, start, fleetShare, curve, context);
    phases.push(phase);
    start = phase.clusters;
  }

  return {
    phases,
    batches: sumValuesBy("Batches", "batches", phases, ({batches}) => batches),
    hours: sumValuesBy("Total time for all batches", "h", phases, ({hours}) => hours),
    extrapolated: curve.extrapolated
  };
}

/**
 * Plans the phase of cluster creation that uses one batch size. The last batch may be smaller. The phase has no batches
 * if earlier phases already created every cluster.
 */
function planPhase(
  row: RolloutBatchSizeRow,
  from: ModelValue,
  fleetShare: ManagementClusterFleetShare,
  {a, b}: ClusterCreationTimeQuadraticFit,
  context: SizingContext
): ClusterCreationSchedulePhase {
  // The controllers and the provider work in parallel. Controller time comes from Metal3's benchmark of single-machine
  // clusters.
  const {seconds, atOnce} = getMachineProvisioningSpeed(context);
  const cell = (column: "clustersTo" | "size" | "pauseSeconds") =>
    createValueCitingTableCell(BATCHES_FILE, row, column);
  const reached = figure(`Clusters at the end of the phase (batches of ${row.size})`, "clusters");
  const clusters =
    row.clustersTo === null
      ? fleetShare.clusters
      : reached`min({clusters}${fleetShare.clusters}, {phase limit}${cell("clustersTo")})`;
  const size = cell("size");
  const pauseSeconds = cell("pauseSeconds");
  const batches = figure("Batches", "batches")`
    ceil(({final clusters}${clusters} − {initial clusters}${from}) / {batch size}${size})`;

  const controllerMinutes = figure("Controller time", "min", minutesBetweenCountsFormula, a, b, clusters, from);
  const providerMinutes = figure("Provisioning time", "min")`
    ({final clusters}${clusters} − {initial clusters}${from}) × {machines}${fleetShare.machines} / {clusters}${fleetShare.clusters}
    × {seconds per machine}${seconds.likely} / ({concurrency}${atOnce} × 60)`;
  const hours = figure("Phase duration, including pauses", "h")`
    (max({controller minutes}${controllerMinutes}, {provisioning minutes}${providerMinutes})
    + {batches}${batches} × {pause in seconds}${pauseSeconds} / 60) / 60`;
  return {id: row.id, size, pauseSeconds, clusters, batches, controllerMinutes, providerMinutes, hours};
}

/** Computes the minutes to grow from one cluster count to another along the curve a × n + b × n². */
const minutesBetweenCountsFormula = formula(
  "{a} × ({final clusters} − {initial clusters}) + {b} × ({final clusters}² − {initial clusters}²)",
  "a",
  "b",
  "final clusters",
  "initial clusters"
);

export const METAL3_SCALE_OUT_BENCHMARK_PATH = "measurements/metal3-scale-out.csv";

/**
 * Returns the measurements from Metal3's run to 1,000 clusters with raised rate limits, in order. Source: the README of
 * Metal3's scaling experiments.
 */
export function getTunedMetal3ScaleOutTimings({
  metal3ScaleOut
}: Catalog): [MeasuredFleetScaleOutDurationRow, ...MeasuredFleetScaleOutDurationRow[]] {
  const [first, ...others] = metal3ScaleOut.filter(({setup}) => setup === "v3-tuned");
  if (!first) throw new Error(`${METAL3_SCALE_OUT_BENCHMARK_PATH}: v3-tuned is missing`);
  return [first, ...others];
}

/** The controllers' time to create n clusters, modeled as a × n + b × n² and fitted to Metal3's benchmark. */
export interface ClusterCreationTimeQuadraticFit {
  /** The coefficient a in the creation time a × n + b × n² for n clusters, in minutes per cluster. */
  readonly a: ModelValue;
  /** The coefficient b in the creation time a × n + b × n² for n clusters, in minutes per cluster squared. */
  readonly b: ModelValue;
  /** The minutes to create the requested number of workload clusters. */
  readonly minutes: ModelValue;
  /** The largest cluster count in the benchmark. */
  readonly measuredTo: number;
  readonly extrapolated: boolean;
}

/** Estimates the minutes that the controllers need to create a number of clusters, from Metal3's benchmark. */
export function fitClusterCreationTimeToBenchmark(
  clusters: ModelValue,
  catalog: Catalog
): ClusterCreationTimeQuadraticFit {
  const steps = getTunedMetal3ScaleOutTimings(catalog);
  const stepMinutes = steps.map((row) => createValueCitingTableCell(METAL3_SCALE_OUT_BENCHMARK_PATH, row, "minutes"));
  const points = steps.flatMap((row, index) => [
    createValueCitingTableCell(METAL3_SCALE_OUT_BENCHMARK_PATH, row, "to"),
    sumValues(`Time to reach ${row.to} clusters`, "min", stepMinutes.slice(0, index + 1))
  ]);

  const a = figure(
    "Linear coefficient a (minutes per cluster)",
    "min",
    creationTimeLinearCoefficientFormula,
    ...points
  );
  const b = figure(
    "Quadratic coefficient b (minutes per cluster²)",
    "min",
    creationTimeQuadraticCoefficientFormula,
    ...points
  );
  const minutes = figure("Creation time fitted to Metal3's benchmark with raised rate limits", "min")`
    {a}${a} × {clusters}${clusters} + {b}${b} × {clusters}²`;
  const measuredTo = Math.max(...steps.map(({to}) => to));
  return {a, b, minutes, measuredTo, extrapolated: toNumberBranchingOnSamples(clusters) > measuredTo};
}

type Point = readonly [clusters: number, minutes: number];

/**
 * Fits a × n + b × n² to the points by least squares, keeping both coefficients at or above 0. The quadratic term
 * models the controllers' ongoing work on the clusters that already exist.
 */
export function fitQuadraticThroughOrigin(points: readonly Point[]): {a: number; b: number} {
  const total = (term: (n: number, t: number) => number) => points.reduce((sum, [n, t]) => sum + term(n, t), 0);
  const n2 = total((n) => n ** 2);
  const n3 = total((n) => n ** 3);
  const n4 = total((n) => n ** 4);
  const nt = total((n, t) => n * t);
  const n2t = total((n, t) => n ** 2 * t);

  const determinant = n2 * n4 - n3 ** 2;
  const a = (nt * n4 - n2t * n3) / determinant;
  const b = (n2t * n2 - nt * n3) / determinant;
  if (a < 0) return {a: 0, b: n2t / n4};
  return b < 0 ? {a: nt / n2, b: 0} : {a, b};
}

const createCoefficientFormula = (coefficient: "a" | "b"): Formula => ({
  prose: "fitted",
  names: [],
  format: (...terms) => {
    const points = formatOperandsInChunks(2, terms, (clusters, minutes) => `(${clusters}, ${minutes})`);
    return `coefficient ${coefficient} of the least-squares fit of a × n + b × n² to ${points.length} points (clusters, minutes): ${points.join(" ")}`;
  },
  apply: (...terms) =>
    fitQuadraticThroughOrigin(terms.flatMap((n, index): Point[] => (index % 2 ? [] : [[n, terms[index + 1] ?? 0]])))[
      coefficient
    ]
});

export const creationTimeLinearCoefficientFormula: Formula = createCoefficientFormula("a");
export const creationTimeQuadraticCoefficientFormula: Formula = createCoefficientFormula("b");
