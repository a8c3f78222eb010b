/** Tests the navigation, the example's introduction and the Plan your fleet dialog. */

import {csvParse} from "d3-dsv";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {listOwnPages} from "../../src/data/own-pages.js";
import {
  enter,
  exportBom,
  goTo,
  laptopViewport,
  phoneViewport,
  readHeadline,
  readText,
  resize,
  settingsInAddress,
  visit
} from "./browser.js";
import {findClippedElements} from "./clipped-elements.js";
import {getBox, waitForCurrentResults} from "./rendering.js";
import {findAxeViolations} from "./violations.js";

const button = (page: Page, name: string) => page.getByRole("button", {name, exact: true});
const dialog = (page: Page) => page.getByRole("dialog", {name: "Plan your fleet"});
const select = (page: Page, name: string) => dialog(page).getByRole("combobox", {name, exact: true});
const result = (page: Page) =>
  expect.poll(() => page.locator(".fleet-dialog .result").textContent(), {timeout: 20_000});
const inAddress = (page: Page) => expect.poll(() => settingsInAddress(page));

async function openDialog(page: Page): Promise<void> {
  await button(page, "Plan your fleet").press("Enter");
  await dialog(page).waitFor();
}

describe("the navigation", () => {
  test("lists eight pages, and the rest under More", async () => {
    const {page} = await visit("pages/targets?clusters=45");
    const links = page.locator(".site .pages").getByRole("link");
    const more = page.locator(".site .more summary");
    const listAdded = (menu: string) => listOwnPages().flatMap((added) => (added.menu === menu ? added.title : []));
    const main = [
      "Overview",
      "BOM",
      "IOPS and network",
      "Layouts",
      "Cost",
      "Orders",
      "Scale map",
      "Notebook",
      ...listAdded("main")
    ];
    expect(await links.allTextContents()).toEqual(main);
    expect(await page.locator(".site [aria-current]").allTextContents()).toEqual(["IOPS and network"]);

    await more.press("Enter");
    const others = [
      "Limits",
      "Workload cluster",
      "Deploy",
      "Health check",
      "NKP guide",
      "Sources",
      ...listAdded("more")
    ];
    expect(others).toContain("Add a page");
    expect(await links.allTextContents()).toEqual([...main, ...others]);
    await resize(page, phoneViewport);
    expect(await findClippedElements(page)).toEqual([]);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Escape");
    await expect.poll(() => links.count()).toBe(main.length);
    expect(await page.locator(":focus").textContent()).toBe("More");

    await goTo(page, "Workload cluster");
    expect(await page.locator(".site [aria-current]").allTextContents()).toEqual(["More", "Workload cluster"]);
    expect(settingsInAddress(page)).toEqual({clusters: "45"});
  });
});

