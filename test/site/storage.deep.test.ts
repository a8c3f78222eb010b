import {csvParse} from "d3";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {fioFile, fioJob} from "../operations/health-check/fio-results.js";
import {headroom} from "../support/headroom.js";
import {downloadText, enter, openDrawer, visit} from "./browser.js";
import {TODAY} from "./clock.js";
import {getBox, waitUntilStable} from "./rendering.js";

const QUERY = "?clusters=900&regions=us-west,eu&centraliseMetrics=true&provider=aws&start=2030-01-01&horizon=12";
const FLAGS = `--clusters 900 --regions us-west,eu --centralize-metrics true --provider aws --start 2030-01-01 --horizon 12 --today ${TODAY}`;

const findForecastColumn = (page: Page) => page.locator("#disks").getByRole("columnheader", {name: "By January 2030"});
const readCsv = (csv: string) => csvParse(csv.slice(1));

describe("the IOPS and network page", () => {
  test("exports the same tables as the CLI", async () => {
    const {page, problems} = await visit(`pages/targets${QUERY}`);
    for (const table of ["storage", "network"]) {
      const exported = await downloadText(page, `Export CSV: ${table}`);
      expect(readCsv(exported).length).toBeGreaterThan(4);
      expect(exported).toBe(headroom(...`bom --table ${table} --format csv ${FLAGS}`.split(" ")).stdout);
    }
    expect(problems).toEqual([]);
  });

  test("gives the targets at the end of the forecast in one column", async () => {
    const {page, problems} = await visit("pages/targets?clusters=60&platform=rancher&provider=vsphere&hosts=new");
    const rows = readCsv(await downloadText(page, "Export CSV: storage"));
    const etcd = rows.find((row) => row["Pass criteria"]) ?? {};
    const [, final = ""] = Object.entries(etcd).find(([heading]) => heading.startsWith("Each volume by")) ?? [];
    const later = Number(/([\d,]+) IOPS/.exec(final)?.[1]?.replaceAll(",", ""));

    expect(later).toBeGreaterThan(Number(etcd["Min. write IOPS per volume"]));
    await expect
      .poll(() => page.locator("#disks tbody tr").first().locator("[data-label^=By]").textContent())
      .toContain(`${later.toLocaleString("en-US")} IOPS`);
    expect(problems).toEqual([]);
  });

  test("explains every limit of a cloud disk", async () => {
    const {page} = await visit("pages/targets?clusters=60&provider=aws");
    for (const number of await page.locator("#disks tbody tr").first().getByRole("button").all()) {
      await number.click();
      expect(await page.locator("#explain-title").textContent()).toContain(
        (await number.textContent())?.replace("≤ ", "")
      );
      await page.keyboard.press("Escape");
    }
  });

  test("judges a typed latency or a fio result, and rejects invalid ones", async () => {
    const {page, problems} = await visit("pages/targets?clusters=300&s.latency=15");
    const section = page.locator("#your-disk");
    const field = section.getByRole("textbox");
    const upload = (text: string) =>
      section
        .locator("input[type=file]")
        .setInputFiles({name: "fio.json", mimeType: "application/json", buffer: Buffer.from(text)});
    await section.getByText("Your 15 ms disk fails the 10 ms requirement.").waitFor();
    expect(await downloadText(page, "Export CSV: storage")).toContain("Your 15 ms disk fails the 10 ms requirement.");

    await field.fill("300");
    await section.getByText("Your 300 ms disk is too slow for this fleet.").waitFor();
    await upload("{}");
    await section.getByText(/fio\.json: not a fio result/).waitFor();
    expect(await field.inputValue()).toBe("300");

    await field.fill("fast");
    await field.press("Enter");
    await section.getByText(/a number from 0\.01/).waitFor();
    await upload(fioFile(fioJob()));
    await expect.poll(() => field.inputValue()).toMatch(/^[\d.]+$/);
    await expect.poll(() => new URL(page.url()).searchParams.get("etcdDiskMs")).toBe(await field.inputValue());
    expect(problems).toEqual([]);
  });
});

describe("the license note", () => {
  test("leads from the Overview to the license prices, and disappears once all are entered", async () => {
    const {page} = await visit("?clusters=300");
    await page
      .getByRole("link", {name: /^before .*licenses/})
      .first()
      .click();
    await page.locator("#not-included").getByRole("heading").first().waitFor();

    const licensed = await visit("?clusters=300&prices=onprem/licence-usd-per-core:350&licences=managementVcpu:70");
    await licensed.page.locator(".key-figures").waitFor();
    expect(await licensed.page.getByRole("link", {name: /^before .*licenses/}).count()).toBe(0);
  });
});

describe("the requirements per volume", () => {
  test("draw etcd's expected peak below its minimum", async () => {
    const {page} = await visit("pages/targets", {example: true});
    await findForecastColumn(page).waitFor(); // The forecast redraws the table.
    await waitUntilStable(page);
    const etcd = page.locator("#disks tr", {hasText: "Dedicated etcd"});
    const read = async (label: string) =>
      Number((await etcd.locator(`[data-label="${label}"]`).innerText()).replace(/\D/g, ""));
    const meter = etcd.locator(".meter");
    const bar = await getBox(meter);
    const peak = await getBox(meter.locator("i:not(.later)"));
    const tickPx = await meter.evaluate((element) => Number.parseFloat(getComputedStyle(element, "::after").left));

    const drawn = peak.width / tickPx;
    expect(peak.x).toBe(bar.x);
    expect(drawn).toBeCloseTo((await read("Expected peak write IOPS")) / (await read("Min. write IOPS")), 1);
  });

  test("have a column for the forecast only if it changes a target", async () => {
    const {page} = await visit("pages/targets?clusters=60");
    await findForecastColumn(page).waitFor();

    await openDrawer(page);
    await enter(page, "Growth rate (%)", "0");
    await findForecastColumn(page).waitFor({state: "detached"});
    expect(await page.locator("#disks table").innerText()).not.toContain("Same");
  });
});
