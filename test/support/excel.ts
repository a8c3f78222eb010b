// Reads an Excel file with a library other than the one that wrote it.

import readSheets from "read-excel-file/universal";

/** Returns the rows of each sheet by its name. A formula's cell holds its cached result. */
export async function readExcelFile(file: Blob | Uint8Array): Promise<Record<string, unknown[][]>> {
  const sheets = await readSheets(file instanceof Blob ? file : new Blob([new Uint8Array(file)]));
  return Object.fromEntries(sheets.map(({sheet, data}) => [sheet, data]));
}
