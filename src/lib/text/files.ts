/** The table of a file as text, with what somebody who saw its workbook may not expect, such as "row 3 is hidden". */
export interface FileTable {
  readonly text: string;
  readonly notes: readonly string[];
}

/** The largest file that is read, fifty times what the largest provider ships as its manifest. */
export const MAX_FILE_BYTES = 64_000_000;

/** What is wrong with the size of a file, or undefined. Infinity is that of a stream which was not read to its end. */
export function sizeProblem(bytes: number, most = MAX_FILE_BYTES): string | undefined {
  if (bytes <= most) return undefined;
  const isKnown = Number.isFinite(bytes) && megabytes(bytes) !== megabytes(most);
  return `must be at most ${megabytes(most)}${isKnown ? `, got ${megabytes(bytes)}` : ""}`;
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toLocaleString("en-US", {maximumFractionDigits: 1})} MB`;
}

export function isGzip([first, second]: Uint8Array): boolean {
  return first === 0x1f && second === 0x8b;
}

/**
 * The text of a file in UTF-8 or, as Windows writes it, in UTF-16; without the mark that says so. Letters of an older code
 * page are not guessed at: names would silently become others.
 *
 * @throws Error that says what the file is where that is no text, or names the line of the first byte that is neither
 */
export function fileText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (first === 0xfe && second === 0xff) return new TextDecoder("utf-16be").decode(bytes);
  const kind = documentKind(bytes);
  if (kind) throw new Error(`is ${kind.name}. ${kind.remedy ?? "Save its contents as a text file"}`);
  try {
    return new TextDecoder("utf-8", {fatal: true}).decode(bytes);
  } catch {
    const before = new TextDecoder().decode(bytes).split("\ufffd", 1)[0] ?? "";
    const line = before.split("\n").length;
    throw new Error(`must be UTF-8 text, but line ${line} contains an invalid character. Save the file as UTF-8`);
  }
}

export function isWorkbook(bytes: Uint8Array): boolean {
  return documentKind(bytes) === workbook;
}

interface DocumentKind {
  readonly name: string;
  /** What to do with it, as a sentence without its period. */
  readonly remedy?: string;
}

const asTable = "Save it as .xlsx or CSV";
const workbook: DocumentKind = {name: "an Excel workbook"};
const zip: DocumentKind = {name: "a ZIP archive", remedy: "Extract it and use the file inside"};
const encrypted: DocumentKind = {name: "password-protected", remedy: "Save a copy without a password"};

/** Files of a ZIP archive that tell which kind of document it is. */
const archives: Readonly<Record<string, DocumentKind>> = {
  "xl/workbook.xml": workbook,
  "xl/workbook.bin": {name: "a binary Excel workbook (.xlsb)", remedy: asTable},
  "mimetypeapplication/vnd.oasis.opendocument": {name: "an OpenDocument file (.ods)", remedy: asTable},
  "Index/Document.iwa": {name: "a Numbers document", remedy: "Export it as .xlsx or CSV"},
  "word/document.xml": {name: "a Word document", remedy: "Copy the table into a spreadsheet and save it as CSV"}
};

/** What a file is that holds no plain text, by its bytes, whatever it is called; undefined for all else. */
function documentKind(bytes: Uint8Array): DocumentKind | undefined {
  const start = latin(bytes.subarray(0, 8));
  if (start.startsWith("%PDF-")) return {name: "a PDF", remedy: "Copy the table into a spreadsheet and save it as CSV"};
  if (start === "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
    return latin(bytes).includes("E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e")
      ? encrypted
      : {name: "a legacy Excel workbook (.xls)", remedy: asTable};
  if (!start.startsWith("PK\x03\x04")) return undefined;
  const content = latin(bytes);
  return Object.entries(archives).find(([name]) => content.includes(name))?.[1] ?? zip;
}

const latin = (bytes: Uint8Array) => new TextDecoder("latin1").decode(bytes);
