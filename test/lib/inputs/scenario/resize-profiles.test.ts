import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {isResizedFrom, resizeProfiles} from "../../../../src/lib/inputs/scenario/fleet/resize-profiles.js";
import {mergeSettings} from "../../../../src/lib/inputs/scenario/machine-ratio.js";
import {formatClusterProfiles, sumClustersAndMachinesInProfiles} from "../../../../src/lib/inputs/scenario/parse.js";

const profile = (name: string, clusters: number, workers: number, controlPlaneMachines = 3) => ({
  name,
  clusters,
  controlPlaneMachines,
  workers,
  machineDeployments: 1
});
const telco = [profile("edge", 900, 0), profile("core", 40, 57)];

describe("resizeProfiles", () => {
  test.each([
    [{clusters: 1_880}, "edge:1800:3:0:1,core:80:3:57:1"],
    [{clusters: 470}, "edge:450:3:0:1,core:20:3:57:1"],
    [{clusters: 1}, "edge:1:3:0:1"],
    // The control planes have 2,820 machines, so 40 clusters get 4,560 workers.
    [{machines: 7_380}, "edge:900:3:0:1,core:40:3:114:1"],
    [{machines: 7_390}, "edge:900:3:0:1,core:40:3:114.25:1"],
    [{machines: 1_000}, "edge:900:3:0:1,core:40:3:1:1"],
    [{clusters: 470, machines: 5_110}, "edge:450:3:0:1,core:20:3:185:1"]
  ])("scales the Telco to %o", (size, expected) => {
    expect(formatClusterProfiles(resizeProfiles(telco, size))).toBe(expected);
  });

  test("adds workers to three-node clusters if no profile has any", () => {
    expect(resizeProfiles([profile("store", 100, 0)], {machines: 500})).toEqual([profile("store", 100, 2)]);
  });

  test("lowers the workers to stay within 2,000,000 machines", () => {
    expect(resizeProfiles([profile("large", 10, 97)], {clusters: 50_000})).toEqual([profile("large", 50_000, 37)]);
  });

  test("gives profiles from which the mix and its size are recognized", async () => {
    const row = fc.tuple(fc.integer({min: 1, max: 500}), fc.integer({min: 0, max: 200}));
    const rows = fc.array(row, {minLength: 1, maxLength: 10});
    await fc.assert(
      fc.property(rows, fc.integer({min: 1, max: 5_000}), fc.integer({min: 1, max: 80}), (sizes, clusters, each) => {
        const mix = sizes.map(([count, workers], index) => profile(`p${index}`, count, workers));
        const resized = resizeProfiles(mix, {clusters, machines: each * clusters});
        expect(sumClustersAndMachinesInProfiles(resized).clusters).toBe(clusters);
        expect(isResizedFrom(mix, resized)).toBe(true);
        expect(resizeProfiles(mix, sumClustersAndMachinesInProfiles(mix))).toEqual(mix);
      })
    );
  });
});

describe("mergeSettings", () => {
  test("drops the growth of a profile that rounds to zero", () => {
    expect(mergeSettings({classes: telco, profileGrowth: ["edge:1500", "core:none"]}, {clusters: 1})).toEqual({
      classes: [profile("edge", 1, 0)],
      profileGrowth: ["edge:1500"]
    });
  });

  test("does not scale profiles that the changes replace", () => {
    const changes = {classes: [profile("new", 5, 1)], clusters: 7};
    expect(mergeSettings({classes: telco}, changes)).toEqual(changes);
  });
});
