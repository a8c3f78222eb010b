import {describe, expect, test} from "vitest";
import {visit} from "./browser.js";
import {waitUntilStable} from "./rendering.js";

describe("overrides", () => {
  test("are entered in a number's explanation, saved in the URL and reset from the list of overrides", async () => {
    const {page, problems} = await visit(
      "pages/limits?clusters=300&machines=7500&vmManagerScope=management-cluster&sizedFor=today"
    );
    const readLimit = () => page.locator("#prism-vms").textContent();
    const panel = page.locator("dialog.explain");
    await waitUntilStable(page);

    await page.locator('[data-explain="limits.prism-vms.capacity"]').first().click();
    await panel.getByRole("button", {name: "Override VMs per Prism Central"}).click();
    await panel.getByLabel("Your value").fill("0");
    await page.keyboard.press("Enter");
    expect(await panel.getByRole("alert").textContent()).toMatch(/^VMs per Prism Central must be a whole number/);

    await panel.getByLabel("Your value").fill("25,000");
    await page.keyboard.press("Enter");
    await expect.poll(readLimit).toMatch(/your value.*30%.*25,000/);
    expect(await panel.textContent()).toContain("Your value. The default is 12,500");
    expect(await page.locator(":focus").textContent()).toBe("Edit");

    await expect.poll(() => page.url()).toContain("overrides=limit/prism-vms:25000");
    await page.reload();
    await page.getByRole("button", {name: "Overrides 1", exact: true}).click();
    await page.getByRole("button", {name: "Reset VMs per Prism Central"}).click();
    await expect.poll(readLimit).toMatch(/60%.*12,500/);
    expect(problems).toEqual([]);
  });

  test("are marked if they are withdrawn or have no effect, and dropped if they leave no capacity", async () => {
    const overrides = "metrics/bytes-per-sample:8,hosted/kamaji/cores:2,rule/worker-vcpu:16,rule/worker-memory:2";
    const {page, problems} = await visit(`?clusters=100&overrides=${overrides}`);
    await page.getByRole("button", {name: "Overrides 3 (2 unused)"}).click();

    const readItem = (id: string) => page.locator(".change-list li", {hasText: id}).textContent();
    expect(await readItem("metrics/bytes-per-sample")).toContain("use constant/bytes-per-sample");
    expect(await readItem("hosted/kamaji/cores")).toContain("has no effect");
    expect(await readItem("rule/worker-vcpu")).not.toContain("has no effect");
    expect(await page.locator(".scenario .link-message").textContent()).toContain("at least 3 GiB");
    expect(problems).toEqual([]);
  });
});
