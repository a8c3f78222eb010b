import {max, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildArchitectureDiagram, describeClusterCardLoad} from "../../../../src/lib/analyses/bom/architecture.js";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {buildDecisionMemo} from "../../../../src/lib/analyses/compare/memo.js";
import {assessDesign} from "../../../../src/lib/analyses/designs/assessment/assess.js";
import {countClustersWithinBudget} from "../../../../src/lib/analyses/designs/assessment/budget.js";
import {
  findForecastMisses,
  findRequirementMisses
} from "../../../../src/lib/analyses/designs/assessment/requirements.js";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {listOptions} from "../../../../src/lib/analyses/designs/options/list.js";
import {runSteps} from "../../../../src/lib/analyses/designs/steps.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {findWorstFailure} from "../../../../src/lib/analyses/failure/messages.js";
import {findSlowestRecovery} from "../../../../src/lib/analyses/failure/resilience.js";
import {measureRecoveryTime} from "../../../../src/lib/analyses/failure/slowest.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {getLargestManagementClusterLoad} from "../../../../src/operations/config/context.js";
import {searchDesigns} from "../../../support/designs.js";
import {aws, onprem} from "../../../support/priced.js";

const TODAY = "2026-12-28";
const bank = {clusters: 900, regions: createEqualRegions(2)} as const;

const checkToday = (input: ScenarioInput) => findRequirementMisses([{plan: plan(input, onprem)}], onprem);
const listFailures = (planned: Plan, scope: string) =>
  analyzeZoneClusterAndRegionOutages(planned, onprem).rows.filter((row) => row.scope === scope);
const sumMissing = (planned: Plan, scope: string) =>
  sum(listFailures(planned, scope), ({missing}) => missing.vcpu + missing.memoryGiB + missing.nodes);

describe("a failover reserve", () => {
  test.each<ScenarioInput>([
    {clusters: 300, survive: "management-cluster"},
    {...bank, survive: "management-cluster"},
    {...bank, survive: "management-cluster", failoverReserve: "standby"},
    {...bank, survive: "management-cluster", residency: ["region-2"]},
    {...bank, survive: "region"}
  ])("leaves the simulated survivors short of nothing: %j", (input) => {
    const planned = plan(input, onprem);
    const failures = listFailures(planned, input.survive ?? "");

    expect(failures.length).toBeGreaterThan(0);
    expect(sumMissing(planned, input.survive ?? "")).toBe(0);
    expect(failures.flatMap(({exceeds}) => exceeds)).toEqual([]);
    expect(checkToday(input)).toEqual([]);
  });

  test("is in the BOM: each of two management clusters is as large as one for the whole fleet", () => {
    const one = plan({clusters: 300}, onprem);
    const two = plan({clusters: 300, survive: "management-cluster"}, onprem);

    expect(two.demand.managementClusters.map(({clusters}) => clusters)).toEqual([150, 150]);
    expect(two.totals.vcpu.plan).toBe(2 * one.totals.vcpu.plan);
  });

  test("can be a standby that manages no clusters", () => {
    const {demand} = plan({...bank, survive: "management-cluster", failoverReserve: "standby"}, onprem);
    expect(demand.managementClusters.filter(({clusters}) => clusters === 0)).toHaveLength(1);
  });

  test("sets the load that the generated configuration is sized for", () => {
    const planned = plan({clusters: 300, survive: "management-cluster"}, onprem);
    expect(getLargestManagementClusterLoad({plan: planned}).clusters).toBe(300);
  });

  test.each([
    ["spread", ["150 clusters, up to 300 after failover", "150 clusters, up to 300 after failover"]],
    ["standby", ["300 clusters", "Standby for 300 clusters"]]
  ] as const)("is labeled in the diagram: %s", (failoverReserve, labels) => {
    const planned = plan({clusters: 300, survive: "management-cluster", failoverReserve}, onprem);
    expect(
      buildArchitectureDiagram(withoutOrder(planned), buildBom(planned)).regions[0]?.cards.map(describeClusterCardLoad)
    ).toEqual(labels);
  });

  test("gives a data residency region two management clusters of its own", () => {
    const {management} = plan({...bank, survive: "management-cluster", residency: ["region-2"]}, onprem);
    expect(management.regions[1]?.managementClusters).toBeGreaterThanOrEqual(2);
  });

  test.each<[ScenarioInput, string]>([
    [{clusters: 300, survive: "region"}, "only one region"],
    [{clusters: 300, survive: "management-cluster", layout: "single"}, "no other management cluster"],
    [{...bank, survive: "management-cluster", failoverReserve: "none", managementClusters: 2}, "short"],
    [{clusters: 5, platform: "flux", survive: "zone", managementTopology: "single-node"}, "single node"]
  ])("is reported as missing for %j", (input, reason) => {
    expect(checkToday(input)).toMatchObject([{requirement: "survive", message: expect.stringContaining(reason)}]);
  });
});

