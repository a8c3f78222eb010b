import type {Locator} from "playwright-core";
import {describe, expect, test} from "vitest";
import {downloadText, enter, goTo, readHeadline, visit} from "./browser.js";
import {waitForPageLoad} from "./page-load.js";
import {revealAllSections, revealSection, waitForCurrentResults, waitUntilStable} from "./rendering.js";

const twoRegions = "clusters=140&provider=aws&regions=us-east-1,eu-west-1";

describe("the Layouts page", () => {
  test("shows the layouts, failures and relevant questions for a one-region fleet priced in euros", async () => {
    const {page, problems} = await visit("pages/layouts?clusters=90&provider=aws&currency=EUR:0.92", {folded: false});
    await revealAllSections(page);
    await waitUntilStable(page);

    const sections = await page.locator("main > section[id]").evaluateAll((all) => all.map(({id}) => id));
    expect(sections).toEqual(["requirements", "layouts", "failures"]);
    expect(await page.locator("#layouts").getByRole("button", {name: "Add regions"}).isVisible()).toBe(true);
    expect(await page.locator("#question-remote").isVisible(), "a fleet in one region").toBe(false);
    expect(await page.locator("#question-outage").count(), "a second RTO field").toBe(0);
    expect(await page.locator("main").textContent()).not.toMatch(/\$|€[\d,]+\.\d/);

    const rto = await page.locator("#failures td[data-label=RTO] .number").first().textContent();
    expect(await page.locator(".layouts .chosen").textContent()).toContain(`in ${rto}`);
    await page.getByRole("button", {name: /^Add RTO/}).click();
    expect(await page.locator("#requirements").textContent()).toContain(`${rto} today`);
    expect(problems).toEqual([]);
  });

  test("follows the slider without a worker, and dims the TCO until it is current", async () => {
    const {page} = await visit(`pages/layouts?${twoRegions}`);
    await waitForCurrentResults(page);
    const row = page.locator("[data-option=region-local]");
    const readMap = () => page.locator(".map-canvas").textContent();
    expect(await readMap()).toContain("manages 140");

    await page.evaluate("void (Worker.prototype.postMessage = () => {})");
    await page.getByRole("slider").first().press("End");
    await expect.poll(readMap).not.toContain("manages 140");
    expect(await row.locator("[data-label$=TCO] > div").getAttribute("aria-busy")).toBe("true");
  });

  test("prices each number of hubs, exports the rows on screen and applies one", async () => {
    const {page, problems} = await visit(
      "pages/layouts?clusters=140&provider=aws&regions=us-east-1,eu-west-1,us-west-2"
    );
    await waitForCurrentResults(page);
    const cells = page.locator(".layouts [data-label$=TCO] b");
    const svg = await downloadText(page, "Download SVG");
    for (const tco of await cells.allTextContents()) expect(svg).toContain(`>${tco}<`);

    await page.getByRole("button", {name: "All layouts"}).click();
    const row = page.locator(".layouts tr", {has: page.getByText("2 hubs", {exact: true})});
    const twoHubs = await row.locator("[data-label$=TCO] b").textContent();
    expect(await cells.count()).toBeGreaterThan(3);
    const csv = await downloadText(page, "Export layouts (CSV)");
    for (const tco of await cells.allTextContents()) expect(csv).toContain(`,${tco.replace(/\D/g, "")},`);

    await page.getByRole("button", {name: "Use 2 hubs:"}).click();
    await expect.poll(() => readHeadline(page)).toContain("2 management clusters in 2 regions");
    await waitForCurrentResults(page);
    expect(await page.locator(".layouts .chosen [data-label$=TCO] b").textContent()).toBe(twoHubs);
    expect(problems).toEqual([]);
  });

  test("applies the selected layout to other pages and keeps the rationale typed in the decision memo", async () => {
    const {page, problems} = await visit(`pages/layouts?${twoRegions}`);
    const openPage = async (name: string) => {
      await page.getByRole("navigation", {name: "Pages"}).getByRole("link", {name, exact: true}).click();
      await waitForPageLoad(page);
    };
    await revealSection(page, "layouts");
    await page.getByRole("button", {name: "Use Regional:"}).click();
    await expect.poll(() => readHeadline(page)).toMatch(/This plan has 2 management clusters/);

    await openPage("Decision memo");
    await page.locator(".layouts .chosen[data-option=none-local]").waitFor({timeout: 60_000});
    await page.getByRole("textbox", {name: "Rationale"}).fill("Smaller blast radius");
    await page.keyboard.press("Tab");

    await openPage("Overview");
    expect(await readHeadline(page)).toMatch(/in 2 regions One management cluster per region/);
    await openPage("Decision memo");
    expect(await page.getByRole("textbox", {name: "Rationale"}).inputValue()).toBe("Smaller blast radius");
    expect(problems).toEqual([]);
  });
});

describe("requirements on the Layouts page", () => {
  const readTco = async (row: Locator) =>
    /\$[\d,]*\d/.exec((await row.locator("[data-label$=TCO]").textContent()) ?? "")?.[0];

  test("one click applies the recommended design at the TCO shown, and Undo reverts it", async () => {
    const {page, problems} = await visit("pages/layouts?clusters=900&regions=us,eu");
    await page.locator("#requirements").getByLabel("Survive the loss of").selectOption("management-cluster");
    await page.getByRole("button", {name: /^Add RTO/}).click();
    await enter(page, "Recovery time objective (min)", "59");
    await expect
      .poll(() => readHeadline(page), {timeout: 90_000})
      .toMatch(/meet your requirements for \$[\d,]+ (?:more|less)/);
    await waitForCurrentResults(page);
    expect(await page.locator("#requirements").textContent()).toContain("Misses the RTO of 59 min");

    const recommended = page.locator(".layouts tr", {hasText: "Recommended"});
    const tco = await readTco(recommended);
    await recommended.getByRole("button").click();
    await expect.poll(() => readHeadline(page), {timeout: 90_000}).toMatch(/^Each region manages its own/);
    await waitForCurrentResults(page);
    expect(await page.locator("#requirements").textContent()).not.toContain("Misses");
    await revealSection(page, "layouts");
    expect(await readTco(page.locator(".layouts .chosen"))).toBe(tco);

    await page.getByRole("button", {name: "Undo", exact: true}).first().click();
    await goTo(page, "Overview");
    expect(await page.locator(".missed-requirements").textContent()).toContain("Misses the RTO of 59 min");
    expect(problems).toEqual([]);
  }, 240_000);

  test("a budget is marked on the slider, and the selected savings meet it at the TCO shown", async () => {
    const query = "clusters=300&provider=azure&centraliseMetrics=true&budget=7000&horizon=12";
    const {page, problems} = await visit(`pages/layouts?${query}`);
    await waitForCurrentResults(page);
    expect(await page.locator(".budget-limit").first().textContent()).toMatch(/^Budget: \d+$/);
    expect(await page.locator(".budget-mark").first().isVisible()).toBe(true);

    await page.getByRole("heading", {name: "Ways to save"}).click();
    await page.getByRole("checkbox", {name: "Use Arm instances"}).check();
    await waitForCurrentResults(page);
    const combined = page.locator(".combined-savings");
    const tco = /\$[\d,]*\d/.exec((await combined.textContent()) ?? "")?.[0];
    await combined.getByRole("button").click();
    await waitForCurrentResults(page);

    await revealSection(page, "layouts");
    expect(await readTco(page.locator(".layouts .chosen"))).toBe(tco);
    expect(await page.locator("#requirements").textContent()).toContain("✓ Met in every month");
    expect(problems).toEqual([]);
  }, 180_000);
});
