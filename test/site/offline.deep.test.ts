import {pathToFileURL} from "node:url";
import type {Page} from "playwright-core";
import {describe, expect, inject, test} from "vitest";
import {
  chooseFromFileMenu,
  chooseOtherFile,
  clickInRail,
  downloadText,
  enter,
  openDrawer,
  readHeadline,
  visit
} from "./browser.js";
import {revealSection} from "./rendering.js";

describe("page loading", () => {
  test("reports a price book that fails to load, and loads it on retry", async () => {
    const {page} = await visit("?clusters=300");
    await page.context().route(/prices\/aws/, (route) => route.abort());
    await page.goto(`${page.url().split("?")[0]}?clusters=300&priceBook=aws`);
    const message = page.getByRole("alert").filter({hasText: "could not be loaded"});
    await expect.poll(() => message.count()).toBe(1);
    await page.context().unroute(/prices\/aws/);
    await message.getByRole("button", {name: "Try again"}).click();
    await expect.poll(() => message.count()).toBe(0);
    await expect.poll(() => page.locator("#observablehq-main").textContent()).toContain("Cloud charges");
    expect(await readHeadline(page)).toContain("management cluster");
  });

  test("reloads failed data tables when the browser comes back online", async () => {
    const {page} = await visit("");
    await page.context().route(/catalog/, (route) => route.abort());
    await page.reload();
    const message = page.getByRole("alert").filter({hasText: "could not be loaded"});
    await expect.poll(() => message.isVisible()).toBe(true);
    expect(await page.locator("body").innerText()).not.toContain("RuntimeError");
    await page.context().unroute(/catalog/);
    await page.evaluate(() => dispatchEvent(new Event("online")));
    await expect.poll(() => readHeadline(page)).toContain("20 clusters need");
    expect(await message.count()).toBe(0);
  });

  test("blocks an injected script through the Content Security Policy", async () => {
    const {page, problems} = await visit("");
    await page.evaluate(() => {
      const script = document.createElement("script");
      script.textContent = "document.title = 'taken over'";
      document.head.append(script);
    });
    expect(await readHeadline(page)).not.toBe("");
    expect(await page.title()).not.toBe("taken over");
    expect(problems.join()).toContain("Content Security Policy");
  });

  test("marks the page as busy and shows only its heading until the data arrives", async () => {
    const {page} = await visit("pages/workload");
    let release = () => {};
    const responseGate = new Promise<void>((resolve) => {
      release = resolve;
    });
    await page.route(/reference\.\w+\.json/, (route) => responseGate.then(() => route.continue()));
    await page.reload({waitUntil: "commit"});
    await page.locator("h1 observablehq-loading").waitFor();
    const section = page.locator("#cluster");
    await expect.poll(() => page.locator("main").getAttribute("aria-busy")).toBe("true");
    expect(await section.isVisible()).toBe(false);

    release();
    await section.waitFor();
    expect(await page.locator("main").getAttribute("aria-busy")).toBe("false");
    expect(await page.locator(".chart svg > desc").first().textContent()).toMatch(/\d%/);
    await expect.poll(() => page.locator(".table[tabindex]").count()).toBe(0);
  });
});

describe("recovery without a reload", () => {
  test("keeps the last plan while prices cannot load, and retries on the next change", async () => {
    const {page} = await visit("?clusters=300");
    const before = await readHeadline(page);
    await openDrawer(page);
    await page.context().route(/prices\/aws/, (route) => route.abort());
    await page.locator(".drawer .common select:has(option[value=aws])").first().selectOption("aws");
    await page.getByRole("alert").filter({hasText: "The AWS prices could not be loaded"}).waitFor();
    await page.waitForURL(/provider=aws/);
    expect(await readHeadline(page)).toBe(before);
    expect(await page.locator(".observablehq--error").count()).toBe(0);

    await page.context().unroute(/prices\/aws/);
    await enter(page, "Workload clusters", "310");
    await expect.poll(() => page.locator("main").textContent()).toContain("Cloud charges");
    await expect
      .poll(() => page.locator(".unloaded, .observablehq--error, .key-figures [aria-busy=true]").count())
      .toBe(0);
  });

  test.each([/draws-worker/, /\/service[.-]/, /\/designs\.[^/]+\.js/])(
    "restarts a worker that could not load %s",
    async (file) => {
      const {page} = await visit("?clusters=15&provider=hetzner");
      await page.context().route(file, (route) => route.abort());
      await page.addInitScript(() => sessionStorage.clear()); // The first visit's results would need no worker.
      await page.reload();
      await page.locator(".unloaded").waitFor();

      await page.context().unroute(file);
      await enter(page, "Workload clusters", "14");
      await revealSection(page, "layouts");
      await revealSection(page, "details");
      await page.locator(".utilization").waitFor();
      expect(await page.locator(".unloaded, .observablehq--error").count()).toBe(0);
    }
  );

  test("reports code that could not load, and requests it again on the next click", async () => {
    const {page} = await visit("?clusters=300");
    await page.context().route(/architecture-svg|\/panel\./, (route) => route.abort());
    await chooseOtherFile(page, "Architecture diagram (SVG)");
    await page.getByRole("button", {name: "Try again"}).waitFor();
    await clickInRail(page, "All settings");
    await page.getByText("The settings could not be loaded").waitFor();

    await page.context().unroute(/architecture-svg|\/panel\./);
    expect(await downloadText(page, "Architecture diagram (SVG)")).toContain("<svg");
    await openDrawer(page);
    expect(await page.locator(".unloaded").count()).toBe(0);
  });
});

describe("after another release replaces the site's files", () => {
  test.each<[string, (page: Page) => Promise<void>]>([
    ["the Excel file", (page) => chooseOtherFile(page, "Plan (Excel)")],
    ["Save as web page", (page) => chooseFromFileMenu(page, "Save as web page")]
  ])("%s offers to reload the page", async (_, download) => {
    const {page} = await visit("pages/bill?clusters=300");
    await page.getByRole("button", {name: "Export BOM (CSV)"}).waitFor();
    await page.context().route(/\/_(file|import|node)\//, (route) => route.fulfill({status: 404}));
    await download(page);
    await page.getByText("reload the page if the site was updated").waitFor();
    expect(await page.getByText(/Download failed|Could not save/).count()).toBe(0);
  });
});

describe("an address that cannot work", () => {
  test.each(["index.html", "pages/cost.html"])("asks for a web server if %s is opened from disk", async (file) => {
    const {page} = await visit("?clusters=10");
    await page.goto(pathToFileURL(`${inject("dist")}/${file}`).href);
    expect(await page.getByText("headroom serve").isVisible()).toBe(true);
    expect(await readHeadline(page)).toBe("Headroom needs a web server");
  });

  test("names each invalid simulation parameter, and no valid one", async () => {
    const {page} = await visit(
      "?clusters=300&u.draws=many&u.seed=7&u.nothing=1~2~3&u.input/clusters=1~300~9999999&u.input/machines=5000~6000~7000"
    );
    await expect
      .poll(() => page.locator(".link-message p").allTextContents())
      .toEqual([
        expect.stringMatching(/^u\.draws must be/),
        expect.stringMatching(/^u\.nothing is not a parameter/),
        expect.stringMatching(/^u\.input\/clusters must be from 1 to 50000/)
      ]);
  });
});
