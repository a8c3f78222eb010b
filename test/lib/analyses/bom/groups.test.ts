import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {
  describeBomLineSizes,
  describeVmSpecification,
  groupBom,
  sumBomLines
} from "../../../../src/lib/analyses/bom/groups.js";
import {xlOnNkp} from "../../../support/xl.js";
import {bomScenarios, buildPricedPlan} from "./plans.js";

describe.each(bomScenarios)("BOM grouping for %s", (_, input) => {
  const bom = buildBom(buildPricedPlan(input));

  test.each(["tier", "region", "line"] as const)(
    "grouping by %s includes each line once and preserves the totals",
    (by) => {
      const groups = groupBom(bom, by);
      const total = sumBomLines(bom.lines);

      expect(groups.flatMap(({lines}) => lines.map(({id}) => id)).sort()).toEqual(bom.lines.map(({id}) => id).sort());
      for (const key of ["vms", "vcpu", "memoryGiB", "diskGiB", "objectTB", "upfront", "monthly", "amortized"] as const)
        expect(sum(groups, (group) => group[key])).toBeCloseTo(total[key], 6);
    }
  );
});

describe("BOM grouping", () => {
  const bom = buildBom(buildPricedPlan(xlOnNkp));

  test("lists the regions in the order entered, followed by the services that all regions share", () => {
    expect(groupBom(bom, "region").map(({name}) => name)).toEqual(["us-west", "us-east", "eu", "Global tier"]);
  });

  test("gives each group the strictest disk performance targets of its BOM lines", () => {
    const [line] = bom.lines;
    const targets = [
      {iops: 100, latencyMs: 5},
      {iops: 900, latencyMs: 20},
      {iops: undefined, latencyMs: undefined}
    ];
    const lines = line ? targets.map((target) => ({...line, ...target})) : [];

    expect(groupBom({...bom, lines}, "tier")).toMatchObject([{iops: 900, latencyMs: 5}]);
  });
});

describe("a BOM line description", () => {
  const [first] = buildBom(buildPricedPlan({clusters: 60})).lines;
  const line = {...(first as NonNullable<typeof first>), quantity: 3, vcpu: 4, memoryGiB: 16, diskGiB: 100};

  test("counts the VMs of each size", () => {
    expect(describeBomLineSizes([line, {...line, item: "m6a.xlarge"}, line])).toEqual([
      "6 × 4 vCPU, 16 GiB",
      "3 × m6a.xlarge"
    ]);
  });

  test("includes the disk size in a VM's specification", () => {
    expect(describeVmSpecification(line)).toBe("4 vCPU, 16 GiB, 100 GiB disk");
  });
});
