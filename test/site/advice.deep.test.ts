// Acts on the advice that the memo, Layouts and the Overview give.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {mutual} from "../support/fleet-tables.js";
import {catalog} from "../support/library.js";
import {xlOnNkp} from "../support/xl.js";
import {goTo, readText, settingsInAddress, visit} from "./browser.js";
import {revealSection, waitForCurrentResults} from "./rendering.js";
import {readSelected, readTcos, SHEET_WAIT} from "./sheet.js";

const toQuery = (input: ScenarioInput) => formatScenarioQuery(input, catalog);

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
  const {page, problems} = await visit(toQuery({...xlOnNkp, machines: 58_500, survive: "region"}));
  await page.getByRole("button", {name: "Switch to Regional with shared failover"}).click({timeout: 60_000});
  await expect.poll(() => settingsInAddress(page).placement).toBe("balanced");

  await goTo(page, "Layouts");
  await page.locator("#requirements").getByLabel("Survive the loss of").selectOption("none");
  await expect.poll(() => settingsInAddress(page).placement).toBeUndefined();
  expect(problems).toEqual([]);
}, 120_000);
