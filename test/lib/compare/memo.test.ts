import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {shortlistLayouts} from "../../../src/lib/compare/compare.js";
import {comparisonLetters} from "../../../src/lib/compare/comparison.js";
import {buildDecisionMemo, summarizeSelectedOption} from "../../../src/lib/compare/memo.js";
import {buildOutgrownRow} from "../../../src/lib/compare/option-rows.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {formatUsd} from "../../../src/lib/text/format.js";
import {pricedCatalog} from "../../library.js";

const today = new Date("2026-11-22T23:00:00Z");
const priced = await pricedCatalog("onprem");
const cloud = await pricedCatalog("aws");
const one: ScenarioInput = {clusters: 300, name: "One", basis: "guide"};
const three: ScenarioInput = {...one, name: "Three", layout: "multi", managementClusters: 3};

const optionOf = (letter: string, input: ScenarioInput, by = priced) => ({
  letter,
  name: input.name ?? letter,
  plan: plan(input, by),
  catalog: by
});

const inCloud = {...one, priceBook: "aws"} as const;
const several = {...three, ...inCloud, name: ""};
const memoOf = (inputs: readonly ScenarioInput[], selected = 0) => {
  const options = inputs.map((input, index) =>
    optionOf(comparisonLetters[index] ?? "", input, input.priceBook ? cloud : priced)
  );
  return buildDecisionMemo(options, priced, today, selected);
};
const summaryOf = (inputs: readonly ScenarioInput[], selected = 0) => {
  const {options, fleet} = memoOf(inputs, selected);
  return summarizeSelectedOption(options, fleet, priced, selected);
};

describe("recommendation", () => {
  // On demand nothing is prepaid, so the TCO is the sum of the monthly costs.
  const [cheaper = 0, costlier = 0] = memoOf([inCloud, several]).options.map(({forecast: years}) =>
    Math.round(sum(years.months.slice(0, -1), ({plan}) => plan.cost?.month.plan))
  );

  test("states the selected option's TCO and what a costlier option adds", () => {
    const summary = summaryOf([inCloud, several]);
    expect(summary).toContain(
      `Option A is selected: One, one management cluster, with a 3-year TCO of ${formatUsd(cheaper)}.`
    );
    expect(summary).toContain("It has the lowest 3-year TCO. It has the fewest VMs.");
    expect(summary).toContain(
      `${formatUsd(costlier - cheaper)} higher. Unlike the selected option, it tolerates the failure of a management cluster`
    );
  });

  test("calls a costlier choice selected, not recommended", () => {
    const summary = summaryOf([inCloud, several], 1);
    expect(summary).toMatch(/^Option B is selected/);
    expect(summary).toContain(`${formatUsd(costlier - cheaper)} lower, but it does not tolerate`);
    expect(summary).not.toMatch(/recommend|lowest/i);
  });

  test("does not present a smaller fleet as a saving", () => {
    expect(summaryOf([inCloud, {...inCloud, clusters: 10}])).not.toMatch(/lower|lowest/);
  });

  test("has no option letter if there is one option", () => {
    expect(summaryOf([inCloud])).toMatch(/^Selected design: /);
  });

  test("uses the display currency", () => {
    expect(summaryOf([{...inCloud, currency: {EUR: 2}}, several])).toMatch(/^[^$]*€[^$]*$/);
  });

  test("says so if there are no options", () => {
    expect(summarizeSelectedOption([], "", priced)).toBe("There are no options to compare yet.");
  });
});

describe("memo", () => {
  test("opens with the selected option's failure to be N+1", () => {
    const {warnings} = memoOf([{clusters: 350, machines: 9_000, provider: "vsphere", platform: "rancher"}]);
    expect(warnings[0]).toMatch(/^Not N\+1\. /);
  });

  test("lists the default growth among the assumptions", () => {
    const assumptions = memoOf([{clusters: 1_000}]).assumptions.flatMap((group) => group.assumptions);
    expect(assumptions).toContainEqual({label: "Growth", value: "20% per year", isDefault: true});
    // 1,000 × 1.2³ = 1,728 clusters of 20 machines.
    expect(assumptions.map(({value}) => value)).toContain("1,728 clusters, 34,560 machines");
  });

  test("lists every setting that the user changed, and no cloud defaults on premises", () => {
    const {assumptions} = memoOf([{clusters: 100, objectRetentionDays: 396, etcdNodes: "own"}]);
    const all = assumptions.flatMap((group) => group.assumptions);
    expect(all.flatMap(({value, isDefault}) => (isDefault ? [] : value))).toEqual(["100", "Dedicated", "396 days"]);
    expect(all.map(({label}) => label)).not.toContain("Commitment");
  });
});

test("layoutsToDecide(input) has the plan as it is, and at most two layouts that are better in something", () => {
  const layoutsFor = (input: ScenarioInput) =>
    shortlistLayouts(input, cloud).map((each) => plan(each, cloud).management.layout);
  const regions = ["us", "eu"].map((name) => ({name, share: 0.5}));
  expect(layoutsFor({clusters: 300})).toEqual(["single", "multi"]);
  expect(layoutsFor({clusters: 300, regions})).toEqual(["single", "regional"]); // several in one region need as much
  expect(layoutsFor({clusters: 300, regions, provider: "aws"})).toEqual(["single", "multi", "regional"]); // Europe is dearer
  expect(layoutsFor({clusters: 300, regions, layout: "hierarchical"})).toEqual(["hierarchical", "regional", "single"]); // regional has no global layer
  expect(layoutsFor({clusters: 1_800, machines: 45_000, regions})).not.toContain("single"); // which is over its limits
  expect(shortlistLayouts({clusters: 300, name: "Q3"}, cloud).map(({name}) => name)).toEqual(["Q3", "Q3, Centralized"]);
});

test("outgrownRow(options) promises a next management cluster only where one comes", () => {
  const rowOf = (...inputs: ScenarioInput[]) => {
    const {name, values} = buildOutgrownRow(memoOf(inputs).options);
    return [name, ...values];
  };
  // 20 machines a cluster: the 10,001st machine of a Prism Central comes with cluster 501
  expect(rowOf({clusters: 300})).toEqual(["Next management cluster", "At 501 clusters"]);
  expect(rowOf({clusters: 300, layout: "single"})).toEqual(["Capacity exceeded", "At 501 clusters"]);
  expect(rowOf({clusters: 300}, {clusters: 300, layout: "single"})).toEqual([
    "Next management cluster",
    "At 501 clusters",
    "At 501 clusters"
  ]);
});
