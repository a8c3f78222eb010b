// Reads and validates the CSV and YAML tables in data/, and provides the cell schemas that row schemas are built from.

import {csvParseRows} from "d3-dsv";
import {isSeq, LineCounter, parseDocument} from "yaml";
import {z} from "zod";
import {truncateErrorMessageList} from "../../common/text/format.js";
import {findTemplateProblem} from "../../common/text/message-template.js";
import {isoDatePattern, signedNumberPattern, unsignedNumberPattern} from "../../common/text/parse.js";
import {getDataFilePathForRow, parameterProvenanceKinds, providers} from "./vocabulary.js";

/** A function that returns the text of a file, given its path relative to data/. */
export type DataFileReader = (path: string) => string;

const createNumberSchema = (pattern: RegExp, description: string) =>
  z.string().regex(pattern, `must be ${description}`).transform(Number);

// The schema builders have no declared return types, because Zod derives the row types from their inferred ones.

export const textCellSchema = z.string().trim().min(1, "must not be empty");
export const optionalTextCellSchema = z.string().trim();
/** A cell that `renderMessage()` fills in. It can be empty. */
export const optionalTemplateCellSchema = optionalTextCellSchema.check(({value, issues}) => {
  const message = findTemplateProblem(value);
  if (message) issues.push({code: "custom", input: value, message});
});
export const templateCellSchema = optionalTemplateCellSchema.min(1, "must not be empty");
export const nonNegativeNumberCellSchema = createNumberSchema(unsignedNumberPattern, "a number of at least 0");
export const signedNumberCellSchema = createNumberSchema(signedNumberPattern, "a number");
export const integerCellSchema = createNumberSchema(/^\d+$/, "a whole number of at least 0");

/** Wraps a cell schema so that an empty cell is accepted and parsed as `null`. */
export const nullableCellSchema = <T extends z.ZodType<unknown, string>>(cell: T) =>
  z.union([z.literal("").transform(() => null), cell], {error: (issue) => formatNullableCellError(cell, issue.input)});

function formatNullableCellError(cell: z.ZodType<unknown, string>, input: unknown): string {
  const [issue] = cell.safeParse(input).error?.issues ?? [];
  return `${issue?.message ?? "is not valid"} or empty`;
}

export const yesNoCellSchema = z.enum(["yes", "no"], {error: "must be yes or no"}).transform((cell) => cell === "yes");

export const dateCellSchema = z.string().regex(isoDatePattern, "must be a date such as 2026-01-31");

/** Builds a schema for a cell that holds one of the given values. */
export const enumCellSchema = <const T extends readonly [string, ...string[]]>(values: T) =>
  z.enum(values, {error: `must be one of ${values.join(", ")}`});

/** The schema of a row's `provider` column, which the loader fills in from the name of the provider's folder. */
export const providerCellSchema = enumCellSchema(providers).optional();

export const versionCellSchema = z.string().regex(/^v\d+\.\d+(\.\d+)?$/, "must be a version such as v1.13 or v1.13.0");

/** Builds a schema for a cell that holds one or more of the given values, separated by spaces. */
export const enumListCellSchema = <const T extends readonly [string, ...string[]]>(values: T) =>
  z
    .string()
    .transform((cell) => cell.split(/\s+/))
    .pipe(z.array(enumCellSchema(values)).min(1));

/** Builds a row schema with an ID, the given columns, and the columns that cite the row's source. */
export const createRowSchemaWithCitation = <T extends z.ZodRawShape>(columns: T) =>
  z
    .strictObject({id: textCellSchema})
    .extend(columns)
    .extend({source: textCellSchema, section: textCellSchema, kind: enumCellSchema(parameterProvenanceKinds)});

/** Builds a row schema with an ID, the given columns, a source citation and an optional note. */
export const createRowSchemaWithCitationAndNote = <T extends z.ZodRawShape>(columns: T) =>
  createRowSchemaWithCitation(columns).extend({note: optionalTextCellSchema});

/** Parses a cell as a space-separated list of IDs, which may be empty. */
export const idListCellSchema = z.string().transform((cell) => cell.split(/\s+/).filter(Boolean));

const anyCellSchema = optionalTextCellSchema.transform((cell) =>
  signedNumberPattern.test(cell) ? Number(cell) : cell || null
);

/** Validates a row that has an ID and any other columns. */
export const anyColumnsRowSchema: z.ZodType<{id: string}> = z.object({id: textCellSchema}).catchall(anyCellSchema);
/** Validates a row that has an ID, a source citation and any other columns. */
export const anyColumnsRowWithCitationSchema: z.ZodType<{id: string}> = createRowSchemaWithCitation({
  correction: idListCellSchema.optional()
})
  .catchall(anyCellSchema)
  .transform(({id, correction, source, section, kind, ...columns}) => ({
    id,
    ...columns,
    ...(correction && {correction}),
    source,
    section,
    kind
  }));

