// Reads a table from a text file or an Excel workbook. This module is separate from files.ts so that pages that only
// read text do not load the workbook reader.

import {type FileTable, fileText, isWorkbook} from "./files.js";
import type {TableForm} from "./tables.js";

/**
 * Returns the contents of a text file, or the matching sheet of an Excel workbook converted to CSV.
 *
 * @throws Error that names the file type and how to convert it, if the file cannot be read
 */
export async function fileTable(bytes: Uint8Array, spec: TableForm): Promise<FileTable> {
  if (!isWorkbook(bytes)) return {text: fileText(bytes), notes: []};
  const {sheetAsText} = await import("./workbook.js");
  return sheetAsText(bytes, spec);
}
