import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {estimateWorkloadControlPlaneFees} from "../../../../src/lib/model/cost/workload-fees.js";
import {catalog} from "../../../support/library.js";
import {aws, gcp} from "../../../support/price-books.js";

const eks = {clusters: 90, provider: "aws", controlPlaneMachines: 0} as const;
const estimateFees = (input: ScenarioInput, book = aws) =>
  estimateWorkloadControlPlaneFees(completeScenario(input, catalog), book);

describe("managed control plane fees of workload clusters", () => {
  test("are the list price of $0.10 per hour for each EKS cluster, even if the user enters a discount", () => {
    expect(estimateFees({...eks, discountPercent: 12})).toEqual({clusters: 90, monthly: expect.closeTo(6_570)});
  });

  test("are not charged for clusters that run their own control plane", () => {
    expect(estimateFees({...eks, controlPlaneMachines: 3})).toBeUndefined();
  });

  test("are not charged when the plan uses another provider's price book", () => {
    expect(estimateFees(eks, gcp)).toBeUndefined();
  });
});
