// Guards against offering an override that nothing reads. It records the table cells that a range of plans use.

import {describe, expect, test} from "vitest";
import {listNetworkRows} from "../../../../src/lib/analyses/bom/network.js";
import {listPrerequisites} from "../../../../src/lib/analyses/bom/prerequisites.js";
import {listStorageRows} from "../../../../src/lib/analyses/bom/storage.js";
import {answerLayoutQuestions} from "../../../../src/lib/analyses/designs/offers/layout-advice.js";
import {buildDesignReport} from "../../../../src/lib/analyses/designs/report.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {toLinkRows} from "../../../../src/lib/analyses/regions/rows.js";
import {listUntestedScaleWarnings, sizeWorkloadCluster} from "../../../../src/lib/analyses/workload/workload.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import {
  addOnOperatorIds,
  componentIds,
  hostedFlavours,
  platformIds,
  providers
} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../../../src/lib/inputs/scenario/file.js";
import {
  indexAcceptedParameters,
  indexOverridableParameters,
  type OverridableRow
} from "../../../../src/lib/inputs/scenario/overrides/parameters.js";
import {findOverrideReplacement} from "../../../../src/lib/inputs/scenario/overrides/withdrawn.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {widenPromqlRangeWindows} from "../../../../src/lib/model/demand/targets.js";
import {countManageableClusters} from "../../../../src/lib/model/plan/capacity.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../../../src/lib/model/rollout/rollout.js";
import {scheduleUpgradeStages} from "../../../../src/lib/model/rollout/upgrade-order.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {generateSchedulerConfig} from "../../../../src/operations/config/control-plane.js";
import {contextFor} from "../../../support/config-context.js";
import {catalog, reference} from "../../../support/library.js";
import {inCities} from "../../../support/places.js";
import {catalogs} from "../../../support/priced.js";

const offered = indexOverridableParameters(catalog);
const accepted = [...indexAcceptedParameters(catalog).values()];
const withdrawn = accepted.filter(({id}) => !offered.has(id));

const mapTo = (ids: readonly string[], value: number) => Object.fromEntries(ids.map((id) => [id, value]));
const allComponents = {clusters: 20, components: mapTo(componentIds, 1), tenants: mapTo(addOnOperatorIds, 5)};
const regions = ["eu-west-1", "us-east-1"].map((name) => ({name, share: 0.5}));

/** If a new parameter applies only to a kind of fleet that is missing here, add that fleet. */
const scenarios: ScenarioInput[] = [
  ...providers.flatMap((provider) => [
    {provider, clusters: 100, workersIn: "pool-machines"},
    {provider, clusters: 30, hostedControlPlanes: "hypershift"}
  ]),
  ...platformIds.map((platform) => ({platform, clusters: 40})),
  ...["rancher", "acm", "palette"].flatMap((platform) =>
    [200, 900].map((clusters) => ({platform, clusters, machines: 4 * clusters, managementClusters: 1}))
  ),
  ...hostedFlavours.map((hostedControlPlanes) => ({hostedControlPlanes, provider: "aws", clusters: 30})),
  {hostedControlPlanes: "kamaji", platform: "nkp", clusters: 30},
  ...[5, 30, 80, 300, 1_000, 3_000, 8_000].map((clusters) => ({clusters, basis: "larger", centraliseMetrics: true})),
  ...["starter", "pro", "ultimate"].map((edition) => ({edition, basis: "guide"})),
  {...allComponents, centraliseMetrics: true, metricsFilter: "all", capiVersion: "v1.4", crsPayloadKB: 10},
  {clusters: 30, provider: "vsphere", hosts: "new", prices: {"onprem/licence-usd-per-core": 350}},
  {clusters: 5, platform: "flux", managementTopology: "compact", licences: {fleetCore: 1}},
  {clusters: 6_000, managementClusters: 1, etcdNodes: "own", ipAddresses: 9_000, provisioningWindowHours: 9},
  {clusters: 3_000, regions, layout: "regional", regionMachines: {"eu-west-1": 50_000, "us-east-1": 10_000}},
  {clusters: 900, regions, layout: "hierarchical", centraliseMetrics: true, upgradeFirst: "canary"},
  {clusters: 300, regions, provider: "aws", layout: "sharded", connection: "unsteady"},
  {clusters: 1_200, machines: 3_600, platform: "acm", provider: "metal3", bareMetal: true},
  {clusters: 100, provider: "metal3", bareMetal: true, centraliseMetrics: true},
  ...["aws", "azure"].map((provider) => ({clusters: 20, provider, centraliseMetrics: true})),
  {clusters: 20, provider: "gcp", managedControlPlane: true, centraliseMetrics: true},
  ...[2, 3].map((copies) => ({hosts: "new", centraliseMetrics: true, prices: {"onprem/replication-factor": copies}})),
  {clusters: 300, environments: [{name: "production"}, {name: "staging"}]},
  {clusters: 3_000, ...inCities(["Frankfurt", "London", "Chicago", "Sydney"])}
].map((input) => validateScenario(input));

