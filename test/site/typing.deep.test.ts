import type {Locator, Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {
  clickInRail,
  downloadText,
  enter,
  goTo,
  openAll,
  openDrawer,
  openPools,
  paths,
  settingsInAddress,
  visit
} from "./browser.js";
import {waitForCurrentResults} from "./rendering.js";

/** A box applies its text after this pause. */
const TYPING_PAUSE_MS = 500;
const PLAN = "clusters=150&machines=3300&provider=vsphere&hosts=new&centraliseMetrics=true&budget=250000";
const currencies = {dollars: "", euros: "&currency=EUR:0.92"};

async function retype(box: Locator, text: string): Promise<void> {
  await box.fill("");
  await box.fill(text);
  await box.blur();
}

/** Types each box's value back into it, and then each numeric placeholder. Returns the faults and the boxes tried. */
async function echoBoxes(page: Page, within: string): Promise<{faults: string[]; count: number}> {
  const faults: string[] = [];
  const boxes = page.locator(`input[type=text]:visible:enabled:not([readonly])${within}`);
  const readSettings = () => Object.entries(settingsInAddress(page)).sort().join(" ");
  const describeBox = (box: Locator) =>
    box.evaluate((input: HTMLInputElement) => ({
      name: input.ariaLabel ?? input.labels?.[0]?.textContent ?? input.id,
      value: input.value,
      placeholder: input.placeholder,
      isRefused: input.ariaInvalid === "true"
    }));

  let count = 0;
  for (const key of ["value", "placeholder"] as const)
    for (let index = 0; index < (await boxes.count()); index++) {
      const box = boxes.nth(index);
      const {name, [key]: text, value} = await describeBox(box);
      if (key === "value" ? !text : value || !/^\W*\d[\d,.]*%?$/.test(text)) continue;

      count++;
      const before = readSettings();
      await retype(box, text);
      await waitForCurrentResults(page);
      if (index < (await boxes.count()) && (await describeBox(box)).isRefused) faults.push(`${name} refuses ${text}`);
      const after = readSettings();
      if (key === "value" && after !== before) faults.push(`${name} changes the plan at ${text}: ${after}`);
    }
  return {faults, count};
}

describe.each(Object.entries(currencies))("a box in %s accepts what it shows", (_, currency) => {
  test("on every page", async () => {
    const faults: string[] = [];
    let count = 0;
    for (const path of paths) {
      const {page} = await visit(`${path}?${PLAN}${currency}`);
      await openAll(page, "#observablehq-main details:has(input[type=text])");
      if (await page.locator(".pool-name").count()) await openPools(page);
      const found = await echoBoxes(page, ":not(.rail *)");
      faults.push(...found.faults.map((fault) => `${path}: ${fault}`));
      count += found.count;
      await page.close();
    }
    expect(faults).toEqual([]);
    expect(count).toBeGreaterThan(20);
  });

  test("in the rail and the settings", async () => {
    const {page} = await visit(`pages/limits?${PLAN}${currency}`);
    await openDrawer(page);
    await openAll(page, ".drawer details");
    const {faults, count} = await echoBoxes(page, ":is(.rail *)");
    expect(faults).toEqual([]);
    expect(count).toBeGreaterThan(20);
  });
});

describe("typing slowly", () => {
  async function openHostPrice() {
    const {page} = await visit(`?clusters=150&provider=vsphere&hosts=new${currencies.euros}`);
    const row = page.locator('.fact[data-fact="server"]');
    const box = row.getByRole("textbox");
    await waitForCurrentResults(page);
    const before = settingsInAddress(page);
    await box.pressSequentially("33");
    await expect.poll(() => settingsInAddress(page)).not.toEqual(before);
    return {page, row, box, before};
  }

  test("leaves the plan as it was if the final text is refused", async () => {
    const {page, box, before} = await openHostPrice();
    await box.pressSequentially("x");
    await box.blur();
    await expect.poll(() => settingsInAddress(page)).toEqual(before);
    await waitForCurrentResults(page);
    expect([await box.inputValue(), await box.getAttribute("aria-invalid")]).toEqual(["33x", "true"]);
  });

  test("keeps the value on Confirm, as one undo step", async () => {
    const {page, row, box, before} = await openHostPrice();
    await row.getByText(/33 EUR is [\d,]+× lower/).waitFor();
    await box.pressSequentially(",100");
    await page.waitForTimeout(2 * TYPING_PAUSE_MS);
    await row.getByRole("button", {name: /^Confirm/}).click();
    await row.getByRole("button", {name: /^Reopen/}).waitFor();
    expect(await box.inputValue()).toMatch(/^33,?100$/);

    await page.keyboard.press("Control+z");
    await expect.poll(() => settingsInAddress(page)).toEqual(before);
  });
});

test.each([
  ["the example", "", 3_000],
  ["the example", "", 400],
  ["a plan", "?clusters=500", 400]
])("in %s%s, %d machines and 35 clusters give one fleet in either order", async (_, query, machines) => {
  const entries = [
    ["Machines", String(machines)],
    ["Workload clusters", "35"]
  ] as const;
  const results = [];
  for (const order of [entries, entries.toReversed()]) {
    const {page} = await visit(`pages/limits${query}`, {example: true});
    for (const [name, text] of order) await enter(page, name, text);
    await expect.poll(() => settingsInAddress(page)).toMatchObject({clusters: "35", machines: String(machines)});
    results.push(settingsInAddress(page));
  }
  expect(results[0]).toEqual(results[1]);
});

test("a disk or a count that would be misread is refused", async () => {
  const {page} = await visit("pages/bill?clusters=120");
  await openPools(page);
  const before = settingsInAddress(page);
  const disk = page.locator(".pool-disk").first();
  for (const [box, text] of [
    [disk, "200,5"],
    [disk, "1 TB"],
    [page.locator("#field-workload-clusters"), "+20"]
  ] as const) {
    await box.selectText();
    await box.pressSequentially(text);
    await box.blur();
    expect(await box.getAttribute("aria-invalid"), text).toBe("true");
  }
  expect(settingsInAddress(page)).toEqual(before);
});

test("Show my plan takes the click that corrects an error", async () => {
  const {page} = await visit("", {example: true});
  await page.getByRole("button", {name: "Plan your fleet"}).first().click();
  const box = page.getByRole("dialog").getByRole("textbox").first();
  await retype(box, "many");
  await box.fill("35");
  await page.getByRole("button", {name: "Show my plan"}).click({delay: 100});
  await expect.poll(() => settingsInAddress(page).clusters).toBe("35");
});

describe("a reload keeps", () => {
  test("the memo's text up to the last key", async () => {
    const {page} = await visit("pages/memo");
    for (const name of ["Rationale", "Decision requested"]) {
      const box = page.getByRole("textbox", {name});
      await box.fill("Agree");
      const reloaded = page.waitForEvent("load");
      await box.evaluate((element) => {
        element.addEventListener("input", () => location.reload());
      });
      await page.keyboard.type("d");
      await reloaded;
      await expect.poll(() => box.inputValue(), {message: name}).toBe("Agreed");
    }
  });

  test("the optional files", async () => {
    const {page} = await visit("pages/configuration");
    const show = () => openAll(page, "details:has(.optional-files)");
    const boxes = page.locator(".optional-files input");
    await openAll(page, "#observablehq-main > details");
    await boxes.nth(1).check();
    await page.reload();
    await openAll(page, "#observablehq-main > details");
    await boxes.first().waitFor({state: "attached"});
    await show();
    expect([await boxes.nth(0).isChecked(), await boxes.nth(1).isChecked()]).toEqual([false, true]);
  });
});

test("the rail warns when a slider takes a row past its target, and the fleet table stays readable", async () => {
  const fleet =
    "classes=Stores:120:1:2@Warsaw,Test:20:1:4@Dublin&regions=Warsaw,Dublin&profileGrowth=Stores:300 by 2028-12";
  const {page} = await visit(`pages/limits?${fleet}`, {viewport: {width: 1_180, height: 720}});
  await enter(page, "Workload clusters", "700");
  await page.getByText("The growth targets shrink Stores in Warsaw from 600 to 300.").waitFor();

  await clickInRail(page, "Fleet table");
  const cells = page.locator(".fleet-tables input:visible");
  await cells.first().waitFor();
  const clipped = await cells.evaluateAll((all: HTMLInputElement[]) =>
    all.flatMap((cell) => (cell.scrollWidth > cell.clientWidth ? cell.ariaLabel : []))
  );
  expect(clipped).toEqual([]);
});

test("after an approval, a price and a server apply to later orders, and the order keeps its amount", async () => {
  const {page} = await visit("pages/orders?clusters=150&provider=vsphere&hosts=new&server=32x512:7.68TB@21500");
  await page.getByRole("button", {name: "Mark as approved"}).first().click();
  await expect.poll(() => settingsInAddress(page).approved).toBeDefined();
  await goTo(page, "BOM");
  const row = page.locator(".purchases tbody tr").first();
  await row.getByText("For later orders:").waitFor();

  await retype(row.getByRole("textbox", {name: /^Price/}), "$18,000");
  await waitForCurrentResults(page);
  expect(await row.textContent()).toContain("$21,500");
  expect(await downloadText(page, "Purchase list")).toMatch(/,4,servers,21500,Once,86000,/);

  await row.getByRole("combobox", {name: /^Cores/}).selectOption("48");
  await waitForCurrentResults(page);
  expect(await row.textContent()).toContain("$21,500");
  expect(await row.getByRole("combobox", {name: /^Cores/}).inputValue()).toBe("48");
});
