// Reads a plan's figures on every page that shows them, and compares them with each other, the downloads and the CLI.
// test/answers/agreement.slow.test.ts covers many more plans without a browser.

import {csvParse, sum} from "d3";
import type {Page} from "playwright-core";
import {describe, expect, inject, test} from "vitest";
import {toFlagName} from "../../src/lib/inputs/scenario/fields.js";
import {modernizeLegacyFlagName} from "../../src/lib/inputs/scenario/flag-names.js";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {addMonths, formatShortMonth, getFirstDayOfNextMonth} from "../../src/lib/model/base/forecast-dates.js";
import {referenceCases} from "../answers/cases.js";
import {commandOutput} from "../support/cli-files.js";
import {catalog} from "../support/library.js";
import {sampleCases} from "../support/tries.js";
import {downloadText, exportBom, openAll, openPools, readText, visit} from "./browser.js";
import {TODAY} from "./clock.js";
import {open} from "./page-load.js";
import {revealSection, scrollIntoView, waitForCurrentResults} from "./rendering.js";
import {readColumns, readSelected} from "./sheet.js";

const fleet = "clusters=300&machines=6000&clustersPercent=60&basis=demand";
const plans = [
  {
    name: "a first order of servers in euros",
    query: `${fleet}&provider=vsphere&hosts=new&centraliseMetrics=true&currency=EUR:0.92`
  },
  {
    name: "a running cluster on existing hosts",
    query: `${fleet}&provider=vsphere&ownNodes=controlPlanes:3,controlPlaneVcpu:8,controlPlaneGiB:32,workers:6,workerVcpu:8,workerGiB:32`,
    isRunning: true,
    isLimitedByPool: true
  },
  {
    name: "locked pools on AWS with a commitment",
    query: `${fleet}&provider=aws&commitment=3yr&discountPercent=12&pools=control-plane%3D3:8x32,platform%3D6:8x32&lockHardware=true`,
    isLimitedByPool: true
  }
];

const UPFRONT = "Upfront (CapEx)";
const MONTHLY = "Monthly (OpEx)";
const AMORTIZED = "Amortized monthly";
const TCO = "3-year TCO";
const BUDGET = "P90 budget";

/** Returns the first group of a pattern, with month names shortened to three letters. */
function read(text: string, pattern: RegExp): string {
  const [, value] = pattern.exec(text) ?? [];
  if (!value) throw new Error(`${pattern} does not match: ${text}`);
  return value.replace(/^([A-Z][a-z]{2})[a-z]*(?=\s\d{4})/, "$1").replace(/\s/g, " ");
}

const toNumber = (text: string): number => Number(text.replace(/\D/g, ""));

/** Returns the amount that directly follows each name in a text, with its currency symbol. */
function readAmounts(text: string, names: readonly string[]): string[] {
  return names.map((name) => read(text, new RegExp(`${name.replace(/[()]/g, "\\$&")}:?\\s+([$€][\\d,]*\\d)`)));
}

function expectOneValue(valuesByPlace: Readonly<Record<string, unknown>>): void {
  const [first] = Object.values(valuesByPlace);
  expect.soft(valuesByPlace).toEqual(Object.fromEntries(Object.keys(valuesByPlace).map((place) => [place, first])));
}

async function readCli(query: string) {
  const flags = [...new URLSearchParams(query)].flatMap(([key, value]) => [
    `--${modernizeLegacyFlagName(toFlagName(key))}`,
    value
  ]);
  const run = (command: string) => commandOutput([...command.split(" "), "--today", TODAY, ...flags]);
  return {
    report: await run("plan --format table"),
    bomCsv: await run("bom --format csv"),
    ordersCsv: await run("grow --rows schedule")
  };
}

const readBomTotals = async (page: Page) =>
  (await page.locator(":is(#nodes, .bom) tfoot [data-column]").allTextContents()).slice(0, 4);

