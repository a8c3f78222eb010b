// Starts the CLI, and connects the commands in src/cli to the file system and the standard streams.

import {join, resolve} from "node:path";
import {parseArguments} from "./cli/arguments.js";
import type {CliEnvironment, LineStreamedCommandOutput} from "./cli/environment.js";
import {getExitCode} from "./cli/exit-codes.js";
import {printsSingleFile} from "./cli/out-file.js";
import {runCliCommand} from "./cli/run.js";
import {
  loadBuiltInConfigTables,
  loadBuiltInHealthCheckTables,
  loadBuiltInPlaces,
  loadBuiltInPriceBook,
  loadBuiltInTables,
  readHelpTemplate
} from "./data/tables.js";
import {escapeControlCharacters, getErrorMessage} from "./lib/common/text/parse.js";
import {setTerminalWidth} from "./lib/common/text/terminal.js";
import type {SitePlan} from "./lib/inputs/scenario/site-plan.js";
import type {ConfigFile} from "./operations/config/config-file.js";
import {describeFileError} from "./system/file-failure.js";
import {runSweepInParallel} from "./system/parallel-sweep.js";
import {startProgress} from "./system/progress.js";
import {readCsvOrSpreadsheetFile, readInputFile, STDIN_FILE_NAME} from "./system/read-file.js";
import {listFileNames, readConfigFolder, readFileIfPresent, readManifestFolder} from "./system/read-folder.js";
import {writeFilesToDirectory} from "./system/write-files.js";
import {writeLinesToFile} from "./system/write-lines.js";
import {StdoutWriteError, writeToStdout} from "./system/write-output.js";
import {prepareParquetExport} from "./system/write-parquet.js";

/** The version in package.json. Importing that file would put all of it in the bundle. */
const VERSION = "1.0.0";

/**
 * Parses the arguments, runs the command and writes its output. If a check fails, it also prints one line to standard
 * error and sets an exit code from exit-codes.ts.
 */
async function main(args: readonly string[]): Promise<void> {
  if (args.length === 1 && ["--version", "-v", "-V", "version"].includes(args[0] ?? ""))
    return writeToStdout([`headroom ${VERSION}\n`]);

  const command = parseArguments(args, {isTerminal: process.stdout.isTTY});
  if (!command.out) setTerminalWidth(process.stdout.columns || Number(process.env.COLUMNS));
  if (command.name === "help") {
    const {formatHelp: helpText} = await import("./cli/help.js");
    return writeToStdout([helpText(readHelpTemplate(), command.positionals[0], command.listsAllFlags)]);
  }

  const tables = await loadBuiltInTables();
  const {catalog} = tables;
  const files: CliEnvironment = {
    read: (file, maxBytes) => readInputFile(resolveInputPath(file), maxBytes),
    readTable: (file, form) => readCsvOrSpreadsheetFile(resolveInputPath(file), form),
    readManifests: (path) => readManifestFolder(resolveInputPath(path)),
    book: loadBuiltInPriceBook,
    loadPlaces: loadBuiltInPlaces,
    priceList: async (cloud) => (await import("./system/price-lists.js")).cloudPricingApiClients[cloud],
    loadHealthCheckTables: () => loadBuiltInHealthCheckTables(catalog),
    loadEtcdDiskLatency: () => tables.reference.etcdDiskLatency,
    loadOperationsTables: () => tables.operations,
    loadConfigTables: () => loadBuiltInConfigTables(tables),
    readFolder: (directory) => readConfigFolder(resolveUserPath(directory)),
    readIfPresent: (directory, path) => readFileIfPresent(resolveUserPath(directory), path),
    listFiles: (path) => listFileNames(resolveUserPath(path))?.map((name) => join(path, name)),
    write: writeConfigFiles,
    serve: async (options) => (await import("./system/serve-site.js")).serveSite(options),
    writeSite: writeTeamSite,
    loadWebPageTemplate: async () => (await import("./system/web-page-template.js")).readWebPageTemplate(),
    runSweep: runSweepInParallel,
    today: new Date().toISOString().slice(0, 10),
    startProgress: (label) => startProgress(label, process.stderr),
    log: (message) => process.stderr.write(`headroom: ${message}\n`)
  };

  const {
    output,
    over: failure,
    stream,
    exitCode: code = getExitCode("failed")
  } = await runCliCommand(command, catalog, files);
  await (command.out && printsSingleFile(command.name)
    ? writeToFile([output], command.out, command)
    : writeToStdout([output]));
  if (stream) await writeStream(stream);

  if (!failure) return;
  printError(failure);
  process.exitCode = code;
}

function writeConfigFiles(directory: string, files: readonly ConfigFile[], force: boolean): string | undefined {
  try {
    return writeFilesToDirectory(resolveUserPath(directory), files, {force});
  } catch (error) {
    throw new Error(`--out ${directory}: ${describeFileError(error, "written")}`);
  }
}

async function writeTeamSite(directory: string, plan: SitePlan | undefined, force: boolean): Promise<void> {
  const source = (await import("./system/serve-site.js")).findSiteFolder();
  const {writeSite} = await import("./system/write-site.js");
  try {
    writeSite(source, resolveUserPath(directory), plan, force);
  } catch (error) {
    throw new Error(`--out ${directory}: ${describeFileError(error, "written")}`);
  }
}

/** Writes lines to standard output or a file as they are produced, and then prints the stream's notes. */
async function writeStream({lines, to, notes, failed}: LineStreamedCommandOutput): Promise<void> {
  await (to.out ? writeToFile(lines, to.out, to) : writeToStdout(lines));
  for (const note of notes()) printError(note);
  if (failed?.()) process.exitCode = getExitCode("nothingDone");
}

async function writeToFile(
  lines: LineStreamedCommandOutput["lines"],
  file: string,
  {force = false, parquet}: LineStreamedCommandOutput["to"]
): Promise<void> {
  try {
    const writeParquet = parquet ? await prepareParquetExport(resolveUserPath(file), {force}) : undefined;
    await writeLinesToFile(resolveUserPath(file), lines, {force});
    await writeParquet?.();
  } catch (error) {
    throw new Error(`--out ${file}: ${describeFileError(error, "written")}`);
  }
}

/** Prints a message to standard error as one line, even if a file name in it contains control characters. */
function printError(text: string): void {
  process.stderr.write(`headroom: ${escapeControlCharacters(text.replaceAll("\n", "; "))}\n`);
}

/** Resolves the path of an input file, but leaves "-" for standard input unchanged. */
const resolveInputPath = (file: string) => (file === STDIN_FILE_NAME ? file : resolveUserPath(file));

/**
 * Resolves a path against the directory that the user ran the command in, because npm changes the working directory.
 */
function resolveUserPath(path: string): string {
  return resolve(process.env.INIT_CWD ?? "", path);
}

main(process.argv.slice(2)).catch((error: unknown) => {
  printError(getErrorMessage(error));
  process.exitCode = getExitCode(error instanceof StdoutWriteError ? "nothingDone" : "badInput");
});
