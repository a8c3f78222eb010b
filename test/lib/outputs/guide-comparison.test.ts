import {csvParse, sum} from "d3";
import {describe, expect, test} from "vitest";
import {compareWithScalingGuide} from "../../../src/lib/analyses/compare/guide/comparison.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {formatScalingGuideComparisonCsv} from "../../../src/lib/outputs/guide-comparison.js";
import {pricedCatalog} from "../../support/library.js";

const catalog = await pricedCatalog("onprem");

describe("the CSV that compares the NKP scaling guide with calculated sizing", () => {
  const input = {clusters: 800, machines: 20_000};
  const rows = csvParse(formatScalingGuideComparisonCsv(compareWithScalingGuide(input, catalog, [])).slice(1));

  test.each([
    ["NKP guide (XL)", "guide"],
    ["Calculated", "demand"]
  ] as const)("has %s columns that add up to that plan's vCPU and monthly cost", (name, basis) => {
    const {provisioned, cost} = plan({...input, basis}, catalog);
    const total = (column: string) => sum(rows, (row) => Number(row[`${name}: ${column}`]));

    expect(total("vCPU")).toBe(provisioned?.totals.vcpu.plan);
    expect(total("monthly (USD)")).toBeCloseTo(cost?.eachMonth.plan ?? 0);
  });
});