/**
 * Reads a file from a provider's data folder. Returns `undefined` if an optional file does not exist.
 *
 * @throws Error that names the provider and the file if a required file does not exist
 */
export function readProviderFile(
  provider: string,
  name: string,
  read: DataFileReader,
  isRequired: boolean
): string | undefined {
  const file = getDataFilePathForRow(name, {provider});
  try {
    return read(file);
  } catch (error) {
    if (!(error instanceof Error && "code" in error && error.code === "ENOENT")) throw error;
    if (isRequired) throw new Error(`${file}: file is missing but required for provider ${provider}`);
    return undefined;
  }
}

interface ReadTableOptions {
  /** Extra column values to add to every row, such as the provider. */
  readonly cells?: object;
  /** YAML text to prepend to the file. It is a list that defines the anchors that the file's aliases refer to. */
  readonly anchors?: string;
}

/**
 * Parses a CSV or YAML table and validates each row against a schema.
 *
 * @throws Error that names the file, row and column of up to ten invalid cells. The header of a CSV file is row 1, and
 *   a YAML entry is identified by its line.
 */
export function parseDataTable<T extends z.ZodType<{id: string}>>(
  file: string,
  source: string,
  schema: T,
  {cells = {}, anchors = ""}: ReadTableOptions = {}
): z.infer<T>[] {
  const problems: string[] = [];
  const seen = new Set<string>();
  const rows: z.infer<T>[] = [];

  const records = file.endsWith(".yaml") ? parseYamlRecords(file, source, anchors) : parseCsvRecords(file, source);
  for (const {where, record} of records) {
    const {success, data, error} = schema.safeParse({...record, ...cells});
    if (!success) problems.push(...error.issues.map((issue) => formatIssue(where, record, issue)));
    else if (seen.has(data.id)) problems.push(`${where}, column id: ${data.id} appears twice`);
    else rows.push(data);
    if (success) seen.add(data.id);
  }

  if (!rows.length && !problems.length) problems.push(`${file}: no rows`);
  throwIfValidationErrors(problems);
  return rows;
}

/** Throws one error that lists the first ten problems, or does nothing if there are none. */
export function throwIfValidationErrors(problems: readonly string[]): void {
  if (problems.length) throw new Error(truncateErrorMessageList(problems).join("\n"));
}

function parseCsvRecords(file: string, source: string) {
  const [header = [], ...rows] = csvParseRows(source.replace(/^\ufeff/, ""));
  return rows.map((cells, index) => {
    const where = `${file} row ${index + 2}`;
    if (cells.length !== header.length)
      throw new Error(`${where}: ${cells.length} cells, but the header has ${header.length}`);
    return {where, record: Object.fromEntries(header.map((column, i) => [column, cells[i]]))};
  });
}

function parseYamlRecords(file: string, source: string, anchors: string) {
  const lines = new LineCounter();
  const document = parseDocument(anchors + source, {lineCounter: lines, prettyErrors: false});
  const formatLocation = (offset: number) =>
    `${file} line ${lines.linePos(offset).line - lines.linePos(anchors.length).line + 1}`;

  const [error] = document.errors;
  if (error) throw new Error(`${formatLocation(error.pos[0])}: ${error.message}`);
  if (!isSeq(document.contents)) throw new Error(`${file}: must be a list of entries`);

  const records = document.toJS();
  return document.contents.items.flatMap(({range: [start]}, index) =>
    start < anchors.length ? [] : {where: formatLocation(start), record: records[index]}
  );
}

function formatIssue(where: string, record: unknown, issue: z.core.$ZodIssue): string {
  if (issue.code === "unrecognized_keys") return `${where}: unknown column ${issue.keys.join(", ")}`;
  const column = issue.path.join(".");
  const cell = issue.path.reduce<unknown>(
    (value, key) => (value as Record<PropertyKey, unknown> | undefined)?.[key],
    record
  );
  if (cell === undefined) return `${where}, column ${column}: value is missing`;
  return `${where}, column ${column}: ${issue.message}, got ${JSON.stringify(cell)}`;
}

export type DataTableRow = Readonly<Record<string, unknown>> & {readonly id: string};
type Rows = readonly DataTableRow[];

/**
 * Returns an error message for each cell that refers to a row ID that does not exist.
 *
 * @param targetsByColumn The rows that each referencing column may point to.
 */
export function findBrokenReferences(
  file: string,
  rows: Rows,
  targetsByColumn: Readonly<Record<string, Rows>>,
  targetName = "the list"
): string[] {
  const columns = Object.entries(targetsByColumn).map(([column, targets]) => ({
    column,
    known: new Set(targets.map(({id}) => id))
  }));
  return rows.flatMap((row) =>
    columns.flatMap(({column, known: validIds}) =>
      [row[column] ?? []]
        .flat()
        .flatMap((id) =>
          id === "" || validIds.has(String(id))
            ? []
            : `${file} row ${row.id}, column ${column}: ${id} is not in ${targetName}`
        )
    )
  );
}
