import {csvParse, sum} from "d3";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {formatBomAsCsv} from "../../../src/lib/outputs/bom.js";
import {bomScenarios, buildPricedPlan} from "../analyses/bom/plans.js";

const parse = (csv: string) => csvParse(csv.slice(1));

describe.each(bomScenarios)("BOM CSV for %s", (_, input) => {
  const plan = buildPricedPlan(input);
  const rows = parse(formatBomAsCsv(buildBom(plan)));
  const columns = rows.columns.filter((column) => column !== "Installation");
  const total = (column: string) => sum(rows, (row) => Number(row[column]));
  const [[code, rate] = ["USD", 1]] = Object.entries(input.currency ?? {});

  test("has rows that add up to the plan's hardware totals", () => {
    const {instances, vcpu, memoryGiB} = plan.provisioned?.totals ?? {};
    expect(["Quantity", "Total vCPU", "Total RAM (GiB)"].map(total)).toEqual(
      [instances, vcpu, memoryGiB].map((amount) => amount?.plan)
    );
  });

  test("ends with cost columns that add up to the plan's costs", () => {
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
    const [row] = parse(formatBomAsCsv(buildBom(plan)));

    expect(row?.Scope).toBe("First order");
    expect(row?.["Runs on"]).toContain(`${plan.provisioned?.orders[0]?.count.plan} new servers in `);
  });

  test("lists overridden assumptions in an added last column", () => {
    const rows = parse(
      formatBomAsCsv(buildBom(buildPricedPlan({clusters: 60, overrides: {"limit/prism-vms": 25_000}})))
    );

    expect(rows.columns.at(-1)).toBe("Overrides");
    expect(rows[0]?.Overrides).toMatch(/prism-vms.*25,?000/);
  });

  test.each(["=1+1", "+1+1", "-1+1", "@SUM(A1)"])("escapes the region name %s to prevent formula injection", (name) => {
    const bom = buildBom(buildPricedPlan({clusters: 60}));
    const [row] = parse(formatBomAsCsv({...bom, lines: bom.lines.map((line) => ({...line, region: name}))}));

    expect(row?.Region).toBe(`'${name}`);
  });
});
