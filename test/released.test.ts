import {readFileSync} from "node:fs";
import {expect, test} from "vitest";
import {cloudProviders} from "../src/lib/catalog/price-books.js";
import {plan} from "../src/lib/plan/plan.js";
import {capiVersions, fieldKeys, fields, type Scenario, type ScenarioInput} from "../src/lib/scenario/fields.js";
import {parseScenarioFile} from "../src/lib/scenario/file.js";
import {couldBeVersion1Or2} from "../src/lib/scenario/legacy-defaults.js";
import {parseLink, parseStoredLink} from "../src/lib/scenario/link.js";
import {completeScenario} from "../src/lib/scenario/scenario.js";
import {catalog} from "./library.js";

/** A scenario as the code of its version wrote it: link, file, clusters with machines, and vCPU with memory in GiB. */
type Written = readonly [link: string, file: ScenarioInput, readonly [number, number], readonly [number, number]];

/** What each released version wrote: its defaults, without choices that follow the provider, and 300 random scenarios. */
function writtenBy(version: number): {defaults: Scenario; scenarios: Written[]} {
  const text = readFileSync(`test/released/scenarios/${version}.jsonl`, "utf8");
  const [defaults, ...scenarios] = text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  return {defaults, scenarios};
}

/** As the version that wrote it took it: opened so at once, or offered beside the reading of today. */
const opened = ({input, readings = []}: ReturnType<typeof parseLink>, version: number) =>
  (version < 3 && readings.find(({fileProperty: written}) => written.startsWith('"version"'))?.input) || input;

test.each([1, 2, 3])("a link or file of version %i opens with the fleet and the inputs that it had", (version) => {
  const {defaults, scenarios} = writtenBy(version);
  const schema = `headroom.scenario/${Math.min(2, version)}`;
  expect(scenarios).toHaveLength(300);
  for (const [link, file, [clusters, machines]] of scenarios) {
    const {seriesPerCluster, ...inputs} = {...defaults, ...file, clusters, machines};
    const expected = {...inputs, ...(inputs.centraliseMetrics && {seriesPerCluster})}; // else nobody counts them
    const ofFile = parseScenarioFile(JSON.stringify({schema, ...file}), catalog);
    for (const input of [opened(parseLink(link, catalog), version), opened({...ofFile, problems: []}, version)])
      expect(completeScenario(input, catalog), link).toMatchObject(expected);
  }
});

test.each([1, 2, 3])(
  "most plans of version %i need the hardware that they needed, but for corrected figures",
  (version) => {
    const scenarios = writtenBy(version).scenarios.filter((_, index) => index % 3 === 0);
    const same = scenarios.filter(([link, , , [vcpu, memoryGiB]]) => {
      const {totals} = plan(opened(parseLink(link, catalog), version), catalog);
      return Math.abs(totals.vcpu.plan / vcpu - 1) < 0.05 && Math.abs(totals.memoryGiB.plan / memoryGiB - 1) < 0.05;
    });
    expect(same.length).toBeGreaterThan(scenarios.length / 2);
  }
);

test("the older reading is offered for no field that the first two versions lacked, and for each that they had", () => {
  const {defaults} = writtenBy(2);
  expect(fieldKeys.filter((key) => couldBeVersion1Or2({[key]: fields[key].default})).sort()).toEqual(
    Object.keys(defaults).sort()
  );
});

test("what version 3 wrote opens at the prices of its provider, also where it holds a price of own servers", () => {
  for (const provider of cloudProviders) {
    const file = {provider, prices: {"onprem/server-usd": 30_000}};
    const link = `?basis=demand&provider=${provider}&prices=onprem/server-usd:30000`;
    const files = [{schema: "headroom.scenario/2", ...file}, file].map((one) =>
      parseScenarioFile(JSON.stringify(one), catalog)
    );
    for (const {input, readings = []} of [parseLink(link, catalog), parseStoredLink(link, catalog), ...files]) {
      expect(completeScenario(input, catalog).priceBook).toBe(provider);
      expect(readings[0]).toMatchObject({input: {...file, priceBook: "onprem"}, take: "Use on-premises prices"});
    }
  }
});

test("a stored plan has the Cluster API that it was planned with, and a scenario that names none one that gets fixes", () => {
  const planned = {schema: "headroom.plan/2", scenario: {provider: "aws", platform: "auto", capiVersion: "v1.11"}};
  const version = (file: object) =>
    completeScenario(parseScenarioFile(JSON.stringify(file), catalog).input, catalog).capiVersion;
  expect(version(planned)).toBe("v1.11");
  expect(capiVersions.slice(-2)).toContain(version({schema: "headroom.scenario/2", provider: "aws"}));
});
