// Runs CLI commands in the test process, against an in-memory file system.

import {parseArguments} from "../../src/cli/arguments.js";
import type {CliEnvironment, CommandResult} from "../../src/cli/environment.js";
import {runCliCommand} from "../../src/cli/run.js";
import {loadBuiltInPlaces} from "../../src/data/tables.js";
import {streamSweepOutput} from "../../src/lib/analyses/sweep/rows.js";
import {tables} from "./config-context.js";
import {catalog, operations, priceBook, reference, verify} from "./library.js";

/** A command's result, with its standard error messages (`said`) and the lines and notes of its output stream. */
export type CommandLineResult = CommandResult & {
  said: string[];
  lines: string[];
  notes: readonly string[];
};

/**
 * Runs a command line in this process.
 *
 * @param texts The contents of the files that the command can read, by name.
 */
export async function commandLine(
  line: string | readonly string[],
  texts: Record<string, string> = {},
  files: Partial<CliEnvironment> = {}
): Promise<CommandLineResult> {
  const said: string[] = [];
  const lines: string[] = [];
  const read = (file: string) => {
    if (texts[file] === undefined) throw new Error("cannot be read: no such file");
    return texts[file];
  };
  const command = parseArguments(typeof line === "string" ? line.split(" ").filter(Boolean) : line);
  const result = await runCliCommand(
    command,
    catalog,
    cliFiles({read, log: (sentence) => said.push(sentence), ...files})
  );
  for await (const streamLine of result.stream?.lines ?? []) lines.push(streamLine);
  return {...result, said, lines, notes: result.stream?.notes() ?? []};
}

export const commandOutput = async (...args: Parameters<typeof commandLine>): Promise<string> =>
  (await commandLine(...args)).output;

/** Returns a stub file system that reads and writes nothing, except where `files` overrides it. */
export function cliFiles(files: Partial<CliEnvironment> = {}): CliEnvironment {
  const {read = () => ""} = files;
  return {
    read,
    readTable: async (file) => ({text: read(file), notes: []}),
    readManifests: () => undefined,
    book: priceBook,
    loadPlaces: loadBuiltInPlaces,
    priceList: () => Promise.reject(new Error("tests read no price list of a cloud")),
    loadHealthCheckTables: verify,
    loadConfigTables: () => tables,
    loadEtcdDiskLatency: () => reference.etcdDiskLatency,
    loadOperationsTables: () => operations,
    readFolder: () => new Map(),
    readIfPresent: () => undefined,
    listFiles: () => undefined,
    write: () => undefined,
    serve: async () => "",
    loadWebPageTemplate: async () => ({head: "", end: ""}),
    writeSite: async () => {},
    runSweep: streamSweepOutput,
    today: "2026-11-22",
    log: () => {},
    startProgress: () => () => {},
    ...files
  };
}
