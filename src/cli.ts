// Starts the CLI, and connects the commands in lib/cli to the file system and the standard streams.

import {join, resolve} from "node:path";
import {configTables, helpTemplate, library, priceBook, verifyTables} from "./data/tables.js";
import {parseArguments} from "./lib/cli/arguments.js";
import {exitCode} from "./lib/cli/exit-codes.js";
import type {Files, Stream} from "./lib/cli/files.js";
import {run} from "./lib/cli/run.js";
import type {ConfigFile} from "./lib/operations/config/config-file.js";
import {errorMessage, withoutControl} from "./lib/text/parse.js";
import {fileFailure} from "./system/file-failure.js";
import {parallelLines} from "./system/parallel-lines.js";
import {INPUT, readFile, readTableFile} from "./system/read-file.js";
import {fileNames, readFileIfPresent, readFolder} from "./system/read-folder.js";
import {writeFiles} from "./system/write-files.js";
import {writeLines} from "./system/write-lines.js";
import {OutputError, writeOutput} from "./system/write-output.js";
import {parquetBeside} from "./system/write-parquet.js";

/**
 * Parses the arguments, runs the command and writes its output. If a check fails, it also prints one line to standard
 * error and sets an exit code from exit-codes.ts.
 */
async function main(args: readonly string[]): Promise<void> {
  const command = parseArguments(args, {isTerminal: process.stdout.isTTY});
  if (command.name === "help") {
    const {helpText} = await import("./lib/cli/help.js");
    return writeOutput([helpText(helpTemplate(), command.words[0])]);
  }

  const tables = await library();
  const {catalog} = tables;
  const files: Files = {
    read: (file, maxBytes) => readFile(resolveInputPath(file), maxBytes),
    table: (file, form) => readTableFile(resolveInputPath(file), form),
    book: priceBook,
    priceList: async (cloud) => (await import("./system/price-lists.js")).priceLists[cloud],
    verify: () => verifyTables(catalog),
    get operations() {
      return tables.operations;
    },
    tables: () => configTables(tables),
    folder: (directory) => readFolder(resolveUserPath(directory)),
    readIfPresent: (directory, path) => readFileIfPresent(resolveUserPath(directory), path),
    filesIn: (path) => fileNames(resolveUserPath(path))?.map((name) => join(path, name)),
    write: writeConfigFiles,
    serve: async (address) => (await import("./system/serve-site.js")).serveSite(address),
    lines: parallelLines,
    today: new Date().toISOString().slice(0, 10),
    say: (message) => process.stderr.write(`headroom: ${message}\n`)
  };

  const {output, over: failure, stream, exitCode: code = exitCode("failed")} = await run(command, catalog, files);
  await writeOutput([output]);
  if (stream) await writeStream(stream);

  if (!failure) return;
  printError(failure);
  process.exitCode = code;
}

function writeConfigFiles(directory: string, files: readonly ConfigFile[], force: boolean): string | undefined {
  try {
    return writeFiles(resolveUserPath(directory), files, {force});
  } catch (error) {
    throw new Error(`--out ${directory}: ${fileFailure(error, "written")}`);
  }
}

/** Writes lines to standard output or a file as they are produced, and then prints the stream's notes. */
async function writeStream({lines, to, notes, failed}: Stream): Promise<void> {
  await (to.out ? writeToFile(lines, to.out, to) : writeOutput(lines));
  for (const note of notes()) printError(note);
  if (failed?.()) process.exitCode = exitCode("nothingDone");
}

async function writeToFile(
  lines: Stream["lines"],
  file: string,
  {force = false, parquet}: Stream["to"]
): Promise<void> {
  try {
    const writeParquet = parquet ? await parquetBeside(resolveUserPath(file), {force}) : undefined;
    await writeLines(resolveUserPath(file), lines, {force});
    await writeParquet?.();
  } catch (error) {
    throw new Error(`--out ${file}: ${fileFailure(error, "written")}`);
  }
}

/** Prints a message to standard error as one line, even if a file name in it contains control characters. */
function printError(text: string): void {
  process.stderr.write(`headroom: ${withoutControl(text.replaceAll("\n", "; "))}\n`);
}

/** Resolves the path of an input file, but leaves "-" for standard input unchanged. */
const resolveInputPath = (file: string) => (file === INPUT ? file : resolveUserPath(file));

/**
 * Resolves a path against the directory that the user ran the command in, because npm changes the working directory.
 */
function resolveUserPath(path: string): string {
  return resolve(process.env.INIT_CWD ?? "", path);
}

main(process.argv.slice(2)).catch((error: unknown) => {
  printError(errorMessage(error));
  process.exitCode = exitCode(error instanceof OutputError ? "nothingDone" : "badInput");
});
