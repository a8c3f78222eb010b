// Reads a plan's figures on every page that shows them, and compares them with each other, the downloads and the CLI.
// test/answers covers many more plans without a browser.

import {csvParse, sum} from "d3";
import type {Page} from "playwright-core";
import {expect, inject, test} from "vitest";
import {toFlagName} from "../../src/lib/inputs/scenario/fields.js";
import {modernizeLegacyFlagName} from "../../src/lib/inputs/scenario/flag-names.js";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {addMonths, formatShortMonth, getFirstDayOfNextMonth} from "../../src/lib/model/base/forecast-dates.js";
import {commandOutput} from "../support/cli-files.js";
import {downloadText, exportBom, openAll, openPools, readText, visit} from "./browser.js";
import {TODAY} from "./clock.js";
import {open} from "./page-load.js";
import {revealSection, waitForCurrentResults} from "./rendering.js";
import {readSelected} from "./sheet.js";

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

test.each(plans)("$name has one BOM, cost, capacity, runway and next order", async (plan) => {
  const {report, bomCsv, ordersCsv} = await readCli(plan.query);
  const {overview, bom, firstToRunOut, orders, cost, layout, memo, problems} = await readSite(plan.query);
  expect.soft(problems).toEqual([]);

  // The files and the BOM's totals
  expectOneValue({cli: bomCsv, overview: overview.csv, bom: bom.csv});
  expectOneValue({cli: ordersCsv, orders: orders.csv});
  const rows = csvParse(bomCsv.slice(1));
  const sumColumn = (prefix: string) => {
    const column = rows.columns.find((name) => name.startsWith(prefix)) ?? "";
    return Math.round(sum(rows, (row) => Number(row[column])));
  };
  expectOneValue({
    csv: ["Quantity", "Total vCPU", "Total RAM", "Total disk"].map((name) => sumColumn(name).toLocaleString("en-US")),
    bom: bom.totals,
    memo: memo.totals
  });
  expectOneValue({csv: ["Quantity", "Total vCPU"].map(sumColumn), overview: overview.totals.map(toNumber)});
  if (plan.isRunning) expectOneValue({overview: overview.heading, bom: bom.heading});

  // The amortized cost is omitted if it equals the monthly cost.
  const bomCosts = [UPFRONT, MONTHLY, ...(sumColumn("Amortized") === sumColumn("Monthly") ? [] : [AMORTIZED])];
  const costReport = report.slice(report.indexOf("Cost (management"));
  expectOneValue({
    cli: readAmounts(costReport, bomCosts).map(toNumber),
    csv: bomCosts.map((name) => sumColumn(name.split(" ")[0] ?? ""))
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
