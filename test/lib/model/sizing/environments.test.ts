import {sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {findWorstFailure} from "../../../../src/lib/analyses/failure/messages.js";
import {type ScenarioInput, scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {parseFieldText} from "../../../../src/lib/inputs/scenario/parse.js";
import {scaleScenarioToClusterCount} from "../../../../src/lib/model/placement/fleet-scaling.js";
import {countManageableClusters, countNextManagementClusters} from "../../../../src/lib/model/plan/capacity.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";
import {decidedScenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const openLink = (link: string) =>
  parseScenarioQuery(`?${link.replaceAll("%", "%25").replaceAll("+", "%2B")}&v=5`, catalog);
const planLink = (link: string) => plan(openLink(link).input, catalog);
const sizes = (link: string) =>
  planLink(link).management.environments?.map((item) => [item.name, item.workloadClusters, item.machines]);

describe("the environments input field", () => {
  test("parses fleet percentages, regions, cluster profiles and shared management clusters", () => {
    expect(parseFieldText(scenarioFields.environments, "production:70%, test:0.3@eu+us/small=production")).toEqual({
      value: [
        {name: "production", share: 0.7},
        {name: "test", share: 0.3, regions: ["eu", "us"], classes: ["small"], sharesWith: "production"}
      ]
    });
    expect(parseFieldText(scenarioFields.environments, "")).toEqual({value: []});
  });

  test.each([
    ["a:70%,b:20%", "add up to 100%, got 90%"],
    ["a:70%,b:30", "all use shares, all use cluster counts"],
    ["a:70%,b", "all use shares, all use cluster counts"],
    ["a,a", 'got "a" twice'],
    ["a:0", "(1 to 50000), got 0"],
    ["a:many", 'got "many"'],
    ["a,b=c", 'its own management clusters, got "c"'],
    ["a=b,b=a", 'its own management clusters, got "b"'],
    ["a:1:2", "must be a comma-separated list of name"],
    ["a,b,c,d,e,f,g,h,i,j,k", "at most 10 environments, got 11"]
  ])("rejects %s with the error: %s", (text, problem) => {
    expect(parseFieldText(scenarioFields.environments, text)).toEqual({problem: expect.stringContaining(problem)});
  });

  test("rejects a region that is not part of the fleet", () => {
    expect(openLink("regions=eu,us&environments=a,b@asia").problems).toEqual([
      expect.stringContaining('regions (eu, us), got "asia"')
    ]);
  });
});

describe("planning with environments", () => {
  test("derives the fleet size from per-environment cluster counts", () => {
    expect(sizes("environments=a:70,b:30")).toEqual([
      ["a", 70, 1_400],
      ["b", 30, 600]
    ]);
  });

  test("treats cluster counts as proportions when the fleet size is also set", () => {
    const {input} = openLink("clusters=60&environments=a:70,b:30");
    const again = plan(parseScenarioQuery(formatScenarioQuery(input, catalog), catalog).input, catalog);
    expect(listNotices(again).find(({code}) => code === "environment-sizes")?.message).toContain("42 in a and 18 in b");
  });

  test("splits unassigned cluster profiles among the environments that list none", () => {
    expect(sizes("classes=shop:100:1:0:0,big:20:3:17:1&environments=production:3,test:1,edge:1/shop")).toEqual([
      ["production", 15, 300],
      ["test", 5, 100],
      ["edge", 100, 100]
    ]);
  });

  test("sizes each environment and the canary management cluster as if it were planned alone", () => {
    const lines = (planned: Plan, id: string) =>
      planned.bill.filter((line) => line.managementCluster === id).map(({role, total}) => [role, total]);
    const both = planLink("provider=aws&environments=production:400,test:20");
    expect(lines(both, "mc1")).toEqual(lines(planLink("provider=aws&clusters=400"), "mc1"));
    expect(lines(both, "mc2")).toEqual(lines(planLink("provider=aws&clusters=20"), "mc1"));
    expect(lines(both, "canary")).toEqual(
      lines(planLink("provider=aws&clusters=1&machines=6&headroomPercent=0"), "mc1")
    );
  });

  test("adds no canary management cluster if upgrades are tried on part of the fleet instead (upgradeFirst=part)", () => {
    expect(planLink("environments=a,b&upgradeFirst=part").management.canary).toBeUndefined();
  });

  test("matches a plan without environments when all environments share management clusters", () => {
    const shared = planLink("clusters=900&environments=a:70%,b:30%=a");
    const plain = planLink("clusters=900");
    expect([shared.bill, shared.limits, countManageableClusters(shared)]).toEqual([
      plain.bill,
      plain.limits,
      countManageableClusters(plain)
    ]);
  });

  test("distributes a fixed management cluster count by load, with at least one per environment", () => {
    const counts = (set: number) =>
      planLink(`clusters=100&environments=a:80%,b:20%&managementClusters=${set}`).management.environments?.map(
        ({ids}) => ids.length
      );
    expect([1, 3, 5].map(counts)).toEqual([
      [1, 1],
      [2, 1],
      [4, 1]
    ]);
  });

  test("reports capacity as the largest fleet in which no environment needs another management cluster", () => {
    const split = planLink("clusters=100&growthPercent=0&environments=a:70%,b:30%");
    const {scenario} = split;
    const at = (clusters: number) => plan(scaleScenarioToClusterCount(scenario, clusters), catalog).management.clusters;
    expect([
      at(countManageableClusters(split)),
      at(countManageableClusters(split) + 1),
      countNextManagementClusters(split)
    ]).toEqual([2, 3, 3]);
    expect(countManageableClusters(split)).toBeCloseTo(countManageableClusters(planLink("clusters=100")) / 0.7, -1);
  });

  test("fails over only to a management cluster in the same environment", () => {
    const outcome = (link: string) =>
      findWorstFailure(analyzeZoneClusterAndRegionOutages(planLink(link), catalog), "management-cluster").outcome;
    expect(outcome("environments=a:70%,b:30%")).toBe("restored");
    expect(outcome("environments=a:70%,b:30%&outageMinutes=0")).toMatch(/^taken-over/);
  });

  test("assigns every cluster to exactly one management cluster in its environment", async () => {
    const expectConsistentTotals = (input: ScenarioInput) => {
      const {scenario, management, demand} = plan(input, catalog);
      const all = demand.managementClusters;
      expect([all.length, sum(all, (item) => item.clusters), sum(all, (item) => item.machines)]).toEqual([
        management.clusters,
        scenario.clusters,
        scenario.machines
      ]);
      expect(sum(management.regions, (item) => item.workloadClusters)).toBe(scenario.clusters);
      for (const {ids, workloadClusters} of management.environments ?? [])
        expect(sum(all, (item) => (ids.includes(item.id) ? item.clusters : 0))).toBe(workloadClusters);
    };
    await fc.assert(fc.property(decidedScenario, expectConsistentTotals), {numRuns: tries(200)});
  });
});
