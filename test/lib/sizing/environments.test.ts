import {sum} from "d3-array";
import fc from "fast-check";
import {expect, test} from "vitest";
import {analyzeFailures} from "../../../src/lib/failure/failure.js";
import {findWorstFailure} from "../../../src/lib/failure/messages.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {fields, type ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {formatLink, parseLink} from "../../../src/lib/scenario/link.js";
import {parseFieldText} from "../../../src/lib/scenario/parse.js";
import {scaleScenario} from "../../../src/lib/sizing/placement/placement.js";
import {catalog} from "../../library.js";
import {decidedScenario} from "../../scenarios.js";
import {tries} from "../../tries.js";

const opened = (link: string) => parseLink(`?${link.replaceAll("%", "%25").replaceAll("+", "%2B")}&v=5`, catalog);
const planOf = (link: string) => plan(opened(link).input, catalog);
const sizes = (link: string) =>
  planOf(link).management.environments?.map((one) => [one.name, one.workloadClusters, one.machines]);

test("environments are read as shares or clusters, with regions, classes and whom they share with", () => {
  expect(parseFieldText(fields.environments, "production:70%, test:0.3@eu+us/small=production")).toEqual({
    value: [
      {name: "production", share: 0.7},
      {name: "test", share: 0.3, regions: ["eu", "us"], classes: ["small"], sharesWith: "production"}
    ]
  });
  expect(parseFieldText(fields.environments, "")).toEqual({value: []});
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
])("the environments %s are refused: %s", (text, problem) => {
  expect(parseFieldText(fields.environments, text)).toEqual({problem: expect.stringContaining(problem)});
});

test("a region that the fleet does not have is named", () => {
  expect(opened("regions=eu,us&environments=a,b@asia").problems).toEqual([
    expect.stringContaining('regions (eu, us), got "asia"')
  ]);
});

test("numbers of clusters are the fleet unless it is set, and then proportions, in a link too", () => {
  expect(sizes("environments=a:70,b:30")).toEqual([
    ["a", 70, 1_400],
    ["b", 30, 600]
  ]);
  const {input} = opened("clusters=60&environments=a:70,b:30");
  const again = plan(parseLink(formatLink(input, catalog), catalog).input, catalog);
  expect(again.notices.find(({code}) => code === "environment-sizes")?.message).toContain("42 in a and 18 in b");
});

test("a class goes to the environment that names it, and the others share the rest", () => {
  expect(sizes("classes=shop:100:1:0:0,big:20:3:17:1&environments=production:3,test:1,edge:1/shop")).toEqual([
    ["production", 15, 300],
    ["test", 5, 100],
    ["edge", 100, 100]
  ]);
});

test("each environment is billed as if it were planned alone, and the canary comes with them", () => {
  const lines = (planned: ReturnType<typeof plan>, id: string) =>
    planned.bill.filter((line) => line.managementCluster === id).map(({role, total}) => [role, total]);
  const both = planOf("provider=aws&environments=production:400,test:20");
  expect(lines(both, "mc1")).toEqual(lines(planOf("provider=aws&clusters=400"), "mc1"));
  expect(lines(both, "mc2")).toEqual(lines(planOf("provider=aws&clusters=20"), "mc1"));
  expect(lines(both, "canary")).toEqual(lines(planOf("provider=aws&clusters=1&machines=6&headroomPercent=0"), "mc1"));
  expect(planOf("environments=a,b&upgradeFirst=part").management.canary).toBeUndefined();
});

test("environments that share change no number", () => {
  const [shared, plain] = [planOf("clusters=900&environments=a:70%,b:30%=a"), planOf("clusters=900")];
  expect([shared.bill, shared.limits, shared.room]).toEqual([plain.bill, plain.limits, plain.room]);
});

test("a number that is set goes where most is managed, and leaves no environment without", () => {
  const counts = (set: number) =>
    planOf(`clusters=100&environments=a:80%,b:20%&managementClusters=${set}`).management.environments?.map(
      ({ids}) => ids.length
    );
  expect([1, 3, 5].map(counts)).toEqual([
    [1, 1],
    [2, 1],
    [4, 1]
  ]);
});

test("the room ends where the first environment needs another management cluster", () => {
  const {scenario, room} = planOf("clusters=100&environments=a:70%,b:30%");
  const at = (clusters: number) => plan(scaleScenario(scenario, clusters), catalog).management.clusters;
  expect([at(room.clusters), at(room.clusters + 1), room.next?.managementClusters]).toEqual([2, 3, 3]);
  expect(room.clusters).toBeCloseTo(planOf("clusters=100").room.clusters / 0.7, -1);
});

test("the management cluster of tests does not take production over", () => {
  const outcome = (link: string) =>
    findWorstFailure(analyzeFailures(planOf(link), catalog), "management-cluster").outcome;
  expect(outcome("environments=a:70%,b:30%")).toBe("restored");
  expect(outcome("environments=a:70%,b:30%&outageMinutes=0")).toMatch(/^taken-over/);
});

test("however a fleet is split, each cluster and machine has one management cluster, of its own environment", () => {
  const holds = (input: ScenarioInput) => {
    const {scenario, management, demand} = plan(input, catalog);
    const all = demand.managementClusters;
    expect([all.length, sum(all, (one) => one.clusters), sum(all, (one) => one.machines)]).toEqual([
      management.clusters,
      scenario.clusters,
      scenario.machines
    ]);
    expect(sum(management.regions, (one) => one.workloadClusters)).toBe(scenario.clusters);
    for (const {ids, workloadClusters} of management.environments ?? [])
      expect(sum(all, (one) => (ids.includes(one.id) ? one.clusters : 0))).toBe(workloadClusters);
  };
  fc.assert(fc.property(decidedScenario, holds), {numRuns: tries(200)});
});
