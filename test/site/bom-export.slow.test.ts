import {csvParse} from "d3";
import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {commandOutput} from "../support/cli-files.js";
import {totalsInFile, totalsOnScreen} from "./bom-totals.js";
import {downloadText, exportBom, goTo, visit} from "./browser.js";
import {TODAY} from "./clock.js";

const xlFlags = [
  "--clusters 1800 --machines 45000 --regions us-west,us-east,eu --platform argo-cd",
  "--etcd-nodes dedicated --observability-nodes dedicated --fleet-controller true --centralize-metrics true"
].join(" ");

const ITEM_ROWS = "#nodes tbody tr:has([data-column])";

const cliBom = (flags: string, command = "bom --format csv") => commandOutput(`${command} --today ${TODAY} ${flags}`);

/** Returns the number of rows whose text is more than one line high. */
function countWrappedRows(page: Page): Promise<number> {
  return page
    .locator(ITEM_ROWS)
    .evaluateAll((rows) => rows.filter((row) => row.getBoundingClientRect().height > 40).length);
}

describe("the BOM page", () => {
  test("exports the default example's BOM as CSV in two clicks, matching the table and the CLI", async () => {
    const {page, problems} = await visit("", {example: true});
    await goTo(page, "BOM");
    const csv = await exportBom(page);
    const rows = csvParse(csv.slice(1));

    expect(rows.map(({Tier}) => Tier)).toEqual(
      expect.arrayContaining([
        "Control plane",
        "Dedicated etcd",
        "Observability",
        "Fleet controller",
        "Thanos",
        "Object storage"
      ])
    );
    // The file has a row per management cluster, but the three identical ones share their rows on screen.
    const distinct = rows.filter((row) => ["", "mc1"].includes(row["Management cluster"] ?? ""));
    expect(await page.locator(ITEM_ROWS).count()).toBe(distinct.length);
    expect(await totalsOnScreen(page)).toEqual(totalsInFile(csv));
    expect(csv).toBe(await cliBom(xlFlags));
    expect(await countWrappedRows(page)).toBe(0);
    expect(problems).toEqual([]);
  });

  test("exports the same CSV as the CLI for a plan in euros that buys servers for growth", async () => {
    const {page} = await visit("pages/bill?clusters=1800&provider=metal3&to=12000&currency=EUR:0.92&sizedFor=today");
    const csv = await exportBom(page);

    expect(csv).toContain("for growth");
    const flags = "--clusters 1800 --provider metal3 --to 12000 --currency EUR:0.92 --sized-for today";
    expect(csv).toBe(await cliBom(flags));
    expect(await downloadText(page, "Purchase list (CSV)")).toBe(await cliBom(`${flags} --table purchases`));
    await expect.poll(() => totalsOnScreen(page)).toEqual(totalsInFile(csv, "EUR"));
    expect(await countWrappedRows(page)).toBe(0);
  });
});
