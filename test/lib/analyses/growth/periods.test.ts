import {range, sum} from "d3-array";
import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastRemainingCapacity} from "../../../../src/lib/analyses/growth/capacity-table.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {describeMigrations} from "../../../../src/lib/analyses/growth/migrations.js";
import {buildOrderSchedule, buildOrderTable} from "../../../../src/lib/analyses/growth/orders/table.js";
import {getElasticRunway} from "../../../../src/lib/analyses/growth/runway.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import {USD} from "../../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {evaluateFleet} from "../../../../src/lib/model/fleet/resolve-design.js";
import {scaleScenarioToClusterCount} from "../../../../src/lib/model/placement/fleet-scaling.js";
import {divideRetained, fillEmptiest} from "../../../../src/lib/model/placement/retained.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {formatScheduleCsv} from "../../../../src/lib/outputs/schedule.js";
import {pricedCatalogs} from "../../../support/library.js";
import {xlOnNkp} from "../../../support/xl.js";

const TODAY = "2026-12-29";
const catalogs = await pricedCatalogs();
const forecast = (input: ScenarioInput, today = TODAY) =>
  forecastGrowth(input, catalogs[resolvePriceBookId(input)], today);
const listStarts = (input: ScenarioInput, today = TODAY) => forecast(input, today).periods.map(({start}) => start);
const listLoads = ({demand}: Plan) => demand.managementClusters.map(({clusters}) => clusters);

const azure = {
  clusters: 150,
  growthPercent: 40,
  provider: "azure",
  ownNodes: {controlPlanes: 3, controlPlaneVcpu: 4, controlPlaneGiB: 16, workers: 4, workerVcpu: 8, workerGiB: 32}
} as const;

describe("purchase periods", () => {
  test.each<[ScenarioInput, number[]]>([
    [{}, [0, 12, 24]],
    [{provider: "aws", horizon: 20}, [0, 6, 12, 18]],
    [{purchaseMonths: 1, horizon: 3}, [0, 1, 2]],
    [{growthEvents: ["2028-07:150"]}, [0, 12, 18, 24]],
    [{growthEvents: ["2030-01:150"]}, [0, 12, 24, 35]]
  ])("of %j start in months %j", (input, starts) => {
    expect(listStarts(input)).toEqual(starts);
  });

  test("ignore an event until it happens", () => {
    const {periods} = forecast({clusters: 100, growthPercent: 0, growthEvents: ["2027-07:600"]});
    expect(periods.map(({plan}) => plan.scenario.clusters)).toEqual([100, 700, 700, 700]);
  });

  test("count from the month in which existing nodes run out", () => {
    const input = {...azure, horizon: 48};
    const {enough} = forecastRemainingCapacity(forecast(input));
    const full = Math.floor((12 * Math.log((Number(enough) + 0.5) / 150)) / Math.log(1.4));
    expect(listStarts(input).filter((start) => start >= full)).toEqual(range(full, 48, 6));
    expect(forecast(input).orders[0]?.month).toBe(full);
  });

  test("keep the calendar of an approved plan that is on its forecast", () => {
    const input = {clusters: 300, growthPercent: 20};
    // Seven months later, the forecast is 300 × 1.2^(7 / 12) = 334 clusters.
    expect(listStarts({...input, ...approvePlan(forecast(input)), clusters: 334}, "2027-07-29")).toEqual([
      0, 5, 17, 29
    ]);
  });

  test("grow the fleet while servers ship", () => {
    const {months} = forecast({clusters: 300, hosts: "new", growthPercent: 40});
    expect(months.find(({fleet}) => fleet.date === "2029-04-01")?.fleet.clusters).toBe(Math.round(300 * 1.4 ** 2.25));
  });
});

