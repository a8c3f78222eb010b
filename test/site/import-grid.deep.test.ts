/** Tests the preview of a cluster list: its grid, the edits that correct a reading, and the ways that a file arrives. */

import {range} from "d3-array";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {formatSnapshot, lines} from "../support/cluster-snapshot.js";
import {laptopViewport, phoneViewport, readChanges, readClusters, visit} from "./browser.js";
import {findClippedElements} from "./clipped-elements.js";
import {confirmImport, dropFile, getPreview, openFile, waitForTotals} from "./import-preview.js";
import {findAxeViolations} from "./violations.js";

const getControl = (page: Page, name: string | RegExp) => getPreview(page).getByLabel(name, {exact: true});
const getButton = (page: Page, name: string | RegExp) => getPreview(page).getByRole("button", {name, exact: true});
const readCells = (page: Page, selector: string) =>
  getPreview(page)
    .locator(selector)
    .evaluateAll((rows) => rows.map((row) => Array.from(row.children, (cell) => cell.textContent).join("|")));
const readRows = (page: Page) => readCells(page, ".import-grid [data-index]");
const readRegions = (page: Page) => readCells(page, ".import-panel tbody tr");

async function previewText(text: string, options: Parameters<typeof visit>[1] = {}) {
  const visited = await visit("", options);
  await openFile(visited.page, "fleet.csv", text);
  await getPreview(visited.page).waitFor();
  return visited;
}

async function previewFinding(name: string) {
  const visited = await visit("");
  await visited.page.getByLabel("Scenario file").setInputFiles(`test/fixtures/fleet-lists/findings/${name}`);
  return visited;
}

async function enterNumber(page: Page, name: string | RegExp, text: string): Promise<void> {
  await getControl(page, name).fill(text);
  await page.keyboard.press("Enter");
}

const unsettled = "Cluster,Region,Nodes\na,Leeds,4\nb,Leeds,TBD\nc,York,?\nd,York,TBD\ne,York,10";

