import {describe, expect, test} from "vitest";
import {buildBom} from "../../../src/lib/bom/bom.js";
import {describeSwitch, optionalTierIds, type TierSwitch} from "../../../src/lib/bom/switches.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {openingScenario as xl} from "../../../src/lib/scenario/scale-tiers.js";
import {USD} from "../../../src/lib/text/currency.js";
import type {TierId} from "../../../src/lib/tiers/registry.js";
import {aws, onprem} from "../../priced.js";

function switchOf(tier: TierId, input: ScenarioInput): TierSwitch {
  const planned = plan(input, input.provider === "aws" ? aws : onprem);
  return describeSwitch(tier, planned, buildBom(planned, {currency: USD}));
}

const fleets: Readonly<Record<string, ScenarioInput>> = {
  "the XL fleet": xl,
  "a small fleet": {clusters: 15},
  "a fleet on EKS": {clusters: 90, provider: "aws", managedControlPlane: true},
  "a hierarchical layout": {...xl, layout: "hierarchical"},
  "the guide's design": {...xl, basis: "guide"},
  "the larger of both sizings": {...xl, basis: "larger"}
};

describe("describeSwitch", () => {
  test.each(Object.entries(fleets))("every unlocked switch of %s flips its tier, and back", (_, input) => {
    for (const tier of optionalTierIds) {
      const {isOn, changes, lockedBecause} = switchOf(tier, input);
      if (lockedBecause) continue;

      const flipped = switchOf(tier, {...input, ...changes});
      expect(flipped.isOn, tier).toBe(!isOn);
      expect(switchOf(tier, {...input, ...changes, ...flipped.changes}).isOn, tier).toBe(isOn);
    }
  });

  test.each([
    ["the XL fleet", []],
    ["a small fleet", ["fleet"]],
    ["a fleet on EKS", ["etcd", "fleet"]],
    ["a hierarchical layout", ["fleet"]],
    ["the guide's design", optionalTierIds]
  ])("%s locks %j", (name, locked) => {
    expect(optionalTierIds.filter((tier) => switchOf(tier, fleets[name] ?? {}).lockedBecause)).toEqual(locked);
  });
});
