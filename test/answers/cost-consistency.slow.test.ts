import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {buildDecisionMemo} from "../../src/lib/analyses/compare/memo.js";
import {planAllLayouts} from "../../src/lib/analyses/designs/candidates/layouts.js";
import {resolvePriceBookId} from "../../src/lib/inputs/scenario/scenario.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {formatPurchaseOrderCsv} from "../../src/lib/outputs/order.js";
import {buildPlanFile} from "../../src/lib/outputs/plan-file.js";
import {formatDetailedBomCsv} from "../../src/lib/outputs/released/detailed-bom-csv.js";
import {operations} from "../support/library.js";
import {catalogs as books} from "../support/priced.js";
import {withServices} from "../support/scenarios.js";
import {tries} from "../support/tries.js";
import {drawScenarios} from "./cases.js";

const today = "2026-12-22";
const fleets = [withServices, ...(await drawScenarios(tries(40, 4), 31))];

describe("monthly cost", () => {
  test("is the same to the cent in the plan, layout comparison, decision memo, order list, BOM and JSON", () => {
    for (const input of fleets) {
      const catalog = books[resolvePriceBookId(input)];
      const planned = plan(input, catalog);
      const {forecast} = buildDecisionMemo(withoutOrder(planned), catalog, today);
      const total = csvParse(
        formatPurchaseOrderCsv(withoutOrder(planned), catalog, operations.orders, forecast).slice(1)
      ).at(-1);
      const [line] = csvParse(formatDetailedBomCsv(withoutOrder(planned), catalog, "").slice(1));
      const costs = {
        layouts: planAllLayouts(input, catalog).find(({isCurrent}) => isCurrent)?.plan.cost?.month.plan,
        memo: forecast.plan.cost?.month.plan,
        order: Number(total?.["Sum a month (USD)"]),
        bill: Number(line?.total_usd_month),
        json: buildPlanFile(withoutOrder(planned), catalog, "2026-12-17").summary.amortizedMonthlyUsd
      };
      const month = planned.cost?.month.plan;
      expect([input, costs]).toEqual([input, {layouts: month, memo: month, order: month, bill: month, json: month}]);
    }
  });
});
