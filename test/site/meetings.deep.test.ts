/** Replays the meetings that once went wrong. `replay()` checks every step, and fails on any fault. */

import {describe, expect, test} from "vitest";
import {openFleetTable} from "./browser.js";
import {TCO_AMOUNTS} from "./sheet.js";
import {changePage} from "./walk/action.js";
import {replay} from "./walk/walk.js";

test.each([
  "Bank; provider aws; page Cost; provider nutanix; page Overview; check start",
  "Bank; import 240; reset; check start",
  "Telco; toggle Fleet controller; check reverse; growth-model linear; check reverse-later",
  "Bank; server RAM per server in London=512; hardware Existing hosts; check reverse",
  "Bank; growth-model linear; check reverse",
  "Bank; page BOM; clusters 800; back; page BOM; undo; check start",
  "Retailer; add-row; machines 20000; check reverse-later",
  "Bank; machines 10620; clusters 310; check reverse-later",
  "Bank; machines 10620; page BOM; clusters 310; check reverse-later",
  "Insurer; answer license=190; check undo; confirm server; check link; check files",
  "Example; clusters 40; answer chargeback=12; check undo; check link; check files",
  "Bank; method NKP guide; clusters 525; approve",
  "Bank; confirm metrics; approve; page BOM; hardware Bare metal",
  "Bank; add-option AWS (3-year commitment); clusters 500; use-option 2; check undo; check sheet; check link",
  "Insurer; growth-model linear; keep-option; rename-option 1; check sheet; remove-option 2; check sheet; page Overview; check files"
])("%s", async (script) => {
  await replay(script);
});

test.each(["Bank; approve; remove-region 1", "Retailer; approve; hardware Existing hosts; page Overview"])(
  "approved servers are no saving: %s",
  async (script) => {
    // The change can lower the cost by itself, but the unused servers stay in the TCO.
    const unapproved = await replay(script.replace(" approve;", ""));
    const {now} = await replay(script);
    expect(now.figures.tco).toBeGreaterThan(1.1 * Number(unapproved.now.figures.tco));
    expect(now.alert).toMatch(/does not use your .*\d+ servers/);
  }
);

test("after an approval, the fleet table is clear of its message, and asks for no second payment", async () => {
  const meeting = await replay("Retailer; add-row; approve; remove-row Remove group-2");
  await openFleetTable(meeting.page);
  const result = meeting.find(".fleet-sheet .result", "/month");
  expect(await result.innerText()).not.toContain("upfront");
});

test("a chosen layout is still named after it becomes the baseline", async () => {
  await replay("Insurer; layout Regional with failover; pin; check leftovers");
});

describe("chosen hardware", () => {
  test("is named on the first screen, and disables the controls that it overrides", async () => {
    const meeting = await replay("Bank; lock; pin; page Overview; clusters 100; check leftovers");
    const {page, now} = meeting;
    const controls = {
      BOM: meeting.find("button", /^Bare metal$/),
      Overview: page.getByRole("switch", {name: "Dedicated etcd"})
    };
    async function expectControls(state: readonly [isDisabled: boolean, title: unknown]): Promise<void> {
      for (const [title, control] of Object.entries(controls)) {
        await changePage(page, title);
        expect([await control.isDisabled(), (await control.getAttribute("title")) ?? ""], title).toEqual(state);
      }
    }
    expect(now.alert).toContain("Hardware is locked");
    await expectControls([true, "Hardware is locked"]);

    await meeting.find(".pool-alert button", "Unlock").click();
    expect((await meeting.lookAtTop()).figures.tco).toBeLessThan(Number(now.figures.tco));
    await expectControls([false, expect.not.stringContaining("locked")]);
  });

  test("stays on another hypervisor, which may need more of it", async () => {
    const meeting = await replay("Retailer; lock; page Overview; provider openstack");
    const [, needed] = /VMs need (\d+) servers including spares, not 5/.exec(meeting.now.lead) ?? [];
    expect(Number(needed)).toBeGreaterThan(5);

    await meeting.find(".pool-alert button", "Unlock").click();
    expect((await meeting.lookAtTop()).lead).not.toContain("cannot be built");
  });

  test.each([
    ["Bank; lock; page Overview; tier Small", "locked"],
    [
      "Bank; pool Observability~node size=16x32; pin; page Overview; provider gcp; tier XL; check leftovers",
      "You chose"
    ]
  ])("ends with a scale tier: %s", async (script, alert) => {
    const {before, now} = await replay(script);
    expect([before.alert, now.alert]).toEqual([expect.stringContaining(alert), ""]);
  });
});

test("the memo keeps each amount on one line", async () => {
  const meeting = await replay("Example; currency CHF 0.85; page Decision memo");
  const amounts = meeting.find(TCO_AMOUNTS);
  await amounts.first().waitFor();
  const lines = await amounts.evaluateAll((all) =>
    all.map((amount) => {
      const text = document.createRange();
      text.selectNodeContents(amount);
      return new Set([...text.getClientRects()].map(({top}) => top)).size;
    })
  );
  expect(new Set(lines)).toEqual(new Set([1]));
});
