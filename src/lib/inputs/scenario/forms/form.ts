// Describes the form of a structured setting as rows of text cells, and how those rows become a change to the scenario.
// The site renders every form with one component. Links, files and flags use the text syntax in parse.ts instead.

import {formatUpToTenDecimals} from "../../../common/text/format.js";
import {type NumberParseOptions, parseLocalizedNumber} from "../../../common/text/numbers.js";
import type {Catalog} from "../../catalog/tables.js";
import type {FieldDefinition} from "../field-kinds.js";
import {type FieldKey, type Scenario, type ScenarioInput, scenarioFields} from "../fields.js";
import {validateFieldValue} from "../parse.js";

/** The settings to change. A value of `undefined` resets a setting to its default. */
export type ScenarioChanges = {readonly [Key in FieldKey]?: ScenarioInput[Key] | undefined};

/** The scenario and data tables that a setting's form is rendered from. */
export interface ScenarioFormContext {
  readonly scenario: Scenario;
  /** The settings that the user has set. */
  readonly input: ScenarioInput;
  /** The data tables, including the scenario's price book once it has loaded. */
  readonly catalog: Catalog;
}

/** One row of a form, as the text of each input by column name. */
export type FormRowValues = Readonly<Record<string, string>>;

export type FormOption = readonly [value: string, text: string];

export interface FormColumn {
  readonly name: string;
  readonly label: string;
  /** The input control for the column's cells. The default is a text box. An "output" only shows its `placeholder`. */
  readonly control?: "select" | "checkboxes" | "output";
  /** The choices of a select or of checkboxes, or the suggestions of a text box. */
  readonly options?: readonly FormOption[];
  readonly placeholder?: string;
  /** Whether a text box only shows its `placeholder` for now. */
  readonly isReadOnly?: boolean;
  /** Whether a value applies only when the user leaves the cell, because the digits on the way would distort the plan. */
  readonly waitsForCommit?: boolean;
  /** The width relative to the other columns. "full" puts the column on its own line. */
  readonly width?: number | "full";
}

/** The settings for adding and removing a form's rows: the row noun, the allowed row count and the callbacks. */
export interface AddRemoveRowOptions {
  /** The noun for one row, as in "Add region". */
  readonly noun: string;
  /** The text of the button that adds rows, if it is not "Add" and the noun. */
  readonly addText?: string;
  readonly minRows?: number;
  readonly maxRows: number;
  readonly add: (rows: readonly FormRowValues[], context: ScenarioFormContext) => readonly FormRowValues[];
  /** Adjusts the remaining rows after one was removed. */
  readonly afterRemove?: (rows: readonly FormRowValues[]) => readonly FormRowValues[];
}

export interface SettingFormDefinition {
  readonly label: string;
  /** "inline" is one line next to the label, "table" has one heading per column, and "cards" labels every input. */
  readonly layout: "inline" | "table" | "cards";
  readonly hint?: (context: ScenarioFormContext) => string;
  /** The controls for adding and removing rows. If it is absent, the form has exactly one row. */
  readonly list?: AddRemoveRowOptions;
  readonly columns: (
    context: ScenarioFormContext,
    rows: readonly FormRowValues[],
    index: number
  ) => readonly FormColumn[];
  readonly toRows: (context: ScenarioFormContext) => readonly FormRowValues[];
  /** Adjusts the other rows after the row at `index` was edited. */
  readonly afterEdit?: (
    rows: readonly FormRowValues[],
    index: number,
    column: string,
    context: ScenarioFormContext
  ) => readonly FormRowValues[];
  /**
   * Converts the rows to a scenario change.
   *
   * @throws FormError if the rows are invalid
   */
  readonly toChanges: (rows: readonly FormRowValues[], context: ScenarioFormContext) => ScenarioChanges;
}

/** An error in a form's input. The message is a full sentence that names the setting and the cause. */
export class FormError extends Error {
  /** The row and column of the invalid input, if the error concerns only one input. */
  readonly cell: FormCellAddress | undefined;

  constructor(message: string, cell?: FormCellAddress) {
    super(message);
    this.cell = cell;
  }
}

export interface FormCellAddress {
  readonly row: number;
  readonly column: string;
}

/** Joins the checked values of a checkbox group into one string, with one value per line. */
export const joinCheckedValues = (values: readonly string[] = []): string => values.join("\n");
export const splitCheckedValues = (text = ""): string[] => text.split("\n").filter(Boolean);

export const toFormOptions = (names: readonly string[]): FormOption[] => names.map((name) => [name, name]);

/**
 * Formats a number for a form input. 43.125 becomes "43.1250", because "43.125" could be parsed as 43,125 with a period
 * as the thousands separator.
 */
export function formatNumberCell(value: number | undefined): string {
  return String(value ?? "").replace(/^-?[1-9]\d{0,2}\.\d{3}$/, "$&0");
}

/**
 * Parses the number in one input of a form, or returns `undefined` if the input is empty.
 *
 * @param subject The name of the setting and the input, for error messages.
 * @throws FormError if the text is not a number from `min` to `max`
 */
export function parseNumberCell(
  rows: readonly FormRowValues[],
  cell: FormCellAddress,
  subject: string,
  options: NumberParseOptions & {readonly min: number; readonly max: number}
): number | undefined {
  const text = rows[cell.row]?.[cell.column]?.trim();
  if (!text) return undefined;

  const {integer, min, max} = options;
  const requirement = `must be a ${integer ? "whole " : ""}number from ${formatUpToTenDecimals(min)} to ${formatUpToTenDecimals(max)}`;
  const parsed = parseLocalizedNumber(text, {requirement, written: "box", ...options});
  if ("problem" in parsed) throw new FormError(`${subject} ${parsed.problem}.`, cell);
  return parsed.value;
}

/**
 * Validates a field's new value as a scenario file would, and returns it as a scenario change. An empty list or object
 * resets the field to its default.
 *
 * @throws FormError if the value is invalid
 */
export function toValidatedScenarioChanges(key: FieldKey, value: object): ScenarioChanges {
  if (!Object.keys(value).length) return {[key]: undefined};

  const field: FieldDefinition = scenarioFields[key];
  const checked = validateFieldValue(field, value);
  if ("problem" in checked) throw new FormError(`${field.label} ${checked.problem}.`);
  return {[key]: checked.value};
}
