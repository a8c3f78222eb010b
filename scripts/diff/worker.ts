// Runs commands from the checkout that is given as its argument, and answers each request with the command's output.
// Commands run in this process, because starting the CLI would take longer than most of them.

import {existsSync, readFileSync} from "node:fs";
import {join} from "node:path";
import {pathToFileURL} from "node:url";
import readSheets from "read-excel-file/universal";
import type {Job} from "./results.js";

const root = process.argv[2] ?? ".";
const load = (path: string) => import(pathToFileURL(join(root, path)).href);
const cliDirectory = existsSync(join(root, "src/cli")) ? "src/cli" : "src/lib/cli";

const {parseArguments} = await load(`${cliDirectory}/arguments.ts`);
const {runCliCommand} = await load(`${cliDirectory}/run.ts`);
const {loadBuiltInHealthCheckTables, loadBuiltInPlaces, loadBuiltInPriceBook, loadBuiltInTables} =
  await load("src/data/tables.ts");
const {catalog, operations, reference} = await loadBuiltInTables();

// A scenario gets each commit's newest defaults, as a new plan would.
const {properties} = JSON.parse(readFileSync(join(root, "schema/headroom.scenario.2.json"), "utf8"));
const header = {schema: properties.schema.const, version: properties.version.maximum};
const books = new Map<string, unknown>();

const loadBook = (id: string) => books.get(id) ?? books.set(id, loadBuiltInPriceBook(id)).get(id);

const TODAY = "2027-01-15";

/** Runs a CLI command, in which "scenario.json" is the scenario and "larger.json" has a third more clusters. */
async function runCommand({command, scenario}: Job): Promise<string> {
  const larger = {...scenario, clusters: Math.ceil((4 / 3) * Number(scenario.clusters))};
  const environment = {
    read: (file: string) => JSON.stringify({...header, ...(file === "larger.json" ? larger : scenario)}),
    book: loadBook,
    loadPlaces: loadBuiltInPlaces,
    loadOperationsTables: () => operations,
    loadHealthCheckTables: () => loadBuiltInHealthCheckTables(catalog),
    loadEtcdDiskLatency: () => reference.etcdDiskLatency,
    listFiles: () => undefined,
    today: TODAY,
    log: () => {},
    startProgress: () => () => {}
  };
  const files = command.startsWith("compare") ? ["scenario.json", "larger.json"] : ["--scenario", "scenario.json"];
  const parsed = parseArguments([...command.split(" "), ...files], {isTerminal: false});
  return (await runCliCommand(parsed, catalog, environment)).output;
}

/** Prints the cells of the Excel files that the site exports, one row per line. */
async function printExcelCells({scenario}: Job): Promise<string> {
  const {buildPlanExcelFile, buildQuoteRequestExcelFile} = await load("src/lib/outputs/excel-files.ts");
  const {forecastGrowthWithP90Budget} = await load("src/lib/analyses/risk/budget.ts");
  const {withPriceBooks} = await load("src/lib/inputs/catalog/catalog-prices.ts");
  const {resolvePriceBookIds} = await load("src/lib/inputs/scenario/scenario.ts");
  const priced = withPriceBooks(catalog, await Promise.all(resolvePriceBookIds(scenario).map(loadBook)));
  // The P90 budget is a simulation, which other commands cover.
  const forecast = forecastGrowthWithP90Budget(scenario, priced, TODAY, "", 1);
  const files = [
    await buildPlanExcelFile(forecast.bomPlan, forecast, ""),
    // Release 1.0.0 takes the descriptions as an argument.
    await buildQuoteRequestExcelFile(forecast, operations.orders)
  ];
  const sheets = (await Promise.all(files.map((file) => readSheets(file)))).flat();
  return sheets.flatMap(({sheet, data}) => data.map((cells) => `${sheet}: ${JSON.stringify(cells)}`)).join("\n");
}

const run = (job: Job): Promise<string> =>
  (job.command === "excel" ? printExcelCells(job) : runCommand(job)).catch(String);

process.on("message", async (job: Job) => process.send?.(await run(job)));
process.send?.("ready");
