import {csvParse, sum} from "d3";
import {readSheet} from "read-excel-file/node";
import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile} from "../../../src/lib/inputs/scenario/file.js";
import {buildQuoteRequestExcelFile} from "../../../src/lib/outputs/excel-files.js";
import {openPlan} from "../../answers/user.js";
import {commandOutput} from "../../support/cli-files.js";

const TODAY = "2026-12-31";

const bank: ScenarioInput = {
  clusters: 420,
  machines: 7_500,
  growthPercent: 25,
  regions: [
    {name: "London", share: 0.6},
    {name: "Dublin", share: 0.4}
  ],
  survive: "region",
  etcdNodes: "own",
  centraliseMetrics: true,
  hosts: "new",
  currency: {GBP: 0.79},
  sizedFor: "first-order"
};
const small: ScenarioInput = {clusters: 60, currency: {GBP: 0.79}, sizedFor: "first-order"};

function forecastPlan(settings: ScenarioInput) {
  const {input, catalog} = openPlan(settings, TODAY);
  return forecastGrowth(input, catalog, TODAY);
}

const print = (input: ScenarioInput, flags: string, today = TODAY) =>
  commandOutput(`bom --scenario plan.json --today ${today} ${flags}`, {"plan.json": formatScenarioFile(input)});
const read = async (input: ScenarioInput, table: string, today = TODAY) =>
  csvParse((await print(input, `--table ${table} --format csv`, today)).slice(1));
const isPrerequisite = ({Item}: Record<string, string>) => Item?.startsWith("Prerequisite: ");
const readOrders = async (input: ScenarioInput, today = TODAY) =>
  (await read(input, "purchases", today)).filter((row) => !isPrerequisite(row));
const total = (rows: readonly Record<string, string>[], heading: string) => sum(rows, (row) => Number(row[heading]));

describe.each<[string, ScenarioInput]>([
  ["new servers", bank],
  ["servers for today's fleet", {...small, hosts: "new", sizedFor: "today", growthPercent: 150}],
  ["existing hosts with a one-time cost", {...small, oneTimeCosts: {installation: 2_000}}],
  ["too few listed hosts", {...small, ownHosts: {hosts: 2, cores: 16, memoryGiB: 64}}],
  ["a prepaid cloud", {...small, provider: "aws", commitment: "3yr", centraliseMetrics: true}],
  ["a hybrid fleet", {...bank, regionProviders: ["Dublin:aws"]}]
])("the tables for %s", (_, input) => {
  test("multiply out, and add up to the upfront cost on screen", async () => {
    const rows = await read(input, "purchases");
    const end = rows.findIndex(({Item}) => Item?.startsWith("Total"));
    for (const row of rows.filter((each) => each["Unit price (GBP)"]))
      expect(Number(row.Quantity) * Number(row["Unit price (GBP)"])).toBeCloseTo(
        Number(row["Upfront (GBP)"] || row["Monthly (GBP)"]),
        2
      );
    for (const heading of ["Upfront (GBP)", "Monthly (GBP)"])
      expect(total(rows.slice(0, end), heading)).toBeCloseTo(Number(rows[end]?.[heading]), 2);

    const shown = Math.round(0.79 * (forecastPlan(input).money?.atStart ?? NaN));
    expect(Math.round(Number(rows[end]?.["Upfront (GBP)"]))).toBe(shown);
    expect(Math.round(total(await read(input, "bom"), "Upfront (GBP)"))).toBe(shown);
  });

  test("list the same storage", async () => {
    const bom = await read(input, "bom");
    const storage = await read(input, "storage");
    expect(total(storage, "Total before storage replication (GiB)")).toBe(total(bom, "Total disk (GiB)"));
    expect(total(storage, "Object storage before replication (TB)")).toBe(total(bom, "Object storage (TB)"));
  });
});

describe("the BOM", () => {
  test("has 18 columns for people, and puts global services in their region", async () => {
    const rows = await read(bank, "bom");
    expect(rows.columns.slice(18)).toEqual(["Runs on", "Installation", "Sized for"]);
    expect(new Set(rows.map(({Region}) => Region))).toEqual(new Set(["London", "Dublin"]));
  });

  test("notes a shortfall", async () => {
    const [row] = await read({...small, clusters: 600, pools: ["control-plane=3:2x4"]}, "bom");
    expect(row?.Notes).toMatch(/GiB|vCPU/);
  });
});

