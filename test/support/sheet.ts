// Builds comparison sheets without a store or a worker.

import {csvParse, type DSVRowString} from "d3-dsv";
import {forecastGrowth, type GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import {measureColumn} from "../../src/lib/analyses/queries/column.js";
import {getDisplayCurrency} from "../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatSheetCsv} from "../../src/lib/outputs/sheet/cells.js";
import type {ComparisonSheet} from "../../src/lib/outputs/sheet/columns.js";
import {listSections} from "../../src/lib/outputs/sheet/details.js";
import {type Cell, listMainRows} from "../../src/lib/outputs/sheet/rows.js";
import {renderSheetSlide, type SlideText} from "../../src/lib/outputs/sheet/slide.js";
import {getCatalog} from "../sizing-properties/fleets.js";

/** Builds a sheet with one column per named plan. Unless another is named, the first is selected. */
export function buildSheet(
  plans: Readonly<Record<string, ScenarioInput>>,
  today: string,
  selected = Object.keys(plans)[0]
): ComparisonSheet {
  const names = Object.keys(plans);
  const forecasts = Object.values(plans).map((input) => forecastGrowth(input, getCatalog(input), today));
  const {scenario} = (forecasts[names.indexOf(selected ?? "")] as GrowthForecast).plan;
  const regions = scenario.regions.map(({name}) => name);
  const [failedRegion = ""] = regions;

  const columns = names.map((name, index) => ({
    name,
    caption: "",
    isSelected: name === selected,
    isRecommended: false,
    problem: "",
    ownFacts: [],
    unsurvived: "",
    figures: measureColumn(forecasts[index] as GrowthForecast, failedRegion)
  }));
  const wanPrice = scenario.priceBook === "onprem" ? scenario.wanPrice : undefined;
  return {columns, currency: getDisplayCurrency(scenario), regions, failedRegion, wanPrice};
}

/** Builds a sheet of some rows of a plan's list of layouts. They must include the plan itself. */
export function buildLayoutSheet(
  input: ScenarioInput,
  rows: readonly {readonly name: string; readonly changes: ScenarioInput; readonly isCurrent: boolean}[],
  today: string
): ComparisonSheet {
  const plans = Object.fromEntries(rows.map(({name, changes}) => [name, {...input, ...changes}]));
  return buildSheet(plans, today, rows.find(({isCurrent}) => isCurrent)?.name);
}

/** Returns the cells of the row with an ID, or none if the sheet leaves it out. */
export function getCells(sheet: ComparisonSheet, id: string): readonly (Cell | undefined)[] {
  const rows = [...listMainRows(sheet), ...listSections(sheet).flatMap((section) => section.rows)];
  return rows.find((row) => row.id === id)?.cells ?? [];
}

export const getValues = (sheet: ComparisonSheet, id: string): (number | undefined)[] =>
  getCells(sheet, id).map((cell) => cell?.value);

export const readSheetCsv = (sheet: ComparisonSheet): DSVRowString[] => csvParse(formatSheetCsv(sheet).slice(1));

/** Adds up each column's amounts in the CSV rows whose section and item, joined by ": ", match a pattern. */
export function sumCsvRows(sheet: ComparisonSheet, pattern: RegExp): number[] {
  const rows = readSheetCsv(sheet).filter(({Section, Item}) => pattern.test(`${Section}: ${Item}`));
  return sheet.columns.map(({name}) => rows.reduce((total, row) => total + Number(row[name]), 0));
}

/** Returns the text of a sheet's slide. */
export const readSlide = (sheet: ComparisonSheet, text: Partial<SlideText> = {}): string =>
  renderSheetSlide(sheet, {headline: "", detail: "", risk: "", notes: [], ...text})
    .replace(/<[^>]*>/g, " ")
    .replace(/\s+/g, " ");
