/** Tests the fleet table: a meeting's questions, the ways to import, and editing by keyboard and on a phone. */

import type {Page} from "playwright-core";
import {expect, test} from "vitest";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {insurer, readFleetList} from "../support/fleet-tables.js";
import {catalog} from "../support/library.js";
import {
  desktopViewport,
  downloadText,
  enter,
  openFleetTable,
  phoneViewport,
  readChanges,
  readText,
  visit
} from "./browser.js";
import {confirmImport, dropFile} from "./import-preview.js";
import {getBox, waitUntilStable} from "./rendering.js";

const link = formatScenarioQuery(insurer, catalog);
const getCell = (page: Page, name: string) => page.getByLabel(name, {exact: true});

const readSize = (page: Page) =>
  Promise.all(
    ["Workload clusters", "Machines"].map((name) => page.getByRole("textbox", {name, exact: true}).inputValue())
  );

async function editCell(page: Page, name: string, text: string): Promise<void> {
  await getCell(page, name).fill(text);
  await page.keyboard.press("Enter");
}

const paste = (page: Page, name: string, text: string) =>
  getCell(page, name).evaluate((input, data) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", data);
    input.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true}));
  }, text);

test("a meeting imports its list, answers three questions with one edit each, and reimports it", async () => {
  const {page, problems} = await visit("", {example: true});
  await page.getByLabel("Scenario file").setInputFiles("test/fixtures/fleets/insurer-180.csv");
  await confirmImport(page);
  await page.getByRole("button", {name: "Show my plan"}).click();
  await expect.poll(() => readSize(page)).toEqual(["180", "1,973"]);
  const reset = () => page.getByRole("button", {name: "Reset to baseline"}).click();

  await enter(page, "Workload clusters", "360");
  await expect.poll(() => readSize(page)).toEqual(["360", "3,946"]);
  await reset();

  await openFleetTable(page);
  await editCell(page, "Warsaw total: Clusters", "128");
  expect(await readSize(page)).toEqual(["244", "2,553"]);
  expect(await readChanges(page)).toEqual(["Warsaw: 64 → 128 clusters"]);
  await reset();

  await editCell(page, "Production total: Workers", "+50%");
  await page.keyboard.press("Tab");
  expect(await readSize(page)).toEqual(["180", "2,545"]);
  await reset();

  await editCell(page, "Production in Warsaw: Growth", "40%");
  await dropFile(page, "february.csv", readFleetList("insurer-210"));
  await page.getByText(/^Changed Production in Warsaw/).waitFor();
  await confirmImport(page);
  const cells = ["Frankfurt total: Clusters", "Warsaw total: Clusters", "Production in Warsaw: Growth"];
  expect(await Promise.all(cells.map((name) => getCell(page, name).inputValue()))).toEqual(["122", "88", "40%"]);
  expect(problems).toEqual([]);
});

test("Search leads to the import, which remembers corrected columns", async () => {
  const {page} = await visit("pages/cost");
  await page.getByRole("button", {name: /^Search/}).click();
  await page.getByRole("searchbox").fill("import");
  await page.getByRole("link", {name: /^Fleet table/}).click();

  await paste(page, "Default: Name", "Name\tBoxes\nweb\t12\nshop\t8");
  await page.getByLabel("Import Boxes as").selectOption("machines");
  await confirmImport(page);
  await paste(page, "web: Name", "Name\tBoxes\nweb\t15\nshop\t8");
  await confirmImport(page);
  expect(await readSize(page)).toEqual(["2", "23"]);
});

test("the table marks the regional split of a plan from 0.9.0 as an estimate", async () => {
  const {page} = await visit("");
  await page.getByLabel("Scenario file").setInputFiles("test/fixtures/fleet-lists/findings/stores-0.9.json");
  await expect.poll(() => readSize(page)).toEqual(["500", "3,850"]);
  await openFleetTable(page);
  await expect.poll(() => page.getByText("among the regions is an estimate").isVisible()).toBe(true);
});

test.each([desktopViewport, phoneViewport])("the table works by keyboard at $width px", async (viewport) => {
  const {page, problems} = await visit(link, {viewport});
  await openFleetTable(page);
  await editCell(page, "Production in Frankfurt: Clusters", "lots");
  expect(await readText(page, ".fleet-table > .message")).toMatch(
    /^Production in Frankfurt: Clusters must be .*"lots"/
  );
  expect(await readSize(page)).toEqual(["180", "1,973"]);

  await waitUntilStable(page);
  const [figures, sheet] = await Promise.all(
    [".key-figures", ".fleet-sheet"].map((each) => getBox(page.locator(each)))
  );
  expect(figures?.y).toBeGreaterThan(0);
  expect(Number(figures?.y) + Number(figures?.height)).toBeLessThanOrEqual(Number(sheet?.y));
  expect(await page.locator(".fleet-table").evaluate((table) => table.scrollWidth - table.clientWidth)).toBe(0);

  for (const key of ["Escape", "ArrowDown", "7", "0", "Tab"]) await page.keyboard.press(key);
  await expect
    .poll(() => page.locator(".last-change").getAttribute("title"))
    .toMatch(/Staging in Frankfurt: \d+ → 70 clusters/);
  await page.keyboard.press("Control+z");

  await page.getByRole("button", {name: "Add row"}).press("Enter");
  await paste(page, "group-7 in Warsaw: Name", "Stores\tOslo\t100\t1\t2\r\nKiosks\tOslo\t20\t1\t0\r\n");
  expect(await readSize(page)).toEqual(["300", "2,293"]);
  await page.getByRole("button", {name: "Remove Stores in Oslo"}).press("Enter");
  expect(await readSize(page)).toEqual(["200", "1,993"]);
  expect(await downloadText(page, "Export fleet (CSV)")).toContain("Kiosks,Oslo,20,1,0,20,,0,1");
  expect(problems).toEqual([]);
});

test("clicking the capacity enters its mix", async () => {
  const {page} = await visit(
    formatScenarioQuery({...insurer, profileGrowth: ["Staging:none", "Development:none"]}, catalog)
  );
  const capacity = page.getByTitle("Enter this fleet as a what-if");
  const quoted = (await capacity.locator("..").innerText()).match(/\d+(,\d+)?/g);
  await capacity.click();
  expect(await readSize(page)).toEqual(quoted);
  expect((await readChanges(page)).join()).toMatch(/^Production: 74 → \d+ clusters$/);
});

test("the capacity line does not dip to a shortage that an order prevents", async () => {
  const rows = "a:195:3:2.77:1@westeurope,a:185:3:3.19:1@eastus,a:70:3:2.86:1@australiaeast";
  const {page} = await visit(
    `?regions=westeurope,eastus,australiaeast&classes=${rows}&layout=regional&platform=argo-cd&provider=azure&sizedFor=first-order`
  );
  const line = await page.locator("#steps path.capacity").getAttribute("d");
  const heights = Array.from(line?.matchAll(/,([\d.]+)/g) ?? [], ([, y]) => -Number(y));
  expect(new Set(heights).size).toBe(2);
  expect(heights).toEqual(heights.toSorted((a, b) => a - b));
});