/** The first is read only by the health check of a running cluster. */
const readElsewhere = [
  "rule/memory-kept",
  // These apply only with an override, which workload-series.test.ts checks.
  "rule/alert-metrics",
  "rule/trim-metrics",
  "constant/series-per-pod",
  "rule/ceph-node-tb" // It applies only if it is overridden, which ceph.test.ts checks.
];

/** Returns a catalog that adds the ID of each parameter to `read` when its cell is read. */
function trackReads(read: Set<string>): Catalog {
  function trackRow(row: OverridableRow): OverridableRow {
    const parameters = accepted.filter((parameter) => parameter.row === row);
    const ids = new Map<unknown, string>(
      parameters.flatMap(({id, replacedColumns}) => replacedColumns.map((column) => [column, id] as const))
    );
    let copiedColumn: unknown;
    return new Proxy(row, {
      // Spreading a row requests each descriptor before its value. A copy does not count as a read.
      getOwnPropertyDescriptor(target, column) {
        copiedColumn = column;
        return Reflect.getOwnPropertyDescriptor(target, column);
      },
      get(target, column) {
        const id = ids.get(column);
        if (id && column !== copiedColumn) read.add(id);
        copiedColumn = undefined;
        return Reflect.get(target, column);
      }
    });
  }

  const names = new Set(accepted.map(({table}) => table));
  return {...catalog, ...Object.fromEntries([...names].map((name) => [name, catalog[name].map(trackRow)]))};
}

function computeAllResults(tracked: Catalog): void {
  for (const input of scenarios) {
    const priced = {...catalogs[resolvePriceBookId(input)], ...tracked};
    const planned = plan(input, priced);
    // Serializing evaluates the lazy properties.
    JSON.stringify([
      planned,
      listNotices(planned),
      countManageableClusters(planned),
      analyzeZoneClusterAndRegionOutages(planned, priced),
      estimateCreationAndUpgradeTimes(planned, priced),
      listPrerequisites(planned),
      listStorageRows(planned, priced),
      listNetworkRows(planned, priced)
    ]);
    scheduleUpgradeStages(planned, priced);
    if (!input.regions) continue;

    toLinkRows(planned, priced);
    JSON.stringify(answerLayoutQuestions({...input, horizon: 1}, priced, "2026-12-28"));
  }

  const tables = {catalog: {...catalogs.aws, ...tracked}, reference};
  const planned = plan({provider: "aws", clusters: 200}, tables.catalog);
  buildDesignReport({provider: "aws", clusters: 5, horizon: 1}, tables.catalog, "2026-12-28");
  const growing = {clusters: 600, machines: 12_000, growthPercent: 60, regions, survive: "region"} as const;
  const onServers = {...catalogs.onprem, ...tracked};
  const forecast = forecastGrowth({...growing, hosts: "new"}, onServers, "2026-12-28");
  forecastGrowth({...growing, hosts: "new", ...approvePlan(forecast), clusters: 900}, onServers, "2026-12-28");
  forecastGrowth({provider: "metal3", clusters: 1_923, machines: 48_075, horizon: 12}, onServers, "2026-12-28");
  forecastGrowth({provider: "metal3", clusters: 100, growthEvents: ["2028-06:3000"]}, onServers, "2026-12-28");
  for (const nodes of [10, 200, 900, 3_000])
    listUntestedScaleWarnings(sizeWorkloadCluster(planned, {nodes}, tables), tables);
  generateSchedulerConfig({...contextFor({}), catalog: tracked});
  widenPromqlRangeWindows("", planned.scenario, tracked);
}

describe("the offered overrides", () => {
  test("are the cells that the model reads", () => {
    const read = new Set(readElsewhere);
    computeAllResults(trackReads(read));

    expect([...offered.keys()].filter((id) => !read.has(id))).toEqual([]);
    // The model reads some withdrawn component and target cells, but discards their values.
    const withdrawnButRead = withdrawn.map(({id}) => id).filter((id) => read.has(id));
    expect(withdrawnButRead.filter((id) => !/^(component|target|guide-target)\//.test(id))).toEqual([]);
  });

  test("include a component's growth rate only if it changes the hardware", () => {
    const getTotals = (tables: Catalog) =>
      JSON.stringify(plan({...allComponents, managementClusters: 1}, tables).totals);
    const original = getTotals(catalog);
    const rates = accepted.filter(({table, column}) => table === "components" && column.startsWith("coresPer"));

    const misclassified = rates.filter(({id, row, column}) => {
      const components = catalog.components.map((other) => (other.id === row.id ? {...other, [column]: 5} : other));
      return offered.has(id) === (getTotals({...catalog, components}) === original);
    });
    expect(misclassified.map(({id}) => id)).toEqual([]);
  });

  test("include every ID that is suggested for a withdrawn one", () => {
    const suggested = withdrawn
      .flatMap(({id}) => findOverrideReplacement(id) ?? [])
      .filter((text) => text.includes("/"));
    expect(suggested).toContain("hosted/hypershift-small/pods");
    expect(suggested.filter((id) => !offered.has(id))).toEqual([]);
  });
});