/** Opens each page once, and returns its texts and downloads. */
async function readSite(query: string) {
  const search = `?${query}&v=${CURRENT_DEFAULTS_VERSION}`;
  const {page, problems} = await visit(search);
  const text = (selector: string) => readText(page, selector);
  const openPage = async (name: string, section = "") => {
    await page.evaluate(() => sessionStorage.clear()); // Each page must calculate its own results.
    await open(page, `${inject("site")}pages/${name}${search}`);
    if (section) await openAll(page, `details#${section}`);
    await waitForCurrentResults(page);
  };

  await revealSection(page, "layouts");
  await revealSection(page, "details");
  const overview = {
    heading: await text("h1"),
    lead: await text(".lead"),
    figures: await text(".key-figures"),
    actions: await text(".next-steps"),
    utilization: await text(".utilization tbody tr"),
    totals: await page.locator(".tier-table tfoot :is(.size, .size + .numeric)").allTextContents(),
    csv: await exportBom(page)
  };

  await openPage("bill");
  await openPools(page);
  await waitForCurrentResults(page);
  const bom = {
    heading: await text("h1"),
    costs: await page.locator("#nodes tfoot [data-column]").filter({hasText: /[$€]/}).allTextContents(),
    pools: await text(".pool-table"),
    totals: await readBomTotals(page),
    csv: await exportBom(page)
  };

  await openPage("limits");
  const firstToRunOut = await text("#room .runs-out tbody tr");

  await openPage("orders");
  const orders = {
    heading: await text("h1"),
    lead: await text(".lead"),
    csv: await downloadText(page, "Export orders (CSV)")
  };

  await openPage("cost", "uncertainty");
  const cost = `${await text(".cost-figures")}\n${await text(".p90-budget")}`;

  await openPage("layouts");
  const layout = (await readSelected(page))?.tco ?? "";

  await openPage("memo");
  const memo = {text: await text("main"), figures: await text(".key-figures"), totals: await readBomTotals(page)};

  return {overview, bom, firstToRunOut, orders, cost, layout, memo, problems};
}

test.each(sampleCases(plans))("$name has one BOM, cost, capacity, runway and next order", async (plan) => {
  const {report, bomCsv, ordersCsv} = await readCli(plan.query);
  const {overview, bom, firstToRunOut, orders, cost, layout, memo, problems} = await readSite(plan.query);
  expect.soft(problems).toEqual([]);

  // The files and the BOM's totals
  expectOneValue({cli: bomCsv, overview: overview.csv, bom: bom.csv});
  expectOneValue({cli: ordersCsv, orders: orders.csv});
  const rows = csvParse(bomCsv.slice(1));
  const sumPrefixed = (prefix: string) => {
    const column = rows.columns.find((name) => name.startsWith(prefix)) ?? "";
    return Math.round(sum(rows, (row) => Number(row[column])));
  };
  expectOneValue({
    csv: ["Quantity", "Total vCPU", "Total RAM", "Total disk"].map((name) => sumPrefixed(name).toLocaleString("en-US")),
    bom: bom.totals,
    memo: memo.totals
  });
  expectOneValue({csv: ["Quantity", "Total vCPU"].map(sumPrefixed), overview: overview.totals.map(toNumber)});
  if (plan.isRunning) expectOneValue({overview: overview.heading, bom: bom.heading});

  // The amortized cost is omitted if it equals the monthly cost.
  const bomCosts = [UPFRONT, MONTHLY, ...(sumPrefixed("Amortized") === sumPrefixed("Monthly") ? [] : [AMORTIZED])];
  const costReport = report.slice(report.indexOf("Cost (management"));
  expectOneValue({
    cli: readAmounts(costReport, bomCosts).map(toNumber),
    csv: bomCosts.map((name) => sumPrefixed(name.split(" ")[0] ?? ""))
  });
  expectOneValue({cli: readAmounts(costReport, bomCosts).filter(toNumber), bom: bom.costs});
  const overviewCosts = [UPFRONT, MONTHLY, AMORTIZED].filter((name) => overview.figures.includes(name));
  expect.soft(overviewCosts).toHaveLength(1);
  for (const [place, text, names] of [
    ["overview", overview.figures, [...overviewCosts, TCO]],
    ["cost", cost, [...bomCosts, TCO, BUDGET]],
    ["memo", memo.figures, [...bomCosts, TCO, BUDGET]]
  ] as const)
    expectOneValue({cli: readAmounts(costReport, names), [place]: readAmounts(text, names)});
  const amount = /([$€][\d,]+)/;
  expectOneValue({
    cli: readAmounts(costReport, [TCO])[0],
    layouts: read(layout, amount)
  });

  // The capacity
  const fullPools = [...bom.pools.matchAll(/Full at ([\d,]+)/g)].map(([, clusters = ""]) => toNumber(clusters));
  expect.soft(fullPools.length > 0).toBe(Boolean(plan.isLimitedByPool));
  expectOneValue({
    cli: read(report, /Capacity:\s([\d,]+)/),
    // The runway of a running cluster is followed by the runway after the order, and the lead has the capacity.
    overview: read(plan.isRunning ? overview.lead : overview.figures, /Capacity: ([\d,]+) clusters/),
    overviewTable: read(overview.utilization, /([\d,]+) clusters\s+[A-Z]/),
    orders: read(orders.lead, /supports ([\d,]+) clusters/),
    limits: read(firstToRunOut, /([\d,]+) clusters\s+(?:full|reached)/),
    ...(plan.isLimitedByPool && {pools: Math.min(...fullPools).toLocaleString("en-US")})
  });

  // The dates
  const runwayMonths = Number(read(overview.figures, /Runway\s+(\d+)/));
  expectOneValue({
    runway: formatShortMonth(addMonths(getFirstDayOfNextMonth(TODAY), runwayMonths)),
    overviewTable: read(overview.utilization, /clusters\s+(\w+\s\d{4})/),
    limits: read(firstToRunOut, /(?:full|reached) in (\w+\s\d{4})/)
  });
  const nextOrder = /By (\w+\s\d{4}):?\s+(?:Order|Reserve|Launch|Add \d+ workers?) /;
  expectOneValue({
    overview: read(overview.actions, nextOrder),
    memo: read(memo.text, nextOrder),
    orders: read(orders.heading, /(?:by|until)\s(\w+\s\d{4})/)
  });
});

