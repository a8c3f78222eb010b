import {readFileSync} from "node:fs";
import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {listOptions} from "../../../../src/lib/analyses/designs/options/list.js";
import {runSteps} from "../../../../src/lib/analyses/designs/steps.js";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {forecastRemainingCapacity} from "../../../../src/lib/analyses/growth/capacity-table.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {projectMonthlyFleets} from "../../../../src/lib/analyses/growth/growth-path.js";
import {buildOrderSchedule} from "../../../../src/lib/analyses/growth/orders/table.js";
import {simulatePlanRisk} from "../../../../src/lib/analyses/risk/risk.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import {withPriceBooks} from "../../../../src/lib/inputs/catalog/catalog-prices.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {setClusters, setProvider} from "../../../../src/lib/inputs/scenario/forms/region-edits.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {completeScenario, findConflictBetweenScenarioFields} from "../../../../src/lib/inputs/scenario/scenario.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog as tables} from "../../../support/library.js";
import {aws, onprem} from "../../../support/price-books.js";

const TODAY = "2026-12-28";
const catalog = withPriceBooks(tables, [onprem, aws]);
const regions = ["dc1", "dc2", "eu-central-1"].map((name) => ({name, share: 1 / 3}));
const onVsphere: ScenarioInput = {
  provider: "vsphere",
  regions,
  regionClusters: {dc1: 110, dc2: 110, "eu-central-1": 90},
  centraliseMetrics: true
};
const hybrid: ScenarioInput = {...onVsphere, regionProviders: ["eu-central-1:aws"]};
const listClusters = ({demand}: Plan) => demand.managementClusters.map(({region, clusters}) => [region, clusters]);

describe("region counts", () => {
  test("set the fleet size and survive a link", () => {
    const {input, problems} = parseScenarioQuery(formatScenarioQuery(hybrid, catalog), catalog);
    expect(problems).toEqual([]);
    expect(plan(input, catalog).management.regions.map(({workloadClusters}) => workloadClusters)).toEqual([
      110, 110, 90
    ]);
    expect(completeScenario(input, catalog)).toEqual(completeScenario(hybrid, catalog));
  });

  test("scale in proportion, and so do machine counts", () => {
    const entered = completeScenario({...hybrid, regionMachines: {dc1: 4000, dc2: 1000, "eu-central-1": 900}}, catalog);
    expect(entered.machines).toBe(5900);
    const doubled = plan({...entered, clusters: 620, machines: 11_800}, catalog).management.regions;
    expect(doubled.map(({workloadClusters, machines}) => [workloadClusters, machines])).toEqual([
      [220, 8000],
      [220, 2000],
      [180, 1800]
    ]);
  });

  test.each<[ScenarioInput, string, RegExp]>([
    [{clusters: 300}, "regionClusters", /300 clusters, got 310/],
    [{regionClusters: {dc1: 1, dc2: 1}}, "regionClusters", /"eu-central-1" has none/],
    [{regionProviders: ["eu:aws"]}, "regionProviders", /got "eu"/],
    [{globalRegion: "dc3"}, "globalRegion", /got "dc3"/],
    [{regionMachines: {dc1: 5, dc2: 200, "eu-central-1": 200}}, "regionMachines", /110 clusters, got 5/],
    [{profileGrowth: ["store:none"]}, "profileGrowth", /got "store"/]
  ])("reject %j", (changes, field, message) => {
    expect(findConflictBetweenScenarioFields({...hybrid, ...changes})).toEqual({
      field,
      message: expect.stringMatching(message)
    });
  });

  test("can be typed into the regions table", () => {
    const input = {provider: "vsphere", regions, clusters: 330} as const;
    const scenario = completeScenario(input, catalog);
    const changes = {...setClusters("eu-central-1", "90", scenario), ...setProvider("eu-central-1", "aws", scenario)};
    expect(changes).toMatchObject({clusters: 310, machines: 6200, regionProviders: ["eu-central-1:aws"]});
    expect(changes.regions?.[2]?.share).toBeCloseTo(90 / 310, 7);
  });
});

