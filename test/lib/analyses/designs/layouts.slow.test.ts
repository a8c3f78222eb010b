import {greatest} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {comparedManagementLayoutIds} from "../../../../src/lib/analyses/designs/candidates/layouts.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../../../src/lib/inputs/scenario/file.js";
import {findClusterctlRateLimit} from "../../../../src/lib/model/placement/recovery-time.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {planAllLayouts} from "../../../support/designs.js";
import {catalog} from "../../../support/library.js";
import {tries} from "../../../support/tries.js";
import {multiRegionScenario, numberedRegions} from "./fleets.js";

const listOptions = (input: ScenarioInput) => planAllLayouts(input, catalog);
type Loss = ReturnType<typeof listOptions>[number]["losses"][number];
const findLargestBlastRadius = (losses: readonly Loss[], scope: Loss["scope"]) =>
  greatest(
    losses.filter((loss) => loss.scope === scope),
    ({clusterShare}) => clusterShare
  ) as Loss;
const table = (input: ScenarioInput) =>
  listOptions(input).map(({id, plan, losses}) => [
    id,
    plan.management.clusters,
    Number(findLargestBlastRadius(losses, "management-cluster").clusterShare.toFixed(4)),
    Number(findLargestBlastRadius(losses, "region").clusterShare.toFixed(4))
  ]);

/** Lists every number nested in a value, with its path. */
function numbersIn(value: unknown, path = ""): [string, number][] {
  if (typeof value === "number") return [[path, value]];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, next]) => numbersIn(next, `${path}.${key}`));
}

describe("the list of layout options", () => {
  test("changes its default from Single to Regional above 1,200 clusters in three regions", () => {
    const current = (clusters: number) =>
      listOptions({clusters, growthPercent: 0, regions: numberedRegions(3)}).find(({isCurrent}) => isCurrent)?.id;
    expect([current(1_200), current(1_201)]).toEqual(["single", "regional"]);
  });

  test("selects the default layout with layout=auto, even if the current plan uses another layout", () => {
    const fleet = {clusters: 140, regions: numberedRegions(2)};
    const single = (input: ScenarioInput) => listOptions(input).find(({id}) => id === "single");
    expect(single({...fleet, layout: "regional"})?.plan).toEqual(single(fleet)?.plan);
    expect(single({...fleet, layout: "regional"})?.input.layout).toBe("auto");
  });

  test("reports each layout's blast radius for a management cluster failure and a region failure", () => {
    expect(table({clusters: 2_700, regions: numberedRegions(3)})).toEqual([
      ["single", 1, 1, 1],
      ["sharded", 1, 1, 1],
      ["multi", 3, 0.3333, 1],
      ["regional", 3, 0.3333, 0.3333],
      ["hierarchical", 3, 0.3333, 0.3333]
    ]);
    expect(table({clusters: 15_000, machines: 100_000, regions: numberedRegions(10), basis: "guide"})).toEqual([
      ["single", 1, 1, 1],
      ["sharded", 1, 1, 1],
      ["multi", 30, 0.0333, 1],
      ["regional", 30, 0.0333, 0.1],
      ["hierarchical", 30, 0.0333, 0.1]
    ]);
  });

  test("counts clusters that are managed from another region in that region's blast radius", () => {
    const [, , , regional] = listOptions({
      clusters: 40,
      regions: numberedRegions(4),
      managementClusters: 2,
      layout: "regional",
      fleetController: true,
      sizedFor: "today"
    });
    expect(findLargestBlastRadius(regional?.losses ?? [], "region")).toMatchObject({
      id: "r1",
      down: {clusters: 10},
      unmanaged: {clusters: 10},
      clusterShare: 0.5
    });
    expect(regional?.fleetRtt.map(({from, to}) => [from, to])).toEqual([
      ["r1", "r2"],
      ["r1", "r3"],
      ["r2", "r4"]
    ]);
  });

  test("advises against stretching etcd across regions at any RTT", () => {
    const stretched = (regionRtt: Record<string, number>, count: number) =>
      listOptions({regions: numberedRegions(count), regionRtt})[3]?.stretchedEtcdWarning;
    expect(stretched({"r1/r2": 40, "r2/r3": 140, "r3/r1": 90}, 3)).toContain(
      "The round trip between r2 and r3 would add 140 ms to every write"
    );
    expect(stretched({"r2/r1": 2}, 2)).toBe(
      "Do not stretch etcd across regions; run a management cluster in each region instead. The round trip between r1 and r2 would add 2 ms to every write. etcd would also lose quorum if the region with the most members failed."
    );
  });

  test("matches planBom() for every layout, with each blast radius between 0% and 100% of the fleet", async () => {
    await fc.assert(
      fc.property(multiRegionScenario, (input) => {
        const options = listOptions(input);
        expect(options.map(({id}) => id)).toEqual(comparedManagementLayoutIds);
        expect(options.filter(({isCurrent}) => isCurrent)).toHaveLength(1);
        const current = planBom(input, catalog).ordered;
        for (const option of options) {
          expect(() => validateScenario({...option.input})).not.toThrow();
          expect(option.plan.management.layout).toBe(option.id);
          expect(option.plan.totals).toEqual(planBom(option.input, catalog).ordered.totals);
          if (option.isCurrent) expect(option.plan.bill).toEqual(current.bill);
          const {losses, fleetRtt} = option;
          const shares = (["management-cluster", "region"] as const).map(
            (scope) => findLargestBlastRadius(losses, scope).clusterShare
          );
          for (const share of shares) expect(share > 0 && share <= 1).toBe(true);
          if (option.plan.management.clusters === 1) expect(shares[0]).toBe(1);
          for (const [path, value] of numbersIn({losses, fleetRtt}))
            expect(Number.isFinite(value) && value >= 0, `${path} is ${value}`).toBe(true);
        }
      }),
      {numRuns: tries(60, 5)}
    );
  });
});

describe("clusterctl rate limit", () => {
  test("is 20 QPS up to v1.12 and 500 QPS from v1.13", () => {
    expect(
      ["v1.3", "v1.9", "v1.12", "v1.13", "v1.14"].map((version) => findClusterctlRateLimit(version, catalog).qps)
    ).toEqual([20, 20, 20, 500, 500]);
  });
});
