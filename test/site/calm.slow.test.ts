// Checks that real plans hold still during a drag, and fit the screen.

import {sum} from "d3-array";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {sitePages} from "../../src/navigation/pages.js";
import {desktopViewport, phoneViewport, resize, visit} from "./browser.js";
import {scrollIntoView, waitForCurrentResults, waitForPaint} from "./rendering.js";

const laptopViewport = {width: 1280, height: 720};
const queries = {
  example: "",
  bank: "?clusters=420&machines=7500&growthPercent=25&regions=London:0.6,Dublin:0.4&survive=region&basis=demand&etcdNodes=own&objectRetentionDays=396&centraliseMetrics=true&hosts=new&currency=GBP:0.79&sizedFor=first-order",
  telco: "?clusters=940&machines=5100&regions=Madrid,Milan&basis=demand&hosts=new&sizedFor=first-order",
  startup: "?clusters=25&machines=250&basis=demand&provider=aws&components=argo-cd:1&sizedFor=first-order"
};
const viewports = {example: desktopViewport, bank: laptopViewport, telco: laptopViewport, startup: phoneViewport};
const DRAG_STEPS = 20;

async function openPlan(name: keyof typeof queries, path: string): Promise<Page> {
  const {page} = await visit(path + queries[name], {example: true, viewport: viewports[name]});
  // The map's areas take seconds to calculate, and their space is reserved.
  if (path !== "pages/scale") await waitForCurrentResults(page);
  return page;
}

/** Drags the Clusters slider to nearly twice the fleet, and returns the sum of all layout shifts on the way. */
async function measureDrag(page: Page): Promise<number> {
  const shifts = await page.evaluateHandle(() => {
    const entries: PerformanceEntry[] = [];
    const observer = new PerformanceObserver((list) => entries.push(...list.getEntries()));
    observer.observe({type: "layout-shift"});
    return {read: (): number[] => [...entries, ...observer.takeRecords()].map((entry) => entry.toJSON().value)};
  });

  const slider = page.getByRole("slider").first();
  const before = Number(await slider.inputValue());
  const {x = 0, y = 0, width = 0, height = 0} = (await slider.boundingBox()) ?? {};
  for (let step = 0; step <= DRAG_STEPS; step++) {
    await page.mouse.move(x + width * (0.35 + (0.55 * step) / DRAG_STEPS), y + height / 2);
    if (step === 0) await page.mouse.down();
    await waitForPaint(page);
  }
  expect(Number(await slider.inputValue())).toBeGreaterThan(1.5 * before);

  // Chromium reports the shifts of a drag only when the button is released.
  await page.mouse.up();
  await waitForPaint(page);
  return sum(await shifts.evaluate(({read}) => read()));
}

describe("a drag", () => {
  test.each([
    ...sitePages.filter(({menu}) => menu === "main").map(({path}) => ["example", path] as const),
    ["bank", ""],
    ["bank", "pages/bill"],
    ["telco", ""],
    ["startup", ""]
  ] as const)("shifts the layout by less than 0.1, for the %s at /%s", async (name, path) => {
    expect(await measureDrag(await openPlan(name, path))).toBeLessThan(0.1);
  });
});

describe("the bank", () => {
  test("has one price per offer, and a BOM that fits 1280 px with its deltas", async () => {
    const page = await openPlan("bank", "");
    const offer = page.locator(".pools .offer-price");
    expect(await offer.textContent()).toMatch(/^([+−]£[\d,]+ in 3.year TCO|no extra cost)$/);

    await page.locator(".slider-head input").first().fill("820");
    await page.keyboard.press("Enter");
    await scrollIntoView(page.locator("#bill"));
    await page.locator(".bom tfoot .delta > span").first().waitFor();
    expect(await page.locator(".bom").evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  });

  test("has each size in its BOM on one line, from 1280 px up", async () => {
    const page = await openPlan("bank", "");
    const bom = page.locator(".bom");
    for (const width of [1280, 1366, 1440, 1920]) {
      await resize(page, {width, height: 900});
      const heights = await bom.locator("td > div").evaluateAll((sizes) => sizes.map((size) => size.clientHeight));
      expect(heights.length).toBeGreaterThan(6);
      expect(Math.max(...heights), `${width} px`).toBeLessThan(30);
      expect(await bom.evaluate((box) => box.scrollWidth - box.clientWidth), `${width} px`).toBe(0);
    }
  });
});

test("identical regions share a row in every table on the IOPS page", async () => {
  const page = await openPlan("example", "pages/targets");
  const readNames = (name: string) => page.getByRole("region", {name}).locator("tbody th").allTextContents();

  // The example has three equal regions, and the first also runs the global tier.
  const regions = ["us-west", "us-east and eu (each)"];
  expect(new Set(await readNames("Storage by region and class"))).toEqual(new Set(regions));
  expect(new Set(await readNames("Load balancers and addresses"))).toEqual(new Set(["Each region", ...regions]));
  expect(await readNames("Bandwidth by link")).toEqual(
    expect.arrayContaining(["us-east and eu (each) → us-west", "All workload clusters in each region"])
  );
});
