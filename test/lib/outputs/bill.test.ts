import {csvParse} from "d3";
import {strFromU8, unzipSync} from "fflate";
import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import {defineColumn} from "../../../src/lib/common/text/columns.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {buildDetailedBomColumns, type DetailedBomRow} from "../../../src/lib/outputs/detailed-bom.js";
import {formatDetailedBomCsv} from "../../../src/lib/outputs/plan.js";
import {buildPurchaseOrderWorkbook} from "../../../src/lib/outputs/workbooks.js";
import {operations, pricedCatalog} from "../../support/library.js";

describe("custom BOM columns", () => {
  test("appear in both the detailed BOM CSV and the Excel order list", async () => {
    const catalog = await pricedCatalog("aws");
    const planned = plan({clusters: 60, priceBook: "aws", horizon: 1}, catalog);
    const watts = defineColumn({title: "Power (W)"}, ({line}: DetailedBomRow) => line.vcpu && line.vcpu.plan * 101);
    const columns = {...buildDetailedBomColumns(planned), watts};
    const expected = planned.bill.map(({vcpu}) => vcpu.plan * 101);

    const [before, after] = [undefined, columns].map((customColumns) =>
      csvParse(formatDetailedBomCsv(planned, catalog, "", undefined, customColumns))
    );
    expect(after?.columns).toEqual([...(before?.columns ?? []), "watts"]);
    expect(after?.slice(0, expected.length).map((row) => Number(row.watts))).toEqual(expected);

    const forecast = forecastGrowth(planned.scenario, catalog, "2026-12-21");
    const workbook = await buildPurchaseOrderWorkbook("", columns, planned, catalog, operations.orders, forecast);
    const xml = Object.values(unzipSync(new Uint8Array(await workbook.arrayBuffer()))).map((part) => strFromU8(part));
    for (const cell of [">Power (W)<", `<v>${expected[0]}</v>`]) expect(xml.join("")).toContain(cell);
  });
});