describe("management clusters", () => {
  test("are not full on arrival, unless the user chose their number", () => {
    const count = (input: ScenarioInput) => plan({clusters: 1_200, ...input}, catalogs.onprem).management.clusters;
    expect([{}, {growthPercent: 0}, {managementClusters: 1}].map(count)).toEqual([2, 1, 1]);
  });

  test("of the example last for the whole horizon", () => {
    // Its 45,000 machines grow by 1.2³ to 77,760, and three management clusters hold 78,000.
    expect(forecast(xlOnNkp).periods.map(({plan}) => plan.management.clusters)).toEqual([3, 3, 3]);
  });

  test("keep their workload clusters when others are added", () => {
    const {current, periods} = forecast({...xlOnNkp, machines: 58_500});
    expect(current.management.clusters).toBe(3);
    // Each region grows from 600 to 720, 864 and 1,037 clusters.
    expect(periods.map(({plan}) => listLoads(plan).slice(0, 2))).toEqual([
      [720, 720],
      [720, 144],
      [720, 317]
    ]);
    expect(periods.map(({moved}) => moved)).toEqual([0, 0, 0]);
  });

  test("report the migration to a region's first management cluster", () => {
    const regions = ["us", "eu"].map((name) => ({name, share: 0.5}));
    // The second one is added when the fleet has 960 clusters, half of them in eu.
    const input = {clusters: 800, machines: 20_800, regions, minManagementClusters: 1};
    expect(describeMigrations(forecast(input))).toEqual([expect.stringMatching(/480 workload clusters .* in eu/)]);
  });

  test.each([
    [900, [720, 180]],
    [1_501, [751, 750]],
    [360, [360, 0]]
  ])("share %i workload clusters as %j if one retains 720", (total, loads) => {
    expect(fillEmptiest(total, [720, 0])).toEqual(loads);
  });

  test("spread the machines that rounding leaves over", () => {
    // Each of 60 management clusters has 25 workload clusters of 39.98 machines, or 999.5. No one needs over 1,000.
    const fleet = {clusters: 1_500, machines: 59_970};
    const shares = evaluateAsNumbers(() => divideRetained(fleet, fleet, Array(60).fill(25)));
    const machines = shares.map((share) => Number(share.machines));
    expect([sum(machines), Math.min(...machines), Math.max(...machines)]).toEqual([59_970, 999, 1_000]);
  });
});

describe("capacity", () => {
  test("is what the first order's instances carry, and JSON keeps the limit", () => {
    const result = forecast({clusters: 300, provider: "aws", growthPercent: 20});
    const {current, periods, catalog} = result;
    const enough = Number(forecastRemainingCapacity(result).enough);
    const lacksNodes = (clusters: number) =>
      evaluateFleet(
        periods[0].design,
        scaleScenarioToClusterCount(current.scenario, clusters),
        catalog
      ).violations.pools.some(({resource}) => resource !== "storageGB");

    expect([enough, enough + 1].map(lacksNodes)).toEqual([false, true]);
    expect(forecastRemainingCapacity(result, getElasticRunway(result)).enough).toBe(26_000 / 20);
  });
});

describe("orders", () => {
  test("resize cloud nodes to a real instance type", () => {
    const nodes = forecast(azure).orders.filter(({kind, quantity}) => kind === "node" && quantity > 0);
    expect(nodes.length).toBeGreaterThan(0);
    for (const {specification, size} of nodes)
      expect(
        catalogs.azure.prices?.shapes.find(({instance}) => specification.startsWith(`${instance},`))
      ).toMatchObject({...size});
  });

  test.each<ScenarioInput>([{hosts: "new"}, {provider: "aws", commitment: "1yr"}, {}])(
    "have the table's totals in the CSV file for %j",
    (input) => {
      const result = forecast({clusters: 300, growthPercent: 40, centraliseMetrics: true, ...input});
      const rows = csvParse(formatScheduleCsv(buildOrderSchedule(result), USD).slice(1));
      const total = (column: string) => sum(rows, (row) => Number(row[column]));
      const {periods} = buildOrderTable(result);

      expect(total("Upfront (USD)")).toBeCloseTo(
        sum(periods, ({upfront}) => upfront),
        1
      );
      expect(total("Monthly (USD)")).toBeCloseTo(Number(periods.at(-1)?.monthly), 0);
    }
  );

  test("leave the price of an unpriced license empty", () => {
    const rows = csvParse(formatScheduleCsv(buildOrderSchedule(forecast({hosts: "new"})), USD).slice(1));
    expect(rows.find(({Unit}) => Unit === "cores")).toMatchObject({"Monthly (USD)": "", Note: "Not priced"});
  });

  test.each(["aws", "gcp"] as const)("count a commitment's whole term on %s", (provider) => {
    const {current, money} = forecast({provider, commitment: "3yr", growthPercent: 0, horizon: 12});
    const committed = sum(current.cost?.lines ?? [], ({kind, month}) => (kind === "compute" ? month.plan : 0));
    expect(money?.tco).toBeCloseTo(12 * Number(current.cost?.month.plan) + 24 * committed, -1);
  });
});

test("dedicated etcd adds three priced nodes to a running cluster", () => {
  const [shared, dedicated] = (["auto", "own"] as const).map((etcdNodes) =>
    plan({...azure, etcdNodes}, catalogs.azure)
  );
  expect(dedicated?.totals.nodes.plan).toBe(7 + 3);
  expect(dedicated?.cost?.month.plan).toBeGreaterThan(Number(shared?.cost?.month.plan));
});