describe("the grid", () => {
  test("shows each row's result, and its totals follow a field, a row, a value and Undo", async () => {
    const {page, problems} = await previewText(
      [
        "Cluster,Region,Nodes,Boxes,Phase-X",
        "<b>a</b>,Leeds,1,10,on",
        "b,Leeds,2,20,off",
        "c,York,3,30,on",
        "d,York,4,40,off"
      ].join("\n")
    );
    expect((await readRows(page))[0]).toBe("2|<b>a</b>|Leeds|1|10|on|1 machine in Leeds");
    expect(await readRegions(page)).toEqual(["Leeds|2|3", "York|2|7"]);

    await getControl(page, "Import Boxes as").selectOption("Nodes");
    await waitForTotals(page, "4 clusters and 100 machines");
    await getControl(page, "Count row 2").click();
    await expect.poll(() => readRegions(page)).toEqual(["Leeds|1|20", "York|2|70"]);
    await getButton(page, "Undo").click();
    await waitForTotals(page, "4 clusters and 100 machines");

    await getPreview(page).getByRole("gridcell", {name: "off"}).first().click();
    await getControl(page, "Count off").uncheck();
    await expect.poll(() => readRegions(page)).toEqual(["Leeds|1|10", "York|1|30"]);
    await page.keyboard.press("Escape");
    await getButton(page, "2 skipped").click();
    expect((await readRows(page)).map((row) => row.split("|")[1])).toEqual(["b", "d"]);

    await confirmImport(page);
    await expect.poll(() => readClusters(page)).toBe(2);
    expect(problems).toEqual([]);
  });

  test("names every used column, gives a pool its role, and shows headings and reasons whole", async () => {
    const {page} = await previewText(
      [
        "Cluster,NAMESPACE,Pool,Nodes,Lifecycle status",
        "a,x,plan de contrôle,3,Live",
        "a,x,applicatif,9,Live",
        "b,x,applicatif,4,Decommissioned"
      ].join("\n"),
      {viewport: laptopViewport}
    );
    await waitForTotals(page, "1 cluster and 15 machines");
    const named = await getPreview(page).locator(".import-columns button").allTextContents();
    expect(named.join()).toMatch(/^Cluster.*Pool.*Nodes.*Lifecycle status.*NAMESPACE/);

    const wordLines = await getButton(page, "Values of NAMESPACE").evaluate((button) => {
      const text = document.createRange();
      text.selectNodeContents(button);
      return [text.getClientRects().length, button.scrollWidth - button.clientWidth];
    });
    expect(wordLines).toEqual([1, 0]);

    await getButton(page, "Choose the control plane rows").click();
    await getControl(page, "Role of plan de contrôle").selectOption("Control plane");
    await waitForTotals(page, "1 cluster and 12 machines");
    await page.keyboard.press("Escape");

    await getPreview(page).locator(".skipped .reason").click();
    expect(await getControl(page, "Values").textContent()).toContain(
      'Skipped because the "Lifecycle status" column is "Decommissioned".'
    );
  });

  test("blocks the import until each open row has a number or is skipped", async () => {
    const {page} = await previewText(unsettled);
    await waitForTotals(page, "Settle 3 open rows to import.");
    expect(await getButton(page, "Import").isDisabled()).toBe(true);
    expect(await readRegions(page)).toEqual(["Leeds|1|4", "York|1|10"]);

    // The click follows the typing at once, so the redraw must not take its button away.
    await getControl(page, "Number for TBD in Nodes").fill("6");
    await getButton(page, /^Skip: .*"\?"/).click();
    await waitForTotals(page, "4 clusters and 26 machines");

    await getPreview(page).getByRole("gridcell", {name: "TBD → 6"}).last().click();
    await enterNumber(page, "Cell in row 5", "8");
    await waitForTotals(page, "4 clusters and 28 machines");
  });

  test("takes another header row", async () => {
    const {page} = await previewText("Cluster,Nodes\nexample,99\nName,Nodes\na,4\nb,6");
    await getControl(page, "Header row").selectOption("3");
    await waitForTotals(page, "2 clusters and 10 machines");
  });

  test("asks whether a size covers one cluster or its row", async () => {
    const {page} = await previewText("Site,Clusters,Nodes\nLeeds,2,10\nYork,3,21\nBath,3,30");
    expect(await getButton(page, "Import").isDisabled()).toBe(true);
    await getButton(page, /whole row.*:/).click();
    await waitForTotals(page, "8 clusters and 61 machines");
  });

  test("works by keyboard on 50,000 rows, and draws only those in view", async () => {
    const rows = range(50_000).map(
      (index) => `n${index},c${Math.floor(index / 100)},${index % 100 < 3 ? "master" : "worker"}`
    );
    const {page, problems} = await previewText(["Node,Cluster,Role", ...rows].join("\n"));
    await waitForTotals(page, "500 clusters and 50,000 machines");

    await getPreview(page).getByRole("grid").focus();
    await page.keyboard.press("Control+End");
    await page.keyboard.press("Space");
    await waitForTotals(page, "500 clusters and 49,999 machines");
    const shown = await readRows(page);
    expect(shown.length).toBeLessThan(100);
    expect(shown.at(-1)).toMatch(/^50001\|n49999\|c499\|worker/);

    for (const key of ["ArrowRight", "ArrowRight", "Enter"]) await page.keyboard.press(key);
    await getControl(page, "Count c499").press("Space");
    await waitForTotals(page, "499 clusters and 49,900 machines");
    await page.keyboard.press("Escape");
    expect(await page.locator(":focus").getAttribute("role")).toBe("grid");
    expect(problems).toEqual([]);
  });

  test.each([
    {viewport: laptopViewport, colorScheme: "light"},
    {viewport: phoneViewport, colorScheme: "dark"}
  ] as const)("is accessible at $viewport.width px in $colorScheme", async (options) => {
    const {page} = await previewText(unsettled, options);
    await getControl(page, "Count row 2").click();
    await getButton(page, "Values of Nodes").click();
    await getControl(page, "Count TBD").waitFor();
    expect(await findClippedElements(page)).toEqual([]);
    await page.keyboard.press("Escape");
    expect(await findAxeViolations(page)).toEqual([]);
  });
});

