import {describe, expect, test} from "vitest";
import {buildDecisionMemo} from "../../../../src/lib/analyses/compare/memo.js";
import {explainWhyLayoutIsRuledOut} from "../../../../src/lib/analyses/designs/candidates/layouts.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {formatPlanHeadline} from "../../../../src/lib/notices/headline.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {isInfeasible} from "../../../../src/lib/notices/problems.js";
import {formatPlanComparisonSummary} from "../../../../src/lib/outputs/compare.js";
import {describeAlternative} from "../../../../src/lib/outputs/memo.js";
import {judgeSelection} from "../../../../src/lib/outputs/sheet/verdict.js";
import {planAllLayouts} from "../../../support/designs.js";
import {catalog} from "../../../support/library.js";
import {onprem as priced, toOption} from "../../../support/priced.js";
import {buildSheet} from "../../../support/sheet.js";

const regions = [
  {name: "us-east", share: 0.6},
  {name: "eu-west", share: 0.3},
  {name: "swiss", share: 0.1}
];
const withResidency: ScenarioInput = {clusters: 300, machines: 6_000, regions, residency: ["swiss"], basis: "demand"};
const single: ScenarioInput = {...withResidency, layout: "single"};
const reason =
  "cannot be built as specified: the clusters in swiss must be managed from their own region, not from us-east. Choose a layout with a management cluster in each region.";

describe("data residency", () => {
  test("adds regional management clusters when a secondary region requires residency", () => {
    for (const basis of ["demand", "guide", "larger"] as const) {
      const planned = plan({...withResidency, basis}, catalog);
      const {management} = planned;
      const notices = listNotices(planned);
      expect(
        management.regions.map(({managementClusters}) => managementClusters),
        basis
      ).toEqual([1, 0, 1]);
      expect(isInfeasible(planned), basis).toBe(false);
      expect(notices.map(({code}) => code)).toContain("several-as-kept");
    }
    expect(plan({...withResidency, residency: ["us-east"]}, catalog).management.clusters).toBe(1);
  });

  test("opens the headline with a warning when the plan violates residency", () => {
    const planned = plan(single, priced);
    const headline = formatPlanHeadline(withoutOrder(planned), priced);
    expect(headline.startsWith(`This plan ${reason} `), headline).toBe(true);
  });

  test("rules out exactly the layouts that violate residency", () => {
    const options = planAllLayouts(single, catalog);
    expect(options.map(({plan}) => isInfeasible(plan))).toEqual([true, true, true, false, false]);
    expect(options.map(({plan}) => explainWhyLayoutIsRuledOut(plan) !== "")).toEqual([true, true, true, false, false]);
  });

  test("never ranks an infeasible plan as cheapest or recommends it", () => {
    const buildOption = (letter: string, input: ScenarioInput) => ({
      letter,
      name: letter.toUpperCase(),
      ...toOption(plan(input, priced)),
      catalog: priced
    });
    const a = buildOption("a", single);
    const b = buildOption("b", {...withResidency, layout: "regional"});
    expect(a.plan.cost?.month.plan).toBeLessThan(b.plan.cost?.month.plan ?? 0);
    expect(formatPlanComparisonSummary([a, b], priced)).toMatch(
      /^B has \d+ VMs and costs \$[\d,]+\/month\. A cannot be built as specified: /
    );
    const today = "2026-12-21";
    const plans = {A: single, B: {...withResidency, layout: "regional"}} as const;
    expect(buildDecisionMemo(a.bomPlan, priced, today)).toMatchObject({
      summary: expect.stringContaining(reason),
      decision: ""
    });
    expect(judgeSelection(buildSheet(plans, today, "B"))).toBeUndefined();
    expect(describeAlternative(buildSheet(plans, today))).toMatch(/^A cannot be used\. B can, for \$[\d,]+\.$/);

    const multi = buildOption("b", {...withResidency, layout: "multi", managementClusters: 2});
    expect(formatPlanComparisonSummary([a, multi], priced)).toMatch(
      /^None of these plans can be built as specified\. A cannot /
    );
    const neither = buildSheet({A: single, B: {...withResidency, layout: "multi", managementClusters: 2}}, today);
    expect(judgeSelection(neither)).toBeUndefined();
  });
});
