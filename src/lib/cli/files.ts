// Declares what CLI commands return, and the interface through which they reach files, the network and the clock.
// src/cli.ts implements that interface, which keeps src/lib free of I/O.

import type {ListedCloud, PriceBook, PriceBookId} from "../catalog/price-books.js";
import type {ShapeRow} from "../catalog/price-schemas.js";
import type {ConfigTables, Operations} from "../catalog/tables.js";
import type {Commitment} from "../catalog/vocabulary.js";
import type {ListTables} from "../lists/list.js";
import type {ConfigFile} from "../operations/config/config-file.js";
import type {VerifyTables} from "../operations/health-check/tables.js";
import type {Sweep, SweepFormat, SweepLines} from "../sweep/rows.js";
import type {FileTable} from "../text/files.js";
import type {TableForm} from "../text/tables.js";
import type {Command} from "./arguments.js";
import type {ExitCode} from "./exit-codes.js";

/** A command's result tells the entry point what to print and which exit code to use. */
export interface Result {
  /** This text goes to standard output. */
  readonly output: string;
  /** This message says which check failed, and goes to standard error. It is "" if the command succeeded. */
  readonly over: string;
  /** The process exits with this code if a check failed. The default is the code for an exceeded limit. */
  readonly exitCode?: ExitCode;
  /** Output that is too large to hold in memory is streamed instead. */
  readonly stream?: Stream;
}

/** A command handler returns only the parts of the result that it needs. The others default to empty. */
export type Answer = Partial<Result>;

/** Serializes a value as indented JSON with a trailing newline. */
export const json = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

/** Commands perform all I/O through this interface, so that tests can replace it. */
export interface Files {
  /** Reads a table from a delimited text file, or from the workbook sheet that has the expected columns. */
  readonly table: (file: string, form: TableForm) => Promise<FileTable>;
  /** Loads a built-in price book. */
  readonly book: (id: PriceBookId) => Promise<PriceBook>;
  /** Loads the client for a cloud's public price list. */
  readonly priceList: (cloud: ListedCloud) => Promise<PriceList>;
  /** Loads the queries, scripts and messages of the health check. */
  readonly verify: () => VerifyTables;
  /** Serves the built site until the process exits, and returns its URL. */
  readonly serve: (address: {readonly port: number; readonly host: string}) => Promise<string>;
  readonly lines: PlanLines;
  /** This is the current date in UTC, in ISO format. */
  readonly today: string;
  /** Prints a warning or progress message to standard error. */
  readonly say: (message: string) => void;
  /** Reads a text file, or standard input if the name is "-". */
  readonly read: (file: string, maxBytes?: number) => string;
  /** Loads the component flags and templates from which configuration is generated. */
  readonly tables: () => ConfigTables;
  readonly operations: Pick<Operations, "alerts" | "queries" | "orders" | keyof ListTables>;
  /** Reads the configuration files below a directory, keyed by their relative paths. */
  readonly folder: (directory: string) => ReadonlyMap<string, string>;
  /** Returns the text of a file below a directory, or undefined if the file does not exist. */
  readonly readIfPresent: (directory: string, path: string) => string | undefined;
  /** Lists the paths of the files in a directory, or returns undefined if the path is not a readable directory. */
  readonly filesIn: (path: string) => readonly string[] | undefined;
  /** Writes files below a directory, which must be empty unless forced. Returns the backup folder, if it made one. */
  readonly write: (directory: string, files: readonly ConfigFile[], force: boolean) => string | undefined;
}

/** A running sweep yields its output lines, and counts the rows and errors that it has produced so far. */
export type SweepOutput = Pick<SweepLines, "rows" | "errors"> & Pick<Stream, "lines">;

/** Plans every scenario of a sweep and returns the output lines, possibly using several threads. */
export type PlanLines = (sweep: Sweep, format: SweepFormat) => SweepOutput;

/** Streamed output is written line by line while it is being calculated. */
export interface Stream {
  readonly lines: Iterable<string> | AsyncIterable<string>;
  /** The lines go to the file that `out` names, or to standard output if it is undefined. */
  readonly to: Pick<Command, "out" | "force" | "parquet">;
  /** Returns the messages to print to standard error after the last line. */
  readonly notes: () => readonly string[];
  /** Returns true, after the last line, if every row failed. */
  readonly failed?: () => boolean;
}

/** A price list client downloads instance prices from one cloud's public API. */
export interface PriceList {
  readonly name: string;
  /** This is the default URL, which --from can override. */
  readonly address: string;
  readonly read: (request: ListRequest) => Promise<ListedPrice[]>;
}

/** A price list request asks for the prices of the given instance types in one cloud region. */
export interface ListRequest {
  readonly region: string;
  readonly shapes: readonly ShapeRow[];
  readonly address: string;
  readonly today: string;
  readonly download: {readonly headers: Readonly<Record<string, string>>; readonly say: (message: string) => void};
}

/** A cloud's price list has one such price for each instance type and commitment term. */
export interface ListedPrice {
  readonly instance: string;
  readonly term: Commitment;
  /** The price is in USD per hour. An upfront payment is divided by the hours in its term. */
  readonly usd: number;
  readonly allUpfront: boolean;
  /** This is the ISO date on which the list was published or the price took effect. */
  readonly asOf: string;
}
