import {csvParse} from "d3";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {
  choosePreset,
  downloadText,
  enter,
  goTo,
  openDrawer,
  readHeadline,
  settingsInAddress,
  visit
} from "./browser.js";
import {reload} from "./page-load.js";
import {revealSection, waitForCurrentResults} from "./rendering.js";
import {findAxeViolations} from "./violations.js";

const button = (page: Page, name: string) => page.getByRole("button", {name, exact: true});
const box = (page: Page, name: string) => page.getByRole("textbox", {name, exact: true});
const poll = <Value>(read: () => Value) => expect.poll(read, {timeout: 30_000});
const headline = (page: Page) => poll(() => readHeadline(page));

/** Returns the servers in the order table's first column, and after the first order. */
async function readServers(page: Page): Promise<number[]> {
  await waitForCurrentResults(page);
  const cells = await page
    .locator(".order-table tbody tr")
    .filter({hasText: /^Server/})
    .locator(".numeric")
    .allTextContents();
  return cells.slice(0, 2).map((text) => Number.parseInt(text, 10));
}

describe("the Orders page", () => {
  test("says whether a running cluster can take an acquisition", async () => {
    const {page, problems} = await visit(
      "pages/orders?clusters=220&machines=3300&platform=cluster-api&start=2040-01&overrides=tested/machine:20000&sizedFor=today"
    );
    await button(page, "Add a management cluster").click();
    const cells = {"1: vCPU": "8", "1: RAM (GiB)": "32", "2: Nodes": "4", "2: vCPU": "16", "2: RAM (GiB)": "64"};
    for (const [name, text] of Object.entries(cells)) await enter(page, `Pool ${name}`, text);
    await button(page, "Add a one-time event").click();
    await enter(page, "Event 1: Date", "2040-07");
    await enter(page, "Event 1: Added clusters", "150");

    // 220 × 1.2³ + 150 × 1.2^2.5 is 616.8.
    await headline(page).toMatch(
      /^Add nothing through January 2043 What you have supports .* from 220 to 617 clusters/
    );
    await poll(() => settingsInAddress(page)).toMatchObject({
      growthEvents: "2040-07:150",
      ownNodes: "controlPlanes:3,controlPlaneVcpu:8,controlPlaneGiB:32,workers:4,workerVcpu:16,workerGiB:64"
    });

    // At 15 machines per cluster, this limit of 20,000 Machine objects comes before either pool is full.
    await headline(page).toContain("supports 1,333 clusters");
    await poll(() => page.locator("#have").getByText("Not the limit").count()).toBe(2);
    await enter(page, "Pool 1: RAM (GiB)", "16");
    await poll(() => page.locator("#have").textContent()).toMatch(/Full at [\d,]+/);

    await enter(page, "Pool 2: vCPU", "many");
    expect(await page.locator("#have .message:visible").textContent()).toMatch(/^Node pools, row 2: vCPU must be/);
    await enter(page, "Pool 2: vCPU", "16");
    expect(await findAxeViolations(page)).toEqual([]);

    await goTo(page, "Overview");
    await openDrawer(page, "Management nodes", "Hosts and prices");
    expect(
      await page
        .locator(".drawer")
        .getByRole("group", {name: /^Existing|^Available host/})
        .count()
    ).toBe(0);
    await page.locator(".drawer").getByRole("link", {name: "What you have"}).click();
    expect(await box(page, "Pool 2: RAM (GiB)").inputValue()).toBe("64");
    expect(problems).toEqual([]);
  });

  test("orders only the difference when an approved plan is reopened", async () => {
    const {page, problems} = await visit(
      "pages/orders?clusters=250&centraliseMetrics=true&hosts=new&server=32x512:7.68TB"
    );
    const [, approved = 0] = await readServers(page);
    await headline(page).toMatch(new RegExp(`^Order ${approved} servers now`));
    await button(page, "Mark as approved").click();
    await headline(page).toMatch(/^\d+ servers approved .* on its forecast\. The 3-year TCO is unchanged\./);

    expect(await page.locator("#purchases tr", {hasText: /^Server/}).textContent()).toContain(`${approved} (new)`);
    await poll(() => settingsInAddress(page)).toHaveProperty("approved");
    await reload(page);
    await enter(page, "Workload clusters", "700");
    await headline(page).toMatch(
      /Also order \d+ servers? now.* has grown to 700 clusters instead of 250\. .* higher\./
    );
    const [have, after = 0] = await readServers(page);
    const now = after - approved;
    expect(have).toBe(approved);
    expect(await page.locator(".orders-chart .legend").textContent()).toContain("Approved forecast");
    const rows = csvParse((await downloadText(page, "Export orders (CSV)")).slice(1));
    const [pending, first] = rows.filter(({Item}) => Item === "Server");
    expect(pending).toMatchObject({"Added quantity": String(approved), Status: expect.stringMatching(/^Approved/)});
    expect(first).toMatchObject({"Added quantity": String(now), "Quantity after order": String(approved + now)});

    await enter(page, "Server group 1: Servers", String(approved - 2));
    await headline(page).toMatch(new RegExp(`Also order ${now + 2} servers now`));
    expect(await findAxeViolations(page)).toEqual([]);

    await button(page, "Reset to the approved hardware").click();
    await headline(page).toMatch(new RegExp(`Also order ${now} servers? now`));
    await button(page, "Withdraw approval").click();
    await poll(() => Object.keys(settingsInAddress(page))).not.toContain("approved");
    await headline(page).toMatch(/^Order \d+ servers now/);
    expect(problems).toEqual([]);
  });

  test("shows a plan that was approved on the Overview", async () => {
    const {page, problems} = await visit("?clusters=60&hosts=new");
    await revealSection(page, "layouts");
    await button(page, "Mark as approved").click();
    await page.getByRole("link", {name: /^Approved on /}).click();
    await headline(page).toMatch(/^\d+ servers approved .* The plan was approved on /);
    expect(problems).toEqual([]);
  });
});

