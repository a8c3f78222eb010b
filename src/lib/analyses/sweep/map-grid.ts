// Locates fleets on the scale map's grid of round fleet sizes, over which the cursor moves.

import {bisectLeft} from "d3-array";
import type {ScaleMapFleetSize} from "./fleet-summary.js";
import type {ScaleMapAxes} from "./map-axes.js";

/** A cell of the scale map, identified by the indexes of the grid lines at its upper right corner. */
export interface ScaleMapCellPosition {
  readonly column: number;
  readonly row: number;
}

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
