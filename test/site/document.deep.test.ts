/** Tests that a tab keeps its plan, baseline, options and undo history, and that files keep all but the history. */

import {join} from "node:path";
import {pathToFileURL} from "node:url";
import type {Page} from "playwright-core";
import {describe, expect, inject, test} from "vitest";
import {formatAddress} from "../../src/lib/inputs/scenario/address.js";
import {CURRENT_DEFAULTS_VERSION} from "../../src/lib/inputs/scenario/legacy-defaults.js";
import {tempDirForTest} from "../support/temporary.js";
import {chooseFromFileMenu, enter, goTo, readChanges, readText, settingsInAddress, visit} from "./browser.js";
import {open, reload} from "./page-load.js";
import {revealSection, waitForCurrentResults} from "./rendering.js";
import {addOption, keepAsOption, readOptionNames, readOptions, readTcos, SHEET_WAIT, useColumn} from "./sheet.js";

const expectClusters = (page: Page, count: string) =>
  expect.poll(() => page.getByRole("textbox", {name: "Workload clusters", exact: true}).inputValue()).toBe(count);
const click = (page: Page, name: string) => page.locator(".rail").getByRole("button", {name}).click();

describe("a tab", () => {
  test("keeps its plan and history through Back, Forward, an anchor and a reload", async () => {
    const {page, problems} = await visit("?clusters=20");
    await goTo(page, "BOM");
    await page.evaluate(() => location.assign("#nodes"));
    await enter(page, "Workload clusters", "30");
    await click(page, "Pin as baseline");
    await enter(page, "Workload clusters", "40");
    for (const move of ["goBack", "goBack", "goForward", "reload"] as const) {
      await page[move]();
      await expectClusters(page, "40");
      expect(settingsInAddress(page).clusters).toBe("40");
    }

    await click(page, "Undo");
    await click(page, "Undo");
    expect(await readChanges(page)).toContain("+10 clusters");
    await reload(page);
    for (const _ of [1, 2]) await chooseFromFileMenu(page, "Redo");
    await expectClusters(page, "40");
    expect(problems).toEqual([]);
  });

  test("opens a pasted link alone, and Undo returns with the options and the memo's text", async () => {
    const {page} = await visit("pages/memo?clusters=20");
    await enter(page, "Workload clusters", "30");
    await keepAsOption(page, "Larger");
    await enter(page, "Rationale", "Room to grow");

    await open(page, `${inject("site")}pages/memo?clusters=70`);
    await expectClusters(page, "70");
    expect([await readOptions(page), await page.getByLabel("Rationale").inputValue()]).toEqual([[], ""]);

    await click(page, "Undo");
    await expect.poll(() => readOptionNames(page), SHEET_WAIT).toEqual(["1 management cluster", "Larger"]);
    expect(await page.getByLabel("Rationale").inputValue()).toBe("Room to grow");
  });

  test("has the memo's text, which a file replaces, Undo restores and only this site remembers", async () => {
    const {page} = await visit("pages/memo?clusters=20");
    const rationale = expect.poll(() => page.getByLabel("Rationale").inputValue());
    await enter(page, "Rationale", "Room to grow");

    const buffer = Buffer.from('{"schema": "headroom.scenario/2", "version": 18, "clusters": 70}');
    await page.getByLabel("Scenario file").setInputFiles({name: "other.json", mimeType: "application/json", buffer});
    await rationale.toBe("");
    await page.locator(".toast").getByRole("button", {name: "Undo"}).click();
    await rationale.toBe("Room to grow");

    const keys = await page.evaluate(() => Object.keys(localStorage));
    expect(keys.filter((key) => key.includes("last"))).toEqual(["headroom.last:/headroom/"]);
    await open(page, `${inject("site")}pages/memo?clusters=5`);
    await chooseFromFileMenu(page, "Restore last plan");
    await rationale.toBe("Room to grow");
  });

  test("is independent of another tab", async () => {
    const {page} = await visit("?clusters=20");
    await goTo(page, "BOM");
    const other = await page.context().newPage();
    await open(other, await page.evaluate(() => location.href));
    await enter(other, "Workload clusters", "50");
    await page.goBack();
    await expectClusters(page, "20");
    expect(await page.getByRole("button", {name: "Undo"}).count()).toBe(0);
  });

  test.each([
    [
      "blocked",
      `for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, {get() { throw new Error("blocked"); }})`
    ],
    ["full", `Storage.prototype.setItem = () => { throw new Error("full"); }`],
    [
      "damaged",
      `for (const key in sessionStorage) if (key.includes("history")) sessionStorage[key] = sessionStorage[key].replace('"steps"', '"x"')`
    ]
  ])("carries the document in the address if storage is %s", async (_, script) => {
    const {page, problems} = await visit("pages/bill?clusters=20");
    await page.addInitScript(script);
    await reload(page);
    await enter(page, "Workload clusters", "30");
    await keepAsOption(page, "Larger");
    await goTo(page, "Decision memo");
    await expect.poll(() => readOptionNames(page), SHEET_WAIT).toEqual(["1 management cluster", "Larger"]);
    expect(problems).toEqual([]);
  });
});

