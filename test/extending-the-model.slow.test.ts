// Applies the extensions described in docs/contributing/architecture.md to a copy of the model, and plans with them.

import {readFileSync, rmSync} from "node:fs";
import {resolve} from "node:path";
import {build, type Plugin} from "esbuild";
import {describe, expect, test} from "vitest";
import {generateNamesModule, listProviderDirectories, NAMES_MODULE_PATH} from "../scripts/names.js";
import {listDataTemplates, readDataFile} from "../src/data/read-data.js";
import {loadCatalog} from "../src/lib/inputs/catalog/load.js";
import type {PriceBookId} from "../src/lib/inputs/catalog/price-books.js";
import type {DataFileReader} from "../src/lib/inputs/catalog/read-table.js";
import {loadConfigTables} from "../src/operations/config/load-tables.js";
import {library} from "./support/library.js";
import {toOption} from "./support/priced.js";

const modules = [
  "lib/inputs/catalog/load",
  "lib/inputs/catalog/price-tables",
  "lib/inputs/scenario/link",
  "lib/model/plan/plan",
  "operations/config/files",
  "operations/config/load-tables",
  "operations/config/versions",
  "operations/config/check/check"
];

type Model = typeof import("../src/lib/inputs/catalog/load.js") &
  typeof import("../src/lib/inputs/catalog/price-tables.js") &
  typeof import("../src/lib/inputs/scenario/link.js") &
  typeof import("../src/lib/model/plan/plan.js") &
  typeof import("../src/operations/config/files.js") &
  typeof import("../src/operations/config/load-tables.js") &
  typeof import("../src/operations/config/versions.js") &
  typeof import("../src/operations/config/check/check.js");

/** Bundles and imports the model with one source file edited. */
async function modelWith(file: string, edit: (text: string) => string): Promise<Model> {
  const outfile = resolve(`node_modules/.cache/headroom/${file.replaceAll("/", "-")}-${process.pid}.mjs`);
  const edited: Plugin = {
    name: "edited",
    setup: ({onLoad}) =>
      onLoad({filter: new RegExp(`${file}$`)}, ({path}) => ({contents: edit(readFileSync(path, "utf8")), loader: "ts"}))
  };
  const contents = modules.map((name) => `export * from "./src/${name}.js";`).join("\n");
  const options = {bundle: true, format: "esm", platform: "node", packages: "external"} as const;
  await build({...options, stdin: {contents, resolveDir: "."}, outfile, plugins: [edited]});
  return import(outfile).finally(() => rmSync(outfile));
}

describe("generated names", () => {
  test("names.ts matches what `npm run names` generates from data/", () => {
    expect(readFileSync(NAMES_MODULE_PATH, "utf8")).toBe(generateNamesModule(readDataFile, listProviderDirectories()));
  });
});

/** Reads the data files, adding a fictional provider named Nimbus that is a renamed copy of vSphere. */
const withNimbus: DataFileReader = (path) => {
  if (!path.startsWith("providers/nimbus/")) return readDataFile(path);
  const names = {
    vsphere: "nimbus",
    vSphere: "Nimbus",
    VSphere: "Nimbus",
    VSPHERE: "NIMBUS",
    capv: "capn",
    CAPV: "CAPN",
    vcenter: "director",
    vCenter: "Director",
    CPI_: "NIMBUS_CPI_"
  };
  const text = Object.entries(names).reduce(
    (text, [from, to]) => text.replaceAll(from, to),
    readDataFile(path.replace("nimbus", "vsphere"))
  );
  return text.replaceAll(/,director-(maximums|operations|sessions|session-count),/g, ",capn,");
};

