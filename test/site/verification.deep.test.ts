import {readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";
import {concurrentJob, fioFile, fioJob} from "../operations/health-check/fio-results.js";
import {formatSnapshot, lines, snapshotOn} from "../support/cluster-snapshot.js";
import {catalog} from "../support/library.js";
import {tempDirForTest} from "../support/temporary.js";
import {readHeadline, visit} from "./browser.js";
import {TODAY} from "./clock.js";
import {open, reload} from "./page-load.js";
import {getBox, revealSection} from "./rendering.js";
import {findAxeViolations} from "./violations.js";

function loadSnapshot(page: Page, text: string): Promise<void> {
  const file = {name: "headroom-cluster.txt", mimeType: "text/plain", buffer: Buffer.from(text)};
  return page.locator("#own-files").setInputFiles(file);
}

describe("the Health check page", () => {
  test("assesses a cluster from its snapshot and uses it as the current plan", async () => {
    const {page, problems} = await visit("pages/verification", {example: true});
    const drop = (name: string, text: string) =>
      page.locator("#own-files").setInputFiles({name, mimeType: "text/plain", buffer: Buffer.from(text)});
    const tops = await Promise.all(
      ["h1", "#cluster", ".drop"].map(async (part) => (await getBox(page.locator(part))).y)
    );
    expect(tops).toEqual(tops.toSorted((a, b) => a - b));

    // Loading a snapshot shows recommendations and updates the plan.
    await drop("headroom-cluster.txt", formatSnapshot(lines));
    await expect.poll(() => readHeadline(page)).toMatch(/^Your 7 nodes are (large enough|too small)/);
    await expect
      .poll(() => page.locator(".steps pre").allTextContents())
      .toContainEqual(expect.stringContaining("--quota-backend-bytes=8589934592"));
    await expect.poll(() => new URL(page.url()).searchParams.get("clusters")).toBe("140");
    expect(new URL(page.url()).searchParams.get("measured")).toContain("etcdDbMB");
    const healthy = lines.map((line) => line.replace("2147483648", "8589934592").replace("1.5e+09", "3e+08"));
    await drop("headroom-cluster.txt", formatSnapshot(healthy));
    await expect.poll(() => page.locator(".steps").textContent()).not.toContain("The database is at");

    // An fio result is added, and an unrelated file is skipped.
    await drop("fio.json", fioFile(fioJob({iops: 90, sync: {50: 4, 99: 31}}), concurrentJob));
    await expect.poll(() => page.locator("td", {hasText: "31 ms"}).count()).toBe(1);
    await drop("notes.txt", "nothing of use");
    await expect.poll(() => page.locator(".drop [role=status]").textContent()).toMatch(/notes.txt was skipped/);
    expect(await readHeadline(page)).toMatch(/^Your 7 nodes/);
    await drop("headroom-cluster.txt", formatSnapshot(healthy.filter((line) => !/^(database|api-server)/.test(line))));
    // The measurements of the previous snapshot are discarded.
    await expect.poll(() => new URL(page.url()).searchParams.has("measured")).toBe(false);
    // Opening the page without a query restores the plan from the snapshot.
    await open(page, page.url().replace(/[?].*/, ""));
    await expect.poll(() => new URL(page.url()).searchParams.get("clusters")).toBe("140");
    await page.getByRole("textbox", {name: "Workload clusters"}).fill("900");
    await page.keyboard.press("Enter");
    await expect.poll(() => page.locator(".steps li").first().textContent()).toMatch(/^Now: (Add|Resize)/);
    await page.getByRole("button", {name: "Plan for this cluster"}).click();
    await expect.poll(() => new URL(page.url()).searchParams.get("clusters")).toBe("140");
    expect(problems).toEqual([]);
  });

  test("reports the same capacities as the Limits and Overview pages", async () => {
    const {page, problems} = await visit("pages/verification", {example: true});
    const file = {name: "headroom-cluster.txt", mimeType: "text/plain", buffer: Buffer.from(formatSnapshot(lines))};
    await page.locator("#own-files").setInputFiles(file);
    await expect.poll(() => page.url()).toContain("ownNodes");
    await page.locator("#room tbody b").first().waitFor();
    const healthCheckTexts = (await page.locator("#room tbody b").allTextContents()).slice(0, 4);
    const address = await page.evaluate(() => location.href);
    expect(healthCheckTexts).toContain(`${/They can support (\d+)/.exec(await readHeadline(page))?.[1]} clusters`);
    for (const path of ["", "pages/limits"]) {
      await open(page, address.replace("pages/verification", path));
      if (!path) await revealSection(page, "details");
      // The Overview does not search for distant limits.
      for (const capacity of path ? healthCheckTexts : healthCheckTexts.slice(0, 1))
        await expect.poll(() => page.locator("#observablehq-main").textContent(), {message: path}).toContain(capacity);
    }
    expect(problems).toEqual([]);
  });

  test("derives a growth rate from monthly snapshots and shows the same action dates as the Overview", async () => {
    const {page, problems} = await visit("pages/verification?clusters=60&provider=aws&sizedFor=today");
    const drop = (...texts: string[]) =>
      page
        .locator("#own-files")
        .setInputFiles(
          texts.map((text) => ({name: "headroom-cluster.txt", mimeType: "text/plain", buffer: Buffer.from(text)}))
        );
    const monthsAgo = (months: number) => new Date(Date.parse(TODAY) - months * 30.4375 * 86_400_000).toISOString();
    const large = [/database \d+/, "database 1100000000"] as const;
    await drop(snapshotOn(monthsAgo(2), 120), snapshotOn(monthsAgo(1), 130));
    await page.locator("#changes li").first().waitFor();
    // A snapshot with the same file name arrives a month later.
    await drop(snapshotOn(monthsAgo(0), 140, large));
    await expect
      .poll(() => readHeadline(page))
      .toMatch(/^At the growth rate of the last 2 months, etcd reaches its quota/);
    expect(new URL(page.url()).searchParams.get("clustersNumber")).toBe("10");
    await expect
      .poll(() => page.locator("#changes").textContent())
      .toMatch(/is now 140 \(up 10\).*from 650 to 1,100 MB/);
    expect(await page.locator("#differences").textContent()).toContain("has 140 workload clusters; the plan has 60");
    const healthCheckTexts = (await page.locator(".steps li > b").allTextContents()).map((step) =>
      // The Overview shortens the month, and has no colon after the date.
      step.toLowerCase().replace(/^(by \w{3})\w*(\s\d{4}):/, "$1$2")
    );
    const address = await page.evaluate(() => location.href); // page.url() omits the defaults version.
    await drop(snapshotOn(monthsAgo(0), 7, ["1234567", "89"]));
    await expect.poll(() => page.locator(".drop [role=status]").textContent()).toContain("two different clusters");
    await open(page, address.replace("pages/verification", ""));
    await page.locator(".next-steps li").first().waitFor();
    const steps = await page.locator(".next-steps li").allTextContents();
    const onOverview = steps.map((step) => step.toLowerCase());
    const dated = onOverview.filter((step) => step.startsWith("by "));
    expect(dated).toContainEqual(expect.stringMatching(/raise the etcd quota/));
    expect(dated.filter((step) => !healthCheckTexts.some((text) => text.startsWith(step)))).toEqual([]);
    expect(problems).toEqual([]);
  });

  test("reads the snapshots in a dropped folder and reports an unrelated file as skipped", async () => {
    const folder = tempDirForTest();
    const files = {
      "1.txt": snapshotOn("2026-10-15", 120),
      "2.txt": snapshotOn("2026-11-15", 130),
      "README.md": "# Notes"
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const {page, problems} = await visit("pages/verification", {example: true});
    const browser = await page.context().newCDPSession(page);
    const drag = {x: 600, y: 300, data: {items: [], files: [folder], dragOperationsMask: 1}};
    for (const type of ["dragEnter", "dragOver", "drop"] as const)
      await browser.send("Input.dispatchDragEvent", {type, ...drag});
    await expect.poll(() => page.locator("#changes").textContent()).toContain("is now 130 (up 10)");
    expect(await page.locator(".drop [role=status]").textContent()).toContain("README.md was skipped");
    expect(problems).toEqual([]);
  });

  test("shows a sample result without changing the user's plan or files", async () => {
    const {page, problems} = await visit("pages/verification?clusters=60&provider=aws", {folded: false});
    const state = () => page.evaluate(() => JSON.stringify([location.search, sessionStorage, localStorage]));
    const showAndCloseSample = async () => {
      const before = await state();
      await page.getByRole("button", {name: "Show sample result"}).click();
      await expect.poll(() => readHeadline(page)).toMatch(/^Example: /);
      await expect.poll(() => page.locator(".review").count()).toBe(5);
      expect(await findAxeViolations(page)).toEqual([]);
      expect(await page.locator("#sample").textContent()).toContain("synthetic");
      await page.getByRole("button", {name: "Close sample"}).click();
      await expect.poll(() => readHeadline(page)).not.toMatch(/^Example: /);
      expect(await state()).toBe(before);
    };

    await showAndCloseSample();
    await loadSnapshot(page, snapshotOn("2026-11-15", 75));
    await expect.poll(() => new URL(page.url()).searchParams.get("clusters")).toBe("75");
    await expect.poll(() => page.evaluate("location.search")).toMatch(/&saved=[\w-]+$/);
    await showAndCloseSample();
    expect(await page.locator(".key-figures b").first().textContent()).toBe("75");
    expect(problems).toEqual([]);
  });

  test.each([
    ["a bare address", ""],
    ["a link to the XL example", formatScenarioQuery(initialExampleScenario, catalog)]
  ])("does not compare a snapshot with the example fleet when opened from %s", async (_, query) => {
    const {page} = await visit(`pages/verification${query}`, {example: true});
    await loadSnapshot(page, formatSnapshot(lines));
    await page.locator("#room").waitFor();
    await expect.poll(() => new URL(page.url()).searchParams.get("clusters")).toBe("140");
    expect(page.url()).not.toMatch(/regions|etcdNodes|centraliseMetrics/);
    expect(await page.locator("#differences").count()).toBe(0);
  });

  test("labels the machine count or provider as assumed only when it was not detected", async () => {
    const {page, problems} = await visit("pages/verification", {example: true});
    const assumed = () => page.locator(".key-figures > :has(.assumed) dt").allTextContents();
    await loadSnapshot(page, formatSnapshot(lines.filter((line) => !line.includes("nutanix"))));
    await expect.poll(assumed).toEqual(["Provider"]);
    await expect.poll(() => page.locator("#room").textContent()).toContain("Machine objects");

    await page.getByRole("button", {name: "Clear files"}).click();
    await loadSnapshot(page, readFileSync("test/fixtures/snapshots/eks-managed-pools.txt", "utf8"));
    await expect.poll(assumed).toEqual(["Machines"]);

    await page.getByRole("button", {name: "Clear files"}).click();
    await loadSnapshot(page, formatSnapshot(lines));
    await expect.poll(() => new URL(page.url()).searchParams.get("machines")).toBe("3100");
    // A link omits the default provider, which must still count as detected after a reload.
    await reload(page);
    await page.locator("#room").waitFor();
    expect(await page.locator("#assumptions .caveats").count()).toBe(0);
    expect(problems).toEqual([]);
  });
});
