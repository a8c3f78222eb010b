/** Tests the notice for links and files that an earlier release wrote. */

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {formatUsd} from "../../src/lib/common/text/format.js";
import {EARLIER_RELEASE_NOTICE} from "../../src/lib/inputs/scenario/earlier-release.js";
import {settingsInAddress, visit} from "./browser.js";
import {reload} from "./page-load.js";

describe("a plan from an earlier release", () => {
  test("gets one notice when it opens from a link, and keeps that release's defaults", async () => {
    const {page, problems} = await visit("?clusters=300&basis=demand&v=9");
    expect(await page.locator(".toast").textContent()).toContain(EARLIER_RELEASE_NOTICE);

    await reload(page);
    expect(await page.locator(".toast").textContent()).toBe("");
    expect(settingsInAddress(page)).toMatchObject({clusters: "300", vmSizes: "any"});
    expect(problems).toEqual([]);
  });

  test("shows its saved and current cost when it opens from a plan file", async () => {
    const [text = ""] = readFileSync("test/released/plan-2.jsonl", "utf8").split("\n");
    const {page, problems} = await visit("?clusters=10");
    await page.getByLabel("Scenario file").setInputFiles({name: "old.json", mimeType: "", buffer: Buffer.from(text)});
    await expect
      .poll(() => page.locator(".toast").textContent())
      .toContain(`was ${formatUsd(JSON.parse(text).cost.month.plan)} and is now $`);
    expect(problems).toEqual([]);
  });
});
