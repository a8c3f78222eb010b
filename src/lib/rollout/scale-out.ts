import type {ScaleOutRow} from "../catalog/reference-schemas.js";
import type {BatchRow} from "../catalog/schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {sumOver, sumValues} from "../engine/common-formulas.js";
import {type Formula, formula, inGroups} from "../engine/formula.js";
import {figure, fromScenario, fromTable, numberOf, type Value} from "../engine/value.js";
import type {FleetShare, SizingContext} from "../sizing/base/context.js";
import {paceOf} from "../sizing/demand/controllers.js";

export type BatchPhase = ReturnType<typeof phaseFrom>;

const FILE = "rollout/batches.csv";

/** With a pause after each batch for the checks. Source: S001's scale tests; Metal3's times with raised limits. */
export function batchPlanOf(part: FleetShare, curve: ScaleOut, context: SizingContext) {
  const {catalog} = context;
  const phases: BatchPhase[] = [];
  let start = fromScenario("clusters", "Initial clusters", "clusters", 0);
  for (const row of catalog.rolloutBatches) {
    const phase = phaseFrom(row, start, part, curve, context);
    phases.push(phase);
    start = phase.clusters;
  }
  return {
    phases,
    batches: sumOver("Batches", "batches", phases, ({batches}) => batches),
    hours: sumOver("Total time for all batches", "h", phases, ({hours}) => hours),
    /** Whether a part of it lies beyond what Metal3 measured. */
    extrapolated: curve.extrapolated
  };
}

/**
 * The batches of a size, of which the last may be smaller; none where the fleet does not reach it. Controllers, by what
 * Metal3 measured for clusters of one machine, and provider work side by side; after each batch comes a pause.
 */
function phaseFrom(row: BatchRow, from: Value, part: FleetShare, {a, b}: ScaleOut, context: SizingContext) {
  const {seconds, atOnce} = paceOf(context);
  const cell = (column: "clustersTo" | "size" | "pauseSeconds") => fromTable(FILE, row, column);
  const reached = figure(`Clusters at the end of the phase (batches of ${row.size})`, "clusters");
  const clusters =
    row.clustersTo === null
      ? part.clusters
      : reached`min({clusters}${part.clusters}, {phase limit}${cell("clustersTo")})`;
  const [size, pauseSeconds] = [cell("size"), cell("pauseSeconds")];
  const batches = figure("Batches", "batches")`
    ceil(({final clusters}${clusters} − {initial clusters}${from}) / {batch size}${size})`;
  const controllerMinutes = figure("Controller time", "min", curveBetween, a, b, clusters, from);
  const providerMinutes = figure("Provisioning time", "min")`
    ({final clusters}${clusters} − {initial clusters}${from}) × {machines}${part.machines} / {clusters}${part.clusters}
    × {seconds per machine}${seconds.likely} / ({concurrency}${atOnce} × 60)`;
  const hours = figure("Phase duration, including pauses", "h")`
    (max({controller minutes}${controllerMinutes}, {provisioning minutes}${providerMinutes})
    + {batches}${batches} × {pause in seconds}${pauseSeconds} / 60) / 60`;
  return {id: row.id, size, pauseSeconds, clusters, batches, controllerMinutes, providerMinutes, hours};
}

/** Minutes of the curve a n + b n² between two numbers of clusters. */
const curveBetween = formula(
  "{a} × ({final clusters} − {initial clusters}) + {b} × ({final clusters}² − {initial clusters}²)",
  "a",
  "b",
  "final clusters",
  "initial clusters"
);

export const SCALE_OUT = "measurements/metal3-scale-out.csv";

/** The steps, each from the end of the one before, in which Metal3 reached 1,000 clusters with raised limits. Source: S003. */
export function tunedSteps({metal3ScaleOut}: Catalog): [ScaleOutRow, ...ScaleOutRow[]] {
  const [first, ...others] = metal3ScaleOut.filter(({setup}) => setup === "v3-tuned");
  if (!first) throw new Error(`${SCALE_OUT}: v3-tuned is missing`);
  return [first, ...others];
}

type ScaleOut = ReturnType<typeof scaleOut>;

/** The minutes that the managers take for a number of clusters, by the curve through the measured steps. */
export function scaleOut(clusters: Value, catalog: Catalog) {
  const steps = tunedSteps(catalog);
  const each = steps.map((row) => fromTable(SCALE_OUT, row, "minutes"));
  const points = steps.flatMap((row, index) => [
    fromTable(SCALE_OUT, row, "to"),
    sumValues(`Time to reach ${row.to} clusters`, "min", each.slice(0, index + 1))
  ]);
  const a = figure("Linear coefficient a (minutes per cluster)", "min", linearPart, ...points);
  const b = figure("Quadratic coefficient b (minutes per cluster²)", "min", quadraticPart, ...points);
  const minutes = figure("Creation time fitted to Metal3's benchmark with raised rate limits", "min")`
    {a}${a} × {clusters}${clusters} + {b}${b} × {clusters}²`;
  const measuredTo = Math.max(...steps.map(({to}) => to));
  return {a, b, minutes, measuredTo, extrapolated: numberOf(clusters) > measuredTo};
}

type Point = readonly [clusters: number, minutes: number];

/**
 * The curve a n + b n² through the origin that lies closest to the points: a minutes for each cluster, and b for each
 * pair, since the managers look after those that exist. Neither is below 0.
 */
export function closestCurve(points: readonly Point[]) {
  const total = (of: (n: number, t: number) => number) => points.reduce((sum, [n, t]) => sum + of(n, t), 0);
  const [n2, n3, n4] = [total((n) => n ** 2), total((n) => n ** 3), total((n) => n ** 4)];
  const [nt, n2t] = [total((n, t) => n * t), total((n, t) => n ** 2 * t)];
  const determinant = n2 * n4 - n3 ** 2;
  const a = (nt * n4 - n2t * n3) / determinant;
  const b = (n2t * n2 - nt * n3) / determinant;
  if (a < 0) return {a: 0, b: n2t / n4};
  return b < 0 ? {a: nt / n2, b: 0} : {a, b};
}

const partOfCurve = (part: "a" | "b"): Formula => ({
  prose: "fitted",
  names: [],
  write: (...terms) => {
    const points = inGroups(2, terms, (clusters, minutes) => `(${clusters}, ${minutes})`);
    return `coefficient ${part} of the least-squares fit of a × n + b × n² to ${points.length} points (clusters, minutes): ${points.join(" ")}`;
  },
  apply: (...terms) =>
    closestCurve(terms.flatMap((n, index): Point[] => (index % 2 ? [] : [[n, terms[index + 1] ?? 0]])))[part]
});

export const linearPart: Formula = partOfCurve("a");
export const quadraticPart: Formula = partOfCurve("b");
