/** Tests when pages ask their workers for results: on screen, in print and after following a link. */

import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {catalog} from "../support/library.js";
import {xlOnNkp} from "../support/xl.js";
import {chooseFromFileMenu, choosePreset, enter, goTo, visit} from "./browser.js";
import {getBox, revealSection, waitForCurrentResults, waitUntilStable} from "./rendering.js";
import {readColumns} from "./sheet.js";

const FLEET = "?clusters=60&centraliseMetrics=true";
const laptop = {viewport: {width: 1280, height: 720}};

/** Stops the timer with which a page checks whether it is idle, so that only scrolling and printing fill a section. */
const neverIdle = {
  ...laptop,
  prepare: () => {
    window.setTimeout = new Proxy(setTimeout, {
      apply: (start, _this, values) => (values[1] === 250 ? 0 : Reflect.apply(start, window, values))
    });
    // This section's code loads only with the section, so a visit must not wait for it.
    addEventListener("DOMContentLoaded", () => {
      for (const indicator of document.querySelectorAll("#books observablehq-loading")) indicator.remove();
    });
  }
};

/** Makes this page and the following ones list the types of their worker queries in `window.queries`. */
async function recordQueries(page: Page): Promise<void> {
  const script = `{
    window.queries = [];
    const {postMessage} = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (message.name) queries.push(message.name);
      postMessage.call(this, message);
    };
  }`;
  await page.addInitScript(script);
  await page.evaluate(script);
}

const takeQueries = (page: Page) => page.evaluate<string[]>("queries.splice(0)");

async function changeFleet(page: Page, clusters: number): Promise<void> {
  await enter(page, "Workload clusters", String(clusters));
  await page.waitForURL(new RegExp(`clusters=${clusters}&`));
  await waitForCurrentResults(page);
}

describe("a section below the first screen", () => {
  test("is calculated without scrolling once the page is idle, after the first screen", async () => {
    const {page, problems} = await visit(FLEET, laptop);
    const utilization = page.locator(".utilization");
    const waitForAllSections = () =>
      expect.poll(() => page.locator("[data-pending]").count(), {timeout: 60_000}).toBe(0);
    await utilization.waitFor();
    await waitForAllSections();
    const before = await utilization.textContent();
    await recordQueries(page);

    await changeFleet(page, 400);
    await waitForAllSections();
    await expect.poll(() => utilization.textContent()).not.toBe(before);
    await waitForCurrentResults(page);
    expect((await takeQueries(page)).filter((type) => ["tiers", "options", "details"].includes(type))).toEqual([
      "tiers",
      "options",
      "details"
    ]);
    expect(await page.evaluate("scrollY")).toBe(0);
    expect(problems).toEqual([]);
  });

  test("is calculated only while it is in view on a busy page, and is dimmed until then", async () => {
    const {page, problems} = await visit(FLEET, neverIdle);
    await revealSection(page, "details");
    const utilization = page.locator(".utilization");
    const before = await utilization.textContent();
    await page.evaluate(() => scrollTo(0, 0));
    await recordQueries(page);

    await changeFleet(page, 400);
    const queries = await takeQueries(page);
    expect(queries.filter((name) => ["keyFigures", "forecast"].includes(name))).toEqual(["keyFigures", "forecast"]);
    expect(queries).not.toContain("details");
    expect(await page.locator("#details [aria-busy=true]").count()).toBeGreaterThan(0);

    await revealSection(page, "details");
    expect((await takeQueries(page)).filter((type) => /details|savings/.test(type))).toEqual(["details"]);
    expect(await utilization.textContent()).not.toBe(before);
    expect(await page.locator("#details [aria-busy=true]").count()).toBe(0);
    expect(problems).toEqual([]);
  });
});

describe("printing", () => {
  test.each([
    ["", ".utilization, .risks", 2, (page: Page) => chooseFromFileMenu(page, "Print or save as PDF")],
    ["pages/cost", "#books [data-row=tco]", 1, (page: Page) => page.keyboard.press("Control+p")]
  ])("waits for the sections of /%s that were never in view", async (path, selector, count, print) => {
    const {page, problems} = await visit(path + FLEET, neverIdle);
    await waitForCurrentResults(page);
    expect(await page.locator(selector).count()).toBe(0);
    await page.evaluate(`window.printed = new Promise((resolve) => {
      window.print = () => {
        dispatchEvent(new Event("beforeprint"));
        resolve([document.querySelectorAll("${selector}").length, document.querySelector(".incomplete-printout").textContent]);
      };
    }); undefined`);

    await print(page);
    expect(await page.evaluate("printed")).toEqual([count, ""]);
    expect(problems).toEqual([]);
  });

  test("says so if the browser prints before every section is calculated, and completes the page", async () => {
    const {page} = await visit(FLEET, neverIdle);
    await waitForCurrentResults(page);

    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    expect(await page.locator(".incomplete-printout").textContent()).toContain("This printout is incomplete");
    await page.locator(".utilization").waitFor();
  });
});

