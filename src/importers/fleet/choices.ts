// Remembers in the plan how the user read a fleet list, and recalls that for the next one.

import type {DecodedSheet} from "../../lib/common/text/files.js";
import {withErrorPrefix} from "../../lib/common/text/parse.js";
import {findSheet, isSheetNamed, toSheetChoice} from "../../lib/common/text/sheets.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {normalizeColumnHeading} from "../table/column-mapping.js";
import {IGNORE_COLUMN, inventoryFieldsByFileKind, parseCellRules, parseColumnMapping} from "../table/fields.js";
import type {ImportChoices, InventoryImportOptions} from "../table/list.js";
import {formatColumnChoices} from "./questions.js";

type Pairs = Readonly<Record<string, string>>;

/** The choices for the columns of one table, by its own spelling of their headings. */
export interface ColumnChoices {
  readonly columns: Pairs;
  readonly cells: Pairs;
}

/**
 * Returns the choices for the headings of a list. Those of the plan apply if the file has all of their headings.
 *
 * @param otherHeadings The headings of the file's other sheets.
 */
export function findChoices(
  headings: readonly string[],
  otherHeadings: readonly string[],
  {columns = {}, cells = {}, scenario = {}}: InventoryImportOptions
): ColumnChoices {
  const find = (heading: string, among: readonly string[]) =>
    among.find((other) => normalizeColumnHeading(other) === normalizeColumnHeading(heading));
  const combine = (key: "fleetColumns" | "fleetCells", parse: (text: string) => Pairs, own: Pairs) => {
    const text = scenario[key];
    const remembered = Object.entries(text ? withErrorPrefix(`the plan's ${key}`, () => parse(text)) : {});
    const applies = remembered.every(([heading]) => find(heading, [...headings, ...otherHeadings]));
    const entries = [...(applies ? remembered : []), ...Object.entries(own)];
    return Object.fromEntries(
      Object.entries(Object.fromEntries(entries)).flatMap(([heading, value]) =>
        value && find(heading, headings) ? [[find(heading, headings), value]] : []
      )
    );
  };
  return {
    columns: combine("fleetColumns", parseColumnMapping, columns),
    cells: combine("fleetCells", parseCellRules, cells)
  };
}

/** Returns the sheets that the user chose, or those of the plan if the workbook has them all. */
export function findChosenSheets(
  all: readonly DecodedSheet[],
  {sheets, scenario}: InventoryImportOptions
): DecodedSheet[] | undefined {
  const remembered = scenario?.fleetSheets ? scenario.fleetSheets.split(",") : undefined;
  const applies = remembered?.every((choice) => all.some(({name}) => isSheetNamed(name, choice)));
  const chosen = (sheets ?? (applies ? remembered : undefined))?.map((choice) => findSheet(all, choice));
  return chosen && all.filter((sheet) => chosen.includes(sheet));
}

/** Returns the settings that repeat some choices at the next import, and whether any was too long to store. */
export function rememberChoices(
  {columns = {}, cells = {}, sheets = [], encoding = ""}: ImportChoices,
  scenario: ScenarioInput
): {settings: ScenarioInput; isComplete: boolean} {
  const format = (pairs: Pairs, isOwn: (value: string) => boolean = Boolean) =>
    formatColumnChoices(
      Object.fromEntries(Object.entries(pairs).filter(([heading, value]) => !heading.includes("=") && isOwn(value)))
    );
  const texts = [
    ["fleetColumns", format(columns, (field) => field === IGNORE_COLUMN || field in inventoryFieldsByFileKind.classes)],
    ["fleetCells", format(cells)],
    ["fleetSheets", sheets.map(toSheetChoice).join()],
    ["fleetEncoding", encoding]
  ] as const;
  const changed = texts.filter(([key, text]) => text && text !== scenario[key]);
  const fitting = changed.filter(([key, text]) => text.length <= scenarioFields[key].maxLength);
  return {settings: Object.fromEntries(fitting), isComplete: fitting.length === changed.length};
}
