import {csvParse, sum} from "d3";
import {describe, expect, test} from "vitest";
import {commandOutput} from "../support/cli-files.js";

const xl = [
  "--clusters 1800 --machines 45000 --regions us-west,us-east,eu",
  "--etcd-nodes dedicated --observability-nodes dedicated --fleet-controller true --centralize-metrics true"
].join(" ");

/** Returns the numbers in the first table row that starts with a label. */
function readRowNumbers(text: string, label: string): number[] {
  const row = text.split("\n").find((line) => line.startsWith(`${label}  `)) ?? "";
  const cells = row.slice(label.length).trim().split(/ {2,}/);
  return cells.filter((cell) => /^[$€]?[\d,]+$/.test(cell)).map((cell) => Number(cell.replace(/\D/g, "")));
}

const costNamesIn = (text: string) =>
  text.match(/^(?:Upfront \(CapEx\)|Monthly \(OpEx\)|Amortized monthly|3-year TCO)(?= {2})/gm)?.slice(0, 4);

describe.each([
  {name: "existing hosts", flags: xl, code: "USD", rate: 1, totalRow: "First order"},
  {
    name: "new servers in EUR, sized for today",
    flags: "--clusters 1800 --provider metal3 --to 12000 --by 2029-12 --currency EUR:0.92 --sized-for today",
    code: "EUR",
    rate: 0.92,
    totalRow: "Required today"
  }
])("the reports for $name", async ({flags, code, rate, totalRow}) => {
  const {summary} = JSON.parse(await commandOutput(`grow ${flags}`));
  const rows = csvParse((await commandOutput(`bom --format csv ${flags}`)).slice(1));
  const reports = {
    plan: await commandOutput(`plan --format table ${flags}`),
    grow: await commandOutput(`grow --details ${flags}`),
    compare: await commandOutput(`compare a.json b.json ${flags}`, {"a.json": "{}", "b.json": "{}"})
  };

  const convert = (usd: number) => Math.round(usd * rate);
  // Each line is converted to the cent, so a total in another currency can round the other way.
  const near = (amount: number) =>
    rate === 1 ? amount : expect.toSatisfy((other: number) => Math.abs(other - amount) <= 1);
  const total = (column: string) => sum(rows, (row) => Number(row[column]));
  const costs = ["Upfront", "Monthly", "Amortized monthly"].map((name) => Math.round(total(`${name} (${code})`)));

  test("bom --format csv adds up to the forecast's initial upfront, monthly and amortized costs", () => {
    expect(costs).toEqual([summary.upfrontUsd, summary.monthlyUsd, summary.amortizedMonthlyUsd].map(convert).map(near));
  });

  test("plan --format table shows the same totals as bom --format csv", () => {
    const hardware = ["Quantity", "Total vCPU", "Total RAM (GiB)", "Total disk (GiB)"].map(total);
    const shown = readRowNumbers(reports.plan, totalRow);
    // The first order differs only in its upfront cost.
    if (totalRow === "Required today") shown.splice(hardware.length, 1, ...readRowNumbers(reports.plan, "First order"));
    expect(shown).toEqual([...hardware, ...costs.filter(Boolean)]);
  });

  test.each(Object.entries(reports))(
    "%s lists upfront, monthly, amortized and TCO costs in order, with depreciation in the TCO",
    (_, text) => {
      const names = ["Upfront (CapEx)", "Monthly (OpEx)", "Amortized monthly", "3-year TCO"];

      expect(costNamesIn(text)).toEqual(names);
      expect(names.map((name) => readRowNumbers(text, name)[0])).toEqual([...costs.map(near), convert(summary.tcoUsd)]);
    }
  );

  test.each(Object.entries(reports))("%s states disk sizes in GiB only", (_, text) => {
    expect(text).not.toMatch(/\(GB\)|[GT]B (?:of )?disk/);
  });
});
