import {describe, expect, test} from "vitest";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {findWaysToSave} from "../../../../src/lib/analyses/designs/offers/savings.js";
import {runSteps} from "../../../../src/lib/analyses/designs/steps.js";
import {getRowById} from "../../../../src/lib/inputs/catalog/lookup.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {planInstalledNodes} from "../../../../src/lib/model/plan/existing-design.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {findPlannedPodLimit} from "../../../../src/lib/model/plan/pod-limit.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {proposeHigherPodLimit} from "../../../../src/lib/notices/pod-limit.js";
import {catalog, pricedCatalog} from "../../../support/library.js";
import {readBomCsv} from "../../../support/tables.js";

const hub = {clusters: 600, machines: 15_000, observabilityNodes: "own"} as const;
const AT_110 = {overrides: {"rule/node-pods": 110}};
const OFF = {"nkp-autoscaler": 0};
const countNodes = (input: ScenarioInput, role = "platform") =>
  plan(input, catalog).bill.find((line) => line.role === role)?.nodes.plan;
const findAutoscaler = (input: ScenarioInput) =>
  plan(input, catalog).platform?.parts.find(({id}) => id === "nkp-autoscaler");
const listPoolViolations = (input: ScenarioInput) => plan(input, catalog).evaluation.violations.pools;

describe("Cluster Autoscaler", () => {
  test("matches the memory reported for 5,875 pods, at 30 pods per machine", () => {
    const memoryMiB = 1024 * (findAutoscaler({clusters: 1, machines: 196})?.memoryGiB.plan ?? 0);
    expect(memoryMiB / 613).toBeCloseTo(1, 1);
  });

  test("caches 1,500 Machines in automatic workspaces, and all 15,000 in one", () => {
    const [automatic = 0, ten, one = 0] = (["auto", 10, 1] as const).map(
      (workspaces) => findAutoscaler({...hub, workspaces})?.memoryGiB.plan
    );
    const kB = getRowById(catalog.constants, "autoscaler-memory-per-machine", "constants.csv").likely;
    expect(ten).toBeCloseTo(automatic);
    expect(one - automatic).toBeCloseTo((600 * 13_500 * kB * 1000) / 2 ** 30);
  });

  test("adds its uncached reads to the API server's CPU", () => {
    const [on = 0, off = 0] = [{}, OFF].map(
      (components) => plan({...hub, components}, catalog).demand.managementClusters[0]?.apiServerCores.likely
    );
    const get = (id: string) => getRowById(catalog.constants, id, "constants.csv").likely;
    expect(on - off).toBeCloseTo(600 * get("autoscaler-reads") * get("api-seconds-per-read"));
  });

  test("can be turned off", () => {
    expect(findAutoscaler({...hub, components: OFF})).toBeUndefined();
    expect(countNodes({...hub, ...AT_110, components: OFF})).toBeLessThan(countNodes({...hub, ...AT_110}) ?? 0);
  });

  test.each([
    ["?clusters=600&basis=demand&v=11", OFF],
    ["?components=harbor:1&basis=demand&v=10", {...OFF, harbor: 1}],
    ["?provider=vsphere&platform=nkp&basis=demand&v=10", OFF],
    ["?provider=aws&basis=demand&v=10", undefined],
    ["?clusters=600&basis=demand&v=12", undefined]
  ])("the link %s keeps its components", (query, components) => {
    expect(parseScenarioQuery(query, catalog).input.components).toEqual(components);
  });

  test("stays out of a plan file that was sized without it", () => {
    const file = JSON.stringify({schema: "headroom.plan/2", scenario: {platform: "nkp", components: {}}});
    expect(parseScenarioFile(file).input.components).toEqual(OFF);
  });

  test("stays in a plan file that was sized with it", () => {
    // Plan/2 from the library recorded no version.
    const file = {schema: "headroom.plan/2", ...plan(hub, catalog)};
    expect(parseScenarioFile(JSON.stringify(file)).input.components).toEqual({});
  });
});

