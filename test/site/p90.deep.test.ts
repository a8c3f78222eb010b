import {expect, test} from "vitest";
import {enter, openPools, visit} from "./browser.js";
import {waitUntilStable} from "./rendering.js";

const slow = {timeout: 60_000};

test("sizing for the P90 leaves no pool whose P90 exceeds its nodes", async () => {
  const {page, problems} = await visit(
    "pages/bill?clusters=600&machines=12000&centraliseMetrics=true&basis=demand&v=12"
  );
  const button = page.getByRole("button", {name: /^Size for the P90 \(\+\$/});
  const overflowing = page.locator('.meter .later[style*="width: 100"]');
  await openPools(page);
  await button.waitFor(slow);
  expect(await overflowing.count()).toBeGreaterThan(0);

  await button.click();
  await button.waitFor({state: "detached", ...slow});
  expect(await overflowing.count()).toBe(0);
  expect(problems).toEqual([]);
}, 180_000);

test.each(["limits", "workload"])(
  "the %s page simulates its ranges again after a change",
  async (name) => {
    const {page, problems} = await visit(`pages/${name}?clusters=300&machines=6000&basis=demand&v=12`);
    const lines = page.locator("g.ranges:not([aria-busy=true]) line");
    const readEnds = () => lines.evaluateAll((all) => all.map((line) => line.getAttribute("x2")));
    await lines.first().waitFor({state: "attached", ...slow});
    await waitUntilStable(page);
    const before = await readEnds();

    await enter(page, "Machines", "15000");
    await expect.poll(async () => (await readEnds()).some((end) => !before.includes(end)), slow).toBe(true);
    expect(problems).toEqual([]);
  },
  180_000
);