describe("Plan your fleet", () => {
  test("asks what must be survived, the retention and the currency, and makes them the baseline", async () => {
    const {page, problems} = await visit("", {example: true});
    await openDialog(page);
    const retention = dialog(page).getByRole("group", {name: "Retention", exact: true});
    expect(await retention.isVisible()).toBe(false);
    expect(await select(page, "Survive the loss of").textContent()).not.toContain("region");

    await select(page, "Regions").selectOption("2");
    await select(page, "Survive the loss of").selectOption("region");
    await dialog(page).getByRole("checkbox", {name: "Thanos"}).check();
    await retention.getByRole("textbox").fill("2");
    await dialog(page).getByLabel("Currency code").fill("GBP");
    await button(page, "Show my plan").press("Enter");
    expect(await dialog(page).textContent()).toContain("needs an exchange rate");

    await page.keyboard.type("0.79");
    await result(page).toMatch(/^2 management clusters, .* £[\d,]+\/month amortized$/);
    await button(page, "Show my plan").press("Enter");
    await inAddress(page).toMatchObject({survive: "region", objectRetentionDays: "730", currency: "GBP:0.79"});
    expect(await page.locator(".what-if").isVisible()).toBe(false);
    expect(problems).toEqual([]);
  });

  test("takes a vSphere fleet from the first screen to its BOM, by keyboard, with one dialog and one click", async () => {
    const {page, problems, requests} = await visit("", {example: true});
    expect(await readText(page, ".plan-state")).toMatch(/^This is an example\..*Headroom sizes /s);
    expect(requests.filter(({url}) => url.includes("fleet-dialog"))).toEqual([]);

    await openDialog(page);
    // The stops in between are the two import buttons, the link to profiles, the three growth models and the growth rate.
    for (const text of ["45", "600", "", "", "", "", "", "", "", "vSphere"]) {
      await page.keyboard.type(text);
      await page.keyboard.press("Tab");
    }
    await result(page).toMatch(/^3 VMs, 24 vCPU, \$\d+\/month amortized$/);
    const [cost = ""] = /\$\d+/.exec((await dialog(page).textContent()) ?? "") ?? [];
    expect(await select(page, "Managed with").locator(":checked").textContent()).toContain("Argo CD");
    await button(page, "Show my plan").press("Enter");

    await inAddress(page).toEqual({clusters: "45", machines: "600", provider: "vsphere"});
    await expect.poll(() => readHeadline(page)).toMatch(/^45 clusters/);
    expect(await page.locator("h1:focus").count()).toBe(1);
    expect(await page.locator(".key-figures").textContent()).toContain(cost);
    expect(page.url()).not.toContain("baseline");

    const [row] = csvParse((await exportBom(page)).replace(/^\ufeff/, ""));
    expect(row).toMatchObject({Tier: "Control plane", Quantity: "3"});

    await page.locator(".toast").getByRole("button", {name: "Undo"}).click();
    await page.getByText("This is an example.").waitFor();
    await expect.poll(() => readHeadline(page)).toMatch(/^1,800 clusters/);
    expect(problems).toEqual([]);
  });

  test("makes a growing fleet in two regions the baseline, and explains a what-if within a small laptop's screen", async () => {
    const {page, problems} = await visit("", {example: true, viewport: laptopViewport});
    const type = async (name: string, text: string) => {
      await dialog(page).getByRole("textbox", {name}).click();
      await page.keyboard.type(text);
    };
    await openDialog(page);
    await page.keyboard.type("640");
    await type("machines", "9000");
    await button(page, "To a target").click();
    await page.keyboard.type("1100");
    await type("Target date", "2028-12");
    await select(page, "Regions").selectOption("2");
    await type("Region 1 name", "Frankfurt");
    await type("Region 1 share", "70");
    await type("Region 2 name", "Madrid");
    for (const name of ["Dedicated etcd", "Thanos", "Fleet controller"])
      await dialog(page).getByRole("checkbox", {name}).check();
    await button(page, "Show my plan").click();

    await inAddress(page).toEqual({
      clusters: "640",
      machines: "9000",
      to: "1100",
      targetDate: "2028-12",
      regions: "Frankfurt:0.7,Madrid:0.3",
      regionLocations: expect.stringMatching(/^Frankfurt:~50.1.*Madrid:~40.4/),
      layout: "regional",
      etcdNodes: "own",
      centraliseMetrics: "true",
      fleetController: "true"
    });
    await enter(page, "Machines", "18000");
    await page
      .locator(".reasons")
      .getByText(/active series/)
      .first()
      .waitFor();
    await page.locator(".key-figures").getByText("3-year TCO").waitFor();

    const measure = (selector: string) =>
      page.locator(selector).evaluateAll((all) => all.map((element) => element.getBoundingClientRect().toJSON()));
    const captionHeights = (await measure(".key-figures small")).map(({height}) => height);
    expect(Math.max(...captionHeights) / Math.min(...captionHeights)).toBeLessThan(2.5);
    expect((await measure(".tier-table table"))[0].bottom).toBeLessThan(720);
    expect(problems).toEqual([]);
  });

  test("is accessible and fits a small laptop and a phone, in light and dark", async () => {
    const {page} = await visit("pages/workload", {example: true});
    await openDialog(page);
    await result(page).toContain("/month");
    await waitForCurrentResults(page);

    for (const viewport of [laptopViewport, phoneViewport]) {
      await resize(page, viewport);
      expect(await dialog(page).evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
      // On a phone, the questions scroll above the result and the buttons.
      const {y, height} = await getBox(button(page, "Show my plan"));
      expect(y + height).toBeLessThan(viewport.height);
      if (viewport === laptopViewport)
        expect(await dialog(page).evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
      for (const colorScheme of ["light", "dark"] as const) {
        await page.emulateMedia({colorScheme});
        expect(await findAxeViolations(page)).toEqual([]);
      }
    }
  });

  test("starts from typed counts, refuses an invalid one, and changes nothing if canceled", async () => {
    const {page} = await visit("", {example: true});
    await enter(page, "Workload clusters", "2000"); // A count outside the tier would start a plan.
    await openDialog(page);
    const clusters = dialog(page).getByRole("textbox", {name: "clusters"});
    const machines = dialog(page).getByRole("textbox", {name: "machines"});
    expect([await clusters.inputValue(), await machines.inputValue()]).toEqual(["2,000", "50,000"]);

    await machines.fill("30");
    await machines.press("Enter");
    await dialog(page)
      .getByText(/^Machines must be at least the number of clusters \(2000\)/)
      .waitFor();
    await clusters.fill("10");
    await clusters.press("Tab");
    expect(await dialog(page).locator('[aria-invalid="true"]').count()).toBe(0);

    await page.keyboard.press("Escape");
    expect(await page.locator(":focus").textContent()).toBe("Plan your fleet");
    await inAddress(page).toMatchObject({clusters: "2000", regions: "us-west,us-east,eu"});
  });

  test("imports a cluster list, and offers only the hardware that the provider has", async () => {
    const {page, problems} = await visit("", {example: true});
    await openDialog(page);
    const buffer = Buffer.from("Cluster,Workers\nshop,12\nlab,2\n");
    await dialog(page)
      .getByLabel("Cluster profiles file")
      .setInputFiles({name: "sites.csv", mimeType: "text/csv", buffer});
    await button(page, "Import").click();
    expect(await dialog(page).getByRole("textbox", {name: "clusters", exact: true}).inputValue()).toBe("2");

    await select(page, "Runs on").selectOption("metal3");
    await dialog(page).getByRole("button", {name: "Bare metal", pressed: true}).waitFor();
    await select(page, "Runs on").selectOption("vsphere");
    await dialog(page).getByRole("button", {name: "Existing VM hosts", pressed: true}).waitFor();

    await dialog(page).getByRole("button", {name: "New servers"}).click();
    await select(page, "Runs on").selectOption("aws");
    await select(page, "Regions").selectOption("2");
    const hardware = dialog(page).getByRole("group", {name: "Hardware options"}).getByRole("button");
    expect(await hardware.allTextContents()).toEqual(["New cloud instances", "A running cluster"]);

    await button(page, "Show my plan").click();
    await inAddress(page).toEqual({
      provider: "aws",
      regions: expect.any(String),
      classes: expect.stringContaining("shop"),
      fleetReading: expect.stringContaining("Workers")
    });
    expect(problems).toEqual([]);
  });

  test("continues to What you have for a running cluster", async () => {
    const {page} = await visit("", {example: true});
    await openDialog(page);
    await dialog(page).getByRole("textbox", {name: "clusters"}).fill("220");
    await button(page, "A running cluster").click();
    await button(page, "Enter what you have").click();

    await page.waitForURL(/pages\/orders\.html\?clusters=220&.*#have$/);
    await page.locator("#have").getByRole("heading", {name: "What you have"}).waitFor();
  });
});
