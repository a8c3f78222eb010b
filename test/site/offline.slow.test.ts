import {describe, expect, test} from "vitest";
import {readHeadline, visit} from "./browser.js";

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
    await page.context().unroute(/catalog/);
    await page.evaluate(() => dispatchEvent(new Event("online")));
    await expect.poll(() => readHeadline(page)).toContain("management clusters");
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
    expect(await page.locator("main").getAttribute("aria-busy")).toBe("true");
    expect(await section.isVisible()).toBe(false);

    release();
    await section.waitFor();
    expect(await page.locator("main").getAttribute("aria-busy")).toBe("false");
    expect(await page.locator(".chart svg > desc").first().textContent()).toMatch(/\d%/);
    await expect.poll(() => page.locator(".table[tabindex]").count()).toBe(0);
  });
});