describe("pod slots", () => {
  // About 100 other pods join 600 autoscalers and 600 observers. Each node has 6 DaemonSet pods: 1,300 / 0.8 / 104 = 15.6.
  test("set the worker count, with headroom and a spare", () => {
    expect(countNodes({...hub, ...AT_110})).toBe(16 + 1);
    expect(listPoolViolations({...hub, ...AT_110})).toEqual([]);
  });

  test("follow a higher maxPods", () => {
    expect(countNodes({...hub, overrides: {"rule/node-pods": 250}})).toBeLessThan(17);
  });

  test("survive the loss of a zone", () => {
    expect(countNodes({...hub, ...AT_110, survive: "zone"})).toBe(3 * 8);
  });

  test("mark a chosen pool that has enough CPU and memory", () => {
    const input = {...hub, pools: ["platform=5:32x128"]};
    expect(listPoolViolations(input)).toMatchObject([{resource: "pods", available: 250, isChosen: true}]);
    expect(countNodes(input)).toBe(5);
  });

  test("enlarge the guide's pools under the larger of the two methods", () => {
    const input = {clusters: 300, basis: "larger", overrides: {"rule/node-pods": 30}} as const;
    const {bill, poolLoads} = plan(input, catalog);
    const pool = poolLoads.find(({pods}) => pods.some(({name}) => name === "Cluster Autoscaler"));
    expect(bill.find(({id}) => id === pool?.id)?.nodes.plan).toBeGreaterThan(300 / 0.8 / 26);
  });

  test("are added when a chosen pool is enlarged", () => {
    const {bill} = plan({...hub, ...AT_110, pools: ["platform=5:32x128"]}, catalog, {enlargesChosenPools: true});
    expect(bill.find(({role}) => role === "platform")?.nodes.plan).toBe(17);
  });

  test("mark existing workers", () => {
    const controlPlane = {controlPlanes: 3, controlPlaneVcpu: 16, controlPlaneGiB: 64};
    const ownNodes = {...controlPlane, workers: 4, workerVcpu: 64, workerGiB: 256};
    const installed = planInstalledNodes(plan({clusters: 600, ownNodes}, catalog));
    expect(installed?.evaluation.violations.pools).toMatchObject([
      {role: "platform", resource: "pods", available: 110}
    ]);
  });

  test.each(["flux", "argo-cd", "cluster-api", "rancher", "acm", "palette"] as const)("count on %s", (platform) => {
    const input = {clusters: 400, provider: "vsphere", platform, components: {"nkp-autoscaler": 1}} as const;
    const slots = plan(input, catalog).evaluation.pools.filter(({resource}) => resource === "pods");
    expect(Math.max(...slots.map(({required}) => required))).toBeGreaterThan(70);
    expect(listPoolViolations(input)).toEqual([]);
  });

  test("give a compact cluster workers when they run out", () => {
    const input = {clusters: 5, provider: "vsphere", platform: "flux", managementTopology: "compact"} as const;
    expect(countNodes(input)).toBeUndefined();
    expect(countNodes({...input, overrides: {"rule/node-pods": 30}})).toBeGreaterThan(1);
  });
});

describe("the BOM's CSV", () => {
  const readRows = (input: ScenarioInput) => readBomCsv(plan(input, catalog));

  test("marks the tiers that the NKP installer does not build", () => {
    expect(readRows({etcdNodes: "own"}).filter(({Installation}) => Installation)).toMatchObject([
      {Tier: "Dedicated etcd", Installation: "Not built by the NKP installer"}
    ]);
  });

  test("has no such column on another platform", () => {
    expect(readRows({etcdNodes: "own", platform: "flux"}).columns).not.toContain("Installation");
  });
});

