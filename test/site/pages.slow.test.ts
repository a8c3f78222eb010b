import {describe, expect, inject, test} from "vitest";
import {watchFirstScreen} from "../../scripts/bench/first-screen.js";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {movedPages} from "../../src/navigation/moved.js";
import {
  expandSections,
  explainsNumber,
  laptopViewport,
  openAll,
  paths,
  phoneViewport,
  projectorViewport,
  readHeadline,
  resize,
  visit
} from "./browser.js";
import {findClippedElements} from "./clipped-elements.js";
import {findCollisions} from "./collisions.js";
import {countFirstScreenBytes, countScriptBytes} from "./first-screen.js";
import {findClippedCells, findSmallText, findTemplateSyntax} from "./legibility.js";
import {open} from "./page-load.js";
import {pruneRepeatedElements} from "./prune-repeated-elements.js";
import {revealAllSections, waitForPaint, waitUntilStable} from "./rendering.js";
import {findAxeViolations} from "./violations.js";

/** These are the gzipped bytes of each complete page's scripts in release 0.10.0, at commit eae9d47ea. */
const releasedBytes: Readonly<Record<string, number>> = {
  "": 467_529,
  "pages/bill": 469_351,
  "pages/targets": 438_617,
  "pages/layouts": 455_717,
  "pages/cost": 473_588,
  "pages/orders": 449_256,
  "pages/scale": 434_734,
  "pages/limits": 454_312,
  "pages/workload": 440_944,
  "pages/configuration": 449_999,
  "pages/verification": 372_490,
  "pages/measurements": 435_387,
  "pages/memo": 420_548,
  "pages/notebook": 638_184
};

/**
 * These pages miss a budget for their scripts, as docs/contributing/benchmarks.md says. Each may not grow past these gzipped bytes.
 * Remove an entry once its page meets the budget.
 */
const missedBudgets: Readonly<Record<string, {readonly firstScreen?: number; readonly all?: number}>> = {
  "pages/bill": {all: 528_000},
  "pages/targets": {firstScreen: 478_000},
  "pages/layouts": {firstScreen: 520_000, all: 524_000},
  "pages/cost": {firstScreen: 481_000, all: 536_000},
  "pages/scale": {firstScreen: 477_000},
  "pages/limits": {firstScreen: 498_000, all: 502_000},
  "pages/workload": {firstScreen: 482_000},
  "pages/configuration": {firstScreen: 499_000, all: 499_000},
  "pages/verification": {all: 414_000},
  "pages/measurements": {firstScreen: 484_000, all: 484_000},
  "pages/memo": {all: 471_000},
  "pages/notebook": {firstScreen: 648_000}
};

/** The memo had no chart in that release, and now needs Plot for its map. */
const isPlotScript = (url: string) => /bundle\/(plot|d3-geo)\./.test(url);

const viewports = [phoneViewport, projectorViewport, laptopViewport];

/** These axe rules depend on the size of an element, or on a label or heading that a breakpoint can hide. */
const LAYOUT_RULES = [
  "target-size",
  "scrollable-region-focusable",
  "button-name",
  "link-name",
  "select-name",
  "label",
  "empty-table-header",
  "heading-order"
];