describe("a large plan's address", () => {
  const clusters = (page: Page) => poll(() => box(page, "Workload clusters").inputValue());

  test("survives approval, an edit, other pages and a reload", async () => {
    const {page, problems} = await visit("pages/orders?clusters=60");
    const lengths: number[] = [];
    page.on("request", (request) => lengths.push(request.url().length, request.headers().referer?.length ?? 0));
    await choosePreset(page, "Extreme");
    await poll(() => settingsInAddress(page).clusters).not.toBe("60");
    await waitForCurrentResults(page);
    await button(page, "Mark as approved").click();
    await headline(page).toMatch(/approved for delivery/);
    await enter(page, "Workload clusters", "5800");

    await goTo(page, "Cost");
    await reload(page);
    await clusters(page).toBe("5,800");
    await goTo(page, "Orders");
    await page.getByRole("link", {name: "Skip to content"}).press("Enter");
    await poll(() => page.url()).toMatch(/#state=.*&observablehq-main$/);
    await reload(page);
    await headline(page).toMatch(/approved for delivery.* to 5,800 clusters instead of/);
    expect(await button(page, "Reset to baseline").isVisible()).toBe(true);
    expect(Math.max(...lengths)).toBeLessThan(2_000);
    expect(problems).toEqual([]);
  });

  test("is read from a long link with an anchor, and reported if it is cut off", async () => {
    const {page} = await visit("pages/orders?clusters=60");
    await page.goto(`${page.url()}&d.reason=${"x".repeat(3_000)}#have`, {
      waitUntil: "commit"
    });
    await poll(() => page.url()).toMatch(/orders(\.html)?\?state=\w+#state=.*&have$/);
    await clusters(page).toBe("60");
    await poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);

    await page.goto(page.url().replace(/#.*/, ""));
    await poll(() => page.locator(".link-message").textContent()).toContain("This link is incomplete");
  });
});
