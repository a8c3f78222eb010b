/** Tests the rail and the File menu. */

import {readFileSync} from "node:fs";
import type {Page} from "playwright-core";
import {describe, expect, inject, test} from "vitest";
import {formatUsd} from "../../src/lib/common/text/format.js";
import {
  chooseFromFileMenu,
  choosePreset,
  enter,
  getRailButton,
  openDrawer,
  phoneViewport,
  readChanges,
  readClusters,
  readHeadline,
  readText,
  settingsInAddress,
  visit
} from "./browser.js";
import {open, reload} from "./page-load.js";
import {getBox, pressEach, waitForCurrentResults} from "./rendering.js";

const box = (page: Page, name: string) => page.getByRole("textbox", {name, exact: true});
const button = (page: Page, name: string) => page.getByRole("button", {name, exact: true});
const clusterSlider = (page: Page) => page.getByRole("slider", {name: "Workload clusters"});
const inAddress = (page: Page) => expect.poll(() => settingsInAddress(page));
const figure = (page: Page, name: string) => page.locator(".key-figures > div", {has: page.getByText(name)});
const readState = (page: Page) => readText(page, ".plan-state");
const readTicks = (page: Page) => page.locator(".ticks").first().locator("span").allTextContents();

describe("the rail", () => {
  test("updates results during a slider drag, and explains them after it", async () => {
    const {page, problems} = await visit("", {example: true});
    await waitForCurrentResults(page);
    const monthly = figure(page, "Amortized monthly").locator(".number");
    const before = await monthly.textContent();
    expect(await readTicks(page)).toEqual(["900", "1,800", "3,600", "7,200"]);

    // The track is logarithmic, so the thumb is at a third of it, and twice the fleet at two thirds.
    const track = await getBox(clusterSlider(page));
    const moveTo = (share: number) => page.mouse.move(track.x + share * track.width, track.y + 12, {steps: 4});
    await moveTo(0.345);
    await page.mouse.down();
    await moveTo(0.6);
    await expect
      .poll(() => readHeadline(page))
      .toMatch(/^3,\d+ clusters need \d+ VMs.* 2 management clusters per region/);
    expect(await monthly.textContent()).not.toBe(before);
    expect(await page.locator("[data-tier=control-plane] .added").count()).toBe(9);
    expect(await figure(page, "Compute").locator(".delta").textContent()).toMatch(/^\+[\d,]+ vCPU$/);
    expect(await clusterSlider(page).boundingBox()).toEqual(track);
    expect(await page.locator(".reasons p").count()).toBe(0); // They would push the page down during the drag.

    await moveTo(0.655);
    const thumb = page.locator(".thumb").first();
    const held = await getBox(thumb);
    await page.mouse.up();
    await waitForCurrentResults(page);
    expect(await getBox(thumb), "the thumb stays where it was released").toEqual(held);
    expect(await readChanges(page)).toEqual(["+1,800 clusters", "+45,000 machines"]);
    const added = await figure(page, "3-year TCO").locator(".delta").textContent();
    expect(await readState(page)).toContain(`TCO vs. baseline: ${added}`);
    expect(await readState(page)).toContain(`Last: +1,800 clusters\n${added}`);
    expect(added).toMatch(/^\+\$/);
    const [verdict, reason] = await page.locator(".reasons p").allTextContents();
    expect(verdict).toMatch(/^The baseline's \d+ VMs do not cover this plan/);
    expect(reason).toMatch(/^3 more management clusters: with 3, /);
    expect(await readTicks(page)).toEqual(["900", "1,800", "3,600", "7,200"]);
    await page.keyboard.press("Control+z");
    await expect.poll(() => readClusters(page)).toBe(1_800);
    expect(problems).toEqual([]);
  });

  test("draws the TCO of each stop as a bar, and gives the figures of the one that is pointed at", async () => {
    const {page, problems} = await visit("?clusters=3&machines=600&provider=aws", {stops: true});
    const slider = page.locator(".slider").first();
    const bars = slider.locator(".stops i");
    await clusterSlider(page).focus();
    await expect.poll(() => slider.locator(".outdated").count(), {timeout: 60_000}).toBe(0);

    const stops: {clusters: number; tco: number; height: number}[] = [];
    for (const bar of await bars.all()) {
      const {x, y, width, height} = await getBox(bar);
      await page.mouse.move(x + width / 2, y + height / 2);
      const texts = await slider.locator(".slider-note").first().locator("span").allTextContents();
      const [clusters = 0, tco = 0] = texts.map((text) => Number(text.replace(/\D/g, "")));
      stops.push({clusters, tco, height});
    }
    const [first, last] = [stops[0], stops.at(-1)];
    expect([first?.clusters, last?.clusters]).toEqual([2, 12]);
    expect(first?.tco).toBeLessThan(Number(last?.tco));
    for (const {tco, height} of stops) expect(height / Number(last?.height)).toBeCloseTo(tco / Number(last?.tco), 2);

    // A click on the last bar selects the plan that it describes.
    await page.mouse.down();
    await page.mouse.up();
    await waitForCurrentResults(page);
    expect(await figure(page, "3-year TCO").locator(".number").textContent()).toBe(formatUsd(Number(last?.tco)));
    expect(problems).toEqual([]);
  });

  test("keeps the comparison baseline across a reload, and can revert to it or replace it", async () => {
    const {page, problems} = await visit("?clusters=100");
    await enter(page, "Workload clusters", "150");
    await inAddress(page).toEqual({clusters: "150"});
    await reload(page);
    expect(await readState(page)).toMatch(/^What if: 150 clusters/);
    expect(await readChanges(page)).toEqual(["+50 clusters", "+1,000 machines"]);

    await button(page, "Reset to baseline").press("Enter");
    await inAddress(page).toEqual({clusters: "100"});
    expect(await page.locator(".plan-state:focus").count()).toBe(1);
    await page.locator(".toast").getByRole("button", {name: "Undo"}).click();
    await button(page, "Pin as baseline").click();
    expect([await readState(page), await readClusters(page)]).toEqual([
      expect.stringContaining("is the baseline"),
      150
    ]);
    await expect.poll(() => page.locator(".key-figures .delta:not(:empty)").count()).toBe(0);
    expect(page.url()).not.toContain("baseline");
    expect(problems).toEqual([]);
  });

  test("scales the machine count with the cluster count until the user unlocks the ratio", async () => {
    const {page} = await visit("?clusters=100&machines=500");
    expect((await clusterSlider(page).boundingBox())?.width).toBeGreaterThanOrEqual(240);
    await clusterSlider(page).focus();
    await pressEach(page, ["ArrowRight", "ArrowRight"]);
    await inAddress(page).toEqual({clusters: "114", machines: "570"});

    await button(page, "5 per cluster, scales with clusters").click();
    await enter(page, "Workload clusters", "260");
    await inAddress(page).toEqual({clusters: "260", machines: "570"});
    await enter(page, "Workload clusters", "600");
    // Every cluster has at least one machine.
    await inAddress(page).toEqual({clusters: "600", machines: "600"});
    expect(await readTicks(page)).toEqual(["300", "600", "1,200", "2,400"]);

    await enter(page, "Machines", "99");
    expect(await page.locator(".slider [role=alert]").last().textContent()).toMatch(
      /^Machines must be .*\(600\), got 99/
    );
    await enter(page, "Workload clusters", "many");
    expect(await page.locator(".slider [role=alert]").first().textContent()).toMatch(
      /^Workload clusters must .*"many"/
    );
    await enter(page, "Machines", "");
    await inAddress(page).toEqual({clusters: "600"});
  });

  test("loads a preset, and keeps the provider", async () => {
    const {page, problems} = await visit("?clusters=900&provider=vsphere&regions=us,eu&residency=eu");
    await choosePreset(page, "Small");
    await inAddress(page).toMatchObject({clusters: "15", provider: "vsphere", regions: "us"});
    expect(await readTicks(page)).toEqual(["8", "15", "30", "60"]);
    expect(problems).toEqual([]);
  });

  test("replaces an example baseline with a preset, restores it on Undo, and keeps a baseline of the user's", async () => {
    const {page} = await visit("", {example: true});

    await choosePreset(page, "Medium");
    await choosePreset(page, "Small");
    await enter(page, "Workload clusters", "20");
    expect(await readChanges(page)).toContain("+5 clusters");

    await page.locator(".plan-state").getByRole("button", {name: "Undo"}).click({clickCount: 3});
    expect(await readState(page)).toContain("This is an example.");
    expect(await box(page, "Workload clusters").inputValue()).toBe("1,800");

    await enter(page, "Workload clusters", "700");
    await button(page, "Pin as baseline").click();
    await choosePreset(page, "Small");
    expect(await readChanges(page)).toContain("−685 clusters");
  });

  test("counts the rows of a fleet table, and shows the test provider only to a plan that uses it", async () => {
    const {page} = await visit("?classes=prod:20:3:10,test:30:1:3&provider=in-memory");
    expect(await getRailButton(page, "Fleet table").textContent()).toBe("Fleet table 2 rows");

    const provider = page.locator("#setting-field-infrastructure-provider");
    await openDrawer(page);
    expect(await provider.textContent()).toContain("In-memory");
    await provider.selectOption("vsphere");
    await expect.poll(() => provider.textContent()).not.toContain("In-memory");
  });

  test("shares a plan, saves it to a file, reopens it and resets it", async () => {
    const {page, problems} = await visit("?clusters=100", {permissions: ["clipboard-read", "clipboard-write"]});
    await enter(page, "Workload clusters", "1.200");
    await page.getByText("File", {exact: true}).click();
    expect(await page.locator(".menu[open] button").allTextContents()).toContain("Print or save as PDF");
    await button(page, "Copy link (this computer only)").click();
    await page.getByText("Link copied").waitFor();
    const shared = new URL(await page.evaluate(() => navigator.clipboard.readText())).searchParams;
    expect([shared.get("clusters"), shared.get("start")]).toEqual(["1200", expect.stringMatching(/^\d{4}-\d\d$/)]);
    expect(shared.get("p.baseline")).toMatch(/^clusters=100&.*start=/);

    const [download] = await Promise.all([page.waitForEvent("download"), chooseFromFileMenu(page, "Save to file")]);
    const file = await download.path();
    expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({clusters: 1_200, start: `${shared.get("start")}-01`});
    await page.locator(".plan-state").getByRole("button", {name: "Undo"}).click();
    await inAddress(page).toEqual({clusters: "100"});

    await page.getByLabel("Scenario file").setInputFiles({name: "notes.json", mimeType: "", buffer: Buffer.from("{")});
    await page.getByText(/^notes\.json: .* No settings were changed/).waitFor();
    await page.getByLabel("Scenario file").setInputFiles(file);
    await expect.poll(() => readHeadline(page)).toContain("1,200 clusters");
    const yaml = Buffer.from("# Our fleet\nclusters: 640\nregions: [fra, ams]\n");
    await page.getByLabel("Scenario file").setInputFiles({name: "fleet.yaml", mimeType: "", buffer: yaml});
    await expect.poll(() => readHeadline(page)).toContain("640 clusters");
    await chooseFromFileMenu(page, "Reset all settings");
    await inAddress(page).toEqual({});
    expect(problems).toEqual([]);
  });

  test("offers on-premises prices when restoring an older cloud plan that has a server price", async () => {
    const query = "?name=Fleet&clusters=300&basis=demand&provider=azure&prices=onprem/server-usd:30000";
    const {page, problems} = await visit("", {example: true});
    await page.evaluate((last) => localStorage.setItem("headroom.last", last), query);
    await open(page, inject("site"));
    await chooseFromFileMenu(page, "Restore last plan");
    await expect.poll(() => page.locator(".link-message").textContent()).toMatch(/uses Azure prices.*created before/);
    await inAddress(page).toHaveProperty("provider", "azure");
    await inAddress(page).not.toHaveProperty("priceBook");
    await button(page, "Use on-premises prices").click();
    await inAddress(page).toHaveProperty("priceBook", "onprem");
    expect(problems).toEqual([]);
  });

  test("fits both sliders on a phone and limits the Settings drawer to half the screen", async () => {
    const {page} = await visit("?clusters=60", {viewport: phoneViewport});
    for (const slider of await page.getByRole("slider").all())
      expect((await slider.boundingBox())?.width).toBeGreaterThan(300);
    await enter(page, "Workload clusters", "80");
    await expect.poll(() => readHeadline(page)).toMatch(/^80 clusters/);

    await openDrawer(page);
    expect((await page.locator(".drawer").boundingBox())?.y).toBeGreaterThanOrEqual(phoneViewport.height / 2);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(phoneViewport.width);
  });
});