describe("every page", () => {
  test("loads a small fleet without errors", async () => {
    const {page, problems} = await visit("");
    const query = await page.evaluate(() => location.search);

    for (const path of paths) {
      if (path) await open(page, inject("site") + path + query);
      await expect.poll(async () => (await readHeadline(page)).length, {message: path}).toBeGreaterThan(20);
      expect(await page.locator(".observablehq--error").allTextContents(), path).toEqual([]);
      expect(await findTemplateSyntax(page), path).toEqual([]);
      expect(problems, path).toEqual([]);
    }
  });

  for (const path of paths)
    test(`/${path} renders without errors and passes accessibility, layout and size checks`, async () => {
      const visited = await visit(path, {example: true, colorScheme: "light", prepare: watchFirstScreen});
      const {page, problems, requests} = visited;
      await waitUntilStable(page);
      expect
        .soft(await countFirstScreenBytes(visited), "scripts until the first screen is current")
        .toBeLessThan(missedBudgets[path]?.firstScreen ?? (path === "pages/notebook" ? 640_000 : 470_000));
      await expandSections(page);
      await waitUntilStable(page);
      await revealAllSections(page);
      await waitUntilStable(page);
      const counted = requests.filter(({url}) => path !== "pages/memo" || !isPlotScript(url));
      expect
        .soft(countScriptBytes(counted), "all scripts")
        .toBeLessThan(missedBudgets[path]?.all ?? 1.1 * Number(releasedBytes[path]));

      expect.soft((await readHeadline(page)).length).toBeGreaterThan(20);
      expect.soft(await page.locator(".observablehq--error").allTextContents()).toEqual([]);
      expect.soft(await page.locator("#observablehq-main").textContent()).not.toMatch(/undefined|NaN/);
      expect.soft(await findTemplateSyntax(page), "template syntax").toEqual([]);
      const number = page.locator("#observablehq-main [data-explain]:not([data-explain=''])").first();
      if (await number.count()) {
        const text = (await number.textContent()) ?? "";
        await number.click();
        const title = (await page.locator("dialog.explain h2").textContent()) ?? "";
        expect.soft(explainsNumber(title, text.split(" ")[0] ?? ""), `${title} for ${text}`).toBe(true);
        await page.keyboard.press("Escape");
      }
      await page.emulateMedia({media: "print"});
      expect.soft(await page.locator("h1").isVisible(), "the answer is on paper").toBe(true);
      await page.emulateMedia({media: null});

      await resize(page, phoneViewport);
      await openAll(page, "#observablehq-main .menu");
      expect.soft(await findClippedElements(page), "open menus on a phone").toEqual([]);
      await page.locator(".menu[open]").evaluateAll((menus) => {
        for (const menu of menus) menu.removeAttribute("open");
      });

      for (const viewport of viewports) {
        const at = `at ${viewport.width} px`;
        await resize(page, viewport);
        await page.evaluate(() => scrollTo(0, 0)); // Text would pass under the header.
        await waitForPaint(page); // A chart is drawn again in the frame after its container changes.
        expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), at).toBe(viewport.width);
        expect.soft(await findClippedElements(page), `beyond the window ${at}`).toEqual([]);
        expect.soft(await findClippedCells(page), `clipped cells ${at}`).toEqual([]);
        expect.soft(await findSmallText(page), `small text ${at}`).toEqual([]);
        expect.soft(await findCollisions(page), `overlapping text ${at}`).toEqual([]);
      }

      await pruneRepeatedElements(page);
      expect.soft(await findAxeViolations(page), "axe at 1280 px").toEqual([]);
      await page.emulateMedia({colorScheme: "dark"});
      // Only contrast depends on the theme.
      expect.soft(await findAxeViolations(page, ["color-contrast"]), "axe, dark").toEqual([]);
      for (const viewport of [phoneViewport, projectorViewport]) {
        await resize(page, viewport);
        expect.soft(await findAxeViolations(page, LAYOUT_RULES), `axe at ${viewport.width} px`).toEqual([]);
      }
      expect.soft(problems).toEqual([]);
      expect.soft(requests.filter(({url}) => !url.startsWith(inject("site")))).toEqual([]);
    });
});

describe("redirects", () => {
  test("send a former page URL to its replacement and keep the scenario", async () => {
    const {page} = await visit("pages/bill?clusters=20");
    for (const [old, now] of Object.entries(movedPages)) {
      await open(page, `${inject("site")}pages/${old}.html?clusters=300&basis=demand&v=${CURRENT_DEFAULTS_VERSION}`);
      const [name, section] = now.split("#");
      await expect.poll(() => page.url()).toContain(`pages/${name}.html?clusters=300&basis=demand#${section}`);
      await expect.poll(() => page.locator(`#${section}`).count()).toBe(1);
    }
  });
});
