import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {withoutOrder} from "../../../src/lib/model/plan/bom-plan.js";
import {buildBomTable} from "../../../src/lib/outputs/tables/bom.js";
import {readBomCsv, readTableCsv} from "../../support/tables.js";
import {bomScenarios, buildPricedPlan} from "../analyses/bom/plans.js";

describe.each(bomScenarios)("BOM CSV for %s", (_, input) => {
  const plan = buildPricedPlan(input);
  const rows = readBomCsv(plan);
  const columns = rows.columns.slice(0, rows.columns.findIndex((column) => column.startsWith("Amortized")) + 1);
  const total = (column: string) => sum(rows, (row) => Number(row[column]));
  const [[code, rate] = ["USD", 1]] = Object.entries(input.currency ?? {});

  test("has rows that add up to the plan's hardware totals", () => {
    const {instances, vcpu, memoryGiB} = plan.provisioned?.totals ?? {};
    expect(["Quantity", "Total vCPU", "Total RAM (GiB)"].map(total)).toEqual(
      [instances, vcpu, memoryGiB].map((amount) => amount?.plan)
    );
  });

  test("has cost columns that add up to the plan's costs", () => {
    const headings = ["Upfront", "Monthly", "Amortized monthly"].map((name) => `${name} (${code})`);
    const {upfront, eachMonth, month} = plan.cost ?? {};

    expect(columns.slice(-3)).toEqual(headings);
    expect(headings.map(total)).toEqual(
      [upfront, eachMonth, month].map((usd) => expect.closeTo((usd?.plan ?? 0) * rate, rate === 1 ? 2 : 0))
    );
  });

  test("names a BOM tier in every row and has only numbers in the numeric columns", () => {
    const numeric = columns.slice(columns.indexOf("Quantity"));
    for (const row of rows) {
      expect(row.Tier).not.toBe("");
      expect(row[`Monthly (${code})`]).not.toBe("");
      for (const column of numeric) expect(row[column]).toMatch(/^(\d+(\.\d{1,2})?)?$/);
    }
  });
});

describe("BOM CSV", () => {
  test("names the new servers that the VMs run on", () => {
    const plan = buildPricedPlan({clusters: 60, provider: "metal3"});
    const [row] = readBomCsv(plan);

    expect(row?.["Sized for"]).toBe("60 clusters today");
    expect(row?.["Runs on"]).toContain(`${plan.provisioned?.orders[0]?.count.plan} new servers in `);
  });

  test("lists overridden assumptions in an added column", () => {
    const rows = readBomCsv(buildPricedPlan({clusters: 60, overrides: {"limit/prism-vms": 25_000}}));

    expect(rows.columns.at(-2)).toBe("Overrides");
    expect(rows[0]?.Overrides).toMatch(/prism-vms.*25,?000/);
  });

  test.each(["=1+1", "+1+1", "-1+1", "@SUM(A1)"])("escapes the region name %s to prevent formula injection", (name) => {
    const table = buildBomTable({bomPlan: withoutOrder(buildPricedPlan({clusters: 60}))}, "2027-01-01");
    const [row] = readTableCsv({...table, rows: table.rows.map((each) => ({...each, Region: name}))});

    expect(row?.Region).toBe(`'${name}`);
  });
});
