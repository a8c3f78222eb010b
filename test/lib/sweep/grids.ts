import type {FieldKey, ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {
  createSweepGrid,
  parseRegionCountAxis,
  parseSweepAxis,
  REGIONS_COUNT_FLAG,
  type SweepGrid
} from "../../../src/lib/sweep/grid.js";
import {
  FULL_SWEEP_SHARD,
  type PriceBooksById,
  type SweepFormat,
  type SweepShard,
  streamSweepOutput
} from "../../../src/lib/sweep/rows.js";
import {catalog} from "../../library.js";
import {aws, azure, gcp, onprem} from "../../price-books.js";

export const books: PriceBooksById = new Map([onprem, aws, gcp, azure].map((book) => [book.id, book]));

type AxisTexts = Partial<Record<FieldKey | typeof REGIONS_COUNT_FLAG, string>>;

/** A grid from axes as they are written, in their order. */
export function gridFrom(axes: AxisTexts, fixed: ScenarioInput = {}): SweepGrid {
  const read = Object.entries(axes).map(([name, text]) =>
    name === REGIONS_COUNT_FLAG ? parseRegionCountAxis(text) : parseSweepAxis(name as FieldKey, text)
  );
  return createSweepGrid(read, fixed);
}

/** All that a sweep writes, by the tables of data/. */
export function textOf(grid: SweepGrid, format: SweepFormat, shard: SweepShard = FULL_SWEEP_SHARD): string {
  return [...streamSweepOutput({grid, shard, catalog, books}, format).lines].join("");
}
