// Checks the saving that is offered for fleets on which a simpler search missed the best one.

import {least} from "d3-array";
import {expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {findUnofferedSavings, forecast, getTco, listChanges, offerSaving} from "../sizing-properties/savings.js";
import {inCities} from "../support/places.js";
import {referenceCases} from "./cases.js";

test("a retailer whose VMs happen to pack better with a dedicated tier is offered that saving", () => {
  const input = {...referenceCases.retailer().input, clusters: 900, machines: 5_400};
  const saved = getTco(forecast(input)) - getTco(forecast({...input, observabilityNodes: "own"}));
  expect(saved).toBeGreaterThan(0.05 * getTco(forecast(input)));
  expect(-(offerSaving(input)?.addedUsd ?? 0)).toBeGreaterThanOrEqual(Math.floor(saved));
});

test("a node size two steps from the automatic one is offered if it saves the most", () => {
  const input: ScenarioInput = {
    clusters: 595,
    machines: 35_105,
    provider: "nutanix",
    platform: "nkp",
    etcdNodes: "own",
    hostedControlPlanes: "kamaji",
    controlPlaneMachines: 0,
    ...inCities(["London", "Amsterdam", "Paris"]),
    sizedFor: "first-order"
  };
  // The automatic size is 16x128, and its best neighbor, 8x64, saves under 5%. Forecasting every size finds the best.
  const cheapest = least(listChanges(forecast(input).plan), (changes) => getTco(forecast({...input, ...changes})));
  expect(cheapest).toEqual({pools: ["hosted-control-planes=8x32"]});
  expect(offerSaving(input)?.changes).toEqual(cheapest);
  expect(findUnofferedSavings(input)).toEqual([]);
});