describe("the purchase list", () => {
  const quoted: ScenarioInput = {
    ...small,
    hosts: "new",
    currency: {GBP: 0.8},
    server: ["32x512:7.68TB@10000"],
    prices: {"onprem/licence-usd-per-core": 150}
  };

  test("prices a quoted server and its license, and lists the unpriced network", async () => {
    const rows = Object.fromEntries((await read(quoted, "purchases")).map((row) => [row.Item, row]));
    // Three servers keep the etcd members apart, and one is spare. 128 cores × £120 ÷ 12 = £1,280.
    expect(rows.Server).toMatchObject({Quantity: "4", "Upfront (GBP)": "32000", Notes: "Includes 1 for N+1"});
    expect(rows["Hypervisor license"]).toMatchObject({
      Quantity: "128",
      "Unit price (GBP)": "120",
      Billed: "Yearly",
      "Monthly (GBP)": "1280"
    });
    expect(rows.Switch).toMatchObject({Quantity: "2", "Upfront (GBP)": "", Notes: "Not priced"});
  });

  test("ends with the prerequisites, which have no price", async () => {
    const rows = await read(quoted, "purchases");
    const last = rows.slice(rows.findIndex(({Item}) => Item === "Total") + 1);
    expect(last).toEqual(rows.filter(isPrerequisite));
    expect(last.at(-1)).toMatchObject({Item: "Prerequisite: Backup location", Quantity: "1", Notes: "Not priced"});
  });

  test("works backward from --needed-by, by the three months that servers take", async () => {
    const rows = csvParse((await print(quoted, "--needed-by 2027-09-15 --format csv")).slice(1));
    expect(rows[0]).toMatchObject({Item: "Server", "Order by": "2027-06-15"});
    expect(rows.find(({Item}) => Item === "Total")?.Notes).toContain("Needed by 2027-09-15");
  });

  test("reserves the BOM's capacity on existing hosts", async () => {
    const bom = await read(small, "bom");
    const reserved = (await read(small, "purchases")).filter(
      ({Specification}) => Specification === "On existing hosts"
    );
    expect(reserved.map(({Quantity}) => Number(Quantity))).toEqual(
      ["Total vCPU", "Total RAM (GiB)", "Total disk (GiB)"].map((heading) => total(bom, heading))
    );
  });

  test("prices monthly commitments and enlarged volumes", async () => {
    const cloud: ScenarioInput = {...small, provider: "gcp", commitment: "1yr"};
    const commitment = (await read(cloud, "purchases")).find(({Item}) => Item?.endsWith("commitment"));
    expect(commitment?.Notes).toContain("monthly price");

    // Three disks grow by 100 GiB, at $0.10 per GiB.
    const enlarged = {...cloud, ...approvePlan(forecastPlan(cloud)), pools: ["control-plane=200GiB"]};
    const [volumes] = await read(enlarged, "purchases", "2027-01-15");
    expect(volumes).toMatchObject({Quantity: "300", "Monthly (GBP)": "23.7"});
  });

  test("names the cloud of each instance type", async () => {
    const rows = await read({...bank, regionProviders: ["Dublin:aws"]}, "purchases");
    const instances = rows.filter(({Unit}) => Unit === "machines");
    expect(new Set(instances.map(({Item}) => Item?.replace(/ \w+\.\w+ /, " ")))).toEqual(new Set(["AWS instance"]));
    expect(rows.find(({Region}) => Region === "London")?.Item).toBe("Server");
  });

  test("gives no price for a disk that comes with its instance", async () => {
    const rows = await read({...small, provider: "hetzner"}, "purchases");
    expect(rows.find(({Item}) => Item?.startsWith("Local disk"))).toMatchObject({
      "Unit price (GBP)": "",
      Billed: "",
      Notes: expect.stringMatching(/^No additional charge/)
    });
    expect(rows.find(({Item}) => Item === "Total")?.Notes).not.toContain("unpriced");
  });

  test("keeps its items when the plan is approved", async () => {
    const before = await readOrders(bank);
    const after = await readOrders({...bank, ...approvePlan(forecastPlan(bank))});
    expect(after.slice(0, -1)).toEqual(before.slice(0, -1));
    expect(after.at(-1)).toMatchObject({Item: "Total approved", "Upfront (GBP)": before.at(-1)?.["Upfront (GBP)"]});
  });

  test("gives the next order once the approved one is delivered", async () => {
    const reopened = {...bank, ...approvePlan(forecastPlan(bank)), clusters: 470, machines: 8_390};
    const rows = await readOrders(reopened, "2027-07-01");
    expect(rows.find(({Item}) => Item === "Total to order now")?.["Upfront (GBP)"]).toBe("0");
    expect(rows.find(({Item}) => Item === "Server")?.["Order by"]).toMatch(/^202[78]-10-01$/);
    expect(total(await read(reopened, "bom", "2027-07-01"), "Upfront (GBP)")).toBeCloseTo(0, 2);
    expect(rows.at(-1)?.Item).toBe("Total of the next order");
  });
});

test("storage follows the order of the BOM, and ends each region with its boot disks and bucket", async () => {
  const tiers = (await read(bank, "storage")).flatMap(({Region, Tier}) => (Region === "London" ? Tier : []));
  expect(tiers.slice(0, 3)).toEqual(["Control plane", "Dedicated etcd", "Observability"]);
  expect(tiers.slice(-2)).toEqual(["Boot disks", "Object storage"]);
});

test("storage is needed when the servers arrive, after three months", async () => {
  expect(new Set((await read(bank, "storage")).map((row) => row["Needed by"]))).toEqual(new Set(["2027-03-31"]));
});

test.each(["bom", "purchases", "storage", "network"])(
  "the %s table has every number as text and as Markdown",
  async (table) => {
    // Only the CSV file has the expected load and the guide's targets, which are too wide for a page or a terminal.
    const isLoad = (heading: string) => /^((Total|Expected) peak|Block size|Average (GET|PUT)|NKP guide)/.test(heading);
    const numbers = (await read(bank, table))
      .flatMap((row) => Object.entries(row).flatMap(([heading, cell]) => (isLoad(heading) ? [] : Number(cell))))
      .filter(Boolean);
    for (const format of ["table --details", "markdown"]) {
      const words = (await print(bank, `--table ${table} --format ${format}`)).replaceAll(",", "").split(/\s+/);
      expect(words.map(Number)).toEqual(expect.arrayContaining(numbers));
    }
  }
);

test("the request for quote asks for the plan's currency", async () => {
  const forecast = forecastPlan(bank);
  const workbook = await buildQuoteRequestExcelFile(forecast);
  const text = (await readSheet(Buffer.from(await workbook.arrayBuffer()))).join();
  expect(text).toMatch(/Unit price, upfront \(GBP\).*Quote in GBP/);
  expect(text).not.toContain("USD");
});