describe("extending the model", () => {
  test("adding one data folder creates a provider that can be planned, priced and configured", async () => {
    const model = await modelWith(NAMES_MODULE_PATH, () =>
      generateNamesModule(withNimbus, [...listProviderDirectories(), "nimbus"])
    );
    const {catalog: unpriced, reference, operations} = await model.loadCatalog(withNimbus);
    const catalog = {...unpriced, prices: await model.loadPriceBook("onprem", withNimbus)};
    const tables = model.loadConfigTables(withNimbus, listDataTemplates, {catalog, reference});
    const planFor = (name: string) =>
      model.plan(model.parseScenarioQuery(`?clusters=300&provider=${name}`, catalog).input, catalog);
    const vsphere = planFor("vsphere");
    const plan = planFor("Nimbus");
    expect(plan.scenario).toMatchObject({
      provider: "nimbus",
      hosts: "existing",
      capiVersion: vsphere.scenario.capiVersion
    });
    expect(vsphere.cost?.month.plan).toBeGreaterThan(100);
    expect([plan.totals, plan.cost?.month]).toEqual([vsphere.totals, vsphere.cost?.month]);
    expect(plan.vmManagers).toMatchObject([{name: "Director", capacity: 40_000}]);

    const generateFiles = (fleetPlan: typeof plan) =>
      model.generateConfigFiles(
        {
          ...toOption(fleetPlan),
          catalog,
          tables,
          operations,
          versions: model.resolveTargetComponentVersions(fleetPlan.scenario, {}, tables)
        },
        ["all"]
      );
    const files = generateFiles(plan);
    expect(files.map(({path}) => path)).toEqual(
      generateFiles(vsphere).map(({path}) => path.replace("capv", "capn").replace("vsphere", "nimbus"))
    );
    const generatedText = files.map(({text}) => text).join("\n");
    expect(generatedText).toMatch(/kind: NimbusMachineTemplate/);
    expect(generatedText).toMatch(/--infrastructure "nimbus:/);
    expect(generatedText.match(/.*(vsphere|capv).*/gi)).toBeNull();

    const deployment = "containers:\n- image: example.com/cluster-api-nimbus-controller:v1.16.1\n  args: [--none=1]";
    const {findings} = model.validateFlagsAndServiceAccounts(
      deployment,
      model.resolveTargetComponentVersions(plan.scenario, {}, tables),
      tables
    );
    expect(findings).toMatchObject([{component: "capn", name: "--none", problem: "unknown"}]);
  });

  test("loading a provider with a missing file fails with the file's name", async () => {
    const without = (name: string) => (path: string) =>
      readDataFile(path === `providers/gcp/${name}` ? "nothing" : path);
    const missing = (name: string) => `providers/gcp/${name}: file is missing but required for provider gcp`;
    expect(() => generateNamesModule(without("provider.yaml"), ["gcp"])).toThrow(missing("provider.yaml"));
    await expect(loadCatalog(without("versions.csv"))).rejects.toThrow(missing("versions.csv"));
    expect(() => loadConfigTables(without("template.yaml"), listDataTemplates, library)).toThrow(
      missing("template.yaml")
    );
  });

  test("adding a fields.ts entry and a limits.csv row creates a configurable capacity limit", async () => {
    const entry =
      'seats: defineField("Limits", "Seats", {...defineIntegerConstraints(1, 9_999, "clusters"), limitedMetric: "clusters"}, "none")`Seats.`,';
    const model = await modelWith("inputs/scenario/fields.ts", (text) =>
      text.replace("  ...priceFields", `${entry}$&`)
    );
    const row = /^ip-addresses,.*\n/m
      .exec(readDataFile("limits.csv"))?.[0]
      .replace("ip-addresses", "seats")
      .replace("ipAddresses", "seats");
    const {catalog} = await model.loadCatalog((path) => readDataFile(path) + (path === "limits.csv" ? row : ""));
    const seats = (query: string) =>
      model.plan(model.parseScenarioQuery(query, catalog).input, catalog).limits.find(({id}) => id === "seats");
    expect(seats("?clusters=60&seats=50")).toMatchObject({capacity: 50, demand: 60, status: "over"});
    expect(seats("?clusters=60")).toBeUndefined();
  });

  test("registering a name and adding a folder of tables creates a price book", async () => {
    const model = await modelWith("price-books.ts", (text) =>
      text.replace('  gcp: "Google Cloud",', '$&\n  second: "Second Cloud",')
    );
    const read: DataFileReader = (path) =>
      path.startsWith("prices/second/")
        ? readDataFile(path.replace("second", "gcp")).replaceAll(/(^|,)gcp\//gm, "$1second/")
        : readDataFile(path);
    const {catalog} = await model.loadCatalog(read);
    const planFor = async (priceBook: string) => {
      const prices = await model.loadPriceBook(priceBook as PriceBookId, read);
      const regions = ["europe-west1", "us"].map((name) => ({name, share: 0.5}));
      return model.plan({clusters: 3_000, basis: "demand", regions, priceBook: prices.id}, {...catalog, prices});
    };
    const gcp = await planFor("gcp");
    const second = await planFor("second");
    expect(gcp.cost?.month.plan).toBeGreaterThan(1_000);
    expect([second.totals, second.cost?.month]).toEqual([gcp.totals, gcp.cost?.month]);
    expect(second.cost?.lines[0]?.priceId).toMatch(/^second\//);
  });
});
