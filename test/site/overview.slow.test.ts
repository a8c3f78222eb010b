/** Tests the Overview page. */

import {sum} from "d3";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {addMonths, formatShortMonth, getFirstDayOfNextMonth} from "../../src/lib/model/base/forecast-dates.js";
import {formatSnapshot, lines} from "../support/cluster-snapshot.js";
import {downloadText, goTo, laptopViewport, openDrawer, phoneViewport, readHeadline, resize, visit} from "./browser.js";
import {findClippedElements} from "./clipped-elements.js";
import {TODAY} from "./clock.js";
import {findTemplateSyntax} from "./legibility.js";
import {getBox, revealSection, scrollIntoView, waitForCurrentResults} from "./rendering.js";
import {expectRoundedSum} from "./rounding.js";

const amount = (text: string | null) => Number(text?.replace(/[^\d.]/g, ""));
const textOf = async (page: Page, selector: string) =>
  ((await page.locator(selector).first().textContent()) ?? "").replace(/\s+/g, " ");
const keyFigure = (page: Page, name: string) => textOf(page, `.key-figures > :has(dt:text("${name}")) b`);
const focusedName = (page: Page) =>
  page.evaluate(() => document.activeElement?.ariaLabel ?? document.activeElement?.textContent);

describe("the Overview page", () => {
  test("shows the same capacity and exhaustion date in the summary, chart, action plan and table", async () => {
    const {page, problems} = await visit(
      "?clusters=50&to=200&centraliseMetrics=true&free=vcpu:64,memoryGiB:256&components=nkp-autoscaler:0,nkp-ceph:0,nkp-observer:0&sizedFor=today"
    );
    await revealSection(page, "details");
    const runway = await textOf(page, '.key-figures > :has(dt:text("Runway"))');
    const [, months, capacity] = /(\d+)\s+months?\s*Capacity: (\d+) clusters/.exec(runway) ?? [];
    const start = getFirstDayOfNextMonth(TODAY);
    const formatPattern = (monthsEarlier: number) =>
      formatShortMonth(addMonths(start, Number(months) - monthsEarlier)).replace(/\s/, "\\w* ");
    // The host arrives in the last month that starts within capacity, three months after it is ordered.
    const [date, order] = [0, 4].map(formatPattern);
    expect(await textOf(page, "#steps desc")).toMatch(
      new RegExp(`capacity of ${capacity} clusters in ${date}: .*memory`)
    );
    const step = ".next-steps li:has-text('1 more host')";
    expect(await textOf(page, step)).toMatch(new RegExp(`^By ${order}`));
    expect(await page.locator(`${step} a`).first().getAttribute("title")).toMatch(
      new RegExp(`runs out in ${date}, at ${capacity} workload clusters`)
    );
    expect(await textOf(page, ".utilization tbody tr")).toMatch(new RegExp(`of 256 GiB.*${capacity} clusters${date}`));
    expect(problems).toEqual([]);
  });

  test("leads with its management clusters and what it is sized for, and has no warning for the example or the default plan", async () => {
    for (const query of ["", "?clusters=60"]) {
      const {page} = await visit(query, {example: true, folded: false});
      await revealSection(page, "details");

      expect(await textOf(page, ".lead")).toMatch(
        /^One management cluster( per region)?[,.] [Ss]ized for [^.]+\.( Size for growth\.)?\s*$/
      );
      expect(await page.locator(".warning:not([hidden]), .level-warning").allTextContents()).toEqual([]);
    }
  });

  test("has under 950 words for the example, and a headline on a phone's first screen", async () => {
    const {page} = await visit("", {example: true});
    await revealSection(page, "layouts");
    await revealSection(page, "details");
    expect((await page.locator("body").innerText()).split(/\s+/).length).toBeLessThan(950);

    await resize(page, phoneViewport);
    await page.evaluate(() => scrollTo(0, 0));
    const {y, height} = await getBox(page.locator(".title"));
    expect(y + height).toBeLessThan(phoneViewport.height);
  });

  test("states a decisive risk on one line, and applies its remedy at the stated price", async () => {
    const {page} = await visit("?clusters=300&regions=Madrid,Milan&hosts=new&sizedFor=first-order", {
      viewport: laptopViewport
    });
    const remedy = page.locator(".headline-alert").getByRole("button", {name: "Compare with Regional"});
    await remedy.waitFor();
    await waitForCurrentResults(page);
    const alert = await textOf(page, ".headline-alert");
    expect((await getBox(page.locator(".headline-alert"))).height).toBeLessThan(35);
    const tco = amount(await textOf(page, '.key-figures [data-explain="summary.tcoUsd"]'));
    expect(alert).toContain("Losing Madrid leaves Milan unmanaged for 3 months.");

    await remedy.click();
    await remedy.waitFor({state: "detached"});
    await waitForCurrentResults(page);
    expect(amount(await textOf(page, '.key-figures [data-explain="summary.tcoUsd"]')) - tco).toBe(
      amount(/\+\$[\d,]+/.exec(alert)?.[0] ?? "")
    );
  });

  test("does not offer the NKP guide on another platform", async () => {
    const {page} = await visit("?clusters=300&platform=rancher", {folded: false});
    await revealSection(page, "layouts");

    await openDrawer(page);

    expect(
      await page
        .getByText(/guide|Sizing method/)
        .filter({visible: true})
        .allTextContents()
    ).toEqual([]);
  });

  test("keeps the key figures on one row and the menu whole at 1280 × 720 with Settings open", async () => {
    const {page} = await visit("", {example: true, viewport: laptopViewport});
    await openDrawer(page);
    await waitForCurrentResults(page);

    const tops = await page
      .locator(".key-figures > div")
      .evaluateAll((figures) => figures.map((figure) => figure.getBoundingClientRect().top));
    expect(new Set(tops).size).toBe(1);
    expect(await page.locator(".site .pages").evaluate((menu) => menu.scrollWidth - menu.clientWidth)).toBe(0);
  });

  test("lowers the TCO by the stated amount when a lower-cost option is selected", async () => {
    const {page, problems} = await visit("?clusters=15&provider=hetzner", {folded: false});
    await revealSection(page, "layouts");
    const [saving] = /−\$[\d,]+/.exec(await textOf(page, ".ways-to-save li:has-text('control plane nodes')")) ?? [
      "a saving"
    ];
    await page.getByRole("checkbox", {name: "Run the platform on the control plane nodes"}).check();
    await page.getByRole("button", {name: "Apply 1 saving"}).click();
    await expect.poll(() => keyFigure(page, "3-year TCO"), {timeout: 10_000}).toContain(saving);
    expect(problems).toEqual([]);
  });

  test("lets the user select bare metal, and then edit the servers and their price", async () => {
    const {page, problems} = await visit("pages/bill?clusters=15&platform=argo-cd&managementTopology=compact");
    await page.getByRole("button", {name: "Bare metal", exact: true}).click();
    await expect.poll(() => textOf(page, "h1"), {timeout: 10_000}).toContain("4 servers");
    await goTo(page, "Overview");
    expect(await textOf(page, ".tier-table tfoot")).toContain("3 nodes");

    await page.locator(".tier-table").getByRole("link", {name: "Servers"}).click();
    const cores = page.getByLabel(/^Cores per server/);
    await cores.focus();
    await cores.selectOption("32");
    await expect.poll(() => new URL(page.url()).searchParams.get("server")).toBe("32cores");

    const type = async (label: RegExp, text: string) => {
      await page.getByLabel(label).fill(text);
      await page.keyboard.press("Enter");
    };
    await type(/^Price per server/, "12500");
    await expect.poll(() => textOf(page, "h1"), {timeout: 10_000}).toContain("4 servers for $50,000");
    expect(await page.getByLabel(/^Price per server/).inputValue()).toBe("12500");
    await type(/^Servers in/, "2");
    await expect.poll(() => textOf(page, ".pool-alert"), {timeout: 10_000}).toContain("need 4 servers");
    expect(await page.getByLabel(/^Servers in/).inputValue()).toBe("2");
    expect(problems).toEqual([]);
  });

  test("shows tier costs that add up, in the display currency and with their sources", async () => {
    const {page} = await visit("?clusters=900&provider=metal3&etcdNodes=own&centraliseMetrics=true&currency=EUR:0.92", {
      folded: false
    });
    await revealSection(page, "layouts");
    await waitForCurrentResults(page);
    const costs = await page.locator(".tier-table tbody .cost").allTextContents();
    expect(costs.length).toBeGreaterThan(3);
    expectRoundedSum(costs.map(amount), amount(await textOf(page, ".tier-table tfoot .cost")));
    expect(await textOf(page, ".tier-table .servers .price b")).toBe(await keyFigure(page, "Upfront"));
    expect(await page.locator("#observablehq-main").textContent()).not.toContain("$");

    // Figures lead to their sources.
    await page.locator('.key-figures [data-explain^="cost.eachMonth"]').click();
    expect(await textOf(page, "dialog.explain h2")).toMatch(/^Why €/);
    await page.keyboard.press("Escape");
    await page.locator('[data-tier=etcd] [data-explain$=".iops"]').click();
    expect((await page.locator("dialog.explain").allInnerTexts()).join()).not.toMatch(/\.csv|headroom explain/);
    await page.getByText("CLI path and data files").click();
    await expect.poll(() => textOf(page, "dialog.explain .paths")).toMatch(/headroom explain .*data\/.*\.csv/);
  });

  test("explains the TCO and the capacity, and follows a change", async () => {
    const {page, problems} = await visit("?clusters=300&hosts=new");
    await waitForCurrentResults(page);
    const tco = '.key-figures [data-explain="summary.tcoUsd"]';
    const readTitle = async () => Math.round(amount(await textOf(page, "dialog.explain h2")));

    await page.locator(tco).click();
    expect(await readTitle()).toBe(amount(await textOf(page, tco)));
    expect(await textOf(page, "dialog.explain")).toMatch(/\w+ 20\d\d.*Monthly payments/s);
    expect(
      await page
        .locator("dialog.explain")
        .getByRole("link", {name: /by year/})
        .getAttribute("href")
    ).toContain("cost.html#payments");

    const before = await readTitle();
    await page.locator('input[type="range"]').first().press("End");
    await expect.poll(readTitle, {timeout: 30_000}).toBeGreaterThan(before);
    await page.keyboard.press("Escape");
    await waitForCurrentResults(page);

    const capacity = '.key-figures [data-explain="summary.capacityClusters"]';
    await page.locator(capacity).click();
    expect(await textOf(page, "dialog.explain h2")).toBe(`Why ${await textOf(page, capacity)}?`);
    expect(problems).toEqual([]);
  });

  test("updates the tier table live during a slider drag if it is in view, and otherwise afterward", async () => {
    const {page, problems} = await visit("?clusters=300&centraliseMetrics=true&provider=aws", {
      viewport: {width: 1440, height: 200}
    });
    await waitForCurrentResults(page);
    const total = '[data-explain="cost.eachMonth.plan"]';
    const dragAndCompareTotals = () =>
      page.evaluate(async (selector) => {
        const slider = document.querySelector("input[type=range]") as HTMLInputElement;
        for (let step = 0; step < 3; step++) {
          slider.stepUp(3);
          slider.dispatchEvent(new Event("input", {bubbles: true}));
          await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
        }
        const read = (section: string) => document.querySelector(`${section} ${selector}`)?.textContent;
        return read(".tier-table") === read(".key-figures");
      }, total);

    expect(await dragAndCompareTotals()).toBe(false);
    await waitForCurrentResults(page);
    expect(await textOf(page, `.tier-table ${total}`)).toBe(await textOf(page, `.key-figures ${total}`));
    await expect.poll(() => page.locator("#bill [aria-busy=true]").count()).toBe(0);

    await scrollIntoView(page.locator(".tier-table"));
    await waitForCurrentResults(page);
    expect(await dragAndCompareTotals()).toBe(true);
    expect(problems).toEqual([]);
  });

  test("shows changes in capacity runway and TCO as pending until the baseline plan's forecast is ready", async () => {
    const {page} = await visit("?clusters=300&p.baseline=clusters%3D111");
    await page.addInitScript(`
      sessionStorage.clear(); // The first visit's results would make the forecast unnecessary.
      const gate = new Promise((resolve) => (window.releaseBaseline = resolve));
      const {postMessage} = Worker.prototype;
      Worker.prototype.postMessage = async function (message) {
        if (message.input?.clusters === 111) await gate;
        postMessage.call(this, message);
      };`);
    await page.reload();
    await expect.poll(() => keyFigure(page, "TCO")).toContain("comparing…");
    expect(await keyFigure(page, "Runway")).toContain("comparing…");

    await page.evaluate("releaseBaseline()");
    await waitForCurrentResults(page);
    expect(await keyFigure(page, "TCO")).toMatch(/\+\$[\d,]+$/);
  });

  test("keeps keyboard focus when a tier's switch or the sizing method redraws the tier table", async () => {
    const {page, problems} = await visit(
      "?clusters=1800&machines=45000&regions=us-west,us-east,eu&centraliseMetrics=true"
    );
    const thanos = page.getByRole("switch", {name: "Thanos"});
    const readTco = async () => amount(await textOf(page, '.key-figures [data-explain="summary.tcoUsd"]'));
    await waitForCurrentResults(page);
    const before = await readTco();
    await thanos.press("Space");
    await expect.poll(() => thanos.isChecked()).toBe(false);
    await waitForCurrentResults(page);
    expect(await focusedName(page)).toBe("Thanos");
    const price = amount((await textOf(page, "[data-tier=thanos] .offer-price")).split(" in ")[0] ?? "");
    const saved = before - (await readTco());
    expect(Math.abs(price - saved)).toBeLessThanOrEqual(1);
    await page.keyboard.press("Space");
    await expect.poll(() => thanos.isChecked()).toBe(true);

    await page.getByRole("combobox", {name: "Sizing method"}).press("ArrowDown");
    await expect.poll(() => readHeadline(page)).toMatch(/^The NKP guide puts 1,800 clusters on \d+ VMs/);
    await waitForCurrentResults(page);
    expect(await focusedName(page)).toBe("Sizing method");
    expect(await thanos.isDisabled()).toBe(true);
    expect(problems).toEqual([]);
  });

  test("fits 200 management clusters on screen and downloads their diagram as SVG", async () => {
    const {page, problems} = await visit("?clusters=20000&regions=us,eu,apac&managementClusters=200");
    expect(await readHeadline(page)).toContain("200 management clusters");
    const counts = await page.locator(".tier-table tfoot .hub").allTextContents();
    expect(sum(counts, amount)).toBe(amount(await textOf(page, ".tier-table tfoot .size")));
    expect((await getBox(page.locator(".tier-table"))).height).toBeLessThan(700);
    expect(await downloadText(page, "Architecture diagram (SVG)")).toMatch(/^<svg .*200 management clusters/);

    await resize(page, phoneViewport);
    expect(await findClippedElements(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test("names the forecast chart's file like the other downloads", async () => {
    const {page} = await visit("?clusters=60");
    const button = page.getByRole("button", {name: "Download SVG: Capacity and forecast"});
    const [file] = await Promise.all([page.waitForEvent("download"), button.click()]);
    expect(file.suggestedFilename()).toBe("headroom-capacity-and-forecast-60-clusters.svg");
  });

  test("keeps results visible beside the Settings drawer, and closes a dialog before the drawer on Escape", async () => {
    const {page} = await visit("?clusters=60");
    await waitForCurrentResults(page);
    await openDrawer(page);
    const drawer = page.locator(".drawer");
    const figures = await getBox(page.locator(".key-figures"));
    const {x, width} = await getBox(drawer);
    expect(figures.x).toBeGreaterThanOrEqual(x + width);

    await page.locator(".key-figures .number").first().press("Enter");
    await page.keyboard.press("Escape");
    expect([await page.locator("dialog[open]").count(), await drawer.isVisible()]).toEqual([0, true]);
    await page.keyboard.press("Escape");
    expect([await drawer.isVisible(), await focusedName(page)]).toEqual([false, "All settings"]);
  });

  test("replaces the example fleet when a cluster snapshot is dropped on the page", async () => {
    const {page, problems} = await visit("", {example: true});
    await page.evaluate(
      (text) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([text], "headroom-cluster.txt"));
        document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}));
      },
      formatSnapshot(lines).replace("nodes 4 worker", "nodes 3 worker")
    );
    // The snapshot's etcd quota fills up before its workers do.
    await expect
      .poll(() => textOf(page, ".title .lead"))
      .toMatch(/^Capacity: 1\d\d clusters, limited by etcd database size/);
    expect(await page.getByRole("textbox", {name: "Workload clusters", exact: true}).inputValue()).toBe("140");
    await expect.poll(() => textOf(page, "h1")).toMatch(/6 nodes/);
    expect(await findTemplateSyntax(page)).toEqual([]);
    expect(problems).toEqual([]);
  });
});
