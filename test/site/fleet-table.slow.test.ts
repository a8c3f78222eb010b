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
import {getBox, waitUntilStable} from "./rendering.js";

const link = formatScenarioQuery(insurer, catalog);
const getCell = (page: Page, name: string) => page.getByLabel(name, {exact: true});
const confirmImport = (page: Page) =>
  page.getByRole("dialog", {name: "Import preview"}).getByRole("button", {name: "Import"}).click();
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
  const dataTransfer = await page.evaluateHandle((text) => {
    const dropped = new DataTransfer();
    dropped.items.add(new File([text], "february.csv"));
    return dropped;
  }, readFleetList("insurer-210"));
  await page.dispatchEvent("h1", "drop", {dataTransfer});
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

test("the preview asks one question, and lets the user correct and skip cells", async () => {
  const {page, problems} = await visit(link);
  await openFleetTable(page);
  await paste(
    page,
    "Production in Frankfurt: Name",
    "Site\tClusters\tNodes\nLeeds\t2\t10\nYork\t3\tTBD\nHull\t4\t?\nBath\t3\t30"
  );
  const preview = page.getByRole("dialog", {name: "Import preview"});
  const importButton = preview.getByRole("button", {name: "Import"});
  expect(await preview.getByLabel("Each row is a").inputValue()).toBe("group");

  await preview.getByLabel("Row 3, Nodes").fill("21");
  await preview.getByLabel("Skip row 4").check();
  await preview.getByLabel("Per cluster: 8 clusters and 173 machines").waitFor();
  expect(await importButton.isDisabled()).toBe(true);

  await preview.getByLabel("For the whole row: 8 clusters and 61 machines").check();
  expect(await preview.locator(".import-rows tfoot").innerText()).toMatch(/Total\s+8\s+61/);
  await importButton.click();
  await expect.poll(() => readSize(page)).toEqual(["8", "61"]);
  await page.waitForURL(/fleetColumns=Nodes(?:=|%3D)machinesInRow/);
  expect(problems).toEqual([]);
});

async function previewFinding(name: string) {
  const {page, problems} = await visit(link);
  await page.getByLabel("Scenario file").setInputFiles(`test/fixtures/fleet-lists/findings/${name}`);
  return {page, problems, preview: page.getByRole("dialog", {name: "Import preview"})};
}

test("the preview chooses the sheets, and the plan remembers them", async () => {
  const {page, problems, preview} = await previewFinding("sheets.xlsx");
  await preview.getByText("7 clusters and 100 machines").waitFor();
  await preview.getByLabel("Asia", {exact: true}).uncheck();
  await preview.getByText('Did not read the sheet "Asia"').waitFor();
  await confirmImport(page);
  await expect.poll(() => readSize(page)).toEqual(["5", "60"]);
  await page.waitForURL(/fleetSheets=Americas(?:,|%2C)Europe/);
  expect(problems).toEqual([]);
});

test("the preview suggests an encoding, and reads the file again in another", async () => {
  const {page, preview} = await previewFinding("korean.csv");
  const encoding = preview.getByLabel("Encoding");
  expect(await encoding.inputValue()).toBe("euc-kr");
  await encoding.selectOption("windows-1252");
  expect(await preview.getByRole("button", {name: "Import"}).isDisabled()).toBe(true);
  await encoding.selectOption("euc-kr");
  await confirmImport(page);
  await expect.poll(() => readSize(page)).toEqual(["4", "43"]);
  await page.waitForURL(/fleetEncoding=euc-kr/);
});

test("one answer settles a column of worded counts, and can be changed", async () => {
  const {page, preview} = await previewFinding("worded-counts.csv");
  await preview.getByLabel('Only "ready"').check();
  await preview.getByLabel("All of them").check();
  await confirmImport(page);
  await expect.poll(() => readSize(page)).toEqual(["3", "27"]);
  await page.waitForURL(/fleetCells=Nodes(?:=|%3D)sum/);
});

test("one number settles every cell that has none", async () => {
  const {page} = await visit(link);
  await openFleetTable(page);
  await paste(page, "Production in Frankfurt: Name", "Cluster\tNodes\na\t4\nb\tTBD\nc\t?\nd\tTBD");
  await editCell(page, "Every Nodes cell without a number", "6");
  await page.getByText("4 clusters and 22 machines").waitFor();
  await confirmImport(page);
  await expect.poll(() => readSize(page)).toEqual(["4", "22"]);
});

test("one answer makes a later column the target of each row", async () => {
  const {page, problems, preview} = await previewFinding("retail.csv");
  await preview.getByLabel("By December 2028: 1,906 clusters and 5,880 machines").check();
  await confirmImport(page);
  await expect.poll(() => readSize(page)).toEqual(["1,156", "3,630"]);
  expect(await getCell(page, "Newark Stores live in Northeast: Growth").inputValue()).toBe("To 620");
  expect((await readChanges(page)).join()).toContain("Target date: 2028-12");
  expect(problems).toEqual([]);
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
  expect(new Set(heights).size).toBe(3);
  expect(heights).toEqual(heights.toSorted((a, b) => a - b));
});
