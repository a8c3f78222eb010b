import type {Page} from "playwright-core";
import {describe, expect, inject, test} from "vitest";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {movedPages} from "../../src/navigation/moved.js";
import {sampleCases} from "../support/tries.js";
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
import {findClippedCells, findSmallText, findTemplateSyntax} from "./legibility.js";
import {open} from "./page-load.js";
import {pruneRepeatedElements} from "./prune-repeated-elements.js";
import {revealAllSections, waitForPaint, waitUntilStable} from "./rendering.js";
import {countScriptBytes} from "./script-bytes.js";
import {findAxeViolations} from "./violations.js";

/**
 * This limit on a complete page's gzipped scripts catches a library that is bundled by mistake. `npm run bench` reports
 * each page's size against its budget.
 */
const MAX_SCRIPT_BYTES = 800_000;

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

/** axe takes about half of this test's time, so the small sample audits only some pages. */
const auditedPaths = sampleCases(paths);

async function auditAccessibility(page: Page): Promise<void> {
  await pruneRepeatedElements(page);
  expect.soft(await findAxeViolations(page), "axe at 1280 px").toEqual([]);
  await page.emulateMedia({colorScheme: "dark"});
  // Only contrast depends on the theme.
  expect.soft(await findAxeViolations(page, ["color-contrast"]), "axe, dark").toEqual([]);
  for (const viewport of [phoneViewport, projectorViewport]) {
    await resize(page, viewport);
    expect.soft(await findAxeViolations(page, LAYOUT_RULES), `axe at ${viewport.width} px`).toEqual([]);
  }
}

describe("every page", () => {
  for (const path of paths)
    test(`/${path} renders without errors and passes accessibility, layout and size checks`, async () => {
      const {page, problems, requests} = await visit(path, {example: true, colorScheme: "light"});
      await expandSections(page);
      await waitUntilStable(page);
      await revealAllSections(page);
      await waitUntilStable(page);
      expect.soft(countScriptBytes(requests), "scripts").toBeLessThan(MAX_SCRIPT_BYTES);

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

      if (auditedPaths.includes(path)) await auditAccessibility(page);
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
