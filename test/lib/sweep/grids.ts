/** Builds sweep grids and renders their output for the sweep tests. */

import type {FieldKey, ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {type Grid, gridOf, REGIONS_COUNT, readAxis, readRegionsCount} from "../../../src/lib/sweep/grid.js";
import {type PriceBooks, type Shard, type SweepFormat, sweepLines, whole} from "../../../src/lib/sweep/rows.js";
import {catalog} from "../../library.js";
import {aws, azure, gcp, onprem} from "../../price-books.js";

export const books: PriceBooks = new Map([onprem, aws, gcp, azure].map((book) => [book.id, book]));

type AxisTexts = Partial<Record<FieldKey | typeof REGIONS_COUNT, string>>;

/** Builds a grid from axes in command-line notation, in the given order. */
export function gridFrom(axes: AxisTexts, fixed: ScenarioInput = {}): Grid {
  const parsedAxes = Object.entries(axes).map(([name, text]) =>
    name === REGIONS_COUNT ? readRegionsCount(text) : readAxis(name as FieldKey, text)
  );
  return gridOf(parsedAxes, fixed);
}

/** Returns the complete output of a sweep, using the built-in catalog and price books. */
export function textOf(grid: Grid, format: SweepFormat, shard: Shard = whole): string {
  return [...sweepLines({grid, shard, catalog, books}, format).lines].join("");
}
