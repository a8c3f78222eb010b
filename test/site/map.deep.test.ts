import {readFileSync} from "node:fs";
import {gzipSync} from "node:zlib";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {eightRegions, manufacturer, plants} from "../support/geography.js";
import {catalog} from "../support/library.js";
import {
  downloadText,
  enter,
  openRegionTable,
  phoneViewport,
  readHeadline,
  settingsInAddress,
  visit
} from "./browser.js";
import {getBox, revealAllSections, waitForCurrentResults} from "./rendering.js";
import {readColumns, readSelected} from "./sheet.js";
import {findAxeViolations} from "./violations.js";

async function open(input: ScenarioInput, path = "pages/layouts", options: Parameters<typeof visit>[1] = {}) {
  const opened = await visit(path + formatScenarioQuery(input, catalog), options);
  await waitForCurrentResults(opened.page);
  return opened;
}

const readMap = (page: Page) => page.locator(".map-canvas").textContent();
const button = (page: Page, name: string | RegExp) => page.getByRole("button", {name, exact: true});
const combobox = (page: Page, name: string) => page.getByRole("combobox", {name, exact: true});
const readTco = async (page: Page) => (await readSelected(page))?.tco;
const toNumber = (text: string | undefined) => Number(text?.replace(/\D/g, ""));

