import {describe, expect, test} from "vitest";
import {findScalingGuideDiskTargets, listDiskRequirements} from "../../../../src/lib/analyses/bom/disk-targets.js";
import {explainPlanOrBomNumberAtPath} from "../../../../src/lib/analyses/bom/explain.js";
import {
  getEtcdDiskTargetExplanationPath,
  getPerDiskGiBExplanationPath
} from "../../../../src/lib/analyses/bom/paths.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {onprem} from "../../../support/priced.js";
import {xlOnNkp} from "../../../support/xl.js";
import {buildPricedPlan} from "./plans.js";

const xl = buildPricedPlan(xlOnNkp);

describe("etcd disk requirements from the NKP scaling guide", () => {
  // Source: the guide's "etcd Configuration" of each tier, and the 25 ms of its "Scale Testing Checklist".
  test.each([
    ["small", 1_000, 25],
    ["medium", 3_000, 25],
    ["large", 5_000, 5],
    ["xl", 5_000, 5],
    ["extreme", 5_000, 5]
  ] as const)("the %s scale tier requires %i IOPS and %i ms latency", (tier, iops, latencyMs) => {
    expect(findScalingGuideDiskTargets(tier, onprem)).toMatchObject({iops: {value: iops}, latency: {value: latencyMs}});
  });

  test("the IOPS requirement cites the NKP scaling guide as its source", () => {
    expect(
      explainPlanOrBomNumberAtPath(withoutOrder(xl), onprem, getEtcdDiskTargetExplanationPath("iops"))
    ).toMatchObject({
      value: 5_000,
      source: "S001"
    });
  });
});

describe("disk requirements list", () => {
  const disks = listDiskRequirements(xl);

  test("merges the identical disks of each region", () => {
    // Three management clusters have three etcd members each. 50 GB is 46.6 GiB.
    expect(disks.filter(({tier}) => tier === "etcd")).toMatchObject(
      xl.scenario.regions.map(({name}) => ({region: name, count: 3, sizeGiB: 50}))
    );
  });

  test("lists disk sizes that match the results of their displayed formulas", () => {
    for (const {line, sizeGiB} of disks)
      expect(explainPlanOrBomNumberAtPath(withoutOrder(xl), onprem, getPerDiskGiBExplanationPath(line.id)).value).toBe(
        sizeGiB
      );
  });
});
