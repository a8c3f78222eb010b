import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {
  type BomTierToggleState,
  getBomTierToggleState,
  switchableBomTierIds
} from "../../../../src/lib/analyses/bom/switches.js";
import {USD} from "../../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import type {BomTierId} from "../../../../src/lib/inputs/tiers/registry.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {aws, onprem} from "../../../support/priced.js";
import {xlOnNkp as xl} from "../../../support/xl.js";

function getSwitch(tier: BomTierId, input: ScenarioInput): BomTierToggleState {
  const planned = plan(input, input.provider === "aws" ? aws : onprem);
  return getBomTierToggleState(tier, withoutOrder(planned), buildBom(planned, {currency: USD}));
}

const twoCities = {clusters: 90, regions: ["Madrid", "Milan"].map((name) => ({name, share: 0.5}))};

const fleets: Readonly<Record<string, ScenarioInput>> = {
  "the XL fleet": xl,
  "a small fleet": {clusters: 15},
  "one cluster": {clusters: 1},
  "one hub for two regions": {clusters: 90, regions: createEqualRegions(2), layout: "single"},
  "one named hub": {...twoCities, hubs: ["Madrid"], managedFrom: ["Milan:Madrid"]},
  "a limit of one hub": {...twoCities, managementRegions: 1},
  "a chosen manager": {...twoCities, managedFrom: ["Milan:Madrid"]},
  "a kept hub": {...twoCities, keptPlacement: ["Madrid:1:Milan"]},
  "an empty second region": {clusters: 90, regions: twoCities.regions.map(({name}, i) => ({name, share: 1 - i}))},
  "a chosen count of one": {clusters: 90, managementClusters: 1},
  "a fleet on EKS": {clusters: 90, provider: "aws", managedControlPlane: true},
  "a hierarchical layout": {...xl, layout: "hierarchical"},
  "the guide's design": {...xl, basis: "guide"},
  "the larger of both sizings": {...xl, basis: "larger"}
};

describe("on/off switches for optional BOM tiers", () => {
  test.each(Object.entries(fleets))(
    "turn their BOM tier on and off, unless the switch is read-only, for %s",
    (_, input) => {
      for (const tier of switchableBomTierIds) {
        const {isOn, changes, lockedBecause} = getSwitch(tier, input);
        if (lockedBecause) continue;

        const flipped = getSwitch(tier, {...input, ...changes});
        expect(flipped.isOn, tier).toBe(!isOn);
        expect(getSwitch(tier, {...input, ...changes, ...flipped.changes}).isOn, tier).toBe(isOn);
      }
    }
  );

  test.each([
    ["the XL fleet", []],
    ["a small fleet", []],
    ["one cluster", ["fleet"]],
    ["a fleet on EKS", ["etcd"]],
    ["a hierarchical layout", ["fleet"]],
    ["the guide's design", switchableBomTierIds]
  ])("in %s, are read-only for exactly these BOM tiers: %j", (name, locked) => {
    expect(switchableBomTierIds.filter((tier) => getSwitch(tier, fleets[name] ?? {}).lockedBecause)).toEqual(locked);
  });
});