test.each(sampleCases(Object.entries(referenceCases), 5))(
  "the %s has one list on Layouts and in the memo",
  async (_, draw) => {
    const query = formatScenarioQuery(draw().input, catalog);
    const {page, problems} = await visit(`pages/layouts${query}`);
    const list = await readColumns(page);
    expect(list.length).toBeGreaterThan(1);

    // Each page must calculate its own list.
    await page.addInitScript(() => sessionStorage.clear());
    await open(page, `${inject("site")}pages/memo${query}`);
    expect(await readColumns(page)).toEqual(list);
    expect(problems).toEqual([]);
  },
  180_000
);

const telco =
  "clusters=640&machines=9000&to=1100&by=2028-12&regions=Frankfurt:0.7,Madrid:0.3&layout=hierarchical&basis=demand&etcdNodes=own&objectRetentionDays=396&centraliseMetrics=true";

const readNumbers = (text: string, pattern: RegExp): number[] =>
  [...text.matchAll(pattern)].map(([, digits = ""]) => Number(digits.replaceAll(",", "")));
const sumColumn = (csv: string, column: string): number => sum(csvParse(csv.slice(1)), (row) => Number(row[column]));

/** Moves the Clusters slider without releasing it. */
async function startDrag(page: Page): Promise<void> {
  const box = await page.getByRole("slider", {name: "Clusters"}).boundingBox();
  if (!box) throw new Error("the slider is not visible");
  await page.mouse.move(box.x + box.width * 0.5, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.6, box.y + box.height / 2);
}

