/** Tests that the options of the comparison sheet share the plan's facts, and that the sheet fits its screen. */

import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {SETTLE_MS} from "../../src/components/state/store.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {formatPriceBookCsv} from "../../src/lib/model/cost/custom-price-book.js";
import {HYPERVISOR_LICENSE_PRICE_ID} from "../../src/lib/model/cost/licenses.js";
import {catalog, priceBook} from "../support/library.js";
import {enter, goTo, openAll, phoneViewport, readClusters, resize, settingsInAddress, visit} from "./browser.js";
import {reload} from "./page-load.js";
import {getBox, waitForPaint} from "./rendering.js";
import {
  addOption,
  computeTco,
  openOptionEditor,
  peekAtColumns,
  readColumns,
  readOptionNames,
  readOptions,
  readSelected,
  readTcos,
  SHEET_WAIT,
  useColumn
} from "./sheet.js";
import {findAxeViolations} from "./violations.js";

const plan: ScenarioInput = {
  clusters: 150,
  regions: [
    {name: "dc1", share: 0.5},
    {name: "dc2", share: 0.5}
  ],
  layout: "multi",
  basis: "demand",
  provider: "vsphere",
  hosts: "new",
  sizedFor: "first-order"
};
const AWS = "AWS (3-year commitment)";

const openLayouts = (input = plan) => visit(`pages/layouts${formatScenarioQuery(input, catalog)}`);

describe("options", () => {
  test("equal new plans after a license price and a fleet size are entered", async () => {
    const {page, problems} = await openLayouts();
    await addOption(page, "Regional");
    await addOption(page, AWS);
    const expectPlans = async (facts: ScenarioInput) => {
      const shared = {...plan, ...facts};
      const tcos = {
        Centralized: await computeTco(shared),
        Regional: await computeTco({...shared, layout: "regional"}),
        "Centralized on AWS": await computeTco({...shared, priceBook: "aws", commitment: "3yr"})
      };
      const read = async () => Object.fromEntries((await readOptions(page)).map(({name, tco}) => [name, tco]));
      await expect.poll(read, SHEET_WAIT).toEqual(tcos);
      return Object.values(tcos);
    };
    const before = await expectPlans({});

    await goTo(page, "Cost");
    await openAll(page, "#not-included");
    await page.getByLabel(/^Hypervisor license per physical core/).fill("190");
    await page.keyboard.press("Enter");
    await expect.poll(() => settingsInAddress(page).prices).toContain(":190");
    await goTo(page, "Decision memo");
    const prices = {[HYPERVISOR_LICENSE_PRICE_ID]: 190};
    const licensed = await expectPlans({prices});
    // A cloud needs no hypervisor license.
    expect(licensed.map((tco, index) => tco === before[index])).toEqual([false, false, true]);

    await enter(page, "Workload clusters", "450");
    await expectPlans({prices, clusters: 450});
    expect(problems).toEqual([]);
  }, 360_000);

  test("give back the link's plan and its imported price book after a visit to a cloud", async () => {
    const {page, problems} = await visit(
      `pages/cost${formatScenarioQuery({...plan, ownBook: "ours.csv"}, catalog)}#books`
    );
    const book = formatPriceBookCsv(await priceBook("onprem")).replace(
      /(?<=^onprem\/usd-per-kwh,.*),0\.146,/m,
      ",0.25,"
    );
    await page.evaluate((text) => localStorage.setItem("headroom.book.ours.csv", text), book);
    await reload(page);
    const tcos = await readTcos(page);
    const settings = settingsInAddress(page);
    expect(settings.ownBook).toBe("ours.csv");
    expect(tcos["New servers"]).not.toBe(await computeTco(plan));

    await useColumn(page, "AWS");
    await expect.poll(() => settingsInAddress(page).priceBook).toBe("aws");
    expect(settingsInAddress(page)).not.toHaveProperty("ownBook");
    // The link alone must remember the price book of the other place.
    await page.evaluate(() => sessionStorage.clear());
    await reload(page);
    expect(await readTcos(page)).toMatchObject({"New servers": tcos["New servers"], AWS: tcos.AWS});

    await useColumn(page, "New servers");
    await expect.poll(() => settingsInAddress(page)).toEqual(settings);
    expect(await readTcos(page)).toEqual(tcos);
    expect(problems).toEqual([]);
  }, 360_000);

  test("show what they change, and can be removed and restored", async () => {
    const {page, problems} = await openLayouts();
    await addOption(page, AWS);
    const dialog = await openOptionEditor(page, "Centralized on AWS");
    expect(await dialog.getByRole("listitem").locator("span").allTextContents()).toEqual([`Runs on ${AWS}`]);
    expect(await findAxeViolations(page)).toEqual([]);

    await dialog.getByRole("button", {name: "Remove option"}).click();
    await expect.poll(() => readOptionNames(page), SHEET_WAIT).toEqual(["Centralized"]);

    await page.locator(".toast").getByRole("button", {name: "Undo"}).click();
    await expect.poll(() => readOptionNames(page), SHEET_WAIT).toEqual(["Centralized", "Centralized on AWS"]);
    expect(problems).toEqual([]);
  });
});

