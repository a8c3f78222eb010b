import {describe, expect, test} from "vitest";
import {listScenarioSettingsForPrintout} from "../../../../src/lib/analyses/compare/assumptions.js";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {findIneffectiveOverrides} from "../../../../src/lib/analyses/growth/override-effects.js";
import {createPlannerQueryService} from "../../../../src/lib/analyses/queries/service.js";
import {simulatePlanRisk} from "../../../../src/lib/analyses/risk/risk.js";
import type {NameToNumberMap} from "../../../../src/lib/inputs/scenario/field-kinds.js";
import {formatScenarioFile, parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {applyOverrides} from "../../../../src/lib/inputs/scenario/overrides/apply.js";
import {indexOverridableParameters} from "../../../../src/lib/inputs/scenario/overrides/parameters.js";
import {findOverridableScenarioEntry} from "../../../../src/lib/inputs/scenario/overrides/targets.js";
import {findOverrideProblem} from "../../../../src/lib/inputs/scenario/overrides/validate.js";
import type {Explanation} from "../../../../src/lib/model/base/explanation.js";
import {planBom, withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {countManageableClusters} from "../../../../src/lib/model/plan/capacity.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {commandLine, commandOutput} from "../../../support/cli-files.js";
import {catalog, priceBook} from "../../../support/library.js";
import {onprem} from "../../../support/priced.js";

const TODAY = "2027-01-15";
const fleet = {clusters: 200, machines: 6_000, vmManagerScope: "management-cluster" as const};
/** With 20% headroom, this limit leaves 2,400 VMs per management cluster, so the fleet needs three instead of one. */
const smallPrism = {...fleet, overrides: {"limit/prism-vms": 3_000}};

function listLeaves(root: Explanation): Explanation[] {
  const terms = new Set([root]);
  for (const term of terms) for (const child of term.terms ?? []) terms.add(child);
  return [...terms].filter(({cell}) => cell);
}

describe("an override", () => {
  test("can change the management cluster count without affecting other plans", () => {
    const inputs = [fleet, smallPrism, {...fleet, overrides: {"limit/prism-vms": 5_000}}, fleet];
    for (const tables of [onprem, applyOverrides(onprem, smallPrism)])
      expect(inputs.map((input) => plan(input, tables).management.clusters)).toEqual([1, 3, 2, 1]);
  });

  test.each([
    ["constant/heap-factor", 30, "constants", {low: 30, likely: 30, high: 30}],
    ["rule/worker-memory", 64, "rules", {value: 64}],
    ["object/cluster/bytes", 400_000, "objectKinds", {bytes: 400_000}],
    ["component/nkp-kommander/cores", 30, "components", {cores: 30}]
  ] as const)("of %s gives the same plan as editing the data table", (id, value, table, cells) => {
    const rows = onprem[table].map((row) => (row.id === id.split("/")[1] ? {...row, ...cells} : row));
    const summarize = (planned: Plan) =>
      JSON.stringify([planned.totals, planned.cost?.month, countManageableClusters(planned), planned.limits]);
    const overridden = summarize(plan({...fleet, overrides: {[id]: value}}, onprem));

    expect(overridden).toBe(summarize(plan(fleet, {...onprem, [table]: rows})));
    expect(overridden).not.toBe(summarize(plan(fleet, onprem)));
  });

  test("of 0.75 selects 22 GiB from the NKP scaling guide's range of 16 to 24 GiB", () => {
    // The guide gives a small control plane 16 to 24 GiB.
    const {bill} = plan({clusters: 5, basis: "guide", overrides: {"guide/small/control-plane": 0.75}}, catalog);
    expect(bill.find(({role}) => role === "control-plane")?.memoryGiB).toEqual({low: 22, plan: 22, high: 22});
  });

  test("applies to the growth forecast, including in the Web Worker", async () => {
    const service = createPlannerQueryService({catalog: async () => catalog, book: priceBook});
    const limits = onprem.limits.map((row) => (row.id === "prism-vms" ? {...row, value: 3_000} : row));

    for (const [input, tables] of [
      [smallPrism, {...onprem, limits}],
      [fleet, onprem]
    ] as const) {
      const answer = await service.answer({input, uncertainty: "", book: {id: "onprem"}, name: "cost", today: TODAY});
      expect(answer?.money.tco).toBeCloseTo(forecastGrowth(fleet, tables, TODAY).money?.tco ?? Number.NaN);
    }
  });

  test("stays constant in Monte Carlo simulations, unless the user also gives it a range", () => {
    const id = "constant/heap-factor";
    const simulate = (overrides: NameToNumberMap, value?: number) => {
      const marks = value ? {[id]: {kind: "pert", low: value, likely: value, high: value} as const} : {};
      return simulatePlanRisk({...fleet, overrides}, catalog, {marks, draws: 20, seed: 1}).risk.results.memoryGiB;
    };

    expect(simulate({[id]: 30})).toEqual(simulate({}, 30));
    expect(simulate({[id]: 5}, 30)).toEqual(simulate({}, 30));
    expect(simulate({[id]: 30})).not.toEqual(simulate({}));
  });

  test("is attributed to the user in limits, explanations and printouts", () => {
    const planned = plan(smallPrism, catalog);
    expect(planned.limits.find(({id}) => id === "prism-vms")).toMatchObject({capacity: 3_000, by: "your value"});
    expect(listLeaves(explain(withoutOrder(planned), catalog, "limits.prism-vms.capacity"))).toMatchObject([
      {value: 3_000, defaultValue: 12_500, source: "scenario"}
    ]);
    expect(listScenarioSettingsForPrintout(planned.scenario, catalog, TODAY).at(-1)?.assumptions).toMatchObject([
      {value: "3,000 machines (your value; default 12,500)"}
    ]);
  });

  test("is available for every data table value that affects cost, except facts about upstream releases", () => {
    const leaves = listLeaves(explain(planBom(fleet, onprem), onprem, "cost.month.plan"));
    const assumptions = leaves.filter(({cell}) => !/(?:flag-defaults|versions)\.csv$/.test(cell?.file ?? ""));
    expect(assumptions.length).toBeGreaterThan(50);
    expect(assumptions.filter((leaf) => !findOverridableScenarioEntry(leaf, onprem)).map(({cell}) => cell)).toEqual([]);
  });

  test("is valid for every parameter when set to the default value", () => {
    const defaults = Array.from(indexOverridableParameters(catalog), ([id, {defaultValue = 0}]) => [id, defaultValue]);
    expect(findOverrideProblem({overrides: Object.fromEntries(defaults)}, catalog)).toBeUndefined();
  });
});

describe("overrides in links and files", () => {
  test("survive a round trip", () => {
    expect(parseScenarioQuery(formatScenarioQuery(smallPrism, catalog), catalog).input).toMatchObject(smallPrism);
    expect(parseScenarioFile(formatScenarioFile(smallPrism), catalog).input).toEqual(smallPrism);
  });

  test("a link drops only the invalid overrides, and reports each", () => {
    const {input, problems} = parseScenarioQuery("?overrides=limit/gone:1,limit/etcd-db:4,limit/api-cpu:150", catalog);
    expect(input.overrides).toEqual({"limit/etcd-db": 4});
    expect(problems).toEqual([expect.stringContaining("limit/gone"), expect.stringContaining("limit/api-cpu")]);
  });

  test("a file with an invalid override is rejected", () => {
    expect(() => parseScenarioFile('{"overrides": {"limit/etcd-db": 0}}', catalog)).toThrow(
      /^overrides: limit\/etcd-db must/
    );
  });
});

describe("--set", () => {
  test("adds to a scenario file's overrides, and also accepts price and input IDs", async () => {
    const saved = {overrides: {"limit/etcd-db": 4, "limit/prism-vms": 9_000}, prices: {"onprem/overcommit": 3}};
    const line =
      "plan --scenario a.json --set limit/prism-vms=25000,input/clusters=7 --set price/onprem/server-usd=30000";
    expect(JSON.parse(await commandOutput(line, {"a.json": JSON.stringify(saved)})).scenario).toMatchObject({
      clusters: 7,
      overrides: {"limit/etcd-db": 4, "limit/prism-vms": 25_000},
      prices: {"onprem/overcommit": 3, "onprem/server-usd": 30_000}
    });
  });

  test("applies its override to the generated configuration", async () => {
    const line = "config --format json --clusters 300 --provider aws";
    const hasReplicas = async (flags: string) => (await commandOutput(line + flags)).includes(" replicas: 7");
    expect([await hasReplicas(""), await hasReplicas(" --set rule/prometheus-replicas=7")]).toEqual([false, true]);
  });

  test.each([
    ["limit/prism-vm=25000", /"limit\/prism-vm" is not a known .* limit\/prism-vms$/],
    ["prism-vms=25000", /closest ID is limit\/prism-vms$/],
    ["limit/prism-vms=0", /limit\/prism-vms must be a whole number from 125 to 1,250,000 machines, got 0/],
    ["limit/prism-vms=25,000", /without thousands separators/],
    ["limit/prism-vms=many", /"many" for "limit\/prism-vms"/],
    ["limit/api-cpu=120", /from 1 to 100%/],
    ["rule/prometheus-replicas=1.5", /whole number/],
    ["rule/control-plane-nodes=4", /must be odd/],
    ["rule/node-vcpu-floor=64", /less than rule\/node-vcpu-cap/],
    ["constant/crds=1~2~3", /use --uncertain/],
    ["price/nothing=1", /price IDs .*"nothing"/],
    ["limit/etcd-db=4 --set limit/etcd-db=6", /specified twice/]
  ])("rejects the invalid override %s and explains why", async (text, message) => {
    await expect(commandLine(`plan --set ${text}`)).rejects.toThrow(message);
  });
});

describe("etcd disk overrides", () => {
  test.each(["own", "shared"] as const)("set the BOM's IOPS and latency with %s etcd nodes", (etcdNodes) => {
    const overrides = {"disk/etcd/iopsAtLeast": 5_000, "disk/etcd/writeMs": 2};
    const {bill, targets} = plan({clusters: 300, etcdNodes, overrides}, onprem);
    // 5,000 writes of 4 kB per second are 20 MB/s.
    expect(bill.find(({hostsEtcd}) => hostsEtcd)).toMatchObject({iops: 5_000, latencyMs: 2, writeMBps: 20});
    expect(targets.find(({metric}) => metric === "fsync-p99")?.value).toBe(2);
  });

  test("keep a published IOPS target that exceeds the user's minimum", () => {
    const {bill} = plan({clusters: 300, overrides: {"disk/etcd/iopsAtLeast": 100}}, onprem);
    expect(bill.find(({hostsEtcd}) => hostsEtcd)?.iops).toBe(1_200);
  });
});

describe("a withdrawn ID", () => {
  const input = {clusters: 30, overrides: {"metrics/bytes-per-sample": 8}};

  test("still opens from a link, and the plan names its replacement", () => {
    expect(parseScenarioQuery(formatScenarioQuery(input, catalog), catalog)).toMatchObject({input, problems: []});
    expect(listNotices(plan(input, catalog)).find(({code}) => code === "overrides")?.message).toContain(
      "ignored; use constant/bytes-per-sample"
    );
  });

  test.each([
    "bom --format csv --set metrics/bytes-per-sample=8",
    "plan --format table --scenario a.json",
    "sweep --clusters 10,20 --scenario a.json"
  ])("is reported, and not labeled as the user's value, by %s", async (line) => {
    const {said, output} = await commandLine(line, {"a.json": formatScenarioFile(input)});
    expect(said).toEqual(["Override metrics/bytes-per-sample is ignored: use constant/bytes-per-sample instead."]);
    expect(output).not.toContain("your value");
  });
});

describe("an override without effect", () => {
  test("is reported by the CLI, unlike one that changes the plan", async () => {
    const {said} = await commandLine(
      "bom --clusters 100 --format csv --set hosted/kamaji/cores=2,rule/worker-memory=64,workload/pod-kb=20"
    );
    expect(said).toEqual([
      expect.stringContaining("hosted/kamaji/cores has no effect"),
      expect.stringContaining("workload/pod-kb applies only to the Workload cluster page")
    ]);
  });

  test("is reported if the model reads it but a stricter value wins", () => {
    const input = {clusters: 30, overrides: {"disk/etcd/iopsAtLeast": 100}};
    expect(findIneffectiveOverrides(input, onprem, TODAY)).toEqual(["disk/etcd/iopsAtLeast"]);
  });

  test("is not reported if the fleet grows into it", () => {
    // Rancher's medium size applies from 151 clusters.
    const overrides = {"vendor-size/rancher-medium/vcpu": 24, "hosted/kamaji/cores": 2};
    const input = {platform: "rancher", clusters: 20, machines: 100, by: "2028-01-15", overrides} as const;
    expect(findIneffectiveOverrides({...input, to: 21}, onprem, TODAY)).toEqual(Object.keys(overrides));
    expect(findIneffectiveOverrides({...input, to: 200}, onprem, TODAY)).toEqual(["hosted/kamaji/cores"]);
  });
});

describe("a node without allocatable capacity", () => {
  // NKP reserves 2.2 + 0.3418 + 0.2344 + 0.2 = 2.9762 GiB and 0.18 + 0.35 + 0.205 + 0.205 = 0.94 vCPU per node.
  test.each([
    ["--set rule/worker-memory=2", /^--set rule\/worker-memory must be at least 3 GiB, got 2.* 2.9762 GiB/],
    ["--set rule/worker-vcpu=1,component/kubelet/cores=0.24", /worker-vcpu must be at least 2 vCPU/],
    ["--set rule/metrics-node-vcpu=1,component/kubelet/cores=1", /metrics-node-vcpu must be at least 2 vCPU/],
    ["--set rule/node-memory-cap=2,rule/node-memory-floor=1", /node-memory-cap must be at least 3 GiB/],
    ["--set rule/largest-memory-onprem=4,component/kubelet/memoryGiB=4", /onprem must be at least 5 GiB/],
    ["--set rule/hosted-node-memory=2 --hosted-control-planes kamaji", /hosted-node-memory must be at least 3 GiB/],
    ["--set component/kubelet/memoryGiB=40", /kubelet\/memoryGiB = 40 .*worker-memory from 32 to at least 41 GiB/],
    ["--set component/log-shipper/cores=8", /log-shipper\/cores = 8 .*worker-vcpu from 8 to at least 9 vCPU/],
    ["--components kubelet:20", /^--components kubelet = 20 .* at least 45 GiB/]
  ])("is rejected with the smallest usable size: %s", async (flags, message) => {
    await expect(commandLine(`bom --format csv ${flags}`)).rejects.toThrow(message);
  });

  test("can be planned at the size that the error suggests", async () => {
    expect(await commandOutput("bom --clusters 200 --format csv --set rule/worker-memory=3")).toContain(
      "Platform workers"
    );
  });

  test("is rejected in a sweep that combines a file's overrides with --set", async () => {
    const files = {"a.json": '{"overrides": {"component/kubelet/memoryGiB": 8}}'};
    const line = "sweep --clusters 10,20 --scenario a.json --set rule/worker-memory=8";
    await expect(commandLine(line, files)).rejects.toThrow("at least 9 GiB");
  });

  test("is rejected in a file", () => {
    expect(() => parseScenarioFile('{"overrides": {"rule/worker-memory": 2}}', catalog)).toThrow("at least 3 GiB");
  });

  test.each([
    ["overrides=rule/worker-memory:2,limit/etcd-db:4", "overrides", {"limit/etcd-db": 4}],
    ["components=kubelet:20,harbor:1", "components", {harbor: 1}]
  ] as const)("is dropped from the link %s", (query, field, kept) => {
    const {input, problems} = parseScenarioQuery(`?${query}`, catalog);
    expect(input[field]).toEqual(kept);
    expect(problems).toEqual([expect.stringContaining("at least")]);
  });

  test("fails only the sweep rows whose platform runs the oversized DaemonSet", async () => {
    const {lines} = await commandLine(
      "sweep --platform cluster-api,nkp --set component/log-shipper/cores=8 --format ndjson"
    );
    const rows = lines.join("").trim().split("\n");
    expect(rows.map((row) => row.includes("at least 9 vCPU"))).toEqual([false, true]);
  });
});

test("one controller node is sized for the whole load, like the survivor of two", () => {
  const sizeOf = (nodes: number) => {
    const {bill} = plan({clusters: 300, controllerNodes: "own", overrides: {"rule/controller-nodes": nodes}}, catalog);
    return bill.find(({role}) => role === "controllers")?.memoryGiB.plan ?? expect.fail("No controller nodes");
  };
  expect(sizeOf(1)).toBe(sizeOf(2));
});
