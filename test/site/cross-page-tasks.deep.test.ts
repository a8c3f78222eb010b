/** Tests tasks that span several pages or that change the plan from outside the rail. */

import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {formatSnapshot, lines} from "../support/cluster-snapshot.js";
import {parseTotal} from "./bom-totals.js";
import {
  clickInRail,
  downloadText,
  enter,
  goTo,
  openAll,
  readHeadline,
  readText,
  settingsInAddress,
  visit
} from "./browser.js";
import {waitForCurrentResults} from "./rendering.js";
import {expectRoundedSum} from "./rounding.js";

const inAddress = (page: Page) => expect.poll(() => settingsInAddress(page));
const mainText = (page: Page) => page.locator("#observablehq-main").textContent();
const unfoldAll = (page: Page) => openAll(page, "#observablehq-main details:not(.menu)");

describe("tasks across pages", () => {
  test("the Overview, Cost and BOM pages agree on the upfront cost and the cost of each BOM tier", async () => {
    const {page} = await visit("?clusters=1800&machines=45000&provider=metal3&etcdNodes=own&centraliseMetrics=true");
    await waitForCurrentResults(page);
    const upfront = (await page.locator('.key-figures > :has(dt:text("Upfront")) b').textContent()) ?? "";
    const etcdCost = await readText(page, "[data-tier=etcd] .cost");

    await goTo(page, "Cost");
    await expect.poll(() => mainText(page)).toContain(upfront);
    await goTo(page, "BOM");
    await expect.poll(() => page.locator("#nodes tfoot").textContent()).toContain(upfront);
    const pools = await page.locator("[data-pool=etcd] [data-column=amortized]").allTextContents();
    expectRoundedSum(pools.map(parseTotal), parseTotal(etcdCost));
  });

  test("importing a vendor quote on the Cost page sets the server price", async () => {
    const {page, problems} = await visit("pages/cost?clusters=140", {folded: false});
    await page.getByLabel("Price book file").setInputFiles("test/fixtures/lists/quote.csv");
    await page.getByRole("button", {name: "Use this server"}).click();
    await inAddress(page).toHaveProperty("prices", expect.stringContaining("onprem/server-usd:13909.75"));
    await inAddress(page).toHaveProperty("hosts", "new");
    expect(problems).toEqual([]);
  });

  test("an ambiguous quote asks for the server's four values", async () => {
    const {page} = await visit("pages/cost?clusters=140&hosts=new&server=16x128", {folded: false});
    const buffer = Buffer.from("Description,Qty,Price\nServer 32 cores,4,9000\nServer 64 cores,2,19000");
    await page.getByLabel("Price book file").setInputFiles({name: "quote.csv", mimeType: "text/csv", buffer});
    const dialog = page.getByRole("dialog", {name: "Import preview"});
    await dialog.getByRole("button", {name: "Use this server"}).click();
    expect(await dialog.textContent()).toContain("several servers");

    for (const [label, value] of Object.entries({
      "Price (USD)": "9000",
      Cores: "32",
      "RAM (GiB)": "256",
      "SSD (TB)": "3.84"
    }))
      await dialog.getByLabel(label, {exact: true}).fill(value);
    await dialog.getByRole("button", {name: "Use this server"}).click();
    await inAddress(page).toHaveProperty("prices", expect.stringContaining("onprem/memory-gib:256"));
    await inAddress(page).not.toHaveProperty("server");
  });

  test("faster growth adds a management cluster to the action plan and purchase list", async () => {
    const {page, problems} = await visit("?clusters=180&provider=aws");
    await clickInRail(page, "Growth");
    await enter(page, "Growth rate (%)", "100");
    await expect.poll(() => page.locator(".next-steps").textContent()).toMatch(/Add 1 management cluster/);
    await page.keyboard.press("Escape");

    await goTo(page, "Orders");
    await waitForCurrentResults(page);
    expect((await downloadText(page, "Export orders (CSV)")).split("\r\n").length).toBeGreaterThan(2);
    expect(problems).toEqual([]);
  });

  test("a quota entered on the Limits page is saved in the URL", async () => {
    const {page, problems} = await visit("pages/limits?clusters=3&machines=18&provider=azure&priceBook=onprem&v=6", {
      folded: false
    });
    const name = "Your quota: vCPU per subscription per region";
    const row = page.getByRole("row").filter({has: page.getByRole("textbox", {name, exact: true})});
    // Each cluster needs 36 vCPU.
    await expect.poll(() => row.textContent()).toContain("an increase to 108 vCPU");
    await enter(page, name, "350");
    await expect.poll(() => row.textContent()).toContain("The quota runs out at 10 clusters");
    await inAddress(page).toMatchObject({quota: "azure/vcpu:350"});
    await enter(page, name, "");
    await expect.poll(() => row.textContent()).toContain("Ask Azure");
    expect(problems).toEqual([]);
  });

  test("the Deploy page can size its files for the canary management cluster", async () => {
    const {page, problems} = await visit("pages/configuration?clusters=140&environments=production:70%25,test:30%25");
    await unfoldAll(page);
    await page.getByLabel("Sized for").selectOption({label: "canary"});
    await expect.poll(() => new URL(page.url()).searchParams.get("c.for")).toBe("canary");
    expect(problems).toEqual([]);
  });

  test("a snapshot dropped on the Overview is loaded on the Health check page", async () => {
    const {page} = await visit("", {example: true});
    await page.evaluate((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "headroom-cluster.txt"));
      document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}));
    }, formatSnapshot(lines));
    await inAddress(page).toHaveProperty("clusters", "140");
    await goTo(page, "Health check");
    await expect.poll(() => mainText(page)).toContain("Loaded: headroom-cluster.txt");
  });

  test("the workload cluster size is saved in the URL and survives invalid input", async () => {
    const {page, problems} = await visit("pages/workload?clusters=140");
    await enter(page, "Nodes", "500");
    await expect.poll(() => readHeadline(page)).toMatch(/500.node/);
    const parameters = new URL(page.url()).searchParams;
    expect([parameters.get("w.nodes"), parameters.get("clusters")]).toEqual(["500", "140"]);

    await enter(page, "Nodes", "many");
    await page.getByText(/^Nodes must be/).waitFor();
    expect(await readHeadline(page)).toMatch(/500.node/);
    expect(problems).toEqual([]);
  });

  test("a search result opens its setting or collapsed section without changing the plan", async () => {
    const {page, problems, requests} = await visit("?clusters=140");
    expect(requests.filter(({url}) => /search\.\w+\.json/.test(url))).toEqual([]);
    const search = async (query: string, result: RegExp) => {
      await page.getByRole("button", {name: "Search"}).click();
      await page.getByRole("dialog").getByRole("searchbox").fill(query);
      await page.getByRole("dialog").getByRole("link", {name: result}).first().click();
    };

    await search("cloud discount", /^Cloud discount/);
    await page.getByText("Cloud discount: Applies only in a cloud.").waitFor();
    await search("sync period", /^Sync period/);
    await page.getByRole("textbox", {name: "Sync period"}).and(page.locator(":focus")).waitFor();
    await search("database space exceeded", /^etcd rejects writes/);
    await page.locator("#trouble-etcd-nospace").waitFor();
    expect(settingsInAddress(page).clusters).toBe("140");
    expect(problems).toEqual([]);
  });

  test.each([
    ["limits.html?clusters=60#quotas", "provider"],
    ["configuration.html#file-of-another-plan", "files"],
    ["operations.html#trouble-etcd-full", "troubleshooting"]
  ])(
    "opening %s, whose anchor does not exist for this plan, scrolls to the %s section instead",
    async (address, id) => {
      const {page} = await visit(`pages/${address}`, {example: true});
      const isInView = (id: string) =>
        scrollY > 0 && (document.getElementById(id)?.getBoundingClientRect().top ?? innerHeight) < innerHeight;
      await expect.poll(() => page.evaluate(isInView, id)).toBe(true);
    }
  );
});
