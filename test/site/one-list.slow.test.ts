// Reads the list of options on the two pages that show it, and acts on its advice.

import {describe, expect, inject, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";
import {referenceCases} from "../answers/cases.js";
import {mutual} from "../support/fleet-tables.js";
import {catalog} from "../support/library.js";
import {fixedMachineLimit} from "../support/machine-limit.js";
import {sampleCases} from "../support/tries.js";
import {goTo, readText, settingsInAddress, visit} from "./browser.js";
import {open} from "./page-load.js";
import {revealSection, waitForCurrentResults} from "./rendering.js";
import {readColumns, readSelected, readTcos, SHEET_WAIT} from "./sheet.js";

const toQuery = (input: ScenarioInput) => formatScenarioQuery(input, catalog);

test.each(sampleCases(Object.entries(referenceCases), 5))(
  "the %s has one list on Layouts and in the memo",
  async (_, draw) => {
    const query = toQuery(draw().input);
    const {page, problems} = await visit(`pages/layouts${query}`);
    const list = await readColumns(page);
    expect(list.length).toBeGreaterThan(1);

    // Each page must calculate its own list.
    await page.addInitScript(() => sessionStorage.clear());
    await open(page, `${inject("site")}pages/memo${query}`);
    expect(await readColumns(page)).toEqual(list);
    expect(problems).toEqual([]);
  },
  180_000
);

describe("the Mutual plan", () => {
  test("gets the cheapest failover from its memo, and then neither advice nor a label", async () => {
    const {page, problems} = await visit(`pages/memo${toQuery(mutual)}`);
    const name = "2 hubs with failover";
    const tco = (await readTcos(page))[name];
    await waitForCurrentResults(page);
    expect(await readText(page, ".memo")).not.toMatch(/Biggest risk|must wait|Waits/);

    await page.getByRole("button", {name: "Add failover"}).click();
    await expect.poll(() => readSelected(page), SHEET_WAIT).toMatchObject({name});
    await waitForCurrentResults(page);
    expect(await readText(page, ".key-figures")).toContain(tco);
    expect(await readText(page, ".memo")).not.toMatch(/Headroom recommends|Recommended/);
    expect(problems).toEqual([]);
  });

  test("has no warning in its failure table, which links to the hosts that a restore needs", async () => {
    const {page, problems} = await visit(`pages/layouts${toQuery(mutual)}`);
    await revealSection(page, "failures");
    expect(await page.locator("#failures :is(.warning, .finding)").count()).toBe(0);

    await page.getByRole("button", {name: "Enter your hosts"}).click();
    await page.waitForURL(/pages\/orders/);
    expect(problems).toEqual([]);
  });
});

test("a shared failover is recommended on the Overview, and ends with the requirement", async () => {
  const {page, problems} = await visit(toQuery({...initialExampleScenario, ...fixedMachineLimit, survive: "region"}));
  await page.getByRole("button", {name: "Switch to Regional with shared failover"}).click({timeout: 60_000});
  await expect.poll(() => settingsInAddress(page).placement).toBe("balanced");

  await goTo(page, "Layouts");
  await page.locator("#requirements").getByLabel("Survive the loss of").selectOption("none");
  await expect.poll(() => settingsInAddress(page).placement).toBeUndefined();
  expect(problems).toEqual([]);
}, 120_000);
