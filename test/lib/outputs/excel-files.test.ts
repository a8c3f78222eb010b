import {sum} from "d3";
import {strFromU8, unzipSync} from "fflate";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import {validateScenario} from "../../../src/lib/inputs/scenario/file.js";
import {withoutOrder} from "../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {buildPlanExcelFile} from "../../../src/lib/outputs/excel-files.js";
import {buildNetworkTable} from "../../../src/lib/outputs/tables/network.js";
import {readExcelFile} from "../../support/excel.js";
import {onprem} from "../../support/priced.js";
import {readTableCsv} from "../../support/tables.js";

const LINK = "https://example.org/?clusters=300";
const input = {
  clusters: 300,
  hosts: "new",
  name: "=1+1|2",
  regions: [{name: "=A1", share: 1}],
  currency: {EUR: 0.5},
  clustersPercent: 80,
  sizedFor: "today"
} as const;
const planned = plan(input, onprem);
const forecast = forecastGrowth(input, onprem, "2026-12-28");
const file = await buildPlanExcelFile(withoutOrder(planned), forecast, LINK);
const sheets = await readExcelFile(file);

function readColumn(sheet: string, heading: string): unknown[] {
  const [headings = [], ...rows] = sheets[sheet] ?? [];
  return rows.map((row) => row[headings.indexOf(heading)]);
}

describe("the plan's Excel file", () => {
  test("has one sheet for each team", () => {
    expect(Object.keys(sheets)).toEqual([
      "Servers and licenses",
      "BOM",
      "Order schedule",
      "Storage",
      "Network",
      "TCO",
      "Assumptions"
    ]);
    expect(sheets.Assumptions?.flat()).toEqual(expect.arrayContaining([LINK, "=1+1|2"]));
  });

  test("totals the BOM and the schedule in the display currency", () => {
    const upfront = readColumn("Order schedule", "Upfront (EUR)").map(Number);
    const {atStart = 0, later = 0} = forecast.money ?? {};

    expect(readColumn("BOM", "Monthly (EUR)").at(-1)).toBeCloseTo(0.5 * Number(planned.cost?.eachMonth.plan), 1);
    expect(readColumn("Servers and licenses", "Upfront (EUR)").at(-1)).toBeCloseTo(0.5 * atStart);
    expect(upfront.at(-1)).toBeCloseTo(sum(upfront.slice(0, -1)));
    expect(upfront.at(-1)).toBeCloseTo(0.5 * (atStart + later));
  });

  test("ends the BOM with a Shortfall column only if a chosen pool is too small", async () => {
    const small = validateScenario({clusters: 900, horizon: 1, pools: ["platform=2:4x16"], sizedFor: "today"});
    const short = plan(small, onprem);
    const {BOM = []} = await readExcelFile(
      await buildPlanExcelFile(withoutOrder(short), forecastGrowth(small, onprem, "2026-12-28"), LINK)
    );
    const listNotes = (rows: readonly unknown[][]) => rows.map((row) => row.at(-1)).filter(Boolean);

    expect(listNotes(BOM)).toEqual(["Shortfall", ...buildBom(short).lines.flatMap(({shortfall}) => shortfall ?? [])]);
    expect(sheets.BOM?.[0]).not.toContain("Shortfall");
  });

  test("writes totals as formulas, and user text as plain text", async () => {
    const parts = unzipSync(new Uint8Array(await file.arrayBuffer()));
    const xml = Object.entries(parts).flatMap(([path, part]) =>
      path.includes("worksheets/sheet") ? strFromU8(part) : []
    );
    const formulas = Array.from(xml.join("").matchAll(/<f>([^<]*)<\/f>/g), ([, formula = ""]) => formula);
    const lastRow = readColumn("Order schedule", "Item").length;

    expect(formulas).toEqual(expect.arrayContaining(["ROUND(G2*J2,2)", `SUM(K2:K${lastRow})`]));
    expect(formulas.filter((formula) => !/^(ROUND|SUM)\([A-Z]\d/.test(formula))).toEqual([]);
    expect(readColumn("Storage", "Region")).toContain("=A1");
  });

  test("has the rows of the network table", () => {
    const rows = readTableCsv(buildNetworkTable(forecast));
    expect(sheets.Network?.[0]).toEqual(rows.columns);
    expect(readColumn("Network", "Period")).toEqual(rows.map(({Period}) => Period));
  });

  test.each(["Storage", "Network"])("has %s rows for today and the end of the forecast", (sheet) => {
    expect(new Set(readColumn(sheet, "Period"))).toEqual(new Set(["Today", "End of forecast"]));
  });
});
