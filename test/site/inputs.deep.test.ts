/** Tests the Settings drawer. */

import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {
  clickInRail,
  enter,
  openAll,
  openDrawer,
  openFleetTable,
  openRegionTable,
  readHeadline,
  readText,
  settingsInAddress,
  visit
} from "./browser.js";
import {waitForTotals} from "./import-preview.js";
import {reload} from "./page-load.js";
import {pruneRepeatedElements} from "./prune-repeated-elements.js";
import {revealSection, waitForCurrentResults} from "./rendering.js";
import {findAxeViolations} from "./violations.js";

const box = (page: Page, name: string) => page.getByRole("textbox", {name, exact: true});
/** Locates a select or a text box with suggestions. */
const combobox = (page: Page, name: string) => page.getByRole("combobox", {name, exact: true});
const button = (page: Page, name: string) => page.getByRole("button", {name, exact: true});
const inAddress = (page: Page) => expect.poll(() => settingsInAddress(page));
const errors = (page: Page) => page.locator(".drawer .message:visible").allTextContents();

/** Types one text into each cell, starting at the one that has the focus. */
async function typeCells(page: Page, ...texts: readonly string[]): Promise<void> {
  for (const text of texts) {
    await page.keyboard.type(text);
    await page.keyboard.press("Tab");
  }
}

/** Sections that filled before an edit stay dimmed below the fold, where axe would find them too faint. */
async function refreshDimmedSections(page: Page): Promise<void> {
  const dimmed = page.locator("[id][data-pending]:has([data-deferred][aria-busy=true]:visible)");
  for (const id of await dimmed.evaluateAll((all) => all.map((section) => section.id))) await revealSection(page, id);
}