describe("a hybrid plan", () => {
  const planned = plan(hybrid, catalog);

  test("has management clusters per provider and one global tier", () => {
    expect(listClusters(planned)).toEqual([
      ["dc1", 220],
      ["eu-central-1", 90]
    ]);
    expect(planned.bill.filter(({role}) => role === "thanos-query")).toHaveLength(1);
    expect(planned.cost?.unpriced).toEqual([]);
  });

  test("equals the plain plan if every region names the same provider", () => {
    const named = {...onVsphere, provider: "aws", regionProviders: regions.map(({name}) => `${name}:vsphere`)} as const;
    expect(completeScenario(named, catalog)).toEqual(completeScenario(onVsphere, catalog));
  });

  test("does not depend on which provider is the default", () => {
    const mirrored = {...onVsphere, provider: "aws", regionProviders: ["dc1:vsphere", "dc2:vsphere"]} as const;
    expect(completeScenario(mirrored, catalog)).toEqual(planned.scenario);
  });

  test("costs as much as two separate plans, if they share no service", () => {
    const separate = [
      plan(
        {provider: "vsphere", clusters: 220, regions: regions.slice(0, 2).map(({name}) => ({name, share: 0.5}))},
        catalog
      ),
      plan({provider: "aws", clusters: 90, regions: [{name: "eu-central-1", share: 1}]}, {...tables, prices: aws})
    ];
    const {cost} = plan({...hybrid, centraliseMetrics: false}, catalog);
    expect(cost?.month.plan).toBeCloseTo(
      sum(separate, (part) => part.cost?.month.plan),
      2
    );
  });

  test("matches a calculation from the rows of both price books", () => {
    const readPrices = (file: string, column: string) => {
      const [header = [], ...rows] = readFileSync(`data/prices/${file}.csv`, "utf8")
        .split("\n")
        .map((line) => line.replace(/"[^"]*"/g, "").split(","));
      return rows.map((row) => [row[0], Number(row[header.indexOf(column)])] as const);
    };
    const listed = new Map([
      ...readPrices("aws/instances", "usd"),
      ...readPrices("aws/services", "usd"),
      ...readPrices("onprem", "likely")
    ]);
    const usd = (id: string) => listed.get(id) ?? Number.NaN;
    const {cost, provisioned} = plan({...hybrid, hosts: "new", serverSize: "64-cores"}, catalog);
    const lines = cost?.lines ?? [];
    const inCloud = lines.filter(({region}) => region === "eu-central-1");

    // Servers are paid upfront, and only in the data center that has a management cluster.
    expect(cost?.hosts.map(({region}) => region)).toEqual(["dc1"]);
    const server = lines.find(({kind}) => kind === "server");
    expect(server?.upfront?.plan).toBe((cost?.hosts[0]?.hosts.plan ?? 0) * usd(server?.priceId ?? ""));

    const instances = provisioned?.lines.filter(({region}) => region === "eu-central-1") ?? [];
    const compute = sum(instances, ({item, count}) => count.plan * 730 * usd(`aws/eu-central-1/${item}/on-demand`));
    expect(compute).toBeGreaterThan(0);
    expect(sum(inCloud, ({kind, month}) => (kind === "compute" ? month.plan : 0))).toBeCloseTo(compute, 1);

    const cloud = inCloud.reduce((total, {priceId, quantity}) => total + quantity.plan * usd(priceId), 0);
    const onPremises = lines.filter((line) => !inCloud.includes(line));
    expect(onPremises.every(({priceId}) => !priceId.startsWith("aws/"))).toBe(true);
    expect(cost?.month.plan).toBeCloseTo(cloud + sum(onPremises, ({month}) => month.plan), 0);
  });

  test("prices traffic between providers at the sender's rate", () => {
    const transfers = planned.cost?.lines.filter(({kind}) => kind === "transfer") ?? [];
    expect(new Set(transfers.map(({region}) => region))).toEqual(new Set(["eu-central-1"]));
    expect(transfers.find(({id}) => id === "region3/upload")).toMatchObject({
      item: "transfer/internet",
      unitPrice: {plan: 0.09}
    });
  });

  test("checks each provider's quotas against its own regions", () => {
    const alone = plan(
      {provider: "aws", clusters: 90, regions: [{name: "eu-central-1", share: 1}]},
      {...tables, prices: aws}
    );
    const findVpcs = ({quotas}: Plan) => quotas.find(({id}) => id === "aws/vpcs")?.demand;
    expect(findVpcs(planned)).toBeGreaterThanOrEqual(90);
    expect(findVpcs(planned)).toBe(findVpcs(alone));
    expect(planned.vmManagers?.map(({region}) => region)).toEqual(["dc1", "dc2"]);
  });

  test("runs the global tier in the chosen region", () => {
    const {cost} = plan({...hybrid, globalRegion: "eu-central-1"}, catalog);
    const global = cost?.lines.filter(({region}) => region === "global") ?? [];
    expect(global.map(({kind}) => kind)).toContain("object");
    expect(global.every(({priceId}) => priceId.startsWith("aws/"))).toBe(true);
  });

  test("has no cost until both price books are loaded", () => {
    expect(plan(hybrid, {...tables, prices: onprem}).cost).toBeUndefined();
  });

  test("explains and simulates its total", () => {
    const month = planned.cost?.month.plan ?? 0;
    expect(explain(withoutOrder(planned), catalog, "cost.month.plan").value).toBe(month);
    const range = simulatePlanRisk(planned.scenario, catalog, {marks: {}, draws: 40, seed: 1}).risk.results.month;
    expect(range?.p10).toBeLessThan(1.5 * month);
    expect(range?.p90).toBeGreaterThan(month);
  });

  test("loses only one provider's clusters with a management cluster", () => {
    const {rows} = evaluateAsNumbers(() => analyzeZoneClusterAndRegionOutages(planned, catalog));
    expect(rows.filter(({scope}) => scope === "management-cluster").map(({unmanaged}) => unmanaged.clusters)).toContain(
      220
    );
  });

  test.each(["existing", "new"] as const)("pays for %s hosts and cloud commitments in one forecast", (hosts) => {
    const forecast = forecastGrowth(
      {...hybrid, hosts, commitment: "1yr", horizon: 14, sizedFor: "today"},
      catalog,
      TODAY
    );
    const {cost} = forecast.current;
    expect(forecast.money?.eachMonth).toBeCloseTo(cost?.eachMonth.plan ?? 0, 1);

    const schedule = buildOrderSchedule(forecast);
    const rented = schedule.filter(({region}) => region === "eu-central-1");
    expect(rented.map(({kind}) => kind)).toEqual(expect.arrayContaining(["instance", "commitment"]));
    expect(rented.filter(({kind}) => kind === "vcpu" || kind === "server")).toEqual([]);
    expect(rented.every(({orderBy, neededBy}) => orderBy === neededBy)).toBe(true);
    expect(sum(schedule, ({upfront}) => upfront)).toBeCloseTo(
      (forecast.money?.atStart ?? 0) + (forecast.money?.later ?? 0),
      1
    );
  });
});

describe("one hub", () => {
  test("manages all providers from the first region, with a controller for each", () => {
    const hub = plan({...hybrid, hybridManagement: "hub"}, catalog);
    expect(listClusters(hub)).toEqual([["dc1", 310]]);
    const memory = ({demand}: Plan) => demand.managementClusters[0]?.controllerMemoryGiB.likely ?? 0;
    expect(memory(hub)).toBeGreaterThan(memory(plan(onVsphere, catalog)));
  });

  test("is compared with management clusters per provider", () => {
    const {rows} = runSteps(listOptions(createFleet({...hybrid, horizon: 2}, catalog, TODAY)));
    expect(rows.find(({isCurrent}) => isCurrent)?.regions).toEqual([1, 0, 1]);
    expect(rows.find(({changes}) => changes.hybridManagement === "hub")?.regions).toEqual([1, 0, 0]);
  });
});

describe("growth per profile", () => {
  const classes = [
    {name: "store", clusters: 200, controlPlaneMachines: 3, workers: 0, machineDeployments: 1},
    {name: "dc", clusters: 30, controlPlaneMachines: 3, workers: 117, machineDeployments: 1}
  ];

  test.each<[ScenarioInput, number, number]>([
    [{profileGrowth: ["store:2500", "dc:none"]}, 2500, 30],
    [{to: 2530, profileGrowth: ["dc:none"]}, 2500, 30],
    [{growthPercent: 100, profileGrowth: ["store:50%"]}, 450, 120]
  ])("projects %j", (growth, stores, dataCenters) => {
    const last = projectMonthlyFleets(completeScenario({classes, by: "2029-01-01", ...growth}, catalog), TODAY).at(-1);
    expect(last).toMatchObject({clusters: stores + dataCenters, machines: 3 * stores + 120 * dataCenters});
  });

  test("keeps the data centers constant in the limits table", () => {
    const forecast = forecastGrowth(
      {classes, platform: "cluster-api", by: "2027-04-01", profileGrowth: ["store:2500", "dc:none"]},
      catalog,
      TODAY
    );
    expect(forecastRemainingCapacity(forecast).rows.find(({name}) => name === "Machine objects")?.later).toBe(11_100);
  });
});