test("places that are added as options follow the plan into the memo, the file and the web page", async () => {
  const {page, problems} = await visit("pages/cost?clusters=90&provider=gcp&sizedFor=first-order");
  for (const title of ["Azure (3-year commitment)", "New servers"]) await addOption(page, title);
  await enter(page, "Workload clusters", "200");
  await click(page, "Pin as baseline");
  await revealSection(page, "books");
  const tcos = (await readOptions(page)).map(({tco}) => tco).sort();
  expect(tcos).toHaveLength(3);

  await goTo(page, "Decision memo");
  const names = await readOptionNames(page);
  expect(names.flatMap((name) => / on (.*)/.exec(name)?.[1] ?? []).sort()).toEqual(["Azure", "new servers"]);
  const azure = names.find((name) => name.endsWith("Azure")) ?? "";
  await useColumn(page, azure);
  async function expectSheet(shown: Page): Promise<void> {
    await expect.poll(() => readOptionNames(shown), SHEET_WAIT).toEqual(names);
    const options = await readOptions(shown);
    expect(options.map(({tco}) => tco).sort()).toEqual(tcos);
    expect(options.find(({isSelected}) => isSelected)?.name).toBe(azure);
  }
  await expectSheet(page);
  await waitForCurrentResults(page);
  const written = {"Decision requested": "Approve Azure & order", Rationale: "It costs 5% less"};
  for (const [name, text] of Object.entries(written)) await enter(page, name, text);

  for (const command of ["Save to file", "Save as web page"]) {
    const [download] = await Promise.all([page.waitForEvent("download"), chooseFromFileMenu(page, command)]);
    const path = join(tempDirForTest(), download.suggestedFilename());
    await download.saveAs(path);
    const {page: other} = await visit("pages/memo");
    await other.getByLabel("Scenario file").setInputFiles(path);
    await expectSheet(other);
    if (!path.endsWith(".html")) {
      for (const [name, text] of Object.entries(written))
        await expect.poll(() => other.getByRole("textbox", {name}).inputValue()).toBe(text);
      continue;
    }

    await other.goto(pathToFileURL(path).href);
    await other.locator(".rail").waitFor();
    expect((await other.locator("#options thead strong").allTextContents()).sort()).toEqual(names);
    expect(await other.locator("#options thead .selected strong").textContent()).toBe(azure);
    for (const tco of tcos) expect(await readText(other, "#options")).toContain(tco);
  }
  expect(problems).toEqual([]);
}, 480_000);

