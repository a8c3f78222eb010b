import {describe, expect, test} from "vitest";
import {goTo, openAll, visit} from "./browser.js";

describe("the comparison with the NKP scaling guide", () => {
  test("matches the BOM's cost and can add the scaling guide's components to the plan", async () => {
    const {page, problems} = await visit(
      "pages/bill?clusters=900&machines=22500&regions=a,b,c&currency=EUR:0.92&sizedFor=today"
    );
    const monthly = '[data-explain="cost.eachMonth.plan"]';
    const inBom = await page.locator(`#nodes tfoot ${monthly}`).textContent();
    await goTo(page, "Sources");
    await openAll(page, "details#beside");

    await page.getByRole("columnheader", {name: "NKP guide (XL)"}).waitFor();
    expect(await page.locator(`#beside [data-plan=calculated] ${monthly}`).textContent()).toBe(inBom);
    expect(await page.locator(".guide-comparison").textContent()).not.toContain("$");

    // The guide's XL tier has 80 vCPU of etcd in each of three regions.
    await page
      .getByRole("row", {name: /^Dedicated etcd/})
      .getByRole("button", {name: "240"})
      .click();
    expect(await page.locator("dialog.explain h2").textContent()).toBe("Why 240 vCPU?");
    await page.keyboard.press("Escape");

    expect(await page.locator(".caveats").textContent()).toMatch(/^Not directly comparable.*long-term metrics/);
    await page.getByRole("button", {name: "Switch this plan to the guide's components"}).click();
    await page.getByText("Directly comparable.", {exact: true}).waitFor();
    expect(problems).toEqual([]);
  });
});

test.each(["geonames", "azure-latency"])("the source %s links to its license", async (id) => {
  const {page} = await visit(`pages/measurements?clusters=20#${id}`);
  expect(await page.locator(`#${id} a`, {hasText: "CC BY 4.0"}).getAttribute("href")).toBe(
    "https://creativecommons.org/licenses/by/4.0/"
  );
});
