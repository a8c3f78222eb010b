// Follows the recipe for a new tier in docs/contributing/architecture.md on a copy of the model, and checks the result.

import {randomUUID} from "node:crypto";
import {readFileSync, rmSync} from "node:fs";
import {resolve} from "node:path";
import {sum} from "d3-array";
import {build, type Plugin} from "esbuild";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../../../../src/data/read-data.js";
import type {DataFileReader} from "../../../../src/lib/inputs/catalog/read-table.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {BomTierDefinition} from "../../../../src/lib/inputs/tiers/definition.js";
import type {BomTierId} from "../../../../src/lib/inputs/tiers/registry.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {type BomTierSummary, summarizeBomTiers} from "../../../../src/lib/notices/tiers.js";
import {logStorageTier} from "./log-storage.js";

const modules = [
  "inputs/catalog/load",
  "inputs/catalog/price-tables",
  "inputs/scenario/link",
  "model/plan/plan",
  "notices/tiers",
  "analyses/bom/architecture",
  "analyses/bom/bom",
  "analyses/bom/switches",
  "outputs/architecture-svg",
  "outputs/bom"
];

type Model = typeof import("../../../../src/lib/inputs/catalog/load.js") &
  typeof import("../../../../src/lib/inputs/catalog/price-tables.js") &
  typeof import("../../../../src/lib/inputs/scenario/link.js") &
  typeof import("../../../../src/lib/model/plan/plan.js") &
  typeof import("../../../../src/lib/notices/tiers.js") &
  typeof import("../../../../src/lib/analyses/bom/architecture.js") &
  typeof import("../../../../src/lib/analyses/bom/bom.js") &
  typeof import("../../../../src/lib/analyses/bom/switches.js") &
  typeof import("../../../../src/lib/outputs/architecture-svg.js") &
  typeof import("../../../../src/lib/outputs/bom.js");

/** Bundles the model with edits, which are keyed by the end of a file's path. */
async function buildModel(edits: Readonly<Record<string, (source: string) => string>>): Promise<Model> {
  const outfile = resolve(`node_modules/.cache/headroom/tiers-${randomUUID()}-${process.pid}.mjs`);
  const plugin: Plugin = {
    name: "edit",
    setup({onLoad}) {
      for (const [file, edit] of Object.entries(edits))
        onLoad({filter: new RegExp(`/${file}$`)}, ({path}) => ({
          contents: edit(readFileSync(path, "utf8")),
          loader: "ts"
        }));
    }
  };
  const contents = modules.map((name) => `export * from "./src/lib/${name}.js";`).join("\n");
  const options = {bundle: true, format: "esm", platform: "node", packages: "external"} as const;
  await build({...options, stdin: {contents, resolveDir: "."}, outfile, plugins: [plugin]});
  return import(outfile).finally(() => rmSync(outfile));
}

const createRuleRow = (id: string, value: number, unit: string) =>
  `${id},Example rule,${value},${unit},headroom,Calculated sizing,2026-12-22,estimate,,2027-06-30,An example`;

const addedRows: Readonly<Record<string, readonly string[]>> = {
  "rules.csv": [
    createRuleRow("log-gb-per-day", 20, "GB"),
    createRuleRow("log-days", 30, "days"),
    createRuleRow("log-reads", 10, "thousand requests"),
    createRuleRow("log-writes", 100, "thousand requests"),
    createRuleRow("etcd-from-machines", 5_000, "machines")
  ],
  "text/messages/plan.csv": [
    "tier/logs,Stores the logs of all clusters.",
    "tier/logs-off,Needed only for log storage.",
    "tier/many-machines,Dedicated from {threshold} machines."
  ],
  "text/messages/growth.csv": ["machines/log-storage,log storage"]
};

const readWithRows: DataFileReader = (path) =>
  readDataFile(path) + (addedRows[path] ?? []).map((row) => `${row}\n`).join("");

async function loadPricedCatalog(model: Model, book: "onprem" | "aws"): Promise<Catalog> {
  const {catalog} = await model.loadCatalog(readWithRows);
  return {...catalog, prices: await model.loadPriceBook(book, readWithRows)};
}

const EXAMPLE = `import * as example from "../../../../test/lib/inputs/tiers/log-storage.js";`;
const model = await buildModel({
  "tiers/registry.ts": (source) => EXAMPLE + source.replace("\n] as const;", ", example.logStorageTier$&"),
  "global-tier-formulas.ts": (source) =>
    EXAMPLE + source.replace('"object-storage": {', '"log-storage": example.logStorageFormulas, $&')
});
const onprem = await loadPricedCatalog(model, "onprem");
const aws = await loadPricedCatalog(model, "aws");