describe("surviving a zone", () => {
  const fleet = {clusters: 900, platform: "nkp", etcdMembers: 5} as const;
  const getWorkers = (input: ScenarioInput) => {
    const {nodes, vcpu, memoryGiB} = plan(input, onprem).bill.find(({role}) => role === "platform") ?? {};
    return {count: nodes?.plan ?? 0, size: [vcpu?.plan, memoryGiB?.plan]};
  };

  test("leaves as many workers in two of three zones as N+1 leaves after a node failure", () => {
    const usual = getWorkers(fleet);
    const zonal = getWorkers({...fleet, survive: "zone"});

    expect(usual.count).toBeGreaterThan(3);
    expect(zonal.size).toEqual(usual.size);
    expect(zonal.count - Math.ceil(zonal.count / 3)).toBeGreaterThanOrEqual(usual.count - 1);
    expect(checkToday({...fleet, survive: "zone"})).toEqual([]);
  });

  test("is missed by a chosen pool that only survives a node failure", () => {
    const pools = [`platform=${getWorkers(fleet).count}:${getWorkers(fleet).size.join("x")}`];
    expect(plan({...fleet, pools}, onprem).evaluation.violations.pools).toEqual([]);
    expect(checkToday({...fleet, pools, survive: "zone"})).toMatchObject([{requirement: "survive"}]);
  });
});

describe("the RTO", () => {
  test.each<ScenarioInput>([{clusters: 300}, bank, {...bank, layout: "multi", managementClusters: 3}])(
    "is the longest recovery in the failure analysis: %j",
    (input) => {
      const planned = plan(input, onprem);
      const {rows} = analyzeZoneClusterAndRegionOutages(planned, onprem);
      const longest = max(rows, ({unmanaged, recoveryMinutes}) => (unmanaged.clusters ? recoveryMinutes.likely : 0));
      expect(measureRecoveryTime(planned, onprem).recoveryMinutes).toBeCloseTo(longest ?? 0);
    }
  );

  test("is missed from the first month whose recovery takes longer", () => {
    const input = {...bank, managementClusters: 4, leadMonths: 0};
    const {months} = forecastGrowth(input, onprem, TODAY);
    const rtoMinutes = Math.ceil(findSlowestRecovery(months[12]?.plan as Plan, onprem).minutes);
    const first = months.findIndex((month) => findSlowestRecovery(month.plan, onprem).minutes > rtoMinutes);

    const [miss] = findRequirementMisses(forecastGrowth({...input, rtoMinutes}, onprem, TODAY).months, onprem);
    expect(first).toBeGreaterThan(12);
    expect(miss).toMatchObject({requirement: "rtoMinutes", month: first, date: months[first]?.fleet.date});
  });

  test("leads the memo if it is missed, and no approval is requested", () => {
    const bomPlan = withoutOrder(plan({...bank, rtoMinutes: 59, leadMonths: 0}, onprem));
    const {warnings, decision} = buildDecisionMemo(bomPlan, onprem, TODAY);
    expect(warnings[0]).toMatch(/^Misses the RTO of 59 min by \d+ min/);
    expect(decision).toBe("");
  });
});

describe("the blast radius limit", () => {
  test.each([
    [4, 25, 0],
    [3, 25, 1],
    [3, 33.4, 0]
  ])("with %i management clusters and %f percent has %i misses", (managementClusters, maxBlastRadius, misses) => {
    // A quarter of 101 clusters rounds up to 26.
    expect(checkToday({clusters: 101, managementClusters, maxBlastRadius})).toHaveLength(misses);
  });
});

describe("a growth policy", () => {
  test("adds a management cluster for each period in which one would pass the threshold", () => {
    const input = {clusters: 100, to: 400, horizon: 12, purchaseMonths: 3, scaleOutAt: 120};
    // The quarters end with 175, 250, 325 and 400 clusters.
    expect(forecastGrowth(input, onprem, TODAY).periods.map(({plan}) => plan.management.clusters)).toEqual([
      2, 3, 3, 4
    ]);
  });

  test("starts with the minimum, and adds management clusters when the limits require it", () => {
    const count = (clusters: number) => plan({clusters, minManagementClusters: 3}, onprem).management.clusters;
    expect(count(100)).toBe(3);
    expect(count(5_000)).toBe(plan({growthPercent: 0, clusters: 5_000}, onprem).management.clusters);
  });
});

