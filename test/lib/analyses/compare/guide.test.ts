import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildEvidence} from "../../../../src/evidence/compare.js";
import {
  compareWithScalingGuide,
  type ScalingGuideComparison
} from "../../../../src/lib/analyses/compare/guide/comparison.js";
import {sizingMethods} from "../../../../src/lib/analyses/compare/guide/designs.js";
import {findEditionExcess} from "../../../../src/lib/analyses/compare/guide/edition.js";
import {describeGuideObjections} from "../../../../src/lib/analyses/compare/guide/gap.js";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {scaleTierPresets} from "../../../../src/lib/inputs/scenario/scale-tiers.js";
import {planBom, withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, reference} from "../../../support/library.js";
import {aws, onprem} from "../../../support/priced.js";

const evidence = buildEvidence(catalog, reference);
const regions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));
const compare = (input: ScenarioInput) => compareWithScalingGuide(input, onprem, evidence);
const findRow = ({rows}: ScalingGuideComparison, tier: string) => rows.find((row) => row.tier === tier);
const findByName = ({rows}: ScalingGuideComparison, name: string) => rows.find((row) => row.name === name);
const mismatchKinds = ({mismatches}: ScalingGuideComparison) => mismatches.map(({kind}) => kind);

describe("comparison with the NKP scaling guide for an XL fleet in three regions", () => {
  const input = {clusters: 800, machines: 21_000, regions};
  const comparison = compare(input);

  test("states how many vCPU the guide adds for NKP Ultimate", () => {
    const ultimate = compare({...input, edition: "ultimate"});
    const added = ultimate.guide.totals.vcpu - comparison.guide.totals.vcpu;
    expect(ultimate.summary.join(" ")).toMatch(new RegExp(`40–50% .* Ultimate, which accounts for ${added} `));
  });

  test("states the calculated vCPU with the same components as the guide", () => {
    const matched = compare({...input, ...comparison.matchingChanges});
    expect(comparison.summary.at(-1)).toContain(`is ${matched.calculated.totals.vcpu} vCPU`);
  });

  // NKP + Cluster API Advanced Scaling Guide, "Tier: XL". The first three rows are per region.
  test.each([
    ["control-plane", 3 * 80, 3 * 120],
    ["etcd", 3 * 80, 3 * 80],
    ["platform", 3 * 192, 3 * 384],
    ["fleet", 48, 72]
  ])("shows the scaling guide's recommended vCPU for the %s BOM tier", (tier, low, high) => {
    expect(findRow(comparison, tier)?.guide?.vcpu).toBeGreaterThanOrEqual(low);
    expect(findRow(comparison, tier)?.guide?.vcpu).toBeLessThanOrEqual(high);
  });

  test.each([
    ["Control plane", "5 × 16–24 vCPU, 64–96 GB, 150 GB NVMe"],
    ["Dedicated etcd", "5 × 16 vCPU, 64 GB, 500 GB NVMe"],
    ["Platform workers", "8–12 × 24–32 vCPU, 96–128 GB, 500 GB–1 TB disk"],
    ["Thanos", "Prometheus: 8 vCPU, 32 GB, 2 TB disk per region"],
    ["Object storage", "50–100 TB"],
    ["Clusters per management cluster", "About 600, with 15,000 machines"],
    [
      "Prism Central",
      "X-Large or multiple instances: required for 2,000 or more VMs. Consider Prism Central federation"
    ]
  ])("quotes the guide for %s", (name, text) => {
    expect(findByName(comparison, name)?.printed?.lines[0]).toBe(text);
  });

  test("shows the scaling guide's scale tier, etcd member count and object storage", () => {
    expect(comparison.scaleTier).toBe("XL");
    expect(findRow(comparison, "etcd")?.guide).toMatchObject({vms: 3 * 5, memoryGiB: 3 * 320});
    expect(findRow(comparison, "object-storage")?.guide?.objectTB).toSatisfy((tb: number) => tb >= 50 && tb <= 100);
  });

  test("explains an omitted component differently from one that shares nodes", () => {
    expect(findRow(comparison, "thanos")?.why).toContain("this plan does not");
    expect(findRow(comparison, "etcd")).toMatchObject({
      why: expect.stringContaining("control plane nodes"),
      evidence: {kind: "Measured"}
    });
  });

  test("reports no mismatches once the plan adopts the scaling guide's components and etcd member count", () => {
    expect(mismatchKinds(comparison)).toEqual(["components", "etcd-members"]);
    const matched = compare({...input, ...comparison.matchingChanges});
    expect(matched.mismatches).toEqual([]);
    expect(matched.matchingChanges).toEqual({});
  });

  test("is the same whichever sizing method the plan selects", () => {
    expect(compare({...input, basis: "guide"}).rows).toEqual(comparison.rows);
  });
});

