import {describe, expect, test} from "vitest";
import {buildExportedGrowthForecast} from "../../../../src/lib/analyses/growth/exported-forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {initialExampleScenario} from "../../../../src/lib/inputs/scenario/scale-tiers.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {aws, onprem} from "../../../support/priced.js";

const today = "2026-12-23";
const equalRegions = (...names: string[]) => names.map((name) => ({name, share: 1 / names.length}));
const small = {clusters: 60, to: 200, by: "2028-12-01"};

describe("layout comparison for the forecast fleet", () => {
  test("shows the TCO that each layout would have if selected", () => {
    const changing = {
      clusters: 300,
      provider: "aws",
      to: 1_500,
      by: "2027-12-01",
      regions: equalRegions("a", "b")
    } as const;
    for (const [input, catalog] of [
      [small, onprem],
      [changing, aws]
    ] as const) {
      const {columns} = compareClusterLayoutsOverForecast(input, catalog, today);
      expect(columns.length).toBeGreaterThan(2);
      for (const {isCurrent, changes, usd} of columns) {
        const set = Object.entries(changes).filter(([, value]) => !isCurrent && value !== undefined);
        const {scenario} = plan({...input, ...Object.fromEntries(set)}, catalog);
        expect(usd).toBeGreaterThan(0);
        expect(usd).toBe(buildExportedGrowthForecast(scenario, catalog, today)?.outlook.money?.tco);
      }
    }
  });

  test("names and describes each layout, with the current one first", () => {
    const columns = (input: ScenarioInput) => compareClusterLayoutsOverForecast(input, onprem, today).columns;
    const names = (input: ScenarioInput) => columns(input).map(({name}) => name);
    expect(names(small)).toEqual(["Single", "Centralized", "Regional", "Hierarchical"]);
    expect(names({clusters: 1})).toEqual(["Single"]);

    const threeRegions = {...small, layout: "regional", regions: equalRegions("a", "b", "c")} as const;
    expect(
      columns({...threeRegions, managementClusters: 6}).map(({name, description}) => `${name}: ${description}`)
    ).toEqual([
      expect.stringMatching(/^Regional: 2 management clusters per region/),
      expect.stringMatching(/^Single: 1 management cluster/),
      expect.stringMatching(/^Centralized: 6 management clusters in one region/),
      expect.stringMatching(/^Hierarchical: .* under a fleet controller/)
    ]);
    expect(columns({...threeRegions, managementClusters: 4})[0]?.description).toMatch(
      /^4 management clusters in 3 regions/
    );
  });

  test("merges Regional and Hierarchical for XL, whose fleet controller makes them identical", () => {
    const [current] = compareClusterLayoutsOverForecast({...initialExampleScenario, horizon: 2}, onprem, today).columns;
    expect([current?.name, ...(current?.sameAs ?? [])].sort()).toEqual(["Hierarchical", "Regional"]);
  });

  test("omits the NKP scaling guide's design when it exceeds a limit", () => {
    // The guide puts 600 clusters, or 15,000 VMs, on each Prism Central, whose limit is 12,500.
    const input = {
      clusters: 1_800,
      machines: 45_000,
      regions: equalRegions("a", "b", "c"),
      horizon: 1,
      vmManagerScope: "management-cluster" as const
    };
    const {caption, otherSizing} = compareClusterLayoutsOverForecast(input, onprem, today);
    expect(caption).toMatch(/^Regional, Centralized and Hierarchical support /);
    expect(otherSizing).toBeUndefined();
  });

  test("omits a layout that exceeds a limit by the target date", () => {
    const input = {...small, to: 1_200, managementClusters: 4};
    const {columns, infeasibleReasons} = compareClusterLayoutsOverForecast(input, onprem, today);
    expect(columns.map(({id}) => id)).not.toContain("single");
    expect(infeasibleReasons).toMatch(/^“Single” cannot be used: /);
  });

  test("keeps an infeasible current layout beside the feasible ones", () => {
    const input = {...small, layout: "single", regions: equalRegions("a", "b"), residency: ["b"]} as const;
    const {columns, caption} = compareClusterLayoutsOverForecast(input, onprem, today);
    expect(columns.map(({id, infeasibleReason}) => [id, Boolean(infeasibleReason)])).toEqual([
      ["single", true],
      ["regional", false],
      ["hierarchical", false]
    ]);
    expect(caption).toBe("Regional and Hierarchical support the forecast of 200 clusters in December 2028.");
  });

  test("includes an extra host for a layout that does not fit the free host capacity", () => {
    const {columns} = compareClusterLayoutsOverForecast({...small, free: {vcpu: 64, memoryGiB: 256}}, onprem, today);
    // NKP requires 44 vCPU and 176 GiB per management cluster. One fits, but two in the same region do not.
    expect(columns.slice(0, 2).map(({hardware}) => hardware)).toEqual([
      expect.stringMatching(/^52 vCPU on existing hosts/),
      "1 more host"
    ]);
  });
});
