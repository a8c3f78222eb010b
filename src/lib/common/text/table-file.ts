// Reads a table from a text file or an Excel file. This module is separate from files.ts so that pages that only
// read text do not load the Excel file reader.

import {legacyEncodings} from "./encodings.js";
import {type DecodedTableText, decodeTextFile, InvalidUtf8Error, isExcelFile} from "./files.js";
import type {TableParseOptions} from "./tables.js";

/**
 * Returns the contents of a text file, or the matching sheet of an Excel file converted to CSV.
 *
 * @throws Error that names the file type and how to convert it, if the file cannot be read
 */
export async function decodeTableFile(bytes: Uint8Array, spec: TableParseOptions): Promise<DecodedTableText> {
  if (!isExcelFile(bytes)) return decodeTextTable(bytes, spec);
  const {convertExcelToCsv: sheetAsText} = await import("./excel.js");
  return sheetAsText(bytes, spec);
}

/** Decodes a text table. Excel on Windows saves CSV in a legacy code page, so that is the fallback, with a note. */
async function decodeTextTable(bytes: Uint8Array, spec: TableParseOptions): Promise<DecodedTableText> {
  try {
    return {text: decodeTextFile(bytes), notes: []};
  } catch (error) {
    const isBinary = bytes.includes(0);
    if (!(error instanceof InvalidUtf8Error) || isBinary) throw error;
  }

  const {decodeLegacyText, guessEncoding} = await import("./legacy-text.js");
  const encoding = spec.encoding ?? guessEncoding(bytes);
  const name = legacyEncodings[encoding]?.name ?? encoding;
  const note = spec.encoding
    ? `used the ${name} encoding`
    : `assumed the ${name} encoding. If names or currency symbols look wrong, choose another (--encoding) or save the file as UTF-8`;
  return {text: decodeLegacyText(bytes, encoding), notes: [note], encoding};
}
