import {join} from "node:path";
import {expect, inject, test} from "vitest";
import {formatPriceBookCsv} from "../../src/lib/model/cost/custom-price-book.js";
import {writeSite} from "../../src/system/write-site.js";
import {commandLine} from "../support/cli-files.js";
import {priceBook} from "../support/library.js";
import {tempDirForTest} from "../support/temporary.js";
import {chooseFromFileMenu, enter, visit} from "./browser.js";
import {open} from "./page-load.js";
import {serveFolder} from "./serve-folder.js";

test("a team's site opens on its plan and prices, resets to them, and keeps the meaning of a link", async () => {
  const folder = tempDirForTest();
  const bookName = '"><img src=x>$&.csv';
  const book = formatPriceBookCsv(await priceBook("onprem"));
  const publish = (clusters: number, text: string) =>
    commandLine(
      ["site", "--scenario", "fleet.json", "--price-file", bookName, "--out", "team", "--force"],
      {"fleet.json": JSON.stringify({name: "</head><img src=x>", clusters}), [bookName]: text},
      {writeSite: async (out, plan, force) => writeSite(inject("dist"), join(folder, out), plan, force)}
    );

  await publish(420, book);
  const site = `${await serveFolder(folder)}team/`;
  const {page, problems} = await visit("pages/cost.html?utm_source=mail&fbclid=abc", {site});
  const readClusters = () => page.getByRole("textbox", {name: "Workload clusters", exact: true}).inputValue();
  const readPage = () => page.locator("main").textContent();
  expect(await readClusters()).toBe("420");
  await expect.poll(readPage).toContain(bookName);
  expect(await readPage()).not.toContain("is not loaded");
  expect(await page.locator("img").count()).toBe(0);
  expect(await page.locator(".link-message").textContent()).toBe("");

  await enter(page, "Workload clusters", "430");
  await page.getByRole("button", {name: "Pin as baseline"}).click();
  await chooseFromFileMenu(page, "Reset all settings");
  await page.waitForURL(/clusters=420.*ownBook=/);
  await page.getByRole("button", {name: "Reset to baseline"}).waitFor({state: "hidden"});
  const link = await page.evaluate(() => location.href);

  await publish(600, `${book}\n`);
  await open(page, `${site}pages/bill.html?clustrs=5&w.nodes=9`);
  expect(await readClusters()).toBe("600");
  expect(await page.locator(".link-message").textContent()).toContain('"clustrs" is not a valid setting');
  await open(page, `${site}pages/bill.html?clusters=500`);
  await page.getByRole("button", {name: "Use this site's settings"}).click();
  await page.waitForURL(/clusters=500.*ownBook=/);
  await open(page, link);
  expect(await readClusters()).toBe("420");
  expect(await page.locator(".link-message").textContent()).toContain("price book has changed");
  await page.getByRole("button", {name: "Use the current price book"}).click();
  await expect.poll(() => page.locator(".link-message").textContent()).toBe("");
  expect(await readClusters()).toBe("420");
  expect(problems).toEqual([]);
});
