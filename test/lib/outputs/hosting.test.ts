import {describe, expect, test} from "vitest";
import {listHostingChoices} from "../../../src/lib/analyses/designs/candidates/providers.js";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import {computeHostingCost} from "../../../src/lib/analyses/queries/hosting-cost.js";
import {getDisplayCurrency, USD} from "../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../src/lib/inputs/scenario/scenario.js";
import {
  buildHostingTable,
  describeBreakEven,
  describeHostingVerdict,
  listDefaultRows,
  listHostingNotes
} from "../../../src/lib/outputs/hosting.js";
import {createPaymentSection} from "../../../src/lib/outputs/sheet/details.js";
import {aws, catalogs, gcp, onprem} from "../../support/priced.js";
import {buildSheet, getValues, readSlide, sumCsvRows} from "../../support/sheet.js";

const input: ScenarioInput = {clusters: 200, hosts: "new", fiscalYearStart: "april", currency: {EUR: 0.92}};
const books = [onprem, aws, gcp].flatMap(({prices}) => prices ?? []);
const options = listHostingChoices(input, books, onprem).flatMap((choice) => {
  const moved = {...input, ...choice.changes};
  const cost = computeHostingCost(forecastGrowth(moved, catalogs[choice.book ?? "onprem"], "2026-12-30"));
  return cost ? {...choice, ...cost, input: moved, isCurrent: !Object.keys(choice.changes).length} : [];
});
const table = buildHostingTable(options, completeScenario(input, onprem), getDisplayCurrency(input));
const select = (...titles: string[]) => ({...table, rows: table.rows.filter(({title}) => titles.includes(title))});
const toSheet = ({rows}: typeof table) =>
  buildSheet(Object.fromEntries(rows.map(({title, option}) => [title, option.input])), "2026-12-30");

describe("the comparison of servers and clouds", () => {
  test("excludes only the licenses that the plan has no price for", () => {
    const licensed = {...input, prices: {"onprem/licence-usd-per-core": 190}};
    const priced = listHostingChoices(licensed, books, onprem).flatMap((choice) => {
      const catalog = catalogs[choice.book ?? "onprem"];
      const moved = {...licensed, ...choice.changes};
      const cost = computeHostingCost(forecastGrowth(moved, catalog, "2026-12-30"));
      return cost ? {...choice, ...cost, input: moved, isCurrent: !Object.keys(choice.changes).length} : [];
    });
    const notes = listHostingNotes(buildHostingTable(priced, completeScenario(licensed, onprem), USD));
    expect(notes.join(" ")).toContain("Also excluded: platform licenses;");
    expect(listHostingNotes(table).join(" ")).toContain("Also excluded: licenses;");
  });

  test("has a row for each fiscal year, or the part of it within the horizon", () => {
    const years = createPaymentSection(toSheet(select("New servers"))).rows.flatMap(
      ({label}) => label.split("Cash, ")[1] ?? []
    );
    expect(years).toEqual(["Jan–Mar 2027", "FY2028", "FY2029", "Apr–Dec 2029"]);
  });

  test("keeps a discount with the plan's own cloud", () => {
    const choices = listHostingChoices({clusters: 20, provider: "aws", discountPercent: 18}, books, aws);
    const listed = choices.filter(({changes}) => changes.discountPercent === 0).map(({book}) => book);
    expect(new Set(listed)).toEqual(new Set(["gcp"]));
    expect(listed).toHaveLength(choices.filter(({book}) => book === "gcp").length);
  });

  test("adds up in every column, and names what is not cash", () => {
    const sheet = toSheet(table);
    expect(sumCsvRows(sheet, /^Payments: (Cash|Commitments|Depreciation)/)).toEqual(table.rows.map(({tco}) => tco));
    for (const [index, cash] of sumCsvRows(sheet, /^Payments: Cash/).entries())
      expect(Math.abs(cash - 0.92 * Number(table.rows[index]?.option.money.total))).toBeLessThan(2);

    expect(getValues(toSheet(select("Existing hosts", "New servers")), "depreciation").map(Boolean)).toEqual([
      true,
      false
    ]);
  });

  test("nets out the two years that five-year servers have left", () => {
    const steady: ScenarioInput = {clusters: 200, hosts: "new", growthPercent: 0, server: ["32x256:7.68TB@10000"]};
    const sheet = buildSheet({Servers: steady}, "2026-12-30");
    const [tco = 0, net = 0, servers = 0] = ["tco", "net", "servers"].map((id) => getValues(sheet, id)[0]);

    expect(servers).toBeGreaterThan(0);
    expect(tco - net).toBe(servers * 4_000);
    expect(sumCsvRows(sheet, /net of remaining value/)).toEqual([net]);
  });

  test("has no net row if nothing outlasts the horizon", () => {
    expect(getValues(toSheet(select("AWS (on demand)")), "net")).toEqual([]);
  });

  test("starts with this plan and one cloud", () => {
    expect(listDefaultRows(table).map(({option}) => option.book === "onprem" && option.name)).toEqual([
      "New servers",
      false
    ]);
  });

  test("gives a verdict and a slide for the chosen rows only", () => {
    const chosen = select("Existing hosts", "AWS (on demand)");
    const [hosts = 0, cloud = 0] = chosen.rows.map(({tco}) => tco);
    const verdict = `Existing hosts cost €${(cloud - hosts).toLocaleString("en-US")} less than AWS (on demand) over 3 years, before licenses`;
    expect(describeHostingVerdict(chosen)).toBe(verdict);

    const slide = readSlide(toSheet(chosen), {
      headline: verdict,
      detail: describeBreakEven(100, chosen),
      notes: listHostingNotes(chosen)
    });
    for (const text of [
      verdict,
      "hypervisor license is €92.00 per core per year",
      "Control plane",
      "stay on Nutanix",
      "licenses",
      "the link to the cloud"
    ])
      expect(slide).toContain(text);
    expect(slide).not.toMatch(/Google|New servers|switches/);
  });
});
