import {describe, expect, test} from "vitest";
import {listScenarioSettingsForPrintout} from "../../../src/lib/compare/assumptions.js";
import {forecastGrowth} from "../../../src/lib/growth/forecast.js";
import type {Explanation} from "../../../src/lib/model/explanation.js";
import {explain} from "../../../src/lib/plan/explain.js";
import {type Plan, plan} from "../../../src/lib/plan/plan.js";
import {createPlannerQueryService} from "../../../src/lib/queries/service.js";
import {simulatePlanRisk} from "../../../src/lib/risk/risk.js";
import type {NameToNumberMap} from "../../../src/lib/scenario/field-kinds.js";
import {formatScenarioFile, parseScenarioFile} from "../../../src/lib/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../src/lib/scenario/link.js";
import {applyOverrides} from "../../../src/lib/scenario/overrides/apply.js";
import {indexOverridableParameters} from "../../../src/lib/scenario/overrides/parameters.js";
import {findOverridableScenarioEntry} from "../../../src/lib/scenario/overrides/targets.js";
import {findOverrideProblem} from "../../../src/lib/scenario/overrides/validate.js";
import {commandLine, commandOutput} from "../../cli-files.js";
import {catalog, priceBook} from "../../library.js";
import {onprem} from "../../priced.js";

const TODAY = "2027-01-15";
const fleet = {clusters: 200, machines: 6_000};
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
    const summarize = ({totals, cost, room, limits}: Plan) => JSON.stringify([totals, cost?.month, room, limits]);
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
      const answer = await service.answer(
        {input, uncertainty: "", book: {id: "onprem"}},
        {type: "money", today: TODAY}
      );
      expect(answer?.tco).toBeCloseTo(forecastGrowth(fleet, tables, TODAY).money?.tco ?? Number.NaN);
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
    expect(listLeaves(explain(planned, catalog, "limits.prism-vms.capacity"))).toMatchObject([
      {value: 3_000, defaultValue: 12_500, source: "scenario"}
    ]);
    expect(listScenarioSettingsForPrintout(planned.scenario, catalog, TODAY).at(-1)?.assumptions).toMatchObject([
      {value: "3,000 machines (your value; default 12,500)"}
    ]);
  });

  test("is available for every data table value that affects cost, except facts about upstream releases", () => {
    const leaves = listLeaves(explain(plan(fleet, onprem), onprem, "cost.month.plan"));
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