describe("following a link to another page", () => {
  test("reuses the Overview's list of options", async () => {
    const {page, problems} = await visit("?clusters=70&regions=us,eu");
    await revealSection(page, "layouts");
    await waitUntilStable(page);
    await recordQueries(page);

    await goTo(page, "Layouts");
    await readColumns(page);
    expect(await takeQueries(page)).not.toContain("options");
    expect(problems).toEqual([]);
  });

  test("reuses the columns that an idle Overview has calculated", async () => {
    const {page, problems} = await visit("?clusters=70&regions=us,eu", {stops: true});
    // The bars of the sliders are the last work of an idle page.
    await page.waitForFunction(() => document.querySelector(".stops i") && !document.querySelector(".stops .outdated"));
    await recordQueries(page);

    await goTo(page, "Layouts");
    expect((await readColumns(page)).length).toBeGreaterThan(1);
    expect(await takeQueries(page)).not.toContain("column");
    expect(problems).toEqual([]);
  });

  test("keeps the results for the changed scenario and its baseline", async () => {
    const {page, problems} = await visit("?clusters=70", neverIdle);
    await waitForCurrentResults(page);
    await changeFleet(page, 90);
    const figures = await page.locator(".key-figures").textContent();
    await recordQueries(page);

    await goTo(page, "BOM");
    await waitForCurrentResults(page);
    expect(await takeQueries(page)).not.toContain("keyFigures");

    await goTo(page, "Overview");
    await waitForCurrentResults(page);
    // What the page calculates after its key figures may not have ended before it was left.
    const later = ["options", "bestSaving", "requirements", "costNotes", "budgetClusters"];
    expect((await takeQueries(page)).filter((type) => !later.includes(type))).toEqual([]);
    expect(await page.locator(".key-figures").textContent()).toBe(figures);
    expect(problems).toEqual([]);
  });
});

describe("a much cheaper design", () => {
  test("is offered under the headline without scrolling, until it is applied", async () => {
    // The survivors can share a lost region, which takes less reserve than the nearest one needs alone.
    const {page, problems} = await visit(
      formatScenarioQuery({...xlOnNkp, machines: 58_500, survive: "region"}, catalog),
      laptop
    );
    const offer = page.locator(".design-offer").first();
    await offer.waitFor();
    expect(await offer.textContent()).toMatch(/^Recommended: .*−\$[\d,]+/);
    expect((await getBox(offer)).y).toBeLessThan((await getBox(page.locator(".key-figures"))).y);

    await offer.getByRole("button").click();
    await expect.poll(() => page.locator(".design-offer").count()).toBe(0);
    expect(problems).toEqual([]);
  });
});

describe("a collapsed section", () => {
  test("is calculated when it is opened", async () => {
    const {page} = await visit(`pages/layouts${FLEET}`, {viewport: {width: 1280, height: 3_000}});
    await recordQueries(page);
    await changeFleet(page, 90);
    const takeOptional = async () => (await takeQueries(page)).filter((name) => /savings|questions/.test(name));
    expect(await takeOptional()).toEqual([]);

    await page.getByRole("heading", {name: "Ways to save"}).click();
    await page.locator(".ways-to-save").waitFor();
    expect(await takeOptional()).toEqual(["savings"]);
  });
});

describe("opening a different plan", () => {
  test.each(["", FLEET])("blanks the figures of /%s until the new ones arrive", async (query) => {
    const {page, problems} = await visit(query, {...laptop, example: true});
    await waitForCurrentResults(page);
    const figures = page.locator(".key-figures");
    const tco = String(await figures.locator("[data-explain='summary.tcoUsd']").textContent());
    expect(tco).toMatch(/^\$[\d,]+$/);

    await page.evaluate("void (Worker.prototype.postMessage = () => {})");
    await choosePreset(page, "Small");
    await expect.poll(() => figures.textContent()).not.toContain(tco);
    expect(problems).toEqual([]);
  });
});
