import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {
  desktopViewport,
  enter,
  openDrawer,
  openRegionTable,
  phoneViewport,
  readChanges,
  readText,
  settingsInAddress,
  visit
} from "./browser.js";
import {waitForCurrentResults, waitUntilStable} from "./rendering.js";

const slow = {timeout: 30_000};
const ONE_LINE_CARD_PX = 75;
const INSURER = "?clusters=64&machines=600&centraliseMetrics=true&currency=EUR:0.92&sizedFor=first-order";

const toNumber = (text: string | null) => Number(text?.match(/\d[\d,]*/)?.[0].replaceAll(",", ""));
const readFigure = async (page: Page, name: string) =>
  toNumber(await page.locator(`.key-figures > :has(dt:text("${name}")) b`).textContent());
const readRates = (page: Page) =>
  page.locator('.key-figures > :has(dt:text("Monthly")) small [title]').getAttribute("title");
const listRows = (page: Page) => page.locator(".fact").evaluateAll((all) => all.map(({dataset}) => dataset.fact));
const findRow = (page: Page, id: string) => page.locator(`.fact[data-fact=${id}]`);

async function open(path: string, options?: Parameters<typeof visit>[1]) {
  const visited = await visit(path, options);
  await waitUntilStable(visited.page);
  return visited;
}

test("a corrected exchange rate keeps the entered rates, in the baseline too", async () => {
  const {page, problems} = await open(INSURER);
  await enter(page, "Monthly chargeback per vCPU (EUR)", "18");
  await expect.poll(() => readRates(page), slow).toContain("€18 per vCPU");
  await waitUntilStable(page);
  const tco = await readFigure(page, "TCO");

  await openDrawer(page);
  await page.getByRole("searchbox").locator("visible=true").first().fill("currency");
  const rate = page.getByLabel("Exchange rate").locator("visible=true");
  await rate.fill("0.5");
  await rate.press("Tab");
  await expect.poll(() => settingsInAddress(page).currency).toBe("EUR:0.5");
  await waitUntilStable(page);

  expect(await readFigure(page, "TCO")).toBe(tco);
  expect(await page.locator(".key-figures .delta:not(:empty)").count()).toBe(0);
  expect(problems).toEqual([]);
});

describe("This plan assumes", () => {
  test("gives the TCO of a bar's end once its value is typed, and keeps the row while it has the focus", async () => {
    const {page, problems} = await open(INSURER);
    const before = await listRows(page);
    const [tco = "", price = ""] = (await findRow(page, "license").locator(".fact-end").innerText()).split(" at ");
    await findRow(page, "license")
      .getByRole("textbox")
      .fill(String(toNumber(price)));
    await page.keyboard.press("Enter");
    await waitUntilStable(page);

    expect(Number((await readFigure(page, "TCO")).toPrecision(3))).toBe(toNumber(tco));
    expect(await listRows(page)).toEqual(before);
    expect(await page.locator(".key-figures .delta:not(:empty)").count()).toBe(0);

    await page.locator("h1").click();
    await expect.poll(() => listRows(page), slow).not.toContain("license");
    await page.getByRole("button", {name: "Undo", exact: true}).click();
    await expect.poll(() => listRows(page), slow).toEqual(before);
    expect(problems).toEqual([]);
  });

  test("prices the VMs at chargeback rates in the plan's currency, and rejects a negative rate", async () => {
    const {page} = await open(INSURER);
    expect(await readText(page, ".key-figures")).toContain("Amortized monthly");
    await enter(page, "Monthly chargeback per vCPU (EUR)", "-18");
    expect(await findRow(page, "chargeback").innerText()).toMatch(/per vCPU must be a number from 0/);

    await enter(page, "Monthly chargeback per vCPU (EUR)", "18");
    await enter(page, "Monthly chargeback per GiB of RAM (EUR)", "4");
    await waitUntilStable(page);
    const figures = await readText(page, ".key-figures");
    const memoryGiB = toNumber(figures.match(/[\d,]+ GiB RAM/)?.[0] ?? "");
    const monthly = 18 * (await readFigure(page, "Compute")) + 4 * memoryGiB;
    expect(await readFigure(page, "Monthly (OpEx)")).toBe(monthly);
    expect(await readRates(page)).toContain("€18 per vCPU and €4 per GiB");
    expect(figures).toContain("storage rates");
    expect(await findRow(page, "chargeback").getByRole("textbox").count()).toBe(4);
  });

  test("is hidden during a what-if, and shrinks to one line once everything is confirmed", async () => {
    const {page} = await open("?clusters=25&provider=aws&growthPercent=10&applicationsPerCluster=8");
    const getHeight = async () => (await page.locator(".assumes").boundingBox())?.height;
    await enter(page, "Workload clusters", "30");
    await page.locator(".assumes").waitFor({state: "hidden"});
    await page.getByRole("button", {name: "Pin as baseline"}).click();
    await expect.poll(() => listRows(page), slow).toEqual(["discount", "pods"]);

    const tco = await readFigure(page, "TCO");
    for (const name of ["Cloud discount", "Pods per machine"])
      await page.getByRole("button", {name: `Confirm: ${name}`}).click();
    await page.locator("h1").click();
    await expect.poll(getHeight, slow).toBeLessThan(ONE_LINE_CARD_PX);
    await page.reload();
    await waitUntilStable(page);
    expect(settingsInAddress(page).confirmed).toBe("discount,pods");
    expect(await readFigure(page, "TCO")).toBe(tco);

    await page.getByRole("button", {name: "Show 4 answered"}).click();
    await page.getByRole("button", {name: "Reopen: Cloud discount"}).click();
    await expect.poll(() => settingsInAddress(page).confirmed, slow).toBe("pods");
  });

  test.each([desktopViewport, {width: 900, height: 900}, phoneViewport])(
    "keeps its height while it loads at $width px",
    async (viewport) => {
      const prepare = () => {
        const heights = new Set<number>();
        Object.assign(window, {heights});
        new MutationObserver(() => {
          const height = document.querySelector(".assumes")?.getBoundingClientRect().height;
          if (height) heights.add(height);
        }).observe(document, {subtree: true, childList: true, attributes: true});
      };
      const {page} = await open(INSURER, {viewport, prepare});
      expect(await listRows(page)).toHaveLength(3);
      expect(await page.evaluate("[...heights]")).toHaveLength(1);
    }
  );

  test("is printed in the memo", async () => {
    const {page} = await open(`pages/memo${INSURER}`);
    await expect
      .poll(() => readText(page, "#assumes"), slow)
      .toMatch(/Hypervisor license: not priced\. TCO €[\d,]+ at €322/);
  });
});

