// Checks the size and type of an input file and decodes its text.

/** A table read from a file, as text, with notes on anything unexpected, such as "included hidden row 3". */
export interface DecodedTableText {
  readonly text: string;
  readonly notes: readonly string[];
  /** The legacy encoding in which the text was read. It is absent for Unicode. */
  readonly encoding?: string;
  /** The numbers of an Excel file's rows that are struck out. */
  readonly struckRows?: readonly number[] | undefined;
  /** Every sheet with data, if the file is an Excel file that has several. `text` is that of the likeliest. */
  readonly sheets?: readonly DecodedSheet[];
}

/** A sheet of an Excel file, as CSV. */
export interface DecodedSheet {
  readonly name: string;
  /** It is `undefined` if the sheet was not loaded, because its first rows have no header or it is too large. */
  readonly text: string | undefined;
  readonly notes: readonly string[];
  readonly struckRows?: readonly number[] | undefined;
  readonly isHidden: boolean;
  /** The sheet is the `likeliest` one, or its columns were `joined` to that one, or it is `oversize`. */
  readonly status: "likeliest" | "joined" | "oversize" | "other";
}

/**
 * The size limit for input files, which is about 50 times the size of the largest Cluster API provider's installation
 * YAML.
 */
export const MAX_FILE_BYTES = 64_000_000;

/**
 * Returns an error message if a file exceeds the size limit, or `undefined` if it does not. Pass `Infinity` for a
 * stream that was not read to its end.
 */
export function findFileTooLargeError(bytes: number, maxBytes = MAX_FILE_BYTES): string | undefined {
  if (bytes <= maxBytes) return undefined;
  const isKnown = Number.isFinite(bytes) && formatMegabytes(bytes) !== formatMegabytes(maxBytes);
  return `must be at most ${formatMegabytes(maxBytes)}${isKnown ? `, got ${formatMegabytes(bytes)}` : ""}`;
}

function formatMegabytes(bytes: number): string {
  return `${(bytes / 1e6).toLocaleString("en-US", {maximumFractionDigits: 1})} MB`;
}

export function isGzip([first, second]: Uint8Array): boolean {
  return first === 0x1f && second === 0x8b;
}

export class InvalidUtf8Error extends Error {}

/**
 * Decodes a file as UTF-8 or, as Windows tools often write it, UTF-16, and drops the byte order mark. It does not guess
 * legacy code pages, because a wrong guess would silently corrupt names.
 *
 * @throws Error that names the file type if it is not text, or the line of the first invalid byte
 */
export function decodeTextFile(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (first === 0xfe && second === 0xff) return new TextDecoder("utf-16be").decode(bytes);

  const kind = detectDocumentKind(bytes);
  if (kind) throw new Error(`is ${kind.name}. ${kind.remedy ?? "Save its contents as a text file"}`);

  try {
    return new TextDecoder("utf-8", {fatal: true}).decode(bytes);
  } catch {
    const before = new TextDecoder().decode(bytes).split("\ufffd", 1)[0] ?? "";
    const line = before.split("\n").length;
    throw new InvalidUtf8Error(
      `must be UTF-8 text, but line ${line} contains an invalid character. Save the file as UTF-8`
    );
  }
}

export function isExcelFile(bytes: Uint8Array): boolean {
  return detectDocumentKind(bytes) === excelFile;
}

interface DocumentKind {
  readonly name: string;
  /** The advice for converting the file, as a sentence without the final period. */
  readonly remedy?: string;
}

const SAVE_AS_TABLE_ADVICE = "Save it as .xlsx or CSV";
const excelFile: DocumentKind = {name: "an Excel file"};
const zip: DocumentKind = {name: "a ZIP archive", remedy: "Extract it and use the file inside"};
const encrypted: DocumentKind = {name: "password-protected", remedy: "Save a copy without a password"};

/** Maps the name of a file inside a ZIP archive to the document type that it identifies. */
const documentKindsByZipEntry: Readonly<Record<string, DocumentKind>> = {
  "xl/workbook.xml": excelFile,
  "xl/workbook.bin": {name: "a binary Excel file (.xlsb)", remedy: SAVE_AS_TABLE_ADVICE},
  "mimetypeapplication/vnd.oasis.opendocument": {name: "an OpenDocument file (.ods)", remedy: SAVE_AS_TABLE_ADVICE},
  "Index/Document.iwa": {name: "a Numbers document", remedy: "Export it as .xlsx or CSV"},
  "word/document.xml": {name: "a Word document", remedy: "Copy the table into a spreadsheet and save it as CSV"}
};

/** Detects a binary document type from a file's contents. Returns `undefined` for plain text and unknown types. */
function detectDocumentKind(bytes: Uint8Array): DocumentKind | undefined {
  const start = decodeLatin1(bytes.subarray(0, 8));
  if (start.startsWith("%PDF-")) return {name: "a PDF", remedy: "Copy the table into a spreadsheet and save it as CSV"};
  if (start === "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
    return decodeLatin1(bytes).includes("E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e")
      ? encrypted
      : {name: "a legacy Excel file (.xls)", remedy: SAVE_AS_TABLE_ADVICE};

  if (!start.startsWith("PK\x03\x04")) return undefined;
  const content = decodeLatin1(bytes);
  return Object.entries(documentKindsByZipEntry).find(([name]) => content.includes(name))?.[1] ?? zip;
}

const decodeLatin1 = (bytes: Uint8Array) => new TextDecoder("latin1").decode(bytes);
