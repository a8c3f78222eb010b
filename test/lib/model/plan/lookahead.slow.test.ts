// Checks what a new plan builds at the start, so that it has nothing to migrate later.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth, type GrowthForecast} from "../../../../src/lib/analyses/growth/forecast.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {createSizingContext} from "../../../../src/lib/model/base/context.js";
import type {Plan} from "../../../../src/lib/model/plan/plan.js";
import {runsReceive} from "../../../../src/lib/model/tiers/observability/thanos-receive.js";
import {generateConfigFiles} from "../../../../src/operations/config/files.js";
import {getCatalog, planScenario} from "../../../sizing-properties/fleets.js";
import {catalog} from "../../../support/library.js";
import {pricedContextFor} from "../../../support/priced-context.js";

const forecast = (input: ScenarioInput, today = "2026-12-30") => forecastGrowth(input, getCatalog(input), today);
const ofSize = (clusters: number) => ({clusters, machines: 25 * clusters});
const ofLargeClusters = (clusters: number) => ({clusters, machines: Math.round(32.5 * clusters)});
const inRegions = (...shares: number[]) => ({
  regions: shares.map((share, index) => ({name: "abcd".charAt(index), share}))
});
const countByRegion = ({management}: Plan) => management.regions.map(({managementClusters}) => managementClusters);
const countMoves = ({periods}: GrowthForecast) => sum(periods, ({moved}) => moved);

// One management cluster holds 26,000 Machines, which is 800 of these clusters. They grow by 1.2³ = 1.728 in 3 years.
describe("a region that gets a management cluster within the horizon", () => {
  const even = inRegions(1 / 3, 1 / 3, 1 / 3);

  test.each<[number, ScenarioInput, number[]]>([
    [460, even, [1, 0, 0]], // 795 clusters
    [479, even, [1, 1, 0]], // 828 clusters, of which one manages two thirds
    [700, even, [1, 1, 1]], // 1,210 clusters, and two thirds are 807
    [800, {...inRegions(0.5, 0.3, 0.2), provider: "aws"}, [1, 1, 0]], // 1,382 clusters, in two halves
    [900, {...inRegions(0.34, 0.33, 0.33), provider: "aws"}, [1, 1, 1]] // 1,555 clusters, and two thirds are 1,037
  ])("gets it at the start, with %i clusters", (clusters, input, expected) => {
    const planned = forecast({...ofLargeClusters(clusters), ...input});
    expect(countByRegion(planned.current)).toEqual(expected);
    expect(countMoves(planned)).toBe(0);
  });

  test.each<ScenarioInput>([
    {survive: "management-cluster"},
    {survive: "management-cluster", failoverReserve: "standby"},
    {survive: "region"},
    {residency: ["c"]},
    {scaleOutAt: 300},
    {growthPercent: 60},
    {growthEvents: ["2028-06:900"]},
    {
      environments: [
        {name: "production", share: 0.8},
        {name: "test", share: 0.2}
      ]
    }
  ])("causes no migration with %j", (changes) => {
    const moves = [300, 600, 900].map((clusters) =>
      countMoves(forecast({...ofLargeClusters(clusters), ...inRegions(0.4, 0.3, 0.2, 0.1), ...changes}))
    );
    expect(moves).toEqual([0, 0, 0]);
  });

  test.each<ScenarioInput>([{lookahead: "first-period"}, {minManagementClusters: 1}])("waits with %j", (changes) => {
    const planned = forecast({...ofLargeClusters(479), ...even, ...changes});
    expect(countByRegion(planned.current)).toEqual([1, 0, 0]);
    expect(countMoves(planned)).toBeGreaterThan(0);
  });
});

// A Prometheus pair holds 5 million series, which is about 175 of these clusters.
describe("Thanos Receive", () => {
  const fleet: ScenarioInput = {
    provider: "vsphere",
    centraliseMetrics: true,
    seriesEstimate: "openshift",
    observabilityNodes: "own"
  };
  const listIngestion = ({demand, scenario}: Plan) =>
    demand.managementClusters.map((load) =>
      evaluateAsNumbers(() => runsReceive(load, createSizingContext(scenario, catalog))) ? "Thanos" : "Prometheus"
    );
  const listByPeriod = (input: ScenarioInput, today?: string) =>
    forecast({...fleet, ...input}, today).periods.map(({plan}) => listIngestion(plan).join());

  test.each<[string, ScenarioInput, string[]]>([
    ["is built at the start if the horizon needs it", ofSize(120), ["Thanos", "Thanos", "Thanos"]],
    ["is not built if a pair lasts", ofSize(90), ["Prometheus", "Prometheus", "Prometheus"]],
    ["stays while the fleet shrinks", {...ofSize(200), growthPercent: -30}, ["Thanos", "Thanos", "Thanos"]],
    ["runs on a management cluster that is added", ofLargeClusters(479), ["Thanos", "Thanos", "Thanos,Thanos"]],
    [
      "comes later in a plan from 0.6.0",
      {...ofSize(120), lookahead: "first-period"},
      ["Prometheus", "Prometheus", "Thanos"]
    ]
  ])("%s", (_, input, expected) => {
    expect(listByPeriod(input)).toEqual(expected);
  });

  test("is built only in the regions that need it", () => {
    const planned = planScenario({...fleet, ...ofSize(150), ...inRegions(0.8, 0.2), layout: "regional"});
    const pools = planned.bill.filter(({role}) => role === "observability");
    expect(pools.map(({component}) => component)).toEqual(["Thanos Receive and Prometheus", "Prometheus"]);
  });

  test("is not built if a limit adds management clusters first", () => {
    expect(listByPeriod({...ofSize(110), scaleOutAt: 140}).join()).not.toContain("Thanos");
  });

  test("costs less than a pair in a cloud, which charges for sending each sample twice", () => {
    const input: ScenarioInput = {...fleet, ...ofSize(60), provider: "aws"};
    const [early, late] = [forecast(input), forecast({...input, lookahead: "first-period"})];
    expect([early, late].map(({current}) => listIngestion(current).join())).toEqual(["Thanos", "Prometheus"]);
    expect(early.money?.tco).toBeLessThan(Number(late.money?.tco));
  });

  test("is in the generated files", () => {
    const listFiles = (changes: ScenarioInput) =>
      generateConfigFiles(pricedContextFor({...fleet, ...ofSize(120), ...changes}))
        .map(({path}) => path)
        .join();
    expect(listFiles({})).toContain("receive");
    expect(listFiles({lookahead: "none"})).not.toContain("receive");
  });

  test.each([
    [120, "Thanos"],
    [90, "Prometheus"]
  ])("stays as it was approved for %i clusters, whatever the later growth", (clusters, expected) => {
    const input = {...fleet, ...ofSize(clusters)};
    const link = formatScenarioQuery({...input, approved: approvePlan(forecast(input)).approved ?? null}, catalog);
    const reopened = parseScenarioQuery(link, catalog).input;

    for (const growthPercent of [0, 40])
      expect(listIngestion(forecast({...reopened, growthPercent}, "2027-03-01").current)).toEqual([expected]);
  });
});