describe("the budget", () => {
  test("covers a steady fleet whose plan costs no more, while one more cluster does", () => {
    const input = {clusters: 300, provider: "aws", centraliseMetrics: true, growthPercent: 0, budget: 4_000} as const;
    const clusters = countClustersWithinBudget(plan(input, aws).scenario, aws, TODAY) ?? 0;
    const getCost = (count: number) => plan({...input, clusters: count}, aws).cost?.month.plan;

    expect(getCost(clusters)).toBeLessThanOrEqual(4_000);
    expect(getCost(clusters + 1)).toBeGreaterThan(4_000);
  });

  test("applies to the months that the TCO covers, and not to the one after them", () => {
    const input = {clusters: 300, provider: "aws", centraliseMetrics: true, growthPercent: 40, horizon: 12} as const;
    const costs = forecastGrowth(input, aws, TODAY).months.map(({cost}) => cost?.plan ?? 0);
    const budget = Math.ceil(Math.max(...costs.slice(0, 12)));
    const listMisses = (usd: number) => findForecastMisses(forecastGrowth({...input, budget: usd}, aws, TODAY));

    expect(costs[12]).toBeGreaterThan(budget);
    expect(listMisses(budget)).toEqual([]);
    expect(listMisses(budget - 2)).toMatchObject([{requirement: "budget", month: 11}]);
  });
});

test("the memo offers failover at the TCO that requiring it gives", () => {
  const input = {clusters: 300};
  const list = runSteps(listOptions(createFleet(input, onprem, TODAY)));
  const {failover} = buildDecisionMemo(withoutOrder(plan(input, onprem)), onprem, TODAY, list);
  const getTco = (changes = {}) => Math.round(forecastGrowth({...input, ...changes}, onprem, TODAY).money?.tco ?? 0);

  expect(failover?.note).toContain(`+$${(getTco(failover?.changes) - getTco()).toLocaleString("en-US")} in 3-year TCO`);
});

describe("an RTO whose survivors lack the hardware", () => {
  const input = {
    clusters: 400,
    provider: "vsphere",
    regions: createEqualRegions(2),
    hosts: "new",
    minManagementClusters: 2,
    clustersPercent: 0,
    rtoMinutes: 60
  } as const;
  const findMisses = (changes: ScenarioInput, catalog = onprem) =>
    findRequirementMisses([{plan: plan({...input, ...changes}, catalog)}], catalog);

  test("is missed if a rebuild takes too long, because a failover would wait for servers", () => {
    expect(findMisses({})).toMatchObject([{requirement: "rtoMinutes", month: 0, needed: null}]);
  });

  test("is met by the time that the failure analysis gives for that rebuild, and by no less", () => {
    const failure = analyzeZoneClusterAndRegionOutages(plan(input, onprem), onprem);
    const minutes = Math.ceil(findWorstFailure(failure, "management-cluster").recoveryMinutes.likely);
    expect([minutes - 1, minutes].map((rtoMinutes) => findMisses({rtoMinutes}).length)).toEqual([1, 0]);
  });

  test("is missed, however long it is, if the only region with management clusters fails", () => {
    for (const rtoMinutes of [600, 10_080])
      expect(findMisses({layout: "multi", failoverReserve: "spread", rtoMinutes})).toHaveLength(1);
  });

  test("is met if hardware is available at once", () => {
    expect(findMisses({leadMonths: 0})).toEqual([]);
    expect(findMisses({provider: "aws", rtoMinutes: 600}, aws)).toEqual([]);
  });

  test("is met by the recommended design, which survives the failure on a reserve", () => {
    const [best] = searchDesigns(input, onprem, TODAY).designs;
    const failure = analyzeZoneClusterAndRegionOutages(plan(best?.scenario ?? {}, onprem), onprem);

    expect(best).toMatchObject({isRecommended: true, failoverReserve: "spread"});
    expect(findWorstFailure(failure, "management-cluster").survived).toBe(true);
  });
});

test("an assessment dates a later miss by its period's peak, and the plan on screen by its month", () => {
  const fleet = {clusters: 300, clustersPercent: 40, sizedFor: "today"} as const;
  const input = {...fleet, rtoMinutes: Math.ceil(assessDesign(fleet, onprem, TODAY).recoveryMinutes) + 1};

  expect(assessDesign(input, onprem, TODAY).misses[0]?.summary).toBe("Misses the RTO by January 2028");
  expect(findForecastMisses(forecastGrowth(input, onprem, TODAY))[0]?.summary).toMatch(/ from \w+ 2027$/);
});

test("a growing fleet misses the RTO by the difference from the RTO that is shown beside it", () => {
  const input = {clusters: 900, regions: createEqualRegions(2), rtoMinutes: 60} as const;
  const {misses, recoveryMinutes} = assessDesign({...input, survive: "management-cluster"}, onprem, TODAY);

  expect(misses[0]?.summary).toBe(`Misses the RTO by ${Math.round(recoveryMinutes - 60)} min`);
});
