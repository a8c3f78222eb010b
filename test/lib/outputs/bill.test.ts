import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {defineColumn} from "../../../src/lib/common/text/columns.js";
import {withoutOrder} from "../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {buildDetailedBomColumns, type DetailedBomRow} from "../../../src/lib/outputs/detailed-bom.js";
import {formatDetailedBomCsv} from "../../../src/lib/outputs/released/detailed-bom-csv.js";
import {pricedCatalog} from "../../support/library.js";

describe("custom BOM columns", () => {
  test("appear in the detailed BOM CSV", async () => {
    const catalog = await pricedCatalog("aws");
    const planned = plan({clusters: 60, priceBook: "aws", horizon: 1}, catalog);
    const watts = defineColumn({title: "Power (W)"}, ({line}: DetailedBomRow) => line.vcpu && line.vcpu.plan * 101);
    const columns = {...buildDetailedBomColumns(planned), watts};
    const expected = planned.bill.map(({vcpu}) => vcpu.plan * 101);

    const [before, after] = [undefined, columns].map((customColumns) =>
      csvParse(formatDetailedBomCsv(withoutOrder(planned), catalog, "", undefined, customColumns))
    );
    expect(after?.columns).toEqual([...(before?.columns ?? []), "watts"]);
    expect(after?.slice(0, expected.length).map((row) => Number(row.watts))).toEqual(expected);
  });
});