describe("the sheet", () => {
  const readPositions = (page: Page) =>
    page
      .locator(".sheet [data-row=head] th")
      .evaluateAll((all) =>
        all.map((cell) => [cell.querySelector("b")?.textContent, Math.round(cell.getBoundingClientRect().x)])
      );

  test("keeps its columns in place during a drag, while all of them follow it", async () => {
    const {page, problems} = await openLayouts();
    await addOption(page, AWS);
    await expect.poll(() => readOptions(page), SHEET_WAIT).toHaveLength(2);
    const positions = await readPositions(page);
    const before = await readColumns(page);
    expect(before.length).toBeGreaterThan(3);

    // A slider that rests would settle, which ends the drag for the sheet.
    await page.evaluate(`{
      const {setTimeout} = window;
      window.setTimeout = (callback, ms) => setTimeout(callback, ms === ${SETTLE_MS} ? 1e9 : ms);
      undefined;
    }`);
    const {x, y, width, height} = await getBox(page.getByRole("slider").first());
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    for (const share of [0.05, 0.3, 0.6, 0.9]) {
      await page.mouse.move(x + share * width, y + height / 2, {steps: 3});
      await waitForPaint(page);
      expect(await readPositions(page)).toEqual(positions);
    }

    const clusters = await readClusters(page);
    const readCloud = async () => (await peekAtColumns(page)).find(({name}) => name.endsWith("AWS"))?.tco;
    await expect
      .poll(readCloud, SHEET_WAIT)
      .toBe(await computeTco({...plan, clusters, priceBook: "aws", commitment: "3yr"}));
    expect((await peekAtColumns(page)).filter(({tco}, index) => tco === before[index]?.tco)).toEqual([]);
    expect(await readPositions(page)).toEqual(positions);

    await page.mouse.up();
    expect((await readSelected(page))?.tco).toBe(await computeTco({...plan, clusters}));
    expect(problems).toEqual([]);
  });

  test("fits five columns at 1440 px, and compares two on a phone", async () => {
    const {page, problems} = await openLayouts();
    await addOption(page, AWS);
    await addOption(page, "NKP guide's sizing");
    await expect.poll(() => readColumns(page), SHEET_WAIT).toHaveLength(5);
    const findOverflows = () =>
      page
        .locator("html, .sheet .table, .sheet :is(th, td)")
        .evaluateAll((all) =>
          all.flatMap((each) => (each.scrollWidth > each.clientWidth ? each.textContent.slice(0, 60) : []))
        );
    expect(await findOverflows()).toEqual([]);

    const columns = await readColumns(page);
    const selected = columns.find(({isSelected}) => isSelected)?.name;
    const readShown = () => page.locator(".sheet [data-row=head] th:visible > b").allTextContents();
    await resize(page, phoneViewport);
    expect(await readShown()).toEqual([selected, expect.any(String)]);

    await page.getByLabel("Compare with").selectOption({label: "Centralized on AWS"});
    expect(await readShown()).toEqual([selected, "Centralized on AWS"]);
    expect(await page.locator(".sheet [data-row=tco] td:visible").count()).toBe(2);
    expect(await findOverflows()).toEqual([]);
    expect(problems).toEqual([]);
  });
});
