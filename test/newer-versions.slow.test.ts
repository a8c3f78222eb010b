import {readFileSync} from "node:fs";
import {Ajv2020} from "ajv/dist/2020.js";
import {describe, expect, test} from "vitest";
import {parseScenario, plan, planJson} from "../src/library.js";
import {commandLine, commandOutput} from "./support/cli-files.js";
import {formatSnapshot, lines} from "./support/cluster-snapshot.js";

const fleet = {clusters: 20, provider: "vsphere"} as const;
const versions = {capiVersion: "v1.40", providerVersion: "v2.0"} as const;
const files = {
  "fleet.json": JSON.stringify({...fleet, ...versions}),
  "cluster.txt": formatSnapshot(lines).replace("v1.12.3", "v1.40.1").replace("v1.8.1", "v2.0.0-rc.1")
};

describe("a version that is newer than the tables", () => {
  test.each([
    ["capiVersion", "v1.15"],
    ["providerVersion", "v1.16"]
  ] as const)("%s is sized as %s, with a warning", (field, newest) => {
    const newer = plan({...fleet, [field]: versions[field]});
    const known = plan({...fleet, [field]: newest});
    const ignored = {scenario: null, notices: null, saved: null}; // The saved record has a checksum of the settings.
    expect({...newer, ...ignored}).toEqual({...known, ...ignored});
    expect(newer.notices.filter(({code}) => code.includes("version"))).toMatchObject([
      {code: "newer-version", level: "warning", field, message: expect.stringContaining(newest)}
    ]);
  });

  test("does not inherit the contract of an older provider release", () => {
    const listCodes = (providerVersion: string) => plan({clusters: 20, providerVersion}).notices.map(({code}) => code);
    expect(listCodes("v1.10")).toContain("contract-ends");
    expect(listCodes("v1.40")).not.toContain("contract-ends");
  });

  test.each([
    "--provider vsphere --capi-version 1.40.2 --provider-version v2.0.0-rc.1",
    "--scenario fleet.json",
    "--scenario https://example.com/?provider=vsphere&capiVersion=v1.40&providerVersion=v2.0",
    "--cluster cluster.txt"
  ])("is saved in a plan and refused by config: %s", async (flags) => {
    expect(parseScenario(await commandOutput(`plan ${flags} --format json`, files))).toMatchObject(versions);
    await expect(commandLine(`config ${flags} --format json`, files)).rejects.toThrow(
      /Cluster API v1.40 and CAP. v2.0.*Set --capi-version to v1.15 and --provider-version to v1/
    );
  });

  test("is valid in the published schemas", () => {
    const saved = {"scenario.2": versions, "plan.3": JSON.parse(planJson({...fleet, ...versions}))};
    for (const [name, file] of Object.entries(saved)) {
      const schema = JSON.parse(readFileSync(`schema/headroom.${name}.json`, "utf8"));
      expect(new Ajv2020({strict: false}).validate(schema, file), name).toBe(true);
    }
  });

  test("is reported by verify, which patches no controller", async () => {
    const report = (await commandOutput("verify --cluster cluster.txt", files)).replace(/\s+/g, " ");
    expect(report).toContain("no data for Cluster API v1.40");
    expect(report).toContain("no data for CAPX v2.0");
    expect(report).not.toContain("patch deployment");
  });
});

test.each([
  ...["v1.2", "v2", "v1.40x", "v1.040", "next"].flatMap((text) => [
    `--capi-version ${text}`,
    `--provider-version ${text}`
  ]),
  "--provider-version v2.0 --provider other",
  "--provider-version v2.0 --provider vsphere --capi-version v1.8"
])("an old, malformed or incompatible version is an error: %s", async (flags) => {
  await expect(commandLine(`plan ${flags}`)).rejects.toThrow(`${flags.split(" ")[0]} must be one of`);
});
