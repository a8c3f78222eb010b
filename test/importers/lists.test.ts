import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {createCliInvocation, loadScenarioAndPricedCatalog} from "../../src/cli/inputs.js";
import {parseVendorQuote} from "../../src/importers/quotes/quote.js";
import {decodeTableFile} from "../../src/lib/common/text/table-file.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {cliFiles} from "../support/cli-files.js";
import {catalog, operations, priceBook} from "../support/library.js";

/** Imports a fixture file or literal text as `headroom plan` does, and returns the scenario and messages. */
async function importList(flag: string, source: string, ...flags: string[]) {
  const messages: string[] = [];
  const bytes = source.includes("\n") ? Buffer.from(source) : readFileSync(`test/fixtures/lists/${source}`);
  const files = cliFiles({readTable: (_, form) => decodeTableFile(bytes, form), log: (line) => messages.push(line)});
  const {input} = await loadScenarioAndPricedCatalog(
    await createCliInvocation(parseArguments(["plan", `--${flag}`, "list.txt", ...flags]), catalog, files)
  );
  const notes = messages.filter(
    (line) => !/txt: (?:format|columns|ignored columns|rows|region .*|no region|total):/.test(line)
  );
  return {scenario: completeScenario(input, catalog), messages: notes.join("\n"), summary: messages};
}

describe("list import in headroom plan", () => {
  test.each([
    ["classes.csv", 1_240, 1_200 * 3 + 40 * 33, /^$/],
    ["classes-last-is-sum.csv", 200, 900, /included row 4 \("prod"\)/],
    ["classes-named-like-totals.csv", 105, 40 * 8 + 30 * 7 + 25 * 12 + 10 * 7, /^$/],
    ["classes-chart-sheet.xlsx", 1_240, 1_200 * 3 + 40 * 33, /^$/],
    ["tanzu.txt", 4, 15 + 4 + 27 + 4, /^$/],
    ["tanzu.csv", 4, 15 + 4 + 27 + 4, /^$/],
    ["inventory.csv", 14, 14 * 3 + (14 * (4 + 17)) / 2, /^$/],
    [
      "kubectl.txt",
      4,
      15 + 27 + 6 + 1,
      /skipped clusters that have no machines: "new".*counted every row with a duplicate name: "prod"/s
    ],
    ["rancher.txt", 2, 15 + 1, /\("local"\) because the "ID" column is "local".*3 nodes per cluster/s],
    [
      "\u001b[1mNAME\u001b[0m  CONTROLPLANE  WORKERS  ROLES\n  a  1/1  0/2  <none>\n  hub  3/3  1/1  management\n",
      1,
      3,
      /skipped row \d \("hub"\)/
    ],
    [
      'Cluster Name;Owner;Masters;Node count\n"eu: shop, new";Ann;2;1.200\n',
      1,
      1_200,
      /counted one control plane machine as a worker/
    ]
  ])("--classes reads %j as %i clusters with %i machines", async (source, clusters, machines, note) => {
    expect(await importList("classes", source)).toMatchObject({
      scenario: {clusters, machines},
      messages: expect.stringMatching(note)
    });
  });

  test("--classes counts a hidden row, with a note", async () => {
    expect(await importList("classes", "classes-hidden-row.xlsx", "--cells", "name:retired=count")).toMatchObject({
      scenario: {clusters: 1_740, machines: 1_200 * 3 + 540 * 33},
      messages: expect.stringContaining("included hidden row 3")
    });
  });

  test("--columns maps unrecognized column headings to fields, and the output shows the mapping", async () => {
    const {summary} = await importList(
      "classes",
      "Site,Size,Owner\na,4,Ann\n",
      "--columns",
      "site=name,Size=workers",
      "--provider",
      "gke"
    );
    expect(summary.map((line) => line.replace("--classes list.txt: ", ""))).toEqual([
      "format: spreadsheet",
      "columns: Site=name, Size=workers (change with --columns)",
      'ignored columns: "Owner"',
      "rows: 1 counted",
      "counted no control plane machines, because the control planes are managed or hosted",
      "total: 1 cluster and 4 machines"
    ]);
  });

  test.each([
    ["Sise=workers", "no imported list has"],
    ["nodes=cores", "no imported list has"],
    ["nodes=wrokers", 'unknown field "wrokers"'],
    ["nodes", "must be HEADING=FIELD pairs"]
  ])("rejects the invalid column mapping --columns %s", async (columns, cause) => {
    await expect(importList("classes", "name,nodes\na,4\n", "--columns", columns)).rejects.toThrow(cause);
  });

  const large = {hosts: 3, cores: 64, memoryGiB: 1_024, usedPercent: (71 + 68 + 74) / 3, cpuPercent: 41.7};
  const small = {hosts2: 1, cores2: 24, memoryGiB2: 256, usedPercent2: 80, cpuPercent2: 60};

  test.each([
    ["rvtools-vhost.csv", {...large, ...small}, /Compute-A and Compute-B are treated as one pool/],
    [
      "Host,# Cores,# Memory,CPU usage %,Memory usage %,in Maintenance Mode\na,12,196595,90,62,False\nb,12,196608,0,2,True\n",
      {hosts: 1, cores: 12, memoryGiB: 192, usedPercent: 62, cpuPercent: 90},
      /skipped "b" because the "in Maintenance Mode" column is True/
    ],
    [
      "Model,Qty,Cores,RAM,Disk TB\nA,4,32,512 GB,7.68\n",
      {hosts: 4, cores: 32, memoryGiB: 512, diskTB: 7.68},
      /all memory counts as available/
    ]
  ])("--existing-hosts groups the hosts in %j by size", async (source, ownHosts, note) => {
    const {scenario, messages} = await importList("existing-hosts", source);
    expect([scenario.ownHosts, messages]).toEqual([ownHosts, expect.stringMatching(note)]);
  });

  test("--milestones reads an Excel file that contains a chart sheet", async () => {
    expect((await importList("milestones", "milestones-chart-sheet.xlsx")).scenario.milestones).toEqual([
      {date: "2027-01-15", clusters: 300, machines: 6_000},
      {date: "2027-07-01", clusters: 400, machines: 8_000}
    ]);
  });

  const sizes = Array.from({length: 11}, (_, at) => `h,${8 + at},64\n`).join("");

  test.each([
    ["classes", "NAMESPACE   NAME   PHASE   AGE\nshop   prod   Provisioned   4d\n", "has no node counts"],
    ["classes", "name,masters,workers\na,3,4\nb,3,\n", "row 3, column workers: must be a whole number from 0"],
    ["classes", "name,masters,nodes\na,3,2\n", "row 2, column nodes: must be a whole number of at least 3, got 2"],
    ["classes", "name,clusters,nodes\na,30000,1\nb,30000,1\n", "must have at most 50000 clusters in total, got 60000"],
    ["classes", "\n", "list.txt: is empty"],
    ["classes", "name,nodes\n", "must have at least one cluster"],
    ["existing-hosts", "host,cores,memory\na,64,524288\n", "row 2, column memory: must be a number from 1 to 30000"],
    ["existing-hosts", `host,cores,memory\n${sizes}`, "must have at most 10 host types, got 11"],
    ["existing-hosts", "tanzu.csv", 'no column for "Cores" and "Memory". Its headings are "name'],
    // Three servers cost $41,729.25. Each has 512 + 4 × 64 GB of memory and two drives.
    [
      "price-file",
      "quote.csv",
      "--prices onprem/server-usd:13909.75,onprem/cores:64,onprem/memory-gib:768,onprem/disk-tb:7.68"
    ]
  ])("--%s explains why it rejects %j", async (flag, source, cause) => {
    await expect(importList(flag, source)).rejects.toThrow(cause);
  });
});

