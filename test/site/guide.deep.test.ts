import {describe, expect, test} from "vitest";
import {goTo, visit} from "./browser.js";

const readAmount = (pattern: RegExp, text: string) => Number(pattern.exec(text)?.[1]?.replace(/\D/g, ""));

describe("the NKP guide page", () => {
  test("matches the BOM's cost, and can add the guide's components to the plan", async () => {
    const {page, problems} = await visit(
      "pages/bill?clusters=900&machines=22500&regions=a,b,c&currency=EUR:0.92&sizedFor=today"
    );
    const vcpu = '[data-explain="bought.totals.vcpu.plan"]';
    const inBom = await page.locator(`#nodes tfoot ${vcpu}`).textContent();
    await goTo(page, "NKP guide");

    await page.getByRole("columnheader", {name: "The guide as printed (XL)"}).waitFor();
    expect(await page.locator(`#comparison [data-plan=calculated] ${vcpu}`).textContent()).toBe(inBom);
    expect(await page.locator("#comparison").textContent()).not.toContain("$");

    await page.getByRole("button", {name: "Switch this plan to the guide's components"}).click();
    await page.locator("#comparison tbody", {hasText: /^Thanos.*Headroom sizes for/}).waitFor();
    expect(problems).toEqual([]);
  });

  test("opens with the edition's limit, and follows it at the price that it states", async () => {
    const {page} = await visit("pages/guide?clusters=300&growthPercent=0&v=21");
    const follow = page.getByRole("button", {name: "Follow the limit"});
    await follow.waitFor();
    const total = page.locator("#comparison tfoot [data-plan=calculated]", {hasText: "TCO"});
    const readTco = async () => readAmount(/with growth: (\S+)/, await total.innerText());
    const expected = (await readTco()) + readAmount(/(\S+) in 3-year TCO/, await page.locator("#edition").innerText());

    await follow.click();
    await page.locator("#edition").waitFor({state: "detached"});
    await expect.poll(readTco).toBe(expected);
  });

  test.each([
    "clusters=30",
    "clusters=1800&machines=45000&regions=a,b,c&centralizeMetrics=true&pools=control-plane=16x64"
  ])("prints on one sheet for %s", async (query) => {
    const {page} = await visit(`pages/guide?${query}&v=21`);
    await page.locator("#comparison tfoot", {hasText: "TCO"}).waitFor();
    for (const format of ["A4", "Letter"]) {
      const pdf = await page.pdf({format, preferCSSPageSize: true});
      expect(pdf.toString("latin1").match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
    }
  });

  test("explains a scale tier's numbers, and opens a plan that has them", async () => {
    const {page, problems} = await visit("pages/guide?clusters=90&provider=aws");
    const figures = page.locator("[data-plan=large-demand] button");
    await figures.first().waitFor();
    const [, vms, vcpu] = await figures.allTextContents();

    await figures.nth(2).click();
    expect(await page.locator("dialog.explain h2").textContent()).toContain(vcpu);
    await page.keyboard.press("Escape");

    await page.getByRole("button", {name: "Open the calculated Large plan"}).click();
    await expect.poll(() => page.locator(".scale-tiers th.current b").textContent()).toBe("Large");
    await goTo(page, "Overview");
    await page.locator("h1", {hasText: `${vms} VMs`}).waitFor();
    expect(await page.locator(".tier-table tfoot [data-explain$='vcpu.plan']").textContent()).toBe(vcpu);
    expect(problems).toEqual([]);
  });
});