describe("the map", () => {
  test("makes a clicked region a hub, as a what-if with its price that Undo reverts", async () => {
    const {page, problems} = await open({...plants, hubs: ["Frankfurt"]});
    const before = await readTco(page);
    await page.locator(".map-canvas circle", {hasText: "Chicago:"}).click({force: true});
    await button(page, "Make this a hub").click();
    await expect.poll(() => settingsInAddress(page).hubs).toBe("Frankfurt,Chicago");
    await expect.poll(() => readTco(page), {timeout: 60_000}).not.toBe(before);
    await waitForCurrentResults(page);

    const after = await readTco(page);
    const change = (toNumber(after) - toNumber(before)).toLocaleString("en-US");
    await expect.poll(() => page.locator(".plan-state").textContent()).toContain(`TCO vs. baseline: +$${change}`);

    await page.locator(".plan-state").getByRole("button", {name: "Undo"}).click();
    await expect.poll(() => readMap(page)).toContain("manages 74");
    expect(problems).toEqual([]);
  });

  test("shows who takes over, and draws the other layouts, without changing the plan", async () => {
    const {page, problems} = await open({...manufacturer, regionRtt: {"Frankfurt/Chicago": 104}});
    const {href} = new URL(page.url());
    const index = (await readColumns(page)).findIndex(({name}) => name === "Centralized");
    const thumbnail = page.locator(".sheet .thumbnail").nth(index);
    expect(await thumbnail.getAttribute("aria-label")).toMatch(/^Map: \d+ in Frankfurt$/);
    expect(await thumbnail.locator("path[stroke='var(--warm)']").count(), "slow links").toBeGreaterThan(0);

    await combobox(page, "Region").focus();
    await expect.poll(() => readMap(page)).toContain("manages 32");
    await combobox(page, "Region").selectOption("Frankfurt");
    await button(page, "Show its failure").click();
    await expect.poll(() => page.locator(".map-outcome").textContent()).toContain("Chicago, 104 ms from Frankfurt");
    expect(await readMap(page)).toContain("Frankfurtdown");
    expect(page.url()).toBe(href);
    expect(await findAxeViolations(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test("keeps the page of eight regions under 2,600 px", async () => {
    const {page} = await open(eightRegions);
    await revealAllSections(page);
    await waitForCurrentResults(page);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThan(2_600);
  });

  test("fills one 16:9 slide with eight regions", async () => {
    const {page, problems} = await open(eightRegions);
    await readColumns(page);
    await revealAllSections(page);
    expect((await page.locator("main").innerText()).match(/WAN costs/g)).toHaveLength(1);

    const svg = await downloadText(page, "Options as a slide (SVG)");
    const [, width = 0, height = 0] = /viewBox="0 0 (\d+) (\d+)"/.exec(svg)?.map(Number) ?? [];
    expect(width / height).toBeCloseTo(16 / 9, 5);
    for (const text of ["Singapore", await readTco(page)]) expect(svg).toContain(`>${text}<`);
    expect(svg).not.toContain("var(--");
    expect(problems).toEqual([]);
  });

  test("keeps a region's name on the slide, even if it looks like a color", async () => {
    const {page} = await visit("pages/layouts?clusters=60&regions=Frankfurt,var(--x)&regionLocations=var(--x):Madrid");
    await expect.poll(() => readMap(page), {timeout: 60_000}).toContain("var(--x)");
    await waitForCurrentResults(page);

    const svg = await downloadText(page, "Options as a slide (SVG)");
    expect(svg).toContain(">var(--x)<");
    expect(svg).not.toMatch(/>#[\da-f]{6}<|(fill|stroke)="var/);
  });

  test("is in the memo", async () => {
    const {page} = await open(manufacturer, "pages/memo");
    await expect.poll(() => readMap(page)).toContain("manages 32");
  });

  test("gives way to a link while regions have no locations, and loads no coastlines", async () => {
    const {page, problems} = await visit("pages/layouts?clusters=90&regions=dc1,dc2");
    await waitForCurrentResults(page);
    const listFiles = () => page.evaluate(() => performance.getEntriesByType("resource").map(({name}) => name));
    expect(await page.locator("#map").isVisible()).toBe(false);
    expect((await listFiles()).join()).not.toContain("/data/land");

    await button(page, "Set the regions' locations").click();
    for (const [region, place] of Object.entries({dc1: "Leeds", dc2: "53.3, -6.3"})) {
      await page.getByLabel(`${region}: Location`).fill(place);
      await page.keyboard.press("Enter");
    }
    await expect.poll(() => readMap(page)).toContain("manages 90");

    const data = (await listFiles()).filter((url) => /\/data\/(land|places)\./.test(url));
    const sizes = data.map(
      (url) => gzipSync(readFileSync(`dist${new URL(url).pathname.replace(/.*(?=\/_file)/, "")}`)).length
    );
    expect(sizes).toHaveLength(2);
    expect(Number(sizes[0]) + Number(sizes[1])).toBeLessThan(150_000);
    expect(problems).toEqual([]);
  });
});

describe("the regions table", () => {
  test("takes a list of names, and keeps a bad cell as typed while the plan stays", async () => {
    const {page, problems} = await visit("?clusters=60");
    await openRegionTable(page);
    await page.locator(".region-rows [name=name]").fill("Leeds, Dublin");
    await page.keyboard.press("Enter");
    await expect.poll(() => settingsInAddress(page).regions).toBe("Leeds,Dublin");
    await expect.poll(() => page.getByLabel("Leeds: Location").getAttribute("placeholder")).toBe("Leeds, GB");

    await enter(page, "Dublin: Clusters", "many");
    expect(await page.locator(".region-table [role=alert]").textContent()).toMatch(/^Dublin: Clusters .*"many"/);
    expect(await page.getByLabel("Dublin: Clusters").inputValue()).toBe("many");
    await enter(page, "Dublin: Clusters", "10");
    await expect.poll(() => readHeadline(page)).toMatch(/^40 clusters/);

    const figures = await getBox(page.locator(".key-figures"));
    const sheet = await getBox(page.getByRole("complementary", {name: "Regions table"}));
    expect(figures.y + figures.height).toBeLessThanOrEqual(sheet.y);

    await button(page, "Remove Leeds").click();
    await expect.poll(() => settingsInAddress(page).regions).toBe("Dublin");
    await page.keyboard.press("Control+z");
    await expect.poll(() => page.getByLabel("Leeds: Clusters").inputValue()).toBe("30");
    await revealAllSections(page); // The sections below the screen stay dimmed until then.
    expect(await findAxeViolations(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test("does on a phone what the map does", async () => {
    const {page, problems} = await open(plants, "pages/layouts", {viewport: phoneViewport});
    await button(page, "Edit locations and round trips").click();
    await combobox(page, "Chicago: Role").selectOption("hub");
    await expect.poll(() => combobox(page, "Pune: Managed from").textContent()).toContain("Chicago");
    await combobox(page, "Pune: Managed from").selectOption("Chicago");
    await combobox(page, "Brno: Residency").selectOption("EU");
    await expect
      .poll(() => settingsInAddress(page))
      .toMatchObject({
        hubs: "Frankfurt,Chicago",
        managedFrom: "Pune:Chicago",
        residency: expect.stringContaining("Gyor")
      });

    await button(page, /^Chicago: failure/).click();
    await expect
      .poll(() => page.locator(".region-rows").innerText())
      .toMatch(/Frankfurt, \d+ ms from Chicago, takes over/);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(phoneViewport.width);
    expect(problems).toEqual([]);
  });
});
