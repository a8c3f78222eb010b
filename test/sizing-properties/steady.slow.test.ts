// Drags the cluster slider of drawn plans, and checks that the design only moves up.

import {pairs, range} from "d3-array";
import * as fc from "fast-check";
import {expect, test} from "vitest";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {referenceCases} from "../answers/cases.js";
import {sampleCases, tries} from "../support/tries.js";
import {getCatalog, realisticFleet, resize, type SizedInput, toScenario} from "./fleets.js";

const STEPS = 18;

/** Plans the first order from half to twice a fleet's size, and returns the count and the tiers at each stop. */
function drag(input: SizedInput) {
  return range(STEPS + 1).map((step) => {
    const stop = resize(input, Math.round((input.clusters / 2) * 4 ** (step / STEPS)));
    const {management, design} = planBom(stop, getCatalog(stop)).ordered;
    const tiers = design.subfleets[0]?.clusters[0]?.pools.map(({role}) => role) ?? [];
    return {clusters: stop.clusters, count: management.clusters, tiers};
  });
}

const drawn = (
  await fc.sample(
    fc.tuple(
      realisticFleet.filter(({clusters}) => clusters >= 20 && clusters <= 3_000),
      fc.noBias(
        fc.constantFrom<ScenarioInput>({}, {hosts: "new"}, {survive: "region"}, {survive: "region", hosts: "new"})
      )
    ),
    {numRuns: tries(60, 16), seed: Number(process.env.SEED ?? 1)}
  )
).map(([fleet, settings]) => ({...toScenario(fleet), ...settings, sizedFor: "first-order"}) as SizedInput);

const [bank, retailer, cloud] = [referenceCases.bank, referenceCases.retailer, referenceCases.cloud].map(
  (create) => create().input as SizedInput
) as [SizedInput, SizedInput, SizedInput];

/** At 432 clusters, this fleet's dedicated Observability nodes cost clearly more than shared workers. */
const costlySplit: SizedInput = {
  clusters: 504,
  machines: 46_368,
  provider: "openstack",
  platform: "cluster-api",
  centraliseMetrics: true,
  hosts: "new",
  sizedFor: "first-order"
};

const dragged = [...sampleCases([costlySplit, bank, retailer, cloud]), ...drawn];

test.each(dragged)("no count falls and no tier changes back in a drag of %j", (input) => {
  // Another management cluster divides the load, so tiers are compared only at the same count.
  const faults = pairs(drag(input)).flatMap(([before, after]) => {
    if (after.count < before.count) return `${before.count} management clusters become ${after.count}`;
    const lost = after.count === before.count ? before.tiers.filter((tier) => !after.tiers.includes(tier)) : [];
    return lost.map((tier) => `${tier} is gone at ${after.clusters} clusters`);
  });
  expect(faults).toEqual([]);
});
