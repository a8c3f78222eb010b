import {csvParse, sum} from "d3";
import type {Page} from "playwright-core";
import {expect, inject, test} from "vitest";
import {formatLink} from "../../src/lib/scenario/link.js";
import {VERSION} from "../../src/lib/scenario/released.js";
import {catalog} from "../library.js";
import {schemaProblems} from "../plan-schema.js";
import {textOf, vectors, withoutVersion} from "../vectors.js";
import {downloadOf, goTo, headlineOf, showAll, visit} from "./browser.js";
import {open} from "./settled.js";

const scenarios = [
  "?clusters=300",
  "?clusters=1800&machines=45000&regions=us-west,us-east,eu&name=%3DQ3",
  "?clusters=400&machines=800&layout=regional&regions=a:0.7,b:0.3&edition=pro&priceBook=aws&commitment=1yr"
];

/** The rows of a table by the headers of their columns, as a person reads them; a header may come twice. */
function tableRows(page: Page, caption = "What to order"): Promise<Record<string, string>[]> {
  return page.evaluate((caption) => {
    const table = [...document.querySelectorAll("table")].find((candidate) =>
      candidate.caption?.textContent?.startsWith(caption)
    );
    const headers = [...(table?.tHead?.rows[0]?.cells ?? [])].map((cell) => cell.textContent?.trim() ?? "");
    return [...(table?.tBodies[0]?.rows ?? [])].map((row) =>
      Object.fromEntries(
        [...row.cells].map((cell, index) => [
          headers[index] ?? "",
          cell.querySelector("button")?.textContent ?? cell.textContent ?? ""
        ])
      )
    );
  }, caption);
}

const number = (text = "") => Number(text.replaceAll(",", ""));

test("the CSV, parsed back, equals the table on the page, and both say what is bought", async () => {
  for (const query of scenarios) {
    const {page} = await visit(`pages/bill${query}`);
    await page.getByLabel("Every line and figure").check();
    await showAll(page);
    const csv = await downloadOf(page, "Every figure (CSV)");
    expect(csv.startsWith("\ufeff")).toBe(true);
    expect(csv.replaceAll("\r\n", "")).not.toContain("\n");
    const rows = csvParse(csv.slice(1));
    const shown = await tableRows(page);
    expect([shown.length, shown.length > 1]).toEqual([rows.length, true]);
    rows.forEach((row, index) => {
      const cells = shown[index] ?? {};
      expect(cells.Component).toBe(row.component);
      expect(Math.abs(number(cells["USD a month"]) - Number(row.usd_each_month))).toBeLessThan(1);
      expect(Math.abs(number(cells["USD at the start"]) - Number(row.usd_at_start))).toBeLessThan(1);
      expect(row.permalink).toBe(`${page.url()}&v=${VERSION}`); // what is typed names no version, and what is stored does
      if (!row.role) return; // traffic has a cost and nothing else
      if (row.bought_item)
        expect(cells.Buy).toContain(`${number(row.bought_count).toLocaleString("en-US")} × ${row.bought_item} (`);
    });
    expect(rows.some(({bought_item: item}) => item)).toBe(true);
    await page.context().close();
  }
});

test("every column of figures in a table of a page is in its file, figure by figure", async () => {
  for (const [path, caption, file] of [
    ["bill", "What to order", "Every figure (CSV)"],
    ["growth", "What the fleet takes", "Month by month (CSV)"],
    ["limits", "All limits", "All limits (CSV)"]
  ] as const) {
    const {page} = await visit(`pages/${path}?clusters=300&priceBook=aws&horizon=1`);
    if (path === "bill") await page.getByLabel("Every line and figure").check();
    await showAll(page);
    const rows = csvParse((await downloadOf(page, file)).slice(1));
    const shown = await tableRows(page, caption);
    const figure = (text = "") => (text.endsWith("%") ? number(text.slice(0, -2)) / 100 : number(text));
    const headers = Object.keys(shown[0] ?? {}).filter((header) => shown.some((row) => figure(row[header]) > 0));
    const isIn = (header: string, column: string) =>
      shown.every((row, index) => {
        const [said, exact] = [figure(row[header]) || 0, Number(rows[index]?.[column])];
        return (
          Math.abs(said - exact) <= (row[header]?.endsWith("%") ? 0.005 : header.startsWith("USD") ? 1 : said / 200)
        );
      });
    expect([path, shown.length, headers.length > 3]).toEqual([path, rows.length, true]);
    expect(headers.filter((header) => !rows.columns.some((column) => isIn(header, column)))).toEqual([]);
    await page.context().close();
  }
});

test("the JSON is the plan, as its schema says", async () => {
  const {page} = await visit("pages/bill?clusters=300&basis=guide");
  const plan = JSON.parse(await downloadOf(page, "Plan (JSON)"));
  expect(schemaProblems(plan)).toBeUndefined();
  expect(plan.totals.vcpu.plan).toBe(360);
});

test("the JSON of every vector is what library and command give, byte for byte", async () => {
  const {page} = await visit("pages/bill");
  for (const vector of vectors()) {
    await open(page, `${inject("site")}pages/bill${formatLink(vector.scenario, catalog)}`);
    const same = withoutVersion(await downloadOf(page, "Plan (JSON)")) === textOf(vector);
    expect([vector.name, same]).toEqual([vector.name, true]);
  }
});

test("first page, Cost, Bill, Decide and order list have the same three figures and budget, to which their tables add up", async () => {
  for (const query of ["?clusters=300&provider=metal3&hosts=new&oneTimeCosts=network:9000.5", scenarios[2]]) {
    const {page, problems} = await visit(`pages/cost${query}`);
    const lists: string[][] = [];
    for (const [title, caption, ...columns] of [
      ["Cost", "Year by year", "At once", "By the month", "In all"],
      ["Decide", "The order list", "USD at the start", "USD a month"],
      ["Bill", "What to order", "USD at the start", "USD a month"]
    ] as const) {
      if (title !== "Cost") await goTo(page, title);
      await page.locator(".money").waitFor();
      const before = [await headlineOf(page), await page.locator(".money b").allTextContents()];
      const budget = (await page.getByText(/^Budget [\d,]+/).textContent()) ?? "";
      const figures = await page.locator(".money b").allTextContents();
      expect([await headlineOf(page), figures]).toEqual(before);
      lists.push([...figures, budget]);
      await showAll(page);
      const rows = await tableRows(page, caption);
      const sums = columns.map((column) => sum(rows, (row) => number(row[column])));
      if (title === "Cost")
        expect([(sums[0] ?? 0) + (sums[1] ?? 0), sums[2]]).toEqual(Array(2).fill(number(figures[2])));
      else expect(sums).toEqual(figures.slice(0, 2).map(number));
    }
    const [first = []] = lists;
    expect(lists).toEqual([first, first, first]);
    const order = await downloadOf(page, "Order list (CSV)");
    for (const said of first) expect(order).toContain(said);
    const opening = (await visit(query ?? "")).page;
    const budget = await opening.getByText(/^Budget [\d,]+/).textContent();
    expect([...(await opening.locator(".money b").allTextContents()), budget]).toEqual(first);
    expect(problems).toEqual([]);
  }
});
