import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {downloadText, enter, goTo, visit} from "./browser.js";
import {getBox, revealAllSections, waitUntilStable} from "./rendering.js";

const rancher =
  "clusters=350&machines=9000&regions=dc1,dc2&platform=rancher&etcdNodes=own&provider=vsphere&objectRetentionDays=396&centraliseMetrics=true";
const slow = {timeout: 30_000};

const options = (page: Page) => page.getByRole("region", {name: "Options"});
const optionNames = (page: Page) => options(page).locator("thead b").allTextContents();
const readRowCells = (page: Page, name: string) =>
  options(page)
    .locator("tr", {has: page.getByRole("rowheader", {name, exact: true})})
    .locator("td")
    .allTextContents();

async function setClusters(page: Page, clusters: number): Promise<void> {
  await page.getByRole("textbox", {name: /^(Workload c|C)lusters$/}).fill(String(clusters));
  await page.keyboard.press("Enter");
}

async function countSheets(page: Page, format: "A4" | "Letter"): Promise<number> {
  const pdf = await page.pdf({format, preferCSSPageSize: true});
  return pdf.toString("latin1").match(/\/Type \/Page\b/g)?.length ?? 0;
}

describe("scenario comparison in the decision memo", () => {
  test("shows what-if and saved scenarios and their differences from the baseline, without a reload", async () => {
    const {page, problems} = await visit(`pages/memo?${rancher}&d.layouts=false`);
    await page.getByRole("heading", {name: "Failure impact"}).waitFor();
    expect(await options(page).count()).toBe(0);
    expect(await page.locator(".memo-summary").textContent()).toMatch(/^Selected design: 4 management clusters/);

    await setClusters(page, 700);
    await expect.poll(() => optionNames(page), slow).toEqual(["A: 350 clusters", "B: 700 clusters"]);
    await page.getByRole("button", {name: "Save for comparison"}).click();
    await page.getByRole("button", {name: "Remove 700 clusters"}).waitFor();

    await setClusters(page, 175);
    const names = ["A: 350 clusters", "B: 700 clusters", "C: 175 clusters"];
    await expect.poll(() => optionNames(page), slow).toEqual(names);
    expect(await readRowCells(page, "Workload clusters")).toEqual(["350", "700 +350 (+100%)", "175 −175 (−50%)"]);

    await page.getByRole("button", {name: "Select option B"}).click();
    await page.getByText("Option B is selected").waitFor();
    expect(await page.locator("h1").textContent()).toMatch(/^700\sclusters/);
    expect(await optionNames(page)).toEqual(names);
    expect(problems).toEqual([]);
  });

  test("keeps the user's names when an option is selected, restored or opened in another browser", async () => {
    const {page, problems} = await visit("pages/memo?clusters=100");
    await setClusters(page, 200);
    await page.getByRole("button", {name: "Save for comparison"}).click();
    const rename = async (letter: string, name: string, key = "Enter") => {
      await waitUntilStable(page);
      await page.getByRole("button", {name: `Rename option ${letter}`}).click();
      await page.getByRole("textbox", {name: `Name of option ${letter}`}).fill(name);
      await page.keyboard.press(key);
    };
    await rename("A", "Today");
    await rename("B", "<b>R&D</b>; +100%");
    await rename("B", "Canceled", "Escape");
    await page.getByRole("button", {name: "Select option A"}).click();
    await page.getByText("Option A is selected").waitFor();
    await page.getByRole("button", {name: /^Remove .*R&D/}).click();
    await page.getByRole("heading", {name: "Failure impact"}).waitFor();
    await page.locator(".toast").getByRole("button", {name: "Undo"}).click();

    const names = ["A: Today", "B: <b>R&D</b>; +100%"];
    await expect.poll(() => optionNames(page), slow).toEqual(names);
    expect(await downloadText(page, "Memo (CSV)")).toContain(names[1]);
    const other = await visit(`pages/memo${await page.evaluate(() => location.search)}`);
    await expect.poll(() => optionNames(other.page), slow).toEqual(names);

    await rename("B", "");
    await expect.poll(() => optionNames(page), slow).toEqual(["A: Today", "B: 200 clusters"]);
    expect(problems).toEqual([]);
  }, 120_000);

  test("restores the options, selection and rationale from an older comparison link", async () => {
    const {page} = await visit(
      "pages/memo?a=clusters=100;basis=demand;v=7&b=clusters=200;basis=demand;v=7&pick=b&reason=Growth"
    );
    await page.getByText("Option B is selected").waitFor();
    expect(await optionNames(page)).toEqual(["A: 100 clusters", "B: 200 clusters"]);
    expect(await page.getByRole("textbox", {name: "Rationale"}).inputValue()).toBe("Growth");
  });
});

