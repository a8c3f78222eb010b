// Checks in the browser that the BOM on screen is the one that is exported, also in the middle of a change.

import {sum} from "d3-array";
import {csvParse} from "d3-dsv";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {formatAddress} from "../../src/lib/inputs/scenario/address.js";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {commandOutput} from "../support/cli-files.js";
import {downloadText, exportBom, openAll, openPools, readText, visit} from "./browser.js";
import {TODAY} from "./clock.js";
import {scrollIntoView, waitForCurrentResults} from "./rendering.js";

const telco =
  "clusters=640&machines=9000&to=1100&by=2028-12&regions=Frankfurt:0.7,Madrid:0.3&layout=hierarchical&basis=demand&etcdNodes=own&objectRetentionDays=396&centraliseMetrics=true";

const readNumbers = (text: string, pattern: RegExp): number[] =>
  [...text.matchAll(pattern)].map(([, digits = ""]) => Number(digits.replaceAll(",", "")));
const sumColumn = (csv: string, column: string): number => sum(csvParse(csv.slice(1)), (row) => Number(row[column]));

/** Moves the Clusters slider without releasing it. */
async function startDrag(page: Page): Promise<void> {
  const box = await page.getByRole("slider", {name: "Clusters"}).boundingBox();
  if (!box) throw new Error("the slider is not visible");
  await page.mouse.move(box.x + box.width * 0.5, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.6, box.y + box.height / 2);
}

describe("the BOM on screen", () => {
  test.each([
    ["a first order", telco],
    ["a link from 0.6.0", `${telco}&v=13`]
  ])("of %s is in the export, and no pool grows before its runway ends", async (_, query) => {
    const {page} = await visit(`?${query}`);
    await waitForCurrentResults(page);
    const figures = await readText(page, ".key-figures");
    expect([sumColumn(await exportBom(page), "Total vCPU")]).toEqual(readNumbers(figures, /([\d,]+)\s+vCPU/g));

    const bill = await visit(`pages/bill?${query}`);
    await openPools(bill.page);
    await waitForCurrentResults(bill.page);
    const grows = readNumbers(await readText(bill.page, ".pool-table"), /Grows at ([\d,]+)/g);
    expect([Math.min(...grows)]).toEqual(readNumbers(figures, /Capacity: ([\d,]+)/g));
  });

  test("of a link from 0.6.0 is for today's fleet, until it is sized for growth", async () => {
    const readCliVcpu = async (sizedFor: string) => {
      const flags = `--scenario http://127.0.0.1/?${telco}&v=13 --sized-for ${sizedFor} --today ${TODAY}`;
      return sumColumn(await commandOutput(`bom --format csv ${flags}`), "Total vCPU");
    };
    const [today, ordered] = [await readCliVcpu("today"), await readCliVcpu("first-order")];
    expect(ordered).toBeGreaterThan(today);

    const {page} = await visit(`?${telco}&v=13`);
    const readVcpu = async () => readNumbers(await readText(page, ".key-figures"), /([\d,]+)\s+vCPU/g)[0];
    expect(await readVcpu()).toBe(today);

    await page.getByRole("button", {name: "Size for growth"}).click();
    await expect.poll(readVcpu).toBe(ordered);
  });

  test("adds up in the tier table with the guide's sizing", async () => {
    const {page} = await visit("", {example: true});
    await page.getByRole("combobox", {name: "Sizing method"}).selectOption("guide");
    await expect.poll(() => readText(page, ".key-figures")).toContain("1,866");
    await waitForCurrentResults(page);

    const tiers = await page.locator(".tier-table tbody .size + .numeric").allTextContents();
    expect(sum(readNumbers(tiers.join(" "), /(\d[\d,]*)/g))).toBe(1_866);
    expect(await readText(page, ".next-steps li")).toContain("Reserve 1,866 vCPU");
  });

  test("dims what depends on the server while a slider moves", async () => {
    const {page} = await visit("?clusters=250&provider=vsphere&hosts=new");
    await waitForCurrentResults(page);
    const isUpfrontDimmed = () =>
      page
        .getByText("Upfront (CapEx)")
        .first()
        .evaluate((label) =>
          Boolean(label.closest("[aria-busy=true]") ?? label.parentElement?.querySelector("[aria-busy=true]"))
        );

    await startDrag(page);
    expect(await isUpfrontDimmed()).toBe(true);
    await page.mouse.up();
    await expect.poll(isUpfrontDimmed).toBe(false);
  });
});

describe("a download right after a change", () => {
  const query = "clusters=250&provider=vsphere&hosts=new&regions=us,eu";

  test.each([
    ["pages/cost", "Export CSV: cost by year"],
    ["pages/orders", "Export orders (CSV)"],
    ["pages/bill", "Export BOM (CSV)"],
    ["pages/targets", "Export CSV: storage"],
    ["", "Architecture diagram (SVG)"]
  ])("on %j has the new plan in %s", async (path, name) => {
    const {page} = await visit(`${path}?${query}`);
    await openAll(page, "#observablehq-main .menu");
    await scrollIntoView(page.getByRole("button", {name}).first());
    await waitForCurrentResults(page);
    const before = await downloadText(page, name);

    // One task changes the fleet and clicks, so that the page cannot catch up in between.
    const file = page.waitForEvent("download");
    await page
      .getByRole("button", {name, includeHidden: true})
      .first()
      .evaluate((button: HTMLElement) => {
        const slider = document.querySelector("input[type=range]") as HTMLInputElement;
        // A small step could leave the same four servers, and so the same cost.
        slider.valueAsNumber = Number(slider.max);
        slider.dispatchEvent(new Event("input", {bubbles: true}));
        button.click();
      });
    const early = await (await (await file).createReadStream()).toArray();

    await waitForCurrentResults(page);
    const settled = await downloadText(page, name);
    expect(settled).not.toBe(before);
    expect(Buffer.concat(early).toString()).toBe(settled);
  });
});

describe("a compressed link", () => {
  const address = formatAddress(
    `?clusters=123&v=${CURRENT_DEFAULTS_VERSION}&d.reason=${Array.from({length: 900}, (_, index) => index).join("+")}`
  );

  test("removes the warning about its incomplete form", async () => {
    const {page} = await visit(address.replace(/#.*/, ""));
    await expect.poll(() => readText(page, ".link-message")).toContain("incomplete");

    await page.evaluate((hash) => location.assign(hash), address.slice(address.indexOf("#")));
    await expect.poll(() => readText(page, "h1")).toContain("123 clusters");
    expect(await page.locator(".link-message").textContent()).toBe("");
  });

  test("is refused if it has far more settings than a plan", async () => {
    const {page} = await visit(formatAddress(`?v=14${"&a=1".repeat(700_000)}`));
    expect(await readText(page, ".link-message")).toContain("too many settings");
  });
});
