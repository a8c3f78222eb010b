import {execFileSync} from "node:child_process";
import {cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join, resolve} from "node:path";
import {csvParse, sum} from "d3";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {bom, sweep} from "../../src/library.js";
import {downloadText, enter, settingsInAddress, visit} from "./browser.js";
import {waitForCurrentResults} from "./rendering.js";
import {serveFolder} from "./serve-folder.js";

const readCsv = (text: string) => csvParse(text.slice(1));

describe("the Notebook", () => {
  test("downloads the BOM's vCPUs by region for a changed fleet, and plots four providers", async () => {
    const {page, problems} = await visit("pages/notebook?clusters=100&regions=fra,ams");
    await page.locator("figure [aria-label=line]").waitFor();
    await enter(page, "Workload clusters", "900");

    const rows = readCsv(await downloadText(page, "Download CSV"));
    const expected = bom({clusters: 900, regions: ["fra", "ams"].map((name) => ({name, share: 0.5}))});
    expect(rows.columns).toEqual(["tier", "ams", "fra"]);
    expect(sum(rows, ({ams, fra}) => Number(ams) + Number(fra))).toBe(sum(expected, ({vcpu}) => vcpu));
    await waitForCurrentResults(page);
    expect(await page.locator("figure [aria-label=line] path").count()).toBe(4);
    expect(await page.locator("figure").textContent()).toContain("1,800");
    expect(problems).toEqual([]);
  });
});

describe("pages added to a fresh clone", () => {
  const clone = mkdtempSync(join(tmpdir(), "headroom-clone-"));
  const open = async (path: string) => visit(path, {site: `${await serveFolder(clone)}dist/`});

  beforeAll(() => {
    const isSource = (path: string) => !/^src.(bundle|\.observablehq)$/.test(path);
    for (const path of ["src", "data", "schema", "scripts", "observablehq.config.ts", "package.json", "tsconfig.json"])
      cpSync(path, join(clone, path), {recursive: true, filter: isSource});
    symlinkSync(resolve("node_modules"), join(clone, "node_modules"));

    const [, example = ""] = /^````md\n(.*?)^````$/ms.exec(readFileSync("docs/api.md", "utf8")) ?? [];
    writeFileSync(join(clone, "src/pages/team.md"), example);
    cpSync("test/fixtures/own-page", join(clone, "src/pages"), {recursive: true});
    execFileSync("npx", ["--no", "observable", "build"], {cwd: clone, stdio: "pipe"});
  }, 900_000);

  afterAll(() => rmSync(clone, {recursive: true}));

  test("the manual's example plots the library's costs at the fleet's machines per cluster", async () => {
    const {page, problems} = await open("pages/team.html?clusters=400&machines=20000");
    const path = await page.locator("main svg [aria-label=line] path").getAttribute("d");
    const heights = Array.from(path?.matchAll(/,([\d.]+)/g) ?? [], ([, y]) => Number(y));
    const costs = sweep({clusters: [100, 200, 400, 800]}, {machinesPerCluster: 50}).map((row) => row.monthlyUsd);
    const normalize = ([first = 0, ...rest]: number[]) => rest.map((y) => (y - first) / ((rest.at(-1) ?? 0) - first));
    expect(normalize(heights)).toEqual(normalize(costs).map((share) => expect.closeTo(share, 3)));

    await page.locator(".workbook-section input").fill("2");
    await expect.poll(() => settingsInAddress(page)).toHaveProperty("objectRetentionDays");
    expect(await page.locator(".site .more a[aria-current=page]").textContent()).toBe("Team view");
    expect(problems).toEqual([]);
  });

  test("a page with a helper module and no heading shows the Overview's BOM, and can be searched for", async () => {
    const {page, problems} = await open("pages/parts.html?clusters=1700&hosts=new&growthPercent=100");
    await enter(page, "Workload clusters", "1800");
    await page.waitForURL(/clusters=1800/);
    await page.locator(".table.layouts").waitFor();
    await waitForCurrentResults(page);

    // This link is sized for today, so the table has a row of servers for growth.
    expect(await page.locator(".bom").textContent()).toContain("for growth");
    const upfront = await page.locator("#upfront").textContent();
    expect(await page.locator(".bom tfoot").textContent()).toContain(upfront);
    expect(await page.locator(".architecture").textContent()).toContain("1,800 clusters");
    expect(await page.locator("#racks").textContent()).toBe("2");
    expect(await page.locator("#named :is(rect, input[type=range])").count()).toBe(4);
    const tops = await page
      .locator(".grid > .card")
      .evaluateAll((all) => all.map((card) => card.getBoundingClientRect().top));
    expect(tops).toEqual([tops[0], tops[0]]);

    await page.getByRole("button", {name: "Search", exact: true}).click();
    await page.locator("dialog[open] input").fill("zeppelins");
    await expect.poll(() => page.locator("dialog[open] a").first().textContent()).toContain("R&D <parts>");
    expect(problems).toEqual([]);
  });
});