describe("the first minute", () => {
  test("typed counts start the same plan as Plan your fleet", async () => {
    const {page: form} = await visit("", {example: true});
    await form.getByRole("button", {name: "Plan your fleet"}).click();
    for (const [name, count] of Object.entries({clusters: "40", machines: "320"}))
      await form.locator(".fleet-dialog").getByRole("textbox", {name, exact: true}).fill(count);
    await form.getByRole("button", {name: "Show my plan"}).click();
    await expect.poll(() => settingsInAddress(form).machines, slow).toBe("320");

    const {page, problems} = await visit("", {example: true});
    expect(await page.locator(".assumes").isVisible()).toBe(false);
    await enter(page, "Workload clusters", "40");
    await enter(page, "Machines", "320");
    await expect.poll(() => settingsInAddress(page), slow).toEqual(settingsInAddress(form));
    expect(await readText(page, ".plan-state")).toContain("This is the baseline");
    await findRow(page, "license").waitFor();

    await page.getByRole("button", {name: "Use the example's architecture"}).click();
    await expect.poll(() => settingsInAddress(page), slow).toMatchObject({clusters: "40", centraliseMetrics: "true"});
    await enter(page, "Workload clusters", "80");
    expect(await readChanges(page)).toContain("+40 clusters");
    expect(problems).toEqual([]);
  }, 120_000);

  test("Plan your fleet takes chargeback rates behind a link", async () => {
    const {page} = await visit("", {example: true});
    await page.getByRole("button", {name: "Plan your fleet"}).click();
    await page.getByRole("button", {name: "Enter chargeback or license"}).click();
    await page.keyboard.type("20");
    await enter(page, "Monthly chargeback per GiB of RAM (USD)", "5");
    await page.getByRole("button", {name: "Show my plan"}).click();
    await expect.poll(() => readRates(page), slow).toContain("$20 per vCPU and $5 per GiB");
  });

  test("a count within the tier is a what-if, even after a pause, and can become the baseline", async () => {
    const {page} = await visit("", {example: true});
    const box = page.getByRole("textbox", {name: "Workload clusters"});
    await box.fill("20");
    await page.getByText("Started your own plan").waitFor();
    await box.pressSequentially("00");
    await box.press("Enter");
    expect(await readChanges(page)).toEqual(["+200 clusters", "+5,000 machines"]);

    await page.getByRole("button", {name: "Pin as baseline"}).click();
    await expect.poll(() => readText(page, ".plan-state"), slow).toContain("This is the baseline");
  }, 120_000);

  test.each(["clusters=90&machines=900", "classes=a:60:3:7:1,b:30:3:7:1"])(
    "removing a region offers to keep the total of %s",
    async (fleet) => {
      const {page} = await visit(`?${fleet}&regions=Paris,Oslo,Lisbon`);
      await openRegionTable(page);
      await page.getByRole("button", {name: "Remove Oslo"}).click();
      expect(await readText(page, ".toast")).toContain("Removed Oslo and its 30 clusters, which leaves 60.");
      await page.getByRole("button", {name: "Keep 90 clusters"}).click();
      await waitForCurrentResults(page);
      expect(await page.locator("#field-workload-clusters").inputValue()).toBe("90");
      expect(await page.locator("#field-machines").inputValue()).toBe("900");
      expect(await page.locator(".region-rows tbody").count()).toBe(2);
    }
  );

  test("a setting found by search opens without the dialog", async () => {
    const {page} = await visit("?clusters=120");
    await page.getByRole("button", {name: /^Search/}).click();
    await page.getByRole("searchbox").fill("scrape interval");
    await page.locator(".results a").first().waitFor();
    await page.keyboard.press("Enter");
    await page.locator(".drawer .common").waitFor();
    expect(await page.locator("dialog[open]").count()).toBe(0);
  });
});