describe("comparison with the NKP scaling guide", () => {
  test("shows the guide's minimum of five VMs for a one-cluster fleet", () => {
    // "Tier: Small": 3 control plane nodes with 4 vCPU and 16 GB, and 2 observability workers of the same size.
    const comparison = compare({clusters: 1, machines: 5});
    expect(comparison.scaleTier).toBe("Small");
    expect(comparison.guide.totals).toMatchObject({vms: 5, vcpu: 20, memoryGiB: 80});
  });

  test("reports when the scaling guide's recommended design exceeds a capacity limit", () => {
    // The guide's 15,000 machines per region are more than the 12,500 VMs of a Prism Central.
    expect(
      mismatchKinds(compare({vmManagerScope: "management-cluster", clusters: 1_800, machines: 45_000, regions}))
    ).toContain("limit");
  });

  test("reports that a plan on EKS differs from the scaling guide's assumptions only in its platform", () => {
    const eks = {clusters: 90, provider: "aws", managedControlPlane: true} as const;
    expect(mismatchKinds(compareWithScalingGuide(eks, aws))).toEqual(["platform"]);
  });

  test.each(scaleTierPresets)("gives one sentence for each BOM tier's difference for the $label preset", ({input}) => {
    const comparison = compare(input);
    expect(
      comparison.rows.filter(({tier, printed, why}) => (tier ?? printed) && !/^[^.]+(\.\d[^.]+)*\.$/.test(why))
    ).toEqual([]);
    expect(
      JSON.stringify([
        comparison.summary,
        comparison.rows.map(({why, evidence: cited, printed, sizes}) => [why, cited?.text, printed?.lines, sizes])
      ])
    ).not.toMatch(/NaN|∞|undefined/);
    for (const method of sizingMethods) {
      const {plan} = comparison[method];
      expect(sum(comparison.rows, (row) => row[method]?.vcpu)).toBe(plan.provisioned?.totals.vcpu.plan);
      expect(sum(comparison.rows, (row) => row[method]?.monthly)).toBeCloseTo(
        explain(withoutOrder(plan), onprem, "cost.eachMonth.plan").value,
        0
      );
    }
  });
});

describe("the guide's column for 120 clusters and 1,500 machines", () => {
  const input: ScenarioInput = {clusters: 120, machines: 1_500, growthPercent: 0};
  const readGuide = ({guide, rows}: ScalingGuideComparison) => [
    guide.totals,
    rows.flatMap(({printed}) => printed ?? [])
  ];

  // "Tier: Large" starts at 264 vCPU, and prints "NVMe RAID-1", "5,000+" and "< 5ms p99" for etcd.
  test("has the Large tier's figures", () => {
    expect(compare(input).guide.totals.vcpu).toBe(264);
    expect(findByName(compare(input), "etcd disk")?.printed?.lines).toEqual(["NVMe RAID-1, 5,000+ IOPS, < 5ms p99"]);
  });

  test.each<ScenarioInput>([
    {pools: ["control-plane=8x32"]},
    {vmSizes: ["small=4x16", "large=8x32"]},
    {managementClusters: 3, survive: "management-cluster"},
    {overrides: {"rule/xl-clusters-per-management-cluster": 100}, ownCosts: {people: 900}}
  ])("stays under %j", (changes) => {
    expect(readGuide(compare({...input, ...changes}))).toEqual(readGuide(compare(input)));
  });

  test("is listed with the user's own nodes, which leave the calculated ones as they are", () => {
    const {sizes} = findRow(compare({...input, pools: ["control-plane=8x32"]}), "control-plane") ?? {};
    expect(sizes).toEqual({
      calculated: findRow(compare(input), "control-plane")?.sizes.calculated,
      yours: ["3 × 8 vCPU, 32 GiB, 100 GiB disk"]
    });
    expect(compare(input).yours).toBeUndefined();
  });
});

test("says where the guide recommends less", () => {
  const {rows} = compare({clusters: 8, machines: 60});
  expect(rows.filter(({isGuideLess}) => isGuideLess).map(({name}) => name)).toEqual(["Platform workers"]);
});

describe("the edition's limit", () => {
  const find = (input: ScenarioInput) => findEditionExcess(plan({growthPercent: 0, ...input}, onprem), onprem);

  test.each<[ScenarioInput, boolean]>([
    [{clusters: 100}, false],
    [{clusters: 101}, true],
    [{clusters: 280, layout: "single"}, true],
    [{clusters: 50, edition: "pro"}, false],
    [{clusters: 51, edition: "pro"}, true],
    [{clusters: 6, edition: "starter"}, true],
    [{clusters: 300, platform: "argo-cd"}, false]
  ])("for %j is exceeded: %s", (input, isExceeded) => {
    const excess = find(input);
    expect(excess !== undefined).toBe(isExceeded);
    expect(find({...input, ...excess?.changes})).toBeUndefined();
  });

  test("takes three management clusters for 300 clusters, and is in the memo", () => {
    const input = {clusters: 300, growthPercent: 0};
    expect(plan({...input, ...find(input)?.changes}, onprem).management.clusters).toBe(3);
    expect(describeGuideObjections(planBom(input, onprem), onprem)).toContain(
      "50–100+ clusters per management cluster"
    );
  });
});
