import {sum} from "d3";
import {expect, test} from "vitest";
import {layoutsToDecide} from "../../../src/lib/compare/compare.js";
import {scenarioNames} from "../../../src/lib/compare/comparison.js";
import {lastingRow, memo, recommendation} from "../../../src/lib/compare/memo.js";
import {addMonths, dateText, firstOfNextMonth} from "../../../src/lib/growth/dates.js";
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

test("scenarioNames(plans) tells the same fleet apart by how it is paid for", () => {
  const fleet = {clusters: 300, priceBook: "aws"} as const;
  const paid = (["on-demand", "3yr"] as const).map((commitment) => plan({...fleet, commitment}, cloud));
  expect(scenarioNames(paid)).toEqual([
    "300 clusters (one management cluster, AWS on demand)",
    "300 clusters (one management cluster, AWS committed for 3 years)"
  ]);
});

test("recommendation(options) names the picked one with its cost, and what more or less money buys", () => {
  const inCloud = {...one, priceBook: "aws"} as const;
  const several = {...three, ...inCloud, name: ""};
  const {options, fleet} = memo([optionOf("a", inCloud, cloud), optionOf("b", several, cloud)], priced, today);
  const [a = 0, b = 0] = options.map(({plan: {cost}}) => cost?.month.plan);
  expect(b).toBeGreaterThan(a);
  // on demand nothing is paid at once, and all that is paid is the plans of the months
  const [inA = 0, inB = 0] = options.map(({years}) =>
    Math.round(sum(years.months.slice(0, -1), ({plan}) => plan.cost?.month.plan))
  );
  const until = `until ${dateText(addMonths(firstOfNextMonth(today.toISOString()), 36))}`;
  expect(recommendation(options, fleet, priced)).toBe(
    `We recommend A: One, one management cluster, for ${formatUsd(a)} a month. It costs least ${until}. It has the fewest virtual machines to run. This is for ${fleet}. Fleet management survives the loss of a zone, but not of a management cluster or a region. B costs ${formatUsd(inB - inA)} more ${until}, and also survives the loss of a management cluster.`
  );
  expect(recommendation(options.toReversed(), fleet, priced)).toBe(
    `We recommend B: 3 management clusters in 1 region, for ${formatUsd(b)} a month. This is for ${fleet}. ${options[1]?.survives} A costs ${formatUsd(inB - inA)} less ${until}, but does not survive the loss of a management cluster.`
  );
  const smaller = memo([optionOf("a", inCloud, cloud), optionOf("b", {clusters: 10}, cloud)], priced, today);
  expect(recommendation(smaller.options, fleet, priced), "another fleet").not.toContain("less");
  expect(recommendation([], fleet, priced)).toBe("There is nothing to decide yet.");
});

test("layoutsToDecide(input) has the plan as it is, and at most two layouts that are better in something", () => {
  const layoutsFor = (input: ScenarioInput) =>
    layoutsToDecide(input, cloud).map((each) => plan(each, cloud).management.layout);
  const regions = ["us", "eu"].map((name) => ({name, share: 0.5}));
  expect(layoutsFor({clusters: 300})).toEqual(["single", "multi"]);
  expect(layoutsFor({clusters: 300, regions})).toEqual(["single", "regional"]); // several in one region need as much
  expect(layoutsFor({clusters: 300, regions, provider: "aws"})).toEqual(["single", "multi", "regional"]); // Europe is dearer
  expect(layoutsFor({clusters: 300, regions, layout: "hierarchical"})).toEqual(["hierarchical", "regional", "single"]); // regional has no global layer
  expect(layoutsFor({clusters: 1_800, machines: 45_000, regions})).not.toContain("single"); // which is over its limits
  expect(layoutsToDecide({clusters: 300, name: "Q3"}, cloud).map(({name}) => name)).toEqual([
    "Q3",
    "Q3, several in one region"
  ]);
});

test("lastingRow(options) promises a next management cluster only where one comes", () => {
  const rowOf = (...inputs: ScenarioInput[]) => {
    const {options} = memo(
      inputs.map((input) => optionOf("a", input)),
      priced,
      today
    );
    const {name, of} = lastingRow(options);
    return [name, ...options.map(of)];
  };
  // 20 machines a cluster: the 10,001st machine of a Prism Central comes with cluster 501
  expect(rowOf({clusters: 300})).toEqual(["Next management cluster", "at 501 clusters"]);
  expect(rowOf({clusters: 300, layout: "single"})).toEqual(["Outgrown", "at 501 clusters"]);
  expect(rowOf({clusters: 300}, {clusters: 300, layout: "single"})).toEqual([
    "Next management cluster",
    "at 501 clusters",
    "at 501 clusters"
  ]);
});
