import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {parseScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {catalog} from "../support/library.js";
import {downloadText, enter, goTo, visit} from "./browser.js";
import {getBox, revealAllSections, waitUntilStable} from "./rendering.js";
import {
  computeTco,
  keepAsOption,
  openOptionEditor,
  readColumns,
  readOptionNames,
  readOptions,
  readSelected,
  readTcos,
  SHEET_WAIT,
  useColumn
} from "./sheet.js";

const rancher =
  "clusters=350&machines=9000&regions=dc1,dc2&platform=rancher&etcdNodes=own&provider=vsphere&objectRetentionDays=396&centraliseMetrics=true";

/** Checks that the memo has two options, which have the figures that links with 100 and 200 clusters had. */
async function expectEarlierOptions(page: Page, version: number): Promise<void> {
  const computeFor = (clusters: number) =>
    computeTco(parseScenarioQuery(`clusters=${clusters}&basis=demand&v=${version}`, catalog).input);
  await expect
    .poll(() => readOptions(page), SHEET_WAIT)
    .toMatchObject([
      {tco: await computeFor(200), isSelected: true},
      {tco: await computeFor(100), heading: expect.stringContaining("Has its own fleet")}
    ]);
}

async function setClusters(page: Page, clusters: number): Promise<void> {
  await page.getByRole("textbox", {name: /^(Workload c|C)lusters$/}).fill(String(clusters));
  await page.keyboard.press("Enter");
}

async function countSheets(page: Page, format: "A4" | "Letter"): Promise<number> {
  const pdf = await page.pdf({format, preferCSSPageSize: true});
  return pdf.toString("latin1").match(/\/Type \/Page\b/g)?.length ?? 0;
}

describe("scenario comparison in the decision memo", () => {
  test("keeps a what-if with its own fleet as an option, which is not ranked until it follows the plan", async () => {
    const {page, problems} = await visit(`pages/memo?${rancher}`);
    const first = await readSelected(page);
    expect(await readOptions(page)).toEqual([]);
    expect(await page.locator(".memo-summary").textContent()).toMatch(/^Selected design: 4 management clusters/);

    await setClusters(page, 700);
    await keepAsOption(page, "Doubled");
    await expect.poll(() => readOptions(page), SHEET_WAIT).toHaveLength(2);
    const [plan, doubled] = await readOptions(page);
    expect(plan).toMatchObject({tco: first?.tco, change: "", isSelected: false});
    expect(doubled).toMatchObject({name: "Doubled", heading: expect.stringContaining("Has its own fleet")});
    expect(await page.locator("h1").textContent()).toMatch(/^700\sclusters/);

    await useColumn(page, plan?.name ?? "");
    expect(await page.locator("h1").textContent()).toMatch(/^350\sclusters/);
    expect(await readOptions(page)).toMatchObject([{tco: plan?.tco}, {name: "Doubled", tco: doubled?.tco, change: ""}]);

    await page.getByRole("button", {name: "Follow the plan: Doubled"}).click();
    await expect
      .poll(() => readOptions(page), SHEET_WAIT)
      .toMatchObject([{tco: plan?.tco}, {name: "Doubled", tco: plan?.tco, change: "Same"}]);
    expect(problems).toEqual([]);
  });

  test("keeps the user's names when an option is selected, restored or opened in another browser", async () => {
    const {page, problems} = await visit("pages/memo?clusters=100");
    await setClusters(page, 200);
    await keepAsOption(page, "Larger");
    const rename = async (from: string, to: string) => {
      const dialog = await openOptionEditor(page, from);
      await dialog.getByRole("textbox", {name: "Name"}).fill(to);
      await page.keyboard.press("Enter");
      await dialog.waitFor({state: "detached"});
    };
    const markup = "<b>R&D</b>; +100%";
    await rename("1 management cluster", "Today");
    await rename("Larger", markup);
    await useColumn(page, "Today");
    await (await openOptionEditor(page, markup)).getByRole("button", {name: "Remove option"}).click();
    await expect.poll(() => readOptionNames(page), SHEET_WAIT).toEqual(["Today"]);
    await page.locator(".toast").getByRole("button", {name: "Undo"}).click();

    const names = [markup, "Today"];
    await expect.poll(() => readOptionNames(page), SHEET_WAIT).toEqual(names);
    expect(await downloadText(page, "Memo (CSV)")).toContain(markup);
    const other = await visit(`pages/memo${await page.evaluate(() => location.search + location.hash)}`);
    expect(await readOptionNames(other.page)).toEqual(names);

    await rename(markup, "");
    await expect
      .poll(() => readOptionNames(page), SHEET_WAIT)
      .toEqual([expect.stringMatching(/^1 management cluster/), "Today"]);
    expect(problems).toEqual([]);
  });

  test("restores the options, selection and rationale from an older comparison link", async () => {
    const {page} = await visit(
      "pages/memo?a=clusters=100;basis=demand;v=7&b=clusters=200;basis=demand;v=7&pick=b&reason=Growth"
    );
    await expectEarlierOptions(page, 7);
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
    const tcos = await readTcos(page);
    const failover = "2 hubs with failover";
    const added = (await readColumns(page)).find(({name}) => name === failover)?.change;
    expect(await page.locator("#risks").textContent()).toContain(`${added} in 3-year TCO`);
    for (const file of ["Memo (CSV)", "Options (CSV)"]) expect(await downloadText(page, file)).toContain(failover);

    await page.getByRole("button", {name: "Add failover"}).click();
    await expect.poll(() => readSelected(page), SHEET_WAIT).toMatchObject({name: failover});
    await waitUntilStable(page);
    await page.reload();
    await waitUntilStable(page);

    expect(await readTcos(page)).toEqual(tcos);
    expect(await page.locator(".key-figures").textContent()).toContain(tcos[failover]);
    expect(problems).toEqual([]);
  }, 120_000);

  test("do not replace the baseline comparison of an older link", async () => {
    const baseline = encodeURIComponent("clusters=100&basis=demand&v=10");
    const {page} = await visit(`pages/memo?clusters=200&basis=demand&v=10&p.baseline=${baseline}`);
    await expectEarlierOptions(page, 10);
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

  test("sets the user's text aside while the plan differs from the one that it was written for", async () => {
    const {page} = await visit("pages/memo?clusters=300");
    const box = page.getByRole("textbox", {name: "Decision requested"});
    const edited = `${await box.inputValue()} Order this week.`;
    await enter(page, "Decision requested", edited);

    await setClusters(page, 600);
    await page.getByText("The plan has changed, so the memo does not use your text").waitFor(SHEET_WAIT);
    await waitUntilStable(page);
    expect(await box.inputValue()).toContain((await readSelected(page))?.tco);
    expect(await page.locator(".decision .print-only").textContent()).not.toContain("this week");
    expect(await downloadText(page, "Memo (CSV)")).not.toContain("this week");

    await setClusters(page, 300);
    await expect.poll(() => box.inputValue(), SHEET_WAIT).toBe(edited);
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
    expect(await isPrinted(/and \d+ more|Add option|All rows/)).toBe(false);
    expect(await page.locator("button:not(.number), input, select, textarea").filter({visible: true}).count()).toBe(0);
  });

  test.each(["", `?${rancher}`, "?clusters=1200&regions=us:0.5,eu:0.3,apac:0.2&provider=aws"])(
    "everything before the appendix fits on the first sheet of memo%s",
    async (query) => {
      const {page} = await visit(`pages/memo${query}`, {example: true});
      await page
        .getByRole("textbox", {name: "Rationale"})
        .fill("We accept the failover risk until the next expansion.");
      await readColumns(page);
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
    await readColumns(page);
    await revealAllSections(page);
    await page.addStyleTag({content: "#appendix, #appendix ~ *, .memo ~ * {display: none !important}"});
    await page.locator("#map").evaluate((section) => section.toggleAttribute("data-pending", true));
    expect(await countSheets(page, "Letter")).toBe(1);

    await page.emulateMedia({media: "print"});
    const table = await getBox(page.locator("#options"));
    const lastCell = await getBox(page.locator(".sheet [data-row=tco] > :last-child"));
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
