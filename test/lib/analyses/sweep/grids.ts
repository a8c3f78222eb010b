/** Builds sweep grids and renders their output for the sweep tests. */

import {
  createSweepGrid,
  parseRegionCountAxis,
  parseSweepAxis,
  REGION_COUNT_CLI_FLAG,
  type SweepGrid
} from "../../../../src/lib/analyses/sweep/grid.js";
import {
  type PriceBooksById,
  type SweepFormat,
  type SweepShard,
  streamSweepOutput,
  UNSHARDED_SWEEP
} from "../../../../src/lib/analyses/sweep/rows.js";
import type {FieldKey, ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import type {Plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {aws, azure, gcp, onprem} from "../../../support/price-books.js";

export const books: PriceBooksById = new Map([onprem, aws, gcp, azure].map((book) => [book.id, book]));

type AxisTexts = Partial<Record<FieldKey | typeof REGION_COUNT_CLI_FLAG, string>>;

/** Builds a grid from axes in command-line notation, in the given order. */
export function buildTestGrid(axes: AxisTexts, fixed: ScenarioInput = {}): SweepGrid {
  const parsedAxes = Object.entries(axes).map(([name, text]) =>
    name === REGION_COUNT_CLI_FLAG ? parseRegionCountAxis(text) : parseSweepAxis(name as FieldKey, text)
  );
  return createSweepGrid(parsedAxes, fixed);
}

/** Plans the BOM of one scenario, without a sweep. */
export function planSeparately(input: ScenarioInput): Plan {
  const prices = books.get(resolvePriceBookId(input));
  return planBom(input, {...catalog, ...(prices && {prices})}).ordered;
}

/** Returns the complete output of a sweep, using the built-in catalog and price books. */
export function renderSweep(grid: SweepGrid, format: SweepFormat, shard: SweepShard = UNSHARDED_SWEEP): string {
  return [...streamSweepOutput({grid, shard, catalog, books, today: "2026-11-22"}, format).lines].join("");
}
