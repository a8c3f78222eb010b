import {describe, expect, test} from "vitest";
import {estimateWorkloadFees} from "../../../src/lib/cost/workload-fees.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {completeScenario} from "../../../src/lib/scenario/scenario.js";
import {catalog} from "../../library.js";
import {aws, gcp} from "../../price-books.js";

const eks = {clusters: 90, provider: "aws", controlPlaneMachines: 0} as const;
const feesOf = (input: ScenarioInput, book = aws) => estimateWorkloadFees(completeScenario(input, catalog), book);

describe("estimateWorkloadFees", () => {
  test("charges each EKS cluster the list price of $0.10 per hour, without the discount", () => {
    expect(feesOf({...eks, discountPercent: 12})).toEqual({clusters: 90, monthly: expect.closeTo(6_570)});
  });

  test("is undefined for clusters that run their own control plane", () => {
    expect(feesOf({...eks, controlPlaneMachines: 3})).toBeUndefined();
  });

  test("is undefined in the price book of another provider", () => {
    expect(feesOf(eks, gcp)).toBeUndefined();
  });
});
