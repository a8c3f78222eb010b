import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {runCliCommand} from "../../src/cli/run.js";
import type {DecodedTableText} from "../../src/lib/common/text/files.js";
import {cliFiles} from "../support/cli-files.js";
import {catalog, priceBook} from "../support/library.js";

const {host, ...onprem} = await priceBook("onprem");
const server = {label: "Server", low: 40_000, likely: 43_750, high: 48_000};
const builtInBook = {
  ...onprem,
  host: host.map((row) => (row.id === "onprem/server-usd" ? {...row, ...server} : row))
};

/** Runs `headroom plan` with a price file and returns its diagnostic messages and monthly cost. */
async function runPlan(args: string, text: string, notes: readonly string[] = []) {
  const messages: string[] = [];
  const command = parseArguments(`plan --clusters 300 ${args}`.split(" "));
  if (command.name === "help") throw new Error("no command");
  const table = async (): Promise<DecodedTableText> => ({text, notes});
  const {output} = await runCliCommand(
    command,
    catalog,
    cliFiles({readTable: table, book: async () => builtInBook, log: (message) => messages.push(message)})
  );
  return {messages, month: JSON.parse(output).summary.amortizedMonthlyUsd as number};
}

const cheap = "id,likely\nonprem/server-usd,43.75\nonprem/usd-per-kwh,0.2\n";

describe("custom prices", () => {
  test("uses an implausible price but warns unless --confirm-prices lists it", async () => {
    const {messages, month} = await runPlan("--price-file b.csv", cheap);
    expect(messages).toEqual([
      "Server: 43.75 USD is 1,000× lower than Headroom's 43,750 USD. If the price is correct, add --confirm-prices onprem/server-usd"
    ]);
    for (const confirmed of ["onprem/server-usd", "onprem/pue,onprem/server-usd", "all"])
      expect(await runPlan(`--price-file b.csv --confirm-prices ${confirmed}`, cheap)).toEqual({messages: [], month});
    expect((await runPlan("--price-file b.csv --confirm-prices onprem/pue", cheap)).messages).toHaveLength(1);
  });

  test("warns about an implausible price in --prices", async () => {
    expect((await runPlan("--prices onprem/server-usd:43.75", "")).messages).toHaveLength(1);
    expect((await runPlan("--prices onprem/server-usd:40000", "")).messages).toEqual([]);
  });

  test("warns about an implausible quote in --server", async () => {
    const quote = "--hosts new --server 32x512:7.68TB@";
    expect((await runPlan(`${quote}16.000`, "")).messages).toEqual([expect.stringContaining("Server quote: 16 USD")]);
    expect((await runPlan(`${quote}16.000 --confirm-prices server`, "")).messages).toEqual([]);
    expect((await runPlan(`${quote}16000`, "")).messages).toEqual([]);
  });

  test("reports which sheet of a --price-file workbook was read and which columns were ignored", async () => {
    const {messages} = await runPlan("--price-file b.xlsx", "id,Who,likely\nonprem/server-usd,Ada,40000\n", [
      'the sheet "Quotes" was read'
    ]);
    expect(messages).toEqual([
      '--price-file b.xlsx: the sheet "Quotes" was read',
      '--price-file b.xlsx: ignored unknown column "Who"'
    ]);
  });
});

describe("headroom plan --classes", () => {
  test("reads cluster profiles from a spreadsheet that has the required columns", async () => {
    const table = "name,clusters,controlPlaneMachines,workers\nedge,36,1,0\nstandard,18,3,17\n";
    const command = parseArguments(["plan", "--classes", "fleet.xlsx"]);
    if (command.name === "help") throw new Error("no command");
    const {output} = await runCliCommand(command, catalog, cliFiles({read: () => table}));
    expect(JSON.parse(output).scenario).toMatchObject({clusters: 54, machines: 36 + 18 * 20});
    await expect(runCliCommand(command, catalog, cliFiles({read: () => "a,b"}))).rejects.toThrow(
      '--classes fleet.xlsx: has no heading that counts clusters or nodes. Its headings are "a", "b"'
    );
  });
});
