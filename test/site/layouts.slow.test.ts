import {describe, expect, test} from "vitest";
import {readHeadline, visit} from "./browser.js";
import {waitForPageLoad} from "./page-load.js";
import {waitUntilStable} from "./rendering.js";

const twoRegions = "clusters=140&provider=aws&regions=us-east-1,eu-west-1";

describe("the Layouts page", () => {
  test("shows the layouts, failures and relevant questions for a one-region fleet priced in euros", async () => {
    const {page, problems} = await visit("pages/layouts?clusters=90&provider=aws&currency=EUR:0.92");
    await page.getByRole("region", {name: "Layout comparison"}).waitFor();
    await waitUntilStable(page);

    const sections = await page.locator("main > section[id]").evaluateAll((all) => all.map(({id}) => id));
    expect(sections).toEqual(["layouts", "failures", "questions"]);
    expect(await page.locator("#question-remote").isVisible(), "a fleet in one region").toBe(false);
    expect(await page.locator("#question-outage").isVisible()).toBe(true);
    expect(await page.locator("main").textContent()).not.toMatch(/\$|€[\d,]+\.\d/);

    const rto = await page.locator("#failures td[data-label=RTO] .number").first().textContent();
    expect(await page.locator(".layouts .chosen").textContent()).toContain(`RTO about ${rto}`);
    expect(await page.locator("#question-outage").textContent()).toContain(`RTO is ${rto}`);
    expect(problems).toEqual([]);
  });

  test("applies the selected layout to other pages and keeps the rationale typed in the decision memo", async () => {
    const {page, problems} = await visit(`pages/layouts?${twoRegions}`);
    const openPage = async (name: string) => {
      await page.getByRole("navigation", {name: "Pages"}).getByRole("link", {name, exact: true}).click();
      await waitForPageLoad(page);
    };
    await page.getByRole("button", {name: "Use layout: Regional"}).click();
    await expect.poll(() => readHeadline(page)).toMatch(/^Regional layout: 2 management clusters/);

    await openPage("Decision memo");
    await page.getByText("B: Regional layout").first().waitFor();
    await page.getByRole("textbox", {name: "Rationale"}).fill("Smaller blast radius");
    await page.keyboard.press("Tab");

    await openPage("Overview");
    expect(await readHeadline(page)).toContain("2 management clusters");
    await openPage("Decision memo");
    expect(await page.getByRole("textbox", {name: "Rationale"}).inputValue()).toBe("Smaller blast radius");
    expect(problems).toEqual([]);
  });
});
