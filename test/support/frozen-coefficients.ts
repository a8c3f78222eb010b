// Reads the list of frozen coefficients, and puts them into the text of a data table.

import {readFileSync} from "node:fs";
import {csvFormatRows, csvParseRows} from "d3-dsv";
import {parse} from "yaml";

/** The frozen values of one table, by row ID and column. */
export type FrozenTable = Readonly<Record<string, Readonly<Record<string, number>>>>;

/** The frozen values by the table's path in data/. */
export const frozenTables: Readonly<Record<string, FrozenTable>> = parse(
  readFileSync("test/support/frozen-coefficients.yaml", "utf8")
);

/** Returns a CSV table with the given values in place of its own. Its other rows and columns stay as they are. */
export function freezeTable(text: string, values: FrozenTable): string {
  const [columns = [], ...rows] = csvParseRows(text);
  const frozen = rows.map((cells) => {
    const ofRow = values[cells[columns.indexOf("id")] ?? ""];
    return columns.map((column, index) => String(ofRow?.[column] ?? cells[index]));
  });
  return `${csvFormatRows([columns, ...frozen])}\n`;
}
