// Runs CLI commands from the checkout that is given as its argument, and answers each request with the command's output.
// Commands run in this process, because starting the CLI would take longer than most of them.

import {existsSync, readFileSync} from "node:fs";
import {join} from "node:path";
import {pathToFileURL} from "node:url";
import type {Job} from "./results.js";

const root = process.argv[2] ?? ".";
const load = (path: string) => import(pathToFileURL(join(root, path)).href);
const cliDirectory = existsSync(join(root, "src/cli")) ? "src/cli" : "src/lib/cli";

const {parseArguments} = await load(`${cliDirectory}/arguments.ts`);
const {runCliCommand} = await load(`${cliDirectory}/run.ts`);
const {loadBuiltInPlaces, loadBuiltInPriceBook, loadBuiltInTables} = await load("src/data/tables.ts");
const {catalog, operations} = await loadBuiltInTables();

// A scenario gets each commit's newest defaults, as a new plan would.
const {properties} = JSON.parse(readFileSync(join(root, "schema/headroom.scenario.2.json"), "utf8"));
const header = {schema: properties.schema.const, version: properties.version.maximum};
const books = new Map<string, unknown>();

async function run({command, scenario}: Job): Promise<string> {
  const environment = {
    read: () => JSON.stringify({...header, ...scenario}),
    book: (id: string) => books.get(id) ?? books.set(id, loadBuiltInPriceBook(id)).get(id),
    loadPlaces: loadBuiltInPlaces,
    loadOperationsTables: () => operations,
    today: "2027-01-15",
    log: () => {},
    startProgress: () => () => {}
  };
  try {
    const parsed = parseArguments([...command.split(" "), "--scenario", "scenario.json"], {isTerminal: false});
    return (await runCliCommand(parsed, catalog, environment)).output;
  } catch (error) {
    return String(error);
  }
}

process.on("message", async (job: Job) => process.send?.(await run(job)));
process.send?.("ready");
