import {csvParse} from "d3-dsv";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {downloadText, goTo, readHeadline, visit} from "./browser.js";
import {getBox, pressEach, waitUntilStable} from "./rendering.js";

const getMap = (page: Page) => page.getByRole("application", {name: "Scale map"});
const readoutFigures = (page: Page) => page.locator(".readout button.number").allTextContents();
const readTicks = (page: Page) =>
  getMap(page)
    .locator("svg text")
    .evaluateAll((texts) =>
      texts.flatMap((text) => (/^[\d,.]+(,\d{3}|k)$/.test(text.textContent ?? "") ? text.outerHTML : []))
    );

async function fleetInRail(page: Page): Promise<string> {
  const [clusters, machines] = await page
    .locator(".slider-head input")
    .evaluateAll((boxes) => boxes.map((box) => (box as HTMLInputElement).value));
  return `${clusters} clusters, ${machines} machines`;
}

describe("the Scale map page", () => {
  test("moves the fleet marker with a slider and selects a fleet by click or keyboard", async () => {
    const {page, problems} = await visit("pages/scale", {example: true});
    await waitUntilStable(page);
    expect(await readHeadline(page)).toMatch(/^No new management cluster through \w+ \d{4} 1,800 clusters need 3 /);

    // The slider is held down, so nothing has settled yet.
    const dot = getMap(page).locator(".fleet-dot");
    const before = Number(await dot.getAttribute("cx"));
    const ticks = await readTicks(page);
    const slider = await page.getByRole("slider").first().boundingBox();
    await page.mouse.move((slider?.x ?? 0) + 0.58 * (slider?.width ?? 0), (slider?.y ?? 0) + (slider?.height ?? 0) / 2);
    await page.mouse.down();
    await expect.poll(async () => Number(await dot.getAttribute("cx"))).toBeGreaterThan(before);
    expect(await page.locator(".stale").count()).toBe(0);
    await page.mouse.up();
    await waitUntilStable(page);
    expect(await readTicks(page)).toEqual(ticks);

    await getMap(page).hover({position: {x: 300, y: 300}});
    const pointed = await page.locator(".readout b").textContent();
    await getMap(page).click({position: {x: 300, y: 300}});
    await expect.poll(() => fleetInRail(page)).toBe(pointed);

    await waitUntilStable(page);
    await pressEach(page, ["ArrowUp", "ArrowRight"]);
    const stepped = await page.locator(".readout b").textContent();
    expect(stepped).not.toBe(pointed);
    await page.keyboard.press("Enter");
    await expect.poll(() => fleetInRail(page)).toBe(stepped);
    expect(problems).toEqual([]);
  });

  test("plans fleets far from the user's only once all scale tiers are shown", async () => {
    const prepare = () => {
      const {postMessage} = Worker.prototype;
      const seen = Object.assign(window, {largest: 0});
      Worker.prototype.postMessage = function (message) {
        if (message.name === "fleets")
          for (const {clusters} of message.args[0]) seen.largest = Math.max(seen.largest, clusters);
        postMessage.call(this, message);
      };
    };
    const {page, problems} = await visit("pages/scale?clusters=60&machines=900&growthPercent=0&scaleOutAt=100", {
      prepare
    });
    await waitUntilStable(page);
    const near = await getMap(page).locator("svg text").allTextContents();
    expect(await page.evaluate("largest")).toBe(600);
    expect(near).not.toContain("Extreme");

    await page.getByLabel("Show all scale tiers").check();
    await waitUntilStable(page);
    expect(await page.evaluate("largest")).toBe(10_000);
    expect(await getMap(page).locator("svg text").allTextContents()).toEqual(
      expect.arrayContaining(["Small", "Extreme"])
    );

    await page.getByLabel("Show all scale tiers").uncheck();
    await waitUntilStable(page);
    expect(await getMap(page).locator("svg text").allTextContents()).toEqual(near);
    expect(problems).toEqual([]);
  });

  // 100 clusters that grow 20% a year are 173 after three years, 249 after five and 299 after six.
  test.each([
    [150, "144 clusters, in January 2029"],
    [270, "271 clusters, in 2032"],
    [1_000, "1,001 clusters, not within 10 years"]
  ])("marks the next management cluster with a cap of %d clusters", async (cap, when) => {
    const {page} = await visit(
      `pages/scale?clusters=100&machines=500&growthPercent=20&scaleOutAt=${cap}&sizedFor=today`
    );
    await waitUntilStable(page);
    const lines = await page.locator(".map-tag").first().locator("text").allTextContents();
    expect(lines.join(" ")).toBe(`Next management cluster as it grows to ${when}`);
  });

  test("gives the exact plan on both sides of a boundary, on hover and on click", async () => {
    const {page, problems} = await visit(
      "pages/scale.html?clusters=120&machines=1000&basis=demand&growthPercent=0&scaleOutAt=199"
    );
    await waitUntilStable(page);
    const readFigures = () =>
      page.locator(".readout dd").evaluateAll((cells) => cells.map((cell) => cell.firstChild?.textContent));

    // The cells to the right of the fleet end at 150 and 200 clusters, and the cap is 199.
    for (const [clusters, count] of [
      [150, "1"],
      [200, "2"]
    ]) {
      await getMap(page).focus();
      const dot = await getBox(getMap(page).locator(".fleet-dot"));
      const x = dot.x + dot.width / 2 + 8;
      const y = dot.y + dot.height / 2 + 2;
      await page.mouse.move(x, y);
      const hovered = await readFigures();
      expect(hovered[0]).toBe(count);

      await page.mouse.click(x, y);
      await waitUntilStable(page);
      expect(await fleetInRail(page)).toBe(`${clusters} clusters, 1,000 machines`);
      expect(await readoutFigures(page)).toEqual(hovered);
    }
    expect(problems).toEqual([]);
  });

  test("shows the same cost as its CSV export and the Overview in the display currency", async () => {
    // This fleet is a corner of the coarse grid of all tiers, so the export always has it.
    const query = "?clusters=70&machines=1000&provider=aws&currency=EUR:0.92&sizedFor=today";
    const {page, problems} = await visit(`pages/scale.html${query}`);
    await page.getByLabel("Show all scale tiers").check();
    await page.getByRole("button", {name: "Cost", exact: true}).click();
    await waitUntilStable(page);
    expect(await page.locator(".map-legend").textContent()).toContain("€");
    expect(await page.locator("#observablehq-main").textContent()).not.toContain("$");

    const [, vcpu = "", monthly = ""] = await readoutFigures(page);
    const rows = csvParse((await downloadText(page, "Export map (CSV)")).replace("\ufeff", ""));
    const row = rows.find(({Clusters, Machines}) => Clusters === "70" && Machines === "1000");
    expect(row?.vCPU).toBe(vcpu);
    expect(Math.round(Number(row?.["Monthly (EUR)"]))).toBe(Number(monthly.replace(/\D/g, "")));

    await goTo(page, "Overview");
    await page.locator(".key-figures").waitFor();
    const keyFigures = () => page.locator(".key-figures button.number").allTextContents();
    await expect.poll(keyFigures).toEqual(expect.arrayContaining([vcpu, monthly]));
    expect(problems).toEqual([]);
  });
});
