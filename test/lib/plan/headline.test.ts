import {expect, test} from "vitest";
import {buildDecisionMemo, summarizeSelectedOption} from "../../../src/lib/compare/memo.js";
import {evaluateAsNumbers} from "../../../src/lib/engine/value.js";
import {formatComparisonSummary} from "../../../src/lib/export/compare.js";
import {computeBlastRadii} from "../../../src/lib/failure/losses.js";
import {describeWorstRegionFailure} from "../../../src/lib/layout/compare.js";
import {planAllLayouts, describeLayoutRejection} from "../../../src/lib/layout/layouts.js";
import {formatCostHeadline, formatPlanHeadline, isInfeasible} from "../../../src/lib/plan/headline.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";
import {onprem as priced} from "../../priced.js";

const regions = [
  {name: "us-east", share: 0.6},
  {name: "eu-west", share: 0.3},
  {name: "swiss", share: 0.1}
];
const kept: ScenarioInput = {clusters: 300, machines: 6_000, regions, residency: ["swiss"], basis: "demand"};
const single: ScenarioInput = {...kept, layout: "single"};
const why =
  "cannot be built as specified: the clusters in swiss must be managed from their own region, not from us-east. Choose a layout with a management cluster in each region.";

test("an automatic layout has a management cluster in each region where another than the first keeps its clusters", () => {
  for (const basis of ["demand", "guide", "larger"] as const) {
    const {management, notices} = plan({...kept, basis}, catalog);
    expect(
      management.regions.map(({managementClusters}) => managementClusters),
      basis
    ).toEqual([1, 1, 1]);
    expect(isInfeasible({notices}), basis).toBe(false);
    expect(notices.map(({code}) => code)).toContain("several-as-kept");
  }
  expect(plan({...kept, residency: ["us-east"]}, catalog).management.clusters).toBe(1);
});

test("every answer that tells a plan says first that it cannot be built", () => {
  const planned = plan(single, priced);
  const answers = [
    formatPlanHeadline(planned, priced),
    formatCostHeadline(planned, priced),
    describeWorstRegionFailure(
      planned,
      evaluateAsNumbers(() => computeBlastRadii(planned, priced)),
      priced
    )
  ];
  for (const said of answers) expect(said.startsWith(`This plan ${why} `), said).toBe(true);
});

test("what cannot be built is what the layouts page rules out", () => {
  const options = planAllLayouts(single, catalog);
  expect(options.map(({plan}) => isInfeasible(plan))).toEqual([true, true, true, false, false]);
  expect(options.map(({plan}) => describeLayoutRejection(plan) !== "")).toEqual([true, true, true, false, false]);
});

test("what cannot be built is neither the cheapest of a comparison nor recommended", () => {
  const optionOf = (letter: string, input: ScenarioInput) => ({
    letter,
    name: letter.toUpperCase(),
    plan: plan(input, priced),
    catalog: priced
  });
  const [a, b] = [optionOf("a", single), optionOf("b", {...kept, layout: "regional"})];
  expect(a.plan.cost?.month.plan).toBeLessThan(b.plan.cost?.month.plan ?? 0);
  expect(formatComparisonSummary([a, b], priced)).toMatch(
    /^B has \d+ VMs and costs \$[\d,]+\/month\. A cannot be built as specified: /
  );
  const {options, fleet} = buildDecisionMemo([a, b], priced, new Date("2026-12-21"));
  expect(summarizeSelectedOption(options.toReversed(), fleet, priced)).toMatch(
    /^Option B is selected: 3 management clusters in 3 regions/
  );
  expect(summarizeSelectedOption(options, fleet, priced)).toMatch(
    /^A cannot be built as specified: .* Option B can be built: 3 management clusters in 3 regions, with a 3-year TCO of \$[\d,]+\./
  );
  const multi = optionOf("b", {...kept, layout: "multi", managementClusters: 2});
  expect(formatComparisonSummary([a, multi], priced)).toMatch(
    /^None of these plans can be built as specified\. A cannot /
  );
  const neither = buildDecisionMemo([a, multi], priced, new Date("2026-12-21"));
  expect(summarizeSelectedOption(neither.options, fleet, priced)).toMatch(
    /^A cannot .* No other option can be built\./
  );
});
