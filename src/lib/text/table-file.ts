// Reads a table from a text file or an Excel workbook. This module is separate from files.ts so that pages that only
// read text do not load the workbook reader.

import {decodeTextFile, isWorkbook, type TableFileContents} from "./files.js";
import type {TableImportRules} from "./tables.js";

/**
 * Returns the contents of a text file, or the matching sheet of an Excel workbook converted to CSV.
 *
 * @throws Error that names the file type and how to convert it, if the file cannot be read
 */
export async function decodeTableFile(bytes: Uint8Array, spec: TableImportRules): Promise<TableFileContents> {
  if (!isWorkbook(bytes)) return {text: decodeTextFile(bytes), notes: []};
  const {convertWorkbookToCsv: sheetAsText} = await import("./workbook.js");
  return sheetAsText(bytes, spec);
}