const LOGS = logStorageTier.id as BomTierId;

const planFleet = (query: string, catalog: Catalog) =>
  model.plan(model.parseScenarioQuery(`?clusters=300&${query}`, catalog).input, catalog);

const findTierRow = (id: BomTierId, planned: Plan, catalog: Catalog): BomTierSummary | undefined =>
  model.summarizeBomTiers(planned, catalog).find((row) => row.id === id);

// The expected prices use the likely values in data/prices/onprem.csv and data/prices/aws.
// 300 clusters × 20 GB per day × 30 days = 180 TB.
const LOG_GB = 180_000;

/** Returns the monthly cost of equipment: depreciation over 60 months, annual support, electricity and rack space. */
const amortize = (usd: number, supportRate: number, watts: number) =>
  usd / 60 + (usd * supportRate) / 12 + (watts / 1000) * (730 * 1.54 * 0.146 + 184.06);

// Existing hosts charge for a share of a host, by weight. One host in eight is a spare. The result is $1,643.
const hostWatts = 96 * 2 * (0.74 + 0.5 * (3.5 - 0.74)) + 384 * 0.392 + 19.2 * 1.2;
const hostWeight = (96 - 6 - 2) * 2 * 0.031611 + (384 - 32 - 8) * 0.004237 + (19_200 / 2) * 0.7 * 0.0000548;
const existingHostsUsd = ((LOG_GB * 0.0000548) / hostWeight) * amortize(35_000, 0.1, hostWatts) * (8 / 7);

// S3 charges for capacity in two price tiers, and for 3,000 thousand reads and 30,000 thousand writes.
const awsUsd = 51_200 * 0.023 + (LOG_GB / 1.073741824 - 51_200) * 0.022 + 3_000 * 0.0004 + 30_000 * 0.005;

const NEW_SERVERS = "hosts=new&serverSize=64-cores&pools=platform=4:16x64";

// A set of drives holds 144 TB / 2 copies × 70% = 50.4 TB, so the logs need four servers with drives, plus a spare.
// The VMs alone need four one-socket servers, so the logs add one server and five sets of drives.
const drivesUsd = amortize(9_012, 0.1, 144 * 0.65);
const serverUsd = amortize(14_700, 0, 64 * 2 * (0.74 + 0.5 * (3.5 - 0.74)) + 256 * 0.392 + 7.68 * 1.2);
const newServersUsd = serverUsd + 5 * drivesUsd;

/** Returns the share of all five servers that the BOM allocates to the logs, by their weight next to the VMs. */
function allocateNewServersUsd(): number {
  const {vcpu, memoryGiB, storageGB} = planFleet(NEW_SERVERS, onprem).provisioned?.totals ?? expect.unreachable();
  const vmWeight = vcpu.plan * 0.031611 + memoryGiB.plan * 0.004237 + storageGB.plan * 0.0000548;
  const logWeight = LOG_GB * 0.0000548;
  return (5 * (serverUsd + drivesUsd) * logWeight) / (logWeight + vmWeight);
}

