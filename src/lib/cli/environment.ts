// Declares what CLI commands return, and the interface through which they reach files, the network and the clock.
// src/cli.ts implements that interface, which keeps src/lib free of I/O.

import type {CloudWithPublicPriceList, PriceBook, PriceBookId} from "../catalog/price-books.js";
import type {InstanceTypeRow} from "../catalog/price-schemas.js";
import type {ConfigTables, OperationsTables} from "../catalog/tables.js";
import type {Commitment} from "../catalog/vocabulary.js";
import type {ListImportTables} from "../lists/list.js";
import type {ConfigFile} from "../operations/config/config-file.js";
import type {HealthCheckData} from "../operations/health-check/tables.js";
import type {SweepFormat, SweepJob, SweepLineStream} from "../sweep/rows.js";
import type {TableFileContents} from "../text/files.js";
import type {TableImportSpec} from "../text/tables.js";
import type {ParsedCommand} from "./arguments.js";
import type {ExitCode} from "./exit-codes.js";

/** A command's result tells the entry point what to print and which exit code to use. */
export interface CommandResult {
  /** This text goes to standard output. */
  readonly output: string;
  /** This message says which check failed, and goes to standard error. It is "" if the command succeeded. */
  readonly over: string;
  /** The process exits with this code if a check failed. The default is the code for an exceeded limit. */
  readonly exitCode?: ExitCode;
  /** Output that is too large to hold in memory is streamed instead. */
  readonly stream?: StreamedOutput;
}

/** A command handler returns only the parts of the result that it needs. The others default to empty. */
export type PartialCommandResult = Partial<CommandResult>;

/** Serializes a value as indented JSON with a trailing newline. */
export const formatJsonOutput = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

/** Commands perform all I/O through this interface, so that tests can replace it. */
export interface CliEnvironment {
  /** Reads a table from a delimited text file, or from the workbook sheet that has the expected columns. */
  readonly readTable: (file: string, form: TableImportSpec) => Promise<TableFileContents>;
  /** Loads a built-in price book. */
  readonly book: (id: PriceBookId) => Promise<PriceBook>;
  /** Loads the client for a cloud's public price list. */
  readonly priceList: (cloud: CloudWithPublicPriceList) => Promise<PriceListClient>;
  /** Loads the queries, scripts and messages of the health check. */
  readonly loadHealthCheckTables: () => HealthCheckData;
  /** Serves the built site until the process exits, and returns its URL. */
  readonly serve: (address: {readonly port: number; readonly host: string}) => Promise<string>;
  readonly runSweep: SweepRunner;
  /** This is the current date in UTC, in ISO format. */
  readonly today: string;
  /** Prints a warning or progress message to standard error. */
  readonly say: (message: string) => void;
  /** Reads a text file, or standard input if the name is "-". */
  readonly read: (file: string, maxBytes?: number) => string;
  /** Loads the component flags and templates from which configuration is generated. */
  readonly loadConfigTables: () => ConfigTables;
  readonly operations: Pick<OperationsTables, "alerts" | "queries" | "orders" | keyof ListImportTables>;
  /** Reads the configuration files below a directory, keyed by their relative paths. */
  readonly readFolder: (directory: string) => ReadonlyMap<string, string>;
  /** Returns the text of a file below a directory, or undefined if the file does not exist. */
  readonly readIfPresent: (directory: string, path: string) => string | undefined;
  /** Lists the paths of the files in a directory, or returns undefined if the path is not a readable directory. */
  readonly listFiles: (path: string) => readonly string[] | undefined;
  /** Writes files below a directory, which must be empty unless forced. Returns the backup folder, if it made one. */
  readonly write: (directory: string, files: readonly ConfigFile[], force: boolean) => string | undefined;
}

/** A running sweep yields its output lines, and counts the rows and errors that it has produced so far. */
export type SweepOutput = Pick<SweepLineStream, "rows" | "errors"> & Pick<StreamedOutput, "lines">;

/** Plans every scenario of a sweep and returns the output lines, possibly using several threads. */
export type SweepRunner = (sweep: SweepJob, format: SweepFormat) => SweepOutput;

/** Streamed output is written line by line while it is being calculated. */
export interface StreamedOutput {
  readonly lines: Iterable<string> | AsyncIterable<string>;
  /** The lines go to the file that `out` names, or to standard output if it is undefined. */
  readonly to: Pick<ParsedCommand, "out" | "force" | "parquet">;
  /** Returns the messages to print to standard error after the last line. */
  readonly notes: () => readonly string[];
  /** Returns true, after the last line, if every row failed. */
  readonly failed?: () => boolean;
}

/** A price list client downloads instance prices from one cloud's public API. */
export interface PriceListClient {
  readonly name: string;
  /** This is the default URL, which --from can override. */
  readonly address: string;
  readonly read: (request: PriceListRequest) => Promise<CloudListPrice[]>;
}

/** A price list request asks for the prices of the given instance types in one cloud region. */
export interface PriceListRequest {
  readonly region: string;
  readonly shapes: readonly InstanceTypeRow[];
  readonly address: string;
  readonly today: string;
  readonly download: {readonly headers: Readonly<Record<string, string>>; readonly say: (message: string) => void};
}

/** A cloud's price list has one such price for each instance type and commitment term. */
export interface CloudListPrice {
  readonly instance: string;
  readonly term: Commitment;
  /** The price is in USD per hour. An upfront payment is divided by the hours in its term. */
  readonly usd: number;
  readonly allUpfront: boolean;
  /** This is the ISO date on which the list was published or the price took effect. */
  readonly asOf: string;
}
