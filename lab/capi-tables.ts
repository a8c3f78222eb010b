// Appends Cluster API measurements to the CSV tables, and fits the resource use per cluster and per machine.

import {existsSync, mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {csvFormat, csvParse, sum} from "d3";
import type {z} from "zod";
import type {LabFleet} from "../src/evidence/lab-fleet.js";
import {
  type CapiMeasurementRow,
  type CapiObjectsRow,
  type CapiRunRow,
  capiMeasurementRowSchema,
  capiObjectsRowSchema,
  capiRunRowSchema
} from "../src/evidence/lab-schemas.js";
import {formatAlignedTable, formatPercent} from "../src/lib/common/text/format.js";
import {parseDataTable} from "../src/lib/inputs/catalog/read-table.js";
import type {LabMeasurement, StoredKindStats} from "./capi-metrics.js";

/** A measured run holds the results of one run before they are written to the tables. */
export interface MeasuredCapiRun extends LabFleet {
  /** The run is named after its state and fleet size, such as rest-10x13. */
  readonly id: string;
  readonly state: CapiRunRow["state"];
  readonly seconds: number;
  readonly note: string;
  readonly figures: readonly LabMeasurement[];
  readonly objects: readonly StoredKindStats[];
}

/** A results directory has one table each for the runs, their measurements and their stored objects. */
interface CapiRows {
  readonly runs: readonly CapiRunRow[];
  readonly figures: readonly CapiMeasurementRow[];
  readonly objects: readonly CapiObjectsRow[];
}

const tablePath = (folder: string, table: keyof CapiRows) => join(folder, `capi-${table}.csv`);

/** Reads the Cluster API measurement tables in a directory. A missing table has no rows. */
export function readCapiMeasurementTables(folder: string): CapiRows {
  const read = <T extends z.ZodType<{id: string}>>(table: keyof CapiRows, row: T): z.infer<T>[] => {
    const file = tablePath(folder, table);
    return existsSync(file) ? parseDataTable(file, readFileSync(file, "utf8"), row) : [];
  };
  return {
    runs: read("runs", capiRunRowSchema),
    figures: read("figures", capiMeasurementRowSchema),
    objects: read("objects", capiObjectsRowSchema)
  };
}

/** Appends a run to the tables in a directory, creating them if necessary. A repeated run ID gets a numeric suffix. */
export function appendCapiRun(
  folder: string,
  {id: name, figures, objects, ...run}: MeasuredCapiRun,
  environment: Pick<CapiRunRow, "date" | "versions" | "flags" | "machine">
): void {
  mkdirSync(folder, {recursive: true});
  const usedIds = new Set(readRawRows(tablePath(folder, "runs")).map((row) => row.id));
  let id = name;
  for (let number = 2; usedIds.has(id); number++) id = `${name}-${number}`;

  const provenance = {source: "capi-measured", section: "npm run measure -- capi", kind: "measured"} as const;
  const {state, clusters, machines, controlPlaneMachines, machineDeployments, servedVersions, seconds, note} = run;
  const fleet = {clusters, machines, controlPlaneMachines, machineDeployments, servedVersions};

  appendRows(folder, "runs", [{id, state, ...fleet, seconds, ...environment, ...provenance, note}]);
  appendRows(
    folder,
    "figures",
    figures.map((figure) => ({id: `${id}/${figure.of}/${figure.quantity}`, run: id, ...figure}))
  );
  appendRows(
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

function appendRows<Table extends keyof CapiRows>(folder: string, table: Table, rows: CapiRows[Table]): void {
  const file = tablePath(folder, table);
  if (rows.length) writeFileSync(file, `${csvFormat([...readRawRows(file), ...rows])}\n`);
}

function readRawRows(file: string): Record<string, string>[] {
  return existsSync(file) ? [...csvParse(readFileSync(file, "utf8"))] : [];
}

/** A linear fit models one quantity of an idle fleet as a base value plus an amount per cluster and per machine. */
interface Fit {
  readonly figure: string;
  readonly base: number;
  readonly perCluster: number;
  readonly perMachine: number;
  /** This is the largest error of the fit, as a fraction of the measured value. */
  readonly largestMiss: number;
}

/** Formats the fitted resource use per cluster and per machine as a table, or says which runs are still required. */
export function formatResourceFits(rows: CapiRows): string {
  const fits = fitResourceUse(rows);
  if (!fits) return "Two sizes and two numbers of workers would tell apart what a cluster and a machine take.";
  const cells = fits.map(({figure, base, perCluster, perMachine, largestMiss}) => [
    figure,
    ...[base, perCluster, perMachine].map((value) => value.toPrecision(3)),
    formatPercent(largestMiss)
  ]);
  return formatAlignedTable([["at rest", "without clusters", "a cluster", "a machine", "largest miss"], ...cells]);
}

/**
 * Fits stored size and heap sizes to fleet size.
 * Returns null without two fleet sizes and two machine-to-cluster ratios.
 */
export function fitResourceUse({runs, figures, objects}: CapiRows): Fit[] | null {
  const rest = runs.filter(({state}) => state === "rest");
  const stored = fitFigure("stored without events, MB", rest, ({id}) => storedMB(objects, id));
  if (!stored) return null;
  const live = ["api-server", "core", "kcp", "cabpk"].map((component) =>
    fitFigure(
      `live heap of ${component}, MB`,
      rest,
      (run) => figures.find(({id}) => id === `${run.id}/${component}/live-heap`)?.value
    )
  );
  return [stored, ...live].filter((fit) => fit !== null);
}

/** Returns a run's stored size in MB. It excludes events, which expire after an hour and mostly reflect creation. */
function storedMB(objects: readonly CapiObjectsRow[], id: string): number | undefined {
  const kinds = objects.filter(({run, type}) => run === id && type !== "events");
  return kinds.length ? sum(kinds, ({count, meanBytes}) => count * meanBytes) / 1e6 : undefined;
}

function fitFigure(
  figure: string,
  runs: readonly CapiRunRow[],
  value: (run: CapiRunRow) => number | undefined
): Fit | null {
  const points = runs.flatMap((run) => {
    const measured = value(run);
    return measured === undefined ? [] : [{columns: [1, run.clusters, run.machines], measured}];
  });
  const weights = solveLeastSquares(
    points.map(({columns}) => columns),
    points.map(({measured}) => measured)
  );
  if (!weights || points.length < weights.length) return null;
  const [base = 0, perCluster = 0, perMachine = 0] = weights;
  const errors = points.map(({columns, measured}) => Math.abs(dotProduct(columns, weights) / measured - 1));
  return {figure, base, perCluster, perMachine, largestMiss: Math.max(...errors)};
}

/** A pivot below this value is rounding error, which means that the columns are linearly dependent. */
const SINGULAR = 1e-9;

/**
 * Solves a linear least-squares problem, and returns one coefficient per column. Returns null if the rows do not
 * determine the coefficients, for example if every cluster has the same number of machines.
 */
export function solveLeastSquares(rows: readonly (readonly number[])[], values: readonly number[]): number[] | null {
  const columns = rows[0]?.map((_, column) => rows.map((row) => row[column] ?? 0)) ?? [];
  const scales = columns.map((column) => Math.hypot(...column) || 1);
  const scaled = columns.map((column, index) => column.map((cell) => cell / (scales[index] ?? 1)));
  const system = scaled.map((left) => [...scaled.map((right) => dotProduct(left, right)), dotProduct(left, values)]);
  return solve(system)?.map((weight, column) => weight / (scales[column] ?? 1)) ?? null;
}

/** Solves a symmetric system, whose last column is the right-hand side, by Gauss-Jordan elimination. */
function solve(system: number[][]): number[] | null {
  for (const [diagonal, pivot] of system.entries()) {
    const factor = pivot[diagonal] ?? 0;
    if (factor < SINGULAR) return null;
    for (const [row, other] of system.entries()) {
      const share = (other[diagonal] ?? 0) / factor;
      if (row !== diagonal)
        for (const column of other.keys()) other[column] = (other[column] ?? 0) - share * (pivot[column] ?? 0);
    }
  }
  return system.map((row, diagonal) => (row.at(-1) ?? 0) / (row[diagonal] ?? 1));
}

function dotProduct(left: readonly number[], right: readonly number[]): number {
  return sum(left, (value, index) => value * (right[index] ?? 0));
}
