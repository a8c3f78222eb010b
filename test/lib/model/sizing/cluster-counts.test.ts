import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {parseClusterProfiles} from "../../../../src/lib/inputs/scenario/parse.js";
import {completeScenario, findConflictBetweenScenarioFields} from "../../../../src/lib/inputs/scenario/scenario.js";
import {scaleScenarioToClusterCount} from "../../../../src/lib/model/placement/fleet-scaling.js";
import {catalog} from "../../../support/library.js";
import {classes} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const complete = (input: Parameters<typeof completeScenario>[0]) => completeScenario(input, catalog);

describe("scaling a scenario to a cluster count", () => {
  test("scales cluster profiles proportionally and drops empty ones", () => {
    const mixed = complete({classes: parseClusterProfiles("edge:60:1:0:0,standard:30:3:17:1,large:10:3:97:2")});
    const at = (clusters: number) => {
      const scaled = scaleScenarioToClusterCount(mixed, clusters);
      return [scaled.clusters, scaled.machines, ...scaled.classes.map((row) => row.clusters)];
    };
    expect(scaleScenarioToClusterCount(mixed, 100)).toEqual(mixed);
    expect(at(1_000)).toEqual([1_000, 16_600, 600, 300, 100]);
    expect(at(3)).toEqual([3, 121, 1, 1, 1]);
    expect(at(2)).toEqual([2, 21, 1, 1]);
    expect(at(1)).toEqual([1, 1, 1]);
  });

  test("yields a valid scenario whose machine count never falls as clusters are added", async () => {
    await fc.assert(
      fc.property(classes, fc.integer({min: 1, max: 49_999}), (list, clusters) => {
        const start = complete({classes: list});
        const fewer = scaleScenarioToClusterCount(start, clusters);
        const more = scaleScenarioToClusterCount(start, clusters + 1);
        expect(completeScenario(fewer, catalog)).toEqual(fewer);
        expect(findConflictBetweenScenarioFields(fewer)).toBeUndefined();
        expect(fewer.clusters).toBe(clusters);
        expect(more.machines).toBeGreaterThanOrEqual(fewer.machines);
        expect(scaleScenarioToClusterCount(start, start.clusters)).toEqual(start);
      }),
      {numRuns: tries(200)}
    );
  });
});
