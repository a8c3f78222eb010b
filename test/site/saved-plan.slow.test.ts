/** Tests the result that links and stored plans record, and the notice about hardware that has changed since. */

import {readFileSync} from "node:fs";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {formatScenarioQuery, parseScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {attachResult} from "../../src/lib/inputs/scenario/saved-result.js";
import {catalog} from "../support/library.js";
import {withRecord} from "../support/saved-plans.js";
import {chooseFromFileMenu, enter, goTo, readHeadline, readText, settingsInAddress, visit} from "./browser.js";
import {reload} from "./page-load.js";
import {waitForCurrentResults} from "./rendering.js";

const readAddress = async (page: Page) => parseScenarioQuery(await page.evaluate("location.search"), catalog).input;

test("the address and the last plan record the start month and the result once a change settles", async () => {
  const {page, problems} = await visit("?clusters=600&to=1500&by=2029-12&provider=vsphere&sizedFor=first-order");
  await page.getByRole("slider").first().press("ArrowRight");
  await expect.poll(async () => (await readAddress(page)).saved?.tco).toBeGreaterThan(0);

  const input = await readAddress(page);
  expect(input).toMatchObject({start: "2027-01-01", saved: {counts: {"": 1}, hardware: {lockHardware: true}}});
  expect(await readText(page, ".key-figures")).toContain(`$${input.saved?.tco?.toLocaleString("en-US")}`);
  expect(parseScenarioQuery(await page.evaluate("localStorage['headroom.last:/headroom/']"), catalog).input).toEqual(
    input
  );
  expect(problems).toEqual([]);
});

describe("a link that was saved with other hardware", () => {
  const fleet = {clusters: 300, provider: "vsphere", hosts: "new", sizedFor: "first-order"} as const;
  const {saved, start = ""} = withRecord({...fleet, serverCount: ["8"]});
  const link = formatScenarioQuery(attachResult({...fleet, start}, saved ?? {}, catalog), catalog);

  test("names the difference on every page, until the user keeps the saved hardware", async () => {
    const {page, problems} = await visit(link);
    const notice = page.locator(".saved-changes");
    await expect.poll(() => notice.textContent()).toMatch(/^Saved with 8 servers.*; this release suggests \d/);

    await goTo(page, "BOM");
    await notice.getByRole("button", {name: "Keep the saved hardware"}).click();
    await expect.poll(() => readHeadline(page)).toContain("8 servers");
    expect(settingsInAddress(page)).toMatchObject({lockHardware: "true"});
    expect(await notice.count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test("stays in the address, a copied link and a file until the user decides", async () => {
    const {page} = await visit(link, {permissions: ["clipboard-read", "clipboard-write"]});
    await page.locator(".saved-changes").waitFor();
    await chooseFromFileMenu(page, "Copy link (this computer only)");
    await page.getByText("Link copied").waitFor();
    const copied = new URL(await page.evaluate("navigator.clipboard.readText()")).search;
    const [download] = await Promise.all([page.waitForEvent("download"), chooseFromFileMenu(page, "Save to file")]);
    const file = JSON.parse(readFileSync(await download.path(), "utf8"));

    for (const written of [await readAddress(page), parseScenarioQuery(copied, catalog).input, file])
      expect(written.saved.hardware).toEqual(saved?.hardware);
  });

  test("says so if its end is cut off", async () => {
    const {page} = await visit(link.slice(0, -20));
    await expect.poll(() => readText(page, ".link-message")).toContain("The saved result is unreadable");
  });

  test("stops naming it once the user takes the new hardware", async () => {
    const {page} = await visit(link);
    await page.getByRole("button", {name: "Use the new hardware"}).click();
    await expect.poll(async () => (await readAddress(page)).saved?.hardware?.serverCount).not.toEqual(["8"]);
    expect(await page.locator(".saved-changes").count()).toBe(0);
  });
});

const LINK_FROM_0_8 =
  "?clusters=2279&machines=13674&basis=demand&platform=acm&provider=vsphere&centraliseMetrics=true&hosts=new&v=15";

test("a link from 0.8.0 asks for the number of management clusters that was built", async () => {
  const {page, problems} = await visit(LINK_FROM_0_8);
  await expect.poll(() => readText(page, ".link-message")).toContain("This plan recorded no result");
  expect(problems).toEqual([]);
});

test("a link keeps a recorded count that the rules would lower, as a setting", async () => {
  const {input} = parseScenarioQuery(LINK_FROM_0_8, catalog);
  const {page, problems} = await visit(formatScenarioQuery(attachResult(input, {counts: {"": 3}}, catalog), catalog));
  expect(await readHeadline(page)).toContain("3 management clusters");
  await expect.poll(() => readText(page, "#layouts")).toContain("at least 3");

  await expect.poll(async () => (await readAddress(page)).minManagementClusters).toBe(3);
  await reload(page);
  expect(await readHeadline(page)).toContain("3 management clusters");

  await enter(page, "Workload clusters", "2280");
  await waitForCurrentResults(page);
  expect(await readHeadline(page)).toContain("3 management clusters");
  expect(problems).toEqual([]);
});
