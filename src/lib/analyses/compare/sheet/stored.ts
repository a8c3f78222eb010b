// Stores a sheet as text beside its selected plan, and reads it back.

import {memoize} from "../../../common/engine/memoize.js";
import {isObject} from "../../../common/text/parse.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {type FieldKey, fieldKeys, type ScenarioInput, scenarioFields} from "../../../inputs/scenario/fields.js";
import {MAX_SAVED_NAME_LENGTH} from "../../../inputs/scenario/file-kinds.js";
import {applyLegacyDefaults, CURRENT_DEFAULTS_VERSION} from "../../../inputs/scenario/legacy-defaults.js";
import {findOverrideProblem} from "../../../inputs/scenario/overrides/validate.js";
import {validateFieldValue} from "../../../inputs/scenario/parse.js";
import {resolvePriceBookId} from "../../../inputs/scenario/scenario.js";
import {MAX_OPTIONS} from "../comparison.js";
import {
  type Cells,
  cloudOnlyIds,
  filterCells,
  listChangedCells,
  omitScope,
  PRICE_REGION,
  REGION_ORDER,
  splitCells,
  toCells,
  toSettings
} from "./cells.js";
import {assignPlan, editSheet} from "./edit.js";
import {isValidNotebookCell, migrateMonthlyCosts, NOTEBOOK_CELL} from "./notebook-cells.js";
import {identifyPlan} from "./options.js";
import {applyOption, findOption, getSelected, type Sheet, type SheetContext, type SheetOption} from "./sheet.js";

interface StoredSheet extends Omit<Sheet, "shared"> {
  /** The version of the defaults that the cells differ from. */
  readonly version: number;
  /** The shared cells that the selected plan does not show. */
  readonly hidden: Cells;
}

/** Returns what a link or a file needs besides the selected plan, which stays where the CLI reads it. */
export const formatSheet = memoize((sheet: Sheet): string => {
  const {shared, ...rest} = sheet;
  const ids = [
    ...listChangedCells(shared, toCells(applyOption(sheet).input)),
    ...Object.keys(getSelected(sheet).changes)
  ];
  // The order of the shared cells depends on the edits, and a sheet that was saved and opened must give the same text.
  const hidden = Object.fromEntries(ids.sort().map((id) => [id, shared[id] ?? null]));
  return JSON.stringify({version: CURRENT_DEFAULTS_VERSION, ...rest, hidden} satisfies StoredSheet);
});

export interface ParsedSheet {
  /** It is `undefined` if the text is damaged. */
  readonly sheet: Sheet | undefined;
  readonly problems: readonly string[];
}

/**
 * Reads the text of `formatSheet()`, and never throws. Invalid cells are left out.
 *
 * @param input the selected plan. If it was edited by hand, it wins.
 */
export function parseSheet(text: string, input: ScenarioInput, context: SheetContext): ParsedSheet {
  const stored = parseJson(text);
  if (!isStoredSheet(stored))
    return {sheet: undefined, problems: ["The options are damaged, so only the selected plan was opened"]};

  const problems: string[] = [];
  const validate = (cells: Cells): Cells =>
    Object.fromEntries(
      Object.entries(migrateMonthlyCosts(cells, input.currency)).filter(([id, value]) => {
        const problem = findCellProblem(id, value, context.catalog);
        if (problem) problems.push(`Options: ${problem}. It was ignored`);
        return !problem;
      })
    );
  const read: Sheet = {
    shared: {...toCells(input), ...validate(stored.hidden)},
    options: stored.options.map(({id, name, changes}) => ({id, name, changes: validate(changes)})),
    selected: stored.selected,
    baseline: stored.baseline,
    ...(Array.isArray(stored.removed) && {removed: stored.removed.filter((key) => typeof key === "string")})
  };

  const scoped = scopeCloudServices(read, stored.version < FIRST_SCOPED_VERSION ? input : {});
  const sheet = stored.version < CURRENT_DEFAULTS_VERSION ? keepDefaults(scoped, stored.version, context) : scoped;
  const {input: selected, problem} = applyOption(sheet);
  const isIntact = !problem && identifyPlan(selected, context) === identifyPlan(input, context);
  return {sheet: isIntact ? sheet : assignPlan(sheet, input, context), problems};
}

