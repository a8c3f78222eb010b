// Declares what CLI commands return, and the interface through which they reach files, the network and the clock.
// src/cli.ts implements that interface, which keeps src/lib free of I/O.

import type {ManifestFolder} from "../importers/manifests/folder-files.js";
import type {InventoryImportLookupTables} from "../importers/table/messages.js";
import type {SweepFormat, SweepRunInputs} from "../lib/analyses/sweep/rows.js";
import type {DecodedTableText} from "../lib/common/text/files.js";
import type {TableParseOptions} from "../lib/common/text/tables.js";
import type {EtcdDiskLatencyRow} from "../lib/inputs/catalog/etcd-disk-schema.js";
import type {Place} from "../lib/inputs/catalog/place-schemas.js";
import type {CloudWithPublicPriceList, PriceBook, PriceBookId} from "../lib/inputs/catalog/price-books.js";
import type {OperationsTables} from "../lib/inputs/catalog/tables.js";
import type {SitePlan} from "../lib/inputs/scenario/site-plan.js";
import type {WebPageTemplate} from "../lib/outputs/web-page/page.js";
import type {ConfigFile} from "../operations/config/config-file.js";
import type {DeploymentConfigTables} from "../operations/config/tables.js";
import type {HealthCheckDefinitions} from "../operations/health-check/tables.js";
import type {ParameterSweepOutputLines} from "../system/parallel-sweep.js";
import type {PriceListClient} from "../system/price-lists.js";
import type {ServeOptions} from "../system/serve-site.js";
import type {ParsedCommand} from "./arguments.js";
import type {ExitCode} from "./exit-codes.js";

/** The result of a CLI command: what to print and which exit code to use. */
export interface CommandResult {
  /** The text for standard output. */
  readonly output: string;
  /** The failure message for standard error, such as an exceeded --fail-on limit, or "" if the command succeeded. */
  readonly over: string;
  /** The exit code to use if a check failed. The default is 3. */
  readonly exitCode?: ExitCode;
  /** Output to write line by line, for results that are too large to hold in memory. */
  readonly stream?: LineStreamedCommandOutput;
}

/** The result that a command handler returns. An omitted output or failure message defaults to "". */
export interface PartialCommandResult extends Partial<CommandResult> {
  /** A report to print as JSON, in place of `output`. */
  readonly json?: object;
}

/** Serializes a value as indented JSON with a trailing newline. */
export const formatJsonOutput = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

/** The file, network and clock access that CLI commands use. Tests substitute their own implementation. */
export interface CliEnvironment {
  /** Reads a table from a delimited text file, or from the Excel sheet that has the expected columns. */
  readonly readTable: (file: string, form: TableParseOptions) => Promise<DecodedTableText>;
  /** Reads the manifests of a GitOps folder, or returns undefined if the path is not a directory. */
  readonly readManifests: (path: string) => ManifestFolder | undefined;
  /** Loads a built-in price book. */
  readonly book: (id: PriceBookId) => Promise<PriceBook>;
  /** Loads the gazetteer. */
  readonly loadPlaces: () => readonly Place[];
  /** Loads the client for a cloud's public price list. */
  readonly priceList: (cloud: CloudWithPublicPriceList) => Promise<PriceListClient>;
  /** Loads the queries, scripts and messages of the health check. */
  readonly loadHealthCheckTables: () => HealthCheckDefinitions;
  /** Loads the measurements of etcd on slower disks. */
  readonly loadEtcdDiskLatency: () => readonly EtcdDiskLatencyRow[];
  /** Serves the built site until the process exits, and returns its URL. */
  readonly serve: (options: ServeOptions) => Promise<string>;
  /** Copies the built site to a directory, which must be empty unless `force` is set. */
  readonly writeSite: (directory: string, plan: SitePlan | undefined, force: boolean) => Promise<void>;
  readonly loadWebPageTemplate: () => Promise<WebPageTemplate>;
  readonly runSweep: ParameterSweepRunner;
  /** The current ISO date, in UTC. */
  readonly today: string;
  /** Prints a warning or progress message to standard error. */
  readonly log: (message: string) => void;
  /** Starts a progress line, and returns the function that updates it. A fraction of 1 clears the line. */
  readonly startProgress: (label: string) => (fraction: number) => void;
  /** Reads a text file, or standard input if the name is "-". */
  readonly read: (file: string, maxBytes?: number) => string;
  /** Loads the data for `headroom config`: the known component flags and the file templates. */
  readonly loadConfigTables: () => DeploymentConfigTables;
  readonly loadOperationsTables: () => Pick<OperationsTables, "alerts" | "queries" | keyof InventoryImportLookupTables>;
  /** Reads the configuration files below a directory, keyed by their relative paths. */
  readonly readFolder: (directory: string) => ReadonlyMap<string, string>;
  /** Returns the text of a file below a directory, or undefined if the file does not exist. */
  readonly readIfPresent: (directory: string, path: string) => string | undefined;
  /** Lists the paths of the files in a directory, or returns undefined if the path is not a readable directory. */
  readonly listFiles: (path: string) => readonly string[] | undefined;
  /**
   * Writes files to a directory, which must be empty unless `force` is set. Returns the name of the folder that holds
   * backups of the overwritten files, or undefined if no backup was made.
   */
  readonly write: (directory: string, files: readonly ConfigFile[], force: boolean) => string | undefined;
}

/** A function that runs `headroom sweep` and returns its CSV or NDJSON lines. It may use several threads. */
export type ParameterSweepRunner = (sweep: SweepRunInputs, format: SweepFormat) => ParameterSweepOutputLines;

/** Command output that is written line by line as it is calculated. */
export interface LineStreamedCommandOutput {
  readonly lines: Iterable<string> | AsyncIterable<string>;
  /** The --out, --force and --parquet flags, which say where and how to write. Without --out, output goes to stdout. */
  readonly to: Pick<ParsedCommand, "out" | "force" | "parquet">;
  /** Returns the messages to print to standard error after the last line. */
  readonly notes: () => readonly string[];
  /** Returns whether planning failed for every output row. Call it only after the last line has been read. */
  readonly failed?: () => boolean;
}