describe("250 pods per node", () => {
  const edge = {clusters: 3_000, machines: 9_000, ...AT_110};
  const hasNotice = (input: ScenarioInput) => listNotices(plan(input, catalog)).some(({code}) => code === "pod-limit");

  const findWorkers = (input: ScenarioInput) => {
    const planned = plan(input, catalog);
    const {nodes, vcpu, memoryGiB} = planned.bill.find(({role}) => role === "platform") ?? {};
    return [nodes?.plan, vcpu?.plan, memoryGiB?.plan, findPlannedPodLimit(planned, catalog)];
  };

  test("is planned on larger workers if 110 would set their count", () => {
    // 1,300 pods / 0.8 / (250 − 6 DaemonSet pods) = 6.7, plus a spare.
    expect(findWorkers(hub)).toEqual([7 + 1, 16, 64, 250]);
    expect(listPoolViolations(hub)).toEqual([]);
  });

  test.each([10, 120, 300])("is not needed for %i clusters, whose CPU sets the count", (clusters) => {
    expect(findWorkers({clusters})).toEqual(findWorkers({clusters, ...AT_110}));
    expect(findWorkers({clusters}).at(-1)).toBe(110);
  });

  test("is set if the workers need it only before they are full", () => {
    // Today's 220 pods fit at 110 per node, but the nodes have the CPU for several times the clusters.
    expect(findWorkers({clusters: 60, pools: ["platform=5:32x128"]})).toEqual([5, 32, 128, 250]);
  });

  test.each<ScenarioInput>([
    {provider: "aws", platform: "flux", managedControlPlane: true},
    {provider: "vsphere", platform: "rancher"}
  ])("is not planned for %j, whose nodes the generated files do not configure", (settings) => {
    const planned = plan({clusters: 400, components: {"nkp-autoscaler": 1}, ...settings}, catalog);
    const slots = planned.evaluation.pools.filter(({resource}) => resource === "pods");
    expect(new Set(slots.map(({available}) => available))).toEqual(new Set([110]));
  });

  test("is not planned for a link from 0.12.0", () => {
    const {input} = parseScenarioQuery("?clusters=600&machines=15000&observability-nodes=own&v=19", catalog);
    expect(findWorkers(input)).toEqual([17, 8, 32, 110]);
  });

  test("NKP Starter needs nine workers for the pods of 300 clusters at 110", () => {
    const starter = {platform: "nkp-starter", clusters: 300, ...AT_110} as const;
    // With small clusters, pods set the count: 660 / 0.8 / 105 = 7.9.
    // The Machines that one workspace caches would otherwise set it.
    expect(countNodes({...starter, machines: 1_200, pools: ["platform=8x32"]})).toBe(8 + 1);
    expect(countNodes(starter)).toBeGreaterThanOrEqual(9);
  });

  test("is proposed if a limit of 110 decides, and halves the workers", () => {
    const change = proposeHigherPodLimit(plan(edge, catalog), catalog);
    expect(hasNotice(edge)).toBe(true);
    expect(change).toEqual({overrides: {"rule/node-pods": 250}});
    expect(countNodes({...edge, ...change})).toBeLessThan(countNodes(edge) ?? 0);
    // With small workspaces, the autoscalers' memory does not limit the saving.
    const small = {...edge, workspaces: 30};
    expect(countNodes({...small, ...change})).toBeLessThanOrEqual((countNodes(small) ?? 0) / 2);
    expect(proposeHigherPodLimit(plan({...edge, ...change}, catalog), catalog)).toBeUndefined();
  });

  test.each([{}, {...edge, components: OFF}, {...edge, pools: ["platform=30"]}])("is not proposed for %j", (input) => {
    expect(proposeHigherPodLimit(plan(input, catalog), catalog)).toBeUndefined();
    expect(hasNotice(input)).toBe(false);
  });
});

test("250 pods per node is a way to save for a plan with 110", async () => {
  const priced = await pricedCatalog("onprem");
  const {savings} = runSteps(
    findWaysToSave(createFleet({clusters: 1_000, machines: 3_000, ...AT_110}, priced, "2026-12-15"))
  );
  expect(savings.map(({changes}) => changes)).toContainEqual({overrides: {"rule/node-pods": 250}});
});