describe("the Settings drawer", () => {
  test("opens with the main settings and the changed ones, and finds the rest by search", async () => {
    const {page, problems} = await visit("?clusters=45&provider=vsphere&scrapeSeconds=60");
    const shown = page.locator(".drawer .setting").filter({visible: true});
    const search = page.getByRole("searchbox", {name: "Search settings"});
    await openDrawer(page);
    const count = await shown.count();
    expect(count).toBeLessThanOrEqual(17);
    expect(await box(page, "Scrape interval (s)").inputValue()).toBe("60");

    await search.fill("sync period");
    await enter(page, "Sync period (min)", "20");
    await inAddress(page).toHaveProperty("syncPeriodMin", "20");
    await search.fill("commitment");
    expect(await shown.count()).toBe(0);
    await page.getByText("Commitment: Applies only to a cloud price book.").waitFor();
    await search.fill("zzz");
    await page.getByText("No settings found.").waitFor();

    await page.keyboard.press("Escape");
    await openDrawer(page);
    expect(await shown.count()).toBe(count + 1);
    expect(await box(page, "Sync period (min)").isVisible()).toBe(true);
    expect(problems).toEqual([]);
  });

  test("accepts growth as a rate, a target cluster count or milestones", async () => {
    const {page, problems} = await visit("?clusters=60", {permissions: ["clipboard-write"]});
    await clickInRail(page, "Growth");
    await enter(page, "Growth rate (%)", "12,5");
    await inAddress(page).toEqual({growthPercent: "12.5"});
    await combobox(page, "Growth rate period").selectOption("per month");
    await inAddress(page).toEqual({clustersPercent: "12.5", per: "month"});
    await combobox(page, "Growth rate period").selectOption("per year");

    await combobox(page, "Growth model").selectOption("Target cluster count");
    await enter(page, "Target clusters", "200");
    await enter(page, "Target date", "December 2028");
    await inAddress(page).toEqual({to: "200", targetDate: "2028-12"});
    expect(await box(page, "Planning horizon (months)").inputValue()).toBe("36");
    expect(await box(page, "Growth rate (%)").isVisible()).toBe(false);

    await combobox(page, "Growth model").selectOption("Milestones");
    await button(page, "Add milestone").click();
    await typeCells(page, "2028-06", "150");
    await inAddress(page).toEqual({clusters: "60", mode: "milestones", milestones: "2028-06:150:"});
    await page.evaluate(() => navigator.clipboard.writeText("2028-01\t100\t2000\n2028-09\t180\t4000"));
    await page.keyboard.press("Control+v");
    await inAddress(page).toHaveProperty("milestones", "2028-01:100:2000,2028-09:180:4000");
    expect(await errors(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test("sets the provider, platform and control plane type with one dropdown each", async () => {
    const {page} = await visit("?clusters=60");
    await openDrawer(page);
    await combobox(page, "Platform").selectOption("NKP Ultimate");
    await combobox(page, "Control plane type").selectOption("Hosted (Kamaji)");
    await inAddress(page).toEqual({platform: "nkp", edition: "ultimate", hostedControlPlanes: "kamaji"});
    expect(await combobox(page, "NKP edition").isVisible()).toBe(false);
    await combobox(page, "Platform").selectOption("NKP (auto)");
    await combobox(page, "Control plane type").selectOption("Self-managed (control plane machines)");

    await openDrawer(page, "Growth");
    await enter(page, "Hardware lead time (months)", "6");
    await inAddress(page).toEqual({leadMonths: "6"});
    const provider = combobox(page, "Infrastructure provider");
    await provider.selectOption("Azure with AKS");
    await inAddress(page).toMatchObject({provider: "azure", workersIn: "managed-pools", managedControlPlane: "true"});
    await page.getByText("No effect on this plan. Applies only on-premises.").first().waitFor({state: "attached"});
    expect(await box(page, "Hardware lead time (months)").isVisible()).toBe(true);

    await reload(page);
    await openDrawer(page);
    expect(await provider.inputValue()).toBe("aks");
    await provider.selectOption("vSphere");
    await inAddress(page).toEqual({provider: "vsphere", leadMonths: "6"});
  });

  test("validates and accepts retention in months and a currency with an exchange rate", async () => {
    const {page, problems} = await visit("?clusters=60");
    await openDrawer(page);
    await page.getByRole("checkbox", {name: "Centralized metrics (Thanos)"}).check();
    await enter(page, "Object storage retention", "13");
    expect(await errors(page)).toEqual([expect.stringMatching(/^Object storage retention in years must be/)]);
    await combobox(page, "Object storage retention unit").selectOption("months");

    await combobox(page, "Currency code").fill("eur");
    await page.keyboard.press("Tab");
    expect(await errors(page)).toEqual([expect.stringMatching(/^Display currency needs an exchange rate/)]);
    await page.keyboard.type("0.92");
    await inAddress(page).toEqual({centraliseMetrics: "true", objectRetentionDays: "396", currency: "EUR:0.92"});
    await expect.poll(() => page.locator(".key-figures").textContent()).toContain("€");
    expect(await errors(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test("has accessible form controls for profiles, environments, quotas and residency", async () => {
    const {page, problems} = await visit("?clusters=60&provider=azure&regions=us,eu", {folded: false});
    await openFleetTable(page);
    await button(page, "Add row").click();
    await typeCells(page, "edge", "", "240", "1", "0");
    await expect.poll(() => readHeadline(page)).toMatch(/^300 clusters/);
    await refreshDimmedSections(page);
    expect(await findAxeViolations(page)).toEqual([]);
    await openDrawer(page);
    await openAll(page, ".drawer details");
    await button(page, "Add environment").click();
    await page.getByRole("group", {name: "Environment 2: Only in these regions"}).getByLabel("eu").check();
    await button(page, "Add quota").click();
    await combobox(page, "Quota 1: Quota").selectOption("vCPU per subscription per region (eu only)");
    await enter(page, "Quota 1: Limit", "350");
    await openRegionTable(page);
    await combobox(page, "eu: Residency").selectOption("This region only");
    await inAddress(page).toMatchObject({
      classes: "Default:60:3:17:1,edge:240:1:0:1",
      environments: "production:70%,test:30%@eu",
      quota: "azure/vcpu@eu:350",
      residency: "eu"
    });

    await revealSection(page, "layouts");
    await waitForCurrentResults(page);
    await refreshDimmedSections(page);
    await pruneRepeatedElements(page);
    await page.evaluate(() => document.querySelector(".rail")?.scrollTo(0, 0));
    expect(await findAxeViolations(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test("accepts typed host rows and imports cluster, host and milestone files", async () => {
    const {page, problems} = await visit("pages/orders?clusters=60&mode=milestones");
    await button(page, "Add host type").click();
    await typeCells(page, "4", "16", "64", "", "60%");
    await inAddress(page).toHaveProperty("ownHosts", "hosts:4,cores:16,memoryGiB:64,usedPercent:60");

    const importFile = async (label: string, file: string, report: string | RegExp, action = "Import") => {
      await page.getByLabel(`${label} file`).setInputFiles(`test/fixtures/lists/${file}`);
      await page.getByRole("dialog", {name: "Import preview"}).getByText(report).first().waitFor();
      await button(page, action).click();
    };
    await importFile("Existing hosts", "tanzu.csv", "No settings were changed", "Cancel");
    await importFile("Existing hosts", "rvtools-vhost.csv", "one pool");
    await importFile("Milestones", "milestones-chart-sheet.xlsx", "2 milestones");
    await openFleetTable(page);
    await importFile("Cluster profiles", "inventory.csv", "14 clusters and 189 machines");
    await inAddress(page).toMatchObject({
      milestones: "2027-01-15:300:6000,2027-07:400:8000",
      ownHosts: expect.stringContaining("hosts2:1,cores2:24,memoryGiB2:256"),
      classes: expect.stringMatching(/^cluster-1:1:3:4:1,/)
    });
    expect(await box(page, "Host type 2: Cores").inputValue()).toBe("24");
    expect(problems).toEqual([]);
  });
});

describe("import preview", () => {
  test("imports an unknown format after the user maps its columns and confirms", async () => {
    const {page, problems} = await visit("?clusters=140");
    await openFleetTable(page);
    const buffer = Buffer.from("Site,Size\nshop,12\n");
    await page.getByLabel("Cluster profiles file").setInputFiles({name: "sites.csv", mimeType: "text/csv", buffer});
    expect(await button(page, "Import").isDisabled()).toBe(true);

    await combobox(page, "Import Site as").selectOption("Cluster name");
    await combobox(page, "Import Size as").selectOption("Workers");
    await waitForTotals(page, "1 cluster and 15 machines");
    expect(page.url()).not.toContain("classes");

    await button(page, "Import").click();
    await inAddress(page).toHaveProperty("classes", "shop:1:3:12:1");
    expect(problems).toEqual([]);
  });
});

test("naming a region is setup, also during a what-if and after Undo", async () => {
  const {page, problems} = await visit("?clusters=70&regions=us,eu");
  await enter(page, "Workload clusters", "80");
  await openRegionTable(page);
  await page.getByLabel("us: Name").fill("dc1");
  await page.keyboard.press("Enter");
  await inAddress(page).toMatchObject({regions: "dc1,eu"});
  expect(await readText(page, ".what-if")).toBe("What if: 80 clusters");

  await page.locator(".plan-state").getByRole("button", {name: "Undo"}).click();
  await inAddress(page).toMatchObject({regions: "us,eu"});
  expect(await readText(page, ".what-if")).toBe("What if: 80 clusters");
  expect(problems).toEqual([]);
});
