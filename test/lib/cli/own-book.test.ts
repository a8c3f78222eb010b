import {expect, test} from "vitest";
import {parseArguments} from "../../../src/lib/cli/arguments.js";
import {runCliCommand} from "../../../src/lib/cli/run.js";
import type {TableFileContents} from "../../../src/lib/text/files.js";
import {cliFiles} from "../../cli-files.js";
import {catalog, priceBook} from "../../library.js";

const {host, ...onprem} = await priceBook("onprem");
const server = {label: "Server", low: 40_000, likely: 43_750, high: 48_000};
const shipped = {
  ...onprem,
  host: host.map((row) => (row.id === "onprem/server-usd" ? {...row, ...server} : row))
};

/** What a command says beside its answer, and what the plan costs. */
async function planned(args: string, text: string, notes: readonly string[] = []) {
  const said: string[] = [];
  const command = parseArguments(`plan --clusters 300 ${args}`.split(" "));
  if (command.name === "help") throw new Error("no command");
  const table = async (): Promise<TableFileContents> => ({text, notes});
  const {output} = await runCliCommand(
    command,
    catalog,
    cliFiles({readTable: table, book: async () => shipped, say: (sentence) => said.push(sentence)})
  );
  return {said, month: JSON.parse(output).cost.month.plan as number};
}

const cheap = "id,likely\nonprem/server-usd,43.75\nonprem/usd-per-kwh,0.2\n";

test("headroom --book warns of a price that is a hundred times off, and uses it; --confirm-prices says nothing", async () => {
  const {said, month} = await planned("--book b.csv", cheap);
  expect(said).toEqual([
    "Server: 43.75 USD is 1,000× lower than Headroom's 43,750 USD. If the price is correct, add --confirm-prices onprem/server-usd"
  ]);
  for (const confirmed of ["onprem/server-usd", "onprem/pue,onprem/server-usd", "all"])
    expect(await planned(`--book b.csv --confirm-prices ${confirmed}`, cheap)).toEqual({said: [], month});
  expect((await planned("--book b.csv --confirm-prices onprem/pue", cheap)).said).toHaveLength(1);
});

test("headroom --prices warns in the same way", async () => {
  expect((await planned("--prices onprem/server-usd:43.75", "")).said).toHaveLength(1);
  expect((await planned("--prices onprem/server-usd:40000", "")).said).toEqual([]);
});

test("headroom --book names the sheet that it reads, and the columns that it leaves out", async () => {
  const {said} = await planned("--book b.xlsx", "id,Who,likely\nonprem/server-usd,Ada,40000\n", [
    'the sheet "Quotes" was read'
  ]);
  expect(said).toEqual(['--book b.xlsx: the sheet "Quotes" was read', '--book b.xlsx: ignored unknown column "Who"']);
});

test("headroom --classes reads a table of a spreadsheet, in place of a list", async () => {
  const table = "name,clusters,controlPlaneMachines,workers\nedge,36,1,0\nstandard,18,3,17\n";
  const command = parseArguments(["plan", "--classes", "fleet.xlsx"]);
  if (command.name === "help") throw new Error("no command");
  const {output} = await runCliCommand(command, catalog, cliFiles({read: () => table}));
  expect(JSON.parse(output).scenario).toMatchObject({clusters: 54, machines: 36 + 18 * 20});
  await expect(runCliCommand(command, catalog, cliFiles({read: () => "a,b"}))).rejects.toThrow(
    '--classes fleet.xlsx: must have a header row with the columns "name" and "nodes"'
  );
});
