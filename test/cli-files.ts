import {parseArguments} from "../src/lib/cli/arguments.js";
import type {CliEnvironment} from "../src/lib/cli/environment.js";
import {runCliCommand} from "../src/lib/cli/run.js";
import {streamSweepOutput} from "../src/lib/sweep/rows.js";
import {tables} from "./config-context.js";
import {catalog, operations, priceBook, verify} from "./library.js";

/**
 * Runs a command line without a process of its own: `lines` are those of its stream, `said` what it says on the way.
 *
 * @param texts the files that it can read, by their names
 */
export async function commandLine(
  line: string | readonly string[],
  texts: Record<string, string> = {},
  files: Partial<CliEnvironment> = {}
) {
  const [said, lines]: [string[], string[]] = [[], []];
  const read = (file: string) => {
    if (texts[file] === undefined) throw new Error("cannot be read: no such file");
    return texts[file];
  };
  const command = parseArguments(typeof line === "string" ? line.split(" ").filter(Boolean) : line);
  const result = await runCliCommand(
    command,
    catalog,
    cliFiles({read, say: (sentence) => said.push(sentence), ...files})
  );
  for await (const one of result.stream?.lines ?? []) lines.push(one);
  return {...result, said, lines, notes: result.stream?.notes() ?? []};
}

export const outputOf = async (...given: Parameters<typeof commandLine>) => (await commandLine(...given)).output;

/** What commands read and write in tests: nothing, unless a test says so. */
export function cliFiles(files: Partial<CliEnvironment> = {}): CliEnvironment {
  const {read = () => ""} = files;
  return {
    read,
    readTable: async (file) => ({text: read(file), notes: []}),
    book: priceBook,
    priceList: () => Promise.reject(new Error("tests read no price list of a cloud")),
    loadHealthCheckTables: verify,
    loadConfigTables: () => tables,
    operations,
    readFolder: () => new Map(),
    readIfPresent: () => undefined,
    listFiles: () => undefined,
    write: () => undefined,
    serve: async () => "",
    runSweep: streamSweepOutput,
    today: "2026-11-22",
    say: () => {},
    ...files
  };
}