describe("the BOM on screen", () => {
  test.each([
    ["a first order", telco],
    ["a link from 0.6.0", `${telco}&v=13`]
  ])("of %s is in the export, and no pool grows before its runway ends", async (_, query) => {
    const {page} = await visit(`?${query}`);
    await waitForCurrentResults(page);
    const figures = await readText(page, ".key-figures");
    expect([sumColumn(await exportBom(page), "Total vCPU")]).toEqual(readNumbers(figures, /([\d,]+)\s+vCPU/g));

    const bill = await visit(`pages/bill?${query}`);
    await openPools(bill.page);
    await waitForCurrentResults(bill.page);
    const grows = readNumbers(await readText(bill.page, ".pool-table"), /Fits ([\d,]*\d)/g);
    expect([Math.min(...grows)]).toEqual(readNumbers(figures, /Capacity: ([\d,]+)/g));
  });

  test("of a link from 0.6.0 is for today's fleet, until it is sized for growth", async () => {
    const readCliVcpu = async (sizedFor: string) => {
      const flags = `--scenario http://127.0.0.1/?${telco}&v=13 --sized-for ${sizedFor} --today ${TODAY}`;
      return sumColumn(await commandOutput(`bom --format csv ${flags}`), "Total vCPU");
    };
    const [today, ordered] = [await readCliVcpu("today"), await readCliVcpu("first-order")];
    expect(ordered).toBeGreaterThan(today);

    const {page} = await visit(`?${telco}&v=13`);
    const readVcpu = async () => readNumbers(await readText(page, ".key-figures"), /([\d,]+)\s+vCPU/g)[0];
    expect(await readVcpu()).toBe(today);

    await page.getByRole("button", {name: "Size for growth"}).click();
    await expect.poll(readVcpu).toBe(ordered);
  });

  test("adds up in the tier table with the guide's sizing", async () => {
    const {page} = await visit("?clusters=1800&machines=45000&regions=us-west,us-east,eu&centraliseMetrics=true");
    await page.getByRole("combobox", {name: "Sizing method"}).selectOption("guide");
    await expect.poll(() => readText(page, ".key-figures")).toContain("1,866");
    await waitForCurrentResults(page);

    const tiers = await page.locator(".tier-table tbody .size + .numeric").allTextContents();
    expect(sum(readNumbers(tiers.join(" "), /(\d[\d,]*)/g))).toBe(1_866);
    expect(await readText(page, ".next-steps li")).toContain("Reserve 1,866 vCPU");
  });

  test("dims what depends on the server while a slider moves", async () => {
    const {page} = await visit("?clusters=250&provider=vsphere&hosts=new");
    await waitForCurrentResults(page);
    const isUpfrontDimmed = () =>
      page
        .getByText("Upfront (CapEx)")
        .first()
        .evaluate((label) =>
          Boolean(label.closest("[aria-busy=true]") ?? label.parentElement?.querySelector("[aria-busy=true]"))
        );

    await startDrag(page);
    expect(await isUpfrontDimmed()).toBe(true);
    await page.mouse.up();
    await expect.poll(isUpfrontDimmed).toBe(false);
  });
});

describe("a download right after a change", () => {
  const query = "clusters=250&provider=vsphere&hosts=new&regions=us,eu";

  test.each([
    ["pages/cost", "Export CSV: cost by year"],
    ["pages/orders", "Export orders (CSV)"],
    ["pages/bill", "Export BOM (CSV)"],
    ["pages/targets", "Export CSV: storage"],
    ["", "Architecture diagram (SVG)"]
  ])("on %j has the new plan in %s", async (path, name) => {
    const {page} = await visit(`${path}?${query}`);
    await openAll(page, "#observablehq-main .menu");
    await scrollIntoView(page.getByRole("button", {name}).first());
    await waitForCurrentResults(page);
    const before = await downloadText(page, name);

    // One task changes the fleet and clicks, so that the page cannot catch up in between.
    const file = page.waitForEvent("download");
    await page
      .getByRole("button", {name, includeHidden: true})
      .first()
      .evaluate((button: HTMLElement) => {
        const slider = document.querySelector("input[type=range]") as HTMLInputElement;
        // A small step could leave the same four servers, and so the same cost.
        slider.valueAsNumber = Number(slider.max);
        slider.dispatchEvent(new Event("input", {bubbles: true}));
        button.click();
      });
    const early = await (await (await file).createReadStream()).toArray();

    await waitForCurrentResults(page);
    const settled = await downloadText(page, name);
    expect(settled).not.toBe(before);
    expect(Buffer.concat(early).toString()).toBe(settled);
  });
});