const aws = await priceBook("aws");

describe("vendor quote import", () => {
  const header = "Description,Qty,Unit price\n";

  test("sums all hardware, less the discount", () => {
    const parts = [
      '"PowerEdge R760, 2x Xeon 6430 32C",2,9000',
      "Server memory 16\u00a0x\u00a032GB,2,2000",
      "960GB SSD,4,300"
    ];
    const others = ["25 Gb SFP28 NIC,2,400", "12 TB HDD,8,250", "Server rails,2,90", "Discount,1,-500", ",,Total"];
    expect(parseVendorQuote(header + [...parts, ...others].join("\n"), aws, operations)?.server).toEqual({
      usd: 9_000 + 2_000 + 600 + 400 + 1_000 + 90 - 250,
      cores: 64,
      memoryGiB: 512,
      diskTB: 1.92
    });
  });

  test("suggests the matching price ID if the vendor quote names a cloud instance type", () => {
    const {id, item} = aws.instances[0] ?? {};
    expect(parseVendorQuote(`${header}EC2 ${item},1,0.2`, aws, operations)?.notes[0]).toContain(id);
  });

  test.each([
    "Description,Unit price (€)\nServer,8000",
    "Description,UNIT PRICE EUR\nServer,8000",
    "Description,Unit price,Currency\nServer,8000,eur",
    "Description;Unit price\nServer;8.000,00 €",
    "All prices in EUR\nDescription,Unit price\nServer,8000",
    "Description,Unit price,Total (EUR)\nServer,8000,8000"
  ])("converts the prices in %j to USD only if the user set an exchange rate for that currency", (text) => {
    const read = (currency: Record<string, number>) => parseVendorQuote(text, aws, operations, {scenario: {currency}});
    expect(read({EUR: 0.8})?.server?.usd).toBe(10_000);
    expect(() => read({})).toThrow("priced in EUR");
    expect(() => read({JPY: 150})).toThrow("priced in EUR");
  });

  test("does not read Canadian dollars as US dollars", () => {
    expect(() => parseVendorQuote("Item,Price,Currency\nServer,$9000,CAD", aws, operations)).toThrow("priced in CAD");
  });

  test("does not mistake a support contract for the server", () => {
    const text = `${header}PowerEdge R760,3,9000\nProSupport for server,1,12000`;
    expect(parseVendorQuote(text, aws, operations)?.server?.usd).toBe(9_000 + 12_000 / 3);
  });

  test("does not mistake a price book CSV for a vendor quote", () => {
    expect(parseVendorQuote("id,item,usd,price\na,b,1,2", aws, operations)).toBeUndefined();
  });
});