describe.each([
  {name: "existing hosts", query: "hosts=existing", catalog: onprem, usd: existingHostsUsd, lineUsd: existingHostsUsd},
  {
    name: "new servers",
    query: NEW_SERVERS,
    catalog: onprem,
    usd: newServersUsd,
    lineUsd: allocateNewServersUsd()
  },
  {name: "AWS", query: "provider=aws", catalog: aws, usd: awsUsd, lineUsd: awsUsd}
])("an example BOM tier for log storage on $name", ({query, catalog, usd, lineUsd}) => {
  const withoutLogs = planFleet(query, catalog);
  const planned = planFleet(`${query}&logStorage=true`, catalog);
  const bom = model.buildBom(planned);
  const line = bom.lines.find(({tier}) => tier === LOGS);

  test("adds its price to the plan", () => {
    expect(planned.cost?.unpriced).toEqual([]);
    expect(Number(planned.cost?.month.plan) - Number(withoutLogs.cost?.month.plan)).toBeCloseTo(usd, 1);
  });

  test("shows the cost of enabling it while it is disabled", () => {
    expect(findTierRow(LOGS, withoutLogs, catalog)).toMatchObject({
      isOn: false,
      why: "Needed only for log storage.",
      input: {logStorage: true},
      added: {objectTB: 180, month: expect.closeTo(usd, 1)}
    });
  });

  test("has a priced line in the BOM", () => {
    expect(line).toMatchObject({component: "Log bucket", item: "Object storage", quantity: 0, objectTB: 180});
    expect(Math.abs(Number(line?.amortized) - lineUsd)).toBeLessThan(1);
    expect(sum(bom.lines, ({amortized}) => amortized)).toBeCloseTo(Number(planned.cost?.month.plan));
  });

  test("has a matching line in the BOM's CSV export", () => {
    const rows = model.formatBomAsCsv(bom).trim().split(/\r?\n/);
    const cells = rows.find((row) => row.includes("Log bucket"))?.split(",");
    expect(cells?.slice(1, 6)).toEqual(["global", "", "Log storage", "Log bucket", "Object storage"]);
    const end = rows[0]?.split(",").indexOf("Amortized monthly (USD)") ?? 0;
    expect(cells?.slice(end - 7, end + 1).map(Number)).toEqual([
      180,
      0,
      0,
      0,
      0,
      line?.upfront,
      line?.monthly,
      line?.amortized
    ]);
  });

  test("has a card in the architecture diagram", () => {
    const svg = model.renderArchitectureSvg(model.buildArchitectureDiagram(planned, bom), planned);
    expect(svg).toContain(">Log storage</text>");
    expect(svg).toContain(">180 TB</text>");
    expect(svg).toContain(`fill="${logStorageTier.color}"`);
  });
});

describe("an example BOM tier for log storage", () => {
  test("has an on/off switch in the UI", () => {
    const planned = planFleet("", onprem);
    expect(model.switchableBomTierIds).toContain(LOGS);
    expect(model.getBomTierToggleState(LOGS, planned, model.buildBom(planned))).toEqual({
      isOn: false,
      changes: {logStorage: true},
      lockedBecause: ""
    });
  });

  test.each(["guide", "larger"])("is also sized under the %s sizing method", (basis) => {
    const planned = planFleet(`basis=${basis}&logStorage=true`, onprem);
    expect(findTierRow(LOGS, planned, onprem)).toMatchObject({isOn: true, objectTB: {plan: 180}});
  });

  test("costs the same on AWS whether or not Thanos is enabled", () => {
    const planned = planFleet("provider=aws&logStorage=true&centraliseMetrics=true", aws);
    expect(findTierRow(LOGS, planned, aws)?.month?.plan).toBeCloseTo(awsUsd, 1);
  });

  test.each(["thanos", "object-storage"] as const)("does not change the estimated cost of enabling %s", (id) => {
    const original = summarizeBomTiers(plan({clusters: 300, provider: "aws"}, aws), aws).find((row) => row.id === id);
    expect(original?.added?.month).toBeGreaterThan(0);
    expect(findTierRow(id, planFleet("provider=aws", aws), aws)?.added).toEqual(original?.added);
  });
});

describe("an incomplete BOM tier definition", () => {
  const register = (tier: BomTierDefinition<"log-storage">) => tier;

  test("does not compile", () => {
    const {storage, ...withoutStorage} = logStorageTier;
    const {name, ...withoutLabel} = logStorageTier;
    const {switch: tierSwitch, ...withoutSwitch} = logStorageTier;

    // @ts-expect-error A tier must declare its storage kind.
    register(withoutStorage);
    // @ts-expect-error A tier must have a label.
    register(withoutLabel);
    // @ts-expect-error A tier must have a switch.
    register(withoutSwitch);

    expect(register(logStorageTier)).toBe(logStorageTier);
  });
});

describe("an example rule that requires dedicated etcd from 5,000 machines", async () => {
  const rule =
    '({machines, rule}) => ({reason: "many-machines", load: machines, threshold: rule("etcd-from-machines")})';
  const withRule = await buildModel({"tiers/etcd.ts": (source) => source.replace(/rules: \[\w+/, `$&, ${rule}`)});
  const catalog = await loadPricedCatalog(withRule, "onprem");
  const findEtcdRow = (clusters: number) =>
    withRule.summarizeBomTiers(withRule.plan({clusters}, catalog), catalog).find(({id}) => id === "etcd");

  test("determines the fleet size at which etcd is forecast to need dedicated nodes", () => {
    expect(findEtcdRow(249)).toMatchObject({isOn: false, thresholdClusters: expect.closeTo(250, 6)});
  });

  test("is shown as the reason for dedicated etcd once the fleet reaches 5,000 machines", () => {
    expect(findEtcdRow(250)).toMatchObject({isOn: true, why: "Dedicated from 5,000 machines."});
  });
});
