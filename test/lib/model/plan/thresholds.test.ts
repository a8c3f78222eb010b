// Tests both sides of each decision threshold in data/rules.csv. The percentages are those that the manual states.

import {describe, expect, test} from "vitest";
import {savesEnough} from "../../../../src/lib/analyses/designs/options/outcomes.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {evaluateAsNumbers, toNumbersFromOneSample} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getServerPlacementRules} from "../../../../src/lib/model/cost/host-packing.js";
import {
  createPricingContext,
  type PricingContext,
  pickBomLineHardwareNeeds
} from "../../../../src/lib/model/cost/pricing.js";
import {describeOffer, findCheapestWithOwned, type Offer} from "../../../../src/lib/model/cost/server-tco.js";
import type {PlanConstraints} from "../../../../src/lib/model/design/design.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";

const planOnPremises = (input: ScenarioInput, constraints?: PlanConstraints): Plan => plan(input, onprem, constraints);
const findPool = ({bill}: Plan, role: string) => bill.find((line) => line.role === role);
const countNodes = (planned: Plan, role = "platform"): number => findPool(planned, role)?.nodes.plan ?? 0;

test.each([
  [95.1, false],
  [94.9, true]
])("a design that costs %f instead of 100 replaces the automatic one: %s", (tco, replaces) => {
  expect(savesEnough({tco}, {tco: 100}, onprem)).toBe(replaces);
});

test.each([
  [4.9, "32x256:3.84TB"],
  [5.1, "another"]
])("a server model that saves %f percent of the TCO results in an order for %s", (percent, expected) => {
  const ownHosts = {hosts: 2, cores: 32, memoryGiB: 256, diskTB: 3.84};
  const planned = planOnPremises({clusters: 900, hosts: "new", ownHosts});
  const pricing = createPricingContext(planned.scenario, onprem) as PricingContext;

  const model = evaluateAsNumbers(() => {
    const problem = {
      lifetime: 60,
      drives: {usd: 0, monthlyUsd: 0, watts: 0, copies: 2, setsPerServer: 1},
      loads: [
        {start: 0, end: 36, lines: [planned.bill.map((line) => toNumbersFromOneSample(pickBomLineHardwareNeeds(line)))]}
      ],
      rules: getServerPlacementRules(pricing),
      pricing
    };
    const owned: Offer = toNumbersFromOneSample(describeOffer("32x256:3.84TB", pricing));
    const discount = (usd: number): Offer => ({
      ...owned,
      model: "another",
      usd: owned.usd - usd,
      monthlyUsd: owned.monthlyUsd - usd / problem.lifetime
    });
    const getTco = (offer: Offer) => findCheapestWithOwned([[offer]], problem).tco;

    // The TCO includes the two servers that are paid for, and falls linearly with the discount.
    const saving = (percent / 100) * (getTco(owned) + 2 * owned.usd);
    const usd = saving / (getTco(owned) - getTco(discount(1)));
    return findCheapestWithOwned([[owned], [discount(usd)]], problem).model;
  });
  expect(model).toBe(expected);
});

// Chargeback prices set the cost of each size exactly.
describe("workers", () => {
  const fleet = {
    clusters: 200,
    machines: 19_000,
    measured: {controllerMemoryGiB: 3}, // Memory then sets the node count at both sizes.
    growthPercent: 0,
    controllerNodes: "shared",
    observabilityNodes: "shared"
  } as const;
  const countOfSize = (size: string) => countNodes(planOnPremises({...fleet, pools: [`platform=${size}`]}));

  /** Prices large workers so that a pool of standard ones costs `percent` more. */
  const priceSizes = (percent: number): string[] => {
    const usd = (100 * countOfSize("8x32")) / countOfSize("16x64") / (1 + percent / 100);
    return ["standard=8x32@100", `large=16x64@${usd.toFixed(2)}`];
  };

  test.each([
    [24, false, 8],
    [26, false, 16],
    [24, true, 16]
  ])("whose size costs %i percent more after growth, with isDraft %s, have %i vCPU", (percent, isDraft, vcpu) => {
    const {design} = planOnPremises({...fleet, clusters: 100, machines: 9_500, vmSizes: ["8x32"]});
    const grown = planOnPremises(
      {
        ...fleet,
        vmSizes: priceSizes(percent),
        overrides: {"rule/ladder-standard-nodes": 4, "rule/ladder-reduction": 1}
      },
      {mode: "grow", deployed: design, isDraft}
    );
    expect(findPool(grown, "platform")?.vcpu.plan).toBe(vcpu);
  });
});

test.each([7.5, 20])("a first order has dedicated observability nodes even if they add %f percent", (percent) => {
  const fleet = {clusters: 100, machines: 4_000, growthPercent: 0, centraliseMetrics: true} as const;
  const unpriced = {...fleet, vmSizes: ["8x32", "4x32"]};
  const shared = countNodes(planOnPremises({...unpriced, observabilityNodes: "shared"}));
  const split = planOnPremises({...unpriced, observabilityNodes: "own"});
  const usd = (100 * (shared * (1 + percent / 100) - countNodes(split))) / countNodes(split, "observability");
  const vmSizes = ["worker=8x32@100", `metrics=4x32@${usd.toFixed(2)}`];

  const deployed = planOnPremises({...fleet, clusters: 61, machines: 400, vmSizes}).design;
  const order = planOnPremises({...fleet, vmSizes}, {mode: "grow", deployed, isDraft: true});
  expect(findPool(order, "observability")).toBeDefined();
});

test.each([
  [313, [0, 5, 17, 29]],
  [312, [0, 12, 16, 28]]
])("a fleet of %i clusters whose approved forecast is 334 has periods from months %j", (clusters, starts) => {
  const input = {clusters: 300, growthPercent: 20};
  const approved = {...input, ...approvePlan(forecastGrowth(input, onprem, "2026-12-29"))};
  // Seven months later, the forecast is 300 × 1.2^(7 / 12) = 334 clusters. The fleet may still have last month's
  // 329, and 5% of 334 fewer are 312.3. Eleven of the 12 workers have 77.7 cores, of which 27 are fixed, and a cluster
  // takes 0.127 with the standby controllers. A smaller fleet reaches that capacity of 399 after
  // ln(399 / 312) / ln(1.2) × 12 = 16 months, and its periods count from there.
  const {periods} = forecastGrowth({...approved, clusters}, onprem, "2027-07-29");
  expect(periods.map(({start}) => start)).toEqual(starts);
});
