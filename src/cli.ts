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
 * Reads the arguments, runs the command and exits by the table of exit-codes.ts: with the answer on standard output, with
 * one line of what is wrong, or with the answer and one line of what the plan is and shall not be.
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
    read: (file, most) => readFile(readable(file), most),
    table: (file, form) => readTableFile(readable(file), form),
    book: priceBook,
    priceList: async (cloud) => (await import("./system/price-lists.js")).priceLists[cloud],
    verify: () => verifyTables(catalog),
    get operations() {
      return tables.operations;
    },
    tables: () => configTables(tables),
    folder: (directory) => readFolder(fromHere(directory)),
    readIfPresent: (directory, path) => readFileIfPresent(fromHere(directory), path),
    filesIn: (path) => fileNames(fromHere(path))?.map((name) => join(path, name)),
    write: writeOut,
    serve: async (place) => (await import("./system/serve-site.js")).serveSite(place),
    lines: parallelLines,
    today: new Date().toISOString().slice(0, 10),
    say: (sentence) => process.stderr.write(`headroom: ${sentence}\n`)
  };
  const {output, over, stream, exitCode: code = exitCode("failed")} = await run(command, catalog, files);
  await writeOutput([output]);
  if (stream) await writeStream(stream);
  if (!over) return;
  say(over);
  process.exitCode = code;
}

function writeOut(directory: string, files: readonly ConfigFile[], force: boolean): string | undefined {
  try {
    return writeFiles(fromHere(directory), files, {force});
  } catch (error) {
    throw new Error(`--out ${directory}: ${fileFailure(error, "written")}`);
  }
}

/** Writes lines as they come, to standard output or to a file. */
async function writeStream({lines, to, notes, failed}: Stream): Promise<void> {
  await (to.out ? writeNamed(lines, to.out, to) : writeOutput(lines));
  for (const note of notes()) say(note);
  if (failed?.()) process.exitCode = exitCode("nothingDone");
}

async function writeNamed(lines: Stream["lines"], file: string, {force = false, parquet}: Stream["to"]): Promise<void> {
  try {
    const writeParquet = parquet ? await parquetBeside(fromHere(file), {force}) : undefined;
    await writeLines(fromHere(file), lines, {force});
    await writeParquet?.();
  } catch (error) {
    throw new Error(`--out ${file}: ${fileFailure(error, "written")}`);
  }
}

/** Says something in one line, whatever a name in it holds. */
function say(text: string): void {
  process.stderr.write(`headroom: ${withoutControl(text.replaceAll("\n", "; "))}\n`);
}

/** A file to read, or standard input. */
const readable = (file: string) => (file === INPUT ? file : fromHere(file));

/** A path as the user means it: npm changes the directory. */
function fromHere(path: string): string {
  return resolve(process.env.INIT_CWD ?? "", path);
}

main(process.argv.slice(2)).catch((error: unknown) => {
  say(errorMessage(error));
  process.exitCode = exitCode(error instanceof OutputError ? "nothingDone" : "badInput");
});