describe("a reading", () => {
  test("is stored in the plan, and next quarter's list shows what is new", async () => {
    const {page, problems} = await previewText(
      "Cluster,Nodes,Size,Status,Region\na,1,10,Active,Leeds\nb,2,20,Active,York\nc,3,30,Parked,York"
    );
    await getControl(page, "Import Size as").selectOption("Nodes");
    await getButton(page, "Values of Status").click();
    await getButton(page, "Only: Active").click();
    await waitForTotals(page, "2 clusters and 30 machines");
    await confirmImport(page);
    await page.waitForURL(/fleetReading=/);

    await page.reload();
    await openFile(
      page,
      "next.csv",
      "Cluster,Nodes,Size,Status,Team\na,1,10,Active,x\nb,2,20,Upgrading,y\nc,3,30,Parked,x"
    );
    expect(await getPreview(page).getByText("Changed since the last import").locator("..").textContent()).toContain(
      "Region"
    );
    expect(await getButton(page, "Import").isDisabled()).toBe(true);
    await getButton(page, /^Ignore.*"Team"/).click();
    await getButton(page, /^Count.*"Upgrading"/).click();
    await waitForTotals(page, "2 clusters and 30 machines");
    expect(problems).toEqual([]);
  });

  test("chooses the sheets, and shows one that is not read", async () => {
    const {page, problems} = await previewFinding("sheets.xlsx");
    await waitForTotals(page, "7 clusters and 100 machines");
    await getControl(page, "Read the sheet Asia").uncheck();
    await waitForTotals(page, "5 clusters and 60 machines");

    await getButton(page, "Asia").click();
    expect(await readRows(page)).toHaveLength(2);
    await getButton(page, "Read only this sheet").click();
    await waitForTotals(page, "2 clusters and 40 machines");
    await confirmImport(page);
    await expect.poll(() => readClusters(page)).toBe(2);
    expect(problems).toEqual([]);
  });

  test("has an encoding that can be changed", async () => {
    const {page} = await previewFinding("korean.csv");
    const hasKorean = async () => /\p{Script=Hangul}/u.test((await readRows(page)).join());
    await expect.poll(hasKorean).toBe(true);
    await getControl(page, "Encoding").selectOption("windows-1252");
    await expect.poll(hasKorean).toBe(false);
    await getControl(page, "Encoding").selectOption("euc-kr");
    await waitForTotals(page, "4 clusters and 43 machines");
  });

  test("makes a later column the target of each row", async () => {
    const {page, problems} = await previewFinding("retail.csv");
    await getControl(page, "Growth target").selectOption("December 2028: 1,906 clusters and 5,880 machines");
    await confirmImport(page);
    await expect.poll(() => readClusters(page)).toBe(1_156);
    const growth = page.getByLabel("Newark Stores live in Northeast: Growth", {exact: true});
    expect(await growth.inputValue()).toBe("To 620");
    expect((await readChanges(page)).join()).toContain("Target date: 2028-12");
    expect(problems).toEqual([]);
  });
});

describe.each([
  {way: "dropped", send: dropFile, path: "pages/limits"},
  {way: "opened", send: openFile, path: "pages/cost"}
])("a file that is $way", ({send, path}) => {
  test("is told by its contents to be a list, a plan, a snapshot or none of them", async () => {
    const {page, problems} = await visit(path);
    const aks = [{name: "aks", location: "westeurope", agentPoolProfiles: [{name: "sys", count: 7}]}];
    for (const [name, text, totals] of [
      ["aks.json", JSON.stringify(aks), "1 cluster and 7 machines"],
      ["list.txt", "Cluster\tNodes\na\t4\nb\t5", "2 clusters and 9 machines"]
    ] as const) {
      await send(page, name, text);
      await waitForTotals(page, totals);
      await getButton(page, "Cancel").click();
    }

    await send(page, "plan.yaml", "clusters: 64\n");
    await expect.poll(() => readClusters(page)).toBe(64);
    await send(page, "notes.json", "{");
    await page.getByText(/^notes\.json: .* No settings were changed/).waitFor();
    await send(page, "cluster.txt", formatSnapshot(lines));
    await expect.poll(() => readClusters(page)).toBe(140);
    expect(problems).toEqual([]);
  });
});
