import {expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";

// The notes of Cluster API v1.15.0-rc.0 report 27,000 machines. The lab ran 26,000 on v1.14.
test.each<[ScenarioInput, maximum: number]>([
  [{}, 27_000],
  [{capiVersion: "v1.14"}, 26_000],
  [{overrides: {"tested/machine": 20_000}}, 20_000]
])("with %j, a management cluster gets up to %i machines", (input, maximum) => {
  const fleet = {provider: "metal3", platform: "cluster-api", clusters: 1_000, growthPercent: 0, ...input} as const;
  const counts = [maximum, maximum + 1].map((machines) => plan({...fleet, machines}, catalog).management.clusters);
  expect(counts).toEqual([1, 2]);
});