describe("the layouts", () => {
  const eks =
    "clusters=180&regions=region-1,region-2,region-3&controlPlaneMachines=0&workersIn=managed-pools&provider=aws&managedControlPlane=true&basis=demand&v=12";

  test("keep their names and prices when one is selected and the link is reopened", async () => {
    const {page, problems} = await visit(`pages/memo?${eks}`, {folded: false});
    await waitUntilStable(page);
    expect(await page.locator("#excluded").textContent()).toContain("$13,140/month");
    const readTco = (id: string) => page.locator(`.layouts [data-option=${id}] [data-label$=TCO] b`).textContent();
    const readTcos = () => Promise.all(["none-near", "none-local", "region-near"].map(readTco));
    const tcos = await readTcos();
    const added = await page.locator("[data-option=region-near] [data-label$=TCO] small").textContent();
    expect(await page.locator("#risks").textContent()).toContain(`${added} in 3-year TCO`);
    for (const file of ["Memo (CSV)", "Detailed comparison (CSV)"])
      expect(await downloadText(page, file)).toContain("2 hubs with failover");

    await page.getByRole("button", {name: "Add failover"}).click();
    await page.locator(".chosen[data-option=region-near]").waitFor(slow);
    await waitUntilStable(page);
    await page.reload();
    await waitUntilStable(page);

    expect(await readTcos()).toEqual(tcos);
    expect(await page.locator(".key-figures").textContent()).toContain(tcos[2]);
    expect(problems).toEqual([]);
  }, 120_000);

  test("do not replace the baseline comparison of an older link", async () => {
    const baseline = encodeURIComponent("clusters=100&basis=demand&v=10");
    const {page} = await visit(`pages/memo?clusters=200&basis=demand&v=10&p.baseline=${baseline}`);
    await expect.poll(() => optionNames(page), slow).toEqual(["A: 100 clusters", "B: 200 clusters"]);
  });
});

describe("the requested decision", () => {
  test("keeps the user's text in the link, the download and the printout until they restore the suggestion", async () => {
    const {page} = await visit("pages/memo?clusters=300");
    const box = page.getByRole("textbox", {name: "Decision requested"});
    const suggestion = await box.inputValue();
    expect(suggestion).toMatch(/^Approve/);

    await enter(page, "Decision requested", "Approve phase one.");
    await page.reload();
    expect(await box.inputValue()).toBe("Approve phase one.");
    expect(await downloadText(page, "Memo (CSV)")).toContain("Decision requested,Approve phase one.");

    await page.pdf();
    expect(await page.locator(".decision .print-only").textContent()).toBe("Decision requested: Approve phase one.");
    expect(await page.locator(".permalink").textContent()).toMatch(/^Printed \w+ \d+, \d{4}\. $/);

    await page.getByRole("button", {name: "Restore the suggested text"}).click();
    expect(await box.inputValue()).toBe(suggestion);
  });
});

