// Fills the scale map's grid with as few plans as possible. It starts with large blocks, and splits a block only if the
// plans at its corners differ. A cell along such a change uses its upper right corner, which is its largest fleet.

import {bisectLeft, cross, pairs, range} from "d3-array";
import type {ScaleMapFleetSize, ScaleMapPlanSummary} from "./fleet-summary.js";
import type {ScaleMapAxes} from "./map-axes.js";

/** A cell of the scale map, identified by the indexes of the grid lines at its upper right corner. */
export interface ScaleMapCellPosition {
  readonly column: number;
  readonly row: number;
}

export interface ScaleMapCellWithPlanSummary extends ScaleMapCellPosition {
  /**
   * The sizing results that determine the cell's color. They may come from a nearby fleet size, because a block of
   * equally colored cells is planned only at its corners.
   */
  readonly sample: ScaleMapPlanSummary;
}

export interface PartiallyFilledScaleMapGrid {
  readonly cells: readonly ScaleMapCellWithPlanSummary[];
  /** The fleet sizes that must be planned to refine the map. If the list is empty, `cells` is final. */
  readonly missing: readonly ScaleMapFleetSize[];
}

/** The indexes of the first and last grid line of a block of map cells, along one axis. */
type Span = readonly [from: number, to: number];

/** The width and height, in cells, of the blocks in the scale map's first, low-resolution pass. */
const BLOCK_CELLS = 4;

/** Returns a cache key for a fleet size, such as "100/2000". */
export function getFleetSizeKey({clusters, machines}: ScaleMapFleetSize): string {
  return `${clusters}/${machines}`;
}

/** Returns the fleet size where two grid lines cross, with the cluster count capped at the machine count. */
export function getFleetSizeAtGridPoint(axes: ScaleMapAxes, {column, row}: ScaleMapCellPosition): ScaleMapFleetSize {
  const machines = Math.max(1, axes.machines[row] ?? 1);
  const clusters = Math.max(1, axes.clusters[column] ?? 1);
  return {clusters: Math.min(clusters, machines), machines};
}

/** Returns whether a cell is on the scale map and contains a fleet with at least as many machines as clusters. */
export function isValidMapCell(axes: ScaleMapAxes, {column, row}: ScaleMapCellPosition): boolean {
  const isOnMap = column > 0 && column < axes.clusters.length && row > 0 && row < axes.machines.length;
  return isOnMap && (axes.machines[row] ?? 0) > (axes.clusters[column - 1] ?? 0);
}

/** Returns the scale map cell that contains a fleet size, or `undefined` if there is none. */
export function findMapCell(
  axes: ScaleMapAxes,
  {clusters, machines}: ScaleMapFleetSize
): ScaleMapCellPosition | undefined {
  const findStopIndex = (stops: readonly number[], value: number) =>
    value === stops[0] ? 1 : bisectLeft(stops, value);
  const position = {column: findStopIndex(axes.clusters, clusters), row: findStopIndex(axes.machines, machines)};
  return isValidMapCell(axes, position) ? position : undefined;
}

/**
 * Assigns the plans computed so far to the scale map's cells, and lists the fleet sizes to plan next (`missing`). Plan
 * those and call it again to refine the map.
 *
 * @param lookUp returns a fleet's plan summary if it has been computed
 * @param classify returns the same text for plans that look the same on the map
 */
export function fillScaleMapGrid(
  axes: ScaleMapAxes,
  lookUp: (fleet: ScaleMapFleetSize) => ScaleMapPlanSummary | undefined,
  classify: (summary: ScaleMapPlanSummary) => string
): PartiallyFilledScaleMapGrid {
  const cells: ScaleMapCellWithPlanSummary[] = [];
  const missing = new Map<string, ScaleMapFleetSize>();

  function fillBlock(columns: Span, rows: Span, enclosing?: ScaleMapPlanSummary): void {
    if (!isValidMapCell(axes, {column: columns[0] + 1, row: rows[1]})) return;

    // A single cell needs only its upper right corner, which comes last.
    const isSingleCell = columns[1] - columns[0] === 1 && rows[1] - rows[0] === 1;
    const allCorners = cross(columns, rows, (column, row) => getFleetSizeAtGridPoint(axes, {column, row}));
    const corners = isSingleCell ? allCorners.slice(-1) : allCorners;
    const unknown = corners.filter((fleet) => !lookUp(fleet));
    for (const fleet of unknown) missing.set(getFleetSizeKey(fleet), fleet);

    const known = corners.flatMap((fleet) => lookUp(fleet) ?? []);
    const sample = unknown.length ? enclosing : known.at(-1);
    if (!unknown.length && new Set(known.map(classify)).size > 1) {
      for (const [x, y] of cross(halve(columns), halve(rows))) fillBlock(x, y, sample);
    } else if (sample) {
      for (const [column, row] of cross(cellsIn(columns), cellsIn(rows)))
        if (isValidMapCell(axes, {column, row})) cells.push({column, row, sample});
    }
  }

  for (const [columns, rows] of cross(coarseSpans(axes.clusters), coarseSpans(axes.machines))) fillBlock(columns, rows);
  return {cells, missing: [...missing.values()]};
}

/** Lists the fleet sizes to plan for the scale map's first, low-resolution pass. */
export function listCoarseGridFleetSizes(axes: ScaleMapAxes): readonly ScaleMapFleetSize[] {
  const nothingKnown = () => undefined;
  return fillScaleMapGrid(axes, nothingKnown, () => "").missing;
}

function coarseSpans(stops: readonly number[]): Span[] {
  const last = stops.length - 1;
  return pairs([...range(0, last, BLOCK_CELLS), last]);
}

function halve([from, to]: Span): Span[] {
  return pairs(to - from > 1 ? [from, Math.floor((from + to) / 2), to] : [from, to]);
}

function cellsIn([from, to]: Span): number[] {
  return range(from + 1, to + 1);
}
