import {readFileSync, statSync} from "node:fs";
import {join} from "node:path";
import {pathToFileURL} from "node:url";
import type {Page} from "playwright-core";
import {describe, expect, inject, onTestFinished, test} from "vitest";
import {formatPriceBookCsv} from "../../src/lib/model/cost/custom-price-book.js";
import {readWebPageTemplate} from "../../src/system/web-page-template.js";
import {commandLine} from "../support/cli-files.js";
import {priceBook} from "../support/library.js";
import {tempDirForTest} from "../support/temporary.js";
import {
  chooseFromFileMenu,
  desktopViewport,
  dragSlider,
  enter,
  exportBom,
  openBrowser,
  openDrawer,
  readClusters,
  readHeadline,
  visit
} from "./browser.js";
import {TODAY} from "./clock.js";
import {waitUntilStable} from "./rendering.js";

const name = '</title><img src=x> $& "Bänk"';
const bank = `?name=${encodeURIComponent(name)}&clusters=420&machines=7500&growthPercent=25&regions=London:0.6,Dublin:0.4&survive=region&basis=demand&etcdNodes=own&objectRetentionDays=396&centraliseMetrics=true&hosts=new&currency=GBP:0.79&sizedFor=first-order`;
const DAY_MS = 86_400_000;

const toSpaces = (text: string): string => text.replaceAll("\u00a0", " ");

async function save(page: Page): Promise<string> {
  const path = join(tempDirForTest(), "plan.html");
  const [file] = await Promise.all([page.waitForEvent("download"), chooseFromFileMenu(page, "Save as web page")]);
  await file.saveAs(path);
  return path;
}

/** Opens a file offline, 400 days after it was saved. Any request counts as a problem. */
async function openLater(path: string, javaScriptEnabled = true): Promise<{page: Page; problems: string[]}> {
  const context = await (await openBrowser()).newContext({viewport: desktopViewport, offline: true, javaScriptEnabled});
  onTestFinished(() => context.close());
  const page = await context.newPage();
  const {href} = pathToFileURL(path);
  const problems: string[] = [];
  page.on("console", (message) => problems.push(message.text()));
  page.on("pageerror", ({message}) => problems.push(message));
  page.on(
    "request",
    (request) => request.url() === href || /^blob:/.test(request.url()) || problems.push(request.url())
  );

  if (javaScriptEnabled) await page.clock.setSystemTime(Date.parse(TODAY) + 400 * DAY_MS);
  await page.goto(href);
  if (javaScriptEnabled) await page.locator("main[aria-busy=false]").waitFor();
  return {page, problems};
}

async function readFigures(page: Page): Promise<string[]> {
  const texts = await page.locator("h1, .key-figures div, .tier-table td.numeric").allTextContents();
  return texts.map(toSpaces);
}

async function readResults(page: Page) {
  await waitUntilStable(page);
  return {
    headline: await readHeadline(page),
    figures: await readFigures(page),
    orders: await page.locator("#steps li").allTextContents(),
    csv: await exportBom(page)
  };
}

describe("a saved web page", () => {
  test("has the sender's figures a year later, offline, and follows a slider as the site does", async () => {
    const {page: site, requests} = await visit(bank);
    const sent = await readResults(site);
    expect(sent.orders.join()).toMatch(/20\d\d/);
    expect(requests.filter(({url}) => url.includes("web-page"))).toEqual([]);
    expect(await site.locator(".site .tools .menu button").first().textContent()).toBe("Save as web page");
    const path = await save(site);
    expect(statSync(path).size).toBeLessThan(2_000_000);

    const {page: preview} = await openLater(path, false);
    // The summary has the heading and the numbers of the first screen, among others.
    const summary = (await preview.locator("#summary :is(h1, .key-figures b, .figure)").allTextContents()).map(
      toSpaces
    );
    const shown = await site
      .locator("h1, .key-figures b, .tier-table :is(.cost, .size + .numeric) .number")
      .allTextContents();
    expect(summary).toEqual(expect.arrayContaining(shown.map(toSpaces)));
    expect(await preview.locator("#summary").textContent()).toContain(name);
    expect(await preview.locator("footer").textContent()).toMatch(/Apache License.*@observablehq\/framework.*htl /s);
    expect(await preview.locator("footer a", {hasText: "CC BY 4.0"}).getAttribute("href")).toBe(
      "https://creativecommons.org/licenses/by/4.0/"
    );

    const {page, problems} = await openLater(path);
    expect(await readResults(page)).toEqual(sent);
    const today = new Date(TODAY).toLocaleDateString("en-US", {dateStyle: "long", timeZone: "UTC"});
    expect(await page.locator(".saved-plan").textContent()).toBe(`${name} as of ${today}`);

    await dragSlider(page.getByRole("slider").first(), 0.6);
    await enter(site, "Workload clusters", String(await readClusters(page)));
    const dragged = await readResults(page);
    expect(dragged.csv).not.toBe(sent.csv);
    expect(dragged).toEqual(await readResults(site));

    await openDrawer(page);
    await page.locator(".key-figures button.number").first().click();
    await page.getByText(/^Why /).first().waitFor();
    const linked = await page
      .locator("a[href], img")
      .evaluateAll((all) => all.map((each) => each.getAttribute("href")));
    expect(linked).toEqual(["#reasons", "https://creativecommons.org/licenses/by/4.0/"]);
    expect(await page.evaluate(() => localStorage.length)).toBe(0);
    expect(problems).toEqual([]);

    await page.context().setOffline(false);
    await expect(page.evaluate((url) => fetch(url, {mode: "no-cors"}), inject("site"))).rejects.toThrow();
    expect(problems.join()).toContain("Content Security Policy");
  }, 240_000);

  test("includes an imported price book, and says so", async () => {
    const {page: site} = await visit("?clusters=25&hosts=new&ownBook=ours.csv");
    const builtIn = await readResults(site);
    const book = formatPriceBookCsv(await priceBook("onprem")).replace(
      /(?<=^onprem\/usd-per-kwh,.*),0\.146,/m,
      ",0.25,"
    );
    await site.evaluate((text) => localStorage.setItem("headroom.book.ours.csv", text), book);
    await site.reload();
    const sent = await readResults(site);
    expect(sent.figures).not.toEqual(builtIn.figures);

    const {page} = await openLater(await save(site));
    expect(await site.locator(".toast").textContent()).toContain('can read the whole price book "ours.csv"');
    expect(await readResults(page)).toEqual(sent);
  }, 120_000);

  test("is the same file from the File menu and the CLI", async () => {
    const {page} = await visit("pages/bill", {example: true});
    const {lines} = await commandLine(
      "site --out plan.html",
      {},
      {
        today: TODAY,
        loadWebPageTemplate: async () => readWebPageTemplate(inject("dist"))
      }
    );
    expect(lines.join("").split("\n")).toEqual(readFileSync(await save(page), "utf8").split("\n"));
  });
});
