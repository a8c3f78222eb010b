// Reads a table from a text file or an Excel workbook. This module is separate from files.ts so that pages that only
// read text do not load the workbook reader.

import {type DecodedTableText, decodeTextFile, InvalidUtf8Error, isExcelWorkbook} from "./files.js";
import type {TableParseOptions} from "./tables.js";

/**
 * Returns the contents of a text file, or the matching sheet of an Excel workbook converted to CSV.
 *
 * @throws Error that names the file type and how to convert it, if the file cannot be read
 */
export async function decodeTableFile(bytes: Uint8Array, spec: TableParseOptions): Promise<DecodedTableText> {
  if (!isExcelWorkbook(bytes)) return decodeTextTable(bytes);
  const {convertWorkbookToCsv: sheetAsText} = await import("./workbook.js");
  return sheetAsText(bytes, spec);
}

/** Decodes a text table. Excel on Windows saves CSV in a legacy code page, so that is the fallback, with a note. */
function decodeTextTable(bytes: Uint8Array): DecodedTableText {
  try {
    return {text: decodeTextFile(bytes), notes: []};
  } catch (error) {
    const isBinary = bytes.includes(0);
    if (!(error instanceof InvalidUtf8Error) || isBinary) throw error;

    // Without `stream`, Node 20 decodes this encoding as Latin-1, which has no euro sign.
    const text = new TextDecoder("windows-1252").decode(bytes, {stream: true});
    return {
      text,
      notes: ["assumed the Windows-1252 encoding. If names or currency symbols look wrong, save the file as UTF-8"]
    };
  }
}
