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

/** What goes to standard output and, where the plan is what it shall not be, to standard error. */
export interface Result {
  readonly output: string;
  readonly over: string;
  /** How the command ends where something is over; by the code of a failed limit unless given. */
  readonly exitCode?: ExitCode;
  /** What is too long to be put together first. */
  readonly stream?: Stream;
}

export type Answer = Partial<Result>;

export const json = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

export interface Files {
  /** The table of a file the user names: of its text, or of the sheet of a workbook that has the columns. */
  readonly table: (file: string, form: TableForm) => Promise<FileTable>;
  readonly book: (id: PriceBookId) => Promise<PriceBook>;
  readonly priceList: (cloud: ListedCloud) => Promise<PriceList>;
  readonly verify: () => VerifyTables;
  /** Serves the built site until the program ends, and gives its address. */
  readonly serve: (place: {readonly port: number; readonly host: string}) => Promise<string>;
  readonly lines: PlanLines;
  /** The day of the call, as an ISO date in UTC. */
  readonly today: string;
  readonly say: (sentence: string) => void;
  readonly read: (file: string, mostBytes?: number) => string;
  readonly tables: () => ConfigTables;
  readonly operations: Pick<Operations, "alerts" | "queries" | "orders" | keyof ListTables>;
  /** The texts of the files below a directory, by their paths there. */
  readonly folder: (directory: string) => ReadonlyMap<string, string>;
  /** Returns the text of a file below a directory, or undefined if the file does not exist. */
  readonly readIfPresent: (directory: string, path: string) => string | undefined;
  readonly filesIn: (path: string) => readonly string[] | undefined;
  /** Writes files below a directory, which must be empty unless forced. Returns the backup folder, if it made one. */
  readonly write: (directory: string, files: readonly ConfigFile[], force: boolean) => string | undefined;
}

export type PlanLines = (
  sweep: Sweep,
  format: SweepFormat
) => Pick<SweepLines, "rows" | "errors"> & Pick<Stream, "lines">;

/** Lines that are written as they are planned, and what to say on standard error once they are. */
export interface Stream {
  readonly lines: Iterable<string> | AsyncIterable<string>;
  /** Without `out` they go to standard output. */
  readonly to: Pick<Command, "out" | "force" | "parquet">;
  readonly notes: () => readonly string[];
  readonly failed?: () => boolean;
}

export interface PriceList {
  readonly name: string;
  readonly address: string;
  readonly read: (request: ListRequest) => Promise<ListedPrice[]>;
}

export interface ListRequest {
  readonly region: string;
  readonly shapes: readonly ShapeRow[];
  readonly address: string;
  readonly today: string;
  readonly download: {readonly headers: Readonly<Record<string, string>>; readonly say: (sentence: string) => void};
}

export interface ListedPrice {
  readonly instance: string;
  readonly term: Commitment;
  /** USD an hour; of a term that is paid at its start, the share of an hour. */
  readonly usd: number;
  readonly allUpfront: boolean;
  /** The day of the list, or from which the price holds. */
  readonly asOf: string;
}
