import {readFileSync} from "node:fs";
import {join} from "node:path";
import {gzipSync} from "node:zlib";
import {sum} from "d3";
import {expect, inject, test} from "vitest";
import {movedPages} from "../../src/components/moved.js";
import {sitePages} from "../../src/components/site-pages.js";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/scenario/legacy-defaults.js";
import {headlineOf, isAbout, narrow, resize, type Visit, visit, wide} from "./browser.js";
import {keepFewOfAKind} from "./few-of-a-kind.js";
import {clipped} from "./out-of-sight.js";
import {open} from "./settled.js";
import {untilStill} from "./still.js";
import {violations} from "./violations.js";

for (const {path, question} of sitePages)
  test(`/${path} answers: ${question}`, async () => {
    const {page, problems, requests} = await visit(path, {colorScheme: "light"});
    await untilStill(page);
    expect.soft((await headlineOf(page)).length).toBeGreaterThan(20);
    expect.soft(await page.locator(".observablehq--error").allTextContents()).toEqual([]);
    expect.soft(await page.locator("#observablehq-main").textContent()).not.toMatch(/undefined|NaN/);
    const number = page.locator("#observablehq-main [data-explain]:not([data-explain=''])").first();
    if (await number.count()) {
      const text = (await number.textContent()) ?? "";
      await number.click();
      const title = (await page.locator("dialog.explain h2").textContent()) ?? "";
      expect.soft(isAbout(title, text.split(" ")[0] ?? ""), `${title} for ${text}`).toBe(true);
      await page.keyboard.press("Escape");
    }
    await page.emulateMedia({media: "print"});
    expect.soft(await page.locator("h1").isVisible(), "the answer is on paper").toBe(true);
    await page.emulateMedia({media: null});
    await resize(page, narrow);
    expect.soft(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(narrow.width);
    expect.soft(await clipped(page), "clipped at 390 px").toEqual([]);
    await resize(page, wide);
    await keepFewOfAKind(page);
    await page.evaluate(() => scrollTo(0, 0)); // what is scrolled half below the bar would count as too small
    expect.soft(await violations(page), "axe, light").toEqual([]);
    await page.emulateMedia({colorScheme: "dark"});
    expect.soft(await violations(page, ["color-contrast"]), "axe, dark").toEqual([]); // nothing else changes with the theme
    expect.soft(problems).toEqual([]);
    expect.soft(requests.filter(({url}) => !url.startsWith(inject("site")))).toEqual([]);
    expect.soft(scriptBytes(requests)).toBeLessThan(350_000);
  });

/** All JavaScript that a page loads by itself, at once and later, as it is sent with gzip. */
function scriptBytes(requests: Visit["requests"]): number {
  const files = new Set(requests.flatMap(({url}) => (url.endsWith(".js") ? url.slice(inject("site").length) : [])));
  return sum(files, (file) => gzipSync(readFileSync(join(inject("dist"), file))).length);
}

test("addresses of before lead to the page that took them over, with their scenario", async () => {
  const {page} = await visit("pages/bill");
  for (const [old, now] of Object.entries(movedPages)) {
    await open(page, `${inject("site")}pages/${old}.html?clusters=300&basis=demand&v=${CURRENT_DEFAULTS_VERSION}`);
    const [name, section] = now.split("#");
    await expect.poll(() => page.url()).toContain(`pages/${name}.html?clusters=300&basis=demand#${section}`);
    await expect.poll(() => page.locator(`#${section}`).count()).toBe(1);
  }
});

test("a section that moved to another page opens there, with its scenario", async () => {
  const {page} = await visit("pages/workload");
  const query = "?clusters=300&basis=demand";
  for (const [old, hash, now] of [
    ["growth", "#cost", `pages/cost.html${query}#payments`],
    ["growth", "#steps", `${query}#steps`],
    ["limits", "#failures", `pages/layouts.html${query}#failures`]
  ]) {
    await page.goto(`${inject("site")}pages/${old}.html${query}&v=${CURRENT_DEFAULTS_VERSION}${hash}`, {
      waitUntil: "commit"
    });
    await expect.poll(() => page.url()).toBe(inject("site") + now);
  }
});