describe("printing", () => {
  test("an approved plan has the approved amount, and no link to this computer", async () => {
    const {page} = await visit(
      "?clusters=100&hosts=new&currency=GBP:0.79&sizedFor=first-order&oneTimeCosts=installation:2000"
    );
    await waitUntilStable(page);
    const upfront = await page
      .locator(".key-figures div", {hasText: /^Upfront/})
      .locator("b")
      .textContent();
    await page.getByRole("button", {name: "Mark as approved"}).click();
    await page.getByRole("link", {name: /^Approved on/}).waitFor();
    await goTo(page, "Decision memo");
    await waitUntilStable(page);

    const figures = await page.locator(".key-figures").textContent();
    expect(figures).toContain(`Approved upfront${upfront}`);
    expect(figures).not.toContain("£0");
    expect(await downloadText(page, "Memo (CSV)")).toContain(`: ${upfront} upfront.`);
    expect((await page.pdf()).toString("latin1")).not.toMatch(/127\.0\.0\.1|localhost/);
    expect(await page.locator(".license-note[href]").count()).toBe(1);
  }, 120_000);

  test.each([
    ["the XL plan", "pages/memo"],
    ["a Rancher plan", `pages/memo?${rancher}`]
  ])("the memo for %s fits on three A4 or Letter sheets without controls", async (_, path) => {
    const {page} = await visit(path, {example: true, folded: false});
    await page.getByRole("textbox", {name: "Rationale"}).fill("We accept the failover risk until the next expansion.");
    await page.getByRole("heading", {name: "Inputs and assumptions"}).waitFor();
    await revealAllSections(page);
    await waitUntilStable(page);
    expect(Math.max(await countSheets(page, "A4"), await countSheets(page, "Letter"))).toBeLessThanOrEqual(3);

    await page.emulateMedia({media: "print"});
    const isPrinted = async (text: string | RegExp) => (await page.getByText(text).filter({visible: true}).count()) > 0;
    for (const text of ["Decision memo", "Rationale: We accept", "20% per year", "p99 latency"])
      expect(await isPrinted(text), text).toBe(true);
    expect(await isPrinted(/and \d+ more|Save for comparison/)).toBe(false);
    expect(await page.locator("button:not(.number), input, select, textarea").filter({visible: true}).count()).toBe(0);
  });

  test.each(["", `?${rancher}`, "?clusters=1200&regions=us:0.5,eu:0.3,apac:0.2&provider=aws"])(
    "everything before the appendix fits on the first sheet of memo%s",
    async (query) => {
      const {page} = await visit(`pages/memo${query}`, {example: true});
      await page
        .getByRole("textbox", {name: "Rationale"})
        .fill("We accept the failover risk until the next expansion.");
      await page.getByText(/^Recommended/).waitFor({timeout: 90_000});
      await revealAllSections(page);
      await waitUntilStable(page);
      expect(await page.locator("#assumes li").count()).toBeGreaterThanOrEqual(3);
      expect(await page.locator("#risks li").count()).toBeGreaterThan(0);

      await page.addStyleTag({content: "#appendix, #appendix ~ *, .memo ~ * {display: none !important}"});
      expect([await countSheets(page, "A4"), await countSheets(page, "Letter")]).toEqual([1, 1]);
    },
    180_000
  );

  test("an incomplete printout has its warning on the memo's first sheet, and the options fill the width", async () => {
    const {page} = await visit(`pages/memo?${rancher}`);
    await page.locator(".row-note").waitFor({timeout: 90_000});
    await revealAllSections(page);
    await page.addStyleTag({content: "#appendix, #appendix ~ *, .memo ~ * {display: none !important}"});
    await page.locator("#map").evaluate((section) => section.toggleAttribute("data-pending", true));
    expect(await countSheets(page, "Letter")).toBe(1);

    await page.emulateMedia({media: "print"});
    const table = await getBox(page.locator(".layouts table"));
    const lastCell = await getBox(page.locator(".layouts .chosen > :last-child"));
    expect(lastCell.x + lastCell.width).toBeCloseTo(table.x + table.width, -1);
  });

  test("the printed Overview lists its inputs and hides its controls", async () => {
    const {page} = await visit(`?${rancher}`, {folded: false});
    await page.locator(".ways-to-save").waitFor();
    await page.pdf();
    await waitUntilStable(page);
    await page.emulateMedia({media: "print"});
    const inputs = page.locator(".printed-inputs");
    expect(await inputs.isVisible()).toBe(true);
    expect(await inputs.textContent()).toMatch(/Rancher[\s\S]*20% per year[\s\S]*396 days/);
    expect(await page.locator(".fact[data-fact=license]").innerText()).toMatch(/Hypervisor license\s+Not priced/);
    // The tier table's names, switches and sizing method are part of its content.
    const controls = page.locator(":is(button, input, select):not(.number, .tier *, [aria-label='Sizing method'])");
    expect(await controls.filter({visible: true}).allTextContents()).toEqual([]);
  });
});
