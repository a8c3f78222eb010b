import {expect, inject, test} from "vitest";
import {paths, readHeadline, visit} from "./browser.js";
import {findTemplateSyntax} from "./legibility.js";
import {open} from "./page-load.js";

test("every page loads a small fleet without errors", async () => {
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
