import {describe, expect, test} from "vitest";
import {fieldKeys, type ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../support/library.js";

const notices = (input: ScenarioInput) => listNotices(plan({basis: "guide", ...input}, catalog));
const message = (input: ScenarioInput, code: string) => notices(input).find((notice) => notice.code === code)?.message;
const inRegions = (...names: string[]) => names.map((name) => ({name, share: 1 / names.length}));

describe("plan() warnings and notes", () => {
  test("name both scale tiers when the cluster and machine counts fall in different ones", () => {
    expect(message({clusters: 15, machines: 3_000}, "dimension-conflict")).toMatchInlineSnapshot(
      `"The cluster and machine counts fall in different scale tiers. 15 clusters are in the Small tier, and 3,000 machines are in the Large tier. The plan uses the larger tier."`
    );
    expect(message({clusters: 300}, "dimension-conflict")).toBeUndefined();
  });

  test("mention a scale tier boundary only when the fleet is exactly at the top of its scale tier", () => {
    expect(message({clusters: 100, machines: 2_000}, "boundary")).toMatchInlineSnapshot(
      `"The fleet is at the top of the Medium scale tier. It has 100 clusters and 2,000 machines, and any growth moves it to the next tier."`
    );
    expect(message({clusters: 1, machines: 499}, "boundary")).toBeDefined();
    expect(message({clusters: 101, machines: 2_020}, "boundary")).toBeUndefined();
    expect(message({clusters: 20, machines: 600}, "boundary")).toBeUndefined();
  });

  test("apply the NKP Starter cluster limit to the whole fleet", () => {
    expect(message({clusters: 25, managementClusters: 5, edition: "starter"}, "edition-limit")).toMatch(
      /the fleet has 25/
    );
  });

  test("apply the NKP Ultimate cluster limit per management cluster, as information only", () => {
    expect(message({clusters: 300, managementClusters: 3, edition: "ultimate"}, "edition-limit")).toBeUndefined();
    const above = notices({clusters: 303, managementClusters: 3, edition: "ultimate"});
    expect(above.find(({code}) => code === "edition-limit")?.level).toBe("info");
  });

  test("list warnings first and refer only to valid scenario fields", () => {
    const all = notices({
      clusters: 2_001,
      machines: 2_001,
      layout: "multi",
      rttMs: 500,
      edition: "starter",
      managementClusters: 2,
      regions: inRegions("us", "eu")
    });
    expect(all.map(({level}) => level)).toEqual([...all.map(({level}) => level)].sort().reverse());
    for (const {field} of all) if (field) expect(fieldKeys).toContain(field);
  });

  test("warn about extrapolating Ironic benchmarks only for Metal3 fleets", () => {
    const findBenchmarkWarnings = (input: ScenarioInput) => {
      const messages = notices({clusters: 100, machines: 2_000, basis: "demand", ...input}).map(({message}) => message);
      return messages.filter((message) => message.includes("were benchmarked only up to"));
    };
    const metal3 = findBenchmarkWarnings({provider: "metal3"});
    const aws = findBenchmarkWarnings({provider: "aws"});
    expect(aws).toEqual([]);
    // The benchmark had 40 Ironic hosts.
    expect(metal3).toEqual([
      expect.stringMatching(/2,000 machines per management cluster\. .* were benchmarked only up to 40/)
    ]);
  });

  test("warn about extrapolation only beyond the largest benchmarked fleet", () => {
    const findExtrapolations = (input: ScenarioInput) =>
      notices({basis: "demand", ...input}).filter(({code}) => code === "extrapolated");
    for (const provider of ["in-memory", "nutanix", "aws"] as const) {
      for (const clusters of [1, 60, 1_600])
        expect(findExtrapolations({clusters, machines: 8 * clusters, provider, platform: "cluster-api"})).toEqual([]);
    }
    const inOne = (clusters: number, machines: number) =>
      findExtrapolations({clusters, machines, layout: "single"}).length;
    expect([inOne(260, 26_000), inOne(260, 26_001), inOne(1_600, 12_800), inOne(1_601, 12_800)]).toEqual([0, 1, 0, 1]);
  });
});
