import {readFileSync} from "node:fs";
import {csvParse, groups, sum} from "d3";
import type {Locator, Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {parseScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {resolvePriceBookId} from "../../src/lib/inputs/scenario/scenario.js";
import {type BomPlan, planBom} from "../../src/lib/model/plan/bom-plan.js";
import {buildBomTable} from "../../src/lib/outputs/tables/bom.js";
import {formatTableCsv} from "../../src/lib/outputs/tables/table.js";
import {readExcelFile} from "../support/excel.js";
import {catalog, pricedCatalog} from "../support/library.js";
import {schemaProblems} from "../support/plan-schema.js";
import {chooseOtherFile, downloadText, goTo, openAll, visit} from "./browser.js";
import {TODAY} from "./clock.js";
import {waitForCurrentResults} from "./rendering.js";
import {expectRoundedSum} from "./rounding.js";

const scenarios = [
  "?clusters=300",
  "?clusters=1800&machines=45000&regions=us-west,us-east,eu&name=%3DQ3",
  "?clusters=400&machines=800&layout=regional&regions=a:0.7,b:0.3&edition=pro&priceBook=aws&commitment=1yr"
];

/** Reads a cell's number, or 0 for a dash, without the difference from the baseline that may follow it. */
const toNumber = (text = "") => Number(/^[^\d–]*([\d,.]+)/.exec(text)?.[1]?.replaceAll(",", "") ?? 0);

async function planQuery(query: string): Promise<BomPlan> {
  const {input} = parseScenarioQuery(`${query}&v=${CURRENT_DEFAULTS_VERSION}`, catalog);
  return planBom(input, await pricedCatalog(resolvePriceBookId(input)));
}

/** Returns the rows of a table by column heading, as a person reads them. */
function tableRows(table: Locator): Promise<Record<string, string>[]> {
  return table.evaluate((element: HTMLTableElement) => {
    const headings = [...(element.tHead?.rows[0]?.cells ?? [])].map((cell) => cell.textContent ?? "");
    return [...(element.tBodies[0]?.rows ?? [])].map((row) =>
      Object.fromEntries([...row.cells].map((cell, index) => [headings[index], cell.textContent ?? ""]))
    );
  });
}

/** Returns the figures of each row of the BOM, by the key of their column. */
function readBomRows(page: Page): Promise<Record<string, string>[]> {
  return page
    .locator("#nodes tbody tr:has([data-column])")
    .evaluateAll((rows) =>
      rows.map((row) =>
        Object.fromEntries(
          Array.from(row.children, (cell) => [cell.getAttribute("data-column") ?? cell.localName, cell.textContent])
        )
      )
    );
}

describe("BOM page downloads", () => {
  test.each(scenarios)("the BOM CSV matches the table line by line for %s", async (query) => {
    const {page} = await visit(`pages/bill${query}`, {folded: false});
    const csv = formatTableCsv(buildBomTable({bomPlan: await planQuery(query)}, TODAY));
    const rows = csvParse(csv.slice(1));
    const shown = (await readBomRows(page)).filter(({th}) => !th?.includes("for growth"));

    expect(csv.startsWith("\ufeff")).toBe(true);
    expect(csv.replaceAll("\r\n", "")).not.toContain("\n");
    expect(rows.some((row) => row.Item)).toBe(true);

    // Management clusters share their rows on screen if all of their pools are identical.
    const describePools = (cluster: string | undefined) =>
      rows
        .filter((row) => row.Quantity && row["Management cluster"] === cluster)
        .map((row) => [row.Component, row.Item, row.Quantity, row["Total vCPU"], row["Total RAM (GiB)"]]);
    const identical = groups(rows, (row, index) =>
      row["Management cluster"] && row.Quantity
        ? `${row.Component} of ${describePools(row["Management cluster"])}`
        : `${row.Component} in row ${index}`
    );
    expect(shown).toHaveLength(identical.length);
    for (const [name, same] of identical) {
      const total = (column: string) => sum(same, (row) => Number(row[column]));
      const index = shown.findIndex(
        (cells) =>
          toNumber(cells.vms) === total("Quantity") &&
          toNumber(cells.vcpu) === total("Total vCPU") &&
          toNumber(cells.memoryGiB) === total("Total RAM (GiB)") &&
          Math.abs(toNumber(cells.monthly) - total("Monthly (USD)")) < 2 &&
          Math.abs(toNumber(cells.upfront) - total("Upfront (USD)")) < 2
      );
      expect(index, name).not.toBe(-1);
      shown.splice(index, 1);
    }
  });

  test("the minimum requirements are those before rounding", async () => {
    const query = "?clusters=300&priceBook=aws&horizon=1";
    const {page} = await visit(`pages/bill${query}`, {folded: false});
    const rows = (await planQuery(query)).ordered.bill.map(({nodes, vcpu, memoryGiB, total}) => ({
      "Total nodes": nodes.plan,
      "vCPU per node": vcpu.plan,
      "RAM per node (GiB)": memoryGiB.plan,
      "Required vCPU": total.vcpu.plan,
      "Required RAM (GiB)": total.memoryGiB.plan
    }));
    const shown = await tableRows(page.locator("#requirements table"));

    expect(shown).toHaveLength(rows.length);
    for (const [index, row] of rows.entries())
      for (const [heading, value] of Object.entries(row)) expect(toNumber(shown[index]?.[heading])).toBe(value);
  });

  test("the plan JSON conforms to its schema", async () => {
    const {page} = await visit("pages/bill?clusters=300&basis=guide");
    const plan = JSON.parse(await downloadText(page, "Plan (JSON)"));
    expect(schemaProblems(plan)).toBeUndefined();
    expect(plan.summary.vcpu).toBe(360);
  });

  test.each([
    "?clusters=1800&machines=45000&provider=metal3&centraliseMetrics=true&oneTimeCosts=network:9000.5",
    "?clusters=400&machines=800&regions=a:0.7,b:0.3&priceBook=aws&commitment=1yr"
  ])("the BOM table and Excel file show the same costs as the Cost page for %s", async (query) => {
    const {page, problems} = await visit(`pages/cost${query}`);
    await openAll(page, "#uncertainty");
    const figures = page.locator(".key-figures");
    await expect
      .poll(async () => (await figures.allTextContents()).join(), {timeout: 60_000})
      .toMatch(/TCO\$.*P90 budget\$/);
    const text = (await figures.locator("dt, dd > b, small").allTextContents()).join("\n");
    const amountAfter = (label: string) => toNumber(new RegExp(`${label}\\D*([\\d,]*\\d)`).exec(text)?.[1]);
    const labels = ["Upfront", "Monthly", "Amortized monthly", "3-year TCO", "P90 budget"];
    const [upfront, monthly, amortized, tco, budget] = labels.map(amountAfter);

    await goTo(page, "BOM");
    await waitForCurrentResults(page);
    const rows = await readBomRows(page);
    for (const [key, total] of Object.entries({upfront, monthly, amortized}))
      expectRoundedSum(
        rows.map((row) => toNumber(row[key])),
        total
      );

    const [file] = await Promise.all([page.waitForEvent("download"), chooseOtherFile(page, "Plan (Excel)")]);
    const cells = (await readExcelFile(readFileSync(await file.path()))).TCO?.flat() ?? [];
    const amounts = cells.flatMap((cell) => (typeof cell === "number" ? Math.round(cell) : []));
    expect(amounts).toEqual(expect.arrayContaining([upfront, monthly, tco, budget]));
    expect(problems).toEqual([]);
  });

  test("the servers to order, including those for growth, add up to the upfront cost", async () => {
    const {page} = await visit(
      "pages/bill?clusters=2400&provider=metal3&centraliseMetrics=true&to=6000&sizedFor=today",
      {
        folded: false
      }
    );
    await page
      .locator("#servers")
      .getByText(/for growth/)
      .first()
      .waitFor();
    await page
      .locator("#nodes")
      .getByRole("rowheader", {name: /for growth/})
      .waitFor();
    const readUpfront = async () => (await readBomRows(page)).map((row) => toNumber(row.upfront));
    const costs = (await tableRows(page.locator("#servers table"))).map((row) => String(row.Cost));
    const upfront = sum(costs, (cost) => (cost.endsWith("upfront") ? Number(cost.replace(/\D/g, "")) : 0));
    expect(await page.locator("h1").textContent()).toMatch(`servers for $${upfront.toLocaleString("en-US")}`);

    expect(upfront).toBeGreaterThan(0);
    expectRoundedSum(await readUpfront(), upfront);

    await page.getByRole("button", {name: "Size for growth"}).click();
    await page
      .locator(".lead")
      .getByText(/Sized for growth/)
      .waitFor();
    expectRoundedSum(await readUpfront(), upfront);
  });

  test("a price for the workload clusters' licenses is totaled separately", async () => {
    const {page, problems} = await visit(
      "pages/bill?clusters=250&machines=5000&hosts=new&edition=ultimate&sizedFor=today"
    );
    const price = page.getByLabel("NKP Ultimate license, workload clusters");
    await price.fill("many");
    await price.press("Enter");
    await page
      .locator("#servers")
      .getByRole("alert")
      .getByText(/workload clusters/)
      .waitFor();

    // 4,250 workers with 8 vCPU each, at $120 per year
    await price.fill("120");
    await price.press("Enter");
    await page.locator(".lead").getByText("Excludes $340,000/month in workload cluster licenses").waitFor();
    await page.locator("#servers").getByText("$340,000/month").waitFor();
    expect(problems).toEqual([]);
  });

  test("a price that is being typed stays in its row when the forecast arrives", async () => {
    const {page} = await visit("pages/bill?clusters=250&hosts=new&centraliseMetrics=true&edition=ultimate");
    await page.getByLabel("Hypervisor license (USD").fill("350");
    await page.keyboard.press("Tab");
    await page
      .locator("#servers")
      .getByText(/\/month/)
      .waitFor();
    await page.keyboard.type("6");
    await waitForCurrentResults(page);

    expect(await page.getByLabel("Hypervisor license (USD").inputValue()).toBe("350");
    expect(await page.getByLabel("license, management plane (USD").inputValue()).toBe("6");
  });

  test("the plan and the request for quote download as Excel files", async () => {
    const {page, problems} = await visit("pages/bill?clusters=60");
    for (const name of ["Request for quote (Excel)", "Plan (Excel)"]) {
      const [file] = await Promise.all([page.waitForEvent("download"), chooseOtherFile(page, name)]);
      expect(readFileSync(await file.path(), "latin1")).toMatch(/^PK/);
    }
    expect(problems).toEqual([]);
  });
});
