import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {downloadText, enter, goTo, readHeadline, visit} from "./browser.js";
import {waitForPageLoad} from "./page-load.js";
import {revealAllSections, revealSection, waitForCurrentResults, waitUntilStable} from "./rendering.js";
import {addOption, readColumns, readSelected, readTcos, SHEET_WAIT, useColumn} from "./sheet.js";

const twoRegions = "clusters=140&provider=aws&regions=us-east-1,eu-west-1";

describe("the Layouts page", () => {
  test("shows the layouts, failures and relevant questions for a one-region fleet priced in euros", async () => {
    const {page, problems} = await visit("pages/layouts?clusters=90&provider=aws&currency=EUR:0.92", {folded: false});
    await revealAllSections(page);
    await waitUntilStable(page);

    const sections = await page.locator("main > section[id]").evaluateAll((all) => all.map(({id}) => id));
    expect(sections).toEqual(["layouts", "requirements", "map", "failures"]);
    expect(await page.locator("#layouts").getByRole("button", {name: "Add regions"}).isVisible()).toBe(true);
    expect(await page.locator("#question-remote").isVisible(), "a fleet in one region").toBe(false);
    expect(await page.locator("#question-outage").count(), "a second RTO field").toBe(0);
    expect(await page.locator("main").textContent()).not.toMatch(/\$|€[\d,]+\.\d/);

    const rto = await page.locator("#failures td[data-label=RTO] .number").first().textContent();
    expect(await page.locator(".sheet [data-row=cluster-failure] .selected").textContent()).toContain(`in ${rto}`);
    await page.getByRole("button", {name: /^Add RTO/}).click();
    expect(await page.locator("#requirements").textContent()).toContain(`${rto} today`);
    expect(problems).toEqual([]);
  });

  test("follows the slider without a worker, and dims the TCO until it is current", async () => {
    const {page} = await visit(`pages/layouts?${twoRegions}`);
    await waitForCurrentResults(page);
    await readColumns(page);
    const getCell = (row: string) => page.locator(`.sheet [data-row=${row}] .selected`);
    const hardware = await getCell("hardware").textContent();
    const readMap = () => page.locator(".map-canvas").textContent();
    await revealSection(page, "map");
    await expect.poll(readMap).toContain("manages 140");

    await page.evaluate("void (Worker.prototype.postMessage = () => {})");
    await page.getByRole("slider").first().press("End");
    await expect.poll(readMap).not.toContain("manages 140");
    expect(await getCell("hardware").textContent()).not.toBe(hardware);
    expect(await getCell("hardware").getAttribute("aria-busy")).toBeNull();
    expect(await page.locator(".sheet [data-row=tco] td:not(.selected, [aria-busy=true])").count()).toBe(0);
  });

  test("prices each number of hubs, exports the columns on screen and applies one", async () => {
    const {page, problems} = await visit(
      "pages/layouts?clusters=140&provider=aws&regions=us-east-1,eu-west-1,us-west-2"
    );
    await addOption(page, "2 hubs");
    await expect.poll(() => readTcos(page), SHEET_WAIT).toHaveProperty(["2 hubs"]);
    const tcos = await readTcos(page);
    expect(Object.keys(tcos).length).toBeGreaterThan(3);

    const svg = await downloadText(page, "Options as a slide (SVG)");
    for (const tco of Object.values(tcos)) expect(svg).toContain(`>${tco}<`);
    const rows = csvParse((await downloadText(page, "Export (CSV): Options")).slice(1));
    const amounts = Object.entries(tcos).map(([name, tco]) => [name, tco.replace(/\D/g, "")]);
    expect(rows.find(({Item}) => Item === "3-year TCO")).toMatchObject(Object.fromEntries(amounts));

    await useColumn(page, "2 hubs");
    await expect.poll(() => readHeadline(page)).toMatch(/^2 hubs costs/);
    expect(await readSelected(page)).toMatchObject({name: "2 hubs", tco: tcos["2 hubs"]});
    expect(problems).toEqual([]);
  });

  test("applies the selected layout to other pages and keeps the rationale typed in the decision memo", async () => {
    const {page, problems} = await visit(`pages/layouts?${twoRegions}`);
    const openPage = async (name: string) => {
      await page.getByRole("navigation", {name: "Pages"}).getByRole("link", {name, exact: true}).click();
      await waitForPageLoad(page);
    };
    await useColumn(page, "Regional");
    await expect.poll(() => readHeadline(page)).toMatch(/^Regional costs/);

    await openPage("Decision memo");
    expect((await readSelected(page))?.name).toBe("Regional");
    await page.getByRole("textbox", {name: "Rationale"}).fill("Smaller blast radius");
    await page.keyboard.press("Tab");

    await openPage("Overview");
    // In a what-if, the lead ends up judging the baseline's order, and the rail names the layout.
    await expect.poll(() => readHeadline(page)).toMatch(/in 2 regions .* The baseline's \d+ instances do not cover/);
    await expect.poll(() => page.locator(".rail-facts").textContent()).toMatch(/Option\s*Regional/);
    await openPage("Decision memo");
    expect(await page.getByRole("textbox", {name: "Rationale"}).inputValue()).toBe("Smaller blast radius");
    expect(problems).toEqual([]);
  });
});

describe("requirements on the Layouts page", () => {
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

    const {name = "", tco} = (await readColumns(page)).find(({isRecommended}) => isRecommended) ?? {};
    await useColumn(page, name);
    await expect.poll(() => readHeadline(page), SHEET_WAIT).toContain(`${name} costs`);
    await waitForCurrentResults(page);
    expect(await page.locator("#requirements").textContent()).not.toContain("Misses");
    expect((await readSelected(page))?.tco).toBe(tco);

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

    expect((await readSelected(page))?.tco).toBe(tco);
    expect(await page.locator("#requirements").textContent()).toContain("✓ Met in every month");
    expect(problems).toEqual([]);
  }, 180_000);
});
