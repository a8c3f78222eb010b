// Checks that splitting a fleet by environment or customer keeps the counts that the user entered.

import {sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {tries} from "../../../support/tries.js";

const regions = ["us", "eu", "ap"].map((name) => ({name, share: 1 / 3}));
const environments = [
  {name: "production", share: 0.7},
  {name: "test", share: 0.3}
];
const regionClusters = {us: 105, eu: 25, ap: 55};

describe("a split fleet", () => {
  test.each<ScenarioInput>([
    {environments},
    {customers: 7},
    {environments, regionProviders: ["eu:aws"]},
    {environments, survive: "region"}
  ])("keeps 105, 25 and 55 clusters with %j", (input) => {
    const {management} = plan({regions, regionClusters, ...input}, catalog);
    expect(management.regions.map(({workloadClusters}) => workloadClusters)).toEqual([105, 25, 55]);
  });

  test("keeps the clusters and machines of every region and environment", async () => {
    const counts = (min: number, max: number) =>
      fc.record({us: fc.integer({min, max}), eu: fc.integer({min, max}), ap: fc.integer({min, max})});
    const property = fc.property(counts(6, 150), counts(1_000, 3_000), (clusters, machines) => {
      const total = sum(Object.values(clusters));
      const sized = [
        {name: "production", clusters: total - 12},
        {name: "staging", clusters: 7},
        {name: "test", clusters: 5}
      ];
      const input = {regions, regionClusters: clusters, regionMachines: machines, environments: sized};
      const {management} = plan(input, catalog);

      expect(management.regions.map((region) => region.workloadClusters)).toEqual([
        clusters.us,
        clusters.eu,
        clusters.ap
      ]);
      expect(management.regions.map((region) => region.machines)).toEqual([machines.us, machines.eu, machines.ap]);
      expect(management.environments?.map(({workloadClusters}) => workloadClusters)).toEqual([total - 12, 7, 5]);
    });
    await fc.assert(property, {numRuns: tries(160)});
  });
});
