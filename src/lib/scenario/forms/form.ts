// Describes the form of a structured setting as rows of text cells, and how those rows become a change to the scenario.
// The site renders every form with one component. Links, files and flags use the text syntax in parse.ts instead.

import type {Catalog} from "../../catalog/tables.js";
import {formatExact} from "../../text/format.js";
import {type NumberOptions, readNumber} from "../../text/numbers.js";
import type {Field} from "../field-kinds.js";
import {type FieldKey, fields, type Scenario, type ScenarioInput} from "../fields.js";
import {checkField} from "../parse.js";

/** The settings to change. A value of `undefined` resets a setting to its default. */
export type Changes = {readonly [Key in FieldKey]?: ScenarioInput[Key] | undefined};

export interface FormContext {
  readonly scenario: Scenario;
  /** The settings that the user has set. */
  readonly input: ScenarioInput;
  /** The tables, with the scenario's price book once it has loaded. */
  readonly catalog: Catalog;
}

/** The text of each cell, by column name. */
export type Row = Readonly<Record<string, string>>;

export type Option = readonly [value: string, text: string];

export interface Column {
  readonly name: string;
  readonly label: string;
  /** The input control for the column's cells. The default is a text box. */
  readonly control?: "select" | "checkboxes";
  /** The choices of a select or of checkboxes, or the suggestions of a text box. */
  readonly options?: readonly Option[];
  readonly placeholder?: string;
  /** The width relative to the other columns. "full" puts the column on its own line. */
  readonly width?: number | "full";
}

/** Describes how rows are added and removed. */
export interface RowList {
  /** The noun for one row, as in "Add region". */
  readonly noun: string;
  readonly least?: number;
  readonly most: number;
  readonly add: (rows: readonly Row[], context: FormContext) => readonly Row[];
  /** Adjusts the remaining rows after one was removed. */
  readonly afterRemove?: (rows: readonly Row[]) => readonly Row[];
}

export interface Form {
  readonly label: string;
  /** "inline" is one line next to the label, "table" has one heading per column, and "cards" labels every cell. */
  readonly layout: "inline" | "table" | "cards";
  readonly hint?: (context: FormContext) => string;
  /** A form without a list has exactly one row. */
  readonly list?: RowList;
  readonly columns: (context: FormContext, rows: readonly Row[], index: number) => readonly Column[];
  readonly toRows: (context: FormContext) => readonly Row[];
  /** Adjusts the other rows after the row at `index` was edited. */
  readonly afterEdit?: (rows: readonly Row[], index: number) => readonly Row[];
  /**
   * Reads a table that was pasted into a cell. It replaces all rows.
   *
   * @throws FormError if the table is invalid
   */
  readonly fromTable?: (text: string) => readonly Row[];
  /**
   * Converts the rows to a scenario change.
   *
   * @throws FormError if the rows are invalid
   */
  readonly toChanges: (rows: readonly Row[], context: FormContext) => Changes;
}

/** Reports invalid rows. The message is a full sentence that names the setting and the cause. */
export class FormError extends Error {
  /** The cell at fault, if it is a single one. */
  readonly cell: Cell | undefined;

  constructor(message: string, cell?: Cell) {
    super(message);
    this.cell = cell;
  }
}

export interface Cell {
  readonly row: number;
  readonly column: string;
}

/** Encodes the checked values of a checkbox column as cell text, one value per line. */
export const joinChecked = (values: readonly string[] = []): string => values.join("\n");
export const splitChecked = (text = ""): string[] => text.split("\n").filter(Boolean);

export const optionsOf = (names: readonly string[]): Option[] => names.map((name) => [name, name]);

/** Formats a number for a form cell. It pads exactly three decimals with a 0, so they are not read as thousands. */
export function numberText(value: number | undefined): string {
  return String(value ?? "").replace(/^-?[1-9]\d{0,2}\.\d{3}$/, "$&0");
}

/**
 * Returns the number in a cell, or `undefined` if the cell is empty.
 *
 * @param subject The name of the setting and the cell, for error messages.
 * @throws FormError if the text is not a number within the bounds
 */
export function readCell(
  rows: readonly Row[],
  cell: Cell,
  subject: string,
  options: NumberOptions & {readonly min: number; readonly max: number}
): number | undefined {
  const text = rows[cell.row]?.[cell.column]?.trim();
  if (!text) return undefined;

  const {whole, min, max} = options;
  const requirement = `must be a ${whole ? "whole " : ""}number from ${formatExact(min)} to ${formatExact(max)}`;
  const parsed = readNumber(text, {takes: requirement, ...options});
  if ("problem" in parsed) throw new FormError(`${subject} ${parsed.problem}.`, cell);
  return parsed.value;
}

/**
 * Returns the change that sets a field, after the same checks as for a scenario file. An empty value resets the field.
 *
 * @throws FormError if the value is invalid
 */
export function checkedChange(key: FieldKey, value: object): Changes {
  if (!Object.keys(value).length) return {[key]: undefined};

  const field: Field = fields[key];
  const checked = checkField(field, value);
  if ("problem" in checked) throw new FormError(`${field.label} ${checked.problem}.`);
  return {[key]: checked.value};
}