test("a what-if counts its changes, and opens their list", async () => {
  const baseline = encodeURIComponent("clusters=20&basis=demand&v=17");
  const {page} = await visit(
    `?clusters=40&provider=aws&commitment=3yr&etcdNodes=own&platform=flux&centraliseMetrics=true&growthPercent=50&sizedFor=today&overrides=rule/dense-node-pods:110&p.baseline=${baseline}`
  );
  expect(await readText(page, ".what-if")).toBe("What if: 8 changes");
  expect(await readChanges(page)).toHaveLength(8);
});

test("a single value under Model uncertainty changes the plan, and its row stays", async () => {
  const {page} = await visit("pages/cost?clusters=600&centraliseMetrics=true", {folded: false});
  const section = page.locator("#uncertainty");
  await revealSection(page, "uncertainty");
  const before = await readText(page, ".key-figures");

  for (const [name, value] of [
    [/^Containers per workload cluster pod/, "2"],
    [/^Electricity/, "0.5"]
  ] as const) {
    const box = section.getByRole("textbox", {name}).first();
    await box.fill(value);
    await box.blur();
    await waitForCurrentResults(page);
    expect(await box.inputValue()).toBe(value);
  }
  expect(settingsInAddress(page)).toMatchObject({
    overrides: "constant/containers-per-pod:2",
    prices: expect.stringMatching(/:0\.5$/)
  });
  expect(await readText(page, ".key-figures")).not.toBe(before);

  await click(page, "Reset to baseline");
  await expect.poll(() => readText(page, ".key-figures")).toBe(before);
});

test("approving an option keeps the one that it was compared with", async () => {
  const {page, problems} = await visit("?clusters=20&sizedFor=first-order");
  await enter(page, "Workload clusters", "30");
  await keepAsOption(page, "Larger");
  await page.getByRole("button", {name: "Mark as approved"}).click();
  await page.getByRole("link", {name: /^Approved on/}).waitFor();
  await goTo(page, "Decision memo");
  expect(await readOptions(page)).toMatchObject([
    {name: "1 management cluster", heading: expect.stringContaining("Not approved")},
    {name: "Larger", heading: expect.stringContaining("Approved"), isSelected: true}
  ]);
  expect(problems).toEqual([]);
});

test("a discount returns with its cloud", async () => {
  const {page, problems} = await visit("pages/cost?clusters=90&provider=azure&discountPercent=12");
  for (const [cloud, discount] of [
    ["AWS", undefined],
    ["Azure", "12"]
  ]) {
    await revealSection(page, "books");
    // A cloud's name has its terms only if the cloud has several columns.
    const names = Object.keys(await readTcos(page));
    await useColumn(page, names.find((name) => name === cloud || name === `${cloud} (3-year commitment)`) ?? "");
    await expect.poll(() => settingsInAddress(page).discountPercent).toBe(discount);
  }
  expect(problems).toEqual([]);
});

test("a quote returns with its server", async () => {
  const {page, problems} = await visit("pages/bill?clusters=90&hosts=new&server=R660%3D32x256:3.84TB@11900");
  for (const [cores, server] of [
    ["48", "48x256:3.84TB"],
    ["32", "R660=32x256:3.84TB@11900"]
  ] as const) {
    await page.getByLabel(/^Cores per server in/).selectOption(cores);
    await expect.poll(() => settingsInAddress(page).server).toBe(server);
    await waitForCurrentResults(page);
  }
  expect(problems).toEqual([]);
});

test("an approved commitment is not compared with terms that would ignore it", async () => {
  const {page} = await visit("pages/cost?clusters=90&provider=azure&commitment=3yr&sizedFor=first-order");
  const heading = page.getByRole("heading", {name: "On demand vs. commitments"});
  await heading.waitFor();
  await goTo(page, "Overview");
  await page.getByRole("button", {name: "Mark as approved"}).click();
  await page.getByRole("link", {name: /^Approved on/}).waitFor();
  await goTo(page, "Cost");
  await page.locator("#books [data-row=tco]").waitFor();
  await waitForCurrentResults(page);
  expect(await heading.count()).toBe(0);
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
