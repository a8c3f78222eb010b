// Edits node pools in a browser, as a user in a planning meeting would.

import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {exportBom, goTo, phoneViewport, resize, settingsInAddress, visit} from "./browser.js";

const fleet = "clusters=500&machines=10000&provider=vsphere";

describe("the node pool table", () => {
  test("takes a count and a size by keyboard on a phone, and exports them", async () => {
    const {page, problems} = await visit(`pages/bill.html?${fleet}`);
    await resize(page, phoneViewport);
    await page.getByRole("button", {name: /^Control plane, /}).press("Enter");
    const count = page.getByLabel(/^Control plane.*: nodes/);
    await count.focus();
    await page.keyboard.press("ArrowUp");
    await expect.poll(() => settingsInAddress(page).pools).toBe("control-plane=5");
    expect(await count.evaluate((input) => input === document.activeElement)).toBe(true);

    await page.getByLabel(/^Control plane.*: node size/).selectOption("8x32");
    await expect.poll(() => settingsInAddress(page).pools).toBe("control-plane=5:8x32");
    const [row] = csvParse((await exportBom(page)).slice(1));
    expect([row?.Quantity, row?.["Total vCPU"], row?.["Total RAM (GiB)"]]).toEqual(["5", "40", "160"]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(phoneViewport.width);

    await count.fill("4");
    await count.press("Enter");
    await page.getByText("These nodes run etcd, so enter an odd number.").waitFor();
    expect([settingsInAddress(page).pools, problems]).toEqual(["control-plane=5:8x32", []]);
    await page.context().close();
  });

  test("marks a pool that is too small on other pages, and fixes it in one click", async () => {
    const {page, problems} = await visit(`pages/bill.html?${fleet}&pools=platform%3D2:8x32`);
    await goTo(page, "Cost");
    const alert = page.locator(".pool-alert");
    await expect.poll(() => alert.textContent()).toMatch(/too small\. Each node needs [\d.]+ .* and has/);
    await alert.getByRole("button", {name: "Enlarge to fit"}).click();
    await expect.poll(() => alert.textContent()).toMatch(/^You chose [^.]*\.Reset hardware$/);
    expect([settingsInAddress(page).pools, problems]).toEqual([expect.stringMatching(/^platform=[3-9]:8x32$/), []]);
    await page.context().close();
  });

  test("keeps the BOM when the hardware is locked, and undoes the lock", async () => {
    const {page, problems} = await visit(`pages/bill.html?${fleet}`);
    const before = await exportBom(page);
    await page.getByRole("button", {name: "Lock hardware"}).click();
    await page.getByRole("button", {name: "Unlock hardware"}).waitFor();
    // Locked hardware is no longer sized for growth, which the last column says.
    const dropSizedFor = (csv: string) => csv.replace(/,[^,]*$/gm, "");
    expect(dropSizedFor(await exportBom(page))).toBe(dropSizedFor(before));

    await page.keyboard.press("Control+z");
    await expect.poll(() => settingsInAddress(page).pools).toBeUndefined();
    expect(problems).toEqual([]);
    await page.context().close();
  });

  test("opens from the tier table with the user's existing nodes, and links to their form", async () => {
    const nodes = "controlPlanes:3,workers:4,controlPlaneVcpu:8,workerVcpu:8,controlPlaneGiB:32,workerGiB:32";
    const {page, problems} = await visit(`?clusters=140&provider=openstack&ownNodes=${nodes}`);
    await page.getByRole("button", {name: "Platform workers: choose hardware"}).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByText(/^4 × 8 vCPU/).waitFor();
    expect(await dialog.locator(":is(.pool-count, .pool-disk):visible").count()).toBe(0);

    await dialog.getByRole("link", {name: /^Edit what you have: Platform workers/}).click();
    expect(await page.getByRole("textbox", {name: "Pool 2: Nodes"}).inputValue()).toBe("4");
    expect(problems).toEqual([]);
    await page.context().close();
  });
});
