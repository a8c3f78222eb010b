// Adds what was measured of Cluster API to the tables, and fits what a cluster and a machine take: for capi-load.ts.

import {existsSync, mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {csvFormat, csvParse, sum} from "d3";
import type {z} from "zod";
import {readTable} from "../src/lib/catalog/read-table.js";
import type {ScenarioInput} from "../src/lib/scenario/fields.js";
import {formatPercent, textTable} from "../src/lib/text/format.js";
import type {Figure, StoredKind} from "./capi-figures.js";
import {type CapiFigure, type CapiObjects, type CapiRun, capiFigureRow, capiObjectsRow, capiRunRow} from "./schemas.js";

export type Fleet = Pick<
  CapiRun,
  "clusters" | "machines" | "controlPlaneMachines" | "machineDeployments" | "servedVersions"
>;

/** The fleet of a run as a scenario: a Cluster API that serves one version stands for one whose second was switched off. */
export function fleetOf({clusters, machines, controlPlaneMachines, machineDeployments, servedVersions}: Fleet) {
  return {
    clusters,
    machines,
    controlPlaneMachines: controlPlaneMachines / clusters,
    machineDeployments: machineDeployments / clusters,
    provider: "in-memory",
    platform: "cluster-api",
    layout: "single",
    capiVersion: servedVersions === 1 ? "v1.10" : "v1.14"
  } as const satisfies ScenarioInput;
}

/** What was measured of one run, before it has its place in the tables. */
export interface Measured extends Fleet {
  /** What the run is called, such as rest-10x13. */
  readonly id: string;
  readonly state: CapiRun["state"];
  readonly seconds: number;
  readonly note: string;
  readonly figures: readonly Figure[];
  readonly objects: readonly StoredKind[];
}

/** The tables of a folder, by what a row of each is about. */
interface CapiRows {
  readonly runs: readonly CapiRun[];
  readonly figures: readonly CapiFigure[];
  readonly objects: readonly CapiObjects[];
}

const fileOf = (folder: string, table: keyof CapiRows) => join(folder, `capi-${table}.csv`);

/** All rows of a folder; none where it has no such tables yet. */
export function readRows(folder: string): CapiRows {
  const read = <T extends z.ZodType<{id: string}>>(table: keyof CapiRows, row: T): z.infer<T>[] => {
    const file = fileOf(folder, table);
    return existsSync(file) ? readTable(file, readFileSync(file, "utf8"), row) : [];
  };
  return {
    runs: read("runs", capiRunRow),
    figures: read("figures", capiFigureRow),
    objects: read("objects", capiObjectsRow)
  };
}

/** Adds a run to the tables of a folder, which are made where they are missing; the same fleet may be measured again. */
export function addRun(
  folder: string,
  {id: name, figures, objects, ...run}: Measured,
  circumstances: Pick<CapiRun, "date" | "versions" | "flags" | "machine">
): void {
  mkdirSync(folder, {recursive: true});
  const taken = new Set(existing(fileOf(folder, "runs")).map((row) => row.id));
  let id = name;
  for (let number = 2; taken.has(id); number++) id = `${name}-${number}`;
  const from = {source: "capi-measured", section: "npm run measure -- capi", kind: "measured"} as const;
  const {state, clusters, machines, controlPlaneMachines, machineDeployments, servedVersions, seconds, note} = run;
  const fleet = {clusters, machines, controlPlaneMachines, machineDeployments, servedVersions};
  add(folder, "runs", [{id, state, ...fleet, seconds, ...circumstances, ...from, note}]);
  add(
    folder,
    "figures",
    figures.map((figure) => ({id: `${id}/${figure.of}/${figure.quantity}`, run: id, ...figure}))
  );
  add(
    folder,
    "objects",
    objects.map(({type, count, bytes, largestBytes, managedFieldsBytes, writes}) => ({
      id: `${id}/${type}`,
      run: id,
      type,
      count,
      meanBytes: Math.round(bytes / count),
      largestBytes,
      managedFieldsShare: Number((managedFieldsBytes / bytes).toFixed(3)),
      writes
    }))
  );
}

function add<Table extends keyof CapiRows>(folder: string, table: Table, rows: CapiRows[Table]): void {
  const file = fileOf(folder, table);
  if (rows.length) writeFileSync(file, `${csvFormat([...existing(file), ...rows])}\n`);
}

function existing(file: string): Record<string, string>[] {
  return existsSync(file) ? [...csvParse(readFileSync(file, "utf8"))] : [];
}

/** What a figure of fleets at rest comes to: without clusters, and for each cluster and machine more. */
interface Fit {
  readonly figure: string;
  readonly base: number;
  readonly perCluster: number;
  readonly perMachine: number;
  /** The largest distance of a fleet from it, as a share of what was measured. */
  readonly largestMiss: number;
}

/** What a cluster and a machine take, by all fleets that the tables have. */
export function fitText(rows: CapiRows): string {
  const fits = fitRows(rows);
  if (!fits) return "Two sizes and two numbers of workers would tell apart what a cluster and a machine take.";
  const cells = fits.map(({figure, base, perCluster, perMachine, largestMiss}) => [
    figure,
    ...[base, perCluster, perMachine].map((value) => value.toPrecision(3)),
    formatPercent(largestMiss)
  ]);
  return textTable([["at rest", "without clusters", "a cluster", "a machine", "largest miss"], ...cells]);
}

/** Fits figures that grow with a fleet; null with fewer than two sizes and two ratios of machines to clusters. */
export function fitRows({runs, figures, objects}: CapiRows): Fit[] | null {
  const rest = runs.filter(({state}) => state === "rest");
  const stored = fitFigure("stored without events, MB", rest, ({id}) => storedMB(objects, id));
  if (!stored) return null;
  const live = ["api-server", "core", "kcp", "cabpk"].map((part) =>
    fitFigure(
      `live heap of ${part}, MB`,
      rest,
      (run) => figures.find(({id}) => id === `${run.id}/${part}/live-heap`)?.value
    )
  );
  return [stored, ...live].filter((fit) => fit !== null);
}

/** Events go after an hour, and say more of the creation than of the fleet. */
function storedMB(objects: readonly CapiObjects[], id: string): number | undefined {
  const kinds = objects.filter(({run, type}) => run === id && type !== "events");
  return kinds.length ? sum(kinds, ({count, meanBytes}) => count * meanBytes) / 1e6 : undefined;
}

function fitFigure(figure: string, runs: readonly CapiRun[], value: (run: CapiRun) => number | undefined): Fit | null {
  const points = runs.flatMap((run) => {
    const measured = value(run);
    return measured === undefined ? [] : [{columns: [1, run.clusters, run.machines], measured}];
  });
  const weights = leastSquares(
    points.map(({columns}) => columns),
    points.map(({measured}) => measured)
  );
  if (!weights || points.length < weights.length) return null;
  const [base = 0, perCluster = 0, perMachine = 0] = weights;
  const misses = points.map(({columns, measured}) => Math.abs(product(columns, weights) / measured - 1));
  return {figure, base, perCluster, perMachine, largestMiss: Math.max(...misses)};
}

/** Factors below this share of the largest are rounding: the columns then depend on each other. */
const SINGULAR = 1e-9;

/**
 * The weights with which columns add up closest to the values: rows have a cell for each column. Null where the rows do
 * not determine them, as when every cluster has the same number of machines.
 */
export function leastSquares(rows: readonly (readonly number[])[], values: readonly number[]): number[] | null {
  const columns = rows[0]?.map((_, column) => rows.map((row) => row[column] ?? 0)) ?? [];
  const scales = columns.map((column) => Math.hypot(...column) || 1);
  const scaled = columns.map((column, index) => column.map((cell) => cell / (scales[index] ?? 1)));
  const system = scaled.map((left) => [...scaled.map((right) => product(left, right)), product(left, values)]);
  return solve(system)?.map((weight, column) => weight / (scales[column] ?? 1)) ?? null;
}

/** Gauss-Jordan elimination of a symmetric system whose last column is the right-hand side. */
function solve(system: number[][]): number[] | null {
  for (const [at, pivot] of system.entries()) {
    const factor = pivot[at] ?? 0;
    if (factor < SINGULAR) return null;
    for (const [row, other] of system.entries()) {
      const share = (other[at] ?? 0) / factor;
      if (row !== at)
        for (const column of other.keys()) other[column] = (other[column] ?? 0) - share * (pivot[column] ?? 0);
    }
  }
  return system.map((row, at) => (row.at(-1) ?? 0) / (row[at] ?? 1));
}

function product(left: readonly number[], right: readonly number[]): number {
  return sum(left, (value, index) => value * (right[index] ?? 0));
}
