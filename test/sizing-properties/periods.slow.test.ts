import {max, pairs, rollup, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {generateScenarios} from "../../scripts/diff/scenarios.js";
import {forecastAnnualCosts, tcoComponentIds} from "../../src/lib/analyses/growth/annual-cost.js";
import {approvePlan, findLastApprovedMonth} from "../../src/lib/analyses/growth/approve.js";
import {forecastGrowth, type GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import type {GrowthForecastMonth} from "../../src/lib/analyses/growth/forecast-month.js";
import {getOrder} from "../../src/lib/analyses/growth/orders/schedule.js";
import {buildOrderTable} from "../../src/lib/analyses/growth/orders/table.js";
import {memoize} from "../../src/lib/common/engine/memoize.js";
import {withPriceBooks} from "../../src/lib/inputs/catalog/catalog-prices.js";
import type {PriceBookId} from "../../src/lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookIds} from "../../src/lib/inputs/scenario/scenario.js";
import type {Evaluation} from "../../src/lib/model/evaluation/evaluate.js";
import {withFleetSize} from "../../src/lib/model/fleet/projection.js";
import {evaluateFleet} from "../../src/lib/model/fleet/resolve-design.js";
import {scaleScenarioToClusterCount} from "../../src/lib/model/placement/fleet-scaling.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {priceBook, catalog as tables} from "../support/library.js";
import {sampleCases} from "../support/tries.js";

const TODAY = "2026-12-29";

const growthPatterns: readonly ((clusters: number) => ScenarioInput)[] = [
  () => ({}),
  (clusters) => ({growthEvents: [`2027-08-01:${clusters}`]}),
  () => ({}),
  (clusters) => ({
    mode: "milestones",
    milestones: [
      {date: "2027-09-01", clusters: 2 * clusters},
      {date: "2028-08-01", clusters},
      {date: "2029-10-01", clusters: Math.round(1.5 * clusters)}
    ]
  }),
  () => ({clustersPercent: 30, machinesPercent: 50, horizon: 36})
];
const scenarios = generateScenarios().map((input, index) => ({
  ...input,
  ...(input.mode ? {} : growthPatterns[index % growthPatterns.length]?.(input.clusters ?? 0))
}));

const loadCatalog = memoize(async (...ids: PriceBookId[]) =>
  withPriceBooks(tables, await Promise.all(ids.map((id) => priceBook(id))))
);

/** Lists the violations of each month's fleet on its hardware that a plan made for that fleet alone does not have. */
function listViolations({months, growth, catalog}: GrowthForecast): string[] {
  const list = ({violations: {limits, pools}}: Evaluation) => [
    ...limits.map((violation) => ("limit" in violation ? violation.limit : violation.code)),
    ...pools.map(({role, resource}) => `${role} ${resource}`)
  ];
  return months.flatMap(({fleet, period: {design}}) => {
    const scenario = withFleetSize(growth.scenario, fleet);
    const evaluation = evaluateFleet(design, scenario, catalog);
    if (evaluation.verdict === "passes") return [];

    const alone = plan(scenario, catalog).evaluation;
    const hosts = alone.violations.hosts.length
      ? []
      : evaluation.violations.hosts.map(({resource}) => `hosts ${resource}`);
    const avoidable = list(evaluation).filter((name) => !list(alone).includes(name));
    return [...avoidable, ...hosts].map((name) => `month ${fleet.month}: ${name}`);
  });
}

/** Lists the pools that lose vCPU or memory, although the fleet will be as large again. */
function listShrinking({periods, months}: GrowthForecast): string[] {
  return pairs(periods).flatMap(([before, after]) => {
    const findLargest = (from: number, to?: number) => max(months.slice(from, to), ({fleet}) => fleet.machines) ?? 0;
    if (findLargest(after.start) < findLargest(0, after.start)) return [];

    return (["vcpu", "memoryGiB"] as const).flatMap((key) => {
      const [old, next] = [before, after].map(({plan}) =>
        rollup(
          plan.bill,
          (lines) => sum(lines, (line) => line.total[key].plan),
          // The guide names other pools in each scale tier.
          ({role, region}) => (plan.scenario.basis === "demand" ? `${role} in ${region}` : "all pools")
        )
      );
      return [...(old ?? [])].flatMap(([pool, size]) =>
        (next?.get(pool) ?? 0) < size ? `month ${after.start}: ${pool} ${key}` : []
      );
    });
  });
}

/** Lists the periods that take workload clusters off a management cluster without reporting it. */
function listUnreportedMoves({periods, months}: GrowthForecast): string[] {
  const listLoads = ({plan: {design, demand}}: GrowthForecastMonth) =>
    new Map(
      design.subfleets.flatMap(({name, clusters}) =>
        clusters.map(({id, region}, index) => {
          const position = index - clusters.findIndex((other) => other.region === region);
          return [
            `${name}/${region}/${position}`,
            demand.managementClusters.find((load) => load.id === id)?.clusters ?? 0
          ];
        })
      )
    );

  return periods.slice(1).flatMap(({start, moved}) => {
    const [before, after] = months.slice(start - 1) as [GrowthForecastMonth, GrowthForecastMonth];
    if (after.fleet.clusters < before.fleet.clusters) return [];
    const remaining = listLoads(after);
    const left = sum(listLoads(before), ([id, load]) => Math.max(0, load - (remaining.get(id) ?? 0)));
    return left > moved ? `month ${start}: ${left} moved, ${moved} reported` : [];
  });
}

function expectConsistent(forecast: GrowthForecast): void {
  const {periods, months, orders, money} = forecast;
  const offCalendar = orders.filter(
    ({month, kind}) => kind !== "renewal" && periods.every(({start}) => start !== month)
  );
  const problems = [listViolations, listShrinking, listUnreportedMoves].flatMap((check) => check(forecast));
  expect([...problems, ...offCalendar.map(({month, name}) => `month ${month}: orders ${name}`)].join("; ")).toBe("");

  const {tco = Number.NaN, owedAfterward = 0} = money ?? {};
  const table = buildOrderTable(forecast);
  const byPeriod = sum(
    table.periods,
    (period) => period.upfront + period.months * (period.monthly + period.depreciation)
  );
  const byMonth = sum(months.slice(0, -1), ({paid, depreciation}) => sum(Object.values(paid ?? {})) + depreciation);
  const byYear = sum(forecastAnnualCosts(forecast)?.years ?? [], (year) => sum(tcoComponentIds, (part) => year[part]));
  for (const total of [byPeriod + owedAfterward, byMonth + owedAfterward, byYear]) expect(total).toBeCloseTo(tco, 0);

  // A management cluster is empty in its first month.
  for (const {start} of periods)
    expect(months[start]?.plan.limits.filter(({utilisation}) => Number.isNaN(utilisation))).toEqual([]);

  // The table's nodes are those of the designs.
  const nodes = table.rows.filter(({product}) => product.role);
  expect(periods.map((_, index) => sum(nodes, ({held}) => held[index]))).toEqual(
    periods.map(({plan}) => plan.provisioned?.totals.instances.plan)
  );
}

describe("a forecast", () => {
  for (const [index, input] of sampleCases([...scenarios.entries()], 150))
    test(`keeps its rules for scenario ${index}: ${JSON.stringify(input)}`, async () => {
      const catalog = await loadCatalog(...resolvePriceBookIds(input));
      const forecast = forecastGrowth(input, catalog, TODAY);
      expectConsistent(forecast);

      const approved = {...input, ...approvePlan(forecast)};
      const reopened = forecastGrowth(approved, catalog, TODAY);
      expect(
        getOrder(reopened, 0)
          .map(({name, role, quantity}) => `${quantity} ${role} ${name}`)
          .join("; "),
        "ordered twice"
      ).toBe("");
      // An approval includes a later order that is due already, so its period begins at once.
      const last = findLastApprovedMonth(forecast);
      const starts = forecast.periods.flatMap(({start}) => (start > 0 && start <= last ? [] : start));
      expect(reopened.periods.map(({start}) => start)).toEqual(starts);
      if (last) expect(reopened.money?.tco).toBeCloseTo(forecast.money?.tco ?? Number.NaN, 0);

      const {clusters, machines} = scaleScenarioToClusterCount(
        forecast.growth.scenario,
        Math.ceil(1.15 * forecast.growth.scenario.clusters)
      );
      expectConsistent(forecastGrowth({...approved, clusters, machines}, catalog, "2027-03-15"));
    });
});

test("an approved plan keeps a standby that today's fleet alone would not get", async () => {
  const input: ScenarioInput = {
    clusters: 2_914,
    machines: 34_968,
    horizon: 18,
    provider: "hetzner",
    platform: "nkp-starter",
    survive: "management-cluster",
    regions: [
      {name: "r1", share: 0.6},
      {name: "r2", share: 0.4}
    ],
    ...growthPatterns[3]?.(2_914)
  };
  const catalog = await loadCatalog("hetzner");
  const reopened = forecastGrowth({...input, ...approvePlan(forecastGrowth(input, catalog, TODAY))}, catalog, TODAY);
  expect(reopened.current.design.subfleets[0]?.hasStandby).toBe(true);
  expect(getOrder(reopened, 0)).toEqual([]);
});
