// Drives the site with fleets of cluster profiles: sliders, the Scale map, Plan your fleet and returned files.

import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {range} from "d3-array";
import type {Locator, Page} from "playwright-core";
import {expect, test} from "vitest";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {referenceCases} from "../answers/cases.js";
import {catalog} from "../support/library.js";
import {tempDirForTest} from "../support/temporary.js";
import {
  chooseFromFileMenu,
  enter,
  exportBom,
  getRailButton,
  openDrawer,
  readChanges,
  readText,
  settingsInAddress,
  visit
} from "./browser.js";
import {getBox, waitForCurrentResults} from "./rendering.js";

const THUMB_PX = 18;
const telco = formatScenarioQuery(referenceCases.telco().input, catalog);

const readTco = (page: Page) => page.locator(".key-figures > div", {hasText: "TCO"}).locator("b").first().textContent();
const readCount = async (page: Page, index: number) =>
  Number((await page.locator(".slider-head input").nth(index).inputValue()).replaceAll(",", ""));

/** Presses the thumb and moves it to a stop, without releasing it. The baseline is stop 10, and twice that is stop 20. */
async function dragTo(slider: Locator, stop: number): Promise<void> {
  const {mouse} = slider.page();
  const {x, y, width, height} = await getBox(slider);
  const {max, value} = await slider.evaluate(({max, value}: HTMLInputElement) => ({max, value}));
  const locate = (index: number) => x + THUMB_PX / 2 + ((width - THUMB_PX) * index) / Number(max);
  await mouse.move(locate(Number(value)), y + height / 2);
  await mouse.down();
  await mouse.move(locate(stop), y + height / 2, {steps: 4});
}

async function release(page: Page): Promise<void> {
  await page.mouse.up();
  await waitForCurrentResults(page);
}

test("an imported fleet follows both sliders, and returns to the same BOM", async () => {
  const list = join(tempDirForTest(), "clusters.csv");
  const rows = range(300).map((index) => `cluster-${index},3,${1 + ((index * index) % 61)}`);
  writeFileSync(list, ["name,control plane nodes,workers", ...rows].join("\n"));

  const {page, problems} = await visit("", {example: true});
  await page.getByRole("button", {name: "Plan your fleet"}).click();
  await page.getByLabel("Cluster profiles file").first().setInputFiles(list);
  await page.getByRole("dialog", {name: "Import preview"}).getByRole("button", {name: "Import", exact: true}).click();
  await page.getByRole("button", {name: "Show my plan"}).click();
  await expect.poll(() => readCount(page, 0)).toBe(300);
  await waitForCurrentResults(page);
  const before = {bom: await exportBom(page), tco: await readTco(page), machines: await readCount(page, 1)};
  const [clusters, machines] = (await page.getByRole("slider").all()) as [Locator, Locator];
  expect(settingsInAddress(page).classes?.split(",").length).toBeGreaterThan(3);

  await dragTo(clusters, 16);
  await expect.poll(() => readTco(page)).not.toBe(before.tco);
  await release(page);
  expect((await readCount(page, 1)) / before.machines).toBeCloseTo(1.5, 1);

  const withMoreClusters = await readTco(page);
  await dragTo(machines, 20);
  await expect.poll(() => readTco(page)).not.toBe(withMoreClusters);
  await release(page);

  await dragTo(clusters, 10);
  await release(page);
  await dragTo(machines, 10);
  await release(page);
  expect({bom: await exportBom(page), tco: await readTco(page), machines: await readCount(page, 1)}).toEqual(before);
  expect(await readText(page, ".plan-state")).toContain("Change any input to compare.");
  expect(problems).toEqual([]);
});

test("the Scale map keeps the profiles, and selects the fleet that it showed", async () => {
  const {page, problems} = await visit(`pages/scale${telco}`);
  await waitForCurrentResults(page);
  const map = page.locator("#map .chart svg").first();
  await map.hover();
  await page.locator(".readout", {hasText: "A new plan would start with"}).waitFor();
  const pointed = await page.locator(".readout-title b").textContent();

  await map.click();
  await expect.poll(() => settingsInAddress(page).classes).not.toContain("edge:900:");
  expect(settingsInAddress(page).classes).toMatch(/^edge:\d+:3:0:1,core:\d+:3:[\d.]+:1$/);
  const [clusters, machines] = [await readCount(page, 0), await readCount(page, 1)];
  expect(pointed).toBe(`${clusters.toLocaleString("en-US")} clusters, ${machines.toLocaleString("en-US")} machines`);
  expect(problems).toEqual([]);
});

test("a higher target changes the Growth row and the server, and the baseline's server can be kept", async () => {
  const {page, problems} = await visit(telco);
  await openDrawer(page);
  await enter(page, "Target clusters", "4000");
  await expect.poll(() => settingsInAddress(page).profileGrowth).toBe("edge:3960,core:none");
  expect(await getRailButton(page, "Growth").textContent()).toContain("4,000");

  const keep = page
    .locator(".reasons p")
    .first()
    .getByRole("button", {name: /^Keep the \d+.* servers$/});
  await keep.click();
  await expect.poll(() => settingsInAddress(page).server).toMatch(/^\d+x\d+:[\d.]+TB$/);
  await waitForCurrentResults(page);
  expect(await readText(page, ".reasons")).not.toContain("model");
  expect(problems).toEqual([]);
});

test("Plan your fleet takes several kinds of clusters and existing hosts", async () => {
  const {page, problems} = await visit("", {example: true});
  await page.getByRole("button", {name: "Plan your fleet"}).click();
  await page.getByRole("button", {name: "Several kinds of clusters"}).click();
  await page.getByRole("button", {name: "Add row"}).click();
  await page.keyboard.type("lab\n");
  await enter(page, "lab: Clusters", "5");
  await enter(page, "Default: Clusters", "30");

  await page.getByRole("button", {name: "Existing VM hosts"}).click();
  await page.getByRole("button", {name: "Enter your hosts"}).click();
  await page
    .locator(".fleet-dialog")
    .getByRole("textbox", {name: /: Hosts$/})
    .fill("6");
  await page.keyboard.press("Tab");
  await page.getByRole("button", {name: "Show my plan"}).click();

  await expect.poll(() => settingsInAddress(page).classes).toMatch(/^Default:30:.*,lab:5:/);
  expect(settingsInAddress(page).ownHosts).toContain("hosts:6");
  expect(problems).toEqual([]);
});

test("a returned web page opens as data, and can be compared with the open plan", async () => {
  const {page, problems} = await visit(telco);
  await enter(page, "Workload clusters", "1200");
  const path = join(tempDirForTest(), "plan.html");
  const [file] = await Promise.all([page.waitForEvent("download"), chooseFromFileMenu(page, "Save as web page")]);
  await file.saveAs(path);
  await waitForCurrentResults(page);
  const tco = await readTco(page);
  await page.getByRole("button", {name: "Reset to baseline"}).click();

  await page.getByLabel("Scenario file").setInputFiles(path);
  await page.getByRole("button", {name: "Compare the two"}).click();
  expect(await readChanges(page)).toContain("+260 clusters");
  await expect.poll(() => readTco(page)).toBe(tco);
  expect(problems).toEqual([]);
});