/** Sheets up to 1.0.0 have one cell per cloud service for all places. */
const FIRST_SCOPED_VERSION = 21;

/**
 * Gives a cloud service that was stored for all places to each cloud of the sheet. On premises, it was a fault.
 *
 * @param shown the selected plan, if its services were those of every option
 */
function scopeCloudServices(sheet: Sheet, shown: ScenarioInput): Sheet {
  const getBook = (option: SheetOption) => resolvePriceBookId(applyOption(sheet, option).input);
  function scope(cells: Cells, books: readonly string[]): Cells {
    const services = Object.entries(cells).filter(([id]) => cloudOnlyIds.includes(id));
    const scoped = services.flatMap(([id, value]) => books.map((book) => [`${id}|${book}`, value]));
    return {...filterCells(cells, (id) => !cloudOnlyIds.includes(id)), ...Object.fromEntries(scoped)};
  }

  const clouds = sheet.options.map(getBook).filter((book) => book !== "onprem");
  const services = filterCells(splitCells(shown), (id) => cloudOnlyIds.includes(id));
  return {
    ...sheet,
    shared: scope({...services, ...sheet.shared}, clouds),
    options: sheet.options.map((option) => ({...option, changes: scope(option.changes, [getBook(option)])}))
  };
}

/** Gives each option the defaults that it was saved with. */
function keepDefaults(sheet: Sheet, version: number, context: SheetContext): Sheet {
  let kept = sheet;
  for (const {id} of sheet.options) {
    const {input, problem} = applyOption(kept, findOption(kept, id));
    if (!problem) kept = editSheet({...kept, selected: id}, applyLegacyDefaults(input, version), context);
  }
  return {...kept, selected: sheet.selected};
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isStoredSheet(value: unknown): value is StoredSheet {
  if (!isObject(value) || !Array.isArray(value.options) || !value.options.every(isOption)) return false;

  const ids = value.options.map(({id}) => id);
  return (
    Number.isInteger(value.version) &&
    isObject(value.hidden) &&
    ids.length <= MAX_STORED_OPTIONS &&
    new Set(ids).size === ids.length &&
    [value.selected, value.baseline].every((id) => ids.includes(id as number))
  );
}

/** An earlier release's options became columns beside its plan and its baseline. */
const MAX_STORED_OPTIONS = MAX_OPTIONS + 2;

const isOption = (value: unknown): value is SheetOption =>
  isObject(value) &&
  Number.isSafeInteger(value.id) &&
  typeof value.name === "string" &&
  value.name.length <= MAX_SAVED_NAME_LENGTH &&
  isObject(value.changes);

/** Returns why a stored cell is invalid, or "". */
function findCellProblem(scoped: string, value: unknown, catalog: Catalog): string {
  const id = omitScope(scoped);
  const isText = (item: unknown) => typeof item === "string";
  if (value === null) return "";
  if (id === REGION_ORDER)
    return Array.isArray(value) && value.every(isText) ? "" : "the order of the regions is invalid";
  if (id.startsWith(PRICE_REGION)) return isText(value) ? "" : "a price region is invalid";
  if (NOTEBOOK_CELL.test(id)) return isValidNotebookCell(id, value) ? "" : "a cell of the Notebook is invalid";

  const settings = toSettings(id, value);
  if (!isObject(settings)) return "a group of settings is invalid";
  for (const [key, setting] of Object.entries(settings)) {
    if (!fieldKeys.includes(key as FieldKey)) return "a setting is unknown";
    const checked = validateFieldValue(scenarioFields[key as FieldKey], setting);
    if ("problem" in checked) return `${key} ${checked.problem}`;
  }
  return (id.startsWith("overrides.") && findOverrideProblem(settings, catalog)?.message) || "";
}
