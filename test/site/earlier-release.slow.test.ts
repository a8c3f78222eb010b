/** Tests the links, files and browser storage that an earlier release wrote. */

import {readFileSync} from "node:fs";
import {inflateRawSync} from "node:zlib";
import {describe, expect, inject, test} from "vitest";
import {formatUsd} from "../../src/lib/common/text/format.js";
import {EARLIER_RELEASE_NOTICE} from "../../src/lib/inputs/scenario/earlier-release.js";
import {sampleCases} from "../support/tries.js";
import {chooseFromFileMenu, expandSections, readClusters, readText, settingsInAddress, visit} from "./browser.js";
import {reload} from "./page-load.js";
import {openOptionsDialog, readOptions, useColumn} from "./sheet.js";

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

/** A memo's share link and the local storage, as a release's site wrote them. */
interface RecordedBrowser {
  readonly link: string;
  readonly storage: Readonly<Record<string, string>>;
}

// In each recording, the user imported a price book, completed every checklist step for 350 clusters, saved 700 clusters
// for comparison, and shared a memo for 175 clusters.
const releases = ["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.11.0", "0.12.0", "1.0.0"];
describe.each(sampleCases(releases))("a browser that used release %s", (release) => {
  const {link, storage}: RecordedBrowser = JSON.parse(readFileSync(`test/released/site/${release}.json`, "utf8"));
  // A long link is compressed into the fragment.
  const [address = "", state] = link.split("#state=");
  const parameters = new URLSearchParams(
    state ? inflateRawSync(Buffer.from(state, "base64url")).toString() : address.slice(address.indexOf("?"))
  );
  const slow = {timeout: 60_000};

  function visitWithStorage(path: string) {
    const localStorage = Object.entries(storage).map(([name, value]) => ({name, value}));
    const origins = [{origin: new URL(inject("site")).origin, localStorage}];
    return visit(path, {example: true, storageState: {cookies: [], origins}});
  }

  test("opens a shared memo with its baseline, options and text", async () => {
    const {page, problems} = await visitWithStorage(link);
    await expect.poll(() => readOptions(page), slow).toHaveLength(3);
    expect(await readClusters(page)).toBe(175);
    expect(await page.getByLabel("Rationale").inputValue()).toBe(parameters.get("d.reason"));
    if (parameters.has("d.decision"))
      expect(await page.getByLabel("Decision requested").inputValue()).toBe(parameters.get("d.decision"));

    const others = (await readOptions(page)).filter(({isSelected}) => !isSelected);
    const sizes = [];
    for (const {name, heading, tco} of others) {
      // Since 1.0.0, the baseline's option has the shared fleet.
      if (release < "1" || name === "Doubled") expect(heading).toContain("Has its own fleet");
      await useColumn(page, name);
      await expect.poll(() => readText(page, ".key-figures"), slow).toContain(tco);
      sizes.push(await readClusters(page));
    }
    expect(sizes.sort()).toEqual([350, 700]);

    // Later releases keep their options in the link alone.
    if ("headroom.saved" in storage) {
      const dialog = await openOptionsDialog(page);
      await expect.poll(() => dialog.getByRole("button", {name: "Delete Retail"}).count()).toBe(1);
    }
    expect(problems).toEqual([]);
  });

  test("restores the last plan with its imported price book", async () => {
    const {page, problems} = await visitWithStorage("pages/cost");
    await chooseFromFileMenu(page, "Restore last plan");

    await page.getByText('Prices are from "our-prices.csv"').first().waitFor(slow);
    expect(settingsInAddress(page)).toMatchObject({name: "Retail", clusters: "175", ownBook: "our-prices.csv"});
    expect(problems).toEqual([]);
  });

  test("keeps its checklist progress", async () => {
    const {page, problems} = await visitWithStorage(`pages/configuration?${parameters.get("p.baseline")}`);
    const [, completed = ""] = Object.entries(storage).find(([key]) => key.startsWith("headroom.ticks.")) ?? [];
    await expandSections(page);

    const listChecked = () =>
      page.locator(".step-list :checked").evaluateAll((boxes) => boxes.map((box) => box.getAttribute("value")).sort());
    // These releases listed steps for shards, which this plan lacks. Their progress stays in storage.
    const isForShards = (id: string) => /^large-\d\/(sharding|namespaces|deploy|isolation)$/.test(id);
    await expect.poll(listChecked, slow).toEqual(JSON.parse(completed).filter((id: string) => !isForShards(id)));

    await page.locator('.step-list [value="large-4/create"]').dblclick();
    const [, saved = ""] =
      (await page.evaluate(() => Object.entries(localStorage))).find(([key]) => key.startsWith("headroom.ticks.")) ??
      [];
    expect(JSON.parse(saved).sort()).toEqual(JSON.parse(completed));
    expect(problems).toEqual([]);
  });
});
