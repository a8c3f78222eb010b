import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {buildDecisionMemo} from "../../src/lib/analyses/compare/memo.js";
import {planAllLayouts} from "../../src/lib/analyses/designs/candidates/layouts.js";
import {resolvePriceBookId} from "../../src/lib/inputs/scenario/scenario.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {buildPlanFile} from "../../src/lib/outputs/plan-file.js";
import {catalogs as books} from "../support/priced.js";
import {withServices} from "../support/scenarios.js";
import {readBomCsv} from "../support/tables.js";
import {tries} from "../support/tries.js";
import {drawScenarios} from "./cases.js";

const today = "2026-12-22";
const fleets = [withServices, ...(await drawScenarios(tries(40, 4), 31))];

describe("monthly cost", () => {
  test("is the same to the cent in the plan, layout comparison, decision memo, BOM and JSON", () => {
    for (const input of fleets) {
      const catalog = books[resolvePriceBookId(input)];
      const bomPlan = planBom(input, catalog);
      const {forecast} = buildDecisionMemo(bomPlan, catalog, today);
      const bom = readBomCsv(planBom({...input, currency: {}}, catalog).ordered);
      const costs = {
        layouts: planAllLayouts(input, catalog).find(({isCurrent}) => isCurrent)?.plan.cost?.month.plan,
        memo: forecast.plan.cost?.month.plan,
        bill: sum(bom, (row) => Math.round(100 * Number(row["Amortized monthly (USD)"]))) / 100,
        json: buildPlanFile(bomPlan, catalog, "2026-12-17").summary.amortizedMonthlyUsd
      };
      const month = bomPlan.ordered.cost?.month.plan;
      expect([input, costs]).toEqual([input, {layouts: month, memo: month, bill: month, json: month}]);
    }
  });
});
